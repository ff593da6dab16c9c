"""Checks for which server a client requests an access token (resource indicators, RFC 8707). Each token is for one
server: the API or the message broker."""

from __future__ import annotations

from authlib.oauth2 import OAuth2Error
from authlib.oauth2.rfc6749 import OAuth2Payload

from services.identity.core.clients.domain import CLIENT_CREDENTIALS
from services.identity.oauth.tokens import AUDIENCE

BROKER = "urn:onehall:rabbitmq"


class InvalidTarget(OAuth2Error):
    """The client requests a token for a server that is unknown, or for which this grant gives no tokens (RFC 8707,
    section 2)."""

    error = "invalid_target"


def is_for_broker(parameters: OAuth2Payload) -> bool:
    return _requested(parameters) == {BROKER}


def require_served(parameters: OAuth2Payload, grant_type: str) -> None:
    """Raise `InvalidTarget` if this grant gives no tokens for the requested server. If the request names none, the
    token is for the API. Only machine clients (client credentials grant) can get a token for the message broker."""
    requested = _requested(parameters)
    if len(requested) > 1:
        raise InvalidTarget("A token is for one resource only. Request a token for each resource.")
    if requested - ({AUDIENCE, BROKER} if grant_type == CLIENT_CREDENTIALS else {AUDIENCE}):
        raise InvalidTarget("The resource is unknown, or this grant gives no tokens for it.")


def _requested(parameters: OAuth2Payload) -> set[str]:
    return set(parameters.datalist.get("resource", ()))
