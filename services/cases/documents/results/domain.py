"""The rules of results: what a decision issues, how long it is valid, and what ends it.

This module uses no clock and no database.

A result's `Content.fields` are passed to other services as evidence. The situation, the concerned person, the amount
and the bank account must not be passed on, so they are in `Content.particulars`.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from datetime import date, datetime
from typing import Any, Final, NotRequired, TypedDict

from chassis.domain.responses.remedy import Remedy
from chassis.domain.withholding import find_withholding
from chassis.domain.working_days import add_months
from onehall.contracts.collection import Collection
from services.cases.catalogue.result_fields import VALID_UNTIL
from services.cases.core.grounds.domain import Grounds
from services.cases.documents.results.particulars import Particulars
from services.cases.rules.workflow.renewal import Term

VALID: Final = "valid"
SUPERSEDED: Final = "superseded"
"""Another decision on the same case has replaced the result."""
REVOKED: Final = "revoked"
EXPIRED: Final = "expired"
"""The last valid day of the result has passed. This status is never stored; it is computed from the date."""

CERTIFICATE: Final = "certificate"
"""A certificate states facts about its holder, and is evidence for other items."""
DECISION: Final = "decision"
"""A decision states the outcome and the reason: a refusal, or an approval whose result is handed out on paper."""

REFUSAL: Final = "refusal"
"""The document type (`paper`) of a refusal. An approval has the item's own code."""

REOPENED: Final = "reopened"
RENEWED: Final = "renewed"
"""A newer certificate of the same holder has replaced this one."""
ERROR: Final = "error"
FALSE_STATEMENT: Final = "false-statement"
AT_REQUEST: Final = "at-request"
REVOCATION_REASONS: Final = (ERROR, FALSE_STATEMENT, "ground-gone", AT_REQUEST, "misused")
"""The reasons for revoking a result: our mistake, a false statement, a basis that no longer exists, the holder's
request, and misuse."""

_FOUR_BYTES: Final = 4


class AnnexTable(TypedDict):
    """The rows of one group. It has the group's schema, because the item of a successor may not ask for them."""

    name: str
    schema: Mapping[str, Any]
    columns: list[str]
    rows: list[dict[str, Any]]


@dataclass(frozen=True, slots=True)
class Content:
    """The personal data of a result, encrypted in the database. The first of `fields` is the name of the person."""

    code: str
    fields: Mapping[str, Any] = field(default_factory=dict)
    reason: str | None = None
    line: str | None = None
    """The id of the first licence in the line that this result continues or ends."""
    schemas: Mapping[str, dict[str, Any]] = field(default_factory=dict)
    """The schemas of such a result's fields, because its own item does not know those of its predecessors."""
    annex: Sequence[AnnexTable] = ()
    collection: Collection | None = None
    """That of its case at the approval. The document stays the same when the paper is ready."""
    person: str | None = None
    """The name of the person who holds it although the form names a company. It is empty if the form has none,
    or if `fields` state it already."""
    situation: Mapping[str, str] = field(default_factory=dict)
    """The name of the situation, in a decision of a service whose situations differ in their effects."""
    is_automatic: bool = False
    ended_licence: Mapping[str, str] = field(default_factory=dict)
    """The name of the type of licence that a decision cancels."""
    particulars: Particulars | None = None
    """None if they were not recorded."""
    remedy: Remedy | None = None
    """Only a refusal and a reply to a request for government information have one, unless it was not recorded."""
    grounds: Grounds | None = field(default=None, compare=False)
    """They have a row of their own. None if they were not recorded."""

    @property
    def unconfirmed(self) -> list[str]:
        """Only the office may read these."""
        return list(self.grounds.unconfirmed) if self.grounds else []

    @property
    def withholding(self) -> str | None:
        """Only a reply to a request for government information has one."""
        return find_withholding(self.remedy)

    @property
    def named(self) -> str | None:
        first = next(iter(self.fields.values()), None)
        return first if isinstance(first, str) else None

    @property
    def is_lost(self) -> bool:
        return not self.code


LOST: Final = Content(code="")
"""The content of a result that can no longer be decrypted. The result stays valid, but no document of it can be
made."""


class HoldingCompany(TypedDict):
    name: str
    credit_code: str
    has_beneficiary: NotRequired[bool]
    """The personal answers are about somebody for whom the company has applied, and not about its member."""
    is_for_person: NotRequired[bool]
    """Only persons hold the licence's type. The company has applied, and the beneficiary is the holder."""


@dataclass(frozen=True, slots=True)
class Result:
    """The result of one decision on a case. A case that was reopened has one result for each decision.

    `paper` is its document type: its code in the catalogue (an item's `result.code`, a document's `proofs`), and
    `holder` is the applicant's `sub`. `serial` counts the results of the case from 1. `valid_until` is the last valid
    day, or None without a limit.
    """

    id: str
    number: str
    serial: int
    paper: str
    form: str
    decision: str
    holder: str
    item: str
    item_version: int
    department: str
    issued_at: datetime
    issued_on: date
    valid_until: date | None
    status: str = VALID
    ended_at: datetime | None = None
    end_reason: str | None = None
    issuer_name: Mapping[str, str] | None = field(default=None, compare=False)
    """The name that the authority had when it issued the result. It is empty if only its code was known."""
    file_sha256: str | None = None
    """The digest of the file that the office has issued with an approval."""
    company: HoldingCompany | None = field(default=None, compare=False)
    """The holder at the decision. It is None for a person, and if it was not recorded."""
    valid_from: date | None = None
    """The first valid day, if the application or the officer has named one."""
    region: str = ""
    """The region of the office that has issued it. A reopened case may have moved since."""

    @property
    def document_number(self) -> str:
        return f"{self.number}-{self.serial}"

    @property
    def term(self) -> Term:
        return Term(self.paper, self.item, self.item_version, self.region, self.issued_on, self.valid_until)

    @property
    def is_revocable(self) -> bool:
        """Whether the result is valid, or can become valid again when its successor is revoked."""
        return self.status == VALID or (self.status, self.end_reason) == (SUPERSEDED, RENEWED)

    @property
    def is_void(self) -> bool:
        """Whether the result was revoked, or its case was decided again. It never becomes valid again."""
        return self.status == REVOKED or (self.status, self.end_reason) == (SUPERSEDED, REOPENED)

    @property
    def was_revoked(self) -> bool:
        """Whether the approval was revoked by a review before the next one superseded it."""
        return (self.decision, self.status, self.end_reason) == ("approved", SUPERSEDED, REOPENED)

    def is_not_yet_valid(self, day: date) -> bool:
        return self.status_on(day) == VALID and self.valid_from is not None and day < self.valid_from

    def status_on(self, day: date) -> str:
        """Return the status on this day: `valid`, `superseded`, `revoked` or `expired`.

        A result that was revoked or superseded keeps that status after its last day.
        """
        is_over = self.valid_until is not None and day > self.valid_until
        return EXPIRED if self.status == VALID and is_over else self.status


@dataclass(frozen=True, slots=True)
class Licence:
    """An approval that a later case can replace or end."""

    result: Result
    content: Content
    situation: str | None
    followed_by: str | None
    """The number of the case that has replaced or ended it."""
    is_form_unreadable: bool = False
    """Its `situation` is then unknown."""


def find_rare_characters(result: Result, content: Content) -> str:
    """Return the characters that some fonts lack: those with four bytes in GB 18030.

    They are sorted and without duplicates, so they reveal no personal data.
    """
    printed = "".join(map(str, [*content.fields.values(), *(result.company or {}).values(), content.reason]))
    printed += json.dumps(asdict(content.particulars), ensure_ascii=False) if content.particulars else ""
    printed += json.dumps([content.person, *(table["rows"] for table in content.annex)], ensure_ascii=False)
    return "".join(sorted({letter for letter in printed if len(letter.encode("gb18030", "replace")) == _FOUR_BYTES}))


def last_day(issued_on: date, months: int | None) -> date | None:
    """Return the last day on which a result is valid, if it is valid for this number of months."""
    return None if months is None else add_months(issued_on, months)


def first_end(issued_on: date, months: int | None, granted: Mapping[str, Any]) -> date | None:
    """Return the last day that the office has granted, or else the end of these months."""
    if VALID_UNTIL in granted:
        return date.fromisoformat(granted[VALID_UNTIL])
    return last_day(issued_on, months)


def in_order(fields: Iterable[str], granted: Mapping[str, Any]) -> dict[str, Any]:
    """Return what is granted in the order of the item's `fields`, without the last day."""
    return {name: granted[name] for name in fields if name in granted and name != VALID_UNTIL}


def stated(declared: Mapping[str, Any], answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return the answers that the result states: only the fields that the item names, in its order."""
    return {name: answers[name] for name in declared.get("fields", ()) if name in answers}


def is_renewed(older: Mapping[str, Any], newer: Mapping[str, Any], by: Sequence[str]) -> bool:
    """Return whether the newer certificate replaces the older one: both have the same values in the fields `by`."""
    return bool(by) and all(name in older and older[name] == newer.get(name) for name in by)
