"""What officers see of actions that need two of them (four-eyes principle): on the page of a case, and in their
worklist."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any, Final

from chassis.domain.responses.casework import SecondOfficerRequest, SecondOfficerView
from chassis.domain.responses.worklist import WorkRow, WorkRows
from chassis.domain.text_placeholders import UNREADABLE
from chassis.util.pagination import cursor_after, decode_timestamp, require_limit
from chassis.util.timestamps import time_view
from onehall.contracts.errors import NotPermitted
from services.cases.core.handling import assignable_officers
from services.cases.core.second_officer import store
from services.cases.core.second_officer.domain import REOPEN, UNTRUE, Request
from services.cases.core.second_officer.requirement import needs_second_officer
from services.cases.core.signing.confirmation import can_confirm
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

CONFIRMABLE_EVENTS: Final = ("case.reopened", "case.result-revoked", "case.declaration-checked")
"""The entries of the history for which a colleague may have asked."""


def requesters_of(tx: Transaction, case: Case, history: Sequence[Any]) -> dict[datetime, str]:
    """Map the times of entries in the history to the officers who had asked a colleague for these actions."""
    is_staff = states.OFFICER in roles.roles_of(tx.actor, case)
    has_any = is_staff and any(entry.event in CONFIRMABLE_EVENTS for entry in history)
    return store.list_requesters(tx.session, case.number) if has_any else {}


def waiting_of(tx: Transaction, case: Case) -> Request | None:
    """Return the open request of a closed case, for officers."""
    is_possible = case.status == states.CLOSED and states.OFFICER in roles.roles_of(tx.actor, case)
    return store.load_waiting(tx, case.number) if is_possible else None


def shared_view(
    tx: Transaction,
    case: Case,
    request: Request | None,
    names: Mapping[str, str],
    *,
    actions: Collection[str],
    may_check: bool,
) -> SecondOfficerView | None:
    """Return for which actions the reader needs a colleague, and the open request. `actions` are those that the reader
    may do alone, and `may_check` says whether they may record the check of a declaration."""
    if case.status != states.CLOSED or states.OFFICER not in roles.roles_of(tx.actor, case):
        return None
    needed = [REOPEN] if REOPEN not in actions else []
    if may_check and needs_second_officer(tx, case, UNTRUE):
        needed.append(UNTRUE)
    return SecondOfficerView(needed_for=needed, request=_request_view(tx, case, request, names) if request else None)


def list_waiting(tx: Transaction, cursor: str | None, limit: int | None) -> WorkRows:
    """List the cases of the officer's department for which somebody waits for a colleague, the oldest request first.

    Raise `NotPermitted` for anybody but officers.
    """
    if not (roles.is_staff(tx.actor) and tx.actor.has_role(states.OFFICER)) or roles.is_api_client(tx.actor):
        raise NotPermitted("list_second_officer_requests")
    size = require_limit(limit)
    rows = store.list_waiting(tx, decode_timestamp(cursor, is_case_number), size + 1)
    names = assignable_officers.names_of(tx, (request.asked_by for request, _ in rows))
    items: list[WorkRow] = []
    for request, case in rows[:size]:
        items.append({**case_view(tx, case), "request": _request_view(tx, case, request, names)})
    following = cursor_after(rows, size, lambda row: f"{row[0].asked_at.isoformat()} {row[0].number}")
    return WorkRows(items=items, next=following)


def _request_view(tx: Transaction, case: Case, request: Request, names: Mapping[str, str]) -> SecondOfficerRequest:
    is_own = request.asked_by == tx.actor.hand
    requirement = find_requirement(tx, case)
    is_colleague = not is_own and roles.is_competent(tx.actor, case)
    is_entitled = is_colleague and can_confirm(requirement, tx.actor.subject, request.asked_by)
    return {
        "id": request.id,
        "act": request.act,
        "reason": request.reason,
        "note": request.note,
        "asked_at": time_view(request.asked_at),
        "is_own": is_own,
        "asked_by": names.get(request.asked_by),
        "may_confirm": is_entitled and request.note != UNREADABLE,
        "needs_signer": requirement.needs_signature and requirement.signers != (request.asked_by,),
    }
