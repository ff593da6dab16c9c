"""What the earlier cases of an applicant, and of those whom the form names, say against an automatic approval."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from onehall.contracts.actors import is_company
from services.cases.casework.payment_rules import find_ticked, list_paid
from services.cases.catalogue.automatic_approval import Automatic
from services.cases.core.holdings.domain import Holding
from services.cases.core.holdings.index import read_numbers
from services.cases.core.holdings.queries import find_holder, load_for_case
from services.cases.core.holdings.scope import find_scope
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


def list_reasons(tx: Transaction, case: Case, subject: Subject, rule: Automatic) -> Iterator[str]:
    """Filing again, also in another district or by another account, must not undo or overtake what an officer does.
    Lists recur, so the list says which grants have paid another period."""
    form = subject.answers
    earlier = load_for_case(tx, case, find_holder(tx, case, subject))
    if _lacks_number(tx, case, form):
        yield "no-number"
    if not earlier.is_complete:
        yield "history-unknown"
    paid = list_paid(tx, subject, earlier)
    ticked = find_ticked(tx, case, subject, paid)
    found = {
        "refused-before": earlier.refusals,
        "open-case": [other for other in earlier.open_cases if not (rule.is_listed and _lacks_row(case, other))],
        "paid-before": [other for other in paid if other.number not in ticked],
    }
    # another department's officer must not read what became of a case
    reasons = [
        reason if tx.catalogue.get(other.item).department == case.department else "other-office"
        for reason, others in found.items()
        for other in others
    ]
    yield from dict.fromkeys(reasons)


def _lacks_row(case: Case, other: Holding) -> bool:
    """Nobody approves such a case without a warning, not even an API client. So it keeps nobody from their offer."""
    return other.item == case.item and other.offer_list is None


def _lacks_number(tx: Transaction, case: Case, form: Mapping[str, Any]) -> bool:
    """Without the person's number in the form, nothing leads to this grant once their account is closed."""
    if is_company(case.applicant) or not find_scope(tx.catalogue, case.item).is_indexed:
        return False
    return not read_numbers(tx.catalogue, tx.item(case.item, case.item_version), form).own
