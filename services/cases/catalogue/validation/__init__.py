"""Validation of service items and of the catalogue as a whole."""
