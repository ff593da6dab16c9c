"""The schemas of evidence."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from chassis.domain.responses import evidence, objections
from chassis.domain.responses.evidence import ChoiceView, RecordTerms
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


@describes(evidence.EvidenceState)
class EvidenceState(LazyModel):
    status: EvidenceStatus


@describes(evidence.ComparedField)
class ComparedField(LazyModel):
    outcome: CheckOutcome


@describes(evidence.EvidenceCheck)
class EvidenceCheck(LazyModel):
    """The comparison of the evidence with the form. The case is not refused because of a difference."""


@describes(evidence.EvidenceView, without={"objection", "is_record", "record", "is_from_list", "is_withheld"})
class Evidence(LazyModel):
    source_kind: Literal["department", "organisation"]
    status: EvidenceStatus
    may: list[Literal["consent", "use", "decline", "withdraw", "correct"]]
    origin: Literal["certificate", "evidence", "joint"] | None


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


@describes(evidence.CaseEvidence, without={"is_holder_uncompared"})
class CheckedEvidence(Evidence):
    also_for: list[NamedItem]


@describes(evidence.EvidenceList)
class EvidenceList(LazyModel): ...


@describes(
    evidence.OwnEvidence,
    without={"objection", "is_record", "record", "is_from_list", "is_withheld", "draft"},
    optional={"named"},
)
class OwnEvidence(Evidence): ...


@describes(evidence.OwnEvidenceList)
class OwnEvidenceList(LazyModel): ...


@describes(evidence.ListedRequest)
class ListedRequest(LazyModel):
    status: EvidenceStatus


@describes(evidence.EvidenceRequestList)
class EvidenceRequestList(LazyModel): ...


@describes(evidence.EvidenceRequest, optional={"answer_key", "form"})
class EvidenceRequest(ListedRequest): ...
