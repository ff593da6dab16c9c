"""How a clerk verified the identity of the person at the counter. The token with which the clerk acts for the person
contains this as `checks`."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import select

from chassis.db.database import Session
from onehall.contracts.actors import CHECKS
from services.identity.authentication.counter_presence.domain import AUTHORITY
from services.identity.core.assurance import CHECKED, IN_PERSON
from services.identity.core.identifiers.tables import assurance_changes


def level_at_counter(checks: Collection[str], account_level: int) -> int:
    """Return the level of assurance for a token with which a clerk acts for somebody. It is `IN_PERSON` only for people
    whom the clerk has seen."""
    return min(account_level, CHECKED) if AUTHORITY in checks else IN_PERSON


def checks_of(session: Session, subject: str, way: str) -> list[str]:
    """Return how the person at the counter was recognised now (`way`), and how their identity was checked before. The
    result has words from `CHECKS`, in the order of that list."""
    row = assurance_changes.c
    before = session.execute(select(row.method).where(row.subject == subject).distinct()).scalars()
    methods = {way, *before}
    return [word for word in CHECKS if word in methods]
