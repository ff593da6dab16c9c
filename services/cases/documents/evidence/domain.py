"""The rules of evidence: its states, their transitions, and how long it is valid. They use no clock and no database.

One piece of evidence belongs to one document of one case, or of a draft that may become a case. Somebody other than the
applicant has the document. It is fetched only with the applicant's consent, and used only after they have seen it.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from typing import Any, Final, TypedDict

from chassis.domain.responses.objections import DisputedField
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted
from onehall.contracts.questions import held_licence

WANTED: Final = "wanted"
"""The document can be fetched, but the applicant has not consented to that, or has withdrawn the consent."""
ASKED: Final = "asked"
PROVIDED: Final = "provided"
"""The document has arrived, and the applicant has not decided yet whether to use it. Nobody else can see it."""
USED: Final = "used"
DECLINED: Final = "declined"
"""The applicant has seen the fetched document, and will bring their own instead.

The content was deleted. The applicant has no disadvantage.
"""
NOT_FOUND: Final = "not-found"
NEEDS_CITIZEN: Final = "needs-citizen"
OVERDUE: Final = "overdue"
"""The source has not answered in time, so the applicant may bring the document. A late answer is still accepted."""
ENDED: Final = "ended"
"""The case ended before the evidence was used."""
STATUSES: Final = (WANTED, ASKED, PROVIDED, USED, DECLINED, NOT_FOUND, NEEDS_CITIZEN, OVERDUE, ENDED)

WAITING: Final = (ASKED, OVERDUE)
"""The states in which the source may answer."""
ARRIVED: Final = (PROVIDED, USED)
FETCHED: Final = (ASKED, PROVIDED, USED)
"""The states in which the applicant need not bring the document."""

CONSENT: Final = "consent"
ANSWER: Final = "answer"
USE: Final = "use"
DECLINE: Final = "decline"
WITHDRAW: Final = "withdraw"
CORRECT: Final = "correct"
"""The action of correcting the form with the evidence. The evidence itself does not change."""
PASS_LIMIT: Final = "pass_limit"  # noqa: S105
END: Final = "end"

MAY: Final[Mapping[str, tuple[str, ...]]] = {
    CONSENT: (WANTED, DECLINED, NOT_FOUND, NEEDS_CITIZEN, ENDED),
    ANSWER: WAITING,
    USE: (PROVIDED,),
    DECLINE: (PROVIDED,),
    # evidence that is used cannot be withdrawn, because a decision may already rest on it
    WITHDRAW: (ASKED, OVERDUE, PROVIDED),
    PASS_LIMIT: (ASKED,),
    END: (WANTED, ASKED, PROVIDED, DECLINED, NOT_FOUND, NEEDS_CITIZEN, OVERDUE),
}
"""Maps each action to the states in which it is possible."""

EXPIRED: Final = "expired"
"""The reason why provided evidence can no longer be used. It is not a status."""

APPLICANTS: Final = (CONSENT, USE, DECLINE, WITHDRAW)
"""The actions that the applicant can do."""

RESULTS: Final = (PROVIDED, NOT_FOUND, NEEDS_CITIZEN)
"""The possible results in a source's answer."""

DEPARTMENT: Final = "department"
ORGANISATION: Final = "organisation"

CERTIFICATE: Final = "certificate"
EARLIER: Final = "evidence"
JOINT: Final = "joint"
"""`CERTIFICATE`, `EARLIER` and `JOINT` are the origins of evidence for which no source was asked.

It came from a certificate of the platform, from an earlier case, or from another part of the same joint case.
"""

MAX_ASKS: Final = 3
"""The largest number of times that the source is asked for one document of one case by the same answers."""
DEFAULT_ANSWER_DAYS: Final = 3
"""How many working days the source has to answer, if the item gives no number."""
INSTANT_TIMEOUT: Final = timedelta(minutes=5)
"""How long a register has to respond if nobody else is asked."""
HOLDER_NAME: Final = "full_name"
RESULT_NUMBER: Final = "result_number"
"""The field that says which of the applicant's certificates they have chosen."""
CONSENT_TERM: Final = timedelta(days=180)
MAX_VALID_DAYS: Final = 3_660
MAX_REASON: Final = 500


@dataclass(frozen=True, slots=True)
class Source:
    """The source of a document: a `department` or an `organisation`, with its code. `paper` is the kind of evidence.

    `keys` map each search key of the source to the form field that has its value. `is_issued_here` says that the
    document is the result of an item, so the applicant may hold a certificate of it.

    A linked document has no `keys`, but `types`, any of which suffices. Its `paper` and `code` are empty, because the
    applicant chooses among what is available then (`choices`). `holder_fields` are the questions that say whom the
    form is about. With `own_in`, the document is the applicant's only in these situations. `own_licence` is the one
    of the `types` that the service itself changes or ends.
    """

    document: str
    paper: str
    kind: str
    code: str
    keys: Mapping[str, str]
    answer_days: int = DEFAULT_ANSWER_DAYS
    is_issued_here: bool = False
    types: tuple[str, ...] = ()
    holder_fields: Mapping[str, str] = field(default_factory=dict)
    own_in: tuple[str, ...] = ()
    own_licence: str = ""

    @property
    def is_linked(self) -> bool:
        return bool(self.types)

    def list_types(self, form: Mapping[str, Any]) -> tuple[str, ...]:
        """The service's own licence is fetched only if it is on paper. Otherwise the form has named it already."""
        if form.get(held_licence.QUESTION) == held_licence.PAPER:
            return self.types
        return tuple(code for code in self.types if code != self.own_licence)

    def keys_in(self, form: Mapping[str, Any]) -> dict[str, str]:
        """Return the search keys with their values from the form."""
        return {key: str(form[field]) for key, field in self.keys.items() if field in form}


@dataclass(frozen=True, slots=True)
class Evidence:
    """The state of one piece of evidence, without its content.

    `number` is its case. It is empty as long as the form is a `draft`. `sequence` counts the events of this evidence.
    If no source was asked, `origin` is where it came from and `origin_id` identifies it there. `valid_until` is the
    last valid day, or None if the source gives none. `asks` counts how often the source was asked, and `asks_before`
    how many of these requests used previous search keys.
    """

    id: str
    number: str
    document: str
    paper: str
    source_kind: str
    source: str
    applicant: str
    item: str
    status: str = WANTED
    sequence: int = 0
    asks: int = 0
    consented_at: datetime | None = None
    consented_until: datetime | None = None
    asked_at: datetime | None = None
    due_at: datetime | None = None
    answered_at: datetime | None = None
    valid_until: date | None = None
    origin: str | None = None
    origin_id: str | None = None
    was_late: bool = False
    draft: str | None = None
    asks_before: int = 0
    is_instant: bool = False
    """Whether only what responds at once may be asked. The source's staff and systems then get no request."""

    def may(self, act: str) -> bool:
        if act == WITHDRAW and self.draft and self.status == USED:
            # staff have not seen a draft, so no decision depends on the evidence yet
            return True
        return self.status in MAY[act] and (act != CONSENT or not self.is_asked_too_often)

    @property
    def awaits_pick(self) -> bool:
        """Whether a library has responded with a list, from which the applicant has yet to pick."""
        return self.status == ASKED and self.answered_at is not None

    @property
    def is_asked_too_often(self) -> bool:
        return self.asks - self.asks_before >= MAX_ASKS

    @property
    def was_refused(self) -> bool:
        """Return whether the applicant has seen what the platform had found, and did not want to use it."""
        has_come = self.origin is not None or (self.answered_at is not None and self.asks > self.asks_before)
        return self.status == DECLINED or (self.status == WANTED and has_come)


class ListEntry(TypedDict):
    """One of a holder's documents. `labels` are the library's own, for the fields that the type does not name."""

    id: str
    fields: dict[str, str]
    labels: dict[str, str]
    valid_until: str | None


@dataclass(frozen=True, slots=True)
class Objection:
    """What the applicant says is wrong. With `record_type` it is read like that record, also after the copy is gone.
    With `is_from_list` it is read like a list."""

    fields: list[DisputedField]
    note: str = field(repr=False)
    at: str
    record_type: str | None = None
    is_from_list: bool = False

    @property
    def is_restricted(self) -> bool:
        return bool(self.record_type or self.is_from_list)


@dataclass(frozen=True, slots=True)
class Content:
    """The content of evidence: personal data, which is encrypted in the database, and the `keys` of the search.

    `reason` is why the source needs the citizen, in the source's words. `asked_by` is the applicant's ID number if the
    answer must name it. `is_lost` says that the content can no longer be decrypted.
    """

    keys: Mapping[str, str] = field(default_factory=dict, repr=False)
    fields: Mapping[str, Any] = field(default_factory=dict, repr=False)
    reason: str | None = field(default=None, repr=False)
    asked_by: str | None = field(default=None, repr=False)
    is_lost: bool | None = None
    objection: Objection | None = field(default=None, repr=False, kw_only=True)
    """It has a column of its own, which saving or deleting the content does not change."""
    record_type: str | None = None
    """The type of a register's record, from the consent on."""
    record: Any = field(default=None, repr=False)
    """The `Record`, or None. Its values are never in `fields`, so code that does not ask `reading` gets none."""
    is_from_list: bool | None = None
    """True if a library is asked for a list, from the consent on."""
    listed: list[ListEntry] | None = field(default=None, repr=False)
    picked: ListEntry | None = field(default=None, repr=False)
    """Like a record's, the values of a list are never in `fields` (`listed_documents.open_content`)."""

    @property
    def is_for_one_case(self) -> bool:
        return bool(self.record_type or self.is_from_list)


@dataclass(frozen=True, slots=True)
class Answer:
    """An answer of a source: `fields` and `valid_until` if it is `provided`, `reason` if the source needs the citizen.

    `holders` are the ID numbers of the document's holders by field, even if `fields` may not contain them. They are not
    stored.
    """

    result: str
    fields: Mapping[str, Any] = field(default_factory=dict, repr=False)
    valid_until: date | None = None
    reason: str | None = field(default=None, repr=False)
    holders: Mapping[str, str] = field(default_factory=dict, repr=False)


def require(evidence: Evidence, act: str) -> None:
    if not evidence.may(act):
        raise ActionNotAllowed(act, evidence.status)


def consented(evidence: Evidence, at: datetime) -> Evidence:
    if evidence.status in MAY[CONSENT] and evidence.is_asked_too_often:
        raise InvalidInput([{"pointer": "/consent", "rule": "evidence.asks", "value": MAX_ASKS}])
    require(evidence, CONSENT)
    return replace(evidence, consented_at=at, consented_until=at + CONSENT_TERM)


def asked(evidence: Evidence, at: datetime, due_at: datetime) -> Evidence:
    """Mark the evidence as requested from its source, for the first time or again."""
    return replace(
        evidence,
        status=ASKED,
        asks=evidence.asks + 1,
        sequence=evidence.sequence + 1,
        asked_at=at,
        due_at=due_at,
        answered_at=None,
        valid_until=None,
        origin=None,
        origin_id=None,
        was_late=False,
    )


def taken_from(evidence: Evidence, origin: str, origin_id: str, valid_until: date | None, at: datetime) -> Evidence:
    """Mark the evidence as taken from a document that the platform has already.

    A certificate counts as used at once, because its holder knows its content. The applicant must view other evidence
    first.
    """
    status = USED if origin == CERTIFICATE else PROVIDED
    return replace(evidence, status=status, origin=origin, origin_id=origin_id, valid_until=valid_until, answered_at=at)


def is_shared(evidence: Evidence) -> bool:
    """Return whether the source was asked for another part of the joint case, and its answer counts for this part
    too."""
    return evidence.origin == JOINT


def root_of(evidence: Evidence) -> str:
    """Return the id that all evidence from one request shares. The applicant's decision counts for all of it."""
    return evidence.origin_id or evidence.id


def shared(evidence: Evidence, other: Evidence) -> Evidence:
    """Copy the state and the consent from the evidence of another part of the joint case."""
    return replace(
        evidence,
        paper=other.paper,
        source_kind=other.source_kind,
        source=other.source,
        is_instant=other.is_instant,
        status=other.status,
        consented_at=other.consented_at,
        consented_until=other.consented_until,
        asked_at=other.asked_at,
        due_at=other.due_at,
        answered_at=other.answered_at,
        valid_until=other.valid_until,
        origin=other.origin or JOINT,
        origin_id=root_of(other),
        was_late=False,
    )


def is_consented(evidence: Evidence, at: datetime) -> bool:
    return evidence.consented_until is not None and at < evidence.consented_until


def answered(evidence: Evidence, answer: Answer, at: datetime) -> Evidence:
    require(evidence, ANSWER)
    if not is_consented(evidence, at):
        raise NotPermitted("answer")
    return replace(evidence, status=answer.result, answered_at=at, valid_until=answer.valid_until)


def decided(evidence: Evidence, act: str, today: date) -> Evidence:
    """Record the decision `use` or `decline`. Expired evidence cannot be used."""
    require(evidence, act)
    if act == USE and not is_good(evidence, today):
        raise ActionNotAllowed(USE, EXPIRED)
    return replace(evidence, status=USED if act == USE else DECLINED)


def can_correct(evidence: Evidence) -> bool:
    """Return whether the applicant may correct their form with this evidence."""
    return evidence.status in ARRIVED


def can_dispute(evidence: Evidence, content: Content) -> bool:
    return evidence.status in ARRIVED and bool(content.fields or content.record or content.picked)


def require_correcting(evidence: Evidence, today: date) -> None:
    if not can_correct(evidence):
        raise ActionNotAllowed(CORRECT, evidence.status)
    if not is_good(evidence, today):
        raise ActionNotAllowed(CORRECT, EXPIRED)


def withdrawn(evidence: Evidence) -> Evidence:
    require(evidence, WITHDRAW)
    return replace(evidence, status=WANTED, consented_at=None, consented_until=None, due_at=None)


def restarted(evidence: Evidence) -> Evidence:
    """Return the evidence as if nobody had asked for it, because the form has other answers now."""
    return replace(
        evidence,
        status=WANTED,
        consented_at=None,
        consented_until=None,
        due_at=None,
        valid_until=None,
        origin=None,
        origin_id=None,
        asks_before=evidence.asks,
    )


def overdue(evidence: Evidence) -> Evidence:
    require(evidence, PASS_LIMIT)
    return replace(evidence, status=OVERDUE, was_late=True)


def ended(evidence: Evidence) -> Evidence:
    require(evidence, END)
    return replace(evidence, status=ENDED, due_at=None)


def is_good(evidence: Evidence, today: date) -> bool:
    return evidence.valid_until is None or evidence.valid_until >= today
