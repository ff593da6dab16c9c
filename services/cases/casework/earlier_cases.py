"""Shows an officer, on the page of a case, what became of the other cases of whoever it is about.

Applicants learn none of this, because anybody can type a number. Services that neither pay nor license cost nothing.
Those of unknown effect show earlier approvals, but warn only of a payment: officers would learn to click through.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final, cast

from chassis.domain.responses.earlier_cases import EarlierCase, EarlierCases
from chassis.util.timestamps import time_view
from services.cases.casework.earlier_payments import Match, is_selective, list_matches
from services.cases.core import store
from services.cases.core.duplicate_claims.queries import describe_office
from services.cases.core.holdings.domain import Holdings
from services.cases.core.holdings.queries import find_holder, load_for_case
from services.cases.core.holdings.scope import find_scope
from services.cases.core.holdings.subject import Subject, find_subject
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

MAX_SHOWN: Final = 5


def load_for_officer(tx: Transaction, found: store.LoadedCase) -> Holdings | None:
    """Return None where nothing is looked up."""
    case = found.case
    is_deciding = case.status in states.OPEN and states.OFFICER in roles.roles_of(tx.actor, case)
    if not is_deciding:
        return None
    scope = find_scope(tx.catalogue, case.item)
    if not (scope.is_indexed or scope.is_unknown):
        return None
    holder = find_holder(tx, case, find_subject(tx, found))
    earlier = load_for_case(tx, case, holder, probes_open=False, may_truncate=not is_selective(tx, case))
    return replace(earlier, cases=tuple(earlier.grants)) if scope.is_unknown else earlier


def describe_for_officer(tx: Transaction, case: Case, subject: Subject, earlier: Holdings) -> EarlierCases:
    findings = list_matches(tx, case, subject, earlier)
    shown = findings[:MAX_SHOWN]
    cases = store.load_cases(tx.session, [found.holding.number for found in shown])
    described = [_describe(tx, cases[found.holding.number], found) for found in shown]
    view: EarlierCases = {
        # the place of another office's case between the others would tell what became of it
        "items": sorted(described, key=lambda other: not other["may_open"]),
        "more": len(findings) - len(shown),
        "is_complete": earlier.is_complete and not earlier.has_unread_rows,
    }
    if earlier.is_truncated:
        view["is_truncated"] = True
    return view


def _describe(tx: Transaction, other: Case, found: Match) -> EarlierCase:
    described = cast("EarlierCase", describe_office(tx, other))
    if described["may_open"]:
        described["details"] = {
            "finding": found.outcome,
            "item_name": tx.catalogue.name_of(other.item),
            "status": other.decision or other.status,
            "at": time_view(found.holding.granted_at or other.submitted_at),
            "is_by_id_number": found.holding.is_by_id_number,
            "is_by_name": found.holding.is_by_name,
            "is_by_concerned": found.holding.is_by_concerned,
        }
    return described
