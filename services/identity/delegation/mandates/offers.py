"""Tells somebody that a mandate is offered to them, and keeps the offer for a person without an account.

Whoever gives a mandate must not learn whether there is an account, so the limits here refuse nothing: they only leave
the message out. Messages name nobody, because anybody can give any name.
"""

from __future__ import annotations

import uuid

from chassis.messaging import outbox
from onehall.contracts.events import MandateOffered
from services.identity.authentication.otp.commands import announce
from services.identity.authentication.otp.domain import MANDATE_OFFER
from services.identity.core import store as identity_store
from services.identity.core.identifiers import domain as identifiers
from services.identity.core.identifiers import invited
from services.identity.core.identifiers import store as persons
from services.identity.core.rate_limits.domain import REQUESTED_PHONE
from services.identity.core.rate_limits.store import take
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates import store
from services.identity.delegation.mandates.domain import OFFER_LIFETIME, Mandate


def notify_account(tx: Transaction, mandate: Mandate, agent: str) -> None:
    """After a refusal, or too many messages, the offer is only in the inbox and on the home page."""
    phone = persons.list_phones(tx.session, tx.keys.vault, [agent]).get(agent)
    is_welcome = not store.was_declined(tx.session, mandate.principal, agent)
    is_sent = is_welcome and _take_message(tx, phone or agent)
    event = MandateOffered(notice=str(uuid.uuid4()), account=agent, channels="all" if is_sent else "inbox")
    outbox.add_alone(tx.session, [event], tx.actor)


def keep_for_holder(tx: Transaction, mandate: Mandate, identifier: tuple[str, str]) -> None:
    """Keep the offer for whoever confirms this number or address. A phone gets a text message."""
    kind, value = identifier
    vault = tx.keys.vault
    store.save_named_index(tx.session, mandate.id, vault.encrypt(mandate.principal, kind, value).index)
    invited.keep(tx.session, vault, mandate.principal, identifier, tx.now + OFFER_LIFETIME)
    if kind == identifiers.PHONE and _take_message(tx, value):
        locales = identity_store.list_locales(tx.session, [mandate.principal])
        announce(tx, value, locales[mandate.principal], MANDATE_OFFER)


def _take_message(tx: Transaction, recipient: str) -> bool:
    """Offers and requests share one limit for each phone."""
    return not take(tx.session, [tx.keys.limits.bucket(REQUESTED_PHONE, recipient)], tx.now)
