"""The table for duplicate detection: answers that count only once. It has a row for each case of an item that names
such answers, with keyed hashes of them and nothing else."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.rules.workflow.renewal import Term
from services.cases.rules.workflow.states import OPEN

MAX_UNDECIDED: Final = 30
"""For each hash, because staff see only the newest few. A limit on decided cases could hide a grant."""

_OPEN: Final = ", ".join(f"'{status}'" for status in OPEN)
_CANDIDATES: Final = f"""
    SELECT number FROM unnest(CAST(:hashes AS text[])) AS hash, LATERAL (
        WITH matches AS MATERIALIZED (
            SELECT number, (
                SELECT status IN ({_OPEN}) AND reopened_at IS NULL FROM cases WHERE number = counted.number
            ) AS is_undecided
            FROM counted_answers counted WHERE hashes @> ARRAY[hash]
        )
        SELECT number FROM matches WHERE NOT is_undecided
        UNION ALL (SELECT number FROM matches WHERE is_undecided ORDER BY number COLLATE "C" DESC LIMIT {MAX_UNDECIDED})
    ) AS chosen
"""  # noqa: S608 - the names are our own
# a case is current while it is open, and after its approval as long as the result is valid; cases that other systems
# have decided have no result here. Without the array, the planner would expect thousands of matches and scan all cases.
_FIND: Final = Prepared(
    "repeats",
    f"""
    SELECT c.number, near.hashes, state.is_current, state.was_approved,
        r.paper, c.item, c.item_version, c.region, r.issued_on, r.valid_until, c.joint
    FROM counted_answers near
    JOIN cases c ON c.number = near.number
    LEFT JOIN results r ON r.number = c.number AND r.status = 'valid'
    CROSS JOIN LATERAL (
        SELECT (c.status IN ({_OPEN}) OR c.decision = 'approved' AND (
            r.valid_until >= CAST(:today AS date) OR r.valid_until IS NULL
            AND (r.number IS NOT NULL OR NOT EXISTS (SELECT FROM results WHERE number = c.number))
        )) IS TRUE AS is_current,
        EXISTS (SELECT FROM case_history WHERE number = c.number AND event = 'case.approved') AS was_approved
        OFFSET 0
    ) AS state
    WHERE near.number = ANY (ARRAY({_CANDIDATES}))
        AND c.number <> ALL (CAST(:but AS text[])) AND (c.joint IS NULL OR c.joint <> ALL (CAST(:joint AS text[])))
        AND (c.idempotency_key IS NULL OR c.idempotency_key <> ALL (CAST(:but AS text[])))
        AND NOT EXISTS (
            SELECT FROM joint_cases WHERE number = c.joint AND idempotency_key = ANY (CAST(:but AS text[]))
        )
        AND (state.is_current OR state.was_approved)
    ORDER BY c.number DESC
    """,  # noqa: S608 - the names are our own
)
_COUNTED: Final = text("SELECT number FROM counted_answers WHERE number = ANY (:numbers) AND hashes <> '{}'")


@dataclass(frozen=True, slots=True)
class Duplicate:
    """A case that has some of the `hashes`. It `is_current` while it is open or has a valid result."""

    number: str
    joint: str | None
    hashes: frozenset[str]
    is_current: bool
    was_approved: bool
    term: Term


def find(
    session: Session,
    hashes: Collection[str],
    *,
    today: date,
    but: Sequence[str] = (),
    joint: Sequence[str] = (),
) -> list[Duplicate]:
    """List the cases that have one of these hashes, and that are open or were ever approved, the newest first.
    Of the undecided ones, each hash finds at most `MAX_UNDECIDED`.

    Cases in `but` are left out, by their numbers or by the drafts that they were filed from. So are parts of the joint
    cases in `joint`.
    """
    values = {"hashes": list(hashes), "but": list(but), "joint": list(joint), "today": today}
    return [_read_duplicate(row) for row in sliced(_FIND.execute(session, values))]


def select_counted(session: Session, numbers: Collection[str]) -> set[str]:
    """Return those of these cases that have any answers which count only once."""
    return set(session.execute(_COUNTED, {"numbers": list(numbers)}).scalars())


def _read_duplicate(row: Any) -> Duplicate:
    term = Term(row.paper, row.item, row.item_version, row.region, row.issued_on, row.valid_until)
    return Duplicate(row.number, row.joint, frozenset(row.hashes), row.is_current, row.was_approved, term)
