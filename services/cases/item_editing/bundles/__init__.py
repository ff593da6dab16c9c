"""Joint items in the editor: their proposed form, and what the page of their parts shows."""
