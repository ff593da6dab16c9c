"""Gives a client tokens for an authorization code (authorization code grant, RFC 6749, section 4.1). Each code works
once."""

from __future__ import annotations

from typing import Any

from authlib.oauth2.rfc6749 import InvalidRequestError
from authlib.oauth2.rfc6749.grants import AuthorizationCodeGrant as BaseGrant

from services.identity.authentication.sessions import store as sessions
from services.identity.authentication.sessions.domain import BrowserSession
from services.identity.core.accounts.domain import Account
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.oauth import store
from services.identity.oauth.base_server import BaseServer
from services.identity.oauth.domain import CODE_LIFETIME, AuthorizationCode, TokenFamily
from services.identity.oauth.http import sanitized_url
from services.identity.oauth.tokens import Grantee


class StoredCode:
    """An authorization code with the methods that Authlib calls, and the account of the person who has signed in."""

    def __init__(self, code: AuthorizationCode, account: Account | None) -> None:
        self.code = code
        self.account = account
        self.code_challenge = code.code_challenge

    def get_redirect_uri(self) -> str:
        return self.code.redirect_uri

    def get_scope(self) -> str:
        return self.code.scope


class AuthorizationCodeGrant(BaseGrant):
    server: BaseServer

    @staticmethod
    def validate_authorization_redirect_uri(request: Any, client: Any) -> str:
        uri = request.payload.redirect_uri
        if uri is None:
            raise InvalidRequestError("The redirect_uri is missing.")
        if not client.check_redirect_uri(uri):
            raise InvalidRequestError(f"The redirect_uri {sanitized_url(uri)} is not registered for this client.")
        return str(uri)

    def validate_requested_scope(self) -> None:
        """Do nothing. Authlib's own method would refuse the request if one scope is unknown. `get_allowed_scope` checks
        the scopes later."""

    def generate_authorization_code(self) -> str:
        return new_secret()

    def issue_code(self, signed_in: BrowserSession) -> str:
        """Save a new authorization code and return it. `response_modes` decides how the client gets it."""
        self.request.user = signed_in
        code = self.generate_authorization_code()
        self.save_authorization_code(code, self.request)
        return code

    def save_authorization_code(self, code: str, request: Any) -> None:
        signed_in: BrowserSession = request.user
        stored = AuthorizationCode(
            code_hash=hash_secret(code),
            client_id=request.client.get_client_id(),
            subject=signed_in.account.subject,
            redirect_uri=request.payload.redirect_uri,
            scope=request.scope,
            nonce=request.payload.data.get("nonce"),
            code_challenge=request.payload.data["code_challenge"],
            signed_in_at=signed_in.auth_time,
            amr=signed_in.amr,
            expires_at=self.server.now + CODE_LIFETIME,
            claims=request.claims.stored(),
            dpop_jkt=request.payload.data.get("dpop_jkt"),
            sid=signed_in.sid,
        )
        store.add_code(self.server.session, stored)

    def query_authorization_code(self, code: str, client: Any) -> StoredCode | None:
        session, code_hash = self.server.session, hash_secret(code)
        taken = store.take_code(session, code_hash, client.get_client_id())
        if taken is None:
            # if a code is used a second time, revoke the tokens that were issued for it (RFC 6749, section 4.1.2)
            store.revoke_family_of_code(session, code_hash, self.server.now)
            return None
        stored, account = taken
        # if the code is bound to a key, the client must prove that it has this key (RFC 9449, section 10)
        is_theirs = stored.dpop_jkt is None or stored.dpop_jkt == self.server.dpop_jkt
        return StoredCode(stored, account) if is_theirs and self.server.now < stored.expires_at else None

    def authenticate_user(self, authorization_code: StoredCode) -> Grantee | None:
        code, account, server = authorization_code.code, authorization_code.account, self.server
        if account is None or not self._join(code):
            return None
        family = TokenFamily(
            id=new_secret(),
            client_id=code.client_id,
            subject=code.subject,
            scope=code.scope,
            signed_in_at=code.signed_in_at,
            amr=code.amr,
            created_at=server.now,
            code_hash=code.code_hash,
            claims=code.claims,
            dpop_jkt=server.dpop_jkt if self.client.registration.is_public else None,
            sid=code.sid,
        )
        store.add_family(server.session, family)
        return Grantee(account, family, code.nonce)

    def _join(self, code: AuthorizationCode) -> bool:
        """Save that the client takes part in the browser session, so that it is notified when the session ends. Return
        False if the person has already signed out. The client gets no tokens then, because nobody would notify it that
        the session has ended."""
        if code.sid is None:
            return True
        return sessions.join(self.server.session, code.sid, code.client_id, code.subject, self.server.now)

    def delete_authorization_code(self, authorization_code: StoredCode) -> None:
        """Do nothing, because `query_authorization_code` has already deleted the code. If it were deleted only here,
        two requests at the same time could use it."""
