"""Finds the account of a person who has replied to a message by phone or chat. Only this service knows whose address it
is. It returns the account's permanent id, which says nothing about the person."""

from __future__ import annotations

from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.authentication.push_endpoints import store as endpoints
from services.identity.authentication.push_endpoints.domain import WECHAT
from services.identity.core.encryption import hash_secret
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import PHONE, normalize
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction

SMS = "sms"
CHANNELS = (SMS, WECHAT)


def find_sender(tx: Transaction, channel: str, address: str) -> str | None:
    """Return the permanent id of the account that has confirmed this phone number or added this WeChat chat, or None.

    Raise `NotPermitted` unless the caller is a machine client that may read contacts.
    """
    actor = tx.actor
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("find_sender")
    if channel not in CHANNELS:
        raise InvalidInput([Fault(pointer="/channel", rule="enum", value=list(CHANNELS))])
    if not is_text(address):
        return None
    if channel == WECHAT:
        return endpoints.find_subject(tx.session, WECHAT, hash_secret(address))
    number = normalize(PHONE, address)
    return persons.find(tx.session, tx.keys.vault, PHONE, number) if number else None
