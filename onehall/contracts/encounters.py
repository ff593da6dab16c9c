"""Says which entries in the history of a case are encounters, and which ones are about ratings. In an encounter
somebody was served, and it can be rated."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

CLOSING: Final = "case.closed"
"""The type of the event that a case was closed. After the first one of a case, the citizen is invited to rate it."""

EXTERNAL_SEQUENCE: Final = 1
EXTERNAL_CHANNEL: Final = "web"
"""A case that another site has reported has one encounter, its first closing, with this sequence and channel."""

_DELIVERY: Final = "case.delivered"
SERVED: Final = ("case.submitted", "case.corrected", "case.supplied", CLOSING, _DELIVERY)

_RATED: Final = ("case.rated", "case.rating-changed")


def is_encounter(event: str, details: Mapping[str, Any] | None) -> bool:
    """Whether the applicant was served in an entry of this type. If they got the result by post, they have met
    nobody."""
    return event in SERVED and not (event == _DELIVERY and (details or {}).get("way") == "post")


def tells_opinion(event: str) -> bool:
    """Whether an entry of this type shows how the applicant has rated, or what followed from the rating.

    Opinions are personal, so partners and people who act for the applicant do not see such an entry.
    """
    return event in _RATED or event.startswith("case.rectification-")
