"""Forms that are filled in online, and who has confirmed their answers."""

from __future__ import annotations

from typing import Literal, TypedDict

Capacity = Literal["applicant", "agent", "member"]
"""A guardian is an `agent`, too. A `member` acts for their company."""


class ConfirmationView(TypedDict):
    """Somebody has confirmed the statement of truth of a form. This is no signature."""

    document: str
    sequence: int
    """the entry of the history with which it was given"""
    at: str
    name: str | None
    """of the person who has confirmed, as their account had it"""
    capacity: Capacity
    assurance: int
    statement: dict[str, str]
    digest: str
    """the SHA-256 of the item's code, its version and the answers"""
    is_current: bool
    """false once the answers have changed"""
