"""Aggregates the fairness statistics from the decisions that the outbox has published. A case counts once, as it was
first decided.

No row belongs to a case, and none is read when somebody files or decides. If a setting switches these statistics off,
the sums are deleted.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import asdict
from datetime import date
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.domain.working_days import day_of
from onehall.contracts.actors import is_company
from onehall.contracts.errors import NotFound
from onehall.contracts.events import CaseApproved, CaseRefused
from services.cases.catalogue import handovers
from services.cases.core.forms import loader as form_loader
from services.cases.core.transaction import Transaction
from services.cases.reports.fairness.domain import Sums, groups_of
from services.cases.rules.workflow import states

BATCH_SIZE: Final = 1_000
_DECISIONS: Final = (CaseApproved.type, CaseRefused.type)

# the process that counts locks the row, and the other replicas skip their turn
_LOCK = text("SELECT position FROM fairness_counted FOR UPDATE SKIP LOCKED")
_END = text(
    "SELECT max(position) FROM (SELECT position FROM outbox WHERE position > :begin ORDER BY position LIMIT :most) AS b"
)
_MOVE = text("UPDATE fairness_counted SET position = :end")
_DECIDED = text(
    f"""
    WITH decided AS (
        SELECT subject AS number, sequence, created_at AS at,
            split_part(routing_key, '.', 1) || '.' || split_part(routing_key, '.', 2) AS event,
            split_part(routing_key, '.', 3) AS department, split_part(routing_key, '.', 4) AS region
        FROM outbox WHERE position > :begin AND position <= :end
    )
    SELECT decided.*, item, item_version, channel, submitted_at, applicant, {form_loader.of_case()} AS form, EXISTS (
        SELECT FROM case_history former WHERE former.number = decided.number AND former.sequence < decided.sequence
            AND former.event = 'case.correction-requested'
    ) AS is_corrected, (
        SELECT responsible FROM case_history AS entry
        WHERE entry.number = decided.number AND entry.sequence = decided.sequence
    ) AS responsible
    FROM decided JOIN cases USING (number)
    WHERE event = ANY (CAST(:decisions AS text[])) AND NOT EXISTS (
        SELECT FROM case_history former WHERE former.number = decided.number AND former.sequence < decided.sequence
            AND former.event = ANY (CAST(:decisions AS text[]))
    )
    """  # noqa: S608
)
_KEY: Final = "department, month, region, item, trait, value"
_SUMS: Final = tuple(Sums.__slots__)
_ADD = text(
    f"""
    INSERT INTO fairness_figures AS known ({_KEY}, {", ".join(_SUMS)})
    SELECT {_KEY}, {", ".join(_SUMS)}
    FROM jsonb_populate_recordset(CAST(NULL AS fairness_figures), CAST(:rows AS jsonb))
    ON CONFLICT ({_KEY}) DO UPDATE SET {", ".join(f"{name} = known.{name} + excluded.{name}" for name in _SUMS)}
    """  # noqa: S608 - the names are our own
)
_FORGET = (text("DELETE FROM fairness_figures"), text("UPDATE fairness_counted SET position = 0 WHERE position > 0"))
_LOAD: Final = f"""
    SELECT item, trait, value, {", ".join(f"CAST(sum({name}) AS bigint) AS {name}" for name in _SUMS)}
    FROM fairness_figures WHERE month BETWEEN :since AND :until AND month < :present{{of}} GROUP BY item, trait, value
"""  # noqa: S608 - the names are our own
_OF: Final = {
    "department": " AND department = :department",
    "item": " AND item = :item",
    "area": " AND starts_with(region, :area)",
}


def count_batch(tx: Transaction) -> bool:
    """Count the next decisions in the history. Return whether there may be more."""
    begin = tx.session.execute(_LOCK).scalar_one_or_none()
    end = None if begin is None else tx.session.execute(_END, {"begin": begin, "most": BATCH_SIZE}).scalar_one()
    if end is None:
        return False
    sums: dict[tuple[Any, ...], Sums] = defaultdict(Sums)
    history = handovers.load_history(tx.session)
    for row in tx.session.execute(_DECIDED, {"begin": begin, "end": end, "decisions": list(_DECISIONS)}):
        day = day_of(row.at)
        department = row.responsible or history.responsible(row.department, row.region, row.item, row.at)
        for trait, value in _groups_of(tx, row):
            sums[department, day.replace(day=1), row.region, row.item, trait, value] += _sums_of(row, day)
    if sums:
        names = _KEY.split(", ")
        rows = [dict(zip(names, key, strict=True)) | asdict(each) for key, each in sums.items()]
        tx.session.execute(_ADD, {"rows": json.dumps(rows, default=date.isoformat)})
    tx.session.execute(_MOVE, {"end": end})
    return True


def forget(session: Session) -> None:
    """Delete the sums. If they are switched on again later, all decisions are counted again."""
    for statement in _FORGET:
        session.execute(statement)


def load(session: Session, values: Mapping[str, Any], present: date) -> list[tuple[str, str, str, Sums]]:
    """Return the sums of each item and group of people, as rows of (item, trait, value, sums).

    `values` limit the period, the department, the item and the area, as for `statistics.store.load_events`. The
    `present` month is left out, because its sums change with each decision.
    """
    conditions = "".join(condition for name, condition in _OF.items() if values[name] is not None)
    rows = session.execute(text(_LOAD.format(of=conditions)), {**values, "present": present})
    return [(row.item, row.trait, row.value, Sums(*row[3:])) for row in rows]


def _groups_of(tx: Transaction, row: Row[Any]) -> list[tuple[str, str]]:
    if is_company(row.applicant):
        # the personal answers are those of a handler
        return []
    try:
        item = tx.item(row.item, row.item_version)
    except NotFound:
        # one case whose item is unknown must not stop the counting
        return []
    answers = form_loader.read_or_none(tx.ciphers.forms, row.form)
    return [] if answers is None else list(groups_of(item.description["form"], answers, day_of(row.submitted_at)))


def _sums_of(row: Row[Any], day: date) -> Sums:
    return Sums(
        decided=1,
        corrected=int(row.is_corrected),
        refused=int(row.event == CaseRefused.type),
        at_counter=int(row.channel == states.COUNTER),
        days=(day - day_of(row.submitted_at)).days,
    )
