"""The API's operations for departments' clients, and the types of their requests and responses.

`python -m deploy.check.department_operations` writes this module from the API's description.
"""

# mypy: disable-error-code="no-any-return"
# ruff: noqa: A002  parameters have the names that they have in the description

from collections.abc import Iterator
from typing import Any, Literal, NotRequired, TypedDict
from urllib.parse import quote
from uuid import uuid4

from onehall.departments.calling import Caller

LanguageText = dict[str, str]


class ItemSite(TypedDict):
    url: str
    """the page of the service there"""
    name: LanguageText
    client: NotRequired[str | None]
    """its OAuth client, if people sign in there with this platform"""


class NamedItem(TypedDict):
    item: str
    item_name: LanguageText


class ItemWithdrawal(TypedDict):
    successor: NamedItem | None
    """the item that people use instead"""


class After(TypedDict):
    items: list[str]
    days: int


class Offered(TypedDict):
    """Describes to whom the home page recommends the item: people from a certain age, or people who recently got
    an approval for one of certain items."""

    from_age: NotRequired[int | None]
    after: NotRequired[After | None]


class Contact(TypedDict):
    address: LanguageText | None
    phone: str | None
    hours: LanguageText | None
    """the opening hours, in words"""


class HallContact(TypedDict):
    address: LanguageText | None
    phone: str | None
    hours: LanguageText | None
    """the opening hours, in words"""
    code: str
    name: LanguageText


class Contacts(TypedDict):
    office: Contact
    """the department in the item's region"""
    halls: list[HallContact]
    """the halls of that region, the nearest first"""


class Fee(TypedDict):
    amount: str
    """in yuan, as a decimal number"""
    text: LanguageText
    per: NotRequired[Literal["once", "month", "year", "piece"] | None]
    """what the amount is for"""


class ItemSituation(TypedDict):
    code: str
    name: LanguageText


class ItemGuide(TypedDict):
    """What the service guide (办事指南) says in its own words. It is only shown."""

    audience: NotRequired[LanguageText | None]
    """for whom the service is"""
    conditions: NotRequired[LanguageText | None]
    """who may apply"""
    fee: NotRequired[LanguageText | None]
    """a fee without a known amount"""
    time_limits: NotRequired[LanguageText | None]
    """a note on the time limits"""
    no_documents: NotRequired[LanguageText | None]
    """how the guide says that none are needed"""
    place: NotRequired[LanguageText | None]
    hours: NotRequired[LanguageText | None]
    phone: NotRequired[LanguageText | None]
    """whom to ask"""
    complaints: NotRequired[LanguageText | None]
    """where to complain"""


class FormFile(TypedDict):
    name: str
    media_type: str
    length: int
    path: str
    """where on this server to download it. No token is needed"""


class ItemDocument(TypedDict):
    """A document that the item asks for. The applicant needs only one of its `proofs`."""

    code: str
    name: LanguageText
    required: bool
    source: Literal["applicant", "department", "platform"]
    """who provides it. Applicants do not have to bring documents that departments or the platform have"""
    electronic: bool
    """whether an electronic certificate is accepted"""
    proofs: list[str]
    only_if: NotRequired[dict[str, list[str | int | bool]] | None]
    """it is asked for only if each of these fields has one of its values"""
    only_within: NotRequired[dict[str, dict[str, str]] | None]
    """and only if these numbers or days are within `from` and `to`, both inclusive"""
    only_any: NotRequired[list[dict[str, Any]] | None]
    """and only if one test of each group is met. A group has them in `if` and `within`"""
    for_each: NotRequired[str | None]
    """a repeating group. Each row has this document, under the code `CODE--ROW_ID`"""
    required_then: NotRequired[bool | None]
    """whether it is required when answers ask for it. `required` is false in that case"""
    may_follow: NotRequired[bool | None]
    may_be_declared: NotRequired[bool | None]
    hint: NotRequired[LanguageText | None]
    is_form: NotRequired[bool | None]
    """whether it is a form of the office that people fill in"""
    filled_online: NotRequired[bool | None]
    """whether confirmed answers replace this form. It may still be uploaded instead"""
    statement: NotRequired[LanguageText | None]
    """the statement of truth that people confirm"""
    questions: NotRequired[list[str] | None]
    """the fields that exist only for this form. If you upload it, you may omit all of them"""
    signed_on_paper: NotRequired[bool | None]
    """whether the answers must be printed, signed and uploaded, and cannot be confirmed"""
    layout: NotRequired[str | None]
    """identifies the layout in which the answers are printed"""
    blank: NotRequired[FormFile | None]
    """the office's form to fill in"""
    sample: NotRequired[FormFile | None]
    """a filled-in example of the form"""
    may_be_absent: NotRequired[bool | None]
    """whether applicants may say why they do not have it, and file without it"""
    is_own_id: NotRequired[bool | None]
    """whether it is the applicant's own ID card, which an account of level 3 need not send"""
    is_representative_id: NotRequired[bool | None]
    """whether it is the legal representative's ID card. It is waived if they file at level 3"""
    is_split: NotRequired[bool | None]
    """whether its parts are asked for instead. A file under its code provides them all"""
    part_of: NotRequired[str | None]
    """the code of the compound material that it is a part of"""
    holder: NotRequired[Literal["applicant", "agent", "representative", "spouse", "other"] | None]
    """whose document it is. A company need not send the applicant's `company-licence`"""
    own_in: NotRequired[list[str] | None]
    """`holder` and `is_own_id` hold only in these situations. In others it must be sent"""
    record: NotRequired[dict[str, Any] | None]
    """the `type` and `fields` of the applicant's record that a draft can fetch for it"""
    is_printed: NotRequired[bool | None]
    """whether the certificate shows this picture"""
    accept: NotRequired[list[str] | None]
    """the accepted types of file. Without it: pdf, jpeg and png"""
    files: NotRequired[int | None]
    """the most files"""
    megabytes: NotRequired[int | None]
    """the most megabytes of each file"""
    needed: NotRequired[Literal["filing", "acceptance"] | None]
    keys: NotRequired[dict[str, str] | None]
    """how its source finds the document: the source's key -> the field of the form"""
    compare: NotRequired[dict[str, str] | None]
    answer_days: NotRequired[int | None]
    """the working days that the source has for its answer"""
    items: NotRequired[list[NamedItem] | None]
    """in a joint item: the parts that need it"""
    is_past: NotRequired[bool | None]
    """in a joint case: true if it was handed in, and no open part needs it any more"""


class ItemStep(TypedDict):
    """A step of the procedure. The first step is the start, and a step without `next` is an end."""

    code: str
    name: LanguageText
    role: Literal["applicant", "clerk", "officer", "platform"]
    next: list[str]
    days: NotRequired[int | None]
    """the most days for this step, in the item's unit"""
    department: NotRequired[str | None]
    """the department that does this step, if it is not the item's own"""
    actions: NotRequired[list[str] | None]
    delegates: NotRequired[list[str] | None]
    in_person: NotRequired[bool | None]
    """a visit of the applicant, which staff record"""
    min_days: NotRequired[int | None]
    """the fewest days for this step, in the item's unit"""
    another_officer: NotRequired[bool | None]
    """who has ended the previous step cannot end this one"""
    only_if: NotRequired[dict[str, list[str | int | bool]] | None]
    """cases with other answers skip this step"""
    only_within: NotRequired[dict[str, dict[str, str]] | None]
    """the same for ranges"""
    only_any: NotRequired[list[dict[str, Any]] | None]
    """as for a document"""
    not_passed: NotRequired[dict[str, Any] | None]
    """the condition under which its record means that the case has not passed"""
    form: NotRequired[dict[str, Any] | None]
    """the JSON Schema of what staff record in this step"""
    files: NotRequired[dict[str, Any] | None]
    """what is uploaded in it: `name`, `hint`, `optional`"""


Granted = TypedDict(
    "Granted",
    {"properties": dict[str, Any], "x-order": NotRequired[list[str] | None], "required": NotRequired[list[str] | None]},
)
"""What the office fills in when it approves. Send it as `granted` with the approval."""


class ItemResult(TypedDict):
    code: str
    name: LanguageText
    form: Literal["certificate", "decision", "record", "payment"]
    electronic: bool
    effect: NotRequired[str | None]
    """an approval `issues`, `replaces`, `renews` or `ends` a document of the type `code`, or it `pays`,
    `answers` an enquiry, `acknowledges` a report, or only `decides`"""
    record_type: NotRequired[str | None]
    """the type of record that answers this enquiry"""
    situation_effects: NotRequired[dict[str, str] | None]
    """the situations with another effect"""
    hand_back: NotRequired[bool | None]
    """whether the office takes back the earlier paper"""
    one_per_holder: NotRequired[bool | None]
    held_by: NotRequired[str | None]
    """who holds a type that the city has added: a `person`, a `company`, or `either`"""
    concerns: NotRequired[str | None]
    """whom a payment concerns: only the people in the form (`applicant`), or always another person (`other`). If
    null, it depends on the case"""
    once_per: NotRequired[str | None]
    """what is paid only once: a `person`, a `death`, an `invoice` or a `period`"""
    benefit: NotRequired[str | None]
    """services with the same benefit count payments together"""
    delivery: NotRequired[list[str] | None]
    collection: NotRequired[str | None]
    """when a paper can be collected: `at-approval` (if null), `announced` or `none`"""
    valid_months: NotRequired[int | None]
    validity: NotRequired[dict[str, str] | None]
    """the fields of the form that are its first day (`from`) and its last one (`until`)"""
    annex: NotRequired[list[str] | None]
    """the columns that it prints, each as `group.column`"""
    renewable_days_before_end: NotRequired[int | None]
    """how many days before its end it can be renewed; 30 if null"""
    fields: NotRequired[list[str] | None]
    """the fields of the form whose answers it contains"""
    labels: NotRequired[dict[str, LanguageText] | None]
    """the official names of its fields. A field without one has its `x-title`"""
    replaces_by: NotRequired[list[str] | None]
    """fields. A new result replaces the holder's earlier results that have the same values in these fields"""
    photo: NotRequired[str | None]
    """the code of the document whose photo it shows"""
    photo_is_added: NotRequired[bool | None]
    """whether a department has added the photo to the guide"""
    is_about_applicant_only: NotRequired[bool | None]
    """whether the service concerns only the applicant, so that nobody states a subject"""
    name_is_title: NotRequired[bool | None]
    """whether the approving decision bears this `name`"""
    granted: NotRequired[Granted | None]
    complete: NotRequired[bool | None]
    """it has no effect: every approval needs the required values and the photo"""


Age = TypedDict("Age", {"from": NotRequired[int | None], "to": NotRequired[int | None]})


class Condition(TypedDict):
    """A condition for applying. It is only shown to people and refuses nothing: the department decides."""

    field: NotRequired[str | None]
    """the date field of the form that the condition depends on"""
    months_ago: NotRequired[int | None]
    """how many months must have passed since that date"""
    age: NotRequired[Age | None]
    """the age that somebody who was born on that date must have"""
    holds: NotRequired[str | None]
    """the certificate that the applicant must have"""
    lacks: NotRequired[str | None]
    """the certificate that the applicant must not have yet"""
    otherwise: LanguageText
    """what to do if the condition is not met"""


class ShortWay(TypedDict):
    """A short way to apply on the pages. The platform gets the answers from registers, and the applicant checks
    them on a single page and files the application there."""

    found_by: list[str]
    """the fields by which registers find the documents"""
    asks: list[str]
    """fields that only the applicant can answer"""
    begins_with: NotRequired[dict[str, Any] | None]
    """answers that are right for nearly everybody. They are filled in at the beginning"""
    same_as: NotRequired[dict[str, str] | None]
    """field -> the other field that has the same answer for most people"""


ItemPerson = TypedDict(
    "ItemPerson",
    {
        "name": NotRequired[str | None],
        "id_number": NotRequired[str | None],
        "birth_date": NotRequired[str | None],
        "sex": NotRequired[str | None],
        "is": NotRequired[Literal["female", "male"] | None],
        "older_than": NotRequired[str | None],
    },
)
"""Somebody whom the form asks about. `name`, `id_number`, `birth_date` and `sex` are the fields for these."""


class CountedAnswers(TypedDict):
    answers: list[str]
    """fields of the form whose answers together count only once. `group.column` counts in each row"""
    shared_as: NotRequired[str | None]
    """items with the same word here share these answers"""


class Wishes(TypedDict):
    """Good wishes for the applicant, after the filing (`sent`) and after an approval (`granted`)."""

    sent: NotRequired[LanguageText | None]
    granted: NotRequired[LanguageText | None]


class Question(TypedDict):
    question: LanguageText
    answer: LanguageText


class CrossRegion(TypedDict):
    scope: Literal["none", "city", "province", "nation", "regions"]
    regions: NotRequired[list[str] | None]
    text: NotRequired[LanguageText | None]


class ProvisionalAcceptance(TypedDict):
    open: bool
    days: NotRequired[int | None]
    """the working days in which the missing documents must follow"""


class Commitment(TypedDict):
    """Notification and commitment (告知承诺): applicants may declare that they meet a requirement, instead of
    proving it."""

    open: bool
    text: NotRequired[LanguageText | None]
    check_days: NotRequired[int | None]
    """the working days until the declaration is checked; 20 if null"""


class FetchedDocument(TypedDict):
    document: str
    name: LanguageText
    paper: str
    source_kind: str
    source: str
    source_name: LanguageText | None
    keys: list[str]
    """the fields of the form by which the source finds the document"""
    items: list[NamedItem]
    """what the document is needed for: in a joint item, all parts that need it"""


class Item(TypedDict):
    code: str
    version: NotRequired[int | None]
    online: NotRequired[bool | None]
    """whether people can apply for it here"""
    external: NotRequired[ItemSite | None]
    """the other site at which people apply. Such an item has `online: false`"""
    withdrawn: NotRequired[ItemWithdrawal | None]
    """only of a withdrawn item. It is in no list and cannot be filed, but its cases go on"""
    service: NotRequired[str | None]
    """items with the same value are one service in several districts"""
    generated: NotRequired[bool | None]
    """whether it was made from a service guide, and has the standard form"""
    name: LanguageText
    summary: NotRequired[LanguageText | None]
    kind: str
    themes: NotRequired[list[str] | None]
    """life events and themes under which people look for it"""
    offered: NotRequired[Offered | None]
    department: str
    """the department that works on the cases"""
    department_name: NotRequired[LanguageText | None]
    """the name of who is competent: of the `authority`, if it is not the department"""
    authority: NotRequired[str | None]
    """who by law is competent and issues the results, if that is not the department"""
    region: str
    """GB/T 2260"""
    region_name: NotRequired[LanguageText | None]
    contacts: NotRequired[Contacts | None]
    """whom to call and where to go"""
    level: NotRequired[str | None]
    audience: NotRequired[str | None]
    promised_days: NotRequired[int | None]
    """how long an officer takes. See also `is_instant`"""
    statutory_days: NotRequired[int | None]
    day_unit: NotRequired[Literal["working", "calendar"] | None]
    extension_days: NotRequired[int | None]
    """the longest extension, in working days"""
    extension_rule: NotRequired[LanguageText | None]
    """the law that allows the extension"""
    information_request: NotRequired[bool | None]
    """whether it takes requests for government information, if the item says so"""
    assurance: NotRequired[int | None]
    """the level of identity assurance that the applicant needs"""
    handling: NotRequired[Literal["online", "visit", "counter"] | None]
    """wholly online, checked online and finished in person, or at a counter only"""
    agents: NotRequired[bool | None]
    """false if nobody may apply for another person"""
    relations: NotRequired[list[str] | None]
    """for whom pages let people apply. It does not restrict `for_whom` in requests"""
    automatic: NotRequired[dict[str, Any] | None]
    """the item's settings for automatic approval. `is_instant` says whether it works now"""
    is_instant: NotRequired[bool | None]
    """not in lists. True if a case that proves everything is now approved at its filing, by no person. Then say
    so before the filing, and offer `wants_officer`"""
    retention: NotRequired[Literal[10, 30] | Literal["permanent"] | None]
    """for how many years the archive keeps its case files"""
    verified_identity: NotRequired[Literal["required", "optional"] | None]
    """the item's exception to the city's choice"""
    spared: NotRequired[dict[str, str] | None]
    """linked documents that need no upload today, each with its way: `register`, `request`, or `certificate` for
    those who hold one"""
    spared_at_level_3: NotRequired[list[str] | None]
    """those of `spared` that come in a list, which a person gets only at level 3"""
    unprovided: NotRequired[list[str] | None]
    """documents that are neither asked of the applicant nor fetched. Staff may request them"""
    needs_verified_identity: NotRequired[bool | None]
    """true if only people with a verified identity can file it, and otherwise left out"""
    fee: NotRequired[Fee | None]
    """without it, the amount is unknown: do not show it as free"""
    situations: NotRequired[list[ItemSituation] | None]
    """the choices of the question `situation`, also while the item has no form"""
    guide: NotRequired[ItemGuide | None]
    legal_basis: NotRequired[LanguageText | None]
    review_first: NotRequired[bool | None]
    """a suit is only possible after a review"""
    documents: NotRequired[list[ItemDocument] | None]
    steps: NotRequired[list[ItemStep] | None]
    result: NotRequired[ItemResult | None]
    channels: NotRequired[list[Literal["hall", "web", "app", "kiosk"]] | None]
    conditions: NotRequired[list[Condition] | None]
    confirmation: NotRequired[ShortWay | None]
    persons: NotRequired[dict[str, ItemPerson] | None]
    """whom the form asks about. Compare what is said about them before you file"""
    named_by: NotRequired[str | None]
    """the field that says whom or what an application is about. Without it, this is the first name in
    `result.fields`"""
    counts_once: NotRequired[list[CountedAnswers] | None]
    """answers that count only once. Staff are told which other cases have the same"""
    wishes: NotRequired[Wishes | None]
    questions: NotRequired[list[Question] | None]
    cross_region: NotRequired[CrossRegion | None]
    provisional_acceptance: NotRequired[ProvisionalAcceptance | None]
    commitment: NotRequired[Commitment | None]
    form: NotRequired[dict[str, Any] | None]
    """a JSON Schema (2020-12)"""
    layout: NotRequired[list[dict[str, Any]] | None]
    """the form's sections and their fields"""
    example: NotRequired[dict[str, Any] | None]
    """an example of a valid form"""
    official_code: NotRequired[str | None]
    """its code in the official list"""
    main_item: NotRequired[LanguageText | None]
    """the main item that it belongs to in the official list"""
    keywords: NotRequired[dict[str, list[str]] | None]
    """other words by which people look for it"""
    papers: NotRequired[dict[str, Any] | None]
    """documents that it asks for and that no item issues"""
    parts: NotRequired[list[dict[str, Any]] | None]
    """the parts of a joint item. File it at `/joint-cases`"""
    part_of: NotRequired[NamedItem | None]
    """the joint item that includes this one"""
    declaration: NotRequired[LanguageText | None]
    """the text that the applicant declares for each document that may be declared. Show it before the
    declaration"""
    fetched: NotRequired[list[FetchedDocument] | None]
    """documents that the platform can get with the applicant's consent, and who has them"""


class NewNamedPerson(TypedDict):
    name: str
    id_number: NotRequired[str | None]


class NewNamedAccount(TypedDict):
    number: str
    """10 to 25 digits"""
    holder: str
    bank: NotRequired[str | None]


class NewForWhom(TypedDict):
    relation: NotRequired[Literal["self", "child", "adult", "deceased", "employee"] | None]
    """`child` includes a ward. A company sends `self`, `employee` or `deceased`"""
    person: NotRequired[NewNamedPerson | None]
    """the other person, if the form's name and ID number are not theirs: somebody who has died, a child without
    an ID number, or an employee where the form asks for the handler"""
    account: NotRequired[NewNamedAccount | None]
    """only for a service that may pay, and whose form asks for no account. The benefits of the ready-made forms
    require it"""


class IdentityDocument(TypedDict):
    """The identity document of a person without a citizen ID number."""

    kind: Literal[
        "id_number",
        "home_return_permit",
        "home_return_permit_foreigner",
        "taiwan_permit",
        "permanent_resident_card",
        "passport",
    ]
    number: str
    """the number on the document"""
    country: NotRequired[str | None]
    """the country that issued a passport, as three letters (ISO 3166-1)"""


class NewPerson(TypedDict):
    id_number: NotRequired[str | None]
    document: NotRequired[IdentityDocument | None]
    """instead of `id_number`"""
    name: str
    """the name on the card"""


class CaseFiling(TypedDict):
    item: str
    form: dict[str, Any]
    item_version: NotRequired[int | None]
    """the version whose form was filled in; if it is not the current one, the response is 409"""
    consents: NotRequired[list[str] | None]
    """documents that the platform may get from their issuers, from the item's `fetched`. If a consent cannot be
    used, the case is filed all the same, and the response names it in `unused_consents`"""
    declarations: NotRequired[list[str] | None]
    """documents that the applicant declares instead of handing them in"""
    documents: NotRequired[list[str] | None]
    """ids of files that were uploaded to drafts of this item. A list, even an empty one, must be complete: if a
    required document is missing, the response is 422. Without a list, documents that are only needed for the
    acceptance may follow until then"""
    confirmations: NotRequired[list[str] | None]
    """forms that are `filled_online`, and whose `statement` the person has confirmed for these answers. With a
    list, even an empty one, the `questions` of all forms must be answered"""
    wants_officer: NotRequired[bool]
    """true if the applicant wants an officer to decide, and no automatic approval"""
    for_whom: NotRequired[NewForWhom | None]
    """for whom the application is made. Without it, that is unknown"""
    applicant: NotRequired[NewPerson | None]
    """for partners: the person for whom you file. You have checked their identity document"""
    reference: NotRequired[str | None]
    """for partners, needed: your own number for this application. However often you call, it files one case. It
    must not contain an ID number"""


class Task(TypedDict):
    kind: str
    """later releases may add kinds"""
    due_on: str | None
    """the last day, if the task has one"""


class CaseOffice(TypedDict):
    """A department in one region."""

    department: str
    region: str
    name: LanguageText
    """its full name. It says the region if that is not the item's own, because every district has a 民政局"""


class CaseOffices(TypedDict):
    competent: CaseOffice
    """the office that decides the case"""
    helping: CaseOffice | None
    """another office that does the present step"""


class Due(TypedDict):
    """The time limit of a case. `on` is the last day of the promised limit, and `statutory_on` that of the
    statutory one. `days_left` is only set while the time limit is paused (`stopped`)."""

    state: Literal["none", "stopped", "running", "due_soon", "overdue", "escalated"]
    on: str | None
    statutory_on: str | None
    days_left: int | None
    is_tentative: bool
    """true while the public holidays of that year are not published"""
    is_extended: NotRequired[bool | None]
    """true once a supervisor has extended the limit (`extend_limit`)"""
    extended_to: NotRequired[str | None]
    """the new last day, if the extension came after the promised limit had passed, so that `on` has not moved"""
    answer_on: NotRequired[str | None]
    """where applicants read it: the last working day within the promised limit"""


class UnusedConsent(TypedDict):
    """A document that the applicant has to hand in, because the platform cannot use the consent to get it from
    its issuer."""

    number: str
    """the number of the case; in a joint case, that of the part, or of the first part if no part needs the
    document"""
    document: str
    reason: str
    """`not-fetched`: the platform does not get this document for the item; `no-agreement`: its issuer may not be
    asked now; `not-own`: the document is found by the applicant's confirmed ID number, and the form has
    another one; `asked-too-often`; `answers-changed`: it was looked up for the draft with other answers;
    `later-part`: only a part of the joint case that has not begun needs it"""
    detail: LanguageText
    """the reason in words, and what the applicant can do"""


class JointName(TypedDict):
    number: str
    item_name: LanguageText


class StillMissing(TypedDict):
    """Something that the applicant still has to add to the case."""

    document: str | None
    """the code of a document of the item: upload a file for it"""
    field: str | None
    """a field or cell of the form: send the whole form again"""
    name: LanguageText | None
    """the name of the document or field"""
    text: str | None
    """what staff have written about it"""


class CollectionPlace(TypedDict):
    """A hall, or the deciding office if it has none. What the city's directory lacks is null."""

    hall: str | None
    """the code of the hall"""
    name: LanguageText
    address: LanguageText | None
    hours: LanguageText | None
    phone: str | None


class ResultPaper(TypedDict):
    state: Literal["unannounced", "to-send", "under-way", "ready", "to-post", "collected", "posted"]
    """`unannounced`: there may be a paper, and the office will say when it is ready. `to-send` and `under-way`:
    it has yet to arrive at the hall where the case was filed. `to-post`: the office has yet to post it"""
    place: CollectionPlace | None
    """where it is collected, while it is `to-send`, `under-way` or `ready`"""


class NamedPerson(TypedDict):
    name: str
    id_number: NotRequired[str | None]


class NamedAccount(TypedDict):
    number: str
    holder: NotRequired[str | None]
    bank: NotRequired[str | None]


class ForWhom(TypedDict):
    relation: NotRequired[Literal["self", "child", "adult", "deceased", "employee"] | None]
    person: NotRequired[NamedPerson | None]
    account: NotRequired[NamedAccount | None]


class Repeat(TypedDict):
    """Another case in which answers are the same that may count only once, such as the number of an invoice. It
    is open, or was approved and its result is valid. An approved payment counts whatever became of its case."""

    number: str
    department: str
    """the department that handles the other case. It can tell you more"""
    region: str
    may_open: bool
    """whether you may see the other case. If not, the members below are null"""
    answers: list[str]
    """the fields or cells of this case's form that have the same answers there"""
    item_name: LanguageText | None
    status: (
        Literal[
            "submitted",
            "accepted",
            "provisionally_accepted",
            "correction_requested",
            "suspended",
            "not_accepted",
            "withdrawn",
            "lapsed",
            "closed",
        ]
        | None
    )
    decision: Literal["approved", "refused"] | None
    outcome: NotRequired[
        Literal[
            "approved",
            "answered",
            "acknowledged",
            "refused",
            "not_accepted",
            "withdrawn",
            "lapsed",
            "revoked",
            "cancelled",
            "replaced",
            "expired",
            "renewing",
        ]
        | None
    ]
    was_approved: NotRequired[bool | None]
    """whether it was ever approved, also before a reopening"""
    submitted_at: str | None
    valid_until: str | None


class Party(TypedDict):
    role: Literal["applicant", "agent", "stated-company"]
    """`stated-company`: a person has typed its code. The case is still the person's"""
    kind: Literal["person", "company"]
    name: str | None
    """a person's at the filing, a company's now. Null if it was not recorded"""
    credit_code: NotRequired[str | None]
    former_names: NotRequired[list[str] | None]
    state: NotRequired[Literal["registered", "deregistered", "unknown"] | None]
    """of a company. `unknown`: it is not confirmed here"""
    is_member: NotRequired[bool | None]
    """whether the applicant belongs to the stated company now, or the agent to theirs. Null if unknown"""


class IdentityVerification(TypedDict):
    method: str
    """who has confirmed it"""
    at: str


class FilingPerson(TypedDict):
    name: str
    """the name of the account. Without `verification`, nobody has confirmed it"""
    verification: IdentityVerification | None


class FiledBy(TypedDict):
    identity: Literal["verified", "unverified", "not-recorded"]
    """`verified` only if that is true of `person` and of `agent`"""
    route: Literal["self", "agent", "counter", "written-authority", "partner"] | None
    """how it was filed, or null if that was not recorded"""
    person: FilingPerson | None
    """the applicant, unless that is a company"""
    company: str | None
    """the name of the company that applies"""
    company_verification: NotRequired[IdentityVerification | None]
    """how and when the company's business licence was verified"""
    agent: FilingPerson | None
    """the guardian, agent or company's member who has filed it"""
    comparisons: dict[str, Literal["same", "differs", "not-compared"]]
    """the answers about the applicant, by field, compared with what the account has confirmed"""


class Doubt(TypedDict):
    """A plausibility warning: an answer of the form that cannot be true, or that only fills a gap. The applicant
    was asked about it on our own pages. Ask them, or compare it with the documents."""

    field: str
    rule: str
    """what is odd"""
    other: str
    """the field that the answer does not fit, or an empty text"""
    value: str
    """what the other field tells, such as the date of birth in an ID number, or empty"""


class CaseReference(TypedDict):
    """A number that a department's own system or a partner has for the case."""

    owner: str
    """the department, or the partner"""
    reference: str


class Case(TypedDict):
    number: str
    item: str
    item_name: LanguageText
    department: str
    region: str
    kind: str
    status: Literal[
        "submitted",
        "accepted",
        "provisionally_accepted",
        "correction_requested",
        "suspended",
        "not_accepted",
        "withdrawn",
        "lapsed",
        "closed",
    ]
    decision: Literal["approved", "refused"] | None
    outcome: NotRequired[
        Literal[
            "approved",
            "answered",
            "acknowledged",
            "refused",
            "not_accepted",
            "withdrawn",
            "lapsed",
            "revoked",
            "cancelled",
            "replaced",
            "expired",
            "renewing",
        ]
        | None
    ]
    """how it has ended, and whether its approval still counts; absent while it is open. `decision` stays
    `approved` when the result is `revoked`, `cancelled` at its holder's request, `replaced` by that of
    another case, `expired`, or past its last day while an application about it is open (`renewing`)"""
    channel: Literal["hall", "web", "app", "kiosk"]
    submitted_at: str
    updated_at: str
    sequence: int
    """the number of the last entry in the history; also the version of the case, as in its `ETag`"""
    step: str | None
    """the current step of the item's procedure"""
    step_ends_from: NotRequired[str | None]
    """the first day on which a step with `min_days` may end"""
    question: NotRequired[str | None]
    """`asked` while a question to the applicant is open, `answered` until staff next work on the case"""
    tasks: NotRequired[list[Task] | None]
    """what the applicant has to do, the most urgent first"""
    awaits_applicant: NotRequired[bool]
    """the clock has stopped until the applicant's `step` is confirmed (`finish_step`)"""
    handled_by: str | None
    """the department that handles it now"""
    offices: NotRequired[CaseOffices | None]
    """in the responses to `GET /cases/{number}` and `transfer`: who has the case, with their names"""
    answer_by: str | None
    """the last day on which the applicant can answer"""
    delivered_by: str | None
    is_automatic: NotRequired[bool | None]
    """true if its approval was automatic, so that no person has decided it"""
    unconfirmed: NotRequired[list[str] | None]
    """for the office, in `GET /cases/{number}`: the unconfirmed warnings that are stored with an old approval of
    a payment, such as `granted-before:NUMBER` or `person-missing`. Check them before you pay. New approvals
    have none"""
    collection: NotRequired[str | None]
    """of an approved case: `unannounced` until `announce_collection` makes it `ready`, and `none` or `payment`
    if there is no paper. An enquiry has `answer`, and a report `receipt`. It is `to-send` until the paper has
    arrived at `filed_hall`, and `post` if the applicant has chosen that. Without it, the result is ready at
    the approval"""
    due: Due
    filed_hall: str | None
    """the hall where it was filed, if that is in another region"""
    papers: str | None
    """where the documents are now that were handed in there on paper"""
    appointment_on: NotRequired[str | None]
    """the day of the appointment for which the case is suspended"""
    joint: str | None
    """the number of the joint case that it is a part of"""
    applicant: str
    """the account that the case is for"""
    item_version: int
    """the version of the item under which the case was filed, which stays valid for it"""
    assigned: NotRequired[Literal["nobody", "me", "colleague"] | None]
    """who works on the case; in lists, for staff and for departments' case systems. For staff, a system is a
    `colleague`"""
    named: NotRequired[str | None]
    """whom or what the application is about, such as the name of the child: parents apply for each of their
    children. Lists of staff and their API clients name nobody"""
    unused_consents: NotRequired[list[UnusedConsent] | None]
    """in the response to a filing: consents that cannot be used. The case is filed all the same"""
    progress_code: NotRequired[str | None]
    """for the applicant: with this code, anybody can see the progress without signing in"""
    photo: NotRequired[Literal["missing", "requested", "arrived"] | None]
    """for departments' case systems, if the case is open and its certificate shows a photo: whether the photo is
    there. Its arrival has no event, so poll while it is `requested`. In lists, and in the responses to `GET
    /cases/{number}` and `ask_for_photo`"""
    joint_case: NotRequired[JointName | None]
    """the joint case with its name, in lists"""
    assigned_name: NotRequired[str | None]
    """the name of the colleague or the system, for staff of the same department, if it is known"""
    finding: NotRequired[dict[str, Any] | None]
    """for staff, in the list of a monthly finding: `step_name`, `days`, `day_unit`, `officer` (as `assigned`)
    and `officer_name`"""
    missing: NotRequired[list[StillMissing] | None]
    """for partners, in lists: what must still be handed in"""
    form: NotRequired[dict[str, Any] | None]
    result_paper: NotRequired[ResultPaper | None]
    """in the response to `GET /cases/{number}`, if an approval has a paper: where that is"""
    withheld: NotRequired[list[str] | None]
    """after a sign-in with WeChat: the answers that are left out of `form`. A correction keeps them"""
    for_whom: NotRequired[ForWhom | None]
    """in the response to `GET /cases/{number}`, if the applicant has said it"""
    repeats: NotRequired[list[Repeat] | None]
    """for officers, clerks and their API clients, in the response to `GET /cases/{number}`: other cases with the
    same answers, by whomever. Look at them before you decide"""
    parties: NotRequired[list[Party] | None]
    """for officers, clerks and their API clients, in the response to `GET /cases/{number}`: the applicant, then
    who has filed for them, and a company that the form states"""
    filed_by: NotRequired[FiledBy | None]
    """for officers, clerks and their API clients, in the response to `GET /cases/{number}`"""
    doubts: NotRequired[list[Doubt] | None]
    """for officers, clerks and their API clients, in the response to `GET /cases/{number}`: answers that cannot
    be true. Look at them before you decide"""
    references: NotRequired[list[CaseReference] | None]
    """in the response to `GET /cases/{number}`: the numbers that others have for the case"""
    progress_page: NotRequired[str | None]
    """for partners, in the response to a filing: a link for the applicant, which shows the progress for 90 days"""


class HistoryEntry(TypedDict):
    sequence: int
    """if you act for the applicant, numbers are missing: entries about ratings are personal"""
    at: str
    event: str
    channel: str
    actor: str
    note: str | None
    details: NotRequired[dict[str, Any] | None]
    hall: NotRequired[str | None]
    """the hall at whose counter it was"""
    actor_name: NotRequired[str | None]
    """for staff: the name of the colleague in their department"""
    asked_by_name: NotRequired[str | None]
    """for staff: the colleague who asked for this, if it needed two officers"""
    program_name: NotRequired[str | None]
    """for staff: the department's own system, if the colleague did this there"""


class NewReference(TypedDict):
    reference: str
    """the number in your own system"""


class CaseReferences(TypedDict):
    items: list[CaseReference]
    next: str | None


class MissingThing(TypedDict):
    """Something that the applicant must add to the case: a document, an answer in the form, or anything else,
    which `text` describes. At least one of the members is needed."""

    document: NotRequired[str | None]
    """the code of a document of the item"""
    field: NotRequired[str | None]
    """a field of the item's form, a repeating group, or one cell: `holders-k3-capital`"""
    text: NotRequired[str | None]
    reason: NotRequired[Literal["unreadable", "incomplete", "expired", "other"] | None]
    """with `document`: what is wrong with the one that is there. `incomplete`: a page or the signature is
    missing. Emails name the reason in the reader's language, and never your own words"""


class Appointment(TypedDict):
    """An appointment with the applicant: a site visit, a hearing or the like."""

    on: str
    """the day"""
    time: NotRequired[str | None]
    place: str
    who: NotRequired[str | None]
    """who comes for the office, so that the applicant knows whom to let in"""


class PassedPaper(TypedDict):
    """A document on paper or as a file that one office passes on to another one, together with the case."""

    document: str
    form: NotRequired[Literal["original", "copy", "electronic"]]
    """`original` if you leave it out"""
    copies: NotRequired[int]
    """1 if you leave it out"""


class EnteredPayment(TypedDict):
    amount: NotRequired[str | None]
    """in yuan"""
    period: NotRequired[Literal["once", "monthly", "quarterly", "yearly"] | None]
    """needed with `amount`"""
    first_month: NotRequired[str | None]
    last_month: NotRequired[str | None]


class EnteredPerson(TypedDict):
    name: NotRequired[str | None]
    id_number: NotRequired[str | None]


class ResultEdits(TypedDict):
    """A member that is left out keeps what the draft proposes. An empty text or object clears it."""

    digest: str
    """that of the draft which the officer has seen"""
    values: NotRequired[dict[str, Any] | None]
    """new values for the draft's `editable` rows; null removes one"""
    emptied: NotRequired[list[str] | None]
    """the granted fields whose values a successor is not to keep"""
    granted_line: NotRequired[str | None]
    """one line on what is granted"""
    payment: NotRequired[EnteredPayment | None]
    no_sum: NotRequired[bool | None]
    """the result of a payment states no amount"""
    concerned: NotRequired[EnteredPerson | None]
    """whom it concerns besides its addressee"""
    concerns_nobody: NotRequired[bool | None]
    valid_until: NotRequired[str | None]
    """its last day"""
    checked: NotRequired[bool | None]
    """the officer has compared the draft with the application"""


class Official(TypedDict):
    """Somebody who works with a department's own system, and has no account here."""

    id: str
    """the staff number, of letters, digits, `.`, `-` and `_`. Events name it, so ID numbers and phone numbers
    are refused"""
    name: str
    """the name, which colleagues in the department read in the history"""


class CaseAction(TypedDict):
    action: str
    """`accept_and_approve` and `accept_and_refuse` accept and decide in one call, and finish no other step. With
    `finish_step` the applicant confirms a step of their own, or staff do so for them. `ask_for_photo` asks
    the applicant for the photo that the certificate shows"""
    note: NotRequired[str | None]
    """the applicant reads it. Needed with `not_accept`, `refuse`, `accept_and_refuse`, `delegate`, `transfer`,
    `return_papers`, `return_to_step`, `take_back`, `reopen` and `extend_limit`, with `request_correction`
    without `missing`, and with `suspend` without `appointment`"""
    form: NotRequired[dict[str, Any] | None]
    for_whom: NotRequired[NewForWhom | None]
    """with `correct` and `supply`: replaces the earlier answer as a whole"""
    missing: NotRequired[list[MissingThing] | None]
    """with `request_correction` and `accept_provisionally`: everything that is missing, in one list. A second
    request for a correction can only name things from the first, and answers changed unasked"""
    until: NotRequired[str | None]
    """with `request_correction` and `accept_provisionally`: the last day on which the applicant can answer"""
    reason: NotRequired[str | None]
    """with `suspend`: the legal reason why this time does not count towards the limit"""
    appointment: NotRequired[Appointment | None]
    """with `suspend` for an `inspection`, a `hearing`, an `expert-review` or an `appraisal`: the applicant is
    told, and reminded the day before"""
    to: NotRequired[str | None]
    """with `delegate` or `transfer` a department, with `assign` an account, with `finish_step` or
    `return_to_step` a step"""
    region: NotRequired[str | None]
    """with `transfer`: the region (GB/T 2260), if it is another one"""
    papers: NotRequired[list[PassedPaper] | None]
    """with `pass_on`: the documents that are passed on"""
    way: NotRequired[Literal["download", "counter", "post"] | None]
    """with `deliver`: how the applicant gets the result"""
    tracking: NotRequired[str | None]
    """with `deliver` by post: the carrier's tracking number"""
    seen: NotRequired[list[str] | None]
    """codes of documents whose originals staff have seen. An acceptance, and the approval of a reopened refusal,
    need every document that is due, as a file or in this list; with `correct` and `supply` at a counter, the
    documents that the counter has on paper"""
    newer: NotRequired[Literal["ask", "keep", "replace"] | None]
    """with `approve` and `accept_and_approve`, if the applicant has a valid certificate of a later application
    about the same matter: `keep` it, or `replace` it. Without this member, or with `ask`, nothing is approved
    then: the response is 422 and names the later case"""
    granted: NotRequired[dict[str, Any] | None]
    """with `approve` and `accept_and_approve`: what the result says besides the applicant's answers, such as the
    refunded sum. The item describes it in `result.granted`. A missing required value is 422"""
    result: NotRequired[ResultEdits | None]
    """with `approve` and `accept_and_approve`: the digest of the draft, and the officer's edits. It is needed if
    the draft asks for something, such as the amount of a payment. It confirms no warning"""
    confirmed: NotRequired[list[str] | None]
    """the codes of the warnings that a person has read and confirmed. If the action has any other warning,
    nothing is done: the response is 422, and its `errors` have the `warning` code and a `detail` for each.
    Unknown codes are ignored"""
    confirmed_reason: NotRequired[str | None]
    """needed to confirm `not-passed`, `deregistered` or `stated-company`. It becomes an internal note. If
    `confirmed` also has `print-reason`, the case file prints it"""
    withholding: NotRequired[
        Literal[
            "none",
            "state-secret",
            "third-party",
            "internal",
            "not-existing",
            "other-office",
            "repeated",
            "special-law",
            "needs-processing",
            "not-held",
            "not-processed",
            "not-applicable",
        ]
        | None
    ]
    """needed to decide a request for government information: the ground on which a refusal withholds all of it,
    or an approval a part. `none`: the approval discloses everything. After `state-secret`, `third-party` and
    `internal`, a review must come before a suit. `not-applicable`: it is no such request. `not-held` and
    `not-processed` each join several answers, so prefer the exact one"""
    days: NotRequired[int | None]
    """with `extend_limit`: the working days to add. The default is the most that the item's rule allows"""
    rule: NotRequired[str | None]
    """with `extend_limit`: the law and article that allow it. Needed with `days` if the item has no rule, and
    refused if it has one"""
    confirmations: NotRequired[list[str] | None]
    """with `correct` and `supply`: the forms whose `statement` the person has confirmed again"""
    on_paper: NotRequired[bool | None]
    """with `finish_step`: staff have seen on paper what the step asks the applicant to upload"""
    official: NotRequired[Official | None]
    """for a department's own system (scope `cases:work`), which has to send it: the official who has done this
    there. The system may then do what an officer may, on the cases that are assigned to it. For any other
    case the answer is 403"""
    confirmed_by: NotRequired[Official | None]
    """with `reopen`, and with `official`: a second official, with another `id`, who has confirmed this. It is
    needed to take back what an approval has given"""


class CaseNote(TypedDict):
    at: str
    role: str
    """the role of whoever has written it"""
    department: str | None
    text: str
    is_mine: bool
    """whether you have written it; true for a system if it was one of its officials"""
    name: str | None
    """the colleague's name, if it is somebody of your own department"""


class CaseNotes(TypedDict):
    items: list[CaseNote]


class CaseNoteWriting(TypedDict):
    text: str
    official: NotRequired[Official | None]
    """for a department's own system (scope `cases:work`), which has to send it: the official who has done this
    there. The system may then do what an officer may, on the cases that are assigned to it. For any other
    case the answer is 403"""


class File(TypedDict):
    id: str
    document: str
    name: str
    length: int
    received: int
    status: str
    """`uploading`, `received` (not checked yet, and nobody can read it), `clean` or `refused`"""
    fault: str | None
    media_type: str | None
    """the type of the file as it is kept, like `length` and `sha256`"""
    sha256: str | None
    channel: str
    is_submitted: bool
    """false for a file of a draft, and for one of an answer that was not submitted yet (by the action `correct`
    or `supply`). Only the applicant sees such a file, and can delete it"""
    is_withheld: NotRequired[bool | None]
    """true for the ID document of another member of the company. It has no name, and does not open"""
    is_reused: NotRequired[bool | None]
    """true for the copy of a file from an earlier case"""
    is_rejected: NotRequired[bool | None]
    """true if staff have asked for its document again. The file stays in the case, but counts against no limit"""
    created_at: str
    expires_at: str | None


class QuestionEntry(TypedDict):
    """A question (`question.asked`) or an answer (`question.answered`). Its text is `note`."""

    sequence: int
    """if you act for the applicant, numbers are missing: entries about ratings are personal"""
    at: str
    event: str
    channel: str
    actor: str
    note: str | None
    details: NotRequired[dict[str, Any] | None]
    hall: NotRequired[str | None]
    """the hall at whose counter it was"""
    actor_name: NotRequired[str | None]
    """for staff: the name of the colleague in their department"""
    asked_by_name: NotRequired[str | None]
    """for staff: the colleague who asked for this, if it needed two officers"""
    program_name: NotRequired[str | None]
    """for staff: the department's own system, if the colleague did this there"""
    photos: list[File]


class QuestionThread(TypedDict):
    items: list[QuestionEntry]
    unsent_photos: list[File]
    """for the applicant: the photos that the next answer will have"""


class ApplicantQuestion(TypedDict):
    text: str
    official: NotRequired[Official | None]
    """for a department's own system (scope `cases:work`), which has to send it: the official who has done this
    there. The system may then do what an officer may, on the cases that are assigned to it. For any other
    case the answer is 403"""


class ApplicantAnswer(TypedDict):
    text: NotRequired[str | None]
    """may be left out if the applicant has uploaded a photo"""
    question: NotRequired[int | None]
    """the `sequence` of the last question that you have read: 412 if there is a newer one"""
    official: NotRequired[Official | None]
    """for a department's own system (scope `cases:work`), which has to send it: the official who has done this
    there. The system may then do what an officer may, on the cases that are assigned to it. For any other
    case the answer is 403"""


class AnswersSince(TypedDict):
    """Whether the applicant's answers are still those that a record was about."""

    outcome: Literal["same", "changed", "unknown"]
    """`unknown`: a later correction was not recorded, so more may have changed"""
    changed: list[str]
    """the fields and cells that are known to have changed"""


class StepRecord(TypedDict):
    """The answers and files of one pass through a step."""

    step: str
    form: dict[str, Any] | None
    revision: int
    saved_at: str | None
    author_name: str | None
    """the colleague's name, if it is somebody of your own department"""
    files: list[File]
    answers_since: NotRequired[AnswersSince | None]
    """null while the record is empty"""
    has_passed: NotRequired[bool | None]
    """null unless the step has `not_passed` and a record"""
    may_change: bool
    is_incomplete: bool
    """the case is in this step, which cannot end yet for lack of these"""


class StepRecords(TypedDict):
    items: list[StepRecord]


class StepAnswers(TypedDict):
    form: dict[str, Any]
    """the answers to the `form` of the item's step"""
    revision: NotRequired[int | None]
    """the revision that you have read. The response is 422 if there is a newer one"""
    official: NotRequired[Official | None]
    """for a department's own system (scope `cases:work`), which has to send it: the official who has done this
    there. The system may then do what an officer may, on the cases that are assigned to it. For any other
    case the answer is 403"""


class AnswerChange(TypedDict):
    """A correction that has changed answers, or may have."""

    sequence: int | None
    """its entry in the history; null while a part of a joint case waited"""
    at: str
    event: str
    changed: list[str] | None
    """the changed fields and cells; null if that was not recorded"""
    unrequested: list[str] | None
    """those of them that staff had not named in their request"""
    before: dict[str, Any] | None
    """the whole form; null if it was not recorded or its key is lost"""
    after: dict[str, Any] | None
    for_whom_before: NotRequired[dict[str, Any] | None]
    """the case's `for_whom`; only if the correction has changed it, and that was recorded"""
    for_whom_after: NotRequired[dict[str, Any] | None]


class AnswerChanges(TypedDict):
    items: list[AnswerChange]


class ReportedStep(TypedDict):
    """A status that the case has reached."""

    status: Literal[
        "submitted",
        "accepted",
        "provisionally_accepted",
        "correction_requested",
        "suspended",
        "not_accepted",
        "withdrawn",
        "lapsed",
        "closed",
    ]
    at: str
    """with an offset"""
    decision: NotRequired[Literal["approved", "refused"] | None]
    """exactly if the status is `closed`"""


class CaseReport(TypedDict):
    """The whole case, as it is now at your site."""

    item: str
    """the code of a service item of your department that names your client"""
    sub: str
    """the `sub` of the person's sign-in"""
    version: int
    """rises with each change of the case"""
    url: str
    """the case's page, with the origin of the item's URL"""
    steps: list[ReportedStep]
    """all so far, the oldest first"""
    notified: NotRequired[bool]
    """you have notified the person, so they get only a message in the inbox"""
    rated: NotRequired[bool]
    """you ask the person for a rating, so they get no invitation"""


class ReportReceipt(TypedDict):
    """What is stored after a report."""

    number: str
    """the number under which the person sees the case"""
    version: int
    status: Literal[
        "submitted",
        "accepted",
        "provisionally_accepted",
        "correction_requested",
        "suspended",
        "not_accepted",
        "withdrawn",
        "lapsed",
        "closed",
    ]
    outcome: Literal["created", "updated", "unchanged"]
    """`unchanged` if this or a newer version was reported before"""


class StatedField(TypedDict):
    """Something that a result says: an answer of the applicant, or what the office has granted."""

    name: str
    title: LanguageText
    value: str | int | bool
    """several choices are joined by commas"""
    unit: NotRequired[LanguageText | None]
    """the unit of an amount or a decimal"""
    format: str | None
    """the `format` of its JSON Schema, or else its `x-kind`"""
    labels: dict[str, LanguageText]
    """the names of its choices"""
    is_statement: NotRequired[bool]
    """only the applicant has stated it, and nobody has checked it"""


class AnnexColumn(TypedDict):
    name: str
    title: LanguageText


class AnnexTable(TypedDict):
    name: str
    title: LanguageText
    columns: list[AnnexColumn]
    rows: list[list[StatedField]]
    """the cells of each row, without the empty ones"""
    is_statement: NotRequired[bool]
    """only the applicant has stated its rows"""


class EditableValue(TypedDict):
    name: str
    question: dict[str, Any]
    """its JSON Schema"""
    value: Any
    is_required: bool


class AskedEntries(TypedDict):
    """Which members of `result` an approval takes. `no`: it is refused. `folded` and `open`: it is optional, and
    seldom or often needed. `required`: send it, or `no_sum` or `concerns_nobody` instead. `named`: it must
    have a person."""

    granted_line: Literal["no", "folded", "open", "required", "named"]
    payment: Literal["no", "folded", "open", "required", "named"]
    concerned: Literal["no", "folded", "open", "required", "named"]
    valid_until: Literal["no", "folded", "open", "required", "named"]


class DraftPayment(TypedDict):
    amount: str
    period: str
    first_month: str | None
    last_month: str | None


class DraftPerson(TypedDict):
    name: str
    id_number: str | None


class ProposedEntries(TypedDict):
    """What the result states for each member that the approval's `result` leaves out."""

    granted_line: str | None
    payment: DraftPayment | None
    concerned: DraftPerson | None
    valid_until: str | None


class DraftAccount(TypedDict):
    entered_by: str | None
    """the way in which it was entered, such as `self`; null if that is unknown"""
    is_half_replaced: bool
    """of bank and number, only one is still that of an earlier case"""


class DraftBalance(TypedDict):
    """The balance in the applicant's record, in yuan."""

    title: dict[str, str]
    amount: str
    as_of: str
    """when the register has stated it. It may have changed since"""


class DraftSubject(TypedDict):
    """The line that says what a result is about, such as a site, a product or a flat."""

    pointer: str
    """the member of the approval that takes the line: `/granted/licence_particulars` or `/result/granted_line`"""
    words: str | None
    """what the applicant has written. Offer it to the officer, and never send it unread"""


class ResultDraft(TypedDict):
    """The document that an approval would issue now, without what the office has yet to enter."""

    digest: str
    """send it with the approval, which is refused if the draft has changed"""
    form: str
    name: dict[str, str]
    item_name: dict[str, str]
    department_name: dict[str, str]
    situation: dict[str, str]
    """the name of the chosen situation; empty if there is none"""
    person: str | None
    """the person who holds it, although the form names a company"""
    company_name: str | None
    """the holding company's registered name, which no correction of the case changes"""
    fields: list[StatedField]
    """its rows. The names of its `particulars` begin with a colon"""
    annex: list[AnnexTable]
    numbered: list[dict[str, str]]
    """the titles of the numbers that the approval gives"""
    has_validity: bool
    valid_from: str | None
    valid_until: str | None
    default_until: str | None
    """the last day if the approval clears the proposed one"""
    granted_until: str | None
    """the granted field that is the last day"""
    granted_rows: dict[str, str]
    """for each granted field whose value a successor keeps, the name of its row in `fields`"""
    before: list[StatedField]
    """the rows of the licence that it replaces"""
    editable: list[EditableValue]
    unstated: list[StatedField]
    """the answers of a change or renewal that it does not state"""
    notes: list[str]
    """warnings to show with the draft. Once the officer has seen them, send their codes in `confirmed`"""
    describes_change: bool
    """the applicant has written what changes, so the result must state a change or have a file"""
    needs_check: bool
    """whether the approval must send `checked`"""
    asks: AskedEntries
    proposed: ProposedEntries
    has_unnamed_grants: bool
    """earlier grants do not say whom they concern, so the duplicate check cannot find a person in them"""
    lacks_account: bool
    """the service may pay, and the case names no account"""
    account: DraftAccount | None
    public_holder: list[str]
    """what a verification will show of the holder"""
    public_titles: list[dict[str, str]]
    """the titles of the values that it will show whole"""
    photo: NotRequired[str | None]
    """the id of the file that is printed on the certificate"""
    balance: NotRequired[DraftBalance | None]
    """the balance in the applicant's record, with which the officer compares the payment"""
    subject: NotRequired[DraftSubject | None]
    """present if the officer must state what the result is about, or confirm the warning `no-subject`"""


class Checked(TypedDict):
    passed: list[str]
    """the checks that it has passed"""
    has_unread_uploads: bool


class Remedy(TypedDict):
    """Where a decision can be challenged, as it was known at the decision."""

    authority: NotRequired[dict[str, str] | None]
    """the reviewing authority, if the city has entered it"""
    address: NotRequired[dict[str, str] | None]
    url: NotRequired[str | None]
    phone: NotRequired[str | None]
    """of the deciding office, if the authority is unknown"""
    review_first: NotRequired[bool | None]
    """a suit is only possible after a review"""
    names_silence: NotRequired[bool | None]
    """the document also says what to do if the reviewer stays silent"""
    withholding: NotRequired[str | None]
    """in a request for government information, what the officer has withheld and why, or `unknown`"""


class ResultSeal(TypedDict):
    state: Literal["sealed", "awaited", "on-request"]
    """`on-request` means that the first download lets the document be sealed"""
    media_type: str | None
    """the type of the sealed document"""
    fault: str | None
    """why the seal service refuses it; only for officers"""


class Download(TypedDict):
    at: str
    channel: str
    actor: str
    language: str
    hall: NotRequired[str | None]


class ResultDetails(TypedDict):
    number: str
    """the number of the document"""
    form: Literal["certificate", "decision"]
    decision: Literal["approved", "refused"]
    name: LanguageText
    item_name: LanguageText
    department: str
    """the department that decided"""
    department_name: LanguageText
    """the name of the authority in whose name it was issued"""
    has_validity: NotRequired[bool]
    """whether it states how long it is valid. A decision, a statement of a payment and an entry in a register do
    so only with a first or a last day"""
    is_period_statement: NotRequired[bool]
    """only the applicant has stated its first or last day"""
    status: Literal["valid", "expired", "superseded", "revoked"]
    was_revoked: NotRequired[bool]
    """it is `superseded`, and had been `revoked` since `ended_at`"""
    ended_at: str | None
    file_sha256: NotRequired[str | None]
    """the SHA-256 of the file that the office has issued with it, if any"""
    issued_on: str
    valid_until: str | None
    """the last day on which it is valid; null if it does not expire"""
    valid_from: NotRequired[str | None]
    """the first day on which it is valid, if it names one"""
    is_not_yet_valid: NotRequired[bool]
    """`valid_from` is still to come. `status` is `valid` then, so check both"""
    is_deemed_renewed: NotRequired[bool]
    """it is `expired`, but its renewal was filed in time and is undecided, and so counts as granted
    (Administrative Licensing Law, article 50)"""
    is_renewal_pending: NotRequired[bool]
    """an application to renew it is open"""
    fields: list[StatedField]
    """the values that the document states, in its order"""
    particulars: NotRequired[list[StatedField]]
    """its further rows, which no verification shows: `:situation`, `:concerned`, `:granted_line`, `:amount`,
    `:months`, `:account` and `:corrects`"""
    granted: dict[str, Any]
    """what the office has granted, as the item's `result.granted` describes it. A granted last day is
    `valid_until`"""
    end_reason: str | None
    result: str
    case: str
    item: str
    item_version: int
    paper: str
    """the code of this kind of document in the catalogue, as in `proofs` of an item's documents"""
    named: str | None
    """the person whom it is about"""
    renewable_from: str | None
    """the first day on which it can be renewed; null if it never can"""
    may_renew: bool
    renew_by: NotRequired[str | None]
    """the legal deadline for the application to renew it; null if none is known"""
    is_past_renew_by: NotRequired[bool]
    """whether that deadline has passed"""
    collection: NotRequired[str | None]
    """`answer` for an enquiry, and `receipt` for a report"""
    may_concern_another: NotRequired[bool]
    """of an answer: a clerk must check that the visitor is entitled to it"""
    is_automatic: NotRequired[bool]
    """whether it was approved automatically, by no person"""
    checked: NotRequired[Checked | None]
    """of an automatic approval; null if not recorded"""
    code: str
    """the verification code. Anybody who has it can verify the document. Empty if the code can no longer be read"""
    reason: NotRequired[str | None]
    """the reason for the decision"""
    remedy: NotRequired[Remedy | None]
    """left out if the document names none"""
    annex: NotRequired[list[AnnexTable]]
    """the rows that the document prints in its annex"""
    seal: ResultSeal | None
    """the electronic seal of the issuer; null if there is no seal service, or the result has ended"""
    delivered_by: str | None
    downloads: list[Download]
    """the last fifty downloads, the newest first"""
    may_revoke: bool
    """whether you may revoke it alone"""
    may_ask_to_revoke: bool
    """whether you may revoke it if a colleague confirms this"""
    reasons: list[str]
    """the reasons for which it may be revoked"""
    photo: str | None
    """the id of the file with the photo on it"""
    rare_characters: str
    """characters in the document that some fonts do not have"""
    unprinted: list[str]
    """characters that none of our fonts has. The document shows their numbers instead: `[U+31350]`"""


class Revocation(TypedDict):
    reason: str
    note: str
    official: NotRequired[Official | None]
    """for a department's own system (scope `cases:work`), which has to send it: the official who has done this
    there. The system may then do what an officer may, on the cases that are assigned to it. For any other
    case the answer is 403"""
    confirmed_by: NotRequired[Official | None]
    """with `official`: a second official, with another `id`, who has confirmed this. It is needed to take back
    what an approval has given"""


class AskedDocument(TypedDict):
    code: str
    types: list[str]
    """the types in which files are kept. If these include jpeg or png, pictures in other formats are converted"""
    legacy_types: NotRequired[list[str] | None]
    """further types for a form: `doc` (also .wps) and `xls` (also .et)"""
    takes_text: NotRequired[bool | None]
    """true if a `.txt` file is accepted, too, because the document's name asks for one"""
    most: int
    most_bytes: int
    """the most bytes of a file as it is kept. You may send a larger picture"""
    files: list[File]


class Declared(TypedDict):
    document: str
    words: LanguageText
    """what the applicant has declared"""
    at: str
    actor: str
    channel: str
    hall: str | None
    is_demanded: bool
    """whether staff have asked for the document itself since then"""
    is_handed_in: bool


class FormConfirmation(TypedDict):
    document: str
    sequence: int
    """the entry of the history with which it was given"""
    at: str
    name: str | None
    """of the person who has confirmed, as their account had it"""
    capacity: Literal["applicant", "agent", "member"]
    assurance: int
    statement: LanguageText
    is_current: bool
    """false once the answers have changed"""


class OnlineForm(TypedDict):
    document: str
    statement: LanguageText
    may_confirm: bool
    """whether the reader's confirmation replaces the upload. Otherwise its print must be signed"""
    check_code: str
    """stands at the foot of every print of the current answers"""
    confirmation: FormConfirmation | None
    """of the current answers"""


class RecordConsent(TypedDict):
    """What of the applicant's record is stored with the case. Show it before you ask for consent."""

    fields: list[LanguageText]
    rows: LanguageText | None
    """the title of its rows, if those are stored"""
    months: int
    """how many months of rows; 0 if they have no period"""
    fills: list[str]
    """the questions that it prefills if they are empty. Repeat the choice once the record has arrived"""


class DocumentChoice(TypedDict):
    """One way to provide a document without an upload."""

    id: str
    way: Literal["certificate", "register", "request"]
    is_best: bool
    """false for all choices if the applicant has to pick one of their documents"""
    paper: str
    paper_name: LanguageText
    source: str
    source_name: LanguageText | None
    fields: dict[str, Any]
    """what a held certificate, or an entry of a list, states"""
    labels: dict[str, Any]
    record: NotRequired[RecordConsent | None]
    gives_list: NotRequired[bool | None]
    """true if the library responds with all of the applicant's documents of this type. They then become the
    choices"""
    is_listed: NotRequired[bool | None]
    """true for an entry of such a list. Let the applicant pick one within ten minutes, even if it is the only
    one"""
    valid_until: NotRequired[str | None]
    """the last day of an entry, if it expires"""


class Evidence(TypedDict):
    document: str
    paper: str
    source_kind: Literal["department", "organisation"]
    source: str
    source_name: LanguageText | None
    id: str | None
    status: Literal["wanted", "asked", "provided", "used", "declined", "not-found", "needs-citizen", "overdue", "ended"]
    may: list[Literal["consent", "use", "decline", "withdraw", "correct"]]
    """what the applicant can do now"""
    consented_at: str | None
    asked_at: str | None
    due_at: str | None
    answered_at: str | None
    valid_until: str | None
    origin: Literal["certificate", "evidence", "joint"] | None
    """where the platform already had it, if nobody was asked. `joint` is another part of the same joint case"""
    reason: str | None
    fields: dict[str, Any]
    """the contents of the evidence. Until it is used, only the applicant sees them"""
    labels: dict[str, Any]
    is_lost: bool
    """true if the contents can no longer be read"""


class DocumentOffer(TypedDict):
    document: str
    is_settled: bool
    """true if it needs no upload any more"""
    choices: list[DocumentChoice]
    """the best first"""
    evidence: Evidence | None
    """what has come of the last choice. Show it before you file"""


class Documents(TypedDict):
    asked: list[AskedDocument]
    missing: list[str]
    """documents that the applicant must still hand in"""
    until_acceptance: list[str]
    """the documents in `missing` that may follow after the filing. The department needs them before it accepts
    the case"""
    may_follow: list[str]
    """documents that have not come, but may follow after a provisional acceptance. They are not in `missing`"""
    declared: list[Declared]
    """documents that the applicant has declared instead of handing them in"""
    declarable: list[str]
    """documents that the applicant can still declare while the case is open"""
    seen: list[str]
    """documents whose originals staff have seen, so that no file is needed"""
    may_be_absent: NotRequired[list[str] | None]
    """documents for which a draft takes a reason instead of a file"""
    absent: NotRequired[dict[str, str] | None]
    """why the applicant does not have documents, by their codes. Staff can still request them"""
    waived: NotRequired[list[str] | None]
    """documents that are not needed: one's own ID card at level 3, and a company's own business licence"""
    forms: NotRequired[list[OnlineForm] | None]
    """the forms that are filled in online"""
    offers: NotRequired[list[DocumentOffer] | None]
    """of a draft: the linked documents that can be provided without an upload"""
    fetched: list[str]
    """documents that came from their issuer, so that no file is needed"""


class DisputedField(TypedDict):
    name: str
    title: LanguageText


class Objection(TypedDict):
    """What the applicant says is wrong in a fetched document or record."""

    fields: list[DisputedField]
    note: str
    """in the applicant's words. It may be empty"""
    at: str


class ComparedField(TypedDict):
    field: str
    title: LanguageText
    values: dict[str, LanguageText]
    outcome: Literal["same", "differs", "missing"]
    said: str | None
    """the answer in the form"""
    found: str | None
    """the value in the evidence"""


class EvidenceCheck(TypedDict):
    """The comparison of the evidence with the form. The case is not refused because of a difference."""

    fields: list[ComparedField]
    differs: bool
    reason: str | None
    """the applicant's explanation of the differences"""


class CheckedEvidence(TypedDict):
    document: str
    paper: str
    source_kind: Literal["department", "organisation"]
    source: str
    source_name: LanguageText | None
    id: str | None
    status: Literal["wanted", "asked", "provided", "used", "declined", "not-found", "needs-citizen", "overdue", "ended"]
    may: list[Literal["consent", "use", "decline", "withdraw", "correct"]]
    """what the applicant can do now"""
    consented_at: str | None
    asked_at: str | None
    due_at: str | None
    answered_at: str | None
    valid_until: str | None
    origin: Literal["certificate", "evidence", "joint"] | None
    """where the platform already had it, if nobody was asked. `joint` is another part of the same joint case"""
    reason: str | None
    fields: dict[str, Any]
    """the contents of the evidence. Until it is used, only the applicant sees them"""
    labels: dict[str, Any]
    is_lost: bool
    """true if the contents can no longer be read"""
    objection: NotRequired[Objection | None]
    """it stays if the document is declined or replaced"""
    is_record: NotRequired[bool | None]
    """true for the applicant's own record in a register"""
    record: NotRequired[dict[str, Any] | None]
    """its stored copy, like `record` of an enquiry. Only the applicant at level 3, with the scope `records`, and
    the department that decides get it"""
    is_from_list: NotRequired[bool | None]
    """true if the applicant picked it from a library's list. A person's is read like a record"""
    is_withheld: NotRequired[bool | None]
    """true if it was provided, but you may not read it"""
    choices: NotRequired[list[DocumentChoice] | None]
    """only for a linked document"""
    is_from_register: NotRequired[bool | None]
    """true if only a register was asked"""
    is_taken_back: bool
    """true if the certificate that it was taken from was revoked or replaced since then"""
    also_for: list[NamedItem]
    """other parts of the joint case that share this evidence: one action counts for all of them"""
    check: EvidenceCheck


class ListedRequest(TypedDict):
    id: str
    number: str
    item: str
    item_name: LanguageText
    paper: str
    paper_name: LanguageText
    status: Literal["wanted", "asked", "provided", "used", "declined", "not-found", "needs-citizen", "overdue", "ended"]
    asked_at: str | None
    due_at: str | None


class EvidenceRequest(TypedDict):
    id: str
    number: str
    item: str
    item_name: LanguageText
    paper: str
    paper_name: LanguageText
    status: Literal["wanted", "asked", "provided", "used", "declined", "not-found", "needs-citizen", "overdue", "ended"]
    asked_at: str | None
    due_at: str | None
    keys: dict[str, str]
    """the keys by which you find the evidence, such as an ID number; empty if no answer is needed any more"""
    labels: dict[str, Any]
    form: NotRequired[dict[str, Any] | None]
    """what your answer may contain: `properties` (JSON Schema 2020-12), and which of them are `required`. Null
    if neither an item nor the kind of evidence defines it"""
    answer_key: NotRequired[dict[str, Any] | None]
    """the public key (RFC 7517) for encrypting an answer that you send over the bus (`evidence.answered`)"""


class EvidenceAnswer(TypedDict):
    number: str
    """the case number of the request. If it does not match, the answer is refused, so that you cannot mix up two
    requests"""
    asked_at: NotRequired[str | None]
    """`asked_at` of the request. If the request was withdrawn and made again since, perhaps with other keys,
    your answer is refused with 422"""
    result: Literal["provided", "not-found", "needs-citizen"]
    fields: NotRequired[dict[str, Any] | None]
    """with `provided`: the contents of the evidence"""
    valid_until: NotRequired[str | None]
    """with `provided`: the last day on which the evidence is valid, if it expires"""
    reason: NotRequired[str | None]
    """with `needs-citizen`: what the applicant has to do. They can read this text"""


class EvidenceState(TypedDict):
    id: str
    status: Literal["wanted", "asked", "provided", "used", "declined", "not-found", "needs-citizen", "overdue", "ended"]


class EventFilter(TypedDict):
    """You get an event if it matches every part of the filter. `*` matches any value, and so does a part that
    you leave out.

    A single value may also come without a list, but the types of generated clients do not show this."""

    types: NotRequired[list[str]]
    """any of case.submitted, case.accepted, case.correction-requested, case.corrected, case.approved,
    case.refused, case.withdrawn, case.closed, case.provisionally-accepted, case.supplied, case.not-accepted,
    case.suspended, case.resumed, case.step-finished, case.assigned, case.released, case.delegated,
    case.handed-back, case.passed-on, case.papers-received, case.papers-returned, case.transferred,
    case.delivered, case.photo-requested, case.lapsed, case.reopened, case.due-soon, case.limit-moved,
    case.overdue, case.escalated, case.rated, case.rating-changed, case.result-revoked,
    case.evidence-requested, case.evidence-answered, case.evidence-overdue, case.evidence-used,
    case.form-corrected, case.declared, case.declaration-checked, case.declaration-overdue,
    evidence.requested, evidence.overdue, evidence.withdrawn, evidence.answer-refused, work.content-erased,
    question.asked, question.answered, step.returned, step.changed, collection.announced,
    case.rectification-opened, case.rectification-verified, case.rectification-answered,
    case.rectification-settled, case.rectification-appealed, case.rectification-disputed,
    case.rectification-returned, case.rectification-closed"""
    departments: NotRequired[list[str]]
    """the competent departments. If a department leaves this out, it gets its own events"""
    regions: NotRequired[list[str]]
    """codes of regions, as in the service items"""
    kinds: NotRequired[list[str]]
    """kinds of item, as in the service items"""
    items: NotRequired[list[str]]
    """codes of service items"""


class SubscriptionRequest(TypedDict):
    name: str
    """lower-case letters, digits and hyphens; part of the queue's name"""
    filter: NotRequired[EventFilter]
    delivery: NotRequired[Literal["amqp", "webhook"]]
    """`amqp` if you leave it out"""
    url: NotRequired[str | None]
    """the URL that a webhook's events are posted to"""
    start: NotRequired[str]
    """`now`, `beginning`, or a time in the past; `now` if you leave it out"""


class Replay(TypedDict):
    id: str
    """the id that each repeated message has in its header `onehall-replay`"""
    kind: Literal["start", "repeat"]
    requested_at: str
    finished_at: str | None
    remaining: int
    """how many events of the whole history must still be checked against the filter"""


class Subscription(TypedDict):
    id: str
    name: str
    owner: str
    filter: dict[str, list[str]]
    """all parts of the filter; `*` matches any value"""
    delivery: Literal["amqp", "webhook"]
    queue: str | None
    """the queue that an AMQP subscriber reads"""
    url: str | None
    """the URL that a webhook's events are posted to"""
    webhook_status: NotRequired[Literal["active", "resting", "disabled"] | None]
    """the `status` of the webhook; null for a queue"""
    failed: NotRequired[int | None]
    """how many real events failed for good; null for a queue"""
    paused_at: NotRequired[str | None]
    """when you paused the webhook"""
    secret: NotRequired[str | None]
    """the key that signs the webhook's events. Only the response that created it shows it"""
    start: str
    status: Literal["starting", "active", "ended"]
    """`starting`: events from the history are being sent, and new ones follow them"""
    created_at: str
    ends_at: str | None
    """when the agreement that allows the subscription ends"""
    ended_at: str | None
    end_reason: Literal["owner", "agreement", "operator"] | None
    replay: Replay | None
    """the part of the history that is being sent now"""
    waiting: int | None
    """how many messages were in the queue when the platform last checked"""
    dead: int
    """how many events your client had dead-lettered when the platform last checked"""
    dead_since: str | None
    """when the platform first saw events that your client had dead-lettered"""


class FilterChange(TypedDict):
    """A JSON Merge Patch (RFC 7396): a part that you leave out does not change, and null resets it to its
    default."""

    types: NotRequired[list[str] | None]
    departments: NotRequired[list[str] | None]
    regions: NotRequired[list[str] | None]
    kinds: NotRequired[list[str] | None]
    items: NotRequired[list[str] | None]


class SubscriptionChange(TypedDict):
    filter: NotRequired[FilterChange | None]
    """the changed filter, for everything that happens after the response. Null resets every part to its default"""
    url: NotRequired[str | None]
    """a new URL for a webhook"""


ReplayRequest = TypedDict("ReplayRequest", {"from": str, "until": NotRequired[str | None]})


class SettlingRequest(TypedDict):
    action: Literal["retry", "drop"]
    """`retry` puts the events back into the queue, `drop` gives them up for good"""
    events: NotRequired[list[str] | None]
    """the ids of the events; all of them if you leave it out"""


class Settling(TypedDict):
    id: str
    action: Literal["retry", "drop"]
    events: list[str] | None
    requested_at: str
    finished_at: str | None
    done: int
    """how many events were put back or dropped"""


class TriggerRequest(TypedDict):
    type: str
    """any type that can be subscribed to, even if the filter does not name it"""


class Triggered(TypedDict):
    type: str
    subject: str
    """what the event is about"""
    case: str
    passes_filter: bool
    """false if the filter would not let a real event like this one pass. This one is sent all the same"""


class Webhook(TypedDict):
    url: str
    status: Literal["active", "resting", "disabled"]
    """`resting`: waiting after failures; `disabled`: paused by you, or stopped after the response 410 Gone,
    until you resume it"""
    failures: int
    """how many attempts in a row have failed"""
    rests_until: str | None
    disabled_at: str | None
    paused_at: NotRequired[str | None]
    """when you paused it"""
    former_secret_until: str | None
    """how long the previous secret signs events as well"""
    pending: int
    """events that wait to be delivered"""
    failed: int
    """events whose delivery was given up. You can send them again"""


class Attempt(TypedDict):
    id: int
    at: str
    status_code: int | None
    error: str | None
    """why there was no response, in one word"""
    milliseconds: int
    delivery: int
    delivery_status: Literal["pending", "delivered", "failed"]
    next_attempt_at: str | None
    """when the event is sent again, if its delivery is pending"""
    event_id: str
    type: str
    subject: str
    sequence: int


class Delivery(TypedDict):
    id: int
    event_id: str
    replay: str | None
    """the id of the replay, if the event was sent again from the history"""
    type: str
    subject: str
    sequence: int
    status: Literal["pending", "delivered", "failed"]
    attempts: int
    created_at: str
    next_attempt_at: str | None
    """null while an earlier event of the case is pending"""
    finished_at: str | None


class Secret(TypedDict):
    secret: str
    """`whsec_...`; only shown in this response"""
    former_until: str
    """how long the previous secret signs events as well"""


class TestEvent(TypedDict):
    id: int
    """the id of the delivery, or 0 for a queue, which has no deliveries"""
    event_id: str


def _part(value: object) -> str:
    return quote(str(value), safe="")


class Api(Caller):
    """The API, with a method for each operation. `Caller` says how calls are made, and what they raise.

    A list is read while it is iterated over. So it raises there, and not where it was asked for.
    """

    def list_items(
        self,
        *,
        q: str | None = None,
        department: str | list[str] | None = None,
        kind: str | list[str] | None = None,
        audience: Literal["individual", "organisation"] | None = None,
        online: bool | None = None,
        theme: str | None = None,
    ) -> Iterator[Item]:
        return self.pages(
            "/items",
            query={
                "q": q,
                "department": department,
                "kind": kind,
                "audience": audience,
                "online": online,
                "theme": theme,
                "limit": 100,
            },
        )

    def get_item(self, code: str, *, version: int | None = None) -> Item:
        """Get the published version of an item. If you want to correct a case, get the `version` under which it was
        filed."""
        return self.request("GET", f"/items/{_part(code)}", query={"version": version})

    def submit_case(self, body: CaseFiling, *, idempotency_key: str | None = None) -> Case:
        """File a case. If you may have to retry the request, send an `Idempotency-Key` that belongs to this
        application, such as its number in your own system. Without one, a second request files a second case.

        A partner files for somebody else: it also sends the `applicant`, and its own `reference` instead of a
        key."""
        return self.request("POST", "/cases", body, headers={"idempotency-key": idempotency_key or str(uuid4())})

    def list_cases(
        self,
        *,
        q: str | None = None,
        status: str | list[str] | None = None,
        item: str | list[str] | None = None,
        department: str | list[str] | None = None,
        region: str | None = None,
        channel: str | None = None,
        handler: str | None = None,
        assigned: str | None = None,
        due: str | None = None,
        from_: str | None = None,
        until: str | None = None,
        reference: str | None = None,
        found: str | None = None,
        sort: str | None = None,
    ) -> Iterator[Case]:
        return self.pages(
            "/cases",
            query={
                "limit": 100,
                "q": q,
                "status": status,
                "item": item,
                "department": department,
                "region": region,
                "channel": channel,
                "handler": handler,
                "assigned": assigned,
                "due": due,
                "from": from_,
                "until": until,
                "reference": reference,
                "found": found,
                "sort": sort,
            },
        )

    def get_case(self, number: str, *, purpose: str | None = None) -> Case:
        return self.request("GET", f"/cases/{_part(number)}", query={"purpose": purpose})

    def get_history(self, number: str, *, purpose: str | None = None) -> Iterator[HistoryEntry]:
        return self.pages(f"/cases/{_part(number)}/history", query={"purpose": purpose})

    def add_reference(self, number: str, body: NewReference) -> CaseReferences:
        """For departments' own case systems: save the number that the case has there. Staff and the applicant then
        find the case by it, too. A repeated request changes nothing."""
        return self.request("POST", f"/cases/{_part(number)}/references", body)

    def act_on_case(
        self, number: str, body: CaseAction, *, if_match: str | None = None, idempotency_key: str | None = None
    ) -> Case:
        """Do an action on a case, and get the case as it is then.

        If the response is 412, `changes` lists what has happened to the case since the version in `If-Match`. For
        staff, what only the clock has written (`case.due-soon`, `case.overdue`, `case.escalated`,
        `case.limit-moved`) outdates nothing.

        Some actions need `If-Match`, among them every decision: without it the response is 428. A 422 names each
        missing value by its `pointer`, or each unconfirmed warning by its code in `errors[].warning`."""
        return self.request(
            "POST",
            f"/cases/{_part(number)}/actions",
            body,
            headers={"if-match": if_match, "idempotency-key": idempotency_key or str(uuid4())},
        )

    def list_case_notes(self, number: str, *, purpose: str | None = None) -> CaseNotes:
        """For officers, clerks, and the department's own system that has the case: read the internal notes, the
        oldest first."""
        return self.request("GET", f"/cases/{_part(number)}/notes", query={"purpose": purpose})

    def add_case_note(self, number: str, body: CaseNoteWriting, *, idempotency_key: str | None = None) -> None:
        """For officers, clerks, and the department's own system that has the case: write an internal note. The
        applicant never sees it."""
        return self.request(
            "POST", f"/cases/{_part(number)}/notes", body, headers={"idempotency-key": idempotency_key or str(uuid4())}
        )

    def list_case_questions(self, number: str, *, purpose: str | None = None) -> QuestionThread:
        """Read the questions to the applicant and the answers, the oldest first."""
        return self.request("GET", f"/cases/{_part(number)}/questions", query={"purpose": purpose})

    def ask_applicant(self, number: str, body: ApplicantQuestion, *, idempotency_key: str | None = None) -> None:
        """For staff, and the department's own system that has the case: ask the applicant a question, at most ten in
        a case. It stops no clock and is no correction, so it cannot demand documents."""
        return self.request(
            "POST",
            f"/cases/{_part(number)}/questions",
            body,
            headers={"idempotency-key": idempotency_key or str(uuid4())},
        )

    def answer_case_question(self, number: str, body: ApplicantAnswer, *, idempotency_key: str | None = None) -> None:
        """Answer the open questions. Staff, and the department's own system that has the case, enter an answer that
        was given by phone. The response is 409 if no question is open."""
        return self.request(
            "POST", f"/cases/{_part(number)}/answer", body, headers={"idempotency-key": idempotency_key or str(uuid4())}
        )

    def list_step_records(self, number: str, *, purpose: str | None = None) -> StepRecords:
        """Read the answers and files of a case's steps, the oldest first. Those of staff are internal, like notes."""
        return self.request("GET", f"/cases/{_part(number)}/steps", query={"purpose": purpose})

    def save_step_record(self, number: str, step: str, body: StepAnswers) -> None:
        """For staff, and the department's own system that has the case: fill in the form of the current step, or
        replace its answers. The response is 409 for any other step."""
        return self.request("PUT", f"/cases/{_part(number)}/steps/{_part(step)}/record", body)

    def upload_step_file(
        self,
        number: str,
        step: str,
        name: str,
        content: bytes,
        *,
        official_id: str | None = None,
        official_name: str | None = None,
    ) -> File:
        """Add a file to the current step: at most ten of PDF, OFD, a picture, DOCX or XLSX, each up to 20 MB.
        `DELETE /documents/{file}` removes it until the step ends."""
        return self.upload(
            f"/cases/{_part(number)}/steps/{_part(step)}/files",
            name,
            content,
            fields={"official_id": official_id, "official_name": official_name},
        )

    def list_answer_changes(self, number: str, *, purpose: str | None = None) -> AnswerChanges:
        """Read the answers before and after each correction, the oldest first. Look at them before you decide."""
        return self.request("GET", f"/cases/{_part(number)}/answer-changes", query={"purpose": purpose})

    def report_external_case(self, reference: str, body: CaseReport) -> ReportReceipt:
        """Show a case of your site in the person's history. Send the whole case after each change, with your site's
        own token. Retries and the order of requests do not matter, because an older `version` changes nothing.

        The response is 403 for a new case without the person's consent, 409 for the same `version` with other
        content, 410 for a case that was removed, and 429 past a rate limit."""
        return self.request("PUT", f"/external-cases/{_part(reference)}", body)

    def delete_external_case(self, reference: str) -> None:
        """Remove a case that you have reported by mistake. Its reference cannot be used again. The response is the
        same if there is no such case."""
        return self.request("DELETE", f"/external-cases/{_part(reference)}")

    def download_result(
        self, number: str, *, lang: Literal["zh-Hans", "zh-Hant", "en"] | None = None, purpose: str | None = None
    ) -> bytes:
        """Download the certificate or decision as a PDF. In `zh-Hans` it bears the electronic seal of its issuer as
        soon as there is one. Its holder can see who downloaded it, when, and through which channel.

        The response is 404 for a case without a decision, and 409 for a result that was revoked or superseded, or
        whose photo is damaged."""
        return self.download(f"/cases/{_part(number)}/result", query={"lang": lang, "purpose": purpose})

    def get_result_draft(self, number: str, *, purpose: str | None = None) -> ResultDraft:
        """Read the document that an approval would issue now. Send its `digest` and your edits as the approval's
        `result`.

        The response is 409 unless you can approve the case now."""
        return self.request("GET", f"/cases/{_part(number)}/result/draft", query={"purpose": purpose})

    def download_sealed_result(self, number: str, *, purpose: str | None = None) -> bytes:
        """Download the certificate or decision with the electronic seal of its issuer. It is in Chinese, and its
        bytes are always the same. Its holder can see who downloaded it.

        The response is 404 if there is no result, or if this city has no seal service. It is 409 for a result
        that was revoked or superseded, and while the seal is on its way: try again some minutes later."""
        return self.download(f"/cases/{_part(number)}/result/sealed", query={"purpose": purpose})

    def upload_result_file(
        self,
        number: str,
        name: str,
        content: bytes,
        *,
        official_id: str | None = None,
        official_name: str | None = None,
    ) -> File:
        """Upload the file that the approval of an open case will issue: PDF, OFD, a picture, DOCX or XLSX, up to 20
        MB. It replaces the one before it. The applicant sees nothing of it until the approval.

        This is for officers, unless a colleague has the case, and for a department's own system that has it. A
        system names its official by `official_id` and `official_name`. The response is 409 after the decision."""
        return self.upload(
            f"/cases/{_part(number)}/result/file",
            name,
            content,
            fields={"official_id": official_id, "official_name": official_name},
        )

    def remove_result_file(self, number: str) -> None:
        """Remove the result file of an open case, if it has one. The response is 409 after the decision."""
        return self.request("DELETE", f"/cases/{_part(number)}/result/file")

    def download_result_file(self, number: str, *, purpose: str | None = None) -> bytes:
        """Download the file that the office has issued with its approval. Its holder can see who downloaded it.

        The response is 404 if no file was issued, and 409 for a result that was revoked or superseded."""
        return self.download(f"/cases/{_part(number)}/result/file", query={"purpose": purpose})

    def get_result(self, number: str, *, purpose: str | None = None) -> ResultDetails:
        """Get what the certificate or decision of a case says, its verification code, and who has downloaded it."""
        return self.request("GET", f"/cases/{_part(number)}/result/details", query={"purpose": purpose})

    def revoke_result(
        self, number: str, body: Revocation, *, if_match: str | None = None, idempotency_key: str | None = None
    ) -> None:
        """Revoke a result. Only for an officer of the department that decided. The verification then says that it
        was revoked."""
        return self.request(
            "POST",
            f"/cases/{_part(number)}/result/revocation",
            body,
            headers={"if-match": if_match, "idempotency-key": idempotency_key or str(uuid4())},
        )

    def list_case_documents(self, number: str, *, purpose: str | None = None) -> Documents:
        return self.request("GET", f"/cases/{_part(number)}/documents", query={"purpose": purpose})

    def add_document(
        self,
        number: str,
        name: str,
        content: bytes,
        *,
        document: str | None = None,
        idempotency_key: str | None = None,
        official_id: str | None = None,
        official_name: str | None = None,
    ) -> File:
        """Upload a file for a document of a case. Applicants hand in their documents.

        A department's own system can hand in those that the item gets from a department (`source: department`),
        for the cases that are assigned to it. It names its official by `official_id` and `official_name`."""
        return self.upload(
            f"/cases/{_part(number)}/documents",
            name,
            content,
            query={"document": document},
            headers={"idempotency-key": idempotency_key or str(uuid4())},
            fields={"official_id": official_id, "official_name": official_name},
        )

    def read_document(self, file: str, *, purpose: str | None = None) -> bytes:
        """Download a file. The response is 409 until the file has been checked."""
        return self.download(f"/documents/{_part(file)}", query={"purpose": purpose})

    def print_case_form(self, number: str, document: str, *, purpose: str | None = None) -> bytes:
        """Download a document that is `filled_online`, with the current answers of a case. If they were confirmed,
        it says by whom and when."""
        return self.download(f"/cases/{_part(number)}/forms/{_part(document)}/print", query={"purpose": purpose})

    def list_evidence(self, number: str, *, purpose: str | None = None) -> Iterator[CheckedEvidence]:
        """List the evidence that was requested for a case, and the evidence that can be requested with the
        applicant's consent. The applicant can see in their access log if anybody else has read it."""
        return self.pages(f"/cases/{_part(number)}/evidence", query={"purpose": purpose})

    def list_evidence_requests(self) -> Iterator[ListedRequest]:
        """List the requests that the caller's department or organisation has not answered, the most urgent first."""
        return self.pages("/evidence/requests", query={"limit": 100})

    def get_evidence_request(self, id: str) -> EvidenceRequest:
        """Get a request for evidence, with the data by which you can find the evidence in your register, such as an
        ID number. The citizen can see in their access log that you read it."""
        return self.request("GET", f"/evidence/requests/{_part(id)}")

    def answer_evidence_request(self, id: str, body: EvidenceAnswer) -> EvidenceState:
        """Answer a request for evidence. If you send the same answer again, nothing changes. A different second
        answer is refused with 409."""
        return self.request("POST", f"/evidence/{_part(id)}/answer", body)

    def create_subscription(self, body: SubscriptionRequest) -> Subscription:
        """Create a subscription. The same request again returns the existing one. A different request with the same
        name is refused with 409; use `PATCH` to change the filter.

        A department gets the events of its own cases. For those of other departments, it needs an agreement, and
        an organisation always needs one. You can have at most 100 subscriptions at a time, and create at most 200
        in 24 hours."""
        return self.request("POST", "/subscriptions", body)

    def list_subscriptions(self) -> Iterator[Subscription]:
        """List the caller's subscriptions, sorted by name."""
        return self.pages("/subscriptions", query={"limit": 100})

    def get_subscription(self, name: str) -> Subscription:
        return self.request("GET", f"/subscriptions/{_part(name)}")

    def change_subscription(self, name: str, body: SubscriptionChange) -> Subscription:
        """Change the filter of a subscription, or the URL of its webhook. What you leave out does not change. No
        event is lost or sent twice.

        Events from before the change still follow the previous filter, even if they arrive later. Events after
        the response follow the new one."""
        return self.request("PATCH", f"/subscriptions/{_part(name)}", body)

    def end_subscription(self, name: str) -> None:
        """End a subscription. No more events are sent, its queue is removed, and its name can be used again after
        some seconds."""
        return self.request("DELETE", f"/subscriptions/{_part(name)}")

    def replay_subscription(self, name: str, body: ReplayRequest) -> Replay:
        """Send a part of the history again, in addition to new events. Each of these messages has the header
        `onehall-replay`.

        The response is 409 if another part is still being sent, if the last request was less than a minute ago,
        or if more than 100,000 events are waiting."""
        return self.request("POST", f"/subscriptions/{_part(name)}/replays", body)

    def list_replays(self, name: str) -> Iterator[Replay]:
        """List the parts of the history that were or are being sent to this subscription, the newest first. The
        first part is sent when the subscription begins, and others when somebody asks for them again."""
        return self.pages(f"/subscriptions/{_part(name)}/replays", query={"limit": 100})

    def settle_dead_letters(self, name: str, body: SettlingRequest) -> Settling:
        """Put events that your client could not handle (dead letters) back into its queue, or drop them. The command
        `onehall-dead` does this.

        The events are sorted by case and `sequence`, and go to the end of the queue. So your client may already
        have handled later events of the same cases. If another such request is still running, the response is
        409."""
        return self.request("POST", f"/subscriptions/{_part(name)}/dead-letters", body)

    def get_settling(self, name: str, request: str) -> Settling:
        return self.request("GET", f"/subscriptions/{_part(name)}/dead-letters/{_part(request)}")

    def trigger_event(self, name: str, body: TriggerRequest) -> Triggered:
        """Send an event of any type to this subscription only, about an existing case. The command `onehall-trigger`
        does this.

        This is for developers. It only works on a local platform; elsewhere the response is 403."""
        return self.request("POST", f"/subscriptions/{_part(name)}/trigger", body)

    def get_webhook(self, name: str) -> Webhook:
        return self.request("GET", f"/subscriptions/{_part(name)}/webhook")

    def list_attempts(self, name: str) -> Iterator[Attempt]:
        """List the requests that were sent to the endpoint, the newest first."""
        return self.pages(f"/subscriptions/{_part(name)}/attempts", query={"limit": 100})

    def list_deliveries(
        self, name: str, *, status: Literal["pending", "delivered", "failed"] | None = None
    ) -> Iterator[Delivery]:
        """List the deliveries to the endpoint, one for each event, the newest first."""
        return self.pages(f"/subscriptions/{_part(name)}/deliveries", query={"status": status, "limit": 100})

    def retry_delivery(self, name: str, delivery: int) -> Delivery:
        """Send an event again whose last attempt has failed, without waiting for the next one. If it has failed for
        good, later events of its case may already have arrived: compare `sequence`."""
        return self.request("POST", f"/subscriptions/{_part(name)}/deliveries/{_part(delivery)}/retry")

    def retry_failed_deliveries(self, name: str) -> None:
        """Send all events again whose delivery has failed for good, the oldest first and each with its `webhook-id`.
        Later events of their cases may already have arrived: compare `sequence`."""
        return self.request("POST", f"/subscriptions/{_part(name)}/deliveries/retry")

    def resend_delivery(self, name: str, delivery: int) -> Delivery:
        """Send an event again, whatever has become of it. One that has arrived is sent as a replay, with a new
        `webhook-id` and the header `onehall-replay`. One that is on its way is not sent twice."""
        return self.request("POST", f"/subscriptions/{_part(name)}/deliveries/{_part(delivery)}/resend")

    def rotate_secret(self, name: str) -> Secret:
        """Create a new secret for signing events. For 24 hours, they are signed with the previous secret, too."""
        return self.request("POST", f"/subscriptions/{_part(name)}/secret")

    def pause_webhook(self, name: str) -> None:
        """Send nothing to the endpoint until you resume it. The events wait in their order, and none is lost."""
        return self.request("POST", f"/subscriptions/{_part(name)}/pause")

    def resume_webhook(self, name: str) -> None:
        """Start sending events to an endpoint again at once, if it is paused, rests after failures or was disabled."""
        return self.request("POST", f"/subscriptions/{_part(name)}/resume")

    def send_test(self, name: str) -> TestEvent:
        """Send an event of type `onehall.test` to this webhook or queue only. For a webhook, it is signed and
        retried like any other event."""
        return self.request("POST", f"/subscriptions/{_part(name)}/test")
