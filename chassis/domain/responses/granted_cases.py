"""The table of one service's granted cases, by which an office pays or keeps its register."""

from __future__ import annotations

from typing import Final, Literal, NotRequired, TypedDict

from chassis.domain.responses.offers import Field, Names
from onehall.contracts.identity_verification import Route

MAX_CASES: Final = 50_000
BATCH_SIZE: Final = 100
"""Other requests wait while `cases` encodes a batch, and while the gateway decodes it."""
PERSON_MISSING: Final = "person-missing"
"""Stands among unconfirmed warnings if a service concerns somebody else, and the approval names nobody."""

RowKind = Literal[
    "new",
    "correction",
    "transferred",
    "replaced",
    "revoked",
    "offer",
    "change",
    "no-amount",
    "unreadable",
    "unconfirmed",
]
"""Only `new` can be paid without a check."""


class OwnService(TypedDict):
    code: str
    name: Names
    region_name: Names


class GrantedServices(TypedDict):
    services: list[OwnService]
    last_day: str
    """The last completed day."""
    max_days: int


class GrantedCases(TypedDict):
    item_name: Names
    numbers: list[str]


class PaidAccount(TypedDict):
    number: str
    holder: str | None
    expected_holder: str | None
    """Whose account it should be. Only an account without a holder has this, and only if that is clear."""
    bank: str | None
    entered_by: Route | None
    is_half_replaced: bool
    is_statement: bool
    """The approval was automatic, so no officer has seen it."""


class GrantedPayment(TypedDict):
    amount: str
    period: str
    first_month: str | None
    last_month: str | None


class GrantedRow(TypedDict):
    kind: RowKind
    collection: NotRequired[str]
    """`answer` or `receipt` if the result approves nothing"""
    case: str
    document: str
    issued_on: str
    revoked_on: str | None
    end_reason: str | None
    corrects: str | None
    valid_from: str | None
    valid_until: str | None
    fields: list[Field]
    situation: Names
    concerned_name: str | None
    concerned_number: str | None
    granted_line: str | None
    payment: GrantedPayment | None
    account: PaidAccount | None
    lacks_account: bool
    """The row states an amount to pay, and the application has no account."""
    unconfirmed: list[str]


class GrantedRows(TypedDict):
    rows: list[GrantedRow]
    withheld: list[str]
    """The numbers of the cases that the officer may not open."""
