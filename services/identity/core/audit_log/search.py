"""Searches the audit log with filters, for the auditors' page and for the command line."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from typing import Any

from sqlalchemy import Select, select, tuple_

from chassis.db.database import Session
from chassis.domain.responses.audit import LogEntry, LogFilters, LogPage
from chassis.util import pagination
from chassis.util.timestamps import time_view
from onehall.contracts import access, typed
from onehall.contracts.actors import STAFF_ROLES
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.identity.core import tables
from services.identity.core.accounts.domain import normalize_username
from services.identity.core.accounts.roles import AUDITOR, require_auditor
from services.identity.core.audit_log import store
from services.identity.core.audit_log.commands import record_accesses, record_action
from services.identity.core.audit_log.domain import DataAccess, administrative_access
from services.identity.core.audit_log.tables import entries
from services.identity.core.identifiers import lookup
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.domain import KINDS, normalize
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Call, Transaction

BATCH_SIZE = 1_000
MAX_CLAIMS = 10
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
    number: str | None = None


def list_entries(call: Call, filters: Filters, batch: int = BATCH_SIZE) -> Iterator[dict[str, Any]]:
    """Yield the entries of the access log that match, the oldest first. Raise `NotFound` for a name that neither an
    account nor an entry has.

    Reading the log is itself recorded there before the first entry is returned. The entries are read in batches, each
    in its own transaction, so that a slow reader keeps no transaction open.
    """
    with call.transaction() as tx:
        account = _subject(tx.session, filters.account)
        viewer = _subject(tx.session, filters.viewer)
        record_action(tx, _audit(tx, account))
    after: tuple[datetime, str] | None = None
    while True:
        with call.transaction() as tx:
            rows = _load(tx.session, replace(filters, account=account, viewer=viewer), after, batch)
        yield from map(_view, rows)
        if len(rows) < batch:
            return
        after = (rows[-1].at, rows[-1].id)


def list_page(tx: Transaction, wanted: LogFilters, cursor: str | None = None, limit: int | None = None) -> LogPage:
    """Return a page of the entries that match, the newest first, and record that the auditor has read the log. Raise
    `NotPermitted`, or `InvalidInput`, also for a name that neither an account nor an entry has."""
    require_auditor(tx.actor)
    size, before = pagination.require_limit(limit), pagination.decode_time_and_id(cursor)
    filters = _require_filters(wanted)
    accounts = _require_people(tx, "account", wanted.get("account"))
    viewers = _require_people(tx, "viewer", wanted.get("viewer"))
    found = _matching(filters)
    if accounts:
        # entries from before a merge still have the earlier accounts' ids
        merged = [earlier for account in accounts for earlier in store.list_accounts_of(tx.session, account)]
        found = found.where(entries.c.account.in_(merged))
    if viewers:
        found = found.where(entries.c.viewer.in_(viewers))
    rows = _load_newest(tx.session, found, before, size + 1)
    _record_search(tx, accounts, filters.number, rows)
    shown = rows[:size]
    following = pagination.encode_time_and_id(shown[-1].at, shown[-1].id) if len(rows) > size else None
    return LogPage(items=[_named_view(row) for row in shown], next=following)


def _record_search(tx: Transaction, accounts: list[str], number: str | None, rows: list[Any]) -> None:
    """Record the search in the log of each person whom it was about."""
    if number is not None and rows:
        # a number that found nothing is not recorded, because it may be an ID number in the wrong field
        concerned = {row.account for row in rows}
        record_accesses(tx, [replace(_audit(tx, account), number=number) for account in concerned])
    else:
        record_accesses(tx, [_audit(tx, account) for account in accounts or [tx.actor.subject]])


def record_failed_search(tx: Transaction) -> None:
    """Record that a search has found no such person, because that also tells the auditor who has no account."""
    record_action(tx, replace(_audit(tx, None), detail="searched-unknown"))


def _require_filters(wanted: LogFilters) -> Filters:
    """Return the filters that name no person."""
    for name, value in wanted.items():
        if not isinstance(value, str) or (value and not is_text(value)):
            raise _invalid(name)
    what = wanted.get("what") or None
    if what not in (None, *access.WHATS):
        raise _invalid("what")
    since, before = _require_time("since", wanted.get("since")), _require_time("before", wanted.get("before"))
    if since and before and before <= since:
        raise _invalid("before")
    return Filters(
        number=typed.case_number(wanted.get("number") or "") or None,
        department=wanted.get("department") or None,
        what=what,
        since=since,
        before=before,
    )


def _require_time(name: str, value: str | None) -> datetime | None:
    try:
        return datetime.fromisoformat(value).astimezone(UTC) if value else None
    except ValueError, OverflowError:
        raise _invalid(name) from None


def _require_people(tx: Transaction, name: str, entered: str | None) -> list[str]:
    """Return the accounts that the text of a filter means, and none for an empty one.

    A number or an address means the person who has confirmed it. If nobody has, it means those who have entered it,
    because many people apply without ever having their ID number checked.
    """
    if not entered:
        return []
    if named := lookup.list_named(tx.session, tx.keys.vault, entered):
        return [named[0].subject]
    claims = []
    for kind in KINDS:
        if value := normalize(kind, entered):
            claims += identifiers.list_claims(tx.session, tx.keys.vault, (kind, value), MAX_CLAIMS)
    if claims:
        return claims
    if _is_in_log(tx.session, entered):
        return [entered]
    raise InvalidInput([Fault(pointer=f"/{name}", rule="format", value=None)])


def _invalid(name: str) -> InvalidInput:
    return InvalidInput([Fault(pointer=f"/{name}", rule="format", value=None)])


def _audit(tx: Transaction, account: str | None) -> DataAccess:
    """Return the entry which says that an auditor reads the log. It belongs to the account whose entries are read. If
    entries of many accounts are read, it belongs to the auditor's own account."""
    whose = account or tx.actor.subject
    return administrative_access(tx.actor, whose, access.ACCESS_LOG, role=AUDITOR, purpose=access.AUDIT)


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
    if not _is_in_log(session, named):
        raise NotFound("account", named)
    return named


def _is_in_log(session: Session, named: str) -> bool:
    found = select(entries.c.id).where((entries.c.account == named) | (entries.c.viewer == named)).limit(1)
    return session.execute(found).first() is not None


def _load(session: Session, filters: Filters, after: tuple[datetime, str] | None, limit: int) -> list[Any]:
    """Load the next entries of the access log after the entry `after`, at most `limit`. In `filters`, `account` and
    `viewer` must be subjects here, not user names."""
    found = _matching(filters)
    if after is not None:
        found = found.where(tuple_(entries.c.at, entries.c.id) > after)
    return list(session.execute(found.order_by(entries.c.at, entries.c.id).limit(limit)))


def _load_newest(session: Session, matching: Select[Any], before: tuple[datetime, str] | None, limit: int) -> list[Any]:
    account = tables.accounts.c
    found = matching.add_columns(
        select(account.username).where(account.subject == entries.c.account).label("account_name"),
        select(account.username).where(account.subject == entries.c.viewer).label("viewer_name"),
    )
    if before is not None:
        found = found.where(tuple_(entries.c.at, entries.c.id) < before)
    return list(session.execute(found.order_by(entries.c.at.desc(), entries.c.id.desc()).limit(limit)))


def _matching(filters: Filters) -> Select[Any]:
    found = select(*_COLUMNS)
    for name in ("account", "viewer", "department", "what", "number"):
        value = getattr(filters, name)
        if value is not None:
            found = found.where(entries.c[name] == value)
    if filters.since is not None:
        found = found.where(entries.c.at >= filters.since)
    if filters.before is not None:
        found = found.where(entries.c.at < filters.before)
    return found


def _view(row: Any) -> dict[str, Any]:
    values = {name: value for name, value in row._mapping.items() if value is not None}
    return values | {"at": time_view(row.at)}


def _named_view(row: Any) -> LogEntry:
    # a citizen's user name may be their phone number or ID number
    is_by_staff = row.role in STAFF_ROLES
    is_about_staff = row.what == access.STAFF or (is_by_staff and row.account == row.viewer)
    return LogEntry(
        at=time_view(row.at),
        what=row.what,
        account=row.account_name if is_about_staff and row.account_name else row.account,
        viewer=row.viewer_name if is_by_staff and row.viewer_name else row.viewer,
        role=row.role,
        department=row.department,
        channel=row.channel,
        number=row.number,
        purpose=row.purpose,
        detail=row.detail,
    )
