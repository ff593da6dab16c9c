"""Lets people switch off recommendations (offers) on the home page, and switch them on again."""

from __future__ import annotations

from chassis.domain.responses.items import NamedItem
from onehall.contracts.errors import NotPermitted
from services.cases.core.transaction import Transaction
from services.cases.lists.my_cases import store
from services.cases.rules.workflow import roles


def set_offer(tx: Transaction, item: str, is_wanted: bool) -> None:
    """Save whether the person wants this item to be offered. Raise `NotFound` for an unknown item."""
    subject = _themselves(tx)
    known = tx.catalogue.get(item).code
    if is_wanted:
        store.undo_decline(tx.session, subject, known)
    else:
        store.decline(tx.session, subject, known, tx.now)


def list_declined_offers(tx: Transaction) -> list[NamedItem]:
    """List the items that the person does not want to be offered."""
    codes = store.list_declined(tx.session, _themselves(tx))
    return [{"item": code, "item_name": tx.catalogue.name_of(code)} for code in codes]


def _themselves(tx: Transaction) -> str:
    """Return the person's account. Raise `NotPermitted` for anybody who acts for them."""
    actor = tx.actor
    if not actor.subject or roles.is_api_client(actor) or actor.act is not None or actor.mandate is not None:
        raise NotPermitted("set_offer")
    return actor.subject
