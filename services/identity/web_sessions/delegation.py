"""Delegation: lets a person act for another person on the platform's pages, if they have that person's permission (a
mandate)."""

from __future__ import annotations

from typing import Any

from contracts.errors import NotFound
from services.identity import store as identity_store
from services.identity.mandates import store
from services.identity.mandates.domain import TOKEN_TYPE
from services.identity.oauth import delegation
from services.identity.oauth.delegation import ExchangeRequest, Unproved
from services.identity.oauth.server import Provider
from services.identity.web_sessions.commands import use_web_session


def act_for(provider: Provider, secret: str, mandate_id: object, *, is_idle: bool = False) -> dict[str, Any] | None:
    """Return the token with which the person acts for somebody else, and who that is. Return None if their session has
    ended.

    `mandate_id` is the permission to act. Raise `NotFound` if it is not valid. As with `use_web_session`, the caller
    must always commit.
    """
    session = use_web_session(provider, secret, is_idle=is_idle)
    if session is None:
        return None
    client = provider.query_client(session["client"])
    mandate = store.load(provider.session, mandate_id)
    if client is None or mandate is None:
        raise NotFound("mandate")
    try:
        request = ExchangeRequest(mandate.id, TOKEN_TYPE, session["access_token"])
        token = delegation.exchange(provider, client.registration, request)
    except Unproved:
        raise NotFound("mandate") from None
    principal = identity_store.get_account(provider.session, mandate.principal)
    return {
        "access_token": token["access_token"],
        "name": principal.name if principal else "",
        "item": mandate.item,
        "number": mandate.number,
    }
