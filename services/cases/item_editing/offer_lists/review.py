"""Shows the approver of a list what its last check has found, and how its sheet was read."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal

from chassis.domain.responses.offers import GrantGroup, ListReview, OtherName, Overlap
from services.cases.core.offers import list_store, meaning, store, unread_store
from services.cases.core.offers.check_store import EarlierGrants, OtherList
from services.cases.core.offers.domain import OfferList
from services.cases.core.transaction import Transaction
from services.cases.filing.automatic.promise import is_instant
from services.cases.item_editing.offer_lists import access
from services.cases.item_editing.offer_lists.check import check_rows, find_saved, load_companies
from services.cases.item_editing.offer_lists.queries import PAGE_SIZE


def get_offer_list_review(tx: Transaction, list_id: str, first_line: int = 0, unread_page: int = 1) -> ListReview:
    offer_list = access.require_list(tx, list_id)
    check = find_saved(tx, offer_list)
    if check is None:
        check = check_rows(tx, access.lock_list(tx, list_id))
    findings = check.findings
    ticked = offer_list.ticked or ()
    titles = {found.id: found.title for found in list_store.load_many(tx.session, ticked).values()}
    return {
        "seen_at": check.checked_at.isoformat(),
        "obstacle": _find_obstacle(tx, offer_list),
        "referred_lines": findings.referred_lines,
        "earlier": _describe_earlier(tx, findings.earlier),
        "overlaps": _describe_overlaps(findings.overlaps),
        "ticked": [titles.get(group) for group in ticked],
        "names": check.names,
        "other_names": _describe_other_names(tx, offer_list, findings.other_name_lines, first_line),
        "sheet": list_store.load_sheet_review(tx.session, offer_list.id),
        "unread": unread_store.load(tx, offer_list.id, unread_page) if offer_list.status == "in-review" else None,
    }


def _find_obstacle(tx: Transaction, offer_list: OfferList) -> Literal["outdated", "not-automatic"] | None:
    if is_outdated(tx, offer_list):
        return "outdated"
    return None if is_instant(tx, tx.catalogue.get(offer_list.item)) else "not-automatic"


def is_outdated(tx: Transaction, offer_list: OfferList) -> bool:
    listed = tx.item(offer_list.item, offer_list.item_version)
    return meaning.fit_granted({}, listed.description, tx.catalogue.get(offer_list.item).description) is None


def _describe_earlier(tx: Transaction, groups: Sequence[EarlierGrants] | None) -> list[GrantGroup] | None:
    if groups is None:
        return None
    lists = list_store.load_many(tx.session, [group.list_id for group in groups if group.list_id])
    return [_describe_group(group, lists.get(group.list_id or "")) for group in groups]


def _describe_group(group: EarlierGrants, granted_from: OfferList | None) -> GrantGroup:
    return {
        "tick": group.tick,
        "title": granted_from.title if granted_from else None,
        "is_cancelled": granted_from is not None and granted_from.status == "cancelled",
        "first_day": group.first_day,
        "last_day": group.last_day,
        "lines": group.lines,
    }


def _describe_overlaps(others: Sequence[OtherList] | None) -> list[Overlap] | None:
    if others is None:
        return None
    return [Overlap(title=other.title, lines=other.lines) for other in others]


def _describe_other_names(
    tx: Transaction, offer_list: OfferList, lines: Sequence[int], first_line: int
) -> list[OtherName]:
    shown = [line for line in lines if line >= first_line][:PAGE_SIZE]
    offers = store.load_lines(tx, offer_list.id, shown)
    companies = load_companies(tx, offers)
    names: list[OtherName] = []
    for offer in offers:
        known = None
        if company := companies.get(offer.entitlement.number):
            known = company.name
        names.append(OtherName(line=offer.line, listed=offer.entitlement.name, known=known))
    return names
