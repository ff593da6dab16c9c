"""Which office made the entries of a case's history. A case may have gone from one to another."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from chassis.domain.responses.cases import HistoryEntry

_HANDOVERS: Final = ("case.transferred", "case.delegated", "case.handed-back")
_RECTIFICATION: Final = "case.rectification-"
"""The history does not say which office has answered a rating. It may be one that had the case earlier."""


def list_offices(history: Sequence[HistoryEntry], department: str) -> dict[int, str]:
    """Return the department that handled the case at each entry of an officer, by the entry's sequence.

    `history` begins with the oldest entry, and `department` decides the case now. A handover is its giver's entry.
    """
    handovers = [entry.get("details", {}) for entry in history if entry["event"] in _HANDOVERS]
    office = handovers[0].get("giver") if handovers else department
    offices = {}
    for entry in history:
        if office and entry["actor"] == "officer" and not entry["event"].startswith(_RECTIFICATION):
            offices[entry["sequence"]] = office
        if entry["event"] in _HANDOVERS:
            office = entry.get("details", {}).get("taker")
    return offices
