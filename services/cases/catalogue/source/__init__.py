"""Sources: the short form in which service items are written, and their way into the catalogue."""
