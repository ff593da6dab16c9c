"""What an officer reads about the other cases of whoever a case is about."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

Finding = Literal["revoked", "granted", "open", "refused"]


class OtherCase(TypedDict):
    """Whoever may not open another case learns whom to ask, and by which number."""

    number: str
    department: str
    region: str
    may_open: bool


class EarlierCaseDetails(TypedDict):
    finding: Finding
    item_name: dict[str, str]
    status: str
    """The decision, if there is one."""
    at: str
    """When it was granted, or else filed."""
    is_by_id_number: bool
    is_by_name: bool
    """It is for a person of the same name. With neither, only the applicant's account or the company is the same."""
    is_by_concerned: bool
    """The ID number is that of somebody else whom the payment is for."""


class EarlierCase(OtherCase):
    details: NotRequired[EarlierCaseDetails]


class EarlierCases(TypedDict):
    items: list[EarlierCase]
    more: int
    """How many are left out."""
    is_truncated: NotRequired[bool]
    """Older cases were searched only for grants and revocations, so `more` is a lower bound."""
    is_complete: bool
    """False while older cases are being indexed, or if only an upload says whom a payment is for."""
