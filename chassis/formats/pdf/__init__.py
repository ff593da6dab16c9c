"""Uploaded PDFs: validation and rendering."""
