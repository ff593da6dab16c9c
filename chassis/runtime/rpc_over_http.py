"""Serves the gateway's RPCs over HTTP: `POST /rpc/<method>` with `{"args", "kwargs", "context"}`."""

from __future__ import annotations

import hmac
from collections.abc import Callable, Collection, Iterable
from typing import Any

from chassis.crypto.encryption import derive
from chassis.db import access_notices
from chassis.observability.http_server import Application, StartResponse, respond_json
from chassis.util import clock
from onehall.contracts.errors import ServiceError

PATH = "/rpc/"
_MAX_REQUEST_BYTES = 16_777_216
"""As large as a message at the broker may be. A workbook with 20,000 staff is a request of about 5 MB."""


class MethodNotFound(Exception):
    """Nameko's error of this name, with the same path in a reply, for processes that must not import Nameko."""

    __module__ = "nameko.exceptions"


def secret_of(key: str) -> str:
    """Return the shared secret for RPCs between two processes that both have this encryption key."""
    return derive(key, "onehall.direct-calls").hex()


def serve_calls(secrets: Collection[str], dispatch: Callable[[str, bytes], dict[str, Any]]) -> Application:
    """Return the handler for the path `PATH`. Only callers with one of the `secrets` are served. `dispatch` gets the
    method and the body of an RPC, and returns the reply."""

    def respond(environ: dict[str, Any], start_response: StartResponse) -> Iterable[bytes]:
        authorization = environ.get("HTTP_AUTHORIZATION", "").encode()
        if not any(hmac.compare_digest(authorization, f"Bearer {secret}".encode()) for secret in secrets):
            return respond_json(start_response, "401 Unauthorized", {"error": "the gateway only"})
        length = environ.get("CONTENT_LENGTH") or ""
        if environ["REQUEST_METHOD"] != "POST" or not length.isdecimal() or int(length) > _MAX_REQUEST_BYTES:
            return respond_json(start_response, "400 Bad Request", {"error": "POST a call as JSON"})
        method = environ["PATH_INFO"].removeprefix(PATH)
        return respond_json(start_response, "200 OK", dispatch(method, environ["wsgi.input"].read(int(length))))

    return respond


def reply_to_caller(result: Any, exc_info: Any) -> dict[str, Any]:
    """Return the body of the reply to an RPC, in the form that Nameko expects. It contains the arguments of an error
    only if the error is meant for the caller. A reply also carries the time, because the gateway has no database
    (`chassis.util.clock`), and says if the call has ended somebody's access (`chassis.db.access_notices`)."""
    reply = _describe_outcome(result, exc_info)
    if access_notices.take_has_changed():
        reply["access_changed"] = True
    return reply


def _describe_outcome(result: Any, exc_info: Any) -> dict[str, Any]:
    if exc_info is None:
        return {"result": result, "error": None, "now": clock.now().timestamp()}
    error = exc_info[1]
    kind = type(error)
    return {
        "result": None,
        "error": {
            "exc_type": kind.__name__,
            "exc_path": error.path() if isinstance(error, ServiceError) else f"{kind.__module__}.{kind.__qualname__}",
            "exc_args": list(error.args) if isinstance(error, ServiceError) else [],
            "value": "",
        },
    }
