"""The versions of an item: lists them, makes a draft of an earlier one, withdraws the item and restores it."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db import change_log
from chassis.domain.responses.item_review import ItemVersion, ItemVersions
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.regions import is_competent
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue import withdrawal
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.decompiler import lift
from services.cases.city.store import count_bookings_of
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts.commands import notify_of_withdrawal
from services.cases.item_editing import commands, queries
from services.cases.item_editing import store as drafts
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.review import districts
from services.cases.item_editing.review.queries import names_in
from services.cases.rules.validation import field_error
from services.cases.rules.workflow.states import SUPERVISOR

PAGE_SIZE: Final = 10

_UP_TO = text(
    "SELECT version, origin, published_at FROM item_versions WHERE code = :code AND version <= :version"
    " ORDER BY version DESC LIMIT :most"
)
_SOURCE = text("SELECT source FROM item_versions WHERE code = :code AND version = :version")


def get_versions(tx: Transaction, code: str, up_to: int = 0) -> ItemVersions:
    draft = queries.require_own(tx, code)
    item = _own_item(tx, draft, code)
    code, published = (item.code, item.version) if item else (draft.code, 0)
    parameters = {"code": code, "version": min(up_to or published, published), "most": PAGE_SIZE + 1}
    rows = tx.session.execute(_UP_TO, parameters).all()
    contents = catalogue_store.load_versions(tx.session, [(code, row.version) for row in rows])
    contents.sort(key=lambda each: -each["version"])
    versions = [
        ItemVersion(before=before, after=after, origin=row.origin, published_at=row.published_at.isoformat())
        for row, after, before in zip(rows[:PAGE_SIZE], contents, [*contents[1:], {}], strict=False)
    ]
    return {
        "draft": queries.view(tx, draft, check=False),
        "item": code,
        "published": published,
        "versions": versions,
        "older": rows[-1].version if len(rows) > PAGE_SIZE else None,
        "names": names_in(tx, contents),
        "is_withdrawn": bool(item and item.is_withdrawn),
        "bookings": count_bookings_of(tx.session, [code]).total(),
        "may_withdraw": bool(item and tx.actor.has_role(SUPERVISOR)),
    }


def go_back(tx: Transaction, code: str, version: int, revision: int) -> None:
    """Make an earlier version the draft. It is reviewed like any change, and published as a new version."""
    draft = queries.require_own(tx, code)
    item = _own_item(tx, draft, code)
    if item is None or not 0 < version <= item.version or (earlier := tx.item(item.code, version)).is_withdrawn:
        raise InvalidInput([field_error("/version", "known", version)])
    source = tx.session.execute(_SOURCE, {"code": item.code, "version": version}).scalar()
    commands.save_draft(tx, draft.code, source or lift(earlier.description), revision)


def set_withdrawn(tx: Transaction, code: str, is_withdrawn: bool) -> None:
    """Withdraw or restore one district's item. Like closing it, this is for supervisors, and needs no review."""
    item = _own_item(tx, queries.require_own(tx, code), code)
    if item is None or item.code != code or not tx.actor.has_role(SUPERVISOR):
        raise NotPermitted("withdraw_items")
    if item.is_withdrawn and not is_withdrawn and districts.list_restoration_errors(tx, [code]):
        raise InvalidInput([field_error("/code", "office", code)])
    try:
        if is_withdrawn and withdrawal.withdraw(tx.session, [code], None, tx.now, tx.catalogue):
            notify_of_withdrawal(tx.session, code, None, tx.now)
            change_log.record(tx.session, "item", code, "withdrawn", tx.actor.subject)
        elif not is_withdrawn and withdrawal.restore(tx.session, [code], tx.now, tx.catalogue):
            change_log.record(tx.session, "item", code, "restored", tx.actor.subject)
    except BrokenCatalogue as broken:
        raise InvalidInput([field_error("/code", "part" if is_withdrawn else "broken", code)]) from broken


def _own_item(tx: Transaction, draft: Draft, code: str) -> ServiceItem | None:
    """Return the published item of this code, or else the first of its service that is in the actor's region."""
    versions = drafts.load_published_versions(tx.session, [code, *draft.base_versions])
    items = (tx.item(each, versions[each]) for each in sorted(versions, key=lambda each: (each != code, each)))
    return next((each for each in items if is_competent(tx.actor, each.department, each.region, each.code)), None)
