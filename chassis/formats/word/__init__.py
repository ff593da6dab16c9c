"""Reads the text and tables of blank forms from Word files."""
