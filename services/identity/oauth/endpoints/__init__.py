"""The OAuth and OpenID Connect endpoints."""
