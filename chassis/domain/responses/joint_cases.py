"""A joint case and its parts."""

from datetime import date, datetime
from typing import Annotated, NotRequired, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.cases import CaseStatus, Decision, DueView, Outcome, PartEntry, UnusedConsent
from chassis.domain.responses.documents import DocumentsView
from chassis.domain.responses.items import NamedItem
from chassis.domain.responses.open_data import Answers, ItemDescription
from chassis.domain.responses.tasks import Task


class PartSummary(NamedItem):
    state: str
    """the decision or the status of its case. Without a case: `waiting` for other parts, `not_begun` because of another
    part, or `withdrawn`"""
    outcome: Annotated[str, Outcome] | None
    """the `outcome` of its case, which says whether an approval counts"""
    number: str | None
    """the number of its case, once the part has begun"""
    department: str | None


class PartState(PartSummary):
    because: list[NamedItem]
    """the parts that it is waiting for, or that have ended in a way that keeps it from beginning. If it has begun: the
    parts that it needs and that are no longer approved. Until they are, it cannot be approved"""


class JointSummary(TypedDict):
    number: str
    item: str
    item_name: LanguageText
    item_version: int
    """the version of the item under which it was filed"""
    applicant: str
    """the account that the joint case is for"""
    channel: str
    submitted_at: Annotated[str, datetime]
    is_open: bool
    outcome: str | None
    """null while it is open. Withdrawn parts do not count, and a revoked one is not approved"""


class JointRow(JointSummary):
    parts: list[PartState]


class JointList(TypedDict):
    items: list[JointRow]
    next: str | None


class JointContext(JointRow):
    """The joint case on the page of one of its parts."""

    before: list[PartEntry]
    """The history of this part from the time before it had a case."""


class JointPart(PartSummary):
    item_version: int
    department_name: LanguageText | None
    because: list[str]
    """the parts that it is waiting for, or that have ended in a way that keeps it from beginning"""
    needs: list[str]
    result: LanguageText | None
    status: Annotated[str, CaseStatus] | None
    """the status of its case. `decision`, `due` and the members after them are about this case, too"""
    decision: Annotated[str, Decision] | None
    due: DueView | None
    answer_by: Annotated[str, date] | None
    tasks: list[Task]
    awaits_applicant: bool
    """whether its case waits in a step of the applicant"""
    collection: NotRequired[str]
    """`answer` or `receipt`, if its case has ended with one"""
    delivered_by: str | None
    updated_at: Annotated[str, datetime] | None
    can_withdraw: bool
    """whether the applicant can still withdraw it"""
    can_correct: bool
    """whether the applicant can correct it here, because it has not begun. A part that has begun is corrected at
    `/cases`"""
    can_open: bool
    """whether the reader may see its case"""
    has_result: bool
    """whether there is a result that the reader may see"""
    reason: str | None
    """why it was refused or not accepted; only for readers who may see its case"""
    wish: LanguageText | None
    """good wishes for the applicant after an approval"""
    before: list[PartEntry]
    """the entries from the time before the part began"""


class JointHistoryEntry(PartEntry):
    number: str | None
    item: str
    item_name: LanguageText


class DifferingField(TypedDict):
    field: str
    """a field of the joint item's form"""
    title: LanguageText
    parts: list[str]


class UnseenEvidence(TypedDict):
    number: str
    """the number of the case at whose `/evidence/{document}` the applicant uses or declines it"""
    document: str
    paper_name: LanguageText


class UnsettledEvidence(TypedDict):
    number: str
    """the number of the case at whose `/evidence/{document}` the applicant can consent to it"""
    document: str
    name: LanguageText


class WholeJoint(JointSummary):
    """Everything that a page about a joint case shows."""

    parts: list[JointPart]
    history: list[JointHistoryEntry]
    """the entries of all parts that the reader may see, in the order of time"""
    differing: list[DifferingField]
    """fields that were answered once for all parts, and differ between parts after a correction"""
    actions: list[str]
    named: str | None
    """for the applicant: whom or what the application is about"""
    wish: LanguageText | None
    """good wishes for the applicant after the filing"""
    unsettled_evidence: NotRequired[list[UnsettledEvidence]]
    """for the applicant: documents that a part needs and that the platform can get from others, until they have arrived
    or were handed in"""
    unseen_evidence: NotRequired[list[UnseenEvidence]]
    """for the applicant: evidence that has arrived and that they have not looked at yet. Each is named at one part and
    counts for all"""
    unused_consents: NotRequired[list[UnusedConsent]]
    """for the applicant: consents of the filing that cannot be used, if there are any"""
    documents: NotRequired[DocumentsView]
    """for the applicant: the documents for all parts, each listed once"""
    asked_documents: NotRequired[list[ItemDescription]]
    """the same documents, as the item describes them"""


class WaitingPart(TypedDict):
    """The form of a part that has not begun."""

    item: ItemDescription
    form: Answers
