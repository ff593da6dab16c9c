"""Which of a department's services are automatic, and which could be."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text

from chassis.domain.responses.item_opening import DepartmentItem
from onehall.contracts.automatic_approval import TrackRecord
from services.cases.catalogue.automatic_approval import Automatic
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.validation.automatic_rules import (
    list_blockers,
    list_obstacles,
    list_unprovable,
    may_leave_unread,
)
from services.cases.core.transaction import Transaction
from services.cases.filing.automatic.store import list_stopped
from services.cases.item_editing.automatic.rehearsal import MAX_CASES, WAS_OVERRULED
from services.cases.item_editing.validation_errors import describe_plainly

MIN_CASES: Final = 20
MIN_UNCHANGED: Final = 0.95

_TRACK_RECORDS: Final = text(
    f"""
    SELECT code, count(*) AS ended, count(*) FILTER (WHERE NOT was_overruled) AS unchanged
    FROM unnest(CAST(:codes AS text[])) AS code CROSS JOIN LATERAL (
        SELECT {WAS_OVERRULED} AS was_overruled FROM cases
        WHERE item = code AND status IN ('closed', 'not_accepted', 'lapsed') AND NOT is_automatic
        ORDER BY number DESC LIMIT :most
    ) AS last
    GROUP BY code
    """  # noqa: S608
)


def mark_automatic(tx: Transaction, rows: Sequence[DepartmentItem]) -> None:
    automatic = [row for row in rows if row["code"] in tx.catalogue and tx.catalogue.get(row["code"]).automatic]
    if not automatic:
        return
    stopped = list_stopped(tx.session, [row["code"] for row in automatic])
    for row in automatic:
        row["automatic"] = "stopped" if row["code"] in stopped else "on"
        item = tx.catalogue.get(row["code"])
        if item.is_online and (blockers := list_blockers(item, tx.catalogue)):
            row["automatic_blockers"] = [describe_plainly(blocker) for blocker in blockers]


def mark_candidates(tx: Transaction, rows: Sequence[DepartmentItem]) -> None:
    """A record filing (备案) is suggested before it has cases, because the office only takes note of it."""
    manual = [row for row in rows if row["code"] in tx.catalogue and "automatic" not in row]
    possible = [row for row in sliced(manual) if _is_possible(tx.catalogue.get(row["code"]), tx.catalogue)]
    counted = tx.session.execute(_TRACK_RECORDS, {"codes": [row["code"] for row in possible], "most": MAX_CASES})
    records = {code: TrackRecord(ended=ended, unchanged=unchanged) for code, ended, unchanged in counted}
    for row in possible:
        record = records.get(row["code"], TrackRecord(ended=0, unchanged=0))
        is_known = record["ended"] >= MIN_CASES or _is_record_filing(tx.catalogue.get(row["code"]))
        if is_known and record["unchanged"] >= MIN_UNCHANGED * record["ended"]:
            row["automatic"] = "candidate"
            row["track_record"] = record


def _is_possible(item: ServiceItem, catalogue: Catalogue) -> bool:
    """The editor is asked for the effect while setting it up."""
    if not item.is_online or set(list_obstacles(item, Automatic())) - {"effect"}:
        return False
    unread = propose_unread(item, catalogue) if _is_record_filing(item) else []
    return all(document.code in unread for document in list_unprovable(item, catalogue) if document.is_required)


def _is_record_filing(item: ServiceItem) -> bool:
    return "备案" in item.name["zh-Hans"] and may_leave_unread(item)


def propose_unread(item: ServiceItem, catalogue: Catalogue) -> list[str]:
    if not may_leave_unread(item):
        return []
    return [document.code for document in list_unprovable(item, catalogue) if document.source == "applicant"]
