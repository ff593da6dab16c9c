"""Notifies people and companies of reminders, drafts, offers, records, and answers to their ratings and messages."""

from __future__ import annotations

from typing import Final

from chassis.db.database import Session
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import (
    ApplyNow,
    CertificateEnding,
    CertificateRevoked,
    CompanyStated,
    DraftEvent,
    DraftItemWithdrawn,
    MandateAgreed,
    MandateOffered,
    MessageEvent,
    OfferMade,
    RaterEvent,
    RecordReadAtCounter,
    RectificationClosed,
    RectificationEvent,
    ReminderEvent,
)
from services.notify import recipients
from services.notify.domain import DEFAULT_CHANNELS, INBOX, NOTIFICATION_CHANNELS
from services.notify.handlers.case_wording import find_due_day
from services.notify.handlers.events import ABSENT, read_day, read_text, require_event
from services.notify.store import Notice

_ENDED_BY_REVIEW: Final = ("closed", "appeal_upheld")
"""How the follow-up of a bad rating may end if another department has decided it, with a reason for the citizen. Only
then does the citizen get a message that it was closed."""


def remind(session: Session, envelope: Envelope) -> None:
    """Remind an applicant of something that they still have to do, by inbox, mail and a notice in their browsers."""
    event = require_event(envelope, ReminderEvent)
    day = find_due_day(envelope)
    if isinstance(event, CertificateEnding) and event.renew_by != ABSENT:
        day = read_day(event.renew_by)
    notice = Notice(envelope.id, envelope.type, event.applicant, envelope.time, event.number, event.item, answer_by=day)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def notify_of_draft(session: Session, envelope: Envelope) -> None:
    """Notify the owner of a draft by inbox and mail that it expires soon, was deleted, or can no longer be filed."""
    event = require_event(envelope, DraftEvent)
    successor = read_text(event.successor) if isinstance(event, DraftItemWithdrawn) else None
    notice = Notice(envelope.id, envelope.type, event.applicant, envelope.time, number=successor, item=event.item)
    recipients.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_of_item(session: Session, envelope: Envelope) -> None:
    """Notify somebody that they can apply for a service now, that it is offered to them, or that its certificate was
    revoked."""
    event = envelope.data
    if not isinstance(event, ApplyNow | OfferMade | CertificateRevoked):
        raise TypeError(f"{envelope.type} is about no service")
    notice = Notice(envelope.id, envelope.type, event.applicant, envelope.time, item=event.item)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def notify_of_mandate(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, MandateOffered)
    notice = Notice(envelope.id, envelope.type, event.account, envelope.time)
    recipients.add_notification(session, notice, [INBOX] if event.channels == INBOX else NOTIFICATION_CHANNELS)


def notify_of_agreement(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, MandateAgreed)
    notice = Notice(envelope.id, envelope.type, event.account, envelope.time)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def notify_stated_company(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, CompanyStated)
    notice = Notice(envelope.id, envelope.type, event.company, envelope.time, item=event.item)
    recipients.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_of_record(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, RecordReadAtCounter)
    notice = Notice(envelope.id, envelope.type, event.account, envelope.time)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def notify_rater(session: Session, envelope: Envelope) -> None:
    """Send a message to a person who has given a rating: the department has answered, or wants to know whether the
    problem is solved."""
    if isinstance(envelope.data, RaterEvent):
        notice = Notice(envelope.id, envelope.type, envelope.data.account, envelope.time)
        recipients.add_notification(session, notice, DEFAULT_CHANNELS)
        return
    event = require_event(envelope, RectificationEvent)
    if isinstance(event, RectificationClosed) and event.outcome not in _ENDED_BY_REVIEW:
        # the citizen has ended it themselves, or has not answered in time
        return
    notice = Notice(envelope.id, envelope.type, event.applicant, envelope.time, event.number, event.item)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def notify_writer(session: Session, envelope: Envelope) -> None:
    """Notify a person who has written to a department of what has happened with this message. The channels are the same
    as for notifications about a case."""
    event = require_event(envelope, MessageEvent)
    notice = Notice(envelope.id, envelope.type, event.account, envelope.time, number=event.message)
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)
