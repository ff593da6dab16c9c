"""Renews the access token of a connection to the broker before it expires. The messages that were delivered stay
delivered.

The platform closes connections whose token has expired, but the broker does not tell it which connections have a new
token. The platform can only see the broker's consumers. The broker refuses a new consumer if the token has expired, so
a consumer that was started after the renewal proves that there is a new token.

So each renewal also starts a new consumer, on the same channel. It gets no messages, because the queue delivers to one
consumer at a time, and the first consumer is still there.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from functools import partial

from pika import exceptions
from pika.adapters.blocking_connection import BlockingChannel, BlockingConnection

from onehall.departments.connecting import close
from onehall.departments.credentials import AccessToken
from onehall.departments.errors import BusError

# departments configure their logging by this released name
_LOG = logging.getLogger("departments.renewal")
_RETRY_SECONDS = (1.0, 2.0, 5.0, 10.0)


class Renewal:
    """Renews the access token of a connection until the connection ends. `token` is the first one. `consume` starts one
    more consumer on the connection and returns its tag."""

    def __init__(
        self,
        channel: BlockingChannel,
        consume: Callable[[], str],
        fetch_token: Callable[[], AccessToken],
        token: AccessToken,
    ) -> None:
        self._channel = channel
        self._consume = consume
        self._fetch_token = fetch_token
        self._token = token
        self._proof: str | None = None
        self._failures = 0
        self._wait(token.renew_after)

    def _wait(self, seconds: float) -> None:
        self._channel.connection.call_later(seconds, self._begin)

    def _begin(self) -> None:
        # fetch the token in another thread, because this may take long, and the connection's thread must go on with
        # heartbeats, events and acknowledgements
        threading.Thread(target=self._fetch, name="token", daemon=True).start()

    def _fetch(self) -> None:
        try:
            token = self._fetch_token()
        except BusError as error:
            in_connection(self._channel.connection, partial(self._retry_later, str(error)))
        else:
            in_connection(self._channel.connection, partial(self._take, token))

    def _take(self, token: AccessToken) -> None:
        self._channel.connection.update_secret(token.value, "renewed before its end")
        proof = self._consume()
        if self._proof is not None:
            self._channel.basic_cancel(self._proof)
        self._token, self._proof, self._failures = token, proof, 0
        self._wait(token.renew_after)

    def _retry_later(self, why: str) -> None:
        if self._token.has_ended:
            _LOG.warning("the access token has expired and there is no new one: %s", why)
            close(self._channel.connection)
            return
        if self._failures == 0:
            _LOG.warning("%s; trying again until the access token expires", why)
        self._wait(_RETRY_SECONDS[min(self._failures, len(_RETRY_SECONDS) - 1)])
        self._failures += 1


def in_connection(connection: BlockingConnection, callback: Callable[[], None]) -> None:
    """Run the callback in the thread of this connection. If the connection is closed, the callback is not needed,
    because the broker delivers the messages again."""
    try:
        connection.add_callback_threadsafe(callback)
    except exceptions.ConnectionWrongStateError:
        _LOG.debug("connection is gone")
