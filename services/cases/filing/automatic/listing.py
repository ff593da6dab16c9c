"""What a department's list says about the applicant of a `listed` service."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from services.cases.casework.offer_amounts import grants_nothing
from services.cases.casework.offer_views import fit_to_item
from services.cases.catalogue.applicant_facts import CREDIT_CODE
from services.cases.core.holdings.subject import Subject
from services.cases.core.offers import domain, names, store
from services.cases.core.offers.matching import list_person_keys, list_typed_keys
from services.cases.core.parties import store as parties
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Listing:
    reasons: tuple[str, ...] = ()
    granted: Mapping[str, Any] = field(default_factory=dict)


def claim_listing(tx: Transaction, case: Case, subject: Subject) -> Listing:
    """Let the case hold the applicant's row. One that goes to an officer holds it, too, even by a typed number, because
    its approval and a later confirmation would otherwise grant the row twice. It yields to an applicant with proof."""
    item = subject.item
    rows = store.lock_running(tx, case.item, _list_keys(tx, subject))
    proved = []
    if domain.is_checked_in_person(tx.actor):
        proved = [offer for offer in rows if names.is_entitled(offer.entitlement, tx.account)]
    usable = [
        # the pages have shown the first of these
        *(offer for offer in proved if offer.is_available),
        *(offer for offer in rows if offer.state == "open"),
        *(offer for offer in rows if offer.state == "refused" and not offer.is_cancelled),
    ]
    if not usable:
        return Listing(reasons=(domain.USED if rows else "not-listed",))
    offer = usable[0]
    is_proved = offer in proved
    store.claim(tx.session, offer.id, case.number, case.applicant if is_proved else None)
    if not is_proved:
        return Listing(reasons=(domain.UNPROVED,))
    listed = offer.entitlement
    if listed.is_company and names.compare_company(listed, parties.load_of_case(tx.session, case)) != "same":
        return Listing(reasons=("offer-name",))
    granted = fit_to_item(tx, offer, item)
    # a draft that was begun before the words changed is filed under its own version
    if granted is None or fit_to_item(tx, offer, tx.catalogue.get(case.item)) is None:
        return Listing(reasons=("offer-outdated",))
    # an upload refuses such rows, but a stored list may have them
    if grants_nothing(item.description, granted):
        return Listing(reasons=("offer-zero",))
    return Listing(granted=granted)


def _list_keys(tx: Transaction, subject: Subject) -> list[str]:
    """A case that names somebody else must not use up the row of whoever has sent it."""
    verified = domain.list_verified_keys(tx.account)
    if tx.actor.is_company:
        return verified
    others = [key for key in list_person_keys(subject) if key not in verified]
    persons = others if others or subject.is_for_other else verified
    return [*persons, *list_typed_keys(subject.item, subject.answers, CREDIT_CODE)]
