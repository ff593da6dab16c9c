"""The names and times that a signed decision keeps in its grounds."""

from __future__ import annotations

from dataclasses import replace

from chassis.util.timestamps import time_view
from services.cases.core.grounds.domain import Grounds, Signature, SigningRole
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Change


def add_signatures(tx: Transaction, decision: Change, grounds: Grounds) -> Grounds:
    if tx.proposal is None or tx.proposal.saved is None:
        return grounds
    proposal = tx.proposal.saved
    signatures = [Signature(SigningRole.PROPOSED, proposal.proposed_by, time_view(proposal.proposed_at))]
    if proposal.reviewed_by and proposal.reviewed_at:
        signatures.append(Signature(SigningRole.REVIEWED, proposal.reviewed_by, time_view(proposal.reviewed_at)))
    signatures.append(Signature(SigningRole.SIGNED, decision.actor.hand, time_view(tx.now)))
    return replace(grounds, signatures=signatures)
