"""Has supervisors erase the copies in their department's own systems, unless the systems learn of it themselves."""

from __future__ import annotations

import uuid
from typing import Final

from sqlalchemy import text

from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import ContentErased, WorkCopiesRemain
from onehall.contracts.filters import matches
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_PATTERNS: Final = text("SELECT patterns FROM subscriptions WHERE owner = :department AND ended_at IS NULL")


def notify_supervisors(tx: Transaction, case: Case, *, has_event: bool) -> None:
    """An erasure of something internal has no event, because applicants and partners must not learn of it."""
    current = case.handed_over(tx.places.successors)
    for department in sorted({current.department, current.handled_by}):
        if has_event and _does_every_system_listen(tx, case, department):
            continue
        notice = WorkCopiesRemain(str(uuid.uuid4()), case.number, case.item, department, case.region)
        outbox.add(tx.session, notice, sequence=1, actor=SYSTEM)


def _does_every_system_listen(tx: Transaction, case: Case, department: str) -> bool:
    """A department without a subscription may have a system all the same, which polls the API."""
    routing_key = ".".join((ContentErased.type, department, case.region, case.kind, case.item))
    subscriptions = tx.session.scalars(_PATTERNS, {"department": department}).all()
    return bool(subscriptions) and all(matches(patterns, routing_key) for patterns in subscriptions)
