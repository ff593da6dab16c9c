"""Notifies whoever must act next on a proposal."""

from __future__ import annotations

import uuid
from collections.abc import Collection

from chassis.messaging import outbox
from onehall.contracts.events import (
    ConfirmationWanted,
    OfferListToSign,
    ProposalReturned,
    ProposalUrgent,
    ProposalVoid,
    ReviewWanted,
    SignatureWanted,
    SignerLacking,
    SigningRuleEased,
    WorkNotice,
)
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


def ask_to_review(tx: Transaction, case: Case, eligible: Collection[str]) -> None:
    _notify_level(tx, ReviewWanted, case, eligible)


def ask_to_sign(tx: Transaction, case: Case, eligible: Collection[str]) -> None:
    _notify_level(tx, SignatureWanted, case, eligible)


def warn_of_deadline(tx: Transaction, case: Case, eligible: Collection[str]) -> None:
    _notify_level(tx, ProposalUrgent, case, eligible)


def notify_return(tx: Transaction, case: Case) -> None:
    """Notify whoever has the case now. If nobody has, notify the department."""
    _add(tx, ProposalReturned, case, case.officer or "-")


def notify_void(tx: Transaction, case: Case) -> None:
    """An officer who voids their own proposal sees that on the case's page."""
    if case.officer != tx.actor.hand and not case.is_with_system:
        _add(tx, ProposalVoid, case, case.officer or "-")


def ask_to_confirm(tx: Transaction, case: Case, signers: Collection[str]) -> None:
    """Notify the signers of a colleague's request to take a decision back (`second_officer`)."""
    for account in sorted(signers):
        _add(tx, ConfirmationWanted, case, account)


def ask_to_approve_list(tx: Transaction, item: str, signers: Collection[str]) -> None:
    """The actor has uploaded the list of offers, so they cannot approve it."""
    for account in sorted(signers):
        if account != tx.actor.subject:
            outbox.add(tx.session, OfferListToSign(str(uuid.uuid4()), account, item), sequence=1, actor=tx.actor)


def warn_of_easing(tx: Transaction, signers: Collection[str]) -> None:
    """Notify the signers that a supervisor has taken decisions out of their hands."""
    for account in sorted(signers):
        if account != tx.actor.subject:
            outbox.add(tx.session, SigningRuleEased(str(uuid.uuid4()), account), sequence=1, actor=tx.actor)


def _notify_level(tx: Transaction, event: type[WorkNotice], case: Case, eligible: Collection[str]) -> None:
    """No level is skipped, so the supervisors must name somebody if nobody is eligible."""
    if not eligible:
        _add(tx, SignerLacking, case, "-")
    for account in sorted(eligible):
        _add(tx, event, case, account)


def _add(tx: Transaction, event: type[WorkNotice], case: Case, account: str) -> None:
    notice = event(str(uuid.uuid4()), case.number, case.item, case.handled_by, case.region, account)
    outbox.add(tx.session, notice, sequence=1, actor=tx.actor)
