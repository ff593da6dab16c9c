"""The follow-up of anonymous ratings: asks people who have rated anonymously whether they are satisfied now, although
nobody knows who they are.

On the first night of a month, everybody who may have given such a rating gets the same notice: all people whom the
department has served or invited to rate, whether they have rated or not. Those who have rated can read the answer, and
reply to it, with the code of their rating.
"""

from __future__ import annotations

import uuid
from collections.abc import Collection
from datetime import date, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.domain.working_days import start_of
from chassis.messaging import outbox
from onehall.contracts.events import RaterAsked
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets import store
from services.rating.feedback_tickets.domain import Ticket
from services.rating.rectifications.domain import ASK_AGAIN
from services.rating.statistics.validation import before
from services.rating.transaction import Transaction

ASK: Final = "raters-asked"
BATCH_SIZE: Final = 500
"""How many people are asked in one transaction whether they are satisfied now."""

_RATED_WITHIN: Final = timedelta(days=14)
"""The time within which most people rate after they were served. So somebody who has rated in a month may have been
served in the month before."""

_WAITING = text(
    """
    SELECT id, rectifications.month FROM matters JOIN rectifications USING (id)
    WHERE kind = 'rectification' AND status = 'asked' AND is_anonymous AND due_on IS NULL AND closed_at IS NULL
    ORDER BY id FOR UPDATE
    """
)
# A rating may have been held back for months, because too few people were served. Its author is then among the last
# people who were served before that time, so these get the notice, too.
_SERVED = text(
    """
    SELECT DISTINCT applicant FROM (
        SELECT applicant, max(at) >= since AS is_late, row_number() OVER (
            PARTITION BY asked.department, region, since, max(at) >= since ORDER BY max(at) DESC, applicant
        ) AS place
        FROM (
            SELECT department, responsible, region, applicant, at, is_rated FROM encounters
            UNION ALL SELECT department, responsible, region, applicant, invited_at, true FROM ratings
        ) AS served
        JOIN unnest(CAST(:departments AS text[]), CAST(:regions AS text[]),
            CAST(:since AS timestamptz[]), CAST(:until AS timestamptz[])
        ) AS asked (department, region, since, until) USING (region)
        WHERE asked.department IN (served.department, responsible) AND at < until AND (at >= since OR NOT is_rated)
        GROUP BY asked.department, region, since, applicant
    ) AS people WHERE is_late OR place <= :smallest ORDER BY applicant
    """
)


def ask_again(tx: Transaction) -> None:
    """Ask people who have rated anonymously whether they are satisfied now. This starts the time limit for their
    replies to all ratings that departments have settled, and schedules the notices."""
    groups: set[tuple[str, str, date]] = set()
    for ticket_id, month in tx.session.execute(_WAITING).all():
        ticket = store.load(tx.session, ticket_id)
        if ticket is not None:
            tickets.begin_limit(tx, ticket, ASK_AGAIN)
            groups.update((code, ticket.region, month) for code in _list_rated(tx, ticket))
    people = _list_served(tx, groups) if groups else []
    for offset in range(0, len(people), BATCH_SIZE):
        job_scheduler.at(tx.session, tx.now, ASK, str(uuid.uuid4()), {"accounts": people[offset : offset + BATCH_SIZE]})


def emit(tx: Transaction, due: Due) -> None:
    for account in due.data["accounts"]:
        outbox.add(tx.session, RaterAsked(str(uuid.uuid4()), account), sequence=1, actor=tx.actor)


def _list_rated(tx: Transaction, ticket: Ticket) -> list[str]:
    """List the departments that may have served the author. The last ratings of a closed office are stored under its
    successor, without an item."""
    department, successors = str(ticket.department), tx.places.successors
    codes = [department] if ticket.item else successors.with_predecessors([department])
    return [code for code in codes if department in successors.list_competent(code, ticket.region)]


def _list_served(tx: Transaction, groups: Collection[tuple[str, str, date]]) -> list[str]:
    """List the accounts of everybody who may have given one of these anonymous ratings. Each of the `groups` is a
    department, a region, and the month of the rating."""
    values = {
        "departments": [department for department, _, _ in groups],
        "regions": [region for _, region, _ in groups],
        "since": [start_of(month) - _RATED_WITHIN for _, _, month in groups],
        "until": [start_of(before(month, -1)) for _, _, month in groups],
        "smallest": tx.settings.figures_smallest_count,
    }
    return list(tx.session.execute(_SERVED, values).scalars())
