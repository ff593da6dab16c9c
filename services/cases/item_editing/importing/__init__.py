"""Compares an imported list with the catalogue, withdraws what is gone, and keeps the imports by upload."""
