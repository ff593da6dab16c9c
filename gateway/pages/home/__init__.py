"""The home page, service items and help."""
