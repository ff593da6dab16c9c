"""Recalculates the deadlines of the open cases that migration 0056 has listed."""

from __future__ import annotations

from cli.upgrade.cases_conversion import CasesConversion
from cli.upgrade.conversion import Batch
from cli.upgrade.deadline_replay import recount
from cli.upgrade.scheduled_jobs import take_jobs
from services.cases.core import store
from services.cases.core.handling.deadline_timers import schedule_next
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.states import OPEN


class RecountDeadlines(CasesConversion):
    name = "recount-deadlines"

    @staticmethod
    def convert(tx: Transaction, cursor: str) -> Batch | None:
        numbers = take_jobs(tx.session, "case-recount", cursor)
        if not numbers:
            return None
        for number in numbers:
            recount_from_history(tx, number)
        return Batch(numbers[-1], len(numbers))


def recount_from_history(tx: Transaction, number: str) -> None:
    case = store.lock_case(tx.session, number)
    if case is None or case.status not in OPEN:
        return
    history = [(entry.event, entry.at) for entry in store.load_history(tx, number)]
    procedure = tx.item(case.item, case.item_version).procedure
    change = recount(case, history, tx.now, procedure=procedure, calendar=tx.calendars.of(case.region), rules=tx.rules)
    if change.case != case:
        store.save_change(tx, change)
    schedule_next(tx, change.case)
