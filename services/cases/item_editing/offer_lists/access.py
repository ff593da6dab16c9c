"""Who may work on a list: the officers who are competent for its service today."""

from __future__ import annotations

from onehall.contracts.errors import NotFound, NotPermitted
from onehall.contracts.regions import is_competent
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.draft_access import parse_id
from services.cases.core.offers import list_store
from services.cases.core.offers.domain import OfferList
from services.cases.core.offers.matching import takes_lists
from services.cases.core.signing.confirmation import can_confirm
from services.cases.core.signing.requirement import find_service_requirement
from services.cases.core.transaction import Transaction
from services.cases.item_editing.access import is_editor, is_officer, require_editor


def require_officer(tx: Transaction) -> None:
    if not is_officer(tx.actor):
        raise NotPermitted("offer_lists")


def is_own_item(tx: Transaction, code: str) -> bool:
    if code not in tx.catalogue:
        return False
    item = tx.catalogue.get(code)
    return is_competent(tx.actor, item.department, item.region, code)


def require_listed_item(tx: Transaction, code: str) -> ServiceItem:
    require_editor(tx.actor)
    if not takes_lists(tx.catalogue, code) or not is_own_item(tx, code):
        raise NotFound("item", code)
    return tx.catalogue.get(code)


def require_list(tx: Transaction, list_id: str) -> OfferList:
    require_officer(tx)
    parsed = parse_id(list_id)
    found = list_store.load(tx.session, parsed) if parsed else None
    if found is None or found.status == "uploading" or not is_own_item(tx, found.item):
        raise NotFound("offer-list", list_id)
    return found


def lock_list(tx: Transaction, list_id: str) -> OfferList:
    found = require_list(tx, list_id)
    return list_store.lock(tx.session, found.id) or found


def lacks_signer(tx: Transaction, offer_list: OfferList) -> bool:
    """A list decides all its cases in advance, so under a signing rule its approval is their signature."""
    requirement = find_service_requirement(tx, tx.catalogue.get(offer_list.item))
    return not can_confirm(requirement, tx.actor.subject, offer_list.uploaded_by)


def can_cancel(tx: Transaction, offer_list: OfferList) -> bool:
    """Every reviewer may reject a list. Taking back what was offered needs an editor or a supervisor."""
    return offer_list.status == "in-review" or (offer_list.status == "approved" and is_editor(tx.actor))
