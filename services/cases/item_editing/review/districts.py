"""Withdraws the item of a district that a change removes, and restores it if a change adds the district again."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from chassis.db import change_log
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue import withdrawal
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.catalogue.validation.error_messages import item_error
from services.cases.city.cross_region import office_gaps
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts.commands import notify_of_withdrawal
from services.cases.item_editing import store
from services.cases.item_editing.domain import Draft


def list_removed(draft: Draft, published: Draft | None) -> list[str]:
    """Return the codes of the published items whose districts the draft no longer has."""
    if published is None:
        return []
    kept = {str(item["region"]) for item in split_by_region(draft.source).values()}
    items = split_by_region(published.source)
    return [code for code in published.base_versions if str(items[code]["region"]) not in kept]


def list_errors(draft: Draft, removed: list[str], items: Mapping[str, ServiceItem]) -> Iterator[ItemError]:
    for bundle in items.values():
        if bundle.is_online and any(part.item in removed for part in bundle.parts):
            yield item_error(draft.code, "$.regions", "region-in-bundle", bundle=bundle.name)


def list_restoration_errors(tx: Transaction, codes: Iterable[str]) -> list[ItemError]:
    """An item that was open when it was withdrawn is open again once it is restored."""
    items = [tx.catalogue.handovers.apply(catalogue_store.load_last_open(tx.session, code)[0]) for code in codes]
    return office_gaps.list_errors(tx.places, items)


def restore_added(tx: Transaction, draft: Draft, published: Draft, approver: str) -> None:
    added = [code for code in split_by_region(draft.source) if code not in published.base_versions]
    if known := store.load_published_versions(tx.session, added):
        if errors := list_restoration_errors(tx, known):
            raise BrokenCatalogue(errors)
        for code in withdrawal.restore(tx.session, known, tx.now, tx.catalogue):
            change_log.record(tx.session, "item", code, "restored", approver)


def withdraw_removed(tx: Transaction, draft: Draft, published: Draft, approver: str) -> None:
    if removed := list_removed(draft, published):
        for item, _ in withdrawal.withdraw(tx.session, removed, None, tx.now, tx.catalogue):
            notify_of_withdrawal(tx.session, item.code, None, tx.now)
            change_log.record(tx.session, "item", item.code, "withdrawn", approver)
