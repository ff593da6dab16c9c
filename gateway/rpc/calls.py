"""RPC calls of the services' methods, and the errors with which they can end."""

from __future__ import annotations

import json
import secrets
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import lru_cache
from typing import Any, Concatenate

from chassis.util import clock, request_context
from onehall.contracts.actors import Actor
from onehall.contracts.calls import is_repeatable
from onehall.contracts.errors import ERROR_OF_PATH

type Method[**P, Result] = Callable[Concatenate[Any, P], Result]
"""A method of a service, named as in `gateway.rpc.methods`."""

_encode = json.JSONEncoder(ensure_ascii=False).encode


class InternalError(Exception):
    """A service has failed because of an error of its own. No caller may see the text of the error, so it is only for
    the log."""


class ConnectionLost(Exception):
    """The connection to the broker was lost during a call. So the gateway does not know whether the service has carried
    out the call."""


@dataclass(frozen=True, slots=True)
class Call:
    service: str
    method: str
    args: tuple[Any, ...]
    kwargs: dict[str, Any]
    actor: Actor | None = None
    id: str = field(default_factory=lambda: secrets.token_hex(16))

    @property
    def name(self) -> str:
        return f"{self.service}.{self.method}"

    @property
    def is_repeatable(self) -> bool:
        return is_repeatable(self.method, self.args)

    @property
    def context(self) -> dict[str, Any]:
        """The data that is sent with each call besides its arguments: who calls, and in which request. All values can
        be written as JSON."""
        return {
            "actor": fields_of(self.actor) if self.actor else None,
            "correlation_id": request_context.correlation_id.get(),
            "traceparent": request_context.traceparent.get(),
            "address": request_context.client_ip.get(),
            "browser": request_context.browser.get(),
        }

    def to_json(self) -> bytes:
        """Return the body of the call for both transports. The context is in the body and not in AMQP headers, which
        take many times as long to write and to read."""
        body = {"args": self.args, "kwargs": self.kwargs, "context": self.context}
        return _encode(body).encode()


class Calls:
    """Makes calls in the name of one actor, or of nobody. A call names a method, and has its arguments:
    `rpc.by(actor).call(cases.get_case, number)`. `gateway.rpc.methods` has the names, and mypy checks the arguments."""

    def __init__(self, send: Callable[[Call], Awaitable[Any]], actor: Actor | None = None) -> None:
        self._send = send
        self._actor = actor

    def by(self, actor: Actor | None) -> Calls:
        return Calls(self._send, actor)

    async def call[**P, Result](self, method: Method[P, Result], /, *args: P.args, **kwargs: P.kwargs) -> Result:
        """Call a method of a service, and return its result. Raise the errors of `contracts.errors`, or
        `InternalError`."""
        service, name = str(method).split(".")
        result: Result = await self._send(Call(service, name, args, kwargs, self._actor))
        return result


@lru_cache(maxsize=1_000)
def fields_of(actor: Actor) -> dict[str, Any]:
    """Return the actor's data as a dictionary, without what is empty: `Actor.from_dict` reads it in the same way. It is
    cached, because the same people call again."""
    return {name: value for name, value in actor.to_dict().items() if value}


def result_of(reply: dict[str, Any]) -> Any:
    """Return the result in a service's reply. If the reply has an error instead, raise it as an exception. A result
    comes with the service's current time, which is passed to `clock`."""
    if "now" in reply:
        clock.observe(datetime.fromtimestamp(reply["now"], UTC))
    error = reply.get("error")
    if not error:
        return reply["result"]
    error_class = ERROR_OF_PATH.get(error["exc_path"])
    if error_class is None:
        raise InternalError(f"{error['exc_path']}: {error.get('value') or error.get('exc_args')}")
    raise error_class(*error["exc_args"])
