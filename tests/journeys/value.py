"""What the values of all dimensions have in common."""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from tests.journeys.dimensions import Combination


class Value:
    name: str
    """The value's word in the id of a journey. It has no hyphen, and no other value has it."""

    def why_not(self, combination: Combination) -> str | None:
        """Return why this combination cannot exist. That the product fails in it is no reason."""
        return None

    def __repr__(self) -> str:
        return self.name
