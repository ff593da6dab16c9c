"""Records for approvals that are not delivered yet whether they have a paper, and whether it goes by post or to the
hall of another region.

Releases up to 1.0 did not store this, and sent every applicant to the hall. The choice of the post is in the encrypted
form, so a migration cannot read it.
"""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from cli.upgrade.cases_conversion import CasesConversion
from cli.upgrade.conversion import BATCH_SIZE, Batch
from onehall.contracts.collection import POST, READY, TO_SEND, Collection
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.results.collection import asks_for_delivery, has_chosen_post, route_to_hall
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import RESULT_UNDER_WAY

_UNDELIVERED: Final = text(
    """
    SELECT number FROM cases
    WHERE number > :after AND decision = 'approved' AND delivered_by IS NULL
        AND (collection IS NULL OR collection IN ('unannounced', 'ready')) AND papers IS DISTINCT FROM 'result-at-hall'
    ORDER BY number LIMIT :most
    """
)
_ROUTE: Final = text("UPDATE cases SET collection = :collection, has_paper = :has_paper WHERE number = :number")


class RoutePapers(CasesConversion):
    name = "route-papers"

    @staticmethod
    def convert(tx: Transaction, cursor: str) -> Batch | None:
        numbers = tx.session.execute(_UNDELIVERED, {"after": cursor, "most": BATCH_SIZE}).scalars().all()
        if not numbers:
            return None
        # a case whose form cannot be read keeps what its applicant was told
        forms = cases.load_readable_forms(tx, numbers)
        for case in cases.load_cases(tx.session, numbers).values():
            collection = _find_route(tx, case, is_by_post=has_chosen_post(forms.get(case.number, {})))
            has_paper = asks_for_delivery(tx.item(case.item, case.item_version))
            if collection != case.collection or has_paper != case.has_paper:
                tx.session.execute(_ROUTE, {"number": case.number, "collection": collection, "has_paper": has_paper})
        return Batch(numbers[-1], len(numbers))


def _find_route(tx: Transaction, case: Case, *, is_by_post: bool) -> Collection | None:
    """What staff have recorded since the approval counts more than the form."""
    if case.papers == RESULT_UNDER_WAY:
        return TO_SEND
    if is_by_post and case.collection != READY:
        return POST
    return route_to_hall(tx.places, tx.item(case.item, case.item_version), case, case.collection)
