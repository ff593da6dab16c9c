"""What a decision rests on. Applicants may read the case file, so it prints no other person's case."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum


class Check(StrEnum):
    """What an automatic approval checks."""

    SERVICE = "service"
    IDENTITY = "identity"
    """The applicant has acted in person, and is verified at the service's level."""
    NAMED_PERSON = "named-person"
    """The form names the applicant."""
    ANSWERS = "answers"
    """The form has no remark, no doubtful answer and no company that is only stated."""
    DOCUMENTS = "documents"
    CONDITIONS = "conditions"
    REPEATS = "repeats"
    """No other case has the same answers that count only once."""
    EARLIER_CASES = "earlier-cases"
    LIST = "list"


class Outcome(StrEnum):
    """A check that fails sends the case to an officer, so no decision has that outcome."""

    PASSED = "passed"
    NOTHING_TO_CHECK = "nothing-to-check"


class DocumentProof(StrEnum):
    FETCHED = "fetched"
    """Its holder and its known facts are the same as in the form."""
    SEEN = "seen"
    WAIVED = "waived"
    """The verified account or the chosen licence stands for it."""
    GENERATED = "generated"
    UNREAD = "unread"
    """An upload that nobody has read. It proves nothing."""


class Source(StrEnum):
    ACCOUNT = "account"
    DOCUMENT = "document"
    LIST = "list"
    PREDECESSOR = "predecessor"
    """The licence that the result replaces or ends had a ground for the value."""
    OFFICE = "office"
    """An officer has decided it, or the service's rules give it: a fixed amount, a number of a series."""
    STATEMENT = "statement"
    """Only the applicant says so."""


@dataclass(frozen=True, slots=True)
class Ground:
    source: Source
    document: str | None = None
    """The code of the document, if that is the source."""


@dataclass(frozen=True, slots=True)
class ListRow:
    list_id: str
    title: str
    line: int
    approved_by: str | None
    """The account of the member of staff."""
    approved_at: str | None
    """In ISO 8601."""


class SigningRole(StrEnum):
    PROPOSED = "proposed"
    REVIEWED = "reviewed"
    SIGNED = "signed"


@dataclass(frozen=True, slots=True)
class Signature:
    role: SigningRole
    account: str
    at: str
    """In ISO 8601."""


@dataclass(frozen=True, slots=True)
class Grounds:
    """An automatic approval brings `checks`, `documents` and `answers`. The decision adds the rest."""

    checks: Mapping[Check, Outcome] = field(default_factory=dict)
    documents: Mapping[str, DocumentProof] = field(default_factory=dict)
    answers: Mapping[str, Ground] = field(default_factory=dict)
    """By the name of the question. An answer that is left out is the applicant's statement."""
    list_row: ListRow | None = None
    values: Mapping[str, Ground] = field(default_factory=dict)
    """By the name of the result's field."""
    warnings: Sequence[str] | None = None
    """The kinds of the confirmed warnings. None says that nobody has looked for any, because the caller has sent no
    `confirmed`."""
    steps_not_passed: Sequence[str] = ()
    printed_reason: str | None = None
    """Why the officer has approved all the same. Its field has said that the case file prints it."""
    unconfirmed: Sequence[str] = ()
    """The findings about a payment that nobody has confirmed. They name other cases, so no case file has them."""
    signatures: Sequence[Signature] = ()
    """Who has proposed, reviewed and signed the decision, in this order. Empty if one person has decided."""
    is_lost: bool = False
