"""The schemas of evidence."""

from __future__ import annotations

from datetime import date, datetime
from typing import Annotated, Any, Literal
from uuid import UUID

from pydantic import Field

from chassis.domain.responses import LanguageText, objections
from chassis.domain.responses.documents import ChoiceView, RecordTerms
from gateway.api.item_schemas import NamedItem
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import DAY_FORMAT, TIME_FORMAT, Body, Code, Form, Text

EvidenceStatus = Literal[
    "wanted", "asked", "provided", "used", "declined", "not-found", "needs-citizen", "overdue", "ended"
]

ChoiceId = Annotated[Text, Field(max_length=100)]
CheckOutcome = Literal["same", "differs", "missing"]


class EvidenceDecision(Body):
    action: Literal["consent", "use", "decline", "withdraw", "correct"]
    choice: ChoiceId | None = Field(default=None, description="with `consent`: one of `choices`, by default the best")
    fields: list[Code] | None = Field(
        default=None,
        max_length=50,
        description="with `correct`: the fields of the form that take over the value in the evidence. Without it, all"
        " fields that differ do",
    )
    reason: Annotated[Text, Field(max_length=500)] | None = Field(
        default=None, description="with `use`: why the evidence differs from the form, in the applicant's words"
    )


class EvidenceAnswer(Body):
    number: Code = Field(
        description="the case number of the request. If it does not match, the answer is refused, so that you cannot"
        " mix up two requests"
    )
    asked_at: Annotated[Text, Field(max_length=40, json_schema_extra=TIME_FORMAT)] | None = Field(
        default=None,
        description="`asked_at` of the request. If the request was withdrawn and made again since, perhaps with other"
        " keys, your answer is refused with 422",
    )
    result: Literal["provided", "not-found", "needs-citizen"]
    fields: Form | None = Field(default=None, description="with `provided`: the contents of the evidence")
    valid_until: Annotated[Text, Field(max_length=10, json_schema_extra=DAY_FORMAT)] | None = Field(
        default=None,
        description="with `provided`: the last day on which the evidence is valid, if it expires",
        examples=["2027-03-01"],
    )
    reason: Annotated[Text, Field(max_length=500)] | None = Field(
        default=None, description="with `needs-citizen`: what the applicant has to do. They can read this text"
    )


class EvidenceState(LazyModel):
    id: UUID
    status: EvidenceStatus


class ComparedField(LazyModel):
    field: str
    title: LanguageText
    values: dict[str, LanguageText]
    outcome: CheckOutcome
    said: str | None = Field(description="the answer in the form")
    found: str | None = Field(description="the value in the evidence")


class EvidenceCheck(LazyModel):
    """The comparison of the evidence with the form. The case is not refused because of a difference."""

    fields: list[ComparedField]
    differs: bool
    reason: str | None = Field(description="the applicant's explanation of the differences")


class Evidence(LazyModel):
    id: UUID | None
    document: str
    # the code of a document type
    paper: str
    source_kind: Literal["department", "organisation"]
    source: str
    source_name: LanguageText | None
    status: EvidenceStatus
    may: list[Literal["consent", "use", "decline", "withdraw", "correct"]] = Field(
        description="what the applicant can do now"
    )
    consented_at: datetime | None
    asked_at: datetime | None
    due_at: datetime | None
    answered_at: datetime | None
    valid_until: date | None
    origin: Literal["certificate", "evidence", "joint"] | None = Field(
        description="where the platform already had it, if nobody was asked. `joint` is another part of the same joint"
        " case"
    )
    reason: str | None
    fields: dict[str, Any] = Field(
        description="the contents of the evidence. Until it is used, only the applicant sees them"
    )
    labels: dict[str, Any]
    is_lost: bool = Field(description="true if the contents can no longer be read")


@describes(RecordTerms)
class RecordConsent(LazyModel):
    """What of the applicant's record is stored with the case. Show it before you ask for consent."""


@describes(ChoiceView)
class DocumentChoice(LazyModel):
    """One way to provide a document without an upload."""


class ChosenDocuments(Body):
    documents: dict[str, ChoiceId | None] = Field(
        min_length=1,
        max_length=50,
        description="by the document's code: the `id` of a choice, null for the best, or `upload` to withdraw",
    )


@describes(objections.DisputedField)
class DisputedField(LazyModel): ...


@describes(objections.ObjectionView)
class Objection(LazyModel):
    """What the applicant says is wrong in a fetched document or record."""


class CheckedEvidence(Evidence):
    objection: Objection | None = Field(default=None, description="it stays if the document is declined or replaced")
    choices: list[DocumentChoice] | None = Field(default=None, description="only for a linked document")
    is_from_register: bool | None = Field(default=None, description="true if only a register was asked")
    is_record: bool | None = Field(default=None, description="true for the applicant's own record in a register")
    record: dict[str, Any] | None = Field(
        default=None,
        description="its stored copy, like `record` of an enquiry. Only the applicant at level 3, with the scope"
        " `records`, and the department that decides get it",
    )
    is_from_list: bool | None = Field(
        default=None,
        description="true if the applicant picked it from a library's list. A person's is read like a record",
    )
    is_withheld: bool | None = Field(default=None, description="true if it was provided, but you may not read it")
    is_taken_back: bool = Field(
        description="true if the certificate that it was taken from was revoked or replaced since then"
    )
    also_for: list[NamedItem] = Field(
        description="other parts of the joint case that share this evidence: one action counts for all of them"
    )
    check: EvidenceCheck


class EvidenceList(LazyModel):
    items: list[CheckedEvidence]
    next: str | None


class OwnEvidence(Evidence):
    number: str
    item: str
    item_name: LanguageText
    paper_name: LanguageText
    named: str | None = Field(default=None, description="whom or what the application is about")
    consented_until: datetime | None


class OwnEvidenceList(LazyModel):
    items: list[OwnEvidence]
    next: str | None


class ListedRequest(LazyModel):
    id: UUID
    number: str
    item: str
    item_name: LanguageText
    paper: str
    paper_name: LanguageText
    status: EvidenceStatus
    asked_at: datetime | None
    due_at: datetime | None


class EvidenceRequestList(LazyModel):
    items: list[ListedRequest]
    next: str | None


class EvidenceRequest(ListedRequest):
    keys: dict[str, str] = Field(
        description="the keys by which you find the evidence, such as an ID number; empty if no answer is needed any"
        " more"
    )
    labels: dict[str, Any]
    answer_key: dict[str, Any] | None = Field(
        default=None,
        description="the public key (RFC 7517) for encrypting an answer that you send over the bus"
        " (`evidence.answered`)",
    )
    form: dict[str, Any] | None = Field(
        default=None,
        description="what your answer may contain: `properties` (JSON Schema 2020-12), and which of them are"
        " `required`. Null if neither an item nor the kind of evidence defines it",
    )
