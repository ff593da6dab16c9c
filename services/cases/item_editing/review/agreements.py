"""A department agrees to its part in another department's bundle, or sends the bundle back."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import asdict, replace

from chassis.db import change_log
from chassis.domain.responses.item_bundles import BundleAgreement, Text
from onehall.contracts.errors import NotFound, NotPermitted, TextChanged
from onehall.contracts.regions import is_competent
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.source.compiler import compile_source
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access, queries, store
from services.cases.item_editing.bundles import proposals, views
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.review import commands
from services.cases.item_editing.review.domain import Review


def list_waiting(tx: Transaction) -> dict[str, Text]:
    """Return the names of the bundles that wait for the actor's department, by their codes."""
    drafts = store.list_awaiting_agreement(tx.session)
    return {each.code: each.source["name"] for each in drafts if _awaited_of(tx, each)}


def get_agreement(tx: Transaction, code: str) -> BundleAgreement:
    draft = _require_involved(tx, code)
    items = proposals.load_parts(tx, draft.source)
    own = _own(tx, items)
    regions = [views.part_views(each, items) for each in compile_source(draft.source, online=True) if "parts" in each]
    return {
        "name": draft.source["name"],
        "department": draft.department,
        "revision": draft.revision,
        "parts": [part for parts in regions if any(each["item"] in own for each in parts) for part in parts],
        "own": own,
        "awaited": _awaited_of(tx, draft),
    }


def answer(tx: Transaction, code: str, revision: int, agrees: bool, reason: str = "") -> None:
    """Answer for all parts for which the actor is competent. The last agreement publishes an approved bundle."""
    code = _require_involved(tx, code).code
    catalogue_store.lock(tx.session)
    store.lock(tx.session, code)
    draft = queries.find(tx, code)
    if revision != draft.revision or not (own := _awaited_of(tx, draft)):
        raise TextChanged("item", code, draft.revision)
    if not agrees:
        commands.send_back(tx, draft, reason)
        return
    review = Review.of(draft)
    review = replace(review, awaited=[each for each in review.awaited if each not in own])
    store.set_status(tx.session, code, draft.status, asdict(review))
    change_log.record(tx.session, "item", code, f"agreed to for {', '.join(own)}", tx.actor.subject)
    commands.publish_if_ready(tx, code)


def _require_involved(tx: Transaction, code: str) -> Draft:
    """Other departments see a bundle in review or as it is published, but no work in progress."""
    if not access.is_officer(tx.actor) or tx.actor.is_case_system:
        raise NotPermitted("review_items")
    found = queries.find(tx, code)
    draft = queries.published(tx, code) if found.status == "draft" else found
    if draft is None or not _own(tx, proposals.part_codes(draft.source)):
        raise NotFound("item", code)
    return draft


def _awaited_of(tx: Transaction, draft: Draft) -> list[str]:
    is_open = draft.status in store.IN_REVIEW and tx.actor.subject not in draft.authors
    return _own(tx, Review.of(draft).awaited) if is_open else []


def _own(tx: Transaction, codes: Iterable[str]) -> list[str]:
    items = (tx.catalogue.get(code) for code in codes if code in tx.catalogue)
    return [each.code for each in items if is_competent(tx.actor, each.department, each.region, each.code)]
