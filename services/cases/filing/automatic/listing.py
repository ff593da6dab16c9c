"""What a department's list says about the applicant of a `listed` service."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from onehall.contracts.listed_numbers import normalize_listed
from services.cases.casework.offer_views import fit_to_item
from services.cases.catalogue.applicant_facts import CREDIT_CODE, ID_NUMBER, MARK
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.offers import domain, store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Listing:
    reasons: tuple[str, ...] = ()
    granted: Mapping[str, Any] = field(default_factory=dict)


def claim_listing(tx: Transaction, case: Case, item: ServiceItem, form: Mapping[str, Any]) -> Listing:
    """Let the case hold the applicant's row. One that goes to an officer holds it, too, even by a typed number, because
    its approval and a later confirmation would otherwise grant the row twice."""
    rows = store.lock_running(tx, case.item, _list_keys(tx, item, form))
    # an open row comes first, because that is the one which the pages have shown
    listed = sorted(rows, key=lambda offer: offer.state != "open")
    offer = next((offer for offer in listed if offer.state in ("open", "refused") and not offer.is_cancelled), None)
    if offer is None:
        return Listing(reasons=("offer-used" if listed else "not-listed",))
    is_proved = domain.is_checked_in_person(tx.actor) and domain.is_entitled(offer.entitlement, tx.account)
    store.claim(tx.session, offer.id, case.number, case.applicant if is_proved else None)
    if not is_proved:
        return Listing(reasons=("offer-unproved",))
    granted = fit_to_item(tx, offer, item)
    if granted is None:
        return Listing(reasons=("offer-outdated",))
    return Listing(granted=granted)


def _list_keys(tx: Transaction, item: ServiceItem, form: Mapping[str, Any]) -> list[str]:
    """A form that names somebody else must not use up the row of whoever has sent it."""
    verified = domain.list_verified_keys(tx.account)
    if tx.actor.is_company:
        return verified
    others = [key for key in _list_typed_keys(item, form, ID_NUMBER) if key not in verified]
    return [*(others or verified), *_list_typed_keys(item, form, CREDIT_CODE)]


def _list_typed_keys(item: ServiceItem, form: Mapping[str, Any], fact: str) -> list[str]:
    is_company = fact == CREDIT_CODE
    answers = [
        form.get(name, "") for name, question in item.form.questions.items() if question.schema.get(MARK) == fact
    ]
    numbers = [normalize_listed(str(answer), is_company=is_company) for answer in answers]
    return [domain.make_key(number, is_company=is_company) for number in numbers if number]
