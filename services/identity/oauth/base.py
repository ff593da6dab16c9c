"""The base class for RPC methods that need the OpenID provider."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta

from chassis.runtime.rpc_delegation import RpcWith
from services.identity.core.base import IdentityBase
from services.identity.core.transaction import Transaction
from services.identity.oauth.clients.rate_limits import ClientLimits
from services.identity.oauth.pairwise_subjects import Subjects
from services.identity.oauth.server import Provider
from services.identity.oauth.signing_keys import KeyRing
from services.identity.oauth.tokens import BrokerResource, Issuer

# Nameko makes a new service object for each call, but the loaded keys must be cached as long as the process runs
_KEY_RING = KeyRing()


class ProviderBase(IdentityBase):
    def _provider(self, tx: Transaction) -> Provider:
        return Provider(tx, self._load_issuer, ClientLimits(tx))

    @contextmanager
    def _open_provider(self) -> Iterator[Provider]:
        with self._transaction() as tx:
            yield self._provider(tx)

    def _load_issuer(self, tx: Transaction) -> Issuer:
        settings, keys = self.settings, tx.keys
        return Issuer(
            settings.base_url,
            _KEY_RING.load(tx.session, keys.cipher("signing-keys"), tx.now),
            Subjects(tx.session, keys.cipher("pairwise-subjects")),
            BrokerResource(settings.vhost, timedelta(seconds=settings.broker_token_seconds)),
            two_factors_for_staff=settings.is_production,
        )


rpc_with_provider = RpcWith(ProviderBase._open_provider)
"""Makes an RPC method, in one line, from a function that takes a `Provider`."""
