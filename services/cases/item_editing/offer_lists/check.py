"""Finds what would send the unused rows of a list to an officer, and saves what the approver ticks.

A check decrypts every row and looks up its earlier cases, which takes too long for each view of a long list. So it is
saved until this list or another of its benefit changes, or somebody asks for a new one. The page shows it with its
time. No decision rests on a saved check: the approval makes a new one, and each confirmation looks up its own row.
"""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Final

from chassis.domain.responses.offers import BATCH_SIZE, Ticks
from onehall.contracts.errors import ActionNotAllowed
from onehall.contracts.identity_verification import Comparison
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.core.holdings.domain import Holder, Holdings
from services.cases.core.holdings.queries import load_holdings
from services.cases.core.holdings.scope import find_scope
from services.cases.core.offers import check_store, list_store, store
from services.cases.core.offers.check_store import EarlierGrants, Findings, ListCheck, OtherList
from services.cases.core.offers.domain import Offer, OfferList
from services.cases.core.offers.names import compare_company
from services.cases.core.offers.other_periods import is_other_period
from services.cases.core.parties import store as parties
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day
from services.cases.rules.company import Company

READING_TIME: Final = timedelta(minutes=10)
"""For so long, a list that the check has named may pay further people, or its payments would stop every approval."""
_WITHOUT_LIST: Final = "without-list"
_HOLDERS_AT_ONCE: Final = 100
"""Other calls wait while their numbers are hashed."""


@dataclass(frozen=True, slots=True)
class _Grant:
    """An earlier grant to the person or company in a line."""

    line: int
    case: str
    granted_at: datetime
    list_id: str | None


@dataclass(frozen=True, slots=True)
class _Inspection:
    """`grants` are those that are not ticked yet, or None if there may be others."""

    other_lists: str
    grants: list[_Grant] | None
    overlaps: list[OtherList] | None
    referred_lines: list[int]
    lines_by_comparison: Mapping[Comparison, list[int]]

    def summarize(self, now: datetime) -> ListCheck:
        earlier = None
        if self.grants is not None:
            earlier = list(map(_summarize_group, _group(self.grants).values()))
        findings = Findings(earlier, self.overlaps, self.referred_lines, self.lines_by_comparison["differs"])
        names = {}
        for comparison, lines in self.lines_by_comparison.items():
            names[comparison] = len(lines)
        return ListCheck(now, self.other_lists, findings, names)


def find_saved(tx: Transaction, offer_list: OfferList) -> ListCheck | None:
    """Return the saved check, unless the other lists have changed since."""
    saved = check_store.load(tx.session, offer_list.id)
    if saved is None or saved.other_lists != _hash_other_lists(tx, offer_list):
        return None
    return saved


def check_rows(tx: Transaction, offer_list: OfferList) -> ListCheck:
    """The list must be locked."""
    check = _inspect(tx, offer_list).summarize(tx.now)
    check_store.save(tx.session, offer_list.id, check)
    return check


def check_at_approval(tx: Transaction, offer_list: OfferList, ticks: Ticks) -> list[str]:
    """Check the rows again, save the ticked grants with their rows, and return their groups. Raise `ActionNotAllowed`
    if the approver has read something else."""
    inspection = _inspect(tx, offer_list)
    current = inspection.summarize(tx.now)
    saved = check_store.load(tx.session, offer_list.id) or current
    seen_at = _read_seen_at(ticks, saved)
    # if a later check has replaced the one that was read, it is not known what that one said
    if saved.checked_at != seen_at or not _still_holds(saved, current):
        raise ActionNotAllowed("approve_offer_list", "changed")
    ticked = _find_ticked(inspection.grants or [], ticks["groups"], seen_at)
    if ticked:
        current = _save_ticked(tx, offer_list, inspection, ticked).summarize(tx.now)
    check_store.save(tx.session, offer_list.id, current)
    return list(ticked)


def _still_holds(read: ListCheck, current: ListCheck) -> bool:
    if current.checked_at - read.checked_at > READING_TIME:
        return current.findings == read.findings
    return current.findings.list_subjects() <= read.findings.list_subjects()


def _read_seen_at(ticks: Ticks, saved: ListCheck) -> datetime:
    """An approval that names no check is held to the saved one."""
    if not ticks["seen_at"]:
        return saved.checked_at
    try:
        return datetime.fromisoformat(ticks["seen_at"]).astimezone()
    except ValueError, OverflowError:
        raise ActionNotAllowed("approve_offer_list", "changed") from None


def _find_ticked(grants: Sequence[_Grant], ticks: Sequence[str], seen_at: datetime) -> dict[str, list[_Grant]]:
    """A tick stands for exactly the grants that were shown, and never for a later one."""
    groups = _group([grant for grant in grants if grant.granted_at <= seen_at])
    ticked = {name: group for name, group in groups.items() if _make_tick(group) in ticks}
    if len(ticked) < len(set(ticks)):
        raise ActionNotAllowed("approve_offer_list", "changed")
    return ticked


def _save_ticked(
    tx: Transaction, offer_list: OfferList, inspection: _Inspection, ticked: Mapping[str, list[_Grant]]
) -> _Inspection:
    """Return the inspection without these grants."""
    cases_by_line = defaultdict(list)
    for group in ticked.values():
        for grant in group:
            cases_by_line[grant.line].append(grant.case)
    store.save_ticked(tx.session, offer_list.id, cases_by_line)
    others = [grant for grant in inspection.grants or () if grant.case not in cases_by_line.get(grant.line, ())]
    return replace(inspection, grants=others)


def _inspect(tx: Transaction, offer_list: OfferList) -> _Inspection:
    # read first, so that a list that changes during the check causes another check
    other_lists = _hash_other_lists(tx, offer_list)
    offers = _load_unused(tx, offer_list)
    holdings = _load_holdings(tx, offer_list, offers)
    return _Inspection(
        other_lists=other_lists,
        grants=_find_grants(tx, offer_list, holdings),
        overlaps=_find_overlaps(tx, offer_list),
        referred_lines=[offer.line for offer, found in holdings if found.refusals],
        lines_by_comparison=_compare_names(tx, offers),
    )


def _hash_other_lists(tx: Transaction, offer_list: OfferList) -> str:
    items = find_scope(tx.catalogue, offer_list.item).codes
    return check_store.hash_other_lists(tx.session, offer_list.id, items, filing_day(tx.now))


def _find_overlaps(tx: Transaction, offer_list: OfferList) -> list[OtherList] | None:
    overlaps = store.list_overlaps(tx, offer_list.id, find_scope(tx.catalogue, offer_list.item).codes)
    if overlaps is None:
        return None
    return [OtherList(str(overlap.id), overlap.title, sorted(overlap.lines)) for overlap in overlaps]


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
    if not all(holdings.is_complete for _, holdings in rows):
        return None
    list_ids = {grant.offer_list for _, holdings in rows for grant in holdings.grants if grant.offer_list}
    lists = list_store.load_many(tx.session, list_ids)
    grants = []
    for offer, holdings in sliced(rows):
        for case in holdings.cases:
            granted_from = lists.get(case.offer_list or "")
            if case.granted_at and not is_other_period(offer_list, offer, case.number, granted_from):
                grants.append(_Grant(offer.line, case.number, case.granted_at, case.offer_list))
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
        groups[grant.list_id or _WITHOUT_LIST].append(grant)
    return groups


def _summarize_group(group: Sequence[_Grant]) -> EarlierGrants:
    return EarlierGrants(
        list_id=group[0].list_id,
        tick=_make_tick(group),
        first_day=filing_day(group[-1].granted_at).isoformat(),
        last_day=filing_day(group[0].granted_at).isoformat(),
        lines=sorted({grant.line for grant in group}),
    )


def _make_tick(group: Sequence[_Grant]) -> str:
    return hashlib.sha256(repr(sorted((grant.line, grant.case) for grant in group)).encode()).hexdigest()


def load_companies(tx: Transaction, offers: Sequence[Offer]) -> dict[str, Company]:
    codes = [offer.entitlement.number for offer in offers if offer.entitlement.is_company]
    return parties.load_by_codes(tx.session, codes)


def _compare_names(tx: Transaction, offers: Sequence[Offer]) -> dict[Comparison, list[int]]:
    companies = load_companies(tx, offers)
    lines: dict[Comparison, list[int]] = {"same": [], "differs": [], "not-compared": []}
    for offer in sliced(offers):
        comparison = _compare_name(offer, companies.get(offer.entitlement.number))
        lines[comparison].append(offer.line)
    return lines


def _compare_name(offer: Offer, company: Company | None) -> Comparison:
    """A person's row has an account only if its name was that account's, at the upload or since."""
    if offer.entitlement.is_company:
        return compare_company(offer.entitlement, company)
    if offer.account:
        return "same"
    return "differs" if offer.has_other_name else "not-compared"
