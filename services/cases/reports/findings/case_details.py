"""The extra columns in the list of a finding's cases: which step, how many days, and which officer."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final, NamedTuple

from chassis.domain.responses.cases import FindingDetails
from chassis.domain.working_days import day_of
from onehall.contracts.events import (
    CaseAccepted,
    CaseProvisionallyAccepted,
    CaseStepFinished,
    StepChanged,
    StepReturned,
)
from onehall.contracts.successors import HandoverHistory
from services.cases.catalogue import handovers
from services.cases.core.handling import assignable_officers
from services.cases.core.transaction import Transaction
from services.cases.reports.findings import store
from services.cases.reports.findings.documents import REQUEST_EVENTS
from services.cases.reports.findings.domain import DOCUMENT, SLOW, Key
from services.cases.reports.findings.queries import name_in
from services.cases.reports.findings.slow_steps import ENDS, list_slow_steps
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case

_STEP_ENDS: Final = (
    CaseAccepted.type,
    CaseProvisionallyAccepted.type,
    CaseStepFinished.type,
    StepReturned.type,
    StepChanged.type,
    *ENDS,
)


class _Details(NamedTuple):
    step: str | None
    days: int
    day_unit: str
    officer: str | None


def list_details(tx: Transaction, key: Key, cases: Sequence[Case]) -> dict[str, FindingDetails]:
    """Return the details by case number.

    For a slow step they are that step, its days and who ended it. Otherwise they are the current step, the calendar
    days from the filing to the end or to today, and who asked for the document or has the case.
    """
    histories = store.load_histories(tx.session, [case.number for case in cases])
    periods = handovers.load_history(tx.session) if tx.catalogue.handovers.successors else HandoverHistory()
    found = [(case, _details(tx, key, case, histories[case.number], periods)) for case in cases]
    names = assignable_officers.names_of(tx, (each.officer for _, each in found))
    return {
        case.number: {
            "step_name": name_in(tx.item(case.item, case.item_version), "steps", step) if step else None,
            "days": days,
            "day_unit": day_unit,
            "officer": "nobody" if officer is None else "me" if officer == tx.actor.subject else "colleague",
            "officer_name": names.get(officer or ""),
        }
        for case, (step, days, day_unit, officer) in found
    }


def _details(tx: Transaction, key: Key, case: Case, history: Sequence[Any], periods: HandoverHistory) -> _Details:
    if key.kind == SLOW:
        item = tx.item(case.item, case.item_version)
        slow = list_slow_steps(case, history, item, tx.calendars.of(case.region), periods)
        # of two rounds in one month, the longer one is counted
        for each in sorted(slow, key=lambda each: -each.days):
            if each.what == key.what and each.ended_on.replace(day=1) == key.month:
                ends = [entry for entry in history if entry.event in _STEP_ENDS and day_of(entry.at) == each.ended_on]
                return _Details(each.step, each.days, item.procedure.get_day_unit(each.step), _officer(case, ends))
    is_open = case.status in states.OPEN
    until = tx.now if is_open else max((entry.at for entry in history if entry.event in ENDS), default=case.updated_at)
    requests = [
        entry
        for entry in history
        if key.kind == DOCUMENT and entry.event in REQUEST_EVENTS and day_of(entry.at) >= key.month
    ]
    days = (day_of(until) - day_of(case.submitted_at)).days
    return _Details(case.step if is_open else None, days, "calendar", _officer(case, requests))


def _officer(case: Case, entries: Sequence[Any]) -> str | None:
    """Return the member of staff who made the first of these history entries, or else the assignee."""
    is_by_staff = entries and entries[0].actor in (states.OFFICER, states.CLERK, states.SUPERVISOR)
    return entries[0].actor_subject if is_by_staff else case.assignee
