"""Keeps the cases of a ward from lapsing while their guardianship rests."""

from __future__ import annotations

from datetime import date

from sqlalchemy import func, update

from chassis.db.database import Session
from onehall.contracts.events import WardCasesHeld
from services.cases.core.store import cases
from services.cases.rules.workflow.states import OPEN


def hold_cases(session: Session, event: WardCasesHeld) -> None:
    """A hold only gets shorter, so the order of the events does not matter."""
    until = func.least(cases.c.held_until, date.fromisoformat(event.until))
    session.execute(
        update(cases).where(cases.c.applicant == event.account, cases.c.status.in_(OPEN)).values(held_until=until)
    )
