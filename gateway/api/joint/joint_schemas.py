"""The schemas of joint cases."""

from __future__ import annotations

from datetime import date, datetime
from typing import Literal

from pydantic import Field

from chassis.domain.filing_options import FilingOptions
from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import CaseStatus, Decision, Outcome
from gateway.api.cases.case_schemas import TASKS, Due, HistoryEntry, Task, UnusedConsent
from gateway.api.cases.for_whom_schemas import FOR_WHOM, NewForWhom, dump_for_whom
from gateway.api.documents.document_schemas import Documents
from gateway.api.item_schemas import ItemDocument, NamedItem
from gateway.api.lazy_model import LazyModel
from gateway.api.schemas import Body, Code, Form, Ids


class JointFiling(Body):
    item: Code = Field(description="the code of a joint item, which has `parts`")
    form: Form
    for_whom: NewForWhom | None = Field(default=None, description=FOR_WHOM)
    item_version: int | None = Field(
        default=None,
        ge=1,
        description="the version whose form was filled in; if it is not the current one, the response is 409",
    )
    documents: Ids | None = Field(
        default=None,
        max_length=100,
        description="ids of files that were uploaded to drafts of this item. Each file serves all parts that ask for"
        " it. A list, even an empty one, must be complete: if a required document is missing, the response is 422",
    )
    consents: list[Code] | None = Field(
        default=None,
        max_length=20,
        description="documents that the platform may get from their issuers for the parts that begin at once, from the"
        " item's `fetched`. If a consent cannot be used, the case is filed all the same, and the response names it in"
        " `unused_consents`",
    )
    declarations: list[Code] | None = Field(
        default=None,
        max_length=30,
        description="documents that the applicant declares instead of handing them in, once for all parts",
    )

    def to_options(self) -> FilingOptions:
        return FilingOptions(
            item_version=self.item_version,
            documents=self.documents,
            consents=self.consents,
            declarations=self.declarations,
            for_whom=dump_for_whom(self.for_whom),
        )


class JointAction(Body):
    action: Literal["withdraw", "correct"]
    part: Code | None = Field(
        default=None, description="the item code of the part. Without it, `withdraw` withdraws all open parts"
    )
    form: Form | None = Field(default=None, description="with `correct`: the new form of a part that has not begun")


class _Part(LazyModel):
    item: str
    item_name: LanguageText
    state: str = Field(
        description="the decision or the status of its case. Without a case: `waiting` for other parts, `not_begun`"
        " because of another part, or `withdrawn`"
    )
    outcome: Outcome | None = Field(description="the `outcome` of its case, which says whether an approval counts")
    number: str | None = Field(description="the number of its case, once the part has begun")
    department: str | None


class PartState(_Part):
    because: list[NamedItem] = Field(
        description="the parts that it is waiting for, or that have ended in a way that keeps it from beginning. If it"
        " has begun: the parts that it needs and that are no longer approved. Until they are, it cannot be approved"
    )


class _Joint(LazyModel):
    number: str
    item: str
    item_name: LanguageText
    item_version: int = Field(description="the version of the item under which it was filed")
    applicant: str = Field(description="the account that the joint case is for")
    channel: str
    submitted_at: datetime
    is_open: bool
    outcome: Literal["approved", "partly_approved", "not_approved", "withdrawn"] | None = Field(
        description="null while it is open. Withdrawn parts do not count, and a revoked one is not approved"
    )


class Joint(_Joint):
    parts: list[PartState]


class JointList(LazyModel):
    items: list[Joint]
    next: str | None


class PartEntry(HistoryEntry):
    sequence: int | None = Field(
        description="the number of the entry in the history of the part's case; null for entries from before the part"
        " began"
    )


class JointPart(_Part):
    item_version: int
    department_name: LanguageText | None
    because: list[str] = Field(
        description="the parts that it is waiting for, or that have ended in a way that keeps it from beginning"
    )
    needs: list[str]
    result: LanguageText | None
    status: CaseStatus | None = Field(
        description="the status of its case. `decision`, `due` and the members after them are about this case, too"
    )
    decision: Decision | None
    due: Due | None
    answer_by: date | None
    tasks: list[Task] | None = Field(default=None, description=TASKS)
    awaits_applicant: bool = Field(default=False, description="whether its case waits in a step of the applicant")
    collection: str | None = Field(default=None, description="`answer` or `receipt`, if its case has ended with one")
    delivered_by: str | None
    updated_at: datetime | None
    can_withdraw: bool = Field(description="whether the applicant can still withdraw it")
    can_correct: bool = Field(
        description="whether the applicant can correct it here, because it has not begun. A part that has begun is"
        " corrected at `/cases`"
    )
    can_open: bool = Field(description="whether the reader may see its case")
    has_result: bool = Field(description="whether there is a result that the reader may see")
    reason: str | None = Field(description="why it was refused or not accepted; only for readers who may see its case")
    wish: LanguageText | None = Field(description="good wishes for the applicant after an approval")
    before: list[PartEntry] = Field(description="the entries from the time before the part began")


class JointHistoryEntry(PartEntry):
    number: str | None
    item: str
    item_name: LanguageText


class DifferingField(LazyModel):
    field: str = Field(description="a field of the joint item's form")
    title: LanguageText
    parts: list[str]


class UnseenEvidence(LazyModel):
    number: str = Field(
        description="the number of the case at whose `/evidence/{document}` the applicant uses or declines it"
    )
    document: str
    # the name of the document type
    paper_name: LanguageText


class UnsettledEvidence(LazyModel):
    number: str = Field(
        description="the number of the case at whose `/evidence/{document}` the applicant can consent to it"
    )
    document: str
    name: LanguageText


class WholeJoint(_Joint):
    parts: list[JointPart]
    history: list[JointHistoryEntry] = Field(
        description="the entries of all parts that the reader may see, in the order of time"
    )
    differing: list[DifferingField] = Field(
        description="fields that were answered once for all parts, and differ between parts after a correction"
    )
    actions: list[str]
    named: str | None = Field(default=None, description="for the applicant: whom or what the application is about")
    wish: LanguageText | None = Field(description="good wishes for the applicant after the filing")
    unsettled_evidence: list[UnsettledEvidence] | None = Field(
        default=None,
        description="for the applicant: documents that a part needs and that the platform can get from others, until"
        " they have arrived or were handed in",
    )
    unseen_evidence: list[UnseenEvidence] | None = Field(
        default=None,
        description="for the applicant: evidence that has arrived and that they have not looked at yet. Each is named"
        " at one part and counts for all",
    )
    unused_consents: list[UnusedConsent] | None = Field(
        default=None, description="for the applicant: consents of the filing that cannot be used, if there are any"
    )
    documents: Documents | None = Field(
        default=None, description="for the applicant: the documents for all parts, each listed once"
    )
    asked_documents: list[ItemDocument] | None = Field(
        default=None, description="the same documents, as the item describes them"
    )
