"""Uploads, approves, announces and exports the lists of those who are entitled to a service."""
