"""Whether a service can pay, and what a result says about its payment."""

from __future__ import annotations

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import select_amounts
from services.cases.core.holdings.scope import find_scope
from services.cases.core.offers.matching import is_listed
from services.cases.core.transaction import Transaction
from services.cases.documents.results import store
from services.cases.documents.results.domain import Content
from services.cases.documents.results.money_format import number_in
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.workflow.case import Case


def may_have_paid(tx: Transaction, item: ServiceItem) -> bool:
    """Return whether the earlier grants of this service count as payments."""
    scope = find_scope(tx.catalogue, item.code)
    return scope.pays or scope.is_unknown or is_listed(tx.catalogue, item)


def list_unconfirmed(tx: Transaction, case: Case) -> list[str]:
    """Return the warnings that nobody has confirmed for an approved payment. Only the office may read them."""
    if case.decision != "approved" or not may_have_paid(tx, tx.item(case.item, case.item_version)):
        return []
    issued = store.load_newest(tx.session, tx.ciphers.results, case.number)
    if issued is None:
        return []
    _, content = issued
    return content.unconfirmed


def states_amount(plan: ResultPlan, content: Content) -> bool:
    """It may be in the row that every draft has, or in a field of the item's own."""
    if content.particulars and content.particulars.payment:
        return True
    return any(number_in(content.fields.get(name)) for name in select_amounts(plan.granted))
