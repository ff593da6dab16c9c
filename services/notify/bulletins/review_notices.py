"""Notifies colleagues of a bulletin that waits for approval, and its authors if it is returned."""

from __future__ import annotations

import uuid
from datetime import datetime

from chassis.db.database import Session
from services.notify import escalation_store as escalations
from services.notify import store as messages
from services.notify.bulletins.domain import BulletinState
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.escalation_store import Escalation
from services.notify.kinds.table import BULLETIN_RETURNED, BULLETIN_SUBMITTED


def request_approval(session: Session, state: BulletinState, submitter: str, now: datetime) -> None:
    request = Escalation(
        event_id=str(uuid.uuid4()),
        number=state.id,
        item="",
        department=state.department,
        role="officer",
        at=now,
        region=state.content["region"],
        told=BULLETIN_SUBMITTED,
        excluded=[*state.authors, submitter],
    )
    escalations.add(session, request)


def report_return(session: Session, state: BulletinState, returner: str, now: datetime) -> None:
    event_id = str(uuid.uuid4())
    for author in state.authors:
        if author != returner:
            notice = messages.Notice(event_id, BULLETIN_RETURNED, author, now, state.id)
            messages.add_notification(session, notice, DEFAULT_CHANNELS)
