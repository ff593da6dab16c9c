"""Notifies an applicant that their case waits for a step of theirs, and reminds them once."""

from __future__ import annotations

import uuid
from datetime import timedelta
from typing import Final

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import StepDue
from services.cases.core import store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure

STEP: Final = "remind-step"
REMINDER_AFTER: Final = timedelta(days=7)


def announce(tx: Transaction, before: Case | None, case: Case, procedure: Procedure) -> None:
    """Schedule the notice if the case has just begun to wait. It is not sent at once, because the same transaction may
    still refuse the case."""
    has_moved = before is None or (before.step, before.status) != (case.step, case.status)
    if has_moved and procedure.awaited(case.step, case.status):
        job_scheduler.at(tx.session, tx.now, STEP, case.number, {"is_first": True})


def notify(tx: Transaction, due: Due) -> None:
    case = store.load_case(tx.session, due.key)
    if case is None or not tx.item(case.item, case.item_version).procedure.awaited(case.step, case.status):
        return
    notice = StepDue(notice=str(uuid.uuid4()), number=case.number, item=case.item, applicant=case.applicant)
    outbox.add(tx.session, notice, sequence=1, actor=SYSTEM)
    if due.data.get("is_first"):
        job_scheduler.at(tx.session, tx.now + REMINDER_AFTER, STEP, case.number, {})
