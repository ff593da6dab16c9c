"""Which earlier grants may have paid what a case asks for."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from services.cases.core.duplicate_claims.domain import counted_in
from services.cases.core.holdings.domain import Holding, Holdings
from services.cases.core.holdings.scope import find_scope
from services.cases.core.offers.matching import is_listed
from services.cases.core.offers.other_periods import find_other_periods
from services.cases.core.transaction import Transaction
from services.cases.documents.results.payments import may_have_paid
from services.cases.rules.workflow.case import Case


def is_selective(tx: Transaction, case: Case) -> bool:
    """Return whether `list_paid` may skip the newest grants and still return an older one."""
    item = tx.item(case.item, case.item_version)
    if is_listed(tx.catalogue, item):
        return True
    codes = find_scope(tx.catalogue, case.item).codes
    return may_have_paid(tx, item) and len({tx.catalogue.counts_once(code) for code in codes}) > 1


def list_paid(tx: Transaction, case: Case, answers: Mapping[str, Any], earlier: Holdings) -> list[Holding]:
    """A refund is paid once for each invoice, not for each person. So where both items name answers that count only
    once, duplicate detection decides. Not so in an automatic service, where anybody could type one more number."""
    if earlier.grants and is_listed(tx.catalogue, tx.item(case.item, case.item_version)):
        ticked = find_other_periods(tx, case.number, [grant.number for grant in earlier.grants])
        return [grant for grant in earlier.grants if grant.number not in ticked]
    if not may_have_paid(tx, tx.item(case.item, case.item_version)):
        return []
    published = tx.catalogue.get(case.item)
    if published.automatic or not any(counted_in(published.description, answers)):
        return earlier.grants
    return [grant for grant in earlier.grants if not tx.catalogue.counts_once(grant.item)]
