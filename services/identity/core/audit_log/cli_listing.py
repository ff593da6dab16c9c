"""Lists the audit log for auditors at the command line, with filters, in chronological order."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from sqlalchemy import select, tuple_

from chassis.db.database import Session
from chassis.util.timestamps import time_view
from onehall.contracts import access
from onehall.contracts.errors import NotFound
from services.identity.core import tables
from services.identity.core.accounts.domain import normalize_username
from services.identity.core.accounts.roles import AUDITOR
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import administrative_access
from services.identity.core.audit_log.tables import entries
from services.identity.core.transaction import Call, Transaction

BATCH_SIZE = 1_000
_COLUMNS = [column for column in entries.c if column.name != "hash"]


@dataclass(frozen=True, slots=True)
class Filters:
    """The filters for a list of the access log. Each one that is None allows everything.

    `account` and `viewer` may be user names. Only entries from `since` on and before `before` are listed.
    """

    account: str | None = None
    viewer: str | None = None
    department: str | None = None
    what: str | None = None
    since: datetime | None = None
    before: datetime | None = None


def list_entries(call: Call, filters: Filters, batch: int = BATCH_SIZE) -> Iterator[dict[str, Any]]:
    """Yield the entries of the access log that match, the oldest first. Raise `NotFound` for a name that neither an
    account nor an entry has.

    Reading the log is itself recorded there before the first entry is returned. The entries are read in batches, each
    in its own transaction, so that a slow reader keeps no transaction open.
    """
    with call.transaction() as tx:
        account = _subject(tx.session, filters.account)
        viewer = _subject(tx.session, filters.viewer)
        _record_audit(tx, account)
    after: tuple[datetime, str] | None = None
    while True:
        with call.transaction() as tx:
            rows = _load(tx.session, replace(filters, account=account, viewer=viewer), after, batch)
        yield from map(_view, rows)
        if len(rows) < batch:
            return
        after = (rows[-1].at, rows[-1].id)


def _record_audit(tx: Transaction, account: str | None) -> None:
    """Record in the access log that an auditor reads it. The entry belongs to the account whose entries are read. If
    entries of many accounts are read, it belongs to the auditor's own account."""
    whose = account or tx.actor.subject
    record_action(tx, administrative_access(tx.actor, whose, access.ACCESS_LOG, role=AUDITOR, purpose=access.AUDIT))


def _subject(session: Session, named: str | None) -> str | None:
    """Return the subject (the permanent id) of the account that the auditor named.

    `named` is its user name. It may also be a text that the log itself contains: a client's id, the login of somebody
    at the command line, or the subject of a closed account. Such a text is returned unchanged. Raise `NotFound` for any
    other.
    """
    if named is None:
        return None
    account = tables.accounts.c
    known = session.execute(
        select(account.subject).where(account.username == (normalize_username(named) or ""))
    ).scalar()
    if known is not None:
        return str(known)
    is_in = select(entries.c.id).where((entries.c.account == named) | (entries.c.viewer == named)).limit(1)
    if session.execute(is_in).first() is None:
        raise NotFound("account", named)
    return named


def _load(session: Session, filters: Filters, after: tuple[datetime, str] | None, limit: int) -> list[Any]:
    """Load the next entries of the access log after the entry `after`, at most `limit`. In `filters`, `account` and
    `viewer` must be subjects here, not user names."""
    found = select(*_COLUMNS)
    for name in ("account", "viewer", "department", "what"):
        value = getattr(filters, name)
        if value is not None:
            found = found.where(entries.c[name] == value)
    if filters.since is not None:
        found = found.where(entries.c.at >= filters.since)
    if filters.before is not None:
        found = found.where(entries.c.at < filters.before)
    if after is not None:
        found = found.where(tuple_(entries.c.at, entries.c.id) > after)
    return list(session.execute(found.order_by(entries.c.at, entries.c.id).limit(limit)))


def _view(row: Any) -> dict[str, Any]:
    values = {name: value for name, value in row._mapping.items() if value is not None}
    return values | {"at": time_view(row.at)}
