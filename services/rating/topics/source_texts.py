"""Reads the ratings and messages behind a group, for officers who may read each of them anyway."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.working_days import day_of
from onehall.contracts.authorization import Target
from onehall.contracts.regions import is_competent
from services.rating import access_log
from services.rating.domain import may_see
from services.rating.feedback_tickets.domain import parties_of
from services.rating.feedback_tickets.store import load_all
from services.rating.messages.domain import is_withheld
from services.rating.messages.store import load_with_beginnings
from services.rating.topics.grouping import MESSAGES
from services.rating.townships import find_township
from services.rating.transaction import Transaction

_RATINGS: Final = text(
    """
    SELECT number AS id, number, department, region, applicant, item, score, reasons, rated_at,
        CAST(NULL AS date) AS month, township, CAST(NULL AS integer) AS encounter, encrypted_comment
    FROM ratings WHERE number = ANY (:ids) AND score IS NOT NULL
    UNION ALL
    SELECT number || '-' || encounter, number, department, region, applicant, item, score, reasons, rated_at,
        NULL, township, encounter, encrypted_comment
    FROM encounter_ratings JOIN encounters USING (number)
    WHERE encounter = encounters.sequence AND number = ANY (:numbers) AND number || '-' || encounter = ANY (:ids)
    UNION ALL
    SELECT id, NULL, department, region, NULL, item, score, reasons, NULL, month, NULL, NULL,
        encrypted_comment
    FROM anonymous_ratings WHERE id = ANY (:ids)
    """
)


def read(tx: Transaction, about: str, ids: Sequence[str]) -> list[dict[str, Any]]:
    """Return these ratings or messages in this order, without those that the actor may not read. Those that people gave
    under their name are reported to the access log."""
    found = _read_messages(tx, ids) if about == MESSAGES else _read_ratings(tx, ids)
    return [found[each] for each in ids if each in found]


def _read_ratings(tx: Transaction, ids: Sequence[str]) -> dict[str, dict[str, Any]]:
    numbers = [each.rpartition("-")[0] for each in ids]
    rows = [
        row
        for row in tx.session.execute(_RATINGS, {"ids": list(ids), "numbers": numbers})
        if is_competent(tx.actor, row.department, row.region, row.item, find_township(row.region, row.township))
        and (row.applicant is None or may_see(tx.actor, row.department, row.region, Target(row.applicant, row.item)))
    ]
    access_log.log_ratings_access(tx, [(row.number, row.applicant) for row in rows if row.applicant is not None])
    return {
        row.id: {
            "id": row.id,
            "case": row.number,
            "item": row.item,
            "score": row.score,
            "reasons": list(row.reasons),
            "text": tx.texts.read_comment(row),
            # the day of an anonymous rating is not known
            "day": day_of(row.rated_at).isoformat() if row.rated_at else None,
            "month": f"{row.month or day_of(row.rated_at):%Y-%m}",
        }
        for row in rows
    }


def _read_messages(tx: Transaction, ids: Sequence[str]) -> dict[str, dict[str, Any]]:
    tickets = [ticket for ticket in load_all(tx.session, ids) if parties_of(tx.actor, ticket)]
    messages = load_with_beginnings(tx, [ticket.id for ticket in tickets], length=None)
    readable = []
    texts = {}
    for ticket in tickets:
        message, texts[ticket.id] = messages[ticket.id]
        if not is_withheld(tx.actor, ticket, message):
            readable.append(ticket)
    access_log.log_messages_access(tx, readable)
    return {
        ticket.id: {
            "id": ticket.id,
            "kind": ticket.topic,
            "text": texts[ticket.id],
            "day": day_of(ticket.created_at).isoformat(),
            "month": f"{day_of(ticket.created_at):%Y-%m}",
        }
        for ticket in readable
    }
