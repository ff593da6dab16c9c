"""Companies: joining one, acting for it, and managing its members."""
