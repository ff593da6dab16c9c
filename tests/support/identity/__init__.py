"""Test drivers and fakes for the identity service."""
