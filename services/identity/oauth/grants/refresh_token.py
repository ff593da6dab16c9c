"""Gives a client new tokens for a refresh token (refresh token grant, RFC 6749, section 6). Each refresh token works
once and is replaced by the next one."""

from __future__ import annotations

from typing import Any

from authlib.oauth2.rfc6749.grants import RefreshTokenGrant as BaseGrant

from services.identity.authentication.sessions import store as sessions
from services.identity.core import store as identity_store
from services.identity.oauth import refresh_tokens
from services.identity.oauth.base_server import BaseServer
from services.identity.oauth.refresh_tokens import Claimed
from services.identity.oauth.scopes import require_within
from services.identity.oauth.tokens import Grantee


class ClaimedToken:
    """A refresh token that a client is using to get new tokens, with the methods that the library Authlib calls."""

    def __init__(self, claimed: Claimed) -> None:
        self.claimed = claimed
        self.family = claimed.family

    def check_client(self, client: Any) -> bool:
        return bool(self.family.client_id == client.get_client_id())

    def get_scope(self) -> str:
        return self.family.scope


class RefreshTokenGrant(BaseGrant):
    server: BaseServer

    # replace the refresh token at each use, unless it is bound to the client's key (RFC 9700, section 2.2.2)
    INCLUDE_NEW_REFRESH_TOKEN = True

    def authenticate_refresh_token(self, refresh_token: str) -> ClaimedToken | None:
        server = self.server
        client_id = self.client.get_client_id()
        claimed = refresh_tokens.claim(server.session, refresh_token, client_id, server.dpop_jkt, server.now)
        return ClaimedToken(claimed) if claimed else None

    def _validate_token_scope(self, token: ClaimedToken) -> None:
        """Refuse scopes to which the person has not agreed (RFC 6749, section 6). Scopes that the provider ignored in
        the client's first request are ignored here, too, because many clients send the same list again."""
        requested = self.request.payload.scope
        self.request.scope = self.client.get_allowed_scope(requested) if requested else token.get_scope()
        require_within(token.get_scope().split(), self.request.scope.split())

    def issue_token(self, user: Grantee, refresh_token: ClaimedToken) -> dict[str, Any]:
        tokens = dict(self.generate_token(user=user, scope=self.request.scope))
        sessions.prolong(self.server.session, refresh_token.family.sid, self.client.registration, self.server.now)
        return tokens

    def authenticate_user(self, refresh_token: ClaimedToken) -> Grantee | None:
        account = identity_store.get_account(self.server.session, refresh_token.family.subject)
        return Grantee(account, refresh_token.family, claimed=refresh_token.claimed) if account else None

    def revoke_old_credential(self, refresh_token: ClaimedToken) -> None:
        """Do nothing, because the old refresh token stopped working when the next one was made."""
