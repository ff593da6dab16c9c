"""The RPC budget of pages. A page is fast if the gateway makes few RPCs for it, so each may need two at most, whatever
it shows."""

from __future__ import annotations

import asyncio
import re
from collections import defaultdict
from typing import Any
from urllib.parse import quote

import httpx2
import pytest

from chassis.config.settings import load
from chassis.util import request_context
from cli.demo.stories import ITEM
from gateway.rpc.broker import Broker
from gateway.rpc.calls import Call
from gateway.rpc.client import Rpc
from gateway.rpc.http_fallback import HttpTransport
from gateway.server.app import create_app
from gateway.settings import GatewaySettings
from services.identity.demo import PARTICULARS
from tests.support.e2e.rpc_counter import ONCE_IN_A_WHILE, Visitor
from tests.support.gateway.fakes import page_routes

pytestmark = pytest.mark.slow

MAX_RPCS = 2


EVENT_STREAM = "/news"
"""The end of the path from which an open page gets its events. It is not counted, because the response never ends."""
NO_PAGES = ("/oauth/", "/.well-known/", "/callback", "/hall/callback", "/healthz", "/readyz", "/metrics", "/statusz")
FILES = (
    *("/account/data.json", "/cases/export.csv", "/cases/export.xlsx", "/department/archive/batch"),
    *("/department/ratings.xlsx", "/work/rectifications.xlsx", "/work/messages.xlsx", "/work/said.xlsx"),
    "/work/granted/export.xlsx",
)
"""Paths of files that may need more RPCs. They contain all data of a person from every service, or a whole list, which
is read in batches."""


class CountingRpc(Rpc):
    """Calls the services of the platform over HTTP. It records the RPCs that were made for each request."""

    def __init__(self, settings: GatewaySettings) -> None:
        # this object never connects to the broker
        broker = Broker(settings.amqp_uri.get_secret_value())
        super().__init__(broker, HttpTransport(settings.service_urls, settings.rpc_secret.get_secret_value()))
        self.calls: defaultdict[str | None, list[str]] = defaultdict(list)

    async def send(self, call: Call) -> Any:
        called = f"{call.name} {call.args[0]}" if call.method == "answer_protocol" else call.name
        self.calls[request_context.correlation_id.get()].append(called)
        return await super().send(call)


@pytest.fixture
def settings(platform, monkeypatch: pytest.MonkeyPatch) -> GatewaySettings:
    gateway = next(program for program in platform.programs if program.process == "gateway")
    for name, value in gateway.environment.items():
        monkeypatch.setenv(name, value)
    return load(GatewaySettings)


def test_no_page_makes_more_than_two_rpcs(settings: GatewaySettings, people) -> None:
    number = people.file("citizen").json()["number"]
    counted = asyncio.run(count_calls(settings, number))
    assert len(counted) > 150
    succeeded = [key for key, (status, _) in counted.items() if status == httpx2.codes.OK]
    assert len(succeeded) > 60
    assert {key: calls for key, (_, calls) in counted.items() if len(calls) > MAX_RPCS} == {}
    assert not [key for key, (status, _) in counted.items() if status >= httpx2.codes.INTERNAL_SERVER_ERROR]


async def count_calls(settings: GatewaySettings, number: str) -> dict[tuple[str, str], tuple[int, list[str]]]:
    """Open every page as every visitor. Map each visitor and path to the status of the response, and to the RPCs that
    were made for it."""
    rpc = CountingRpc(settings)
    app = create_app(settings, rpc)
    counted = {}
    known = {"number": number, "code": ITEM, "way": "email"}
    visitors = await sign_all_in(app, settings.base_url)
    for _, path in page_routes(app, "GET"):
        if path.startswith(NO_PAGES) or path in FILES or path.endswith(EVENT_STREAM):
            continue
        url = re.sub(r"\{(\w+)[^}]*\}", lambda found: known.get(found[1], "x"), path)
        for who, visitor in visitors.items():
            response = await visitor.client.get(url)
            rpcs = rpc.calls.get(response.headers["x-request-id"], [])
            counted[who, path] = response.status_code, [call for call in rpcs if call not in ONCE_IN_A_WHILE]
    for visitor in visitors.values():
        await visitor.client.aclose()
    await rpc.stop()
    return counted


async def sign_all_in(app: Any, base: str) -> dict[str, Visitor]:
    """Return a browser for each kind of visitor. The citizen is signed in on the web and at a kiosk, the officer on the
    web, and the clerk at the counter, where they serve a citizen. The stranger is not signed in."""
    visitors = {name: Visitor(app, base) for name in ("stranger", "citizen", "officer", "clerk")}
    citizen, clerk = visitors["citizen"], visitors["clerk"]
    for name in ("citizen", "officer"):
        await visitors[name].sign_in(f"/login/start?next={quote('/cases')}", name)
    waiting = await citizen.follow("POST", "/kiosk/start")
    code = re.search(r"[B-Z]{4}-[B-Z]{4}", waiting.text)
    assert code is not None
    await citizen.follow("POST", "/device", user_code=code[0], decision="allow")
    assert (await citizen.follow("GET", "/kiosk/wait")).url.path == "/kiosk/"
    await clerk.sign_in("/hall/login", "clerk")
    counter = await clerk.follow("POST", "/hall/visits", id_number=str(PARTICULARS["citizen"].id_number))
    assert counter.url.path == "/hall/visit/"
    return visitors
