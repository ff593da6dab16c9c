"""Handles the gateway's requests that need an external server: who signs in with an upstream, and whether the
population register knows somebody. Whatever this needs is imported lazily at the first request, because most platforms
have no upstream."""

from __future__ import annotations

import asyncio
import json
import logging
from collections.abc import Callable
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from chassis.db.database import Database
from chassis.runtime.rpc_over_http import MethodNotFound, reply_to_caller
from chassis.runtime.rpc_spans import start_server_span
from chassis.util import clock, request_context
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ServiceError
from services.identity.core.key_derivation import Keys
from services.identity.core.transaction import Call, Configuration
from services.identity.notices.settings import NoticeSettings

if TYPE_CHECKING:
    from services.identity.authentication.upstreams.request_handler import UpstreamRequestHandler


log = logging.getLogger(__name__)


class GatewayRequests:
    def __init__(self, database: Database, settings: NoticeSettings, loop: asyncio.AbstractEventLoop) -> None:
        other = settings.other_cookie_key
        self._keys = Keys(settings.cookie_key.get_secret_value(), other.get_secret_value() if other else None)
        self._configuration = Configuration(settings.environment, settings.base_url)
        self._database = database
        self._loop = loop
        self._has_begun = False

    @cached_property
    def _upstream_handler(self) -> UpstreamRequestHandler:
        from services.identity.authentication.upstreams.request_handler import UpstreamRequestHandler
        from services.identity.notices.role_mapping_lookup import StaffLookup

        self._has_begun = True
        return UpstreamRequestHandler(self.call, self._loop, StaffLookup())

    def handle(self, method: str, body: bytes) -> dict[str, Any]:
        """Return the reply to a request of the gateway."""
        try:
            request = json.loads(body)
            metadata = request.get("context") or {}
            request_context.enter(metadata.get("correlation_id"), metadata.get("traceparent"), metadata.get("address"))
            with start_server_span("logout-identity", method, metadata.get("traceparent")):
                result = self._find(method)(*request["args"], **request["kwargs"])
        except ServiceError as error:
            return reply_to_caller(None, (type(error), error, None))
        except Exception as error:
            log.exception("the question %s has failed", method)
            return reply_to_caller(None, (type(error), error, None))
        return reply_to_caller(result, None)

    def _find(self, method: str) -> Callable[..., dict[str, Any]]:
        if method == "check_person":
            from services.identity.notices.population_registry_lookup import check_person

            return partial(check_person, self.call())
        methods: dict[str, Callable[..., dict[str, Any]]] = {
            "leave": self._upstream_handler.leave,
            "come_back": self._upstream_handler.come_back,
            "sign_out": self._upstream_handler.sign_out,
        }
        if method not in methods:
            raise MethodNotFound(method)
        return methods[method]

    async def close(self) -> None:
        if self._has_begun:
            await self._upstream_handler.close()

    def call(self) -> Call:
        """Return a new `Call` context for functions of `identity`."""
        now, offload = clock.now(), lambda function, *arguments: function(*arguments)
        return Call(SYSTEM, now, self._configuration, lambda: self._keys, self._database, offload)
