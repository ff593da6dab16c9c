"""The answers with which an offer is confirmed on the page that shows it. Looking at that page begins no draft."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.for_whom import SELF, to_request
from chassis.domain.responses.offer_page import OfferForm, OfferPage
from onehall.contracts import access
from onehall.contracts.questions import held_licence
from services.cases.casework.offer_views import describe_offer, fit_to_item
from services.cases.catalogue.applicant_facts import CASE
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.validation.automatic_rules import is_generated, list_obstacles
from services.cases.core import access_log
from services.cases.core.offers import domain, matching
from services.cases.core.offers.domain import Offer
from services.cases.core.transaction import Transaction
from services.cases.documents.for_whom.question import find_for_page, narrow_to_offer
from services.cases.documents.prefilling.queries import known_answers
from services.cases.filing.automatic.confirmation import make_fingerprint
from services.cases.filing.automatic.promise import is_instant_for_actor
from services.cases.filing.drafts import bank_accounts, member_answers, store
from services.cases.filing.drafts.domain import Draft
from services.cases.filing.drafts.queries import load_draft
from services.cases.rules.workflow import roles


def get_offer_page(tx: Transaction, account: Mapping[str, Any] | None, item: str = "") -> OfferPage:
    """Return the actor's offers, those of `item` first."""
    roles.applicant_of(tx.actor)
    offers = sorted(matching.match_offers(tx, account), key=lambda offer: offer.item != item)
    return {
        "may_see": domain.can_see(tx.actor),
        "offers": [describe_offer(tx, offer) for offer in offers],
        "form": _describe_form(tx, offers[0], account) if offers else None,
    }


def _describe_form(tx: Transaction, offer: Offer, account: Mapping[str, Any] | None) -> OfferForm | None:
    item = tx.catalogue.get(offer.item)
    if not _needs_only_answers(tx, item):
        return None
    draft = _load_newest_draft(tx, item, account)
    if draft and (draft.item_version != item.version or member_answers.list_masked_fields(tx, draft)):
        return None
    if draft and to_request(draft.for_whom) not in ({}, {"relation": SELF}):
        # only the pages of an application show the person or the account that a draft has beside its form
        return None
    answers = draft.form if draft else {}
    sources = draft.sources if draft else {}
    # the earlier case may have been refused since the draft was begun
    reused = [name for name, source in sources.items() if source == CASE]
    for name in reused:
        del answers[name], sources[name]
    for name, (value, source) in known_answers(tx, item.code, account, answers).items():
        if draft is None or name not in draft.entries or name in reused:
            answers[name] = value
            sources[name] = source
    return {
        "item": item.description,
        "fingerprint": make_fingerprint(tx, offer),
        "is_instant": is_instant_for_actor(tx, item.code) and fit_to_item(tx, offer, item) is not None,
        "draft": draft.id if draft else None,
        "for_whom": narrow_to_offer(find_for_page(tx, item, answers)),
        "answers": answers,
        "sources": sources,
        "foreign_accounts": bank_accounts.list_foreign(tx, item, answers, sources, draft),
    }


def _needs_only_answers(tx: Transaction, item: ServiceItem) -> bool:
    """Documents, rows, a choice of licence, a fee and a visit are on the pages of an application."""
    if item.automatic is None or list_obstacles(item, item.automatic):
        return False
    if item.form.groups or held_licence.is_in(item.description):
        return False
    return all(
        document.is_own_id or document.is_own_licence or is_generated(document, tx.catalogue)
        for document in item.documents
        if document.is_required
    )


def _load_newest_draft(tx: Transaction, item: ServiceItem, account: Mapping[str, Any] | None) -> Draft | None:
    begun = store.list_of(tx.session, tx.actor.subject, item.code, tx.now, 1)
    if not begun:
        return None
    draft = load_draft(tx, str(begun[0].id))
    access_log.log_personal_data_access(tx, draft.applicant, access.DRAFT)
    return member_answers.prefill(tx, draft, account)
