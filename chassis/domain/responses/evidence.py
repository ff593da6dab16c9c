"""Evidence: documents that the platform gets from their issuers, as applicants, staff and the issuers read them."""

from datetime import date, datetime
from typing import Annotated, Any, Final, Literal, NotRequired, TypedDict, final
from uuid import UUID

from chassis.domain.responses import LanguageText
from chassis.domain.responses.items import NamedItem
from chassis.domain.responses.objections import DisputedField, ObjectionView
from chassis.domain.responses.open_data import Answers, JsonSchema
from chassis.domain.responses.records import Record


class FieldLabel(TypedDict):
    title: LanguageText
    values: dict[str, LanguageText]
    """The names of the field's choices."""


FieldLabels = Annotated[dict[str, FieldLabel], dict[str, Any]]
"""By the names of a document's fields. The API describes them as any object."""


class EvidenceState(TypedDict):
    """The response to a consent, a decision or an answer."""

    id: Annotated[str, UUID]
    status: str


class EvidenceSource(TypedDict):
    document: str
    paper: str
    source_kind: str
    source: str
    source_name: LanguageText | None


class FetchableDocument(EvidenceSource):
    """A document that a form can ask consent for."""

    name: LanguageText
    keys: list[str]
    """The fields of the form whose answers the source gets."""
    items: list[NamedItem]
    """The items that it serves: several for a joint item."""


class EvidenceView(EvidenceSource):
    id: Annotated[str, UUID] | None
    status: str
    may: list[str]
    """what the applicant can do now"""
    consented_at: Annotated[str, datetime] | None
    asked_at: Annotated[str, datetime] | None
    due_at: Annotated[str, datetime] | None
    answered_at: Annotated[str, datetime] | None
    valid_until: Annotated[str, date] | None
    origin: str | None
    """where the platform already had it, if nobody was asked. `joint` is another part of the same joint case"""
    reason: str | None
    fields: Answers
    """the contents of the evidence. Until it is used, only the applicant sees them"""
    labels: FieldLabels
    is_lost: bool
    """true if the contents can no longer be read"""
    objection: NotRequired[ObjectionView]
    """it stays if the document is declined or replaced"""
    is_record: NotRequired[bool]
    """true for the applicant's own record in a register"""
    record: NotRequired[Annotated[Record, dict[str, Any]]]
    """its stored copy, like `record` of an enquiry. Only the applicant at level 3, with the scope `records`, and the
    department that decides get it"""
    is_from_list: NotRequired[bool]
    """true if the applicant picked it from a library's list. A person's is read like a record"""
    is_withheld: NotRequired[bool]
    """true if it was provided, but you may not read it"""


class ComparedField(TypedDict):
    field: str
    title: LanguageText
    values: dict[str, LanguageText]
    outcome: str
    said: str | None
    """the answer in the form"""
    found: str | None
    """the value in the evidence"""


class EvidenceCheck(TypedDict):
    fields: list[ComparedField]
    differs: bool
    reason: str | None
    """the applicant's explanation of the differences"""


Way = Literal["certificate", "register", "request"]
BY_UPLOAD: Final = "upload"
"""The choice to hand a document in oneself."""


class RecordTerms(TypedDict):
    """What of the person's own record is stored with the case. Show it before you ask for consent."""

    fields: list[LanguageText]
    rows: LanguageText | None
    """the title of its rows, if those are stored"""
    months: int
    """how many months of rows; 0 if they have no period"""
    fills: list[str]
    """the questions that it prefills if they are empty. Repeat the choice once the record has arrived"""


@final
class ChoiceView(TypedDict):
    id: str
    way: Way
    is_best: bool
    """false for all choices if the applicant has to pick one of their documents"""
    paper: str
    paper_name: LanguageText
    source: str
    source_name: LanguageText | None
    fields: Answers
    """what a held certificate, or an entry of a list, states"""
    labels: FieldLabels
    record: NotRequired[RecordTerms]
    gives_list: NotRequired[bool]
    """true if the library responds with all of the applicant's documents of this type. They then become the choices"""
    is_listed: NotRequired[bool]
    """true for an entry of such a list. Let the applicant pick one within ten minutes, even if it is the only one"""
    valid_until: NotRequired[str | None]
    """the last day of an entry, if it expires"""


class OfferView(TypedDict):
    document: str
    is_settled: bool
    """true if it needs no upload any more"""
    choices: list[ChoiceView]
    """the best first"""
    evidence: EvidenceView | None
    """what has come of the last choice. Show it before you file"""


class CaseEvidence(EvidenceView):
    """A document of a case that is or can be fetched."""

    choices: NotRequired[list[ChoiceView]]
    """only for a linked document"""
    is_from_register: NotRequired[bool]
    """true if only a register was asked"""
    is_holder_uncompared: NotRequired[bool]
    is_taken_back: bool
    """true if the certificate that it was taken from was revoked or replaced since then"""
    also_for: list[NamedItem]
    """other parts of the joint case that share this evidence: one action counts for all of them"""
    check: EvidenceCheck


class EvidenceList(TypedDict):
    items: list[CaseEvidence]
    next: str | None


class DraftEvidence(EvidenceView, FetchableDocument):
    """A document that a registry can give for a draft, or has given."""

    asked: list[str]
    """The fields that must be filled in before the registry is asked."""
    filled: list[str]
    """The fields that the registry has filled in."""
    own: list[str]
    """Those of the `keys` that can have the applicant's own ID number, because the document names its holders."""
    is_changed: bool
    """Whether the answers in `keys` have changed since the request."""
    issued_by: str | None
    check: EvidenceCheck


class OwnEvidence(EvidenceView):
    number: str
    item: str
    item_name: LanguageText
    paper_name: LanguageText
    named: str | None
    """whom or what the application is about"""
    consented_until: Annotated[str, datetime] | None
    draft: NotRequired[str]


class OwnEvidenceList(TypedDict):
    items: list[OwnEvidence]
    next: str | None


class Disputable(TypedDict):
    """A fetched document as its applicant reads it. `number` is that by which its source finds it, or empty."""

    evidence: EvidenceView
    name: LanguageText
    number: str
    fields: list[DisputedField]
    is_restricted: bool
    """whether only a session that may read records sees it"""
    source_department: str | None
    """the department that has the source's work today. None if the source is an organisation"""
    front_office: str | None
    """the department that the operator has set as the front office, or its successor"""


class ListedRequest(TypedDict):
    """A request in the list of its source. It names no person."""

    id: Annotated[str, UUID]
    number: str
    item: str
    item_name: LanguageText
    paper: str
    paper_name: LanguageText
    status: str
    asked_at: Annotated[str, datetime] | None
    due_at: Annotated[str, datetime] | None


class EvidenceRequestList(TypedDict):
    items: list[ListedRequest]
    next: str | None


class OpenedRequest(ListedRequest):
    keys: dict[str, str]
    """the keys by which you find the evidence, such as an ID number; empty if no answer is needed any more"""
    labels: FieldLabels
    form: JsonSchema | None
    """what your answer may contain: `properties` (JSON Schema 2020-12), and which of them are `required`. Null if
    neither an item nor the kind of evidence defines it"""


class EvidenceRequest(OpenedRequest):
    """The response of `get_evidence_request`."""

    answer_key: Annotated[dict[str, str | list[str]], dict[str, Any]]
    """the public key (RFC 7517) for encrypting an answer that you send over the bus (`evidence.answered`)"""
