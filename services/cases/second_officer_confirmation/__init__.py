"""Asks a colleague to confirm an act such as a revocation, and does the act when the colleague agrees."""
