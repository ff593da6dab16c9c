"""The public pages of the halls: where they are, and when they are open."""
