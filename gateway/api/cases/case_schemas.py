"""The schemas of cases and their history."""

from __future__ import annotations

from typing import Annotated, Any, Final, Literal

from pydantic import Field

from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses import LanguageText, offices, result_paper, tasks, worklist
from chassis.domain.responses import cases as responses
from chassis.domain.withholding import Withholding
from gateway.api.cases.for_whom_schemas import FOR_WHOM, NewForWhom, dump_for_whom
from gateway.api.cases.official_schemas import CONFIRMED_BY, OFFICIAL, Official
from gateway.api.cases.result_edit_schemas import ResultEdits
from gateway.api.counter.presence_schemas import NewPerson
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.schemas import Body, CaseNumber, Code, Day, Form, Ids, Note, Text, Version
from onehall.contracts import identity_verification
from onehall.contracts.case_actions import NEED_NOTE

TASKS: Final = "what the applicant has to do, the most urgent first"
UNPUBLISHED_IN_HISTORY: Final = {"agent", "is_undone", "office", "giver"}


class CaseFiling(Body):
    item: Code
    form: Form
    item_version: int | None = Field(
        default=None,
        ge=1,
        description="the version whose form was filled in; if it is not the current one, the response is 409",
    )
    consents: list[Code] | None = Field(
        default=None,
        max_length=20,
        description="documents that the platform may get from their issuers, from the item's `fetched`. If a consent"
        " cannot be used, the case is filed all the same, and the response names it in `unused_consents`",
    )
    declarations: list[Code] | None = Field(
        default=None, max_length=30, description="documents that the applicant declares instead of handing them in"
    )
    documents: Ids | None = Field(
        default=None,
        max_length=100,
        description="ids of files that were uploaded to drafts of this item. A list, even an empty one, must be"
        " complete: if a required document is missing, the response is 422. Without a list, documents that are only"
        " needed for the acceptance may follow until then",
    )
    confirmations: list[Code] | None = Field(
        default=None,
        max_length=50,
        description="forms that are `filled_online`, and whose `statement` the person has confirmed for these answers."
        " With a list, even an empty one, the `questions` of all forms must be answered",
    )
    wants_officer: bool = Field(
        default=False, description="true if the applicant wants an officer to decide, and no automatic approval"
    )
    for_whom: NewForWhom | None = Field(default=None, description=FOR_WHOM)
    applicant: NewPerson | None = Field(
        default=None, description="for partners: the person for whom you file. You have checked their identity document"
    )
    reference: Annotated[Text, Field(min_length=1, max_length=100)] | None = Field(
        default=None,
        description="for partners, needed: your own number for this application. However often you call, it files one"
        " case. It must not contain an ID number",
    )

    def to_options(self) -> FilingOptions:
        return FilingOptions(
            item_version=self.item_version,
            documents=self.documents,
            consents=self.consents,
            declarations=self.declarations,
            confirmations=self.confirmations,
            wants_officer=self.wants_officer,
            for_whom=dump_for_whom(self.for_whom),
        )


class MissingThing(Body):
    """Something that the applicant must add to the case: a document, an answer in the form, or anything else, which
    `text` describes. At least one of the members is needed."""

    document: Code | None = Field(default=None, description="the code of a document of the item")
    field: Annotated[Text, Field(min_length=1, max_length=128)] | None = Field(
        default=None, description="a field of the item's form, a repeating group, or one cell: `holders-k3-capital`"
    )
    text: Annotated[Text, Field(max_length=500)] | None = None
    reason: Literal["unreadable", "incomplete", "expired", "other"] | None = Field(
        default=None,
        description="with `document`: what is wrong with the one that is there. `incomplete`: a page or the signature"
        " is missing. Emails name the reason in the reader's language, and never your own words",
    )


class PassedPaper(Body):
    """A document on paper or as a file that one office passes on to another one, together with the case."""

    document: Code
    form: Literal["original", "copy", "electronic"] = Field(
        default="original", description="`original` if you leave it out"
    )
    copies: int = Field(default=1, ge=1, le=99, description="1 if you leave it out")


class Appointment(Body):
    """An appointment with the applicant: a site visit, a hearing or the like."""

    on: Day = Field(strict=False, description="the day")
    time: Annotated[Text, Field(pattern=r"^([01][0-9]|2[0-3]):[0-5][0-9]$")] | None = Field(
        default=None, examples=["14:30"]
    )
    # the venue
    place: Annotated[Text, Field(min_length=1, max_length=200)]
    who: Annotated[Text, Field(max_length=200)] | None = Field(
        default=None, description="who comes for the office, so that the applicant knows whom to let in"
    )


_DETAILS = {
    *("for_whom", "days", "rule"),
    *("missing", "until", "reason", "to", "way", "region", "papers", "tracking", "seen", "newer", "granted"),
    *("appointment", "on_paper", "confirmed", "confirmed_reason", "confirmations", "result", "withholding"),
}


class Confirming(Body):
    confirmations: list[Code] = Field(min_length=1, max_length=50, description="the codes of the forms")


class CaseAction(Body):
    action: Code = Field(
        examples=["accept", "request_correction", "correct", "approve", "refuse", "withdraw"],
        description="`accept_and_approve` and `accept_and_refuse` accept and decide in one call, and finish no"
        " other step. With `finish_step` the applicant confirms a step of their own, or staff do so for them."
        " `ask_for_photo` asks the applicant for the photo that the certificate shows",
    )
    note: Note | None = Field(
        default=None,
        description=f"the applicant reads it. Needed with `{'`, `'.join(NEED_NOTE[:-1])}` and `{NEED_NOTE[-1]}`,"
        " with `request_correction` without `missing`, and with `suspend` without `appointment`",
    )
    form: Form | None = None
    for_whom: NewForWhom | None = Field(
        default=None, description="with `correct` and `supply`: replaces the earlier answer as a whole"
    )
    missing: list[MissingThing] | None = Field(
        default=None,
        max_length=50,
        description="with `request_correction` and `accept_provisionally`: everything that is missing, in one list. A"
        " second request for a correction can only name things from the first, and answers changed unasked",
    )
    until: Day | None = Field(
        default=None,
        strict=False,
        description="with `request_correction` and `accept_provisionally`: the last day on which the applicant can"
        " answer",
    )
    reason: Code | None = Field(
        default=None, description="with `suspend`: the legal reason why this time does not count towards the limit"
    )
    appointment: Appointment | None = Field(
        default=None,
        description="with `suspend` for an `inspection`, a `hearing`, an `expert-review` or an `appraisal`: the"
        " applicant is told, and reminded the day before",
    )
    to: Code | None = Field(
        default=None,
        description="with `delegate` or `transfer` a department, with `assign` an account, with `finish_step` or"
        " `return_to_step` a step",
    )
    region: Code | None = Field(
        default=None, description="with `transfer`: the region (GB/T 2260), if it is another one"
    )
    papers: list[PassedPaper] | None = Field(
        default=None, max_length=50, description="with `pass_on`: the documents that are passed on"
    )
    way: Literal["download", "counter", "post"] | None = Field(
        default=None, description="with `deliver`: how the applicant gets the result"
    )
    tracking: Code | None = Field(default=None, description="with `deliver` by post: the carrier's tracking number")
    seen: list[Code] | None = Field(
        default=None,
        max_length=50,
        description="codes of documents whose originals staff have seen. An acceptance, and the approval of a"
        " reopened refusal, need every document that is due, as a file or in this list;"
        " with `correct` and `supply` at a counter, the documents that the counter has on paper",
    )
    newer: Literal["ask", "keep", "replace"] | None = Field(
        default=None,
        description="with `approve` and `accept_and_approve`, if the applicant has a valid certificate of a later"
        " application about the same matter: `keep` it, or `replace` it. Without this member, or with `ask`, nothing is"
        " approved then: the response is 422 and names the later case",
    )

    granted: Form | None = Field(
        default=None,
        description="with `approve` and `accept_and_approve`: what the result says besides the applicant's answers,"
        " such as the refunded sum. The item describes it in `result.granted`. A missing required value is 422",
    )
    result: ResultEdits | None = Field(
        default=None,
        description="with `approve` and `accept_and_approve`: the digest of the draft, and the officer's edits."
        " It is needed if the draft asks for something, such as the amount of a payment. It confirms no warning",
    )
    confirmed: list[str] | None = Field(
        default=None,
        max_length=100,
        description="the codes of the warnings that a person has read and confirmed. If the action has any other"
        " warning, nothing is done: the response is 422, and its `errors` have the `warning` code and a `detail` for"
        " each. Unknown codes are ignored",
        examples=[["unverified"]],
    )
    confirmed_reason: Note | None = Field(
        default=None,
        description="needed to confirm `not-passed`, `deregistered` or `stated-company`. It becomes an internal note."
        " If `confirmed` also has `print-reason`, the case file prints it",
    )
    withholding: Withholding | None = Field(
        default=None,
        description="needed to decide a request for government information: the ground on which a refusal withholds"
        " all of it, or an approval a part. `none`: the approval discloses everything. After `state-secret`,"
        " `third-party` and `internal`, a review must come before a suit. `not-applicable`: it is no such request."
        " `not-held` and `not-processed` each join several answers, so prefer the exact one",
    )
    days: int | None = Field(
        default=None,
        ge=1,
        le=365,
        description="with `extend_limit`: the working days to add. The default is the most that the item's rule allows",
    )
    rule: Annotated[Text, Field(max_length=200)] | None = Field(
        default=None,
        description="with `extend_limit`: the law and article that allow it. Needed with `days` if the item has no"
        " rule, and refused if it has one",
    )
    confirmations: list[Code] | None = Field(
        default=None,
        max_length=50,
        description="with `correct` and `supply`: the forms whose `statement` the person has confirmed again",
    )
    on_paper: bool | None = Field(
        default=None,
        description="with `finish_step`: staff have seen on paper what the step asks the applicant to upload",
    )

    official: Official | None = Field(default=None, description=OFFICIAL)
    confirmed_by: Official | None = Field(default=None, description=f"with `reopen`, and {CONFIRMED_BY}")

    def details(self) -> dict[str, Any] | None:
        """Return the members of the request that only some actions use.
        Return `None` if there are none."""
        details = self.model_dump(mode="json", exclude_none=True, include=_DETAILS)
        return details or None


@describes(responses.DueView)
class Due(LazyModel):
    """The time limit of a case. `on` is the last day of the promised limit, and `statutory_on` that of the statutory
    one. `days_left` is only set while the time limit is paused (`stopped`)."""


@describes(responses.JointName, without={"outcome", "not_begun"})
class JointName(LazyModel): ...


@describes(responses.UnusedConsent)
class UnusedConsent(LazyModel):
    """A document that the applicant has to hand in, because the platform cannot use the consent to get it from its
    issuer."""

    reason: str = Field(
        examples=["not-fetched", "no-agreement", "not-own", "asked-too-often", "answers-changed", "later-part"]
    )
    detail: LanguageText


@describes(responses.RepeatView, optional={"outcome", "was_approved"})
class Repeat(LazyModel):
    """Another case in which answers are the same that may count only once, such as the number of an invoice. It is
    open, or was approved and its result is valid. An approved payment counts whatever became of its case."""


@describes(responses.CaseReference)
class CaseReference(LazyModel):
    """A number that a department's own system or a partner has for the case."""


@describes(responses.CaseReferences)
class CaseReferences(LazyModel): ...


class NewReference(Body):
    reference: Annotated[Text, Field(min_length=1, max_length=100, description="the number in your own system")]


@describes(responses.StillMissing)
class StillMissing(LazyModel):
    """Something that the applicant still has to add to the case."""


@describes(responses.DoubtView)
class Doubt(LazyModel):
    """A plausibility warning: an answer of the form that cannot be true, or that only fills a gap. The applicant was
    asked about it on our own pages. Ask them, or compare it with the documents."""

    rule: str = Field(examples=["same-number", "birth-date", "age", "no-name", "no-address", "no-phone"])


@describes(tasks.Task)
class Task(LazyModel):
    kind: str = Field(examples=["correct", "supply", "step", "question"])


@describes(identity_verification.Verification)
class IdentityVerification(LazyModel):
    method: str = Field(examples=["registry", "upstream", "counter", "partner"])


@describes(identity_verification.Person)
class FilingPerson(LazyModel): ...


@describes(identity_verification.FiledBy)
class FiledBy(LazyModel): ...


@describes(identity_verification.Party)
class Party(LazyModel): ...


@describes(offices.Office)
class CaseOffice(LazyModel):
    """A department in one region."""


@describes(offices.CaseOffices)
class CaseOffices(LazyModel): ...


@describes(result_paper.CollectionPlace)
class CollectionPlace(LazyModel):
    """A hall, or the deciding office if it has none. What the city's directory lacks is null."""


@describes(result_paper.ResultPaper)
class ResultPaper(LazyModel): ...


_UNPUBLISHED_IN_CASE: Final = {"progress_link", "result", "lacking", "township"}


@describes(
    responses.CaseView,
    responses.CaseRow,
    responses.CaseDetail,
    without=_UNPUBLISHED_IN_CASE,
    optional={"tasks", "appointment_on"},
)
class Case(LazyModel):
    awaits_applicant: bool = False
    progress_page: str | None = Field(
        default=None,
        description="for partners, in the response to a filing: a link for the applicant, which shows the progress for"
        " 90 days",
    )


@describes(responses.CaseList)
class CaseList(LazyModel): ...


class ReadCase(Body):
    """The number of a case, and the version of the case that the officer has read."""

    number: CaseNumber
    sequence: Version


class CaseAssignment(Body):
    """The cases to assign, and the colleagues who get them. Name the cases in `cases`, or name a worklist by `shown`,
    `assigned` and `cursor`."""

    to: list[Code] = Field(
        min_length=1,
        max_length=20,
        description="the accounts of colleagues, or client ids of systems. All get the same number of cases",
    )
    cases: list[ReadCase] | None = Field(default=None, min_length=1, max_length=100)
    shown: Code | None = Field(default=None, examples=["all", "mine", "unassigned", "overdue", "waiting", "escalated"])
    assigned: Code | None = Field(default=None, description="the account of the officer who has the cases now")
    cursor: Annotated[Text, Field(max_length=200)] | None = Field(
        default=None, description="`next` of the previous response"
    )


@describes(worklist.AssignedCases)
class AssignedCases(LazyModel): ...


class NextCase(LazyModel):
    number: str | None = Field(description="null if no case waits")


@describes(responses.CasesOfPerson)
class PersonCases(LazyModel): ...


@describes(responses.HistoryEntry, without=UNPUBLISHED_IN_HISTORY)
class HistoryEntry(LazyModel): ...


@describes(responses.History)
class History(LazyModel): ...
