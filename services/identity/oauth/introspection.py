"""The endpoint at which clients ask whether a token is still valid (token introspection, RFC 7662). They cannot see
this from the signature, because the token may have been revoked.

A client can ask about its own tokens. A client with the scope `introspect`, such as a server with an API, can ask about
all access tokens.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from authlib.oauth2.rfc6749 import InvalidRequestError, OAuth2Request
from authlib.oauth2.rfc7662 import IntrospectionEndpoint as BaseEndpoint

from services.identity.core.client_store import record_use
from services.identity.oauth import refresh_tokens
from services.identity.oauth.access_token_validation import find_live_token
from services.identity.oauth.base_server import BaseServer
from services.identity.oauth.clients.client_authentication import ClientNotAuthentic
from services.identity.oauth.tokens import BEARER, DPOP

RESOURCE_SERVER = "introspect"
_DISCLOSED_CLAIMS = (
    "iss",
    "sub",
    "aud",
    "client_id",
    "scope",
    "exp",
    "iat",
    "jti",
    "channel",
    "acr",
    "act",
    "authorization_details",
    "cnf",
)
"""The claims of an access token that the response contains (RFC 7662, section 2.2; RFC 8693, section 4.1)."""


@dataclass(frozen=True, slots=True)
class KnownToken:
    """A token that is still valid, and the claims that the introspection response contains."""

    client_id: str
    claims: dict[str, Any]
    is_refresh_token: bool = False

    def is_expired(self) -> bool:
        return False

    def is_revoked(self) -> bool:
        return False


class IntrospectionEndpoint(BaseEndpoint):
    server: BaseServer

    def authenticate_endpoint_client(self, request: OAuth2Request) -> Any:
        client = super().authenticate_endpoint_client(request)
        # a public client cannot ask, because it cannot prove who it is. Otherwise anybody could try out tokens here
        # (RFC 7662, section 2.1)
        if client.registration.is_public:
            raise ClientNotAuthentic
        record_use(self.server.session, client.registration, self.server.now)
        return client

    def check_params(self, request: OAuth2Request, client: Any) -> None:
        # ignore the hint what kind of token it is (RFC 7662, section 2.1), because our two kinds look different
        if "token" not in request.form:
            raise InvalidRequestError("Missing 'token' in request.")

    def search_token(self, request: OAuth2Request) -> KnownToken | None:
        """Return the token, of either kind. Authlib's method would search once for each kind, and take the token for
        the kind that the client's hint names."""
        token_string = request.form["token"]
        live = find_live_token(self.server, token_string)
        if live is None:
            return self._refresh_token(token_string)
        token_type = BEARER if live.jkt is None else DPOP
        claims = {name: live.claims[name] for name in _DISCLOSED_CLAIMS if name in live.claims}
        return KnownToken(live.claims["client_id"], claims | {"token_type": token_type})

    def _refresh_token(self, secret: str) -> KnownToken | None:
        server = self.server
        found = refresh_tokens.find_unused(server.session, secret, server.now)
        client = server.query_client(found.family.client_id) if found else None
        if found is None or client is None:
            return None
        claims = {
            "iss": server.issuer.url,
            "sub": server.issuer.subjects.seen_by(client.registration, found.family.subject),
            "client_id": found.family.client_id,
            "scope": found.family.scope,
            "exp": int(found.expires_at.timestamp()),
        }
        return KnownToken(found.family.client_id, claims, is_refresh_token=True)

    def check_permission(self, token: KnownToken, client: Any, request: OAuth2Request) -> bool:
        if token.client_id == client.get_client_id():
            return True
        return RESOURCE_SERVER in client.registration.scopes and not token.is_refresh_token

    def introspect_token(self, token: KnownToken) -> dict[str, Any]:
        return token.claims
