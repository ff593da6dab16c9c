"""Encryption of what applicants and staff type about a case."""
