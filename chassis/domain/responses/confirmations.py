"""Forms that are filled in online, and who has confirmed their answers."""

from datetime import datetime
from typing import Annotated, Literal, TypedDict

from chassis.domain.responses import LanguageText

Capacity = Literal["applicant", "agent", "member"]
"""A guardian is an `agent`, too. A `member` acts for their company."""


class ConfirmationView(TypedDict):
    """Somebody has confirmed the statement of truth of a form. This is no signature."""

    document: str
    sequence: int
    """the entry of the history with which it was given"""
    at: Annotated[str, datetime]
    name: str | None
    """of the person who has confirmed, as their account had it"""
    capacity: Capacity
    assurance: int
    statement: LanguageText
    is_current: bool
    """false once the answers have changed"""


class OnlineFormView(TypedDict):
    """A form whose content are the answers. It is `missing` until it is confirmed or handed in."""

    document: str
    statement: LanguageText
    may_confirm: bool
    """whether the reader's confirmation replaces the upload. Otherwise its print must be signed"""
    check_code: str
    """stands at the foot of every print of the current answers"""
    confirmation: ConfirmationView | None
    """of the current answers"""
