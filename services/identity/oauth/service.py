"""The RPC methods of the OpenID provider, for its pages and for the endpoints that clients call directly. A timer
rotates its signing keys."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from services.identity.core.base import rpc_in_transaction
from services.identity.oauth import access_changes, access_token_validation, report_consents
from services.identity.oauth import store as oauth_store
from services.identity.oauth.base import ProviderBase, rpc_with_provider
from services.identity.oauth.endpoints import authorization, device_approval, end_session, router
from services.identity.oauth.http import HttpRequest
from services.identity.oauth.signing_keys import load_keys, rotate


class ProtocolEntrypoints(ProviderBase):
    answer_authorization = rpc_with_provider(authorization.answer_authorization)
    answer_end_session = rpc_with_provider(end_session.answer_end_session)

    @rpc
    def answer_protocol(self, endpoint: str, method: str, url: str, headers: Any, body: str) -> dict[str, Any]:
        request = HttpRequest.of(method, url, headers, body)
        with self._transaction() as tx:
            return router.dispatch(self._provider(tx), endpoint, request)

    get_subject = rpc_with_provider(access_token_validation.get_subject)
    get_token_validity = rpc_with_provider(access_token_validation.get_token_validity)
    get_consenting_subject = rpc_in_transaction(report_consents.get_consenting_subject)
    list_access_changes = rpc_in_transaction(access_changes.list_access_changes)

    @rpc
    def use_proof(self, proof: str, expires_at: float) -> bool:
        """Save that a client's proof for its key (DPoP, RFC 9449) was used. Return False if it was used before, in any
        process of the gateway."""
        with self._transaction() as tx:
            return oauth_store.use_proof(tx.session, proof, datetime.fromtimestamp(expires_at, UTC))

    answer_device = rpc_with_provider(device_approval.answer_device)

    @timer(interval=600, ends_things=True)
    def rotate_signing_keys(self) -> None:
        """Rotate signing keys that are too old.

        To make an RSA key takes some tenths of a second, in which all other calls wait. But this happens only once in
        three months.
        """
        max_age = timedelta(days=self.settings.signing_key_days)
        with self._transaction() as tx:
            cipher = tx.keys.cipher("signing-keys")
            load_keys(tx.session, cipher, tx.now)
            rotate(tx.session, cipher, tx.now, older_than=max_age)
