"""Counts decided cases after their events were published, so that no officer waits for it.

All rows of a case are replaced each time. So a replay counts nothing twice, and a reopened case drops out.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from chassis.domain.working_days import day_of
from onehall.contracts.errors import NotFound
from onehall.contracts.events import CaseReopened
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.requirements.outstanding_requests import waived_in
from services.cases.reports.document_figures import store
from services.cases.reports.document_figures.store import CountedDocument, Outcome
from services.cases.reports.findings.store import list_new

BATCH_SIZE: Final = 500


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
    decided_at = store.load_decision_times(tx.session, numbers)
    arrivals = store.load_arrivals(tx.session, numbers)
    forms = cases.load_forms(tx.session, numbers)
    for number, case in cases.load_cases(tx.session, list(decided_at)).items():
        if case.decision is None:
            continue
        try:
            item = tx.item(case.item, case.item_version)
        except NotFound:
            # one case whose item is unknown must not stop the counting
            continue
        for code in waived_in(case, item.description):
            arrivals[number, code].add(Outcome.SPARED)
        month = day_of(decided_at[number]).replace(day=1)
        to_hand_in = {asked.code for asked in item.form.documents_for(forms[number])}
        # a held licence that the applicant has chosen replaces its material
        for asked in replace(item.form, licence_type=None).documents_for(forms[number]):
            if asked.code not in to_hand_in:
                arrivals[number, asked.code].add(Outcome.SPARED)
            if asked.document.is_required:
                outcome = next((known for known in Outcome if known in arrivals[number, asked.code]), Outcome.UNKNOWN)
                yield CountedDocument(number, month, case.department, case.region, case.item, asked.code, outcome)
