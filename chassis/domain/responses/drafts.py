"""A draft, and what the pages of a filing show with it."""

from datetime import datetime
from typing import Annotated, Literal, NotRequired, TypedDict
from uuid import UUID

from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import CaseView, Channel, RepeatView
from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.evidence import DraftEvidence, FetchableDocument, OfferView
from chassis.domain.responses.for_whom import DraftForWhom, ForWhomQuestion
from chassis.domain.responses.items import Cost, ItemLink
from chassis.domain.responses.joint_cases import WholeJoint
from chassis.domain.responses.open_data import Answer, Answers, ItemDescription, JsonSchema
from chassis.domain.responses.second_attempts import BegunFrom
from onehall.contracts.errors import Fault

Source = Literal["account", "register", "certificate", "case"]


class DraftSummary(TypedDict):
    """What every response about a draft has."""

    id: Annotated[str, UUID]
    item: str
    item_name: LanguageText
    item_version: int
    revision: int
    channel: Annotated[str, Channel]
    created_at: Annotated[str, datetime]
    updated_at: Annotated[str, datetime]
    expires_at: Annotated[str, datetime]
    filed_as: str | None
    """the newest case, or joint case, that the applicant has filed for this item since the draft was begun. Say so
    before they continue: the draft may be forgotten, or for somebody else, such as another child"""
    is_outdated: bool
    """whether a newer version of the item is published"""
    is_withdrawn: NotRequired[bool]
    """whether its item was closed or withdrawn. Then it can be neither renewed nor filed"""


class DraftRow(DraftSummary):
    """A row of the list of drafts."""

    named: str | None
    """in lists: whom or what the application is about, if that was answered already"""


class DraftList(TypedDict):
    """The response of `list_drafts`."""

    items: list[DraftRow]
    next: str | None


class NewerVersion(TypedDict):
    """A newer version of a draft's item, with the names of the answers that it would keep, and of the others."""

    version: int
    fits: list[str]
    left_over: list[str]
    """answered fields that the newer form lacks, or asks with another meaning"""


class DraftView(DraftSummary):
    """A draft with its answers."""

    form: Answers
    left_over: Answers
    """answers to an older form that do not hold in this one as a whole"""
    sources: dict[str, Annotated[str, Source]]
    """field -> the source of its answer. Answers that a person has typed or changed are not listed"""
    is_lost: bool
    """true if the saved answers can no longer be read, so that the form is empty"""
    newer: NewerVersion | None


class DraftConflict(TypedDict):
    """An answer that was not saved, because another one was saved concurrently."""

    field: str
    """the key of a field, a cell or a row"""
    stands: Answer
    """the value that is saved"""
    refused: Answer
    """the value that you sent and that was not saved. To save it, send it again with the new `base`"""
    channel: str
    """the channel through which the saved value came"""


class SavedDraft(DraftSummary):
    """The response of `save_draft` and `begin_draft`."""

    form: Answers
    sources: dict[str, Annotated[str, Source]]
    """field -> the source of its answer. Answers that a person has typed or changed are not listed"""
    conflicts: list[DraftConflict]
    changed: Answers
    """everything that was changed since `base`, by you or others, cell by cell"""


class EarlierAnswer(TypedDict):
    """An answer that a newer form has not taken over. `field` is the schema of the question to which it was given."""

    key: str
    field: JsonSchema
    value: Answer


class ConditionCertificate(TypedDict):
    """The person's newest certificate of the type that a condition is about."""

    number: str
    case: str
    valid_until: str | None
    may_renew: bool
    too_early_until: str | None


class Hindrance(TypedDict):
    """A condition that the person does not meet, with a way to continue."""

    reason: str
    otherwise: LanguageText
    field: str | None
    starts: str | None
    """The day from which it is met."""
    item: ItemLink | None
    """The item that issues the certificate."""
    certificate: ConditionCertificate | None


class ExistingApplication(TypedDict):
    """An open application for the same item, or its valid result."""

    number: str | None
    """None for a part of a joint case that has not begun."""
    joint: str | None
    item_name: LanguageText
    region_name: NotRequired[LanguageText]
    """If it is for the same service in another district."""
    named: str | None
    is_open: bool
    submitted_at: str
    valid_until: str | None
    too_early_until: str | None


class KnownAnswers(TypedDict):
    answers: Answers
    """field of the form -> its value, in the format of the form"""
    sources: dict[str, Annotated[str, Source]]
    """field -> the source of its answer. Answers that a person has typed or changed are not listed"""


class ConditionQuestion(TypedDict):
    """A date that decides a condition, with the known answer and its source."""

    field: str
    value: Answer
    source: str | None


class FilingStart(TypedDict):
    """What the page before a form shows: the response of `get_start`."""

    item: ItemDescription
    drafts: list[DraftRow]
    existing: list[ExistingApplication]
    questions: list[ConditionQuestion]
    hindrances: list[Hindrance]
    for_whom: ForWhomQuestion | None
    registers: list[FetchableDocument]
    """The documents from which registries can fill in the whole form, if the item offers that."""
    record_offers: list[OfferView]
    known: NotRequired[KnownAnswers]


class DraftFile(TypedDict):
    """Everything that the pages of a filing show: the response of `get_draft`."""

    draft: DraftView
    for_whom: NotRequired[DraftForWhom | None]
    begun_from: NotRequired[BegunFrom | None]
    is_new_to_member: NotRequired[bool]
    earlier_answers: NotRequired[list[EarlierAnswer]]
    item: ItemDescription
    is_instant: NotRequired[bool]
    """whether the filing may be approved automatically"""
    foreign_accounts: NotRequired[list[str]]
    """for an offer: the fields with a bank account that somebody else may have entered"""
    documents: DocumentsView
    waivers: dict[str, str]
    faults: list[Fault]
    registers: list[DraftEvidence]
    hindrances: list[Hindrance]
    costs: list[Cost]
    existing: list[ExistingApplication]
    """Only for clerks, who skip the page that shows them."""
    repeats: list[RepeatView]
    """Only for clerks."""
    may_accept: bool
    """Whether the reader is a clerk who may accept the case as soon as it is filed."""
    needs_verified_identity: NotRequired[bool]


class FiledAsCase(TypedDict):
    is_joint: Literal[False]
    case: CaseView


class FiledAsJointCase(TypedDict):
    is_joint: Literal[True]
    case: WholeJoint


FiledDraft = FiledAsCase | FiledAsJointCase
"""What a draft has become."""


class FilledDraft(TypedDict):
    """A draft that registries fill in, with the status of each document."""

    id: str
    statuses: dict[str, str]


class HandoverCode(TypedDict):
    """Opens a draft on the person's other device."""

    token: str
    expires_at: str


class HandoverPreview(TypedDict):
    item: str


class HandedDraft(TypedDict):
    draft: str
