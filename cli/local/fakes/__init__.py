"""Fake servers that replace external systems on a local platform: mail, SMS, registries, seals and logins."""
