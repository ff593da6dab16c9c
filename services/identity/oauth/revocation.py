"""The endpoint at which a client revokes a token (RFC 7009). If it is a refresh token, all tokens from the same sign-in
(its family) are revoked. If it is an access token, only this one is."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from authlib.oauth2.rfc6749 import InvalidRequestError, OAuth2Request
from authlib.oauth2.rfc7009 import RevocationEndpoint as BaseEndpoint

from services.identity.core.encryption import hash_secret
from services.identity.oauth import store
from services.identity.oauth.base_server import BaseServer


@dataclass(frozen=True, slots=True)
class RevocableToken:
    """A token that a client wants to revoke. For a refresh token, `family_id` is set, because all tokens from the same
    sign-in are revoked with it. For an access token, its id (`jti`) and the time when it expires are set."""

    client_id: str
    family_id: str | None = None
    jti: str | None = None
    expires_at: datetime | None = None

    def check_client(self, client: Any) -> bool:
        return bool(self.client_id == client.get_client_id())


class RevocationEndpoint(BaseEndpoint):
    server: BaseServer

    def check_params(self, request: OAuth2Request, client: Any) -> None:
        # ignore the hint what kind of token it is (RFC 7009, section 2.1), because our two kinds look different
        if "token" not in request.form:
            raise InvalidRequestError("Missing 'token' in request.")

    def search_token(self, request: OAuth2Request) -> RevocableToken | None:
        """Return the token that the client wants to revoke, or None if it is unknown or has expired. The client gets
        the status 200 in both cases (RFC 7009, section 2.2). Authlib's method would search once for each kind."""
        server = self.server
        token_string = request.form["token"]
        if family := store.lock_family_of_refresh_token(server.session, hash_secret(token_string)):
            return RevocableToken(family.client_id, family_id=family.id)
        claims = server.issuer.read_access_token(token_string, server.now)
        if claims is None:
            return None
        expires_at = datetime.fromtimestamp(claims["exp"], UTC)
        return RevocableToken(claims["client_id"], jti=claims["jti"], expires_at=expires_at)

    def revoke_token(self, token: RevocableToken, request: OAuth2Request) -> None:
        session = self.server.session
        if token.family_id is not None:
            store.revoke_family(session, token.family_id, self.server.now)
        if token.jti is not None and token.expires_at is not None:
            store.revoke_access_token(session, token.jti, token.expires_at)
