"""The part of the provider that its grants and endpoints use. It is apart from `server`, which imports them."""

from __future__ import annotations

from collections.abc import Callable
from functools import cached_property
from typing import Any

from authlib.oauth2.rfc6749 import AuthorizationServer

from services.identity.core import store
from services.identity.core.clients.domain import SCOPES
from services.identity.core.transaction import Transaction
from services.identity.oauth.clients.authlib_client import RegisteredClient
from services.identity.oauth.http import HttpResponse, ProviderRequest
from services.identity.oauth.tokens import Issuer


class BaseServer(AuthorizationServer[RegisteredClient, Any, HttpResponse]):
    """The state of one request to the provider. It reads and writes in the transaction `tx`.

    `load_issuer` loads the signing keys. It is called only when a token must be signed or read. `dpop_jkt` is the
    thumbprint of the key that the client has proved at the token endpoint, or None.
    """

    def __init__(self, tx: Transaction, load_issuer: Callable[[Transaction], Issuer]) -> None:
        super().__init__(scopes_supported=SCOPES)
        self.tx = tx
        self.session = tx.session
        self.now = tx.now
        self.dpop_jkt: str | None = None
        self._load_issuer = load_issuer

    @cached_property
    def issuer(self) -> Issuer:
        return self._load_issuer(self.tx)

    def query_client(self, client_id: str) -> RegisteredClient | None:
        client = store.get_client(self.session, client_id)
        return RegisteredClient(client) if client and client.is_live(self.now) else None

    def create_oauth2_request(self, request: Any) -> ProviderRequest:
        """Return an `HttpRequest` as a `ProviderRequest`. A request that is one already stays the same object."""
        return request if isinstance(request, ProviderRequest) else ProviderRequest(request)
