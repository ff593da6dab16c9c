"""Decides whether an action needs a second officer (four-eyes principle). Whoever does the action has locked the
case."""

from __future__ import annotations

from collections.abc import Collection

from onehall.contracts.errors import SECOND_OFFICER, NotPermitted
from services.cases.core.second_officer import store
from services.cases.core.second_officer.domain import ACTIONS, UNTRUE
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

_GONE = (states.RESULT_UNDER_WAY, states.RESULT_AT_HALL)


def require_second_officer(tx: Transaction, case: Case, action: str, *, is_mistake: bool = False) -> None:
    """Raise `NotPermitted` if the actor may not do this action alone (`needs_second_officer`)."""
    if needs_second_officer(tx, case, action, is_mistake=is_mistake):
        raise NotPermitted(action, SECOND_OFFICER)


def needs_second_officer(tx: Transaction, case: Case, action: str, *, is_mistake: bool = False) -> bool:
    """Return whether the action revokes an approval or a right of the applicant, and the actor may not do that alone.

    The department's supervisor may act alone, and so may an officer who confirms a colleague's request. An officer who
    has approved by mistake (`is_mistake`) may undo that for some minutes, unless the result was already given out. A
    finding that a declaration is untrue bars the applicant for years, so it is never only the correction of a mistake.
    Reopening a case cancels such a finding, or a revocation, so it needs as many officers as these did.

    Under a signing rule, a supervisor acts alone only as a signer, and only a signer takes back a refusal alone.
    """
    if tx.asked_by is not None:
        return False
    lacks_signer = _lacks_signer(tx, case)
    if _is_supervisor(tx, case) and not lacks_signer:
        return False
    if action == UNTRUE:
        return True
    if case.status != states.CLOSED:
        return False
    if case.decision != "approved":
        return lacks_signer
    approval = store.load_approval(tx.session, case.number)
    if approval is None or approval.is_sanctioned:
        return True
    is_given_out = case.delivered_by is not None or case.papers in _GONE
    is_undone = is_mistake and not is_given_out and approval.can_be_undone_by(tx.actor.hand, tx.now)
    return approval.counts and not is_undone


def may_displace(tx: Transaction, case: Case) -> bool:
    """Return whether the actor may approve the case so that it replaces the certificate of a later application, or one
    that is valid for longer.

    One officer may reopen a refusal. If they could then do this, too, any old case would let them end a certificate
    alone, without the applicant having asked for anything. Under a signing rule, nobody approves alone.
    """
    if case.reopened_at is None or _is_supervisor(tx, case):
        return True
    if tx.actor.program is None and find_requirement(tx, case).needs_signature:
        return True
    return store.load_lone_reopener(tx.session, case.number) != tx.actor.hand


def _lacks_signer(tx: Transaction, case: Case) -> bool:
    """A department's own system has its own chain of signatures."""
    if tx.actor.program is not None:
        return False
    return find_requirement(tx, case).lacks_signer(tx.actor.subject)


def _is_supervisor(tx: Transaction, case: Case) -> bool:
    return tx.actor.has_role(states.SUPERVISOR) and roles.is_competent(tx.actor, case)


def end_request(tx: Transaction, case: Case, actions: Collection[str] = ACTIONS) -> None:
    """End the open request for one of these actions, because the actor does it, or makes it impossible."""
    if case.status == states.CLOSED:
        store.end(tx.session, case.number, tx.actor.hand, tx.now, actions)
