"""Test drivers for the notify service."""
