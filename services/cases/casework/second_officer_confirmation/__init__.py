"""Confirmation by a second officer (four-eyes principle): asks a colleague to confirm an action such as a revocation,
and does it when the colleague agrees."""
