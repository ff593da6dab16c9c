"""Printing: every PDF that the platform makes, with its Typst template and the fonts. Begin at `printer`."""
