"""The tables `external_cases` and `removed_external_cases`.

A removed case leaves its key and its number, which name nobody. So a late or repeated report cannot bring it back.
Closing an account leaves the same, so the site cannot tell a closed account from a removed case.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import asdict
from datetime import date, datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.external_sites import ExternalSite
from services.cases.core.authorization_sql import Scope, joint_in_scope
from services.cases.core.external_cases.domain import Content, ExternalCase, Progress, Step
from services.cases.core.transaction import Transaction

type ListedRow = Mapping[str, Any]
"""The columns of a case that lists need, with times as text."""


def select_listed(limit: str, condition: str = "true") -> str:
    """Return the query for a list of `ListedRow`, the last changed first. It needs `Scope.values`."""
    # Like a joint case, an external case is covered by its own item and number only.
    # The planner expects a few cases for each applicant, and would sort all of a thousand. A limit that it cannot know
    # makes it read the index in order. That limit is null, because the mandate's filter comes after it.
    return f"""
        SELECT number, item, site, status, decision,
            to_json(submitted_at) AS submitted_at, to_json(changed_at) AS updated_at
        FROM (
            SELECT * FROM external_cases WHERE applicant = :applicant AND {condition}
            ORDER BY changed_at DESC, number DESC LIMIT (SELECT CAST(NULL AS bigint))
        ) AS own
        WHERE {joint_in_scope("own")}
        ORDER BY changed_at DESC, number DESC LIMIT {limit}
    """  # noqa: S608


_IS_BEFORE: Final = "(changed_at, number) < (coalesce(CAST(:before_at AS timestamptz), 'infinity'), :before_number)"
_PAGE: Final = text(select_listed(":limit", _IS_BEFORE))
_OWN: Final = text(
    "SELECT * FROM external_cases WHERE applicant = :applicant AND (CAST(:before AS text) IS NULL OR number < :before)"
    " ORDER BY number DESC LIMIT :limit"
)
_LOCK_KEY: Final = text("SELECT pg_advisory_xact_lock(:lock)")
_LOCK_BY_KEY: Final = text("SELECT * FROM external_cases WHERE key = :key FOR UPDATE")
_LOCK: Final = text("SELECT * FROM external_cases WHERE number = :number FOR UPDATE")
_LOAD: Final = text("SELECT * FROM external_cases WHERE number = :number")
_NEXT_NUMBER: Final = text("SELECT next_case_number(:day)")
_SAVE: Final = text(
    """
    INSERT INTO external_cases (
        number, key, client, applicant, sub_hash, item, site, department, region, kind, version, status,
        decision, steps, is_notified, is_rated, submitted_at, changed_at, closed_at, has_rectification, sequence,
        content
    ) VALUES (
        :number, :key, :client, :applicant, :sub_hash, :item, CAST(:site AS jsonb), :department, :region, :kind,
        :version, :status, :decision, CAST(:steps AS jsonb), :is_notified, :is_rated, :submitted_at, :changed_at,
        :closed_at, false, :sequence, :content
    )
    ON CONFLICT (number) DO UPDATE SET
        site = excluded.site, version = excluded.version, status = excluded.status,
        decision = excluded.decision, steps = excluded.steps, is_notified = excluded.is_notified,
        is_rated = excluded.is_rated, submitted_at = excluded.submitted_at, changed_at = excluded.changed_at,
        closed_at = excluded.closed_at, sequence = excluded.sequence, content = excluded.content
    """
)
_REMOVE: Final = """
    WITH removed AS (DELETE FROM external_cases WHERE {} RETURNING key, number)
    INSERT INTO removed_external_cases (key, number) SELECT key, number FROM removed
"""
_REMOVE_CASE: Final = text(_REMOVE.format("number = :number"))
_REMOVE_OF_ACCOUNT: Final = text(_REMOVE.format("applicant = :account"))
_BLOCK_KEY: Final = text("INSERT INTO removed_external_cases (key) VALUES (:key) ON CONFLICT DO NOTHING")
_IS_REMOVED: Final = text("SELECT EXISTS (SELECT FROM removed_external_cases WHERE key = :key)")
_IS_EXTERNAL: Final = text(
    "SELECT EXISTS (SELECT FROM external_cases WHERE number = :number)"
    " OR EXISTS (SELECT FROM removed_external_cases WHERE number = :number)"
)
_MARK_RECTIFIED: Final = text("UPDATE external_cases SET has_rectification = true WHERE number = :number")
_SAVE_REVIEWER: Final = text("UPDATE external_cases SET reviewer = :reviewer WHERE number = :number")
_MERGE: Final = text(
    "UPDATE external_cases SET applicant = :account WHERE applicant = :previous RETURNING number, item"
)


def lock_by_key(tx: Transaction, key: bytes) -> ExternalCase | None:
    """Return the locked case. The key is locked, too, so that two first reports wait for each other."""
    tx.session.execute(_LOCK_KEY, {"lock": int.from_bytes(key[:8], signed=True)})
    row = tx.session.execute(_LOCK_BY_KEY, {"key": key}).one_or_none()
    return _read_case(tx, row) if row else None


def lock(tx: Transaction, number: str) -> ExternalCase | None:
    row = tx.session.execute(_LOCK, {"number": number}).one_or_none()
    return _read_case(tx, row) if row else None


def load(tx: Transaction, number: str) -> ExternalCase | None:
    row = tx.session.execute(_LOAD, {"number": number}).one_or_none()
    return _read_case(tx, row) if row else None


def list_page(session: Session, scope: Scope, before: tuple[datetime, str] | None, limit: int) -> list[ListedRow]:
    before_at, before_number = before or (None, "")
    values = scope.values | {"before_at": before_at, "before_number": before_number, "limit": limit}
    return [dict(row._mapping) for row in session.execute(_PAGE, values)]


def list_own(tx: Transaction, before: str | None, limit: int) -> list[ExternalCase]:
    rows = tx.session.execute(_OWN, {"applicant": tx.actor.subject, "before": before, "limit": limit})
    return [_read_case(tx, row) for row in rows]


def take_number(session: Session, day: date) -> str:
    return str(session.execute(_NEXT_NUMBER, {"day": day}).scalar_one())


def save(tx: Transaction, key: bytes, case: ExternalCase) -> None:
    assert case.content is not None  # noqa: S101 - every report has it
    progress = case.progress
    steps = [{"status": step.status, "at": step.at.isoformat(), "decision": step.decision} for step in progress.steps]
    content = json.dumps(asdict(case.content)).encode()
    values = {
        "number": case.number,
        "key": key,
        "client": case.client,
        "applicant": case.applicant,
        "sub_hash": case.sub_hash,
        "item": case.item,
        "site": json.dumps(asdict(case.site)),
        "department": case.department,
        "region": case.region,
        "kind": case.kind,
        "version": progress.version,
        "status": progress.last.status,
        "decision": progress.last.decision,
        "steps": json.dumps(steps),
        "is_notified": progress.is_notified,
        "is_rated": progress.is_rated,
        "submitted_at": progress.steps[0].at,
        "changed_at": progress.last.at,
        "closed_at": case.closed_at,
        "sequence": case.sequence,
        "content": tx.ciphers.external_cases.encrypt(content, case.number.encode()),
    }
    tx.session.execute(_SAVE, values)


def remove(session: Session, number: str) -> None:
    session.execute(_REMOVE_CASE, {"number": number})


def block_key(session: Session, key: bytes) -> None:
    session.execute(_BLOCK_KEY, {"key": key})


def is_removed(session: Session, key: bytes) -> bool:
    return bool(session.execute(_IS_REMOVED, {"key": key}).scalar_one())


def is_external(session: Session, number: str) -> bool:
    """Return whether the number is that of an external case, even a removed one."""
    return bool(session.execute(_IS_EXTERNAL, {"number": number}).scalar_one())


def mark_rectified(session: Session, number: str) -> None:
    """Record that the case has a rectification, so that the staff who work on it can read the case."""
    session.execute(_MARK_RECTIFIED, {"number": number})


def save_reviewer(session: Session, number: str, reviewer: str) -> None:
    session.execute(_SAVE_REVIEWER, {"number": number, "reviewer": reviewer})


def erase_account(session: Session, account: str) -> None:
    session.execute(_REMOVE_OF_ACCOUNT, {"account": account})


def merge_accounts(session: Session, previous: str, account: str) -> list[tuple[str, str]]:
    """Return the number and the item of each case that has moved."""
    return [(row.number, row.item) for row in session.execute(_MERGE, {"previous": previous, "account": account})]


def _read_case(tx: Transaction, row: Any) -> ExternalCase:
    steps = tuple(Step(step["status"], datetime.fromisoformat(step["at"]), step["decision"]) for step in row.steps)
    content = tx.ciphers.external_cases.decrypt_or_none(bytes(row.content), row.number.encode())
    return ExternalCase(
        number=row.number,
        client=row.client,
        applicant=row.applicant,
        sub_hash=bytes(row.sub_hash),
        item=row.item,
        site=ExternalSite(**row.site),
        department=row.department,
        region=row.region,
        kind=row.kind,
        progress=Progress(row.version, steps, row.is_notified, row.is_rated),
        content=Content(**json.loads(content)) if content else None,
        closed_at=row.closed_at,
        has_rectification=row.has_rectification,
        reviewer=row.reviewer,
        sequence=row.sequence,
    )
