"""What an officer reads about the other cases of whoever a case is about."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from chassis.domain.responses.offers import Names

Finding = Literal["revoked", "granted", "open", "refused"]
Excuse = Literal["ticked", "other-invoice", "months"]
"""Why a grant needs no confirmation. With `months`, that depends on those which the officer enters."""


class OtherCase(TypedDict):
    """Whoever may not open another case learns whom to ask, and by which number."""

    number: str
    department: str
    """the department that handles the other case. It can tell you more"""
    region: str
    may_open: bool
    """whether you may see the other case. If not, the members below are null"""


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
    is_by_bank_account: NotRequired[bool]
    shared_rows: NotRequired[list[str]]
    """The last digits of the ID numbers in this case's tables that the other case has, too."""
    excuse: NotRequired[Excuse]


class EarlierPayment(TypedDict):
    """What one approval has granted. Whatever its result does not state is None or empty."""

    person: str | None
    terms: list[Names]
    """The amounts and the months."""
    account: str | None
    """The last digits of the bank account."""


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
    other_payments: NotRequired[list[EarlierCase]]
    """The department's recent payments for other benefits, or into the same bank account. They bring no warning."""
    has_more_payments: NotRequired[bool]
    payments: NotRequired[dict[str, list[EarlierPayment]]]
    """By the numbers of the cases above and of the case's `repeats`, if the reader may open them. A case that was
    reopened can have several approvals, the latest first."""
