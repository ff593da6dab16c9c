"""The adapter that gives a registered client the methods of Authlib's `ClientMixin`. The rules for clients are in
`clients.domain`."""

from __future__ import annotations

from authlib.oauth2.rfc6749 import ClientMixin

from services.identity.core.clients.domain import AUTHORIZATION_CODE, Client
from services.identity.oauth.scopes import grantable_scopes


class RegisteredClient(ClientMixin):
    def __init__(self, client: Client) -> None:
        self.registration = client

    def get_client_id(self) -> str:
        return self.registration.id

    def get_default_redirect_uri(self) -> None:
        """Return None, because every request must name its redirect URI (OpenID Connect Core, section 3.1.2.1)."""

    def get_allowed_scope(self, scope: str | None) -> str:
        """Return the scopes that the person is asked to allow. Raise `InvalidScopeError`."""
        return grantable_scopes(self.registration, scope)

    def check_redirect_uri(self, redirect_uri: str) -> bool:
        return self.registration.accepts_redirect_uri(redirect_uri)

    def check_response_type(self, response_type: str) -> bool:
        return response_type == "code" and AUTHORIZATION_CODE in self.registration.grants

    def check_grant_type(self, grant_type: str) -> bool:
        return grant_type in self.registration.grants
