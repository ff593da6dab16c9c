"""Test drivers and sample data for the cases service."""
