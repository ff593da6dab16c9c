"""Lists mandate requests (requests to act for another person), for the people who made them and for the people who were
asked."""

from __future__ import annotations

from typing import Any

from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import PHONE, mask
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandate_requests import store
from services.identity.delegation.mandate_requests.domain import mandate_lifetime
from services.identity.delegation.mandate_requests.store import NamedRequest
from services.identity.delegation.mandates.domain import LIVE, require_own
from services.identity.delegation.mandates.queries import list_mandates


def list_made(tx: Transaction) -> list[dict[str, Any]]:
    """Return the requests to act for others that the caller has made, the newest first.

    Each shows the phone number that the caller entered, masked. The other person's name is shown only after they have
    agreed.
    """
    subject = require_own(tx.actor)
    made = [each for each in store.list_of(tx.session, subject) if each.request.agent == subject]
    return [_view(tx, each, each.principal, each.request.named) for each in made]


def list_asked(tx: Transaction) -> dict[str, Any]:
    """Return the requests of others to act for the caller, the newest first (`asked`), and the people who may already
    act for the caller (`given`). Only requests that wait for the caller or for a clerk are listed.

    The caller sees the name of the person who asks, whether this name was checked, and the end of their phone number.
    So parents can recognise their own child.
    """
    subject, now = require_own(tx.actor), tx.now
    asked = [
        each
        for each in store.list_of(tx.session, subject)
        if each.request.agent != subject and (each.request.is_open(now) or each.request.needs_counter(now))
    ]
    phones = persons.list_phones(tx.session, tx.keys.vault, [each.request.agent for each in asked])
    return {
        "asked": [_view(tx, each, each.agent, _masked(phones.get(each.request.agent))) for each in asked],
        "given": [each for each in list_mandates(tx)["given"] if each["status"] == LIVE],
    }


def _masked(phone: str | None) -> str | None:
    return mask(PHONE, phone) if phone else None


def _view(tx: Transaction, named: NamedRequest, name: str | None, phone: str | None) -> dict[str, Any]:
    request = named.request
    return {
        "id": request.id,
        "name": name,
        "is_checked": named.is_checked,
        "phone": phone,
        "item": request.item,
        "status": request.status(tx.now),
        "mandate": request.mandate,
        "asked_at": request.asked_at.isoformat(),
        "until": (tx.now + mandate_lifetime(request.item)).isoformat(),
    }
