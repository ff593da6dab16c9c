"""Exports lists for officers and operators. The gateway streams the pages, up to a limit of rows.

The rows have no personal data, not even the pseudonymous account, because nobody controls who opens a file later.

The last row of a file is determined before the first byte is sent, because a response header has the URL of the next
file.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any, Final

from chassis.util.pagination import decode, encode, page
from chassis.util.timestamps import time_view
from onehall.contracts.errors import NotPermitted
from services.cases.core.handling import assignable_officers
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.lists import filters, queries, store
from services.cases.lists.decision_times import times_of_decisions
from services.cases.lists.filters import LIMIT, Filters
from services.cases.lists.store import Scope
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

OPERATOR: Final = "operator"
PAGE_SIZE: Final = 500
MAX_ROWS: Final = 50_000
"""The largest number of rows in one exported file, which spreadsheets can still open. The next file continues after
it."""

COLUMNS: Final = (
    *("number", "item", "department", "handled_by", "region", "kind", "channel", "status", "decision"),
    *("submitted_at", "updated_at", "answer_by"),
)


def list_rows(
    tx: Transaction, asked: Mapping[str, Any] | None, cursor: str | None, end: str | None = None
) -> dict[str, Any]:
    """Return up to `PAGE_SIZE` rows of a list as `{"items", "next"}`, but none after the cursor `end`.

    Raise `NotPermitted` if the reader may not export the list, or `InvalidInput`.
    """
    list_filters, scope = _filters_and_scope(tx, asked)
    found = queries.find(tx, scope, list_filters, with_notes=roles.is_staff(tx.actor))
    rows = store.list_cases(tx.session, scope, list_filters, found, _after(list_filters, cursor), PAGE_SIZE + 1)
    if end is not None:
        # compare with `end` itself, because cases may have changed since it was read, and the next file begins exactly
        # there
        last = _order(list_filters, _after(list_filters, end) or "")
        rows = [case for case in rows if _order(list_filters, store.key_of(list_filters, case)) <= last]
    decided = times_of_decisions(tx.session, rows[:PAGE_SIZE])
    return page(
        rows,
        PAGE_SIZE,
        key=lambda case: store.key_of(list_filters, case),
        view=lambda case: _row(tx, case, decided.get(case.number)),
    )


def get_end(tx: Transaction, asked: Mapping[str, Any] | None, cursor: str | None) -> dict[str, Any]:
    """Return `{"next"}`: the cursor where the file that begins at `cursor` ends, or None if the list ends with this
    file.

    Raise `NotPermitted` if the reader may not export the list, or `InvalidInput`.
    """
    list_filters, scope = _filters_and_scope(tx, asked)
    found = queries.find(tx, scope, list_filters, with_notes=roles.is_staff(tx.actor))
    # read the last row of this file and one more row, if there is one
    last = store.list_keys(tx.session, scope, list_filters, found, _after(list_filters, cursor), 2, skip=MAX_ROWS - 1)
    return {"next": encode(last[0]) if len(last) == 2 else None}


def count_rows(tx: Transaction, asked: Mapping[str, Any] | None, cursor: str | None) -> int:
    """Return how many rows the file has that begins at `cursor`."""
    list_filters, scope = _filters_and_scope(tx, asked)
    found = queries.find(tx, scope, list_filters, with_notes=roles.is_staff(tx.actor))
    return store.count_keys(tx.session, scope, list_filters, found, _after(list_filters, cursor), MAX_ROWS)


def _filters_and_scope(tx: Transaction, params: Mapping[str, Any] | None) -> tuple[Filters, Scope]:
    list_filters = filters.read(params)
    if tx.actor.act is not None or tx.actor.mandate is not None:
        raise NotPermitted("export_cases")
    if tx.actor.has_role(states.OFFICER) and tx.actor.department:
        assignable_officers.remember(tx)
        return list_filters, queries.scope_of(tx.actor, list_filters)
    if tx.actor.has_role(OPERATOR):
        queries.require_order(list_filters, {})
        return list_filters, Scope({}, tx.actor)
    raise NotPermitted("export_cases")


def _after(list_filters: Filters, cursor: str | None) -> str | None:
    return decode(cursor, queries.is_date_and_number if list_filters.sort == LIMIT else is_case_number)


def _order(list_filters: Filters, key: str) -> tuple[int, str]:
    """Return a value by which the positions of cases (`key`) are sorted in the order of the list."""
    if list_filters.sort != LIMIT:
        return -int(key or "0"), ""
    day, _, number = key.partition(" ")
    return 0, f"{day or '9999-99-99'} {number}"


def _row(tx: Transaction, case: Case, decided_at: datetime | None) -> dict[str, Any]:
    view = case_view(tx, case)
    due = view["due"]
    row = (
        {name: view[name] for name in COLUMNS}
        | {"item_name": view["item_name"], "decided_at": decided_at and time_view(decided_at)}
        | {"due": due["state"], "due_on": due["on"], "statutory_due_on": due["statutory_on"]}
    )
    if "outcome" in view:
        row["outcome"] = view["outcome"]
    if case.collection:
        row["collection"] = case.collection
    return row
