"""Loads and saves access disputes, citizens' reports about the access log."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import func, select, tuple_, update
from sqlalchemy.dialects.postgresql import insert as upsert

from chassis.db.database import Session
from services.identity.core.audit_log.store import list_accounts_of
from services.identity.core.audit_log.tables import entries, reports
from services.identity.core.tables import accounts

_SHOWN = (
    *(entries.c.at, entries.c.viewer, entries.c.client, entries.c.role, entries.c.department, entries.c.channel),
    *(entries.c.what, entries.c.number, entries.c.purpose, entries.c.hall, entries.c.detail),
)
_JOINED = reports.join(entries, entries.c.id == reports.c.entry)


def get_own_entry(session: Session, account: str, entry: str) -> Any | None:
    own = entries.c.account.in_(list_accounts_of(session, account))
    return session.execute(select(entries).where(entries.c.id == entry, own)).first()


def add(session: Session, row: dict[str, Any]) -> bool:
    """Save a report about an entry of the access log. Return False if the entry was reported before."""
    added = upsert(reports).values(row).on_conflict_do_nothing(index_elements=["entry"])
    return bool(session.execute(added).rowcount)


def list_of_entries(session: Session, entry_ids: Sequence[str]) -> list[Any]:
    found = select(reports).where(reports.c.entry.in_(entry_ids))
    return list(session.execute(found)) if entry_ids else []


def list_of_account(session: Session, account: str) -> list[Any]:
    """Return the reports that a citizen has made about the access log, the newest first, at most 1,000."""
    found = select(reports).where(reports.c.account == account)
    return list(session.execute(found.order_by(reports.c.reported_at.desc(), reports.c.id).limit(1_000)))


def lock(session: Session, report: str) -> Any | None:
    """Return a report with the entry of the access log that it is about. Its row stays locked until the transaction
    ends."""
    found = select(reports, *_SHOWN).select_from(_JOINED).where(reports.c.id == report)
    return session.execute(found.with_for_update(of=reports)).first()


def get(session: Session, report: str) -> Any | None:
    """Return a report with the entry of the access log that it is about, and the user name of the person who viewed the
    data. A client has no user name."""
    joined = _JOINED.outerjoin(accounts, accounts.c.subject == entries.c.viewer)
    found = select(reports, *_SHOWN, accounts.c.username.label("viewer_name")).select_from(joined)
    return session.execute(found.where(reports.c.id == report)).first()


def save_answer(session: Session, report: str, answer: bytes, auditor: str, now: datetime) -> None:
    values = {"answer": answer, "answered_at": now, "answered_by": auditor}
    session.execute(update(reports).where(reports.c.id == report).values(values))


def list_open(session: Session, after: tuple[datetime, str] | None, limit: int) -> list[Any]:
    """Return reports that have no answer yet, the oldest first. The oldest one is also the first that is due."""
    sort_key = tuple_(reports.c.reported_at, reports.c.id)
    found = select(reports, *_SHOWN).select_from(_JOINED).where(reports.c.answered_at.is_(None))
    if after is not None:
        found = found.where(sort_key > after)
    return list(session.execute(found.order_by(reports.c.reported_at, reports.c.id).limit(limit)))


def list_answered(session: Session, before: tuple[datetime, str] | None, limit: int) -> list[Any]:
    """Return reports that have an answer. The one that was answered last comes first."""
    sort_key = tuple_(reports.c.answered_at, reports.c.id)
    found = select(reports, *_SHOWN).select_from(_JOINED).where(reports.c.answered_at.is_not(None))
    if before is not None:
        found = found.where(sort_key < before)
    return list(session.execute(found.order_by(reports.c.answered_at.desc(), reports.c.id.desc()).limit(limit)))


def count_open(session: Session, now: datetime) -> tuple[int, int]:
    """Return how many reports have no answer yet, and how many of these are late."""
    late = func.count().filter(reports.c.due_at < now)
    row = session.execute(select(func.count(), late).where(reports.c.answered_at.is_(None))).one()
    return int(row[0]), int(row[1])


def move(session: Session, source: str, account: str) -> None:
    """Give the reports to the person's other account, which also shows the entries that they are about."""
    session.execute(update(reports).where(reports.c.account == source).values(account=account))
