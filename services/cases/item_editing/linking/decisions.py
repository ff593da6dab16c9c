"""What people decide on the page of links. A supervisor's decision is stored for each of their own items, so that it
changes nothing for other departments and districts."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.document_links import LinkPart
from onehall.contracts.errors import SIGNER, ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from onehall.contracts.questions.form import Holder
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.links.model import Link, Part, Target
from services.cases.core.transaction import Transaction
from services.cases.item_editing.linking import queries
from services.cases.item_editing.linking.commands import Decision, save_links
from services.cases.item_editing.linking.rows import Row
from services.cases.item_editing.signing_exemptions import can_relink
from services.cases.rules.validation import field_error


def confirm_links(tx: Transaction, ids: Sequence[str]) -> None:
    decisions = [Decision(_list_targets(tx, row), row.link, [row.new_type]) for row in _lock_rows(tx, ids)]
    _save(tx, decisions)


def save_link(
    tx: Transaction,
    row_id: str,
    types: Sequence[str],
    holder: Holder,
    new_type: str = "",
    item: str = "",
    own_in: Sequence[str] = (),
    parts: Sequence[LinkPart] = (),
) -> None:
    """With an `item`, the link is an exception for the services that have its name. `own_in` has codes of the row's
    `situations`."""
    (row,) = _lock_rows(tx, [row_id])
    targets = _list_targets(tx, row)
    if item:
        names = {material.service.item: material.service_name for material in row.materials}
        if item not in names:
            raise NotFound("item", item[:64])
        targets = [Target(row.name, code) for code, name in names.items() if name == names[item]]
    offered = [situation["code"] for situation in row.situations]
    if not set(own_in) <= set(offered):
        raise InvalidInput([field_error("/own_in", "enum", offered)])
    named = tuple(Part(part["name"].strip(), tuple(part["types"]), part["holder"]) for part in parts)
    link = Link(tuple(types), holder, tuple(code for code in offered if code in own_in), named)
    _save(tx, [Decision(targets, link, [new_type])])


def take_back_link(tx: Transaction, row_id: str) -> None:
    (row,) = _lock_rows(tx, [row_id])
    if not row.is_exception and not queries.decides_for_city(tx.actor):
        raise NotPermitted("link_documents")
    _save(tx, [Decision(row.targets, None)])


def _save(tx: Transaction, decisions: Sequence[Decision]) -> None:
    """Operators need no signer, as with their files and commands."""
    codes: set[str] = set()
    for decision in decisions:
        codes.update(target.item for target in decision.targets)
    if not queries.decides_for_city(tx.actor) and not can_relink(tx, codes):
        raise ActionNotAllowed("link", SIGNER)
    save_links(tx.session, decisions, tx.actor.subject)


def _lock_rows(tx: Transaction, ids: Sequence[str]) -> list[Row]:
    queries.require_may_link(tx.actor)
    catalogue_store.lock(tx.session)
    return queries.require_rows(tx, ids)


def _list_targets(tx: Transaction, row: Row) -> list[Target]:
    return row.targets if queries.decides_for_city(tx.actor) else row.item_targets
