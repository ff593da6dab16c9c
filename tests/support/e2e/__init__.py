"""Fixtures and steps for end-to-end tests."""
