"""Shows the approver of a list what would send its unused rows to an officer, and saves what they tick."""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Final, Literal

from chassis.domain.responses.offers import BATCH_SIZE, GrantGroup, ListReview, OtherName, Ticks
from onehall.contracts.errors import ActionNotAllowed
from onehall.contracts.identity_verification import Comparison
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.core.holdings.domain import Holder, Holdings
from services.cases.core.holdings.queries import load_holdings
from services.cases.core.offers import list_store, meaning, store, unread_store
from services.cases.core.offers.domain import Offer, OfferList
from services.cases.core.offers.names import compare_company
from services.cases.core.offers.other_periods import is_other_period
from services.cases.core.parties import store as parties
from services.cases.core.transaction import Transaction
from services.cases.filing.automatic.promise import is_instant
from services.cases.item_editing.offer_lists import access
from services.cases.item_editing.offer_lists.queries import PAGE_SIZE
from services.cases.rules.case_number import filing_day
from services.cases.rules.company import Company

_WITHOUT_LIST: Final = "without-list"
_HOLDERS_AT_ONCE: Final = 100
"""Other calls wait while their numbers are hashed."""


@dataclass(frozen=True, slots=True)
class _Grant:
    """An earlier grant to the person or company in a line."""

    line: int
    case: str
    granted_at: datetime
    offer_list: OfferList | None


def get_offer_list_review(tx: Transaction, list_id: str, first_line: int = 0, unread_page: int = 1) -> ListReview:
    offer_list = access.require_list(tx, list_id)
    offers = _load_unused(tx, offer_list)
    holdings = _load_holdings(tx, offer_list, offers)
    grants = _find_grants(tx, offer_list, holdings)
    ticked = offer_list.ticked or ()
    titles = {found.id: found.title for found in list_store.load_many(tx.session, ticked).values()}
    companies = parties.load_by_codes(
        tx.session, [row.entitlement.number for row in offers if row.entitlement.is_company]
    )
    names: dict[Comparison, int] = {"same": 0, "differs": 0, "not-compared": 0}
    other_names: list[OtherName] = []
    for offer in sliced(offers):
        company = companies.get(offer.entitlement.number)
        comparison = _compare_name(offer, company)
        names[comparison] += 1
        if comparison == "differs" and offer.line >= first_line and len(other_names) < PAGE_SIZE:
            known = company.name if company else None
            other_names.append({"line": offer.line, "listed": offer.entitlement.name, "known": known})
    return {
        "seen_at": tx.now.isoformat(),
        "obstacle": _find_obstacle(tx, offer_list),
        "referred_lines": [offer.line for offer, found in holdings if found.refusals],
        "earlier": None if grants is None else [_describe_group(group) for group in _group(grants).values()],
        "ticked": [titles.get(group) for group in ticked],
        "names": names,
        "other_names": other_names,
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


def save_ticks(tx: Transaction, offer_list: OfferList, ticks: Ticks) -> list[str]:
    """Save the ticked grants with their rows, and return their groups. Raise `ActionNotAllowed` unless they are exactly
    those that the review has shown. Later ones are left out, or a running list would keep the page outdated."""
    grants = _find_grants(tx, offer_list, _load_holdings(tx, offer_list, _load_unused(tx, offer_list))) or []
    try:
        seen_at = datetime.fromisoformat(ticks["seen_at"])
    except ValueError:
        raise ActionNotAllowed("approve_offer_list", "changed") from None
    groups = _group([grant for grant in grants if grant.granted_at.timestamp() <= seen_at.timestamp()])
    ticked = {name: group for name, group in groups.items() if _make_tick(group) in ticks["groups"]}
    if len(ticked) < len(set(ticks["groups"])):
        raise ActionNotAllowed("approve_offer_list", "changed")
    cases_by_line = defaultdict(list)
    for group in ticked.values():
        for grant in group:
            cases_by_line[grant.line].append(grant.case)
    store.save_ticked(tx.session, offer_list.id, cases_by_line)
    return list(ticked)


def _load_unused(tx: Transaction, offer_list: OfferList) -> list[Offer]:
    offers: list[Offer] = []
    line = 0
    while batch := store.load_page(tx, offer_list.id, line, BATCH_SIZE):
        offers += [offer for offer in batch if offer.is_available]
        line = batch[-1].line + 1
    return offers


def _load_holdings(tx: Transaction, offer_list: OfferList, offers: Sequence[Offer]) -> list[tuple[Offer, Holdings]]:
    found: list[Holdings] = []
    for start in range(0, len(offers), _HOLDERS_AT_ONCE):
        holders = [_make_holder(offer) for offer in offers[start : start + _HOLDERS_AT_ONCE]]
        found += load_holdings(tx, offer_list.item, holders)
    return list(zip(offers, found, strict=True))


def _find_grants(tx: Transaction, offer_list: OfferList, rows: Sequence[tuple[Offer, Holdings]]) -> list[_Grant] | None:
    """Return the grants that are not ticked yet, or None if there may be others."""
    if not all(holdings.is_complete for _, holdings in rows):
        return None
    list_ids = {grant.offer_list for _, holdings in rows for grant in holdings.grants if grant.offer_list}
    lists = list_store.load_many(tx.session, list_ids)
    grants = []
    for offer, holdings in sliced(rows):
        for case in holdings.cases:
            granted_from = lists.get(case.offer_list or "")
            if case.granted_at and not is_other_period(offer_list, offer, case.number, granted_from):
                grants.append(_Grant(offer.line, case.number, case.granted_at, granted_from))
    return grants


def _make_holder(offer: Offer) -> Holder:
    numbers = (offer.entitlement.number,)
    accounts = (offer.account,) if offer.account else ()
    if offer.entitlement.is_company:
        return Holder(credit_codes=numbers, accounts=accounts)
    return Holder(id_numbers=numbers, accounts=accounts)


def _group(grants: Sequence[_Grant]) -> dict[str, list[_Grant]]:
    """The group with the newest grant comes first."""
    groups = defaultdict(list)
    for grant in sorted(grants, key=lambda grant: grant.granted_at, reverse=True):
        groups[grant.offer_list.id if grant.offer_list else _WITHOUT_LIST].append(grant)
    return groups


def _describe_group(group: Sequence[_Grant]) -> GrantGroup:
    offer_list = group[0].offer_list
    return {
        "tick": _make_tick(group),
        "title": offer_list.title if offer_list else None,
        "is_cancelled": offer_list is not None and offer_list.status == "cancelled",
        "first_day": filing_day(group[-1].granted_at).isoformat(),
        "last_day": filing_day(group[0].granted_at).isoformat(),
        "lines": sorted({grant.line for grant in group}),
    }


def _make_tick(group: Sequence[_Grant]) -> str:
    return hashlib.sha256(repr(sorted((grant.line, grant.case) for grant in group)).encode()).hexdigest()


def _compare_name(offer: Offer, company: Company | None) -> Comparison:
    """A person's row has an account only if its name was that account's, at the upload or since."""
    if offer.entitlement.is_company:
        return compare_company(offer.entitlement, company)
    if offer.account:
        return "same"
    return "differs" if offer.has_other_name else "not-compared"
