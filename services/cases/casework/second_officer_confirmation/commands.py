"""The use cases of the four-eyes principle: an officer asks a colleague to confirm an action, and the colleague does
it. Either of them can end the request."""

from __future__ import annotations

import uuid
from dataclasses import replace

from chassis.domain.text_placeholders import UNREADABLE
from onehall.contracts.errors import SIGNER, ActionNotAllowed, Fault, InvalidInput, NotPermitted
from services.cases.casework.case_actions import act_on_case
from services.cases.core import locking_and_history
from services.cases.core.handling.staff_version_conflicts import reporting_changes, versions_read
from services.cases.core.second_officer import store
from services.cases.core.second_officer.domain import ACTIONS, REOPEN, REVOKE, UNTRUE, Request
from services.cases.core.second_officer.requirement import needs_second_officer
from services.cases.core.signing.confirmation import can_confirm
from services.cases.core.signing.notifications import ask_to_confirm
from services.cases.core.signing.people import list_able
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.transaction import Transaction
from services.cases.documents.declarations import verification
from services.cases.documents.results import commands as results
from services.cases.documents.results.domain import ERROR
from services.cases.rules import validation
from services.cases.rules.workflow import actions, roles, states
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions, require_version

ASK = "ask_second_officer"
CONFIRM = "confirm_taking_back"
END = "end_taking_back"


def ask(
    tx: Transaction, number: str, act: object, *, reason: object = None, note: object = None, versions: Versions = None
) -> str:
    """Ask a colleague to confirm the action, and return the id of the request. It replaces the officer's earlier one.

    The same errors are raised as for the action itself, so that a colleague never confirms something that is not
    possible. `ActionNotAllowed` is also raised if the actor may do it alone, or if a colleague has asked for something
    already.
    """
    if act not in ACTIONS:
        raise InvalidInput([Fault(pointer="/act", rule="enum", value=list(ACTIONS))])
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), str(number)[:64])
    roles.require_visible(tx.actor, case)
    with reporting_changes(tx, versions):
        note_text = _require_possible(tx, case, str(act), reason, note, versions_read(tx, case, versions))
    if not needs_second_officer(tx, case, str(act), is_mistake=reason in (None, ERROR)):
        raise ActionNotAllowed(ASK, case.status)
    waiting = store.load_waiting(tx, number)
    if waiting is not None and waiting.asked_by != tx.actor.hand:
        raise ActionNotAllowed(ASK, case.status)
    store.end(tx.session, number, tx.actor.hand, tx.now)
    code = str(reason) if act == REVOKE else None
    request = Request(str(uuid.uuid4()), case.number, str(act), code, note_text, tx.actor.hand, tx.now)
    store.add(tx, case, request)
    signers = [account for account in find_requirement(tx, case).signers if account != tx.actor.subject]
    ask_to_confirm(tx, case, list_able(tx, case, signers))
    return request.id


def _require_possible(tx: Transaction, case: Case, act: str, reason: object, note: object, versions: Versions) -> str:
    """Check everything that the action needs besides a second officer, and return the note for the applicant."""
    if act == REVOKE:
        return results.require_revocable(tx, case.number, reason, note)[2]
    if act == UNTRUE:
        return verification.require_to_check(tx, case.number, UNTRUE, note)[1] or ""
    note_text = validation.require_text(note, "/note", validation.MAX_NOTE)
    procedure = tx.item(case.item, case.item_version).procedure
    actions.act(case, tx.actor, REOPEN, at=tx.now, note=note_text, versions=versions, procedure=procedure)
    return note_text or ""


def confirm(tx: Transaction, number: str, request_id: object, versions: Versions = None) -> None:
    """Do what a colleague has asked for. The applicant reads the colleague's reason.

    `versions` are those of the case that the officer has read. Only another officer of the department that decides may
    confirm, and under a signing rule only a signer. Raise `NotFound`, `NotPermitted`, `CaseChanged`, or
    `ActionNotAllowed` if this request is no longer open.
    """
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), str(number)[:64])
    roles.require_visible(tx.actor, case)
    if not roles.is_competent(tx.actor, case):
        raise NotPermitted(CONFIRM)
    request = _require_waiting(tx, case, request_id, CONFIRM)
    if request.asked_by == tx.actor.hand:
        raise NotPermitted(CONFIRM)
    if not can_confirm(find_requirement(tx, case), tx.actor.subject, request.asked_by):
        raise NotPermitted(CONFIRM, SIGNER)
    if request.note == UNREADABLE:
        # the applicant is owed the reason, so the colleague has to ask again
        raise ActionNotAllowed(CONFIRM, case.status)
    if versions is not None:
        with reporting_changes(tx, versions):
            require_version(case, REOPEN, versions_read(tx, case, versions))
    store.confirm(tx.session, number, tx.actor.hand, tx.now)
    second = replace(tx, asked_by=request.asked_by)
    if request.act == REOPEN:
        act_on_case(second, number, REOPEN, note=request.note, versions=ANY_VERSION)
    elif request.act == REVOKE:
        results.revoke_result(second, number, request.reason, request.note)
    else:
        verification.record(second, number, UNTRUE, request.note)


def end(tx: Transaction, number: str, request_id: object) -> None:
    """Withdraw one's own request, or decline a colleague's."""
    case = locking_and_history.require_case(locking_and_history.lock(tx.session, number), str(number)[:64])
    roles.require_visible(tx.actor, case)
    request = _require_waiting(tx, case, request_id, END)
    if request.asked_by != tx.actor.hand and not roles.is_competent(tx.actor, case):
        raise NotPermitted(END)
    store.end(tx.session, number, tx.actor.hand, tx.now)


def _require_waiting(tx: Transaction, case: Case, request_id: object, action: str) -> Request:
    request = store.load_waiting(tx, case.number)
    if states.OFFICER not in roles.roles_of(tx.actor, case):
        raise NotPermitted(action)
    if request is None or request.id != request_id:
        raise ActionNotAllowed(action, case.status)
    return request
