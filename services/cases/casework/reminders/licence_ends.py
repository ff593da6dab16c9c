"""Follows today's families with what is scheduled for the end of a licence: the holder's reminder, and the warning to
staff that a renewal is about to be deemed granted.

A timer does this, so filing costs nothing, and it does not matter when something was issued or filed.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.working_days import day_of, start_of
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.item_result import GIVES_DOCUMENT
from services.cases.core import store as cases
from services.cases.core.handling import staff_notifications
from services.cases.core.renewal_period import find_renewal_period
from services.cases.core.transaction import Transaction, TransactionFactory
from services.cases.documents.results.issuance import IN_THE_MORNING, RENEWAL
from services.cases.documents.results.licences import pending_renewals
from services.cases.rules.workflow import states
from services.cases.rules.workflow.renewal import MAX_RENEWAL_DAYS, Term

WATCH: Final = "watch-renewal"
"""The name of the scheduled event that looks at an open renewal each morning."""

_BATCH: Final = 1000
_REMINDERS: Final = text(
    """
    SELECT r.number, s.due_at, r.paper, r.item, r.item_version, c.region, r.issued_on, r.valid_until
    FROM schedule s JOIN results r ON r.number = s.key AND r.status = 'valid' JOIN cases c ON c.number = r.number
    WHERE s.name = :name AND s.due_at > :morning AND s.due_at < :until AND s.key > :after
        AND r.item = ANY (CAST(:items AS text[]))
    ORDER BY r.number LIMIT :most
    """
)
_UNWATCHED: Final = text(
    """
    SELECT number FROM cases
    WHERE item = ANY (CAST(:items AS text[])) AND status = ANY (CAST(:open AS text[]))
        AND NOT EXISTS (SELECT FROM schedule WHERE name = :name AND key = cases.number)
    """
)


def advance_reminders(transaction: TransactionFactory, catalogue: Catalogue) -> None:
    """Move the reminders whose period opens earlier than was planned. A later period moves its reminder when that is
    due."""
    items = [item.code for item in catalogue.all() if item.result and item.result.effects & GIVES_DOCUMENT]
    after = "" if items else None
    while after is not None:
        with transaction() as tx:
            after = _advance_batch(replace(tx, read_catalogue=lambda: catalogue), items, after)


def _advance_batch(tx: Transaction, items: list[str], after: str) -> str | None:
    morning = _find_next_morning(tx)
    until = morning + timedelta(days=MAX_RENEWAL_DAYS + 1)
    values = {"name": RENEWAL, "morning": morning, "until": until, "after": after, "items": items, "most": _BATCH}
    rows = tx.session.execute(_REMINDERS, values).all()
    times = {}
    for number, due_at, *term in sliced(rows):
        period = find_renewal_period(tx, Term(*term))
        if period and (opens_at := start_of(period.opens_on) + IN_THE_MORNING) < due_at:
            times[number] = max(opens_at, morning)
    if times:
        job_scheduler.advance(tx.session, RENEWAL, times)
    return rows[-1].number if len(rows) == _BATCH else None


def watch_open_renewals(tx: Transaction, catalogue: Catalogue) -> None:
    items = [item.code for item in catalogue.all() if pending_renewals.has_legal_deadline(item)]
    if not items:
        return
    values = {"items": items, "open": list(states.OPEN), "name": WATCH}
    numbers = tx.session.execute(_UNWATCHED, values).scalars().all()
    job_scheduler.add_missing(tx.session, _find_next_morning(tx), WATCH, numbers)


def check_renewal(tx: Transaction, due: Due) -> None:
    """Warn once for each licence. The case is read again tomorrow, because a correction may choose another."""
    case = cases.load_case(tx.session, due.key)
    if case is None or case.status not in states.OPEN:
        return
    data = due.data
    pending = pending_renewals.find_timely(tx, case)
    is_due = pending is not None and pending_renewals.is_urgent(tx, pending) and day_of(tx.now) <= pending.last_day
    if pending and is_due and data.get("warned") != pending.line:
        staff_notifications.warn_of_deemed_renewal(tx, case)
        data = {"warned": pending.line}
    job_scheduler.at(tx.session, _find_next_morning(tx), WATCH, case.number, data)


def _find_next_morning(tx: Transaction) -> datetime:
    morning = start_of(day_of(tx.now)) + IN_THE_MORNING
    return morning if morning > tx.now else morning + timedelta(days=1)
