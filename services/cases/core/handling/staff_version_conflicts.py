"""Optimistic locking for staff: decides whether the version of a case that they have read is outdated, and reports what
has happened since."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from chassis.util.timestamps import time_view
from onehall.contracts.clock_entries import BY_CLOCK
from onehall.contracts.errors import CaseChanged
from services.cases.core import store
from services.cases.core.transaction import Transaction
from services.cases.core.views import readable
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions
from services.cases.rules.workflow.states import CITIZEN


def versions_read(tx: Transaction, case: Case, versions: Versions) -> Versions:
    """Return the versions that count as read by staff. The current version counts as read if all newer entries only
    report a deadline. The case must be locked.

    The history is read only if the case has changed. The rules for applicants are in `applicant_version_conflicts`.
    """
    read = _last_read(versions)
    if read is None or read >= case.sequence or CITIZEN in roles.roles_of(tx.actor, case):
        return versions
    since = store.list_entries_since(tx.session, case.number, read)
    return [case.sequence] if all(entry.event in BY_CLOCK for entry in since) else versions


@contextmanager
def reporting_changes(tx: Transaction, versions: Versions) -> Iterator[None]:
    """Add to `CaseChanged` what has happened since the newest of these versions."""
    try:
        yield
    except CaseChanged as conflict:
        number, version, *_ = conflict.args
        read = _last_read(versions)
        since = store.list_entries_since(tx.session, number, read) if read is not None else []
        if roles.is_partner(tx.actor):
            version = last_readable(tx, number).sequence
        raise CaseChanged(number, version, [_change_view(each) for each in readable(since, tx.actor)]) from conflict


def last_readable(tx: Transaction, number: str) -> Any:
    """Return the newest entry of a case's history that the actor may know of."""
    return readable(store.list_entries_since(tx.session, number, 0), tx.actor)[-1]


def _last_read(versions: Versions) -> int | None:
    return None if versions in (None, ANY_VERSION) or not versions else max(int(version) for version in versions)


def _change_view(entry: Any) -> dict[str, Any]:
    return {"sequence": entry.sequence, "at": time_view(entry.at), "event": entry.event, "actor": entry.actor}
