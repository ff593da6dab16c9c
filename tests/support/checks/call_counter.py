"""Counts the Python function calls of the most frequent requests, in the gateway and in the services.

It is a program, because a test's process has the caches, patches and log handlers of earlier tests. Its arguments are
the state folder and the port of servers with empty databases. It prints JSON.
"""

from __future__ import annotations

import asyncio
import gc
import itertools
import json
import os
import sys
import uuid
from collections import Counter
from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from types import FrameType
from typing import Any
from unittest.mock import patch

import httpx2
from authlib.oauth2.rfc7636 import create_s256_code_challenge
from starlette.types import Receive, Scope, Send

from chassis.config.settings import load
from chassis.db.database import Database
from chassis.util import clock
from cli.common.identity_context import identity_call
from cli.demo.stories import ITEM
from cli.local.platform import Platform
from gateway import city
from gateway.rpc.broker import Broker
from gateway.rpc.calls import Call
from gateway.rpc.client import Rpc
from gateway.rpc.http_fallback import HttpTransport
from gateway.server.app import create_app
from gateway.settings import GatewaySettings
from onehall.contracts.id_numbers import with_check_digit
from services.cases.casework.standard_texts.demo import seed_texts
from services.identity.commands import seed_demo
from services.identity.demo import DEPARTMENTS
from tests.support.e2e.rpc_counter import Visitor
from tests.support.e2e.service_settings import SERVICES, InProcessService
from tests.support.factories.demo_users import APP

NOW = datetime(2026, 11, 2, 1, 30, tzinfo=UTC)
"""It must be later than the dates in the examples of the shipped items."""
REPEATS = 10
"""The cheapest of these requests counts, because the others fill or refresh caches. The lists get as many cases."""
GATEWAY, SERVICE = "gateway", "services"


class CountingGateway(HttpTransport):
    """An ASGI application that is also the transport of its own RPCs, so that one thread does all the work."""

    def __init__(self, platform: Platform, settings: GatewaySettings) -> None:
        super().__init__(settings.service_urls, settings.rpc_secret.get_secret_value())
        self._services = {service.name: InProcessService(platform, service) for service in SERVICES}
        # this object never connects to the broker
        self.rpc = Rpc(Broker(settings.amqp_uri.get_secret_value()), self)
        self._app = create_app(settings, self.rpc)
        self._side = GATEWAY
        self._calls: Counter[str] | None = None

    async def count(self, request: Callable[[], Awaitable[httpx2.Response]]) -> dict[str, int]:
        # the first request compiles templates, which is slow with a profiler
        (await request()).raise_for_status()
        counts = []
        for _ in range(REPEATS - 1):
            self._calls = Counter()
            (await request()).raise_for_status()
            counts.append(self._calls)
        self._calls = None
        return {side: min(calls[side] for calls in counts) for side in (GATEWAY, SERVICE)}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if self._calls is not None:
            sys.setprofile(partial(self._note, self._calls))
        try:
            await self._app(scope, receive, send)
        finally:
            sys.setprofile(None)

    async def call(self, call: Call) -> dict[str, Any]:
        self._side = SERVICE
        reply = self._services[call.service].reply(call)
        self._side = GATEWAY
        return reply

    def _note(self, calls: Counter[str], frame: FrameType, event: str, _: object) -> None:
        """Leave out the standard library, which differs between versions of Python. All other packages are locked."""
        if event == "call":
            package = frame.f_globals.get("__name__", "").partition(".")[0]
            if package not in sys.stdlib_module_names:
                calls[self._side] += 1


async def _get_token(browser: httpx2.AsyncClient) -> str:
    verifier = "v" * 43
    client = {"client_id": APP.client_id, "redirect_uri": APP.redirect_uri}
    challenge = {"code_challenge": create_s256_code_challenge(verifier), "code_challenge_method": "S256"}
    query = client | challenge | {"response_type": "code", "scope": "cases"}
    redirect = await browser.get("/oauth/authorize", params=query)
    code = httpx2.URL(redirect.headers["location"]).params["code"]
    grant = {"grant_type": "authorization_code", "code": code, "code_verifier": verifier}
    tokens = await browser.post("/oauth/token", data=client | grant)
    return str(tokens.raise_for_status().json()["access_token"])


def _seed(platform: Platform) -> None:
    with patch.dict(os.environ, platform.environment):
        seed_demo(replace(identity_call(), now=NOW), "notify-secret")
    with Database(platform.environment["ONEHALL_CASES_DATABASE_URL"]).transaction() as session:
        seed_texts(session, DEPARTMENTS, NOW)


async def count_requests(platform: Platform) -> dict[str, dict[str, int]]:
    _seed(platform)
    os.environ.update(next(program for program in platform.programs if program.process == "gateway").environment)
    settings = load(GatewaySettings)
    gateway = CountingGateway(platform, settings)
    await city.refresh(gateway.rpc)
    citizen = Visitor(gateway, settings.base_url)
    await citizen.sign_in("/login/start?next=/", "citizen")
    officer = Visitor(gateway, settings.base_url)
    await officer.sign_in("/login/start?next=/work", "officer")
    api = Visitor(gateway, settings.base_url).client
    api.headers = httpx2.Headers({"Authorization": f"Bearer {await _get_token(citizen.client)}"})
    example = (await api.get(f"/api/v1/items/{ITEM}")).json()["example"]
    id_numbers = (with_check_digit(f"11010119491231{serial:03}") for serial in itertools.count())

    async def file() -> httpx2.Response:
        filing = {"item": ITEM, "form": example | {"id_number": next(id_numbers)}}
        return await api.post("/api/v1/cases", json=filing, headers={"Idempotency-Key": str(uuid.uuid4())})

    number = (await file()).raise_for_status().json()["number"]
    counts = {
        "filing": await gateway.count(file),
        "home page": await gateway.count(partial(citizen.client.get, "/")),
        "worklist": await gateway.count(partial(officer.client.get, "/work")),
        "officer's case page": await gateway.count(partial(officer.client.get, f"/cases/{number}")),
    }
    # while the clock stands at the moment of the filing, every view of the case has news to mark as read
    read_case = partial(citizen.client.get, f"/cases/{number}")
    counts["citizen's case page with news"] = await gateway.count(read_case)
    with patch.object(clock._clock, "_machine", lambda: NOW + timedelta(seconds=5)):
        counts["citizen's case page"] = await gateway.count(read_case)
    return counts


if __name__ == "__main__":
    # a collection calls finalizers at any moment, and deadlines are counted day by day
    gc.disable()
    with patch.object(clock._clock, "_machine", lambda: NOW), patch.object(clock, "observe", lambda _: None):
        print(json.dumps(asyncio.run(count_requests(Platform(Path(sys.argv[1]), int(sys.argv[2]))))))
