"""Rechecks the evidence of cases whose form was corrected.

Releases up to 0.3 kept evidence that was found by previous answers, which may be somebody else's document. While a case
is open, such evidence ends here, and the applicant can consent again. If the case is decided, the decision may rest on
it: `onehall doctor` then lists the case until somebody has reviewed it.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from sqlalchemy import text

from cli.upgrade.cases_conversion import CasesConversion
from cli.upgrade.conversion import BATCH_SIZE, Batch
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import CaseEvidenceAnswered
from services.cases.core import store as cases
from services.cases.core.locking_and_history import add_history_entry
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain, store
from services.cases.documents.evidence.invalidation_on_form_change import ANSWERS_CHANGED, end, is_outdated
from services.cases.documents.evidence.source_lookup import sources_of
from services.cases.rules.workflow import states
from services.cases.rules.workflow.case import Case

_WAITING: Final = text(
    "SELECT number FROM evidence_to_recheck WHERE doubted_at IS NULL AND number > :after ORDER BY number LIMIT :most"
)
_DONE: Final = text("DELETE FROM evidence_to_recheck WHERE number = :number")
_FLAG_FOR_REVIEW: Final = text(
    "UPDATE evidence_to_recheck SET doubted_at = :at, sequence = :sequence WHERE number = :number"
)


class RecheckEvidence(CasesConversion):
    name = "recheck-evidence"

    @staticmethod
    def convert(tx: Transaction, cursor: str) -> Batch | None:
        numbers = tx.session.execute(_WAITING, {"after": cursor, "most": BATCH_SIZE}).scalars().all()
        if not numbers:
            return None
        unreadable = []
        for number in numbers:
            case = cases.lock_case(tx.session, number)
            form = cases.find_form(tx, number)
            if case is None or form is None:
                unreadable.append(number)
            elif _keeps_outdated(tx, case, form):
                tx.session.execute(_FLAG_FOR_REVIEW, {"number": number, "at": tx.now, "sequence": case.sequence})
            else:
                tx.session.execute(_DONE, {"number": number})
        return Batch(numbers[-1], len(numbers) - len(unreadable), unreadable)


def _keeps_outdated(tx: Transaction, case: Case, form: Mapping[str, Any]) -> bool:
    """End the outdated evidence of an open case. Return whether a decision rests on outdated evidence."""
    sources = sources_of(tx.item(case.item, case.item_version).description, tx.catalogue)
    outdated = [
        evidence
        for evidence, content in store.list_of_case(tx.session, tx.ciphers.evidence, case.number)
        if is_outdated(sources.get(evidence.document), form, content)
    ]
    if case.status not in states.OPEN:
        return case.decision is not None and any(each.status == domain.USED for each in outdated)
    for evidence in outdated:
        end(tx, case, evidence)
        if evidence.status in (*domain.FETCHED, domain.OVERDUE):
            facts = {"document": evidence.document, "outcome": domain.NEEDS_CITIZEN}
            ended = {evidence.document: ANSWERS_CHANGED}
            case = add_history_entry(tx, case, CaseEvidenceAnswered, SYSTEM, **facts, unused_consents=ended)
    return False
