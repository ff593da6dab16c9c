"""Types of the RPC responses of `cases` that most pages read: a case, a draft, and the rows of their lists.

The service builds them, the gateway reads them, and the tests' samples have them, so mypy checks the fields on all
sides. Nothing is validated at run time. They are internal: the API's models are in `gateway.api`, so never use one as a
parameter or return type of a route.

A field is `NotRequired` if only some readers or some cases have it. Times and days are ISO 8601 strings, and names map
languages to texts.
"""

from collections.abc import Sequence
from typing import Any, Final, Literal, NotRequired, TypedDict

from onehall.contracts.errors import Fault
from onehall.contracts.identity_verification import FiledBy, Party
from onehall.contracts.responses.bookings import OwnBooking
from onehall.contracts.responses.form_versions import AnswerChange, AnswersSince
from onehall.contracts.responses.licences import CaseLicence
from onehall.contracts.responses.offers import CaseOffer
from onehall.contracts.responses.tasks import CompanyTasks, Task


class DueView(TypedDict):
    """The deadline of a case. `answer_on` is the day by which the applicant can expect an answer."""

    state: str
    on: str | None
    statutory_on: str | None
    days_left: int | None
    is_tentative: bool
    answer_on: NotRequired[str | None]


class CaseView(TypedDict):
    """What every response about a case has. Filings and actions return this."""

    number: str
    item: str
    item_name: dict[str, str]
    item_version: int
    department: str
    region: str
    kind: str
    applicant: str
    status: str
    decision: str | None
    channel: str
    submitted_at: str
    updated_at: str
    sequence: int
    step: str | None
    handled_by: str
    answer_by: str | None
    delivered_by: str | None
    due: DueView
    joint: str | None
    filed_hall: str | None
    papers: str | None
    appointment_on: str | None
    tasks: list[Task]
    awaits_applicant: NotRequired[bool]
    question: NotRequired[str]
    step_ends_from: NotRequired[str]
    collection: NotRequired[str]
    is_automatic: NotRequired[bool]
    # whom the case is about
    named: NotRequired[str | None]
    # for staff and departments' systems
    assigned: NotRequired[str]
    photo: NotRequired[str | None]
    # for whoever has filed it
    progress_code: NotRequired[str]
    progress_link: NotRequired[str | None]
    unused_consents: NotRequired[list[dict[str, Any]]]


class CaseDetail(CaseView):
    """A case with its form: the response of `get_case`."""

    form: dict[str, Any]
    references: NotRequired[list[dict[str, str]]]
    repeats: NotRequired[list[dict[str, Any]]]
    filed_by: NotRequired[FiledBy]
    parties: NotRequired[list[Party]]
    doubts: NotRequired[list[dict[str, str]]]


class FindingDetails(TypedDict):
    """What a monthly finding says about one of its cases. `officer` is `me`, `colleague` or `nobody`."""

    step_name: dict[str, str] | None
    days: int
    day_unit: str
    officer: str
    officer_name: str | None


class CaseRow(CaseView):
    """A row of a list of cases. Each list adds some of these fields."""

    joint_case: NotRequired[dict[str, Any] | None]
    assigned_name: NotRequired[str | None]
    # the applicant's finished cases
    result: NotRequired[dict[str, Any] | None]
    # the cases of a monthly finding
    finding: NotRequired[FindingDetails]
    # a partner's list
    missing: NotRequired[list[dict[str, Any]]]
    # the worklists of the department's own cases
    applicant_label: NotRequired[str | None]
    # the worklist of open cases
    lacking: NotRequired[int]
    working_days_left: NotRequired[int | None]
    needs_call: NotRequired[bool]
    referral_reasons: NotRequired[list[str]]


class CaseList(TypedDict):
    """A page of `list_cases`. `next` is the cursor of the next page."""

    items: list[CaseRow]
    next: str | None


class FirstCases(TypedDict):
    """The first rows of a list that has no pagination."""

    items: list[CaseRow]
    has_more: bool


class CasesOfPerson(TypedDict):
    """The response of `list_cases_of`."""

    items: list[CaseRow]
    is_whole: bool


class Overview(TypedDict):
    """The response of `get_overview`."""

    waiting: list[dict[str, Any]]
    under_way: FirstCases
    offers: list[dict[str, Any]]
    has_offer_lists: NotRequired[bool]
    """Whether any department has a running list. It says nothing about the reader."""
    bookings: NotRequired[list[OwnBooking]]
    companies: NotRequired[CompanyTasks]


class CasesByState(TypedDict):
    """The response of `list_by_state`."""

    waiting: list[dict[str, Any]]
    under_way: FirstCases
    done: FirstCases
    companies: NotRequired[CompanyTasks]


class HistoryEntry(TypedDict):
    """An entry of a case's history. `actor` is a role, and the keys of `details` depend on the `event`."""

    sequence: int
    at: str
    event: str
    channel: str
    actor: str
    note: str | None
    details: NotRequired[dict[str, Any]]
    hall: NotRequired[str]
    actor_name: NotRequired[str]
    asked_by_name: NotRequired[str]
    program_name: NotRequired[str]
    agent: NotRequired[str]
    is_undone: NotRequired[bool]


class History(TypedDict):
    """The response of `get_history`."""

    items: list[HistoryEntry]
    next: None


class AttachmentView(TypedDict):
    """An uploaded file. `fault` is the reason why it was refused."""

    id: str
    document: str
    name: str
    length: int
    received: int
    status: str
    fault: str | None
    media_type: str | None
    sha256: str | None
    channel: str
    is_submitted: bool
    is_withheld: NotRequired[bool]
    is_reused: NotRequired[bool]
    created_at: str
    expires_at: str | None


class DocumentView(TypedDict):
    """A document that an item asks for, with its files. `most` is their maximum number, and `most_bytes` the maximum
    size of each."""

    code: str
    types: list[str]
    legacy_types: list[str]
    most: int
    most_bytes: int
    files: list[AttachmentView]


Way = Literal["certificate", "register", "request"]
BY_UPLOAD: Final = "upload"
"""The choice to hand a document in oneself."""


class ChoiceView(TypedDict):
    """One way to provide a document without an upload. `fields` are what a held certificate states."""

    id: str
    way: Way
    is_best: bool
    paper: str
    paper_name: dict[str, str]
    source: str
    source_name: dict[str, str] | None
    fields: dict[str, Any]
    labels: dict[str, Any]


class OfferView(TypedDict):
    """`evidence` has come of the applicant's last choice. If the document `is_settled`, it needs no upload."""

    document: str
    is_settled: bool
    choices: list[ChoiceView]
    evidence: dict[str, Any] | None


class DocumentsView(TypedDict):
    """The documents of a draft or a case. The lists of strings have codes of documents."""

    asked: list[DocumentView]
    missing: list[str]
    may_follow: list[str]
    until_acceptance: list[str]
    declared: list[dict[str, Any]]
    declarable: list[str]
    seen: list[str]
    fetched: list[str]
    waived: NotRequired[list[str]]
    may_be_absent: NotRequired[list[str]]
    absent: NotRequired[dict[str, str]]
    """The applicant's reasons for not having documents."""
    offers: NotRequired[list[OfferView]]


class StepRecordView(TypedDict):
    """The answers and files of one pass through a step. While it `is_incomplete`, the step cannot end."""

    step: str
    form: dict[str, Any] | None
    revision: int
    saved_at: str | None
    author_name: str | None
    files: list[AttachmentView]
    removable: list[str]
    may_change: bool
    is_incomplete: bool
    has_passed: NotRequired[bool | None]
    answers_since: NotRequired[AnswersSince | None]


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
    `question` or `decision`, and absent for a request with a deadline."""

    reach: str
    about: NotRequired[str]
    phone: str
    postal_address: str


class StaffFields(TypedDict):
    """The fields of a `CaseFile` that are empty or absent for readers who are not staff."""

    referral_reasons: NotRequired[list[str]]
    choices: dict[str, Any]
    notes: list[dict[str, Any]]
    assigned: str | None
    assigned_name: str | None
    repeats: list[dict[str, Any]]
    differs_from_account: list[str]
    filed_by: NotRequired[FiledBy]
    parties: NotRequired[list[Party]]
    applicant_label: NotRequired[str | None]
    unanswered: list[str]
    decisions: list[str]
    texts: NotRequired[list[dict[str, Any]]]
    system: NotRequired[dict[str, Any]]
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
    may_ask: bool
    may_answer: bool


class CaseFile(StaffFields):
    """Everything that a page about a case shows: the response of `get_case_file`."""

    case: CaseDetail
    history: list[HistoryEntry]
    item: dict[str, Any]
    documents: DocumentsView
    result: dict[str, Any] | None
    actions: list[str]
    joint: dict[str, Any] | None
    crossing: dict[str, Any] | None
    contacts: dict[str, Any]
    evidence: list[dict[str, Any]]
    steps: NotRequired[StepsView]
    questions: NotRequired[QuestionThread]
    opinions: NotRequired[list[dict[str, Any]]]
    answer_changes: NotRequired[list[AnswerChange]]
    may_export: NotRequired[bool]
    moves_files: NotRequired[bool]
    undoable: NotRequired[int]
    declaration_check: NotRequired[dict[str, Any]]
    second_officer: NotRequired[dict[str, Any]]
    uploads_by_rule: NotRequired[list[DocumentView]]
    """While a correction may change which documents apply: each unresolved one, with the files of all its rows."""
    outstanding: NotRequired[list[str]]
    again: NotRequired[list[dict[str, Any]]]
    unseen: NotRequired[list[str]]
    result_file: NotRequired[AttachmentView]
    licence: NotRequired[CaseLicence]
    granted_before: NotRequired[dict[str, Any]]


class DraftSummary(TypedDict):
    """What every response about a draft has."""

    id: str
    item: str
    item_name: dict[str, str]
    item_version: int
    revision: int
    channel: str
    created_at: str
    updated_at: str
    expires_at: str
    filed_as: str | None
    is_outdated: bool
    is_withdrawn: NotRequired[bool]


class DraftRow(DraftSummary):
    """A row of the list of drafts. `named` is whom the draft is about."""

    named: str | None


class DraftList(TypedDict):
    """The response of `list_drafts`."""

    items: list[DraftRow]
    next: None


class NewerVersion(TypedDict):
    """A newer version of a draft's item, with the names of the answers that it would keep, and of the others."""

    version: int
    fits: list[str]
    left_over: list[str]


class DraftView(DraftSummary):
    """A draft with its answers."""

    form: dict[str, Any]
    sources: dict[str, str]
    left_over: dict[str, Any]
    is_lost: bool
    newer: NewerVersion | None


class DraftConflict(TypedDict):
    """An answer that was not saved (`refused`), because another one (`stands`) was saved at `channel` concurrently."""

    field: str
    stands: Any
    refused: Any
    channel: str


class SavedDraft(DraftSummary):
    """The response of `save_draft` and `begin_draft`."""

    form: dict[str, Any]
    sources: dict[str, str]
    conflicts: list[DraftConflict]
    changed: dict[str, Any]


class EarlierAnswer(TypedDict):
    """An answer that a newer form has not taken over. `field` is the schema of the question to which it was given."""

    key: str
    field: dict[str, Any]
    value: Any


class DraftFile(TypedDict):
    """Everything that the pages of a filing show: the response of `get_draft`."""

    draft: DraftView
    is_new_to_member: NotRequired[bool]
    earlier_answers: NotRequired[list[EarlierAnswer]]
    item: dict[str, Any]
    documents: DocumentsView
    faults: list[Fault]
    registers: list[dict[str, Any]]
    hindrances: list[dict[str, Any]]
    costs: list[dict[str, Any]]
    existing: Sequence[dict[str, Any]]
    repeats: list[dict[str, Any]]
    may_accept: bool
    needs_verified_identity: NotRequired[bool]
