"""What a page about a case shows besides the case: its steps, its questions, and the fields for staff."""

from datetime import datetime
from typing import Annotated, NotRequired, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import CaseDetail, HistoryEntry, RepeatView
from chassis.domain.responses.casework import (
    CaseNote,
    DeclarationCheckView,
    NamedOfficer,
    OfferedText,
    OpinionView,
    SecondOfficerView,
    WorkingSystem,
)
from chassis.domain.responses.documents import AttachmentView, DocumentsView, DocumentView
from chassis.domain.responses.earlier_cases import EarlierCases
from chassis.domain.responses.evidence import CaseEvidence
from chassis.domain.responses.for_whom import ForWhomQuestion
from chassis.domain.responses.form_versions import AnswerChange, AnswersSince
from chassis.domain.responses.grounds import Grounds
from chassis.domain.responses.held_licences import HeldLicenceList
from chassis.domain.responses.items import Contacts
from chassis.domain.responses.joint_cases import JointContext
from chassis.domain.responses.licences import CaseLicence
from chassis.domain.responses.notices import NoticeSummary
from chassis.domain.responses.offers import CaseOffer
from chassis.domain.responses.offices import CaseOffices, Office
from chassis.domain.responses.open_data import Answers, ItemDescription
from chassis.domain.responses.proposals import SigningView
from chassis.domain.responses.renewals import CaseRenewal, RenewalDeadline, RenewalState
from chassis.domain.responses.result_drafts import ResultDraft, TypedEntries
from chassis.domain.responses.result_paper import CollectionPlace, ResultPaper
from chassis.domain.responses.results import StatedField
from chassis.domain.responses.second_attempts import BegunFrom
from onehall.contracts.identity_verification import FiledBy, Party


class StepRecordView(TypedDict):
    """The answers and files of one pass through a step."""

    step: str
    form: Answers | None
    revision: int
    saved_at: Annotated[str, datetime] | None
    author_name: str | None
    """the colleague's name, if it is somebody of your own department"""
    files: list[AttachmentView]
    answers_since: NotRequired[AnswersSince | None]
    """null while the record is empty"""
    has_passed: NotRequired[bool | None]
    """null unless the step has `not_passed` and a record"""
    may_change: bool
    is_incomplete: bool
    """the case is in this step, which cannot end yet for lack of these"""
    removable: list[str]


class StepRecordList(TypedDict):
    """The response of `get_step_records`."""

    items: list[StepRecordView]


class StepsView(TypedDict):
    """The `current` step of a case, whether it `is_awaited` from the applicant now, and all steps `of_applicant` in
    which a case waits. Only items with rules for steps have the rest; `is_barred` is about the reader."""

    current: str
    is_awaited: bool
    of_applicant: list[str]
    then_awaited: NotRequired[str]
    skipped: NotRequired[list[str]]
    records: NotRequired[list[StepRecordView]]
    is_too_early: NotRequired[bool]
    is_barred: NotRequired[bool]


class CallView(TypedDict):
    """What staff need to reach an applicant. `reach` is one of `workflow.undelivered_request_hold.HELD`. `about` is
    `question`, `step` or `decision`, and absent for a request with a deadline."""

    reach: str
    about: NotRequired[str]
    phone: str
    postal_address: str


class AnswerOrigin(TypedDict):
    """`source` is one of `applicant_facts.SOURCES`, and `state` is `kept`, `changed` or `emptied`."""

    source: str
    state: str


class LicenceRemovals(TypedDict):
    """What an approval removes from the chosen licence: the names of fields, and the titles of the annex's tables."""

    fields: list[str]
    tables: list[dict[str, str]]


class StaffFields(TypedDict):
    """The fields of a `CaseFile` that are empty or absent for readers who are not staff."""

    referral_reasons: NotRequired[list[str]]
    choices: dict[str, list[str]]
    """For each action that needs more than a note, its codes, such as the reasons for a suspension."""
    assignable: NotRequired[list[NamedOfficer]]
    other_offices: NotRequired[list[Office]]
    """Those to which the case can be transferred."""
    notes: list[CaseNote]
    assigned: str | None
    assigned_name: str | None
    repeats: list[RepeatView]
    earlier_cases: NotRequired[EarlierCases | None]
    differs_from_account: list[str]
    origins: NotRequired[dict[str, AnswerOrigin]]
    filed_by: NotRequired[FiledBy]
    parties: NotRequired[list[Party]]
    applicant_label: NotRequired[str | None]
    unanswered: list[str]
    fits_no_situation: NotRequired[bool]
    decisions: list[str]
    texts: NotRequired[list[OfferedText]]
    system: NotRequired[WorkingSystem]
    looked_at_by: NotRequired[str | None]
    """The name of a colleague who is viewing the case now."""
    may_ask_for_opinion: NotRequired[bool]
    list_offer: NotRequired[CaseOffer | None]
    call: NotRequired[CallView | None]


class QuestionEntry(HistoryEntry):
    photos: list[AttachmentView]


class QuestionThread(TypedDict):
    """The questions to a case's applicant and the answers, the oldest first."""

    items: list[QuestionEntry]
    unsent_photos: list[AttachmentView]
    """for the applicant: the photos that the next answer will have"""
    may_ask: bool
    may_answer: bool


class ExtensionOffer(TypedDict):
    max_days: int
    rule: dict[str, str]
    """empty if none is known"""
    is_settled: bool
    """otherwise the supervisor enters the days and the rule"""


class RequestableAgain(TypedDict):
    """Something of the first request for a correction. It has at least one of `document`, `field` and `text`."""

    document: NotRequired[str]
    field: NotRequired[str]
    text: NotRequired[str]
    has_come: bool
    """Whether the requested document was provided."""


class PaperHolder(TypedDict):
    """A hall, an office or the applicant. Without a `name`, the gateway finds it by the code."""

    code: str
    name: LanguageText | None


class PassedPaper(TypedDict):
    document: str
    form: str
    copies: int


class PaperHandover(TypedDict):
    at: str
    event: str
    actor: str
    hall: str | None
    giver: PaperHolder
    taker: PaperHolder
    papers: list[PassedPaper]
    checks: list[str]
    """How the counter verified the applicant's identity (`contracts.actors.CHECKS`)."""
    note: str | None


class Crossing(TypedDict):
    """Where the paper documents of a case from another region are, and who has passed them on."""

    filed_hall: PaperHolder | None
    papers: str
    """`at-hall`, `under-way`, `received` or `returned`."""
    trail: list[PaperHandover]


class OfferedRenewal(RenewalDeadline, RenewalState):
    item: str | None
    number: str
    valid_until: str


class ResultSummary(TypedDict):
    """What the page of a case says of its result."""

    form: str
    decision: str
    status: str
    granted: list[StatedField]
    withheld: NotRequired[str]
    """Why the reader does not get the answer to an enquiry."""
    has_file: NotRequired[bool]
    renewal: NotRequired[OfferedRenewal]
    # for staff
    grounds: NotRequired[Grounds | None]
    internal_warnings: NotRequired[list[str]]
    unconfirmed: NotRequired[list[str]]


class CaseFile(StaffFields):
    """Everything that a page about a case shows: the response of `get_case_file`."""

    case: CaseDetail
    notices: NotRequired[list[NoticeSummary]]
    asks_withholding: NotRequired[bool]
    """the open case may be a request for government information, so a decision says what it withholds"""
    extension: NotRequired[ExtensionOffer]
    """if the reader may extend the time limit"""
    deemed_on: NotRequired[str]
    """the day from which a licence that still waits for its acceptance counts as accepted"""
    deliver_by: NotRequired[str]
    """the statutory last day for handing over an approved licence"""
    may_request_account: NotRequired[bool]
    for_whom_question: NotRequired[ForWhomQuestion | None]
    """for a reader who may correct the case"""
    history: list[HistoryEntry]
    item: ItemDescription
    documents: DocumentsView
    result: ResultSummary | None
    actions: list[str]
    joint: JointContext | None
    crossing: Crossing | None
    contacts: Contacts
    offices: CaseOffices
    result_paper: NotRequired[ResultPaper]
    counter: NotRequired[CollectionPlace]
    """where the applicant can get an answer that is withheld online"""
    evidence: list[CaseEvidence]
    steps: NotRequired[StepsView]
    questions: NotRequired[QuestionThread]
    opinions: NotRequired[list[OpinionView]]
    answer_changes: NotRequired[list[AnswerChange]]
    may_apply_again: NotRequired[bool]
    """Whether the reader can begin a second attempt if the case ends, or has ended, without an approval."""
    begun_from: NotRequired[BegunFrom]
    may_erase: NotRequired[bool]
    has_erasure_request: NotRequired[bool]
    may_export: NotRequired[bool]
    moves_files: NotRequired[bool]
    undoable: NotRequired[int]
    declaration_check: NotRequired[DeclarationCheckView]
    signing: NotRequired[SigningView]
    """For officers, if the office's rule asks for a signature."""
    second_officer: NotRequired[SecondOfficerView]
    uploads_by_rule: NotRequired[list[DocumentView]]
    """While a correction may change which documents apply: each unresolved one, with the files of all its rows."""
    outstanding: NotRequired[list[str]]
    again: NotRequired[list[RequestableAgain]]
    unseen: NotRequired[list[str]]
    unobtained: NotRequired[list[str]]
    """For staff: the required documents that a department or register has not given."""
    waivers: dict[str, str]
    """The name of the way in which each document is waived."""
    to_bring: NotRequired[list[str]]
    """The documents whose originals the applicant brings, if the case is finished in person."""
    result_file: NotRequired[AttachmentView]
    licence: NotRequired[CaseLicence]
    licence_removals: NotRequired[LicenceRemovals]
    held_licences: NotRequired[HeldLicenceList]
    """For officers, while a case that issues a licence, or names one on paper, is open."""
    renewal: NotRequired[CaseRenewal]
    granted_before: NotRequired[Answers]
    result_draft: NotRequired[ResultDraft]
    result_entries: NotRequired[TypedEntries]
