"""Queries about the checks of declarations. The declarations themselves are returned with the documents of a case."""

from __future__ import annotations

from datetime import date

from chassis.domain.responses.casework import DeclarationCheckView
from chassis.domain.responses.worklist import WorkRow, WorkRows
from chassis.domain.working_days import day_of
from chassis.util.pagination import cursor_after, decode, require_limit
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.declarations import store
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.roles import is_competent


def check_of(tx: Transaction, case: Case) -> DeclarationCheckView | None:
    """Return the deadline or the outcome of a case's check.

    `may_record` says whether the reader may enter the outcome.
    """
    check = store.load_check(tx.session, case.number) if case.decision == "approved" else None
    if check is None:
        return None
    return {
        "due_on": check.due_on.isoformat(),
        "outcome": check.outcome,
        "may_record": check.outcome is None and is_competent(tx.actor, case),
    }


def list_to_check(tx: Transaction, cursor: str | None, limit: int | None) -> WorkRows:
    """List approved cases of the officer's department with unchecked declarations, by their deadline."""
    size, today = require_limit(limit), day_of(tx.now)
    rows = store.list_to_check(tx.session, tx.actor, _decode_cursor(cursor), size + 1)
    items: list[WorkRow] = []
    for due_on, case in rows[:size]:
        items.append({**case_view(tx, case), "check_by": due_on.isoformat(), "is_late": due_on < today})
    return WorkRows(items=items, next=cursor_after(rows, size, lambda row: f"{row[0].isoformat()} {row[1].number}"))


def _decode_cursor(cursor: str | None) -> tuple[date, str] | None:
    key = decode(cursor, _is_key)
    return None if key is None else (date.fromisoformat(key[:10]), key[11:])


def _is_key(key: str) -> bool:
    try:
        return bool(date.fromisoformat(key[:10])) and key[10:11] == " " and is_case_number(key[11:])
    except ValueError:
        return False
