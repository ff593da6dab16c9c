"""The people for whom an open proposal waits, and their notices when time runs out or the people change."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from services.cases.core import store
from services.cases.core.signing import notifications, open_proposals, proposal_store, voiding
from services.cases.core.signing.people import list_able
from services.cases.core.signing.proposal_domain import REVIEWER, Proposal
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

NamedByProposal = Mapping[str, Collection[str]]


def list_named(tx: Transaction, case: Case, proposal: Proposal) -> list[str]:
    """Return whom the rule names for this level, except those who have acted. Some may have left the office."""
    requirement = find_requirement(tx, case)
    return proposal.list_eligible(requirement.reviewers, requirement.signers)


def list_eligible(tx: Transaction, case: Case, proposal: Proposal) -> list[str]:
    return list_able(tx, case, list_named(tx, case, proposal))


def ask_next(tx: Transaction, case: Case, proposal: Proposal) -> None:
    _ask(tx, case, proposal, list_eligible(tx, case, proposal))


def _ask(tx: Transaction, case: Case, proposal: Proposal, accounts: Collection[str]) -> None:
    if proposal.waits_for == REVIEWER:
        notifications.ask_to_review(tx, case, accounts)
    else:
        notifications.ask_to_sign(tx, case, accounts)


def warn_of_deadline(tx: Transaction, case: Case) -> None:
    """A case without an open proposal costs no statement."""
    proposal = proposal_store.load_open(tx, case.number) if case.is_proposed else None
    if proposal is not None:
        notifications.warn_of_deadline(tx, case, list_eligible(tx, case, proposal))


def map_named(tx: Transaction) -> NamedByProposal:
    """Return who is named for each open proposal of the actor's department, by its id."""
    return {proposal.id: list_named(tx, case, proposal) for proposal, case in open_proposals.list_of_department(tx)}


def follow_rule(tx: Transaction, before: NamedByProposal) -> None:
    """Ask whoever a changed rule has made eligible, or the supervisors if it has left nobody. A proposal that lacks a
    review which the rule now demands returns to its officer at once, so that no signer reads it in vain."""
    for proposal, case in open_proposals.list_of_department(tx):
        if find_requirement(tx, case).needs_review and not proposal.needs_review:
            _void_if_unreviewed(tx, case.number)
            continue
        named = list_named(tx, case, proposal)
        named_before = before.get(proposal.id, ())
        if set(named) == set(named_before):
            continue
        eligible = list_able(tx, case, named)
        added = [account for account in eligible if account not in named_before]
        if added or not eligible:
            _ask(tx, case, proposal, added)


def _void_if_unreviewed(tx: Transaction, number: str) -> None:
    """The proposal may have ended before the lock was free."""
    case = store.lock_case(tx.session, number)
    proposal = proposal_store.load_open(tx, number)
    if case is not None and proposal is not None and not proposal.needs_review:
        voiding.void(tx, case, "level-raised")


def follow_post(tx: Transaction, account: str) -> None:
    """Notify the supervisors of proposals that have lost their last reviewer or signer with this change of post."""
    for proposal, case in open_proposals.list_if_named(tx, account):
        named = list_named(tx, case, proposal)
        if account in named and not list_able(tx, case, named):
            _ask(tx, case, proposal, ())
