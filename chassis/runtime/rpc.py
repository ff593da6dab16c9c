"""The RPC server, by which the gateway calls methods of a service: `@rpc` marks such a method. Calls come over
RabbitMQ, or over HTTP while the broker is down. Both have the body `{"args", "kwargs", "context"}`.

Nameko itself sends a reply on a pooled connection without heartbeats. This connection hangs if the broker freezes, and
ends the service if the broker is down. Here the reply goes out on the connection that brought the request.
"""

from __future__ import annotations

import inspect
import json
import logging
import queue
import threading
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial
from typing import Any, NamedTuple

from amqp.basic_message import Message as AmqpMessage
from amqp.exceptions import AccessRefused
from kombu import Queue
from nameko import messaging
from nameko import rpc as nameko_rpc
from nameko.exceptions import ContainerBeingKilled, IncorrectSignature, MalformedRequest, MethodNotFound

from chassis.messaging.amqp_channel import CONNECTION_ERRORS, ResilientConsumer, in_one_packet
from chassis.observability.http_server import as_json
from chassis.runtime.extensions import HttpServer
from chassis.runtime.rpc_over_http import PATH, reply_to_caller, serve_calls
from chassis.util import failpoints
from onehall.contracts.broker_accounts import MESSAGE_BYTES, RPC_EXCHANGE
from onehall.contracts.calls import is_repeatable
from onehall.contracts.errors import ServiceError, ServiceUnavailable

log = logging.getLogger(__name__)


_REPLY_TIMEOUT_SECONDS = 15
_STALLED_SECONDS = 120.0
_SILENCE_SECONDS = 30.0
"""After how many seconds without a call a service starts to read its queues again, in case one was replaced
(`_resubscribe`)."""


class ReceivedCall(NamedTuple):
    args: list[Any]
    kwargs: dict[str, Any]
    context: dict[str, Any]
    """Who calls, and in which request."""


def read_call(body: bytes) -> ReceivedCall:
    try:
        call = json.loads(body)
        return ReceivedCall(call["args"], call["kwargs"], dict(call.get("context") or {}))
    except (KeyError, TypeError, ValueError) as error:
        raise MalformedRequest(str(error)) from error


class QueueConsumer(ResilientConsumer, messaging.QueueConsumer):
    """Reads RPC requests from queues, as Nameko's own consumer does, but reconnects faster (`ResilientConsumer`). It
    also reports to the health probe whether its loop still runs."""

    http = HttpServer()

    def setup(self) -> None:
        super().setup()
        self._last_iteration = self._last_message = time.monotonic()
        self.http.add_check("/healthz", lambda: time.monotonic() - self._last_iteration < _STALLED_SECONDS)
        self.http.add_check("/readyz", lambda: self.is_consuming)

    def get_consumers(self, consumer_cls: Any, channel: Any) -> Iterable[Any]:
        consumers = super().get_consumers(consumer_cls, channel)
        for provider, consumer in self._consumers.items():
            # Nameko sets the limit only on the first channel
            consumer.prefetch_count = self.prefetch_count
            # kombu's own JSON parser would turn some objects in a form into dates and other types
            consumer.on_message = partial(self._receive, provider)
        return consumers

    def on_missing_queue(self, connection: Any) -> None:
        """Declare a missing queue if our account at the broker may do so. Usually only the gateway may. With one
        account that may do everything, the service works without a gateway, too."""
        for provider in self._providers:
            with suppress(AccessRefused), connection.channel() as channel:
                provider.declare(channel)

    def _receive(self, provider: Any, message: Any) -> None:
        self._last_message = time.monotonic()
        if self.container._worker_pool.free():
            provider.handle_message(message.body, message)
        else:
            # Nameko waits for a free worker in a greenlet of its own, so that this loop keeps the connection alive
            self.handle_message(provider, message.body, message)

    def on_iteration(self) -> None:
        self._last_iteration = time.monotonic()
        self.read_missing()
        if self.is_consuming and self._last_iteration - self._last_message > _SILENCE_SECONDS:
            self._last_message = self._last_iteration
            self._resubscribe()
        super().on_iteration()

    def _resubscribe(self) -> None:
        """Start to read the queues again, in case one was replaced.

        If the broker's nodes do not see each other for a while, the gateway may have declared a queue again on another
        node (`gateway.rpc.broker`). The broker does not notify those who still read the previous queue.
        """
        for consumer in self._consumers.values():
            (queue,) = consumer.queues
            for tag in consumer._active_tags.values():
                # without waiting for replies: a frozen broker would hold up the loop that notices it
                consumer.channel.basic_cancel(tag, nowait=True)
                queue.consume(tag, consumer._receive_callback, nowait=True)

    def on_connection_error(self, exc: Exception, interval: float) -> None:
        self._last_iteration = time.monotonic()
        super().on_connection_error(exc, interval)


class RpcConsumer(nameko_rpc.RpcConsumer):
    """Takes RPC requests from Nameko's queue and gives them to their methods, as Nameko does. But it sends replies on
    the channel that brought the request."""

    queue_consumer = QueueConsumer()
    queue: Any

    def __init__(self) -> None:
        super().__init__()
        self._methods: dict[str, Any] = {}

    def setup(self) -> None:
        if self.queue is not None:
            return
        super().setup()
        declarable: Any = self.queue
        self._declarable = declarable
        self.queue = Queue(declarable.name, no_declare=True)
        # frames of two greenlets must not mix on the socket
        self._writing = threading.Lock()

    def declare(self, channel: Any) -> None:
        self._declarable(channel).declare()

    def register_provider(self, provider: Any) -> None:
        super().register_provider(provider)
        self._methods[f"{self.container.service_name}.{provider.method_name}"] = provider

    def get_provider_for_method(self, routing_key: str) -> Any:
        """Return the entrypoint for the method that a call names. It is found in a dictionary, while Nameko's own
        version compares the name with those of all methods."""
        return self._methods.get(routing_key) or super().get_provider_for_method(routing_key)

    def handle_result(self, message: Any, result: Any, exc_info: Any) -> tuple[Any, Any]:
        failpoints.reach(f"rpc.done.{message.delivery_info['routing_key']}")
        properties = message.properties
        reply = AmqpMessage(_dump(result, exc_info), correlation_id=properties.get("correlation_id"))
        try:
            with self._writing, in_one_packet(message.channel):
                message.channel.basic_publish(reply, exchange=RPC_EXCHANGE, routing_key=properties.get("reply_to", ""))
                message.ack()
        except CONNECTION_ERRORS as error:
            log.info("a reply could not be sent (%s); its caller has been told that the broker is gone", error)
        return result, exc_info


def _dump(result: Any, exc_info: Any) -> bytes:
    try:
        reply = as_json(reply_to_caller(result, exc_info))
    except (TypeError, ValueError) as error:
        # an exception here would end the process. The call would be delivered again, and end the next process
        log.exception("the result of a call cannot be written as JSON, so the caller gets an error")
        return as_json(reply_to_caller(None, (type(error), error, None)))
    if len(reply) > MESSAGE_BYTES:
        log.error("the result of a call has %s bytes, too many for the broker, so the caller gets an error", len(reply))
        return as_json(reply_to_caller(None, (ValueError, ValueError(), None)))
    return reply


class HttpRpc(nameko_rpc.SharedExtension):
    """Serves RPCs over HTTP (`chassis.runtime.rpc_over_http`). Only the gateway may do this. It has a bearer secret,
    which the service knows, too."""

    http = HttpServer()

    def __init__(self) -> None:
        super().__init__()
        self._entrypoints: dict[str, Rpc] = {}

    def setup(self) -> None:
        secret = self.container.config["settings"].rpc_secret.get_secret_value()
        self.http.add(PATH, serve_calls((secret,), self._call))

    def register(self, entrypoint: Rpc) -> None:
        self._entrypoints[entrypoint.method_name] = entrypoint

    def _call(self, method: str, body: bytes) -> dict[str, Any]:
        replies: queue.SimpleQueue[dict[str, Any]] = queue.SimpleQueue()

        def handle_result(_: Any, result: Any, exc_info: Any) -> tuple[Any, Any]:
            replies.put(reply_to_caller(result, exc_info))
            return result, exc_info

        entrypoint = self._entrypoints.get(method)
        if entrypoint is None:
            return reply_to_caller(None, (MethodNotFound, MethodNotFound(method), None))
        try:
            entrypoint.spawn(read_call(body), handle_result)
        except (IncorrectSignature, MalformedRequest) as error:
            return reply_to_caller(None, (type(error), error, None))
        return replies.get(timeout=_REPLY_TIMEOUT_SECONDS)


class Rpc(nameko_rpc.Rpc):
    """The Nameko entrypoint for a method that the gateway may call."""

    rpc_consumer = RpcConsumer()
    http_rpc = HttpRpc()

    def __init__(self) -> None:
        super().__init__(expected_exceptions=ServiceError)

    def setup(self) -> None:
        super().setup()
        self.http_rpc.register(self)
        self._signature = inspect.signature(getattr(self.container.service_cls, self.method_name))

    def check_signature(self, args: Any, kwargs: Any) -> None:
        """Check that the arguments of a call fit the method. Nameko's own version does the same, but reads the
        signature again at each call."""
        try:
            self._signature.bind(None, *args, **kwargs)
        except TypeError as error:
            raise IncorrectSignature(str(error)) from error

    def handle_message(self, body: bytes, message: Any) -> None:
        """Handle a call from the broker. Refuse one that it delivers for the second time, unless the call is
        idempotent: a process may have died after it did the work."""
        call = read_call(body)
        if message.delivery_info.get("redelivered") and not is_repeatable(self.method_name, call.args):
            raise ServiceUnavailable(self.container.service_name)
        try:
            self.spawn(call, partial(self.handle_result, message))
        except ContainerBeingKilled:
            self.rpc_consumer.requeue_message(message)

    def spawn(self, call: ReceivedCall, handle_result: Callable[..., tuple[Any, Any]]) -> None:
        self.check_signature(call.args, call.kwargs)
        self.container.spawn_worker(
            self, call.args, call.kwargs, context_data=call.context, handle_result=handle_result
        )


def rpc[Method: Callable[..., Any]](method: Method) -> Method:
    """Mark a method of a service that the gateway may call. Its parameters are checked at each call of the gateway
    (`gateway.rpc.methods`)."""
    marked: Method = Rpc.decorator(method)
    return marked
