"""Undo for what staff entered at a counter by mistake: that documents were handed in, or a result handed over."""
