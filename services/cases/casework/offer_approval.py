"""Keeps an officer's approval and an applicant's confirmation from both granting one row of a list."""

from __future__ import annotations

from collections.abc import Sequence

from onehall.contracts.actors import is_company
from onehall.contracts.approval_warnings import LISTED_NAME
from services.cases.casework.offer_names import compare_name
from services.cases.catalogue.applicant_facts import CREDIT_CODE, ID_NUMBER
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.for_whom.domain import Relation
from services.cases.core.holdings.subject import find_subject
from services.cases.core.offers import domain, store
from services.cases.core.offers.domain import Offer
from services.cases.core.offers.matching import is_listed, list_person_keys, list_typed_keys
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


def lacks_offer(tx: Transaction, case: Case, item: ServiceItem) -> bool:
    """A case may have lost its row since the filing: it was cancelled, or another case has taken it. The lock keeps it
    from being taken during the approval."""
    if not is_listed(tx.catalogue, item):
        return False
    offer = store.lock_for_case(tx, case.number)
    return offer is None or offer.is_cancelled


def list_name_warnings(tx: Transaction, case: Case, item: ServiceItem) -> list[str]:
    offer = store.load_for_case(tx, case.number) if is_listed(tx.catalogue, item) else None
    found = cases.load_to_show(tx, case.number) if offer else None
    if offer and found and compare_name(tx, found, item, offer.entitlement).comparison == "differs":
        return [LISTED_NAME]
    return []


def claim_free_row(tx: Transaction, found: cases.LoadedCase) -> None:
    """Let an approved case that holds no row use up the one that its officer was shown."""
    case = found.case
    if not is_listed(tx.catalogue, tx.item(case.item, case.item_version)) or store.load_for_case(tx, case.number):
        return
    keys = _list_keys(tx, found)
    if offer := _select_free(case, keys, store.lock_running(tx, case.item, keys)):
        store.claim(tx.session, offer.id, case.number, None)


def find_free_row(tx: Transaction, found: cases.LoadedCase) -> Offer | None:
    """Return the row that `claim_free_row` would use."""
    keys = _list_keys(tx, found)
    rows = [offer for offer in store.find_running(tx, keys) if offer.item == found.case.item]
    return _select_free(found.case, keys, rows)


def _list_keys(tx: Transaction, found: cases.LoadedCase) -> list[str]:
    """A person who is named beside the form comes before the applicant, who remains the payee."""
    subject = find_subject(tx, found)
    companies = list_typed_keys(subject.item, subject.answers, CREDIT_CODE)
    # in a company's form, the ID number is its handler's
    if companies or is_company(found.case.applicant):
        return companies
    if subject.relation is Relation.ADULT:
        # they may have a row of their own, even if the applicant has not given their number
        return list_person_keys(subject)
    return [*list_person_keys(subject), *list_typed_keys(subject.item, subject.answers, ID_NUMBER)]


def _select_free(case: Case, keys: Sequence[str], rows: Sequence[Offer]) -> Offer | None:
    """Only the first key that is listed counts. A case that was not listed at its filing takes no row from another
    case, and none of a later list, which may be for another period."""
    was_listed = not {domain.USED, domain.UNPROVED}.isdisjoint((case.referral_reasons or "").split())
    if not was_listed:
        rows = [offer for offer in rows if offer.approved_at and offer.approved_at <= case.submitted_at]
    for key in keys:
        if listed := [offer for offer in rows if offer.entitlement.key == key]:
            return next(
                (offer for offer in listed if offer.is_available and (was_listed or offer.state == "open")), None
            )
    return None
