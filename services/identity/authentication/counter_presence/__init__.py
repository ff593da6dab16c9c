"""Proofs of presence: that a citizen stands at the counter. A clerk needs one to act for the citizen."""
