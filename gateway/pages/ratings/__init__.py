"""Submitting a rating."""
