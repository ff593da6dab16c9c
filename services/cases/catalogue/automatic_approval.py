"""The typed model of `automatic` in an item's description."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from onehall.contracts.actors import IN_PERSON


@dataclass(frozen=True, slots=True)
class Automatic:
    assurance: int = IN_PERSON
    unread: frozenset[str] = frozenset()
    """The uploads that the office only keeps on file."""
    is_listed: bool = False
    """Whether the applicant must be on one of the department's lists."""

    @classmethod
    def of(cls, described: Mapping[str, Any]) -> Automatic:
        return cls(
            assurance=described.get("assurance", IN_PERSON),
            unread=frozenset(described.get("unread", ())),
            is_listed=described.get("listed", False),
        )

    def is_unread(self, document: str) -> bool:
        """The code of a row's document ends with the row's id."""
        return document in self.unread or document.rpartition("--")[0] in self.unread
