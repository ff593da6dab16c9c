"""Applies a changed rule to the proposals that wait, so that none waits for somebody who does not know of it."""

from __future__ import annotations

from services.cases.core import locking_and_history
from services.cases.core.signing import proposal_store, voiding
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.signing.waiting_level import ask, list_eligible
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


def follow_rule(tx: Transaction, before: Case) -> None:
    """`before` was loaded before the rule was saved, so it still has the previous rule's requirement."""
    case = locking_and_history.lock(tx.session, before.number)
    if case is None or find_requirement(tx, case) == find_requirement(tx, before):
        return
    proposal = proposal_store.load_open(tx, case.number)
    if proposal is None:
        return
    if find_requirement(tx, case).needs_review and not proposal.needs_review:
        voiding.void(tx, case, "level-raised")
        return
    asked = set(list_eligible(tx, before, proposal))
    eligible = set(list_eligible(tx, case, proposal))
    is_nobody_left = bool(asked) and not eligible
    if eligible - asked or is_nobody_left:
        ask(tx, case, proposal, eligible - asked)
