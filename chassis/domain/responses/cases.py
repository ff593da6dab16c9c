"""A case, the rows of its lists, and its history."""

from datetime import date, datetime
from typing import Annotated, Any, Literal, NotRequired, ReadOnly, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.earlier_cases import OtherCase
from chassis.domain.responses.for_whom import ForWhomView
from chassis.domain.responses.offices import CaseOffices, Office
from chassis.domain.responses.open_data import Answers, EventDetails
from chassis.domain.responses.result_paper import ResultPaper
from chassis.domain.responses.tasks import Task
from onehall.contracts.actors import CHANNELS
from onehall.contracts.identity_verification import FiledBy, Party

CaseStatus = Literal[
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
Decision = Literal["approved", "refused"]
Outcome = Literal[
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
"""The values of `chassis.domain.case_outcome.CaseOutcome`."""
Channel = Literal[CHANNELS]  # type: ignore[valid-type]


class DueView(TypedDict):
    """The deadline of a case."""

    state: Annotated[str, Literal["none", "stopped", "running", "due_soon", "overdue", "escalated"]]
    on: Annotated[str, date] | None
    statutory_on: Annotated[str, date] | None
    days_left: int | None
    is_tentative: bool
    """true while the public holidays of that year are not published"""
    is_extended: NotRequired[bool]
    """true once a supervisor has extended the limit (`extend_limit`)"""
    extended_to: NotRequired[Annotated[str, date]]
    """the new last day, if the extension came after the promised limit had passed, so that `on` has not moved"""
    answer_on: NotRequired[Annotated[str, date] | None]
    """where applicants read it: the last working day within the promised limit"""


class UnusedConsent(TypedDict):
    number: str
    """the number of the case; in a joint case, that of the part, or of the first part if no part needs the document"""
    document: str
    reason: str
    """`not-fetched`: the platform does not get this document for the item; `no-agreement`: its issuer may not be asked
    now; `not-own`: the document is found by the applicant's confirmed ID number, and the form has another one;
    `asked-too-often`; `answers-changed`: it was looked up for the draft with other answers; `later-part`: only a part
    of the joint case that has not begun needs it"""
    detail: NotRequired[LanguageText]
    """the reason in words, and what the applicant can do"""


class CaseView(TypedDict):
    """What every response about a case has. Filings and actions return this."""

    number: str
    item: str
    item_name: LanguageText
    department: str
    region: str
    kind: str
    status: Annotated[str, CaseStatus]
    decision: Annotated[str, Decision] | None
    outcome: NotRequired[Annotated[str, Outcome]]
    """how it has ended, and whether its approval still counts; absent while it is open. `decision` stays `approved`
    when the result is `revoked`, `cancelled` at its holder's request, `replaced` by that of another case, `expired`,
    or past its last day while an application about it is open (`renewing`)"""
    channel: Annotated[str, Channel]
    submitted_at: Annotated[str, datetime]
    updated_at: Annotated[str, datetime]
    sequence: int
    """the number of the last entry in the history; also the version of the case, as in its `ETag`"""
    step: str | None
    """the current step of the item's procedure"""
    step_ends_from: NotRequired[Annotated[str, date]]
    """the first day on which a step with `min_days` may end"""
    question: NotRequired[str]
    """`asked` while a question to the applicant is open, `answered` until staff next work on the case"""
    tasks: list[Task]
    """what the applicant has to do, the most urgent first"""
    awaits_applicant: NotRequired[bool]
    """the clock has stopped until the applicant's `step` is confirmed (`finish_step`)"""
    handled_by: Annotated[str, str | None]
    """the department that handles it now"""
    offices: NotRequired[CaseOffices]
    """in the responses to `GET /cases/{number}` and `transfer`: who has the case, with their names"""
    answer_by: Annotated[str, date] | None
    """the last day on which the applicant can answer"""
    delivered_by: str | None
    is_automatic: NotRequired[bool]
    """true if its approval was automatic, so that no person has decided it"""
    unconfirmed: NotRequired[list[str]]
    """for the office, in `GET /cases/{number}`: the unconfirmed warnings that are stored with an old approval of a
    payment, such as `granted-before:NUMBER` or `person-missing`. Check them before you pay. New approvals have none"""
    collection: NotRequired[str]
    """of an approved case: `unannounced` until `announce_collection` makes it `ready`, and `none` or `payment` if there
    is no paper. An enquiry has `answer`, and a report `receipt`. It is `to-send` until the paper has arrived at
    `filed_hall`, and `post` if the applicant has chosen that. Without it, the result is ready at the approval"""
    due: DueView
    filed_hall: str | None
    """the hall where it was filed, if that is in another region"""
    papers: str | None
    """where the documents are now that were handed in there on paper"""
    appointment_on: Annotated[str, date] | None
    """the day of the appointment for which the case is suspended"""
    joint: str | None
    """the number of the joint case that it is a part of"""
    applicant: str
    """the account that the case is for"""
    township: NotRequired[str | None]
    """null if the case belongs to the county although its region is a township"""
    item_version: int
    """the version of the item under which the case was filed, which stays valid for it"""
    assigned: NotRequired[Annotated[str, Literal["nobody", "me", "colleague"]]]
    """who works on the case; in lists, for staff and for departments' case systems. For staff, a system is a
    `colleague`"""
    named: NotRequired[str | None]
    """whom or what the application is about, such as the name of the child: parents apply for each of their children.
    Lists of staff and their API clients name nobody"""
    unused_consents: NotRequired[list[UnusedConsent]]
    """in the response to a filing: consents that cannot be used. The case is filed all the same"""
    progress_code: NotRequired[str]
    """for the applicant: with this code, anybody can see the progress without signing in"""
    photo: NotRequired[Annotated[str, Literal["missing", "requested", "arrived"]] | None]
    """for departments' case systems, if the case is open and its certificate shows a photo: whether the photo is there.
    Its arrival has no event, so poll while it is `requested`. In lists, and in the responses to `GET /cases/{number}`
    and `ask_for_photo`"""
    # for whoever has filed it
    progress_link: NotRequired[str | None]


class RepeatView(OtherCase):
    """Another case with the same answers."""

    answers: list[str]
    """the fields or cells of this case's form that have the same answers there"""
    item_name: LanguageText | None
    status: Annotated[str, CaseStatus] | None
    decision: Annotated[str, Decision] | None
    outcome: Annotated[str, Outcome] | None
    was_approved: bool | None
    """whether it was ever approved, also before a reopening"""
    submitted_at: Annotated[str, datetime] | None
    valid_until: Annotated[str, date] | None


class DoubtView(TypedDict):
    field: str
    rule: str
    """what is odd"""
    other: str
    """the field that the answer does not fit, or an empty text"""
    value: str
    """what the other field tells, such as the date of birth in an ID number, or empty"""


class CaseReference(TypedDict):
    owner: str
    """the department, or the partner"""
    reference: str


class CaseReferences(TypedDict):
    items: list[CaseReference]
    next: str | None


class CaseDetail(CaseView):
    """A case with its form: the response of `get_case`."""

    form: Answers
    result_paper: NotRequired[ResultPaper]
    """in the response to `GET /cases/{number}`, if an approval has a paper: where that is"""
    withheld: NotRequired[list[str]]
    """after a sign-in with WeChat: the answers that are left out of `form`. A correction keeps them"""
    for_whom: NotRequired[ForWhomView]
    """in the response to `GET /cases/{number}`, if the applicant has said it"""
    repeats: NotRequired[list[RepeatView]]
    """for officers, clerks and their API clients, in the response to `GET /cases/{number}`: other cases with the same
    answers, by whomever. Look at them before you decide"""
    parties: NotRequired[list[Party]]
    """for officers, clerks and their API clients, in the response to `GET /cases/{number}`: the applicant, then who has
    filed for them, and a company that the form states"""
    filed_by: NotRequired[FiledBy]
    """for officers, clerks and their API clients, in the response to `GET /cases/{number}`"""
    doubts: NotRequired[list[DoubtView]]
    """for officers, clerks and their API clients, in the response to `GET /cases/{number}`: answers that cannot be
    true. Look at them before you decide"""
    references: NotRequired[list[CaseReference]]
    """in the response to `GET /cases/{number}`: the numbers that others have for the case"""


class FindingDetails(TypedDict):
    """What a monthly finding says about one of its cases. `officer` is `me`, `colleague` or `nobody`."""

    step_name: dict[str, str] | None
    days: int
    day_unit: str
    officer: str
    officer_name: str | None


class JointName(TypedDict):
    number: str
    item_name: LanguageText
    # beside the applicant's finished cases
    outcome: NotRequired[str | None]
    not_begun: NotRequired[list[LanguageText]]
    """The names of the parts that have not begun."""


class StillMissing(TypedDict):
    document: str | None
    """the code of a document of the item: upload a file for it"""
    field: str | None
    """a field or cell of the form: send the whole form again"""
    name: LanguageText | None
    """the name of the document or field"""
    text: str | None
    """what staff have written about it"""


class ValidResult(TypedDict):
    form: str
    valid_until: str | None


class CaseRow(CaseView):
    """A row of a list of cases. Each list adds some of these fields."""

    joint_case: NotRequired[JointName | None]
    """the joint case with its name, in lists"""
    assigned_name: NotRequired[str | None]
    """the name of the colleague or the system, for staff of the same department, if it is known"""
    finding: NotRequired[Annotated[FindingDetails, dict[str, Any]]]
    """for staff, in the list of a monthly finding: `step_name`, `days`, `day_unit`, `officer` (as `assigned`) and
    `officer_name`"""
    missing: NotRequired[list[StillMissing]]
    """for partners, in lists: what must still be handed in"""
    # the applicant's finished cases
    result: NotRequired[ValidResult | None]
    # the applicant's cases under way
    lacking: NotRequired[int]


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
    """false if there are older cases"""


class FoundCases(CasesOfPerson):
    """What the staff's search page gets."""

    named_in: NotRequired[list[str]]
    """the numbers of those cases that are somebody else's, and only name the person"""


class PartEntry(TypedDict):
    """An entry of a history. `actor` is a role. One from before a part of a joint case began has no `sequence`."""

    sequence: ReadOnly[int | None]
    at: Annotated[str, datetime]
    event: str
    channel: str
    actor: str
    note: str | None
    details: NotRequired[EventDetails]
    hall: NotRequired[str]
    """the hall at whose counter it was"""
    actor_name: NotRequired[str]
    """for staff: the name of the colleague in their department"""
    asked_by_name: NotRequired[str]
    """for staff: the colleague who asked for this, if it needed two officers"""
    program_name: NotRequired[str]
    """for staff: the department's own system, if the colleague did this there"""
    agent: NotRequired[str]
    is_undone: NotRequired[bool]
    office: NotRequired[Office]
    """the office of the officer, if that is certain. After a handover, it is the office that has got the case"""
    giver: NotRequired[Office]
    """the office that has handed the case over"""


class HistoryEntry(PartEntry):
    """An entry of a case's history."""

    sequence: int
    """if you act for the applicant, numbers are missing: entries about ratings are personal"""


class History(TypedDict):
    """The response of `get_history`."""

    items: list[HistoryEntry]
    next: str | None
