"""Ends a proposal that no longer is what its officer has proposed. The caller has locked the case."""

from __future__ import annotations

from dataclasses import replace

from chassis.domain.responses.proposals import Cause
from services.cases.core.proposal import HARMLESS_ENTRIES
from services.cases.core.signing import notifications, proposal_store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case, Change


def follow_change(tx: Transaction, change: Change) -> None:
    if any(event.type not in HARMLESS_ENTRIES for event in change.events):
        void(tx, change.case, "case-changed")


def void(tx: Transaction, case: Case, cause: Cause) -> None:
    """Do nothing if the case has no open proposal. A case that nobody has is in its department's worklist again."""
    if not case.is_proposed:
        return
    proposal = proposal_store.load_open(tx, case.number)
    if proposal is None:
        return
    ended = replace(proposal.end("void", tx.actor.hand, tx.now), cause=cause)
    proposal_store.save(tx.session, tx.ciphers.proposals, ended)
    if case.status in states.OPEN:
        notifications.notify_void(tx, case)


def follow_erasure(tx: Transaction, case: Case) -> None:
    """Proposals copy answers and file names, and opinions may quote anything. Only the names and times stay."""
    void(tx, case, "erased")
    proposal_store.erase_contents(tx.session, case.number)
