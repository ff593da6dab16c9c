"""Events about documents that the platform gets from the department that has them, so that the applicant need not. Some
events belong to the case, and others are for the department that is asked."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event, ItemEvent, Sealed
from onehall.contracts.events.cases import CaseEvent


@dataclass(frozen=True, slots=True)
class CaseEvidenceRequested(CaseEvent):
    """With the applicant's consent, the department `giver` was asked for a kind of document (`paper`) that the case
    needs.

    `document` is the document of the case for which it is used.
    """

    type = "case.evidence-requested"

    document: str
    paper: str
    giver: str


@dataclass(frozen=True, slots=True)
class CaseEvidenceAnswered(CaseEvent):
    """A department answered the request for a `document`: the `outcome` is `provided`, `not-found` or `needs-citizen`.

    The applicant checks it. If the document was requested for another part of a joint case, `joint` is the joint case,
    and the applicant checks it there. Otherwise `joint` is `-`.
    """

    type = "case.evidence-answered"

    document: str
    outcome: str
    joint: str = "-"


@dataclass(frozen=True, slots=True)
class CaseEvidenceOverdue(CaseEvent):
    """The department `giver` did not send a `document` in time. The applicant may hand it in instead.

    `joint` is the same as in `CaseEvidenceAnswered`.
    """

    type = "case.evidence-overdue"

    document: str
    giver: str
    joint: str = "-"


@dataclass(frozen=True, slots=True)
class CaseEvidenceUsed(CaseEvent):
    """A `document` from its issuer is used for the case: the applicant allowed it, or holds it as a certificate."""

    type = "case.evidence-used"

    document: str


@dataclass(frozen=True, slots=True)
class CaseFormCorrected(CaseEvent):
    """The applicant corrected fields of the form that differed from a `document` that its issuer has sent.

    Nobody has asked for this correction, and the status of the case stays the same.
    """

    type = "case.form-corrected"

    document: str


@dataclass(frozen=True, slots=True)
class EvidenceEvent(ItemEvent):
    """An event about one request for evidence. `department` is the one that is asked, not that of the case.

    The event does not say whom the request is about. The department that is asked finds this out from the API, and this
    access is in the citizen's access log. `until` is the moment by which an answer is expected (RFC 3339).
    """

    source = "cases"

    evidence: str
    number: str
    paper: str
    department: str
    region: str
    kind: str
    item: str
    until: str = "-"

    @property
    def subject(self) -> str:
        return self.evidence


class EvidenceRequested(EvidenceEvent):
    """With a citizen's consent, your department is asked for evidence. Please answer with what you have."""

    type = "evidence.requested"


class EvidenceOverdue(EvidenceEvent):
    """A request for evidence was not answered in time. An answer is still accepted."""

    type = "evidence.overdue"


class EvidenceWithdrawn(EvidenceEvent):
    """A request for evidence needs no answer any more: the consent was withdrawn, or the case has ended."""

    type = "evidence.withdrawn"


@dataclass(frozen=True, slots=True)
class EvidenceAnswerRefused(EvidenceEvent):
    """An answer to a request for evidence was refused. The request is still open.

    This is only for answers that were sent as an event. `answer` is the id of that event. `reason` is the type of
    problem that the API would give, and `faults` are its validation errors, with JSON pointers: `/valid_until:future
    /fields/full_name:required`.
    """

    type = "evidence.answer-refused"

    answer: str = "-"
    reason: str = "-"
    faults: str = "-"


@dataclass(frozen=True, slots=True)
class EvidenceAnswered(Event):
    """A department or organisation answers one request for evidence. It publishes this event itself.

    `department` is its own code, also if it is an organisation. The broker lets nobody publish under the code of
    another. `sealed` is the body of `POST /api/v1/evidence/{id}/answer`, encrypted as a JWE (RFC 7516) to the
    `answer_key` of the request.
    """

    type = "evidence.answered"
    source = "answers"
    needs_no_turn = True

    evidence: str
    department: str
    sealed: Sealed

    @property
    def subject(self) -> str:
        return self.evidence

    @property
    def routing_key(self) -> str:
        return f"{self.type}.{self.department}.-.-.-"
