"""The effects that end a case with an answer or a receipt."""

from typing import Final

WITHOUT_APPROVAL: Final = frozenset({"answers", "acknowledges"})
"""Such a case is stored as approved, but people read that it was answered or received."""
