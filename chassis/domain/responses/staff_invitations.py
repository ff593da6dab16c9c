"""Types of the invitations with which new staff choose their password."""

from typing import Final, TypedDict

INVITATION_DAYS: Final = 14
"""Longer than the holidays of the Spring Festival and of the National Day."""
MAX_SLIPS: Final = 500
"""How many slips one file has. Other documents wait while the gateway makes it."""


class Slip(TypedDict):
    """An invitation for the printer. It works until the end of the day on which the time `last_day` falls."""

    name: str
    username: str
    department: str | None
    hall: str | None
    code: str
    last_day: str


class InvitedCount(TypedDict):
    """How many staff of a department have not accepted their invitation yet."""

    department: str | None
    count: int
