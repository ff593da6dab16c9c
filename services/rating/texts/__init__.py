"""Encryption at rest of the free text in ratings, messages and rectifications."""
