"""Tells the applicant of a joint case that a waiting part does not begin. It has no case, and so no other event."""

from __future__ import annotations

import uuid

from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import PartNotBegun
from services.cases.core.joint_parts import domain, store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import ENDED, OPEN


def follow_end(tx: Transaction, before: Case, case: Case) -> None:
    """Call this after a change of a case was saved."""
    if case.joint and before.status in OPEN and case.status in ENDED and case.decision != domain.APPROVED:
        announce(tx, case.joint, case.applicant, case.item)


def announce(tx: Transaction, joint: str, applicant: str, ended_item: str) -> None:
    """`ended_item` is the part that has just ended without an approval, or lost it."""
    for part in domain.list_stopped_by(store.load_parts(tx.session, joint), ended_item):
        notice = PartNotBegun(notice=str(uuid.uuid4()), number=joint, item=part.item, applicant=applicant)
        outbox.add(tx.session, notice, sequence=1, actor=SYSTEM)
