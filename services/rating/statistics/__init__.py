"""The public figures: how people have rated, and what departments have done after bad ratings. They are saved as
counts."""
