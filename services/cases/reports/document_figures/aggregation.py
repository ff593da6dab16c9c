"""Counts decided cases after their events were published, so that no officer waits for it.

All rows of a case are replaced each time. So a replay counts nothing twice, and a reopened case drops out.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from chassis.domain.working_days import day_of
from onehall.contracts.errors import NotFound
from onehall.contracts.events import CaseReopened
from services.cases.catalogue import handovers
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.requirements.checklist import Line
from services.cases.documents.requirements.loaders import load_for_cases
from services.cases.documents.requirements.ways import ASKED, REUSED, Category
from services.cases.reports.document_figures import store
from services.cases.reports.document_figures.store import CountedDocument, Outcome
from services.cases.reports.findings.store import list_new
from services.cases.rules.workflow.case import Case

BATCH_SIZE: Final = 500

_OUTCOMES: Final = {
    Category.UPLOADED: Outcome.BROUGHT,
    Category.SEEN: Outcome.BROUGHT,
    Category.FETCHED: Outcome.SPARED,
    Category.WAIVED: Outcome.SPARED,
    Category.CONFIRMED: Outcome.SPARED,
    Category.DECLARED: Outcome.DECLARED,
    Category.ABSENT: Outcome.ABSENT,
    Category.GENERATED: Outcome.UNKNOWN,
}


def count_batch(tx: Transaction) -> bool:
    """Return whether there may be more."""
    position = store.lock_position(tx.session)
    if position is None:
        return False
    after, numbers = list_new(tx.session, position, (*store.DECISIONS, CaseReopened.type), BATCH_SIZE)
    if after == position:
        return False
    if numbers:
        store.replace_outcomes(tx.session, numbers, list(_list_documents(tx, numbers)))
    store.save_position(tx.session, after)
    return True


def _list_documents(tx: Transaction, numbers: Sequence[str]) -> Iterator[CountedDocument]:
    decisions = store.load_decisions(tx.session, numbers)
    history = handovers.load_history(tx.session)
    decided = [case for case in cases.load_cases(tx.session, list(decisions)).values() if _is_countable(tx, case)]
    checklists = load_for_cases(tx, decided)
    for case in decided:
        checklist = checklists[case.number]
        decision = decisions[case.number]
        month = day_of(decision.at).replace(day=1)
        department = decision.responsible or history.responsible(case.department, case.region, case.item, decision.at)
        for line in (*checklist.lines, *checklist.replaced):
            if line.is_required:
                outcome = _find_outcome(case, line)
                yield CountedDocument(case.number, month, department, case.region, case.item, line.code, outcome)


def _is_countable(tx: Transaction, case: Case) -> bool:
    try:
        tx.item(case.item, case.item_version)
    except NotFound:
        # one case whose item is unknown must not stop the counting
        return False
    return case.decision is not None


def _find_outcome(case: Case, line: Line) -> Outcome:
    outcomes = {Outcome.REUSED if way is REUSED else _OUTCOMES[way.category] for way in line.ways if way is not ASKED}
    if case.decision != "approved":
        outcomes.discard(Outcome.ABSENT)
    return next((outcome for outcome in Outcome if outcome in outcomes), Outcome.UNKNOWN)
