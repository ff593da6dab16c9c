"""Lists entries of the audit log (the access log) for citizens and for auditors."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final, Literal

from chassis.util import pagination
from chassis.util.timestamps import time_view
from onehall.contracts import access, typed
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.core.accounts.roles import require_auditor
from services.identity.core.audit_log import store
from services.identity.core.audit_log.commands import DEDUPLICATION_WINDOW, record_access
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction

_AUDITOR = "auditor"

_SAME_ACCESS_COLUMNS: Final = ("viewer", "role", "client", "channel", "hall", "number", "purpose")
"""The columns that are equal in two entries of the access log that belong to the same data access."""


def list_entries(
    tx: Transaction, subject: str | None, *, number: str | None, cursor: str | None, limit: int | None
) -> dict[str, Any]:
    """Return a page of the access log, the newest entries first. Everybody may read the entries about their own data.
    An auditor may also read those about the account `subject`.

    With `number`, only entries about this case are returned. When an auditor reads the log, this is itself recorded
    there. Raise `NotPermitted` for other people's entries, and for somebody who acts for another person.
    """
    actor = tx.actor
    account = _require_reader(actor, subject)
    number = None if number is None else typed.case_number(number)
    if number is not None and not is_text(number):
        raise InvalidInput([Fault(pointer="/number", rule="format", value=None)])
    is_audit = account != actor.subject
    if is_audit:
        data_access = DataAccess.by(actor, account, access.ACCESS_LOG, role=_AUDITOR, purpose=access.AUDIT)
        record_access(tx, data_access)
    return list_page(tx, account, number, cursor, limit, is_audit=is_audit)


def list_page(
    tx: Transaction, account: str, number: str | None, cursor: str | None, limit: int | None, *, is_audit: bool = False
) -> dict[str, Any]:
    """Return a page of an account's access log. The caller has checked who may read it."""
    size, before = pagination.require_limit(limit), pagination.decode_time_and_id(cursor)
    rows = store.list_of(tx.session, account, number, before, size + 1)
    same = _same_accesses(rows[:size])
    return {
        "items": [_entry_view(row, is_audit) | {"same_look": same.get(row.id)} for row in rows[:size]],
        "next": pagination.encode_time_and_id(rows[size - 1].at, rows[size - 1].id) if len(rows) > size else None,
    }


def _same_accesses(rows: Sequence[Any]) -> dict[str, str]:
    """Map the ids of entries to a newer entry that belongs to the same data access, for example if somebody has opened
    an application, and its documents right after that. The log itself keeps each entry."""
    newest: dict[tuple[Any, ...], Any] = {}
    found = {}
    for row in rows:
        key = tuple(getattr(row, name) for name in _SAME_ACCESS_COLUMNS)
        if row.detail is None and key in newest and newest[key].at - row.at < DEDUPLICATION_WINDOW:
            found[row.id] = newest[key].id
        else:
            newest[key] = row
    return found


def _require_reader(actor: Actor, subject: str | None) -> str:
    """Return the account whose entries in the access log will be read: `subject`, or the caller's own if this is None.
    Raise `NotPermitted` if the caller may not read them."""
    own = require_self(actor, "list_access_log")
    if subject is None or subject == own:
        return own
    if not actor.has_role(_AUDITOR):
        raise NotPermitted("list_access_log")
    if not is_text(subject):
        raise InvalidInput([Fault(pointer="/subject", rule="format", value=None)])
    return subject


def require_self(actor: Actor, what: str) -> str:
    """Return the caller's account. Raise `NotPermitted` if the caller is a machine client, or a person who acts for
    somebody else."""
    is_person = bool(actor.subject) and actor.subject != actor.client
    if not is_person or actor.act is not None:
        raise NotPermitted(what)
    return actor.subject


def _entry_view(row: Any, is_audit: bool) -> dict[str, Any]:
    """Return an entry of the access log as its reader may see it. Citizens see the department and the role of the
    person who viewed their data. Only auditors see who it was."""
    shown = {
        "id": row.id,
        "at": time_view(row.at),
        "role": row.role,
        "name": row.agent_name,
        "department": row.department,
        "channel": row.channel,
        "client": row.client_name or row.client,
        "client_id": row.client,
        "what": row.what,
        "number": row.number,
        "purpose": row.purpose,
        "hall": row.hall,
        "detail": row.detail,
    }
    return shown | ({"viewer": row.viewer} if is_audit else {})


def list_staff_changes(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """Return a page of all changes to staff accounts, the newest first. Only auditors may read it.

    Each change has the user names of the changed account and of the person who changed it. If one has no user name, its
    permanent id is there instead.
    """
    return _list_changes(tx, "staff", cursor, limit)


def list_counter_accounts(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """Return a page of all accounts that clerks have opened or joined at a counter, the newest first. Only auditors may
    read it."""
    return _list_changes(tx, "account", cursor, limit)


def _list_changes(
    tx: Transaction, what: Literal["staff", "account"], cursor: str | None, limit: int | None
) -> dict[str, Any]:
    """Return a page of changes to accounts from the access log.

    That the auditor reads this list is recorded in the log, too. The entry belongs to the auditor's own account,
    because the list is about many accounts.
    """
    actor = tx.actor
    require_auditor(actor)
    size, before = pagination.require_limit(limit), pagination.decode_time_and_id(cursor)
    record_access(tx, DataAccess.by(actor, actor.subject, access.ACCESS_LOG, role=_AUDITOR, purpose=access.AUDIT))
    rows = store.list_changes(tx.session, what, before, size + 1)
    return {
        "items": [_change_view(row) for row in rows[:size]],
        "next": pagination.encode_time_and_id(rows[size - 1].at, rows[size - 1].id) if len(rows) > size else None,
    }


def _change_view(row: Any) -> dict[str, Any]:
    return {
        "at": time_view(row.at),
        "account": row.username or row.account,
        "by": row.by or row.viewer,
        "channel": row.channel,
        "hall": row.hall,
        "detail": row.detail,
    }
