"""Returns access disputes, the reports about the access log. Citizens see their own together with the log, and auditors
see all."""

from __future__ import annotations

import uuid
from datetime import datetime
from typing import Any

from chassis.util import pagination
from chassis.util.timestamps import time_view
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.identity.core.accounts.roles import require_auditor
from services.identity.core.encryption import Cipher, DecryptionError
from services.identity.core.transaction import Transaction
from services.identity.people.access_disputes import store
from services.identity.people.access_disputes.commands import record_reading
from services.identity.people.access_disputes.domain import ANSWERED, OPEN, PURPOSE, STATES


def add_reports(tx: Transaction, page: dict[str, Any]) -> dict[str, Any]:
    """Add `report` to each entry on a page of the citizen's own access log. This is what the citizen has reported about
    the entry, or None."""
    cipher = tx.keys.cipher(PURPOSE)
    rows = store.list_of_entries(tx.session, [entry["id"] for entry in page["items"]])
    found = {row.entry: _own_view(cipher, row) for row in rows}
    return page | {"items": [entry | {"report": found.get(entry["id"])} for entry in page["items"]]}


def list_own(tx: Transaction, account: str) -> list[dict[str, Any]]:
    """Return all reports that a person has made about the access log, with the answers. They are part of the file with
    which people can download their own data."""
    cipher = tx.keys.cipher(PURPOSE)
    return [_own_view(cipher, row) | {"entry": row.entry} for row in store.list_of_account(tx.session, account)]


def _own_view(cipher: Cipher, row: Any) -> dict[str, Any]:
    return _state(row) | {
        "reason": _decrypt(cipher, row.id, row.reason),
        "answer": _decrypt(cipher, row.id, row.answer),
    }


def list_reports(tx: Transaction, state: str, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """Return a page of the citizens' reports about the access log, without their texts. Reports without an answer come
    in the order in which they are due, and answered ones with the newest first.

    Raise `InvalidInput`, or `NotPermitted` unless the caller is an auditor.
    """
    require_auditor(tx.actor)
    if state not in STATES:
        raise InvalidInput([Fault(pointer="/state", rule="enum", value=list(STATES))])
    size, position = pagination.require_limit(limit), pagination.decode_time_and_id(cursor)
    load = store.list_open if state == OPEN else store.list_answered
    rows = load(tx.session, position, size + 1)
    following = None
    if len(rows) > size:
        last = rows[size - 1]
        following = pagination.encode_time_and_id(last.reported_at if state == OPEN else last.answered_at, last.id)
    return {"items": [_listed(row, tx.now) for row in rows[:size]], "next": following}


def get_report(tx: Transaction, report: str) -> dict[str, Any]:
    """Return a citizen's whole report about the access log, with the person who viewed the citizen's data. Raise
    `NotFound`, or `NotPermitted` unless the caller is an auditor.

    The citizen's access log gets an entry which says that an auditor has read the report.
    """
    require_auditor(tx.actor)
    try:
        row = store.get(tx.session, str(uuid.UUID(report)))
    except ValueError:
        row = None
    if row is None:
        raise NotFound("look-report", report)
    record_reading(tx, row.account)
    shown = _listed(row, tx.now) | _own_view(tx.keys.cipher(PURPOSE), row)
    return shown | {
        "account": row.account,
        "viewer": row.viewer,
        "viewer_name": row.viewer_name,
        "client_id": row.client,
        "channel": row.channel,
        "number": row.number,
        "purpose": row.purpose,
        "hall": row.hall,
        "detail": row.detail,
        "may_answer": row.answered_at is None and tx.actor.subject not in (row.account, row.viewer),
    }


def _listed(row: Any, now: datetime) -> dict[str, Any]:
    is_late = row.answered_at is None and now > row.due_at
    entry = {"at": time_view(row.at), "what": row.what, "role": row.role, "department": row.department}
    return _state(row) | entry | {"id": row.id, "is_late": is_late}


def _state(row: Any) -> dict[str, Any]:
    return {
        "state": OPEN if row.answered_at is None else ANSWERED,
        "reported_at": time_view(row.reported_at),
        "due_at": time_view(row.due_at),
        "answered_at": time_view(row.answered_at),
    }


def _decrypt(cipher: Cipher, report: str, encrypted: bytes | None) -> str | None:
    """Return the decrypted text of a report or an answer, or None if there is none. If it cannot be decrypted, return
    None, too, so that the rest of the page can be shown."""
    try:
        return None if encrypted is None else cipher.decrypt(bytes(encrypted), report.encode()).decode()
    except DecryptionError:
        return None
