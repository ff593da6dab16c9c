"""Cryptography: encryption at rest, DPoP and format-preserving encryption."""
