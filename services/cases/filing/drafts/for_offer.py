"""Shows people their offers, and prepares the application that confirms one."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any

from chassis.domain.for_whom import ACCOUNT
from chassis.domain.responses.offers import OfferDraft, OwnOffers
from onehall.contracts.errors import NotFound
from services.cases.casework.offer_views import describe_offer
from services.cases.core.offers import domain, matching
from services.cases.core.transaction import Transaction
from services.cases.documents.for_whom.question import find_for_page, narrow_to_offer
from services.cases.filing.automatic.confirmation import make_fingerprint
from services.cases.filing.drafts import commands, prefills, store
from services.cases.rules import validation
from services.cases.rules.workflow import roles


def get_offers(tx: Transaction, account: Mapping[str, Any] | None) -> OwnOffers:
    roles.applicant_of(tx.actor)
    offers = [describe_offer(tx, offer) for offer in matching.match_offers(tx, account)]
    return {"may_see": domain.can_see(tx.actor), "offers": offers}


def add_offer(tx: Transaction, item: dict[str, Any], account: Mapping[str, Any] | None = None) -> dict[str, Any]:
    """Return the description with the `list_offer` that the actor would confirm by filing it."""
    offer = matching.find_next(tx, item["code"], account)
    if offer is None:
        return item
    return item | {"list_offer": describe_offer(tx, offer), "offer_fingerprint": make_fingerprint(tx, offer)}


def begin_for_offer(tx: Transaction, item: str, account: Mapping[str, Any] | None) -> OfferDraft:
    """A second press, also a colleague's, leads to the same draft. Raise `NotFound` if there is no open offer."""
    applicant = roles.applicant_of(tx.actor).subject
    store.lock_applicant(tx.session, applicant)
    if not account or matching.find_next(tx, item, account) is None:
        raise NotFound("offer", item)
    asks_for_account = narrow_to_offer(find_for_page(tx, tx.catalogue.get(item), {})) is not None
    if begun := store.list_of(tx.session, applicant, item, tx.now, 1):
        draft_id = str(begun[0].id)
    else:
        draft_id = str(uuid.uuid4())
        commands.begin_draft(tx, draft_id, item, account, asks_for_whom=asks_for_account)
    draft = store.load(tx.session, tx.ciphers.drafts, draft_id, applicant)
    if draft is None:
        raise NotFound("offer", item)
    validator = tx.item(item, draft.item_version).validator
    faults = validation.errors_in(validation.only_asked(prefills.drop_rejected(tx, draft).form, validator), validator)
    lacks_account = asks_for_account and draft.asks_for_whom and ACCOUNT not in draft.for_whom
    return {"draft": draft_id, "is_complete": not (faults or lacks_account)}
