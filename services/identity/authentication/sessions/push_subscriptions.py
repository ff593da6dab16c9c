"""Push subscriptions: lets people get notifications in a browser in which they are signed in, or in a WeChat chat.

Notifications in a browser continue after the session has expired, because people want updates on a case for weeks but
are signed in for hours. They stop when the person signs out in this browser. So each new session there takes over the
subscription of the last one.

A WeChat chat belongs to no session. It stays until the person removes it or closes the account.
"""

from __future__ import annotations

import json

from chassis.webhooks import ssrf_guard
from onehall.contracts import security
from onehall.contracts.actors import SILENT
from onehall.contracts.errors import Fault, InvalidInput, SessionEnded, SignInTooOld
from services.identity.authentication.push_endpoints import store
from services.identity.authentication.push_endpoints.domain import (
    CHANNELS,
    MAX_ENDPOINTS,
    PURPOSE,
    PUSH,
    WECHAT,
    push_address,
    wechat_address,
)
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.sessions import store as sessions
from services.identity.authentication.sessions.domain import MAX_BROWSER
from services.identity.authentication.sessions.queries import require_owner
from services.identity.authentication.upstreams import store as upstreams
from services.identity.core import store as identity_store
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction


def add_endpoint(tx: Transaction, secret: str, channel: str, address: object, browser: str | None) -> str:
    """Let the person get notifications in the browser that has the session `secret`, or in a WeChat chat. Return the id
    of this browser or chat. If the person has too many, the oldest one is removed.

    Raise `InvalidInput`, `SessionEnded`, or `NotPermitted` if the caller acts for another person.
    """
    if channel == WECHAT:
        # the notice about a new chat locks the account, which comes before its sessions
        identity_store.lock_account(tx.session, tx.actor.subject)
    here = require_owner(tx, secret)
    if channel not in CHANNELS:
        raise InvalidInput([Fault(pointer="/channel", rule="enum", value=list(CHANNELS))])
    known = push_address(address) if channel == PUSH else wechat_address(address)
    if channel == PUSH:
        _require_possible(known["endpoint"])
    elif SILENT in here.amr and known["endpoint"] not in upstreams.list_openids(tx.session, here.account.subject):
        # whoever holds the phone could have the owner's notifications sent to their own WeChat
        raise SignInTooOld
    if here.sid is None or not store.hold_session(tx.session, here.sid):
        raise SessionEnded
    endpoint = new_secret()
    # a plain hash is enough, because nobody can guess the URL of a browser's push subscription (RFC 8030, section
    # 8.3)
    address_hash = hash_secret(known["endpoint"])
    row = {
        "id": endpoint,
        "subject": here.account.subject,
        "channel": channel,
        "sealed": tx.keys.cipher(PURPOSE).encrypt(json.dumps(known).encode(), endpoint.encode()),
        "address_hash": address_hash,
        "sid": here.sid if channel == PUSH else store.OF_NO_SESSION,
        "browser": browser[:MAX_BROWSER] if browser else None,
        "added_at": tx.now,
    }
    subject = here.account.subject
    is_new_chat = channel == WECHAT and store.find_subject(tx.session, channel, address_hash) != subject
    store.save(tx.session, row)
    store.remove_older(tx.session, subject, channel, MAX_ENDPOINTS)
    if is_new_chat:
        # a chat stays when sessions end. So the owner must be notified if somebody else has added it
        notify_change(tx, subject, security.CHAT_ADDED)
    return endpoint


def _require_possible(url: str) -> None:
    """Raise `InvalidInput` if notifications cannot be sent to this URL. That its host is a public one is checked by the
    gateway, and again each time when one is sent."""
    try:
        ssrf_guard.parse(url)
    except ssrf_guard.UrlRefused as error:
        raise InvalidInput([Fault(pointer="/endpoint", rule="webhookUrl", value=error.args[0])]) from error


def keep_endpoint(tx: Transaction, secret: str, endpoint: str) -> bool:
    """Let a browser continue to get notifications after its user has signed in again. Return False if it no longer gets
    any.

    If the notifications there were for another person, they stop. Otherwise the present user would see that person's
    updates.
    """
    here = sessions.use_browser_session(tx.session, hash_secret(secret), tx.now)
    if here is None or here.sid is None or not is_text(endpoint):
        return False
    if store.move(tx.session, endpoint, here.account.subject, here.sid):
        return True
    store.remove(tx.session, [endpoint])
    return False
