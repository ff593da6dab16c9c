"""How questions look, for pages and for printed results."""
