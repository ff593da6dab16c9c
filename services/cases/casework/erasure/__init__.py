"""Erasure of one file or text that should never have been in a case. It always takes two officers."""
