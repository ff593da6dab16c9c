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
from services.cases.rules.workflow.case import Case


def list_paid(tx: Transaction, case: Case, answers: Mapping[str, Any], earlier: Holdings) -> list[Holding]:
    """A refund is paid once for each invoice, not for each person. So where both items name answers that count only
    once, duplicate detection decides. Not so in an automatic service, where anybody could type one more number."""
    if earlier.grants and is_listed(tx.catalogue, tx.item(case.item, case.item_version)):
        ticked = find_other_periods(tx, case.number, [grant.number for grant in earlier.grants])
        return [grant for grant in earlier.grants if grant.number not in ticked]
    scope = find_scope(tx.catalogue, case.item)
    if not (scope.pays or scope.is_unknown):
        return []
    published = tx.catalogue.get(case.item)
    if published.automatic or not any(counted_in(published.description, answers)):
        return earlier.grants
    return [grant for grant in earlier.grants if not tx.catalogue.counts_once(grant.item)]
