"""Confirms links from materials to document types, and publishes the items that they change."""
