"""Events about who works on a case, and where its paper documents are."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import CaseNotice, Event
from onehall.contracts.events.cases import CaseEvent


@dataclass(frozen=True, slots=True)
class CaseStepFinished(CaseEvent):
    """The case finished one step of its procedure and began the next one."""

    type = "case.step-finished"

    step: str
    next_step: str


@dataclass(frozen=True, slots=True)
class StepReturned(CaseEvent):
    """An officer returned the case from `step`, which is not done, to the earlier step `next_step`.

    The first word of its type is not `case`, so only a subscription that names it gets it. If another department
    handles the case now, `case.handed-back` or `case.delegated` follows.
    """

    type = "step.returned"

    step: str
    next_step: str


@dataclass(frozen=True, slots=True)
class StepChanged(CaseEvent):
    """Corrected answers took the case from `step`, which is not done, to `next_step`: back to a step that it now needs,
    or on from one that it no longer needs. It is subscribed to and followed like `step.returned`."""

    type = "step.changed"

    step: str
    next_step: str


class CollectionAnnounced(CaseEvent):
    """The office has said that the paper of an approved case is ready at the counter.

    The first word of its type is not `case`, so only a subscription that names it gets it.
    """

    type = "collection.announced"


class CaseAssigned(CaseEvent):
    """An officer of the department that handles the case now works on it."""

    type = "case.assigned"


class CaseReleased(CaseEvent):
    """The case is no longer assigned to a particular officer."""

    type = "case.released"


@dataclass(frozen=True, slots=True)
class CaseDelegated(CaseEvent):
    """The department `giver` passed the case to the department `taker`, which handles it now."""

    type = "case.delegated"

    giver: str
    taker: str


@dataclass(frozen=True, slots=True)
class CaseHandedBack(CaseEvent):
    """The department `giver` gave the case back to the department `taker`, from which it had come."""

    type = "case.handed-back"

    giver: str
    taker: str


@dataclass(frozen=True, slots=True)
class CasePassedOn(CaseEvent):
    """The paper documents of the case were sent from `giver` to `taker`: from a hall to a department, or back.

    The way back is that of a result: the department `giver` sends it to the hall `taker`.
    """

    type = "case.passed-on"

    giver: str
    taker: str


@dataclass(frozen=True, slots=True)
class CasePapersReceived(CaseEvent):
    """The hall or department `taker` received the paper documents or the result that `giver` had sent."""

    type = "case.papers-received"

    giver: str
    taker: str


@dataclass(frozen=True, slots=True)
class CasePapersReturned(CaseEvent):
    """The department `giver` sent the paper documents back to the hall `taker`, with the reason."""

    type = "case.papers-returned"

    giver: str
    taker: str


@dataclass(frozen=True, slots=True)
class CaseTransferred(CaseEvent):
    """The case was transferred from the department `giver`, which was not competent, to the department `taker`.

    The event's region is the one in which `taker` is competent.
    """

    type = "case.transferred"

    giver: str
    taker: str
    giver_region: str


class CaseTakenOver(CaseEvent):
    """A department's legacy system had the case, and its work goes on here.

    This is the first event of the case, whatever happened before. It is private, because older clients of departments
    do not know it.
    """

    type = "work.taken-over"
    is_private = True


@dataclass(frozen=True, slots=True)
class CaseEntryUndone(CaseEvent):
    """An entry in the history of a case was a mistake at the counter, and no longer counts. `entry` is its sequence.

    These events are private, because older clients of departments do not know them. A new request for the documents
    tells departments that the case waits for its applicant again, and a second `case.delivered` that the result was
    handed over after all.
    """

    is_private = True

    entry: int


class DeliveryUndone(CaseEntryUndone):
    """The result was not handed over. It can still be collected."""

    type = "work.delivery-undone"


class DocumentsUndone(CaseEntryUndone):
    """The documents were not handed in. A new request for them follows in the same transaction."""

    type = "work.documents-undone"


@dataclass(frozen=True, slots=True)
class CaseDocumentMoved(CaseEvent):
    """A file of the case was handed in for the document `former`, and belongs to `document` now.

    This event is private, because older clients of departments do not know it. They find the file where it is now.
    """

    type = "work.document-moved"
    is_private = True

    document: str
    former: str


@dataclass(frozen=True, slots=True)
class ContentErased(CaseEvent):
    """Two officers have erased a file or a text of the case, so erase your copy. `reason` is a code.

    `file` is the id of the erased file. If it is `-`, read the case, its history and its result again. Erasures of
    release 0.9 never name the file. The first word of the type is not `case`, so only a subscription that names it
    gets it.
    """

    type = "work.content-erased"
    is_private = False

    reason: str
    file: str = "-"


@dataclass(frozen=True, slots=True)
class WorkNotice(CaseNotice):
    """An event by which staff get a notice about a case: one officer, `account`, or the `department`.

    If `account` is `-`, the notice is for the department's officers in the region of the event.
    """

    department: str
    region: str
    account: str = "-"


class WorkGiven(WorkNotice):
    """Somebody assigned the case to an officer, or passed it to a department."""

    type = "work.given"


class WorkBasisLost(WorkNotice):
    """The case is a part of a joint case, and a part that it needs is no longer approved."""

    type = "work.basis-lost"


class WorkEscalating(WorkNotice):
    """The case will be escalated after this working day, so that not only the officers know that it is late.

    The officer to whom it is assigned gets a notice. If it is assigned to nobody, the department gets it.
    """

    type = "work.escalating"


class WorkEscalated(WorkNotice):
    """A case that is assigned to an officer was escalated, and the officer gets a notice."""

    type = "work.escalated"


class WorkAppointmentOff(WorkNotice):
    """The applicant has withdrawn a case for which they had an appointment, so nobody has to come."""

    type = "work.appointment-off"


class WorkCallWanted(WorkNotice):
    """A request has not reached the applicant. The case does not lapse until staff have recorded a call."""

    type = "work.call-wanted"


class WorkRenewalDue(WorkNotice):
    """A licence ends soon, and its renewal will be deemed granted unless it is decided. Supervisors get it, too."""

    type = "work.renewal-due"


class WorkSealRefused(WorkNotice):
    """The seal service has refused to seal the result of a case."""

    type = "work.seal-refused"


class WorkPaymentUnconfirmed(WorkNotice):
    """An API client has approved a payment without confirming its warnings. Only supervisors get it.

    It is no longer published, because such an approval is refused. Queues and dead letters may still have it.
    """

    type = "work.payment-unconfirmed"


class WorkCopiesRemain(WorkNotice):
    """Something was erased from a case, and the department's own systems may not learn of it. Supervisors get it."""

    type = "work.copies-remain"


class OpinionWanted(WorkNotice):
    """Somebody asks an officer or a department for an opinion on a case (a consultation), and keeps the case."""

    type = "work.opinion-wanted"


class OpinionGiven(WorkNotice):
    """An officer has got the opinion for which they or a colleague have asked."""

    type = "work.opinion-given"


class OpinionMissed(WorkNotice):
    """An officer has got no opinion in time, for which they or a colleague have asked."""

    type = "work.opinion-missed"


class OpinionEnded(WorkNotice):
    """An officer or a department was asked for an opinion that is no longer needed."""

    type = "work.opinion-ended"


@dataclass(frozen=True, slots=True)
class WorkSealsRefused(Event):
    """The seal service has begun to refuse documents. Operators get one notice for all of them."""

    type = "work.seals-refused"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class WorkShared(Event):
    """Somebody assigned several cases at once to the officer `account`, who gets one notice for all of them."""

    type = "work.shared"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    count: int

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class WorkInherited(Event):
    """The `department` has got open cases in the `region`, from another department or from an officer who has left.
    Its officers get one notice for all of them."""

    type = "work.inherited"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    department: str
    region: str

    @property
    def subject(self) -> str:
        return self.notice
