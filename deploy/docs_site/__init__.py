"""Builds the manual as a static site with search."""
