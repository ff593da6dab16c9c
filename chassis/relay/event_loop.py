"""The event loop of one term as leader, with its connection to the broker and its thread for the database.

Everything except the database runs on pika's event loop. The database has a thread of its own. So reading and marking
overlap with publishing, and heartbeats continue while a statement takes long. Any failure of either ends the loop.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

import pika
from pika.exceptions import AMQPConnectionError

from chassis.net.pika_url import parse_amqp_uri
from chassis.relay.batch_publish import Connection

SHUTDOWN_SECONDS = 2.0


def connection_parameters(amqp_uri: str) -> pika.URLParameters:
    parameters = parse_amqp_uri(amqp_uri)
    parameters.heartbeat = 10
    parameters.blocked_connection_timeout = 30
    parameters.socket_timeout = 5
    parameters.stack_timeout = 10
    return parameters


class EventLoop:
    """Calls `on_open` once it is connected to the broker. Other threads may only use `call_soon`."""

    def __init__(self, amqp_uri: str, on_open: Callable[[], None]) -> None:
        self.is_ending = False
        self.error: BaseException | None = None
        """The failure that has ended the loop, if any."""
        self.last_db_response = time.monotonic()
        self._database = ThreadPoolExecutor(1, thread_name_prefix="database")
        self.connection = Connection(
            connection_parameters(amqp_uri),
            on_open_callback=lambda _: on_open(),
            on_open_error_callback=self._on_failure,
            on_close_callback=self._on_closed,
        )
        self._ioloop = self.connection.ioloop

    def run(self) -> None:
        """Return when the loop has ended, and the last statement has finished."""
        try:
            self._ioloop.start()
        finally:
            self._database.shutdown()
            self.is_ending = True

    def call_soon(self, callback: Callable[[], None]) -> None:
        self._ioloop.add_callback_threadsafe(callback)

    def call_later(self, seconds: float, callback: Callable[[], None]) -> None:
        self._ioloop.call_later(seconds, callback)

    def call_when_readable(self, fileno: int, callback: Callable[..., None]) -> None:
        self._ioloop.add_handler(fileno, callback, self._ioloop.READ)

    def stop_watching(self, fileno: int) -> None:
        self._ioloop.remove_handler(fileno)

    def open_channel(
        self, on_confirm: Callable[[Any], None], on_return: Callable[..., None], then: Callable[[Any], None]
    ) -> None:
        """Open a channel with publisher confirms, and pass it to `then`."""

        def configure(channel: Any) -> None:
            channel.add_on_close_callback(self._on_failure)
            channel.add_on_return_callback(on_return)
            channel.confirm_delivery(on_confirm, callback=lambda _: then(channel))

        self.connection.channel(on_open_callback=configure)

    def in_database[T](self, work: Callable[..., T], *arguments: Any, then: Callable[[T], None]) -> None:
        """Run `work` in the database's thread, and then `then` on the event loop with its result. An error in either of
        them ends the loop."""

        def on_done(future: Future[T]) -> None:
            self.call_soon(lambda: self._on_db_response(future, then))

        self._database.submit(work, *arguments).add_done_callback(on_done)

    def fail(self, error: BaseException) -> None:
        if not self.is_ending:
            self.error = error
        self.end()

    def end(self) -> None:
        """Close the connection to the broker and end the loop. It ends even if a frozen broker does not respond."""
        if self.is_ending:
            return
        self.is_ending = True
        self._ioloop.call_later(SHUTDOWN_SECONDS, self._ioloop.stop)
        if self.connection.is_open:
            self.connection.close()
        elif self.connection.is_closed:
            self._ioloop.stop()

    def _on_db_response[T](self, future: Future[T], then: Callable[[T], None]) -> None:
        error = future.exception()
        if error is not None:
            self.fail(error)
        elif not self.is_ending:
            self.last_db_response = time.monotonic()
            then(future.result())

    def _on_failure(self, _: Any, reason: BaseException | str) -> None:
        self.fail(reason if isinstance(reason, BaseException) else AMQPConnectionError(reason))

    def _on_closed(self, _: Any, reason: BaseException) -> None:
        if not self.is_ending:
            self.error = self.error or reason
        self._ioloop.stop()
