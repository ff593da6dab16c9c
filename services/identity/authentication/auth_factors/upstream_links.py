"""Account linking: links accounts with people's ids at an upstream (an external login). The owner of an account is
notified of each new link, because whoever has that login can get in."""

from __future__ import annotations

from typing import Any

from onehall.contracts import security
from onehall.contracts.errors import NotFound
from services.identity.authentication.auth_factors.sign_in_methods import has_password
from services.identity.authentication.push_endpoints import store as endpoints
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.upstreams import login_buttons, store
from services.identity.authentication.upstreams.domain import WECHAT
from services.identity.core.encryption import hash_secret
from services.identity.core.transaction import Transaction

KIND = "upstream"
"""The kind of such a link among the sign-in methods that a person can remove."""


def link(tx: Transaction, subject: str, upstream: str, their_subject: str) -> None:
    store.add_link(tx.session, upstream, their_subject, subject, tx.now)
    notify_change(tx, subject, security.UPSTREAM_ADDED)


def shown(tx: Transaction, subject: str) -> dict[str, Any]:
    """Return an account's links with upstreams as its owner sees them, and whether the account has a password. Nothing
    is read if the platform has no upstream."""
    if not login_buttons.any_exist(tx.session):
        return {"upstreams": [], "has_password": True}
    links = [
        {
            "id": row.name,
            "label": row.label,
            "is_open": row.is_open,
            "is_wechat": row.kind == WECHAT,
            "has_chat": row.kind == WECHAT and bool(_list_chats(tx, subject, row.name)),
            "added_at": row.linked_at.isoformat(),
            "used_at": row.used_at.isoformat(),
        }
        for row in store.list_links(tx.session, subject)
    ]
    return {"upstreams": links, "has_password": has_password(tx, subject)}


def unlink(tx: Transaction, subject: str, upstream: str, *, stops_notifications: bool = False) -> None:
    """Remove the account's link with an upstream. The caller has locked the account. Raise `NotFound` if there is
    none."""
    if stops_notifications:
        endpoints.remove(tx.session, _list_chats(tx, subject, upstream))
    if not store.remove_links(tx.session, subject, upstream):
        raise NotFound("factor", KIND)


def _list_chats(tx: Transaction, subject: str, upstream: str) -> list[str]:
    """Return the ids of the account's chats that belong to this WeChat login. A relative's chat is not among them."""
    hashes = {hash_secret(openid) for openid in store.list_openids(tx.session, subject, upstream)}
    return [row.id for row in endpoints.list_of(tx.session, [subject]) if row.address_hash in hashes]
