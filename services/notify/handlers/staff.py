"""Notifies a member of staff of assigned cases, and of reviews of service items. `escalations` has overdue work."""

from __future__ import annotations

from chassis.db.database import Session
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import (
    GuardianshipToCheck,
    ItemReviewEnded,
    ItemReviewWanted,
    OfferListToSign,
    SigningRuleEased,
    WorkShared,
)
from services.notify import store
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.handlers.events import read_text, require_event
from services.notify.store import Notice


def notify_of_shared(session: Session, envelope: Envelope) -> None:
    """Notify an officer that several cases were assigned to them at once. They get one message for all of these
    cases."""
    event = require_event(envelope, WorkShared)
    notice = Notice(envelope.id, envelope.type, event.account, envelope.time, number=str(event.count))
    store.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_reviewer(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, ItemReviewWanted)
    notice = Notice(envelope.id, envelope.type, event.account, envelope.time, read_text(event.blank), event.item)
    store.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_of_review(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, ItemReviewEnded)
    kind = f"work.item-{event.outcome}"
    notice = Notice(envelope.id, kind, event.account, envelope.time, read_text(event.blank), event.item)
    store.add_notification(session, notice, DEFAULT_CHANNELS)


def notify_second_clerk(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, GuardianshipToCheck)
    store.add_notification(session, Notice(envelope.id, envelope.type, event.account, envelope.time), DEFAULT_CHANNELS)


def notify_signer(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, SigningRuleEased)
    store.add_notification(session, Notice(envelope.id, envelope.type, event.account, envelope.time), DEFAULT_CHANNELS)


def notify_of_offer_list(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, OfferListToSign)
    notice = Notice(envelope.id, envelope.type, event.account, envelope.time, item=event.item)
    store.add_notification(session, notice, DEFAULT_CHANNELS)
