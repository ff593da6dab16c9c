"""Undoes what a counter has entered by mistake. Nothing else changes: a certificate stays valid."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from chassis.domain.responses.cases import CaseView
from chassis.domain.text_placeholders import drop_placeholder
from chassis.domain.working_days import add_days, count_days, day_of
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, NotPermitted
from onehall.contracts.events import (
    CaseProvisionallyAccepted,
    CaseSupplied,
    CorrectionRequested,
    DeliveryUndone,
    DocumentsUndone,
)
from services.cases.casework.reminders import commands as reminders
from services.cases.casework.undo_entry.undoable import UNDO, find_undoable, last_request
from services.cases.core import store
from services.cases.core.handling import assignable_officers, deadline_timers
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.attachments import store as attachments
from services.cases.documents.notices.issuance import issue_notice
from services.cases.documents.results import store as results
from services.cases.rules.workflow import deadlines, roles, states
from services.cases.rules.workflow.action_context import Missing
from services.cases.rules.workflow.case import Case, Change


def undo_entry(tx: Transaction, number: str, sequence: int) -> CaseView:
    """Undo the entry `sequence` in the history of a case, and return the case.

    If a result was not handed over, it can be collected as before. If documents were not handed in, the applicant is
    asked for them again, with as many days as they had left. Raise `NotFound`, `NotPermitted`, or `ActionNotAllowed` if
    this is no entry that can be undone, or if something has followed from it.
    """
    case, _ = deadline_timers.lock_to_act(tx, number, None)
    roles.require_visible(tx.actor, case)
    parts = [part for part in roles.roles_of(tx.actor, case) if part in states.STAFF]
    if not parts or not roles.is_staff(tx.actor):
        raise NotPermitted(UNDO)
    assignable_officers.remember(tx)
    history = store.load_history(tx, number)
    entry = find_undoable(case, history, tx.actor)
    if entry is None or entry.sequence != sequence:
        raise ActionNotAllowed(UNDO, case.status)
    actor = tx.actor.as_staff(parts[0])
    after = _undo_delivery if case.status == states.CLOSED else _undo_documents
    undone = after(tx, case, history, entry, actor)
    reminders.plan(tx, undone, tx.item(undone.item, undone.item_version))
    deadline_timers.schedule_next(tx, undone)
    return case_view(tx, undone)


def _undo_delivery(tx: Transaction, case: Case, history: Sequence[Any], entry: Any, actor: Actor) -> Case:
    if results.is_revoked(tx.session, case.number):
        raise ActionNotAllowed(UNDO, case.status)
    return _add_history_entry(tx, replace(case, delivered_by=None), DeliveryUndone, entry, actor)


def _undo_documents(tx: Transaction, case: Case, history: Sequence[Any], entry: Any, actor: Actor) -> Case:
    request = last_request(history, entry)
    # the applicant may have uploaded some of the documents, and those have arrived
    named = request.named if request else ()
    handed_in = attachments.list_handed_in_since(tx.session, case.number, request.at) if request else ()
    missing = [replace(each, text=drop_placeholder(each.text)) for each in named if each.document not in handed_in]
    if request is None or not missing:
        raise ActionNotAllowed(UNDO, case.status)
    request_entry = next(each for each in history if each.at == request.at and each.event == request.event)
    return _ask_again(
        tx, _add_history_entry(tx, case, DocumentsUndone, entry, actor), entry, request_entry, missing, actor
    )


def _add_history_entry(
    tx: Transaction, case: Case, event: type[DeliveryUndone | DocumentsUndone], entry: Any, actor: Actor
) -> Case:
    after = replace(case, sequence=case.sequence + 1, updated_at=tx.now)
    case_event = case.event(event, entry=entry.sequence)
    store.save_change(tx, Change(after, (case_event,), actor, {"entry": entry.sequence, "undone": entry.event}))
    return after


def _ask_again(
    tx: Transaction, case: Case, entry: Any, request_entry: Any, missing: Sequence[Missing], actor: Actor
) -> Case:
    """Bring the case back to the request that the undone entry had answered."""
    until = _last_day(tx, case, entry, request_entry)
    is_provisional = entry.event == CaseSupplied.type
    moved = replace(
        case,
        status=states.PROVISIONALLY_ACCEPTED if is_provisional else states.CORRECTION_REQUESTED,
        status_before_correction=None if is_provisional else case.status,
        sequence=case.sequence + 1,
        asked_at=case.asked_at if is_provisional else tx.now,
        answer_by=until,
    )
    procedure, calendar = tx.item(case.item, case.item_version).procedure, tx.calendars.of(case.region)
    moved = replace(moved, **deadlines.followed(case, moved, procedure, calendar, tx.now))
    event = CaseProvisionallyAccepted if is_provisional else CorrectionRequested
    case_event = case.event(event, until=until.isoformat())
    details = {"until": until.isoformat(), "missing": [each.to_dict() for each in missing]}
    if labels := (request_entry.details or {}).get("labels"):
        details["labels"] = labels
    change = Change(moved, (case_event,), actor, details, case)
    note = drop_placeholder(request_entry.note)
    store.save_change(tx, change, note)
    issue_notice(tx, change, note)
    return moved


def _last_day(tx: Transaction, case: Case, entry: Any, request_entry: Any) -> date:
    """Return the applicant's last day. They thought that everything was there, so the days since the wrong entry do not
    count."""
    calendar, entered, today = tx.calendars.of(case.region), day_of(entry.at), day_of(tx.now)
    until = (request_entry.details or {}).get("until")
    left = count_days(calendar, entered, date.fromisoformat(until)) if until else tx.rules.answer_days
    return add_days(calendar, today, max(left, 1))
