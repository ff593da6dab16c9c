"""Who may act on an open proposal."""

from __future__ import annotations

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.cases.core.proposal import Proposal
from services.cases.core.signing.waiting_level import list_named
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case


def require_officer(actor: Actor, action: str) -> None:
    """This is for actions on several cases, each of which has its own check."""
    if not (roles.is_staff(actor) and actor.has_role(states.OFFICER)) or roles.is_api_client(actor):
        raise NotPermitted(action)


def is_officer_in_person(tx: Transaction, case: Case) -> bool:
    return tx.actor.program is None and roles.is_staff(tx.actor) and roles.is_officer(tx.actor, case)


def is_eligible(tx: Transaction, case: Case, proposal: Proposal) -> bool:
    """Return whether the actor may pass or sign it, whichever it waits for, or send it back."""
    if not (is_officer_in_person(tx, case) and roles.is_competent(tx.actor, case)):
        return False
    return tx.actor.subject in list_named(tx, case, proposal)


def may_withdraw(tx: Transaction, case: Case, proposal: Proposal) -> bool:
    """Whoever takes the case over from an absent officer may withdraw their proposal."""
    is_theirs = proposal.proposed_by == tx.actor.hand or case.assignee in (None, tx.actor.hand)
    return is_theirs and is_officer_in_person(tx, case)
