"""Reads external cases."""

from __future__ import annotations

from chassis.domain.responses.external_cases import ExternalCaseList, ExternalCaseView
from chassis.util.pagination import cursor_after, decode_timestamp, require_limit
from onehall.contracts.access import CASE
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.core.authorization_sql import Scope
from services.cases.core.external_cases import access, store, views
from services.cases.core.external_cases.domain import ExternalCase
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles


def get_case(tx: Transaction, number: str) -> ExternalCaseView:
    view = find_case(tx, number)
    if view is None:
        raise NotFound("case", number)
    return view


def find_case(tx: Transaction, number: str) -> ExternalCaseView | None:
    case = find_visible(tx, number, CASE)
    if case is None:
        return None
    return views.describe_case(tx, case)


def find_visible(tx: Transaction, number: str, what: str) -> ExternalCase | None:
    """Return the case if the actor may read it, and log the access as `what`."""
    case = store.load(tx, number) if is_case_number(number) else None
    if case is None or not access.can_read(tx.actor, case):
        return None
    access.log_access(tx, case, what)
    return case


def list_cases(tx: Transaction, cursor: str | None, limit: int | None) -> ExternalCaseList:
    """List the cases of the actor, or of the person for whom they act. The last changed comes first."""
    size = require_limit(limit)
    rows = store.list_page(tx.session, _get_scope(tx.actor), decode_timestamp(cursor, is_case_number), size + 1)
    items = [views.describe_row(tx, row) for row in rows[:size]]
    return ExternalCaseList(items=items, next=cursor_after(rows, size, _get_position))


def _get_position(row: store.ListedRow) -> str:
    return f"{row['updated_at']} {row['number']}"


def _get_scope(actor: Actor) -> Scope:
    if not actor.subject or roles.is_api_client(actor):
        raise NotPermitted("list_external_cases")
    return Scope.of(actor)
