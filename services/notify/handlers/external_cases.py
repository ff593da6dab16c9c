"""Notifies people of the cases that other sites report."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import ExternalCaseChanged, ExternalCaseDeleted, RatingInvited
from onehall.contracts.events.external_cases import INBOX_ONLY
from services.notify import recipients
from services.notify.domain import INBOX, NOTIFICATION_CHANNELS
from services.notify.handlers.events import read_text, require_event
from services.notify.kinds.table import OF_EXTERNAL_CASES
from services.notify.store import Notice

_KINDS: Final = {
    "submitted": "external-case.submitted",
    "correction_requested": "external-case.needs-applicant",
    "provisionally_accepted": "external-case.needs-applicant",
    "approved": "external-case.approved",
    "refused": "external-case.refused",
    "not_accepted": "external-case.refused",
    "withdrawn": "external-case.ended",
    "lapsed": "external-case.ended",
}
"""By the decision or, without one, the status. All other statuses have the text of the event's own name."""

_DELETE: Final = text(
    """
    WITH gone AS (DELETE FROM messages WHERE number = :number AND event = ANY (:events))
    DELETE FROM deliveries WHERE number = :number AND event = ANY (:events) AND status = 'pending'
    """
)


def notify_of_change(session: Session, envelope: Envelope) -> None:
    event = require_event(envelope, ExternalCaseChanged)
    kind = _KINDS.get(read_text(event.decision) or event.status, event.type)
    notice = Notice(envelope.id, kind, event.applicant, envelope.time, event.number, event.item)
    channels = [INBOX] if event.channels == INBOX_ONLY else NOTIFICATION_CHANNELS
    recipients.add_notification(session, notice, channels)


def delete_notifications(session: Session, envelope: Envelope) -> None:
    """A removed case was wrong, and its page is gone. Answers to its rating stay, because they have their own page."""
    event = require_event(envelope, ExternalCaseDeleted)
    session.execute(_DELETE, {"number": event.number, "events": [*OF_EXTERNAL_CASES, RatingInvited.type]})
