"""Test drivers for the rating service."""
