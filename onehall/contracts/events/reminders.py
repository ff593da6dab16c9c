"""Events about a case that are notices for one person, and are not part of the case's history."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import CaseNotice, Event


@dataclass(frozen=True, slots=True)
class ReminderEvent(CaseNotice):
    """An event by which the applicant is reminded of something. `until` is the last day for it, or `-`."""

    applicant: str
    until: str = "-"


class AnswerDue(ReminderEvent):
    """The applicant still has to supply something that was asked for. Without it, the case ends in a few days."""

    type = "reminder.answer-due"


class AppointmentNear(ReminderEvent):
    """The applicant has an appointment on the day `until`, which is usually tomorrow."""

    type = "reminder.appointment"


class StepDue(ReminderEvent):
    """The case waits until the applicant has done a step of its procedure, such as a payment, and has confirmed it."""

    type = "reminder.step-due"


class ResultWaiting(ReminderEvent):
    """The result of the case has been ready for some days, and the applicant has not collected it."""

    type = "reminder.result-waiting"


class PartNotBegun(ReminderEvent):
    """The part `item` of the joint case `number` does not begin, because a part that it needs is not approved."""

    type = "joint.part-not-begun"


@dataclass(frozen=True, slots=True)
class CertificateEnding(ReminderEvent):
    """The certificate that the case has led to is valid for only a few more weeks."""

    type = "reminder.certificate-ending"

    renew_by: str = "-"
    """The legal deadline for the application to renew it, or `-` if none is known."""


@dataclass(frozen=True, slots=True)
class ApplyNow(Event):
    """From today on, somebody can apply for a service that they had asked for too early. They wanted this notice."""

    type = "reminder.apply-now"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    item: str
    applicant: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class OfferMade(Event):
    """A department has listed somebody as entitled to a service. They only need to confirm."""

    type = "offer.made"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    item: str
    applicant: str

    @property
    def subject(self) -> str:
        return self.notice


@dataclass(frozen=True, slots=True)
class ApplicantJoined(CaseNotice):
    """The case was filed for the account `former`, and now belongs to `applicant`. One person has both accounts."""

    type = "applicant.joined"

    former: str
    applicant: str


@dataclass(frozen=True, slots=True)
class CertificateRevoked(Event):
    """A certificate was revoked whose holder has got it at a counter, without its case. `applicant` is that holder."""

    type = "certificate.revoked"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    item: str
    applicant: str

    @property
    def subject(self) -> str:
        return self.notice
