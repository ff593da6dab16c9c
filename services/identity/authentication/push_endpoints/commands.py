"""Lists and removes push endpoints, the browsers and chats in which a person gets notifications, and returns their
delivery addresses."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Collection, Mapping
from typing import Any

from chassis.util.timestamps import time_view
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.authentication.push_endpoints import store
from services.identity.authentication.push_endpoints.domain import PURPOSE, WECHAT
from services.identity.core.encryption import DecryptionError
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction

_MAX_GONE = 500


def remove_endpoint(tx: Transaction, endpoint: str) -> None:
    """Stop notifications in one browser or chat. Do nothing if its id is unknown.

    The person need not be signed in. Only their own browsers know the id, which is secret, so they can also stop
    notifications in a browser whose session has expired.
    """
    if is_text(endpoint):
        store.remove(tx.session, [endpoint])


def list_endpoints(tx: Transaction) -> list[dict[str, Any]]:
    """Return the browsers and chats in which the caller gets notifications, the newest first, without their
    addresses."""
    actor = tx.actor
    if not actor.subject or actor.act is not None:
        raise NotPermitted("list_endpoints")
    return [
        {
            "id": row.id,
            "channel": row.channel,
            "browser": row.browser,
            "added_at": time_view(row.added_at),
        }
        for row in store.list_of(tx.session, [actor.subject])
    ]


def remove_gone_endpoints(tx: Transaction, endpoints: list[str]) -> None:
    """Remove browsers and chats that no longer exist, as their push services have reported.

    Raise `NotPermitted` unless the caller is a machine client that may read contacts.
    """
    actor = tx.actor
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("remove_gone_endpoints")
    if len(endpoints) > _MAX_GONE:
        raise InvalidInput([Fault(pointer="/endpoints", rule="maxItems", value=_MAX_GONE)])
    store.remove(tx.session, [endpoint for endpoint in endpoints if is_text(endpoint)])


def addresses_of(tx: Transaction, subjects: Collection[str]) -> tuple[Mapping[str, str], Mapping[str, str]]:
    """Return two maps from account ids to delivery addresses. The first has the push subscriptions of the person's
    browsers, as JSON text with the `id` of each. The second has their OpenID at WeChat.

    Accounts without such an address are left out.
    """
    cipher, found, chats = tx.keys.cipher(PURPOSE), defaultdict(list), dict[str, str]()
    for row in store.list_of(tx.session, subjects) if subjects else ():
        try:
            address = json.loads(cipher.decrypt(bytes(row.sealed), row.id.encode()))
        except DecryptionError:
            # the key that encrypted this address is no longer set. The person can add the browser or the chat again
            continue
        if row.channel == WECHAT:
            chats.setdefault(row.subject, address["endpoint"])
        else:
            found[row.subject].append({"id": row.id, **address})
    return {subject: json.dumps(each) for subject, each in found.items()}, chats
