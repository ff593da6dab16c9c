"""The content of a case's package. The JSON Schema of `case.json` is generated from these types and their docstrings,
so they are public: within a `SCHEMA_VERSION`, only add to them."""

from datetime import datetime
from typing import Annotated, Any, Final, Literal, NotRequired, TypedDict

from chassis.domain.responses.erasures import ErasurePlace
from chassis.domain.responses.form_prints import FormPrint
from chassis.domain.responses.grounds import Grounds, Person
from chassis.domain.responses.notices import Notice
from chassis.domain.responses.printed_results import PrintedResult

SCHEMA_VERSION: Final = 1

Texts = dict[str, str]
# two enums, because generators of API clients refuse one whose values have different types
Retention = Literal[10, 30] | Literal["permanent"]
Origin = Literal["file", "original-seen", "evidence", "declaration", "waived", "stated-absent"]
FileOrigin = Literal["uploaded", "reused", "department", "answer", "step", "sealed", "withdrawn-seal", "issued", "copy"]
GapKind = Literal[
    "file-lost",
    "file-damaged",
    "file-unchecked",
    "key-lost",
    "answers-not-kept",
    "filer-not-recorded",
    "decider-not-named",
    "result-not-kept",
    "seal-awaited",
    "no-sealed-file",
    "copy-without-photo",
    "former-system",
    "department-system",
]


class Gap(TypedDict):
    """Something that the package lacks. `about` is a file's path, a result's number, a time, or a name."""

    kind: GapKind
    about: str | None


class File(TypedDict):
    """`path` is relative to `data/`, and `name` is the uploader's. `belongs_to` is the code of a document or a step,
    the number of a result, or the sequence of an answer. `is_removed` says that a correction has removed its row."""

    path: str
    name: str | None
    origin: FileOrigin
    belongs_to: str
    at: str
    media_type: str | None
    length: int
    sha256: str | None
    is_removed: bool
    is_included: bool


class Party(TypedDict):
    """A party as it was at the filing. A `stated-company` was only typed into a person's form."""

    role: Literal["applicant", "agent", "stated-company"]
    kind: Literal["person", "company"]
    name: str | None
    credit_code: str | None
    identity: Literal["verified", "unverified", "not-recorded"]
    verified_by: str | None
    current_name: str | None


class NamedPerson(TypedDict):
    """Somebody whom a case is about, but who is not its addressee. Nobody has verified them."""

    name: str
    id_number: str | None


class NamedAccount(TypedDict):
    """Where a service without a bank question was asked to pay."""

    number: str
    holder: str | None
    bank: str | None


class AppliedFor(TypedDict):
    """For whom the applicant has said that they apply. `relation` is `self`, `child`, `adult`, `deceased` or
    `employee`. `person` is null if the form's own answers name them."""

    relation: str | None
    person: NamedPerson | None
    account: NamedAccount | None
    named_by_officer: NamedPerson | None


class Entry(TypedDict):
    """An entry of the history. `by` is null for the platform, and in an imported history (`sequence` below 1).
    `asked_by` has asked for what a second officer confirmed here."""

    sequence: int
    at: str
    event: str
    role: str
    by: Person | None
    asked_by: Person | None
    channel: str
    hall: str | None
    note: str | None
    details: dict[str, Any]
    is_undone: bool
    is_visit: bool
    is_automatic: bool


class Erased(TypedDict):
    """A file or text that two officers have erased. `reason` is `other-person`, `wrong-case`, `not-needed` or
    `improper`."""

    at: str
    place: ErasurePlace
    reason: str
    asked_by: Person
    confirmed_by: Person


class Correction(TypedDict):
    """The whole form before and after a correction. Null is unknown."""

    sequence: int | None
    at: str
    event: str
    changed: list[str] | None
    unrequested: list[str] | None
    before: dict[str, Any] | None
    after: dict[str, Any] | None
    for_whom_before: NotRequired[dict[str, Any]]
    """the case's `for_whom`; only if the correction has changed it, and that was recorded"""
    for_whom_after: NotRequired[dict[str, Any]]


class Declaration(TypedDict):
    """With `is_demanded`, staff have asked for the document after all."""

    text: Texts
    at: str
    role: str
    is_demanded: bool


class Field(TypedDict):
    """`is_statement` marks a value of a result that only the applicant has stated."""

    name: str
    title: Texts
    value: Any
    format: str | None
    labels: dict[str, Texts]
    unit: Texts | None
    is_statement: NotRequired[bool]


class Evidence(TypedDict):
    """A document that came from its issuer. `explanation` is the applicant's, for differences from the form."""

    type: str
    source: str
    source_name: Texts | None
    origin: str | None
    consented_at: str | None
    answered_at: str | None
    valid_until: str | None
    fields: list[Field]
    explanation: str | None


class Confirmation(TypedDict):
    """Somebody has confirmed a form's answers online. `capacity` is `applicant`, `agent` or `member`. `digest` is the
    SHA-256 of the item, its version and the answers."""

    sequence: int
    at: str
    name: str | None
    capacity: str
    assurance: int
    statement: Texts
    digest: str
    is_current: bool


class Document(TypedDict):
    """A document that the service asked for. Without `origins` and `confirmations`, nothing was recorded for it."""

    code: str
    name: Texts
    is_required: bool
    origins: list[Origin]
    absence_reason: str | None
    declaration: Declaration | None
    evidence: Evidence | None
    confirmations: NotRequired[list[Confirmation]]


class Download(TypedDict):
    at: str
    role: str
    channel: str


class Result(TypedDict):
    """`status` is that of the day of the export. `ends` and `ended_by` are numbers of results: those that this one has
    replaced or cancelled, and the one that did so to it. `grounds` are null if they were not recorded, or if their key
    is lost."""

    number: str
    name: Texts
    decision: str
    issuer: Texts
    issued_on: str
    valid_from: str | None
    valid_until: str | None
    status: str
    ended_at: str | None
    end_reason: str | None
    ends: list[str]
    ended_by: str | None
    fields: list[Field]
    annex: list[dict[str, Any]]
    downloads: list[Download]
    grounds: NotRequired[Grounds | None]


class Licence(TypedDict):
    """What was applied for. `held` is the number of the licence to act on, or `paper` if OneHall does not have it."""

    effect: str
    name: Texts
    held: str | None


class Offer(TypedDict):
    """The row that the case holds in a list of those who are entitled. After a refusal, a later case may take it."""

    title: str
    line: int


class Service(TypedDict):
    code: str
    official_code: str | None
    version: int
    name: Texts


class Office(TypedDict):
    code: str
    name: Texts


class CaseRecord(TypedDict):
    """An ended case. It was filed with `department` or transferred to it. `successor` has taken over that work, during
    the case or after it. `authority` has issued the last result, or else is that of `department`. `retention` is in
    years, or null if the service states none. Times are in UTC."""

    schema_version: int
    exported_at: str
    number: str
    joint_number: str | None
    references: list[dict[str, str]]
    service: Service
    region: str
    authority: Office
    department: Office
    successor: Office | None
    retention: Retention | None
    channel: str
    route: str | None
    partner: str | None
    papers: str | None
    submitted_at: str
    ended_at: str
    outcome: str
    decision: Entry
    licence: Licence | None
    offer: Offer | None
    parties: list[Party]
    for_whom: NotRequired[AppliedFor | None]
    answers: dict[str, Any]
    comparisons: dict[str, str]
    corrections: list[Correction]
    history: list[Entry]
    documents: list[Document]
    declaration_check: str | None
    results: list[Result]
    files: list[File]
    gaps: list[Gap]
    erasures: NotRequired[list[Erased]]


InternalKind = Literal[
    "note",
    "opinion-request",
    "opinion",
    "confirmation-request",
    "step-record",
    "proposal",
    "proposal-passed",
    "proposal-signed",
    "proposal-returned",
    "proposal-withdrawn",
    "proposal-void",
]


class ProposedResult(TypedDict):
    """What an approval would have issued on the day of its proposal."""

    name: Texts
    valid_from: str | None
    valid_until: str | None
    fields: list[Field]
    annex: list[dict[str, Any]]


class InternalEntry(TypedDict):
    """`about` is the step of a record, the department that was asked for an opinion, the action to confirm, the
    proposed action, or why a proposal is void. Only a proposed approval that was not signed has a `result`."""

    kind: InternalKind
    at: str
    by: Person | None
    about: str | None
    text: str | None
    answers: dict[str, Any] | None
    result: NotRequired[ProposedResult]


class InternalRecord(TypedDict):
    """What only staff may read. `referral_reasons` say why an automatic service has left the case to an officer.
    `confirmed_warnings` are those about other cases, by the number of the result."""

    schema_version: int
    entries: list[InternalEntry]
    referral_reasons: list[str]
    confirmed_warnings: NotRequired[dict[str, list[str]]]
    files: list[File]
    gaps: list[Gap]
    erasures: NotRequired[list[Erased]]


class StoredFile(TypedDict):
    """A sealed file has no `parts`: its one object is named after its digest."""

    id: str
    parts: list[tuple[str, int]] | None


class Export(TypedDict):
    """What the gateway packs. `stored` has the files by path, and `printed` the results' documents by number."""

    record: CaseRecord
    internal: InternalRecord | None
    service: dict[str, Any]
    stored: dict[str, StoredFile]
    printed: dict[str, PrintedResult]
    forms: NotRequired[dict[str, FormPrint]]
    """the confirmed forms by path, if there are any"""
    notices: NotRequired[list[Notice]]
    collection: NotRequired[str]
    """`answer` or `receipt`, if the case has ended with one"""


class EndedCase(TypedDict):
    number: str
    item: str
    item_name: Texts
    outcome: str
    """the `outcome` of the case, such as `approved`, `refused` or `revoked`"""
    ended_at: Annotated[str, datetime]
    retention: Retention | None
    """in years; null if the service states none"""
    bytes: int
    """an estimate of the package's size"""
    collection: NotRequired[str]
    """`answer` or `receipt`, if the case has ended with one. Its `outcome` is then `approved`"""


class EndedCases(TypedDict):
    """One batch."""

    items: list[EndedCase]
    withheld: int
    """how many cases are left out for a supervisor's conflict of interest"""
    last: str | None
    """the end of this batch, for its download"""
    next: str | None
    next_changed_since: Annotated[str, datetime]
    """keep that of a run's first page for the next run"""
