"""Lists permissions to act for another person (mandates), as either of the two people may see them."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from chassis.util.timestamps import time_view
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates import domain, store
from services.identity.delegation.mandates.store import NamedMandate


def list_mandates(tx: Transaction) -> dict[str, Any]:
    """Return the permissions to act that the caller has `given` and `received`, the newest first.

    Offers that have expired are missing in `received`.
    """
    subject, now = domain.require_own(tx.actor), tx.now
    found = store.list_of(tx.session, subject)
    received = [
        named
        for named in found
        if named.mandate.principal != subject and (_has_agent_agreed(named.mandate) or named.mandate.is_offered(now))
    ]
    given = [named for named in found if named.mandate.principal == subject]
    return {
        name: [view(each, subject, now) for each in side] for name, side in (("given", given), ("received", received))
    }


def view(named: NamedMandate, subject: str, now: datetime) -> dict[str, Any]:
    """Return a permission to act, as this person may see it."""
    mandate = named.mandate
    is_given = mandate.principal == subject
    return {
        "id": mandate.id,
        "kind": mandate.kind,
        "name": name_agent(named) if is_given else named.principal,
        "item": mandate.item,
        "number": mandate.number,
        "status": mandate.status(now),
        "created_at": time_view(mandate.created_at),
        "ends_at": time_view(mandate.ended_at or mandate.ends_at),
        "ended_by": mandate.ended_by,
    }


def name_agent(named: NamedMandate) -> str | None:
    """The giver sees the agent's name only after the agent has accepted. Otherwise they could find out whose a phone
    number or ID number is."""
    return named.agent if _has_agent_agreed(named.mandate) else named.mandate.named


def _has_agent_agreed(mandate: domain.Mandate) -> bool:
    """A guardian has agreed by coming to the counter."""
    return mandate.accepted_at is not None or mandate.kind == domain.GUARDIANSHIP
