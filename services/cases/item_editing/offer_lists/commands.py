"""Approves, checks and cancels lists. Rows never change otherwise, so the second officer approves what they saw."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from chassis.db import job_scheduler
from chassis.domain.responses.offers import Ticks
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted
from services.cases.core.offers import domain, list_store, store, unread_store
from services.cases.core.offers.domain import OfferList
from services.cases.core.offers.matching import takes_lists
from services.cases.core.transaction import Transaction
from services.cases.item_editing.offer_lists import access, check, jobs, review
from services.cases.item_editing.offer_lists.upload import add_amounts
from services.cases.rules.case_number import filing_day


def approve_offer_list(
    tx: Transaction, list_id: str, account: Mapping[str, Any] | None, ticks: Ticks | None = None
) -> None:
    """`account` has the officer's own facts. Raise `ActionNotAllowed` with the obstacle."""
    offer_list = access.lock_list(tx, list_id)
    if offer_list.status == "approved":
        return
    if obstacle := _find_obstacle(tx, offer_list, account):
        raise ActionNotAllowed("approve_offer_list", obstacle)
    ticked = check.check_at_approval(tx, offer_list, ticks or Ticks(seen_at="", groups=[]))
    approved = replace(offer_list, status="approved", approved_by=tx.actor.subject, approved_at=tx.now, ticked=ticked)
    list_store.update(tx.session, approved)
    unread_store.delete(tx.session, approved.id)
    job_scheduler.at(tx.session, tx.now, jobs.ANNOUNCE, approved.id, {"line": 0})


def _find_obstacle(tx: Transaction, offer_list: OfferList, account: Mapping[str, Any] | None) -> str | None:
    if offer_list.status == "cancelled":
        return "cancelled"
    if offer_list.uploaded_by == tx.actor.subject:
        return "own"
    if access.lacks_signer(tx, offer_list):
        return "signer"
    if offer_list.last_day < filing_day(tx.now):
        return "ended"
    if not takes_lists(tx.catalogue, offer_list.item):
        return "closed"
    if review.is_outdated(tx, offer_list):
        return "outdated"
    related = [tx.actor.subject, *tx.actor.represents]
    if store.find_lines(tx, offer_list.id, domain.list_verified_keys(account), related):
        return "conflict"
    return None


def check_offer_list(tx: Transaction, list_id: str) -> None:
    check.check_rows(tx, access.lock_list(tx, list_id))


def cancel_offer_list(tx: Transaction, list_id: str) -> None:
    """What was granted stays. Nobody knows of a list that was never approved, so its rows go at once."""
    offer_list = access.lock_list(tx, list_id)
    if offer_list.status == "cancelled":
        return
    if not access.can_cancel(tx, offer_list):
        raise NotPermitted("cancel_offer_list")
    list_store.update(tx.session, replace(offer_list, status="cancelled", cancelled_by=tx.actor.subject))
    unread_store.delete(tx.session, offer_list.id)
    if offer_list.approved_at is None:
        store.delete_unused(tx.session, offer_list.id)


def cancel_offer(tx: Transaction, list_id: str, line: int) -> None:
    offer_list = access.lock_list(tx, list_id)
    if offer_list.status == "cancelled":
        return
    if not access.can_cancel(tx, offer_list):
        raise NotPermitted("cancel_offer")
    offer = store.lock_line(tx, offer_list.id, line)
    if offer is None:
        raise NotFound("offer", str(line))
    if offer.is_cancelled:
        return
    if not offer.is_available:
        raise ActionNotAllowed("cancel_offer", "used")
    store.cancel(tx.session, offer.id, tx.actor.subject)
    totals = add_amounts(tx.item(offer.item, offer.item_version), offer_list.totals, [offer.entitlement], -1)
    list_store.update(tx.session, replace(offer_list, totals=totals))
    check.check_rows(tx, offer_list)
