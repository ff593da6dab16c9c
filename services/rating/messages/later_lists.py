"""The lists in which staff find a message after its answer. They have no deadline, so the newest come first."""

from __future__ import annotations

from datetime import datetime
from typing import Final

from sqlalchemy import TextClause, text

from chassis.domain.region_filter import township_or_area
from services.rating.feedback_tickets.domain import Ticket
from services.rating.feedback_tickets.queries import require_department
from services.rating.feedback_tickets.store import select_of_department
from services.rating.messages.domain import MAX_BAD_SCORE
from services.rating.transaction import Transaction

_TO_PUBLISH: Final = """
    (status = 'answered' OR outcome IN ('solved', 'unsolved', 'silence'))
    AND id IN (SELECT id FROM messages WHERE publication = 'wished')
"""
_DISSATISFIED: Final = """
    closed_at IS NOT NULL
    AND (outcome = 'unsolved' OR (SELECT score FROM messages WHERE messages.id = matters.id) <= :max_bad_score)
"""


def _build_query(condition: str, time: str) -> TextClause:
    after = f"(CAST(:at AS timestamptz) IS NULL OR ({time}, id) < (:at, :after))"
    selected = select_of_department(f"kind = 'message' AND {condition} AND {after}")
    return text(f"{selected} ORDER BY {time} DESC, id DESC LIMIT :limit")


_QUERIES: Final = {
    "to-publish": _build_query(_TO_PUBLISH, "coalesce(closed_at, changed_at)"),
    "dissatisfied": _build_query(_DISSATISFIED, "closed_at"),
    "closed": _build_query("closed_at IS NOT NULL", "closed_at"),
}
NAMES: Final = tuple(_QUERIES)


def list_tickets(tx: Transaction, name: str, after: tuple[datetime, str] | None, limit: int) -> list[Ticket]:
    at, last = after or (None, None)
    values = require_department(tx.actor).values() | {
        "area": township_or_area(tx.actor),
        "represents": list(tx.actor.represents),
        "max_bad_score": MAX_BAD_SCORE,
        "at": at,
        "after": last,
        "limit": limit,
    }
    return [Ticket(*row) for row in tx.session.execute(_QUERIES[name], values)]


def format_position(ticket: Ticket) -> str:
    return f"{(ticket.closed_at or ticket.changed_at).isoformat()} {ticket.id}"
