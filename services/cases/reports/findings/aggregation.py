"""Aggregates the findings (what went wrong with cases) in batches.

Cases are counted after their events were published, so nobody who files or decides waits for it. Each time, all rows of
a case are computed again from its whole history. So a case may be counted any number of times, and a transfer or a
reopening needs no rule here. Cases that are older than these statistics are counted in the same way.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any, Final

from chassis.domain.working_days import day_of
from onehall.contracts.errors import NotFound
from onehall.contracts.events import (
    CaseAccepted,
    CaseDocumentMoved,
    CaseReopened,
    CaseStepFinished,
    CaseSubmitted,
    CaseTransferred,
    StepChanged,
    StepReturned,
)
from onehall.contracts.successors import HandoverHistory
from services.cases.catalogue import handovers
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.reports.findings import store
from services.cases.reports.findings.documents import REQUEST_EVENTS, File, requested_documents
from services.cases.reports.findings.domain import COUNTER, DOCUMENT, FILED, SLOW
from services.cases.reports.findings.slow_steps import ENDS, MOVED, list_slow_steps
from services.cases.reports.findings.store import Counted, Finding
from services.cases.rules.workflow import states

EVENT_BATCH_SIZE: Final = 500
CASE_BATCH_SIZE: Final = 200
"""The number of cases in one batch. It is small, so that other RPCs of the same process do not wait long."""

_RELEVANT_EVENTS: Final = frozenset(
    (
        *(CaseSubmitted.type, CaseAccepted.type, CaseStepFinished.type, StepReturned.type, StepChanged.type),
        *(CaseReopened.type, CaseDocumentMoved.type, *REQUEST_EVENTS, *ENDS, *MOVED),
    )
)
"""The events that can change the findings of a case, so that it is counted again."""
_MAX_DAYS: Final = 9_999


def count_batch(tx: Transaction) -> bool:
    """Count the cases of the next published events or, if there are none, the next older cases. Return whether there
    may be more."""
    counted = store.lock_position(tx.session)
    if counted is None:
        return False
    position, older = counted
    after, numbers = store.list_new(tx.session, position, _RELEVANT_EVENTS, EVENT_BATCH_SIZE)
    if after == position:
        if not older:
            return False
        numbers = store.list_older(tx.session, older, CASE_BATCH_SIZE)
        older = numbers[-1] if numbers else ""
    _count(tx, numbers)
    store.save_position(tx.session, after, older)
    return True


def _count(tx: Transaction, numbers: Sequence[str]) -> None:
    if not numbers:
        return
    cases, histories = store.load_cases(tx.session, numbers), store.load_histories(tx.session, numbers)
    with_requests = [number for number in numbers if any(entry.event in REQUEST_EVENTS for entry in histories[number])]
    files = store.load_files(tx.session, with_requests)
    periods = handovers.load_history(tx.session)
    # the same may have happened to a case twice in a month. It is one row, with the longer time
    found = {
        (finding.number, finding.kind, finding.what, finding.month): finding
        for case in cases
        for finding in sorted(findings_of(tx, case, histories[case.number], files[case.number], periods), key=_days)
    }
    store.save_findings(tx.session, numbers, found.values())


def _days(finding: Finding) -> int:
    return finding.days


def findings_of(
    tx: Transaction, case: Counted, history: Sequence[Any], files: Sequence[File], periods: HandoverHistory
) -> Iterator[Finding]:
    """Yield everything that went wrong with a case, and how it was filed."""
    item = _item(tx, case)

    def finding(kind: str, what: str, on: date, days: int = 0) -> Finding:
        return Finding(
            number=case.number,
            kind=kind,
            what=what,
            month=on.replace(day=1),
            department=_find_responsible(case, history, on, periods),
            region=case.region,
            item=case.item,
            version=case.item_version,
            days=min(days, _MAX_DAYS),
            has_ended=case.status in states.ENDED,
        )

    was_moved = any(entry.event in MOVED for entry in history)
    is_needless = not was_moved and item is not None and _is_needless(case, item)
    yield finding(COUNTER if is_needless else FILED, "", day_of(case.submitted_at))
    if item is None:
        return
    for slow in list_slow_steps(case, history, item, tx.calendars.of(case.region), periods):
        yield finding(SLOW, slow.what, slow.ended_on, slow.days)
    for requested in requested_documents(history, files):
        yield finding(DOCUMENT, f"{requested.document}.{requested.why}", requested.on)


def _find_responsible(case: Counted, history: Sequence[Any], on: date, periods: HandoverHistory) -> str:
    """Return who was responsible at the last entry up to this day, or at a later transfer. A finding has only a day."""
    entries = [entry for entry in history if day_of(entry.at) <= on or entry.event == CaseTransferred.type]
    if not entries:
        return case.department
    return entries[-1].responsible or periods.responsible(case.department, case.region, case.item, entries[-1].at)


def _item(tx: Transaction, case: Counted) -> ServiceItem | None:
    """Return the item under which the case was filed. One case whose item is unknown must not stop the counting."""
    try:
        return tx.item(case.item, case.item_version)
    except NotFound:
        return None


def _is_needless(case: Counted, item: ServiceItem) -> bool:
    """Return whether the applicant came to a counter for what they can file at home."""
    return case.channel == states.COUNTER and any(map(item.is_filed_at, ("web", "app")))
