"""Returns what the page of an external case shows, so that its second RPC is left for the rating."""

from __future__ import annotations

from chassis.domain.responses.external_cases import ExternalCaseFile
from services.cases.casework.progress.rateable_encounters import get_encounters
from services.cases.core.external_cases import access, queries, store
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number


def get_file(tx: Transaction, number: str) -> ExternalCaseFile:
    case = queries.get_case(tx, number)
    if case["is_applicant"] and tx.actor.speaks_for_applicant:
        return ExternalCaseFile(case=case, rateable=get_encounters(tx, number))
    return ExternalCaseFile(case=case, rateable=None)


def is_visible(tx: Transaction, number: str) -> bool:
    """Return whether the number is that of an external case which the actor may read. This logs no access."""
    case = store.load(tx, number) if is_case_number(number) else None
    return case is not None and access.can_read(tx.actor, case)
