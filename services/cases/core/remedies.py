"""Saves the legal remedy with an adverse decision, so that later changes to the directory do not alter it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.remedies import ADVERSE_EVENTS
from chassis.domain.responses.remedy import Remedy
from chassis.domain.withholding import REVIEW_FIRST, UNKNOWN, is_reply
from services.cases.city.cross_region.contacts import contacts_of_case
from services.cases.city.cross_region.issuing_authority import issuer_of
from services.cases.core.information_requests import find_current_item, may_be_information_request
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.states import NOT_ACCEPTED

_LATEST: Final = text(
    "SELECT DISTINCT ON (number) number, details -> 'remedy' AS remedy FROM case_history"
    " WHERE number = ANY (:numbers) AND event = ANY (:events) ORDER BY number, sequence DESC"
)


def add_remedy(tx: Transaction, change: Change, withholding: str | None = None) -> Change:
    """`withholding` is what the officer has chosen, if they were asked."""
    remedy = _find_remedy(tx, change.case) | _find_order(tx, change.case, withholding)
    if not remedy:
        return change
    return replace(change, details={**change.details, "remedy": remedy})


def _find_remedy(tx: Transaction, case: Case) -> Remedy:
    item = tx.item(case.item, case.item_version)
    department = case.handed_over(tx.places.successors).department
    issuer = issuer_of(tx.places, tx.catalogue, item, case.region, department)
    remedy = Remedy()
    if reviewer := tx.places.find_reviewer(issuer.authority, case.region):
        remedy["authority"] = reviewer.name
        if reviewer.address:
            remedy["address"] = reviewer.address
        if reviewer.url:
            remedy["url"] = reviewer.url
    elif phone := contacts_of_case(tx.places, case, item)["office"]["phone"]:
        remedy["phone"] = phone
    return remedy


def _find_order(tx: Transaction, case: Case, withholding: str | None) -> Remedy:
    if withholding and is_reply(withholding):
        if withholding in REVIEW_FIRST:
            return Remedy(withholding=withholding, review_first=True, names_silence=True)
        return Remedy(withholding=withholding)
    # The law at the decision counts, so an editor's correction also reaches cases that were filed before it.
    if find_current_item(tx, case).description.get("review_first"):
        return Remedy(review_first=True, names_silence=True)
    if withholding is None and may_be_information_request(tx, case):
        # This wording names both orders with their conditions, so it is true even if the guess is wrong.
        return Remedy(withholding=UNKNOWN, names_silence=True)
    return Remedy()


def load_remedies(session: Session, cases: Iterable[Case]) -> dict[str, Remedy]:
    """Return the remedy against the latest adverse decision of each case that has one."""
    numbers = [case.number for case in cases if case.decision or case.reopened_at or case.status == NOT_ACCEPTED]
    if not numbers:
        return {}
    rows = session.execute(_LATEST, {"numbers": numbers, "events": list(ADVERSE_EVENTS)})
    return {row.number: row.remedy for row in rows if row.remedy}
