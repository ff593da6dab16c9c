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
from chassis.runtime.rpc_over_http import reply_to_caller
from chassis.util import clock, request_context
from contracts.actors import SYSTEM
from contracts.errors import ServiceError
from services.identity.keys import Keys
from services.identity.notices.settings import NoticeSettings
from services.identity.transaction import Call, Configuration

if TYPE_CHECKING:
    from services.identity.upstreams.request_handler import Asker


log = logging.getLogger(__name__)


class Questions:
    def __init__(self, database: Database, settings: NoticeSettings, loop: asyncio.AbstractEventLoop) -> None:
        other = settings.other_cookie_key
        self._keys = Keys(settings.cookie_key.get_secret_value(), other.get_secret_value() if other else None)
        self._configuration = Configuration(settings.environment, settings.base_url)
        self._database = database
        self._loop = loop
        self._has_begun = False

    @cached_property
    def _asker(self) -> Asker:
        from services.identity.notices.staff_lookup import StaffOfOffices
        from services.identity.upstreams.request_handler import Asker

        self._has_begun = True
        return Asker(self.call, self._loop, StaffOfOffices())

    def answer(self, method: str, body: bytes) -> dict[str, Any]:
        """Return the reply to a request of the gateway."""
        try:
            asked = json.loads(body)
            said = asked.get("context") or {}
            request_context.enter(said.get("correlation_id"), said.get("traceparent"), said.get("address"))
            result = self._find(method)(*asked["args"], **asked["kwargs"])
        except ServiceError as error:
            return reply_to_caller(None, (type(error), error, None))
        except Exception as error:
            log.exception("the question %s has failed", method)
            return reply_to_caller(None, (type(error), error, None))
        return reply_to_caller(result, None)

    def _find(self, method: str) -> Callable[..., dict[str, Any]]:
        if method == "check_person":
            from services.identity.notices.population_registry import check_person

            return partial(check_person, self.call())
        questions: dict[str, Callable[..., dict[str, Any]]] = {
            "leave": self._asker.leave,
            "come_back": self._asker.come_back,
            "sign_out": self._asker.sign_out,
        }
        return questions[method]

    async def close(self) -> None:
        if self._has_begun:
            await self._asker.close()

    def call(self) -> Call:
        """Return a new `Call` context for functions of `identity`."""
        now, offload = clock.now(), lambda function, *arguments: function(*arguments)
        return Call(SYSTEM, now, self._configuration, lambda: self._keys, self._database, offload)
