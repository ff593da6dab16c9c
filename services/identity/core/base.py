"""The base class for this service's entrypoints: RPC methods, event handlers and timers. It gives each call its context
(`transaction.Call`) and its transaction.

Each part of the service has such a class in its own `service.py`. `services.identity.service` combines them into one
service.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from datetime import timedelta
from functools import lru_cache

from chassis.runtime.rpc_delegation import RpcWith
from chassis.runtime.service import Service
from chassis.util import clock
from services.identity.core.key_derivation import Keys
from services.identity.core.transaction import Call, Configuration, Transaction
from services.identity.settings import IdentitySettings

# Nameko makes a new service object for each call. With this cache, the keys are derived only once in a process
_keys_of = lru_cache(maxsize=8)(Keys)


class IdentityBase(Service):
    settings_class = IdentitySettings
    settings: IdentitySettings

    def _call(self) -> Call:
        settings = self.settings
        configuration = Configuration(
            settings.environment,
            settings.base_url,
            (timedelta(hours=settings.recovery_wait_hours), timedelta(hours=settings.recovery_long_wait_hours)),
            timedelta(days=settings.look_report_days),
        )
        return Call(self.actor, clock.now(), configuration, self._keys, self.database, self.offload)

    @contextmanager
    def _transaction(self) -> Iterator[Transaction]:
        with self._call().transaction() as tx:
            yield tx

    def _keys(self) -> Keys:
        other = self.settings.other_cookie_key
        return _keys_of(self.settings.cookie_key.get_secret_value(), other.get_secret_value() if other else None)


def _open_call(service: IdentityBase) -> AbstractContextManager[Call]:
    return nullcontext(service._call())


rpc_in_transaction = RpcWith(IdentityBase._transaction)
"""Makes an RPC method, in one line, from a function that takes a `Transaction`."""

rpc_with_call = RpcWith(_open_call)
"""Makes an RPC method of a function that takes a `Call`, because it opens several transactions."""
