"""Notifies an applicant of what has happened to their case.

A notification is only saved here, in the transaction that handles the event. `services.notify.sender` sends it.
"""

from __future__ import annotations

import uuid
from typing import Final

from chassis.db.database import Session
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseAccepted, CaseEvent, CaseEvidenceAnswered, CaseEvidenceOverdue, CaseSubmitted
from services.notify import recipients
from services.notify.domain import NOTIFICATION_CHANNELS
from services.notify.handlers.case_wording import choose_wording
from services.notify.handlers.events import ABSENT, require_event
from services.notify.store import Notice

JOINT_FILINGS: Final = uuid.UUID("0c1f4a52-7f3b-4d0e-9a6e-52c1f0d7b3a8")
"""The UUID namespace for the ids of messages that say that a joint case was filed."""

AGENT: Final = "agent"
"""The role in which somebody acts for another person (`contracts.actors.Actor.role`)."""


def notify_applicant(session: Session, envelope: Envelope) -> None:
    """Send a message about a case to the applicant: to the inbox, to their browsers, and on the other channels that
    they have chosen."""
    event = require_event(envelope, CaseEvent)
    if _is_followed_by_decision(envelope) or _is_about_shared_document(event):
        return
    notice_id = envelope.id
    number = event.number
    item = event.item
    if isinstance(event, CaseSubmitted) and event.joint != ABSENT:
        recipients.record_bundle_part(session, event, _name_joint_filing(event))
    if isinstance(event, CaseSubmitted) and event.joint_item != ABSENT:
        # Parts that were filed together get the same id, so only the first of them adds a message.
        notice_id = _name_joint_filing(event)
        number = event.joint
        item = event.joint_item
    wording = choose_wording(envelope)
    notice = Notice(
        event_id=notice_id,
        event=wording.kind,
        recipient=event.applicant,
        at=envelope.time,
        number=number,
        item=item,
        answer_by=wording.day,
        is_helped=envelope.actor == AGENT,
    )
    recipients.add_notification(session, notice, NOTIFICATION_CHANNELS)


def _is_followed_by_decision(envelope: Envelope) -> bool:
    """The applicant then gets only the message about the decision."""
    event = envelope.data
    if isinstance(event, CaseSubmitted):
        return event.decision != ABSENT
    if isinstance(event, CaseAccepted):
        return event.decision != ABSENT or envelope.actor == SYSTEM.role
    return False


def _is_about_shared_document(event: CaseEvent) -> bool:
    """Several parts of a joint case wait for one document, and the applicant gets one message about it."""
    return isinstance(event, CaseEvidenceAnswered | CaseEvidenceOverdue) and event.joint != ABSENT


def _name_joint_filing(event: CaseSubmitted) -> str:
    return str(uuid.uuid5(JOINT_FILINGS, event.joint))
