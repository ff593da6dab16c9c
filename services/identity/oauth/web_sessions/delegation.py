"""Delegation: lets a person act for another person on the platform's pages, if they have that person's permission (a
mandate), or for a company of which they are a member."""

from __future__ import annotations

from typing import Any

from onehall.contracts.errors import NotFound
from services.identity.core import store as identity_store
from services.identity.delegation.companies import store as companies
from services.identity.delegation.companies.domain import TOKEN_TYPE as MEMBERSHIP_TOKEN
from services.identity.delegation.mandates import store
from services.identity.delegation.mandates.domain import TOKEN_TYPE
from services.identity.oauth import delegation
from services.identity.oauth.delegation import ExchangeRequest, Unproved
from services.identity.oauth.server import Provider
from services.identity.oauth.web_sessions.commands import use_web_session
from services.identity.oauth.web_sessions.store import is_verified


def act_for(provider: Provider, secret: str, mandate_id: object, *, is_idle: bool = False) -> dict[str, Any] | None:
    """Return the token with which the person acts for somebody else, and who that is. Return None if their session has
    ended.

    `mandate_id` is a mandate or a membership. Raise `NotFound` if it is not valid. As with `use_web_session`, the
    caller must always commit.
    """
    session = use_web_session(provider, secret, is_idle=is_idle)
    if session is None:
        return None
    if mandate := store.load(provider.session, mandate_id):
        acting = _exchange(provider, session, mandate.id, TOKEN_TYPE, mandate.principal)
        verified = is_verified(provider.session, mandate.principal)
        return acting | {"item": mandate.item, "number": mandate.number, "is_verified": verified}
    if member := companies.load(provider.session, mandate_id, provider.now):
        acting = _exchange(provider, session, member.id, MEMBERSHIP_TOKEN, member.company)
        helpers = companies.list_names(provider.session, member.company)
        return acting | {"item": None, "number": None, "items": list(member.items), "helpers": helpers}
    raise NotFound("mandate")


def _exchange(provider: Provider, session: dict[str, Any], proof: str, kind: str, subject: str) -> dict[str, Any]:
    client = provider.query_client(session["client"])
    if client is None:
        raise NotFound("mandate")
    try:
        token = delegation.exchange(
            provider, client.registration, ExchangeRequest(proof, kind, session["access_token"])
        )
    except Unproved:
        raise NotFound("mandate") from None
    principal = identity_store.get_account(provider.session, subject)
    return {"access_token": token["access_token"], "name": principal.name if principal else ""}
