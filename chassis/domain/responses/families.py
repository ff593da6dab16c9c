"""The effects that end a case with an answer or a receipt, and the rules of a payment."""

from typing import Final

WITHOUT_APPROVAL: Final = frozenset({"answers", "acknowledges"})
"""Such a case is stored as approved, but people read that it was answered or received."""
ONCE_PER: Final = ("person", "death", "invoice", "period")
"""What a service may pay only once."""
