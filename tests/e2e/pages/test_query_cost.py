"""How many RPCs and SQL statements the pages take that people open most.

A change that makes a page more expensive has to change its number here, and its commit gives the reason. The services'
own code runs in this process, where its statements are seen.
"""

from __future__ import annotations

import asyncio
import sys
import time
import uuid
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

import httpx2
import pytest

from chassis.config.settings import load
from chassis.util import request_context
from cli.demo.stories import ITEM, PASSWORD
from cli.local.platform import Platform
from gateway.rpc.broker import Broker
from gateway.rpc.calls import Call
from gateway.rpc.client import Rpc
from gateway.rpc.http_fallback import HttpTransport
from gateway.server.app import create_app
from gateway.settings import GatewaySettings
from tests.support.checks.sql_counter import counting
from tests.support.e2e.rpc_counter import ONCE_IN_A_WHILE, Visitor
from tests.support.e2e.service_settings import SERVICES, InProcessService
from tests.support.factories.id_numbers import new_id_number
from tests.support.servers.command_line import run_command, standard_input
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

COSTS = {
    ("citizen", "/"): (1, 1),
    ("citizen", "/cases"): (1, 1),
    ("citizen", "/cases/{open}"): (1, 1),
    ("citizen", "/items/{item}"): (0, 0),
    ("citizen", "{form}"): (1, 2),
    ("citizen", "/cases/{closed}/rating"): (2, 5),
    ("citizen", "/inbox"): (2, 2),
    ("citizen", "/account/"): (0, 0),
    ("officer", "/work"): (1, 2),
    ("officer", "/department/place-ratings"): (1, 3),
    ("officer", "/cases/{open}"): (1, 6),
}
"""The cost of each page, by its reader and its path: how many RPCs and how many SQL statements it needs.

In a path, `open` is a case that was just filed, `closed` one that was approved, and `form` the first questions of a
draft.
"""

CACHED = ("cases.get_guide", "cases.get_item")
"""RPCs that are not counted. Their responses are the same for everybody, so the gateway caches them for a second."""


class InThisProcess(HttpTransport):
    """Serves the gateway's RPCs in the process of the tests, with the services' own code. It records how many SQL
    statements each request needs."""

    def __init__(self, platform: Platform, settings: GatewaySettings) -> None:
        super().__init__(settings.service_urls, settings.rpc_secret.get_secret_value())
        self.made: defaultdict[str | None, list[tuple[str, int]]] = defaultdict(list)
        self._services = {service.name: InProcessService(platform, service) for service in SERVICES}

    async def call(self, call: Call) -> dict[str, Any]:
        if call.name in ONCE_IN_A_WHILE or call.method == "answer_protocol":
            return await super().call(call)
        service = self._services[call.service]
        with counting(service.database) as statements:
            reply = service.reply(call)
        if call.name not in CACHED:
            self.made[request_context.correlation_id.get()].append((call.name, len(statements)))
        return reply

    async def close(self) -> None:
        await super().close()
        for service in self._services.values():
            service.database.dispose()


@pytest.fixture
def settings(platform: Platform) -> Iterator[GatewaySettings]:
    gateway = next(program for program in platform.programs if program.process == "gateway")
    with pytest.MonkeyPatch.context() as environment:
        for name, value in gateway.environment.items():
            environment.setenv(name, value)
        yield load(GatewaySettings)


@pytest.fixture
def citizen(platform: Platform, monkeypatch: pytest.MonkeyPatch) -> str:
    """The user name of a new citizen. They have no joint cases or other things for which pages need more statements."""
    username = f"newcomer-{uuid.uuid4().hex}"
    monkeypatch.setattr(sys, "stdin", standard_input(f"{PASSWORD}\n"))
    run_command(platform.environment, "user", "add", username, "--password-stdin")
    return username


def test_the_most_visited_pages_keep_their_rpc_and_sql_statement_counts(
    platform: Platform, settings: GatewaySettings, people, citizen
) -> None:
    # other tests have left cases of the example's person, which the officer's page would load
    form = people.example(ITEM) | {"id_number": new_id_number()}
    cases = {name: people.file(citizen, form=form).json()["number"] for name in ("open", "closed")}
    filed_at = time.time()
    people.act("clerk", cases["closed"], "accept").raise_for_status()
    people.act("officer", cases["closed"], "approve").raise_for_status()
    rating = f"/api/v1/cases/{cases['closed']}/encounters"
    wait_until("it can be rated", lambda: people.sign_in(citizen).get(rating).json()["items"])
    # the cookie of the unread badge has whole seconds
    wait_until("the second of the filing is over", lambda: int(time.time()) > filed_at)
    assert asyncio.run(measure(platform, settings, cases, citizen)) == COSTS


async def measure(
    platform: Platform, settings: GatewaySettings, cases: dict[str, str], citizen: str
) -> dict[tuple[str, str], tuple[int, int]]:
    made = InThisProcess(platform, settings)
    # this object never connects to the broker
    rpc = Rpc(Broker(settings.amqp_uri.get_secret_value()), made)
    app = create_app(settings, rpc)
    visitors = {name: Visitor(app, settings.base_url) for name in ("citizen", "officer")}
    await visitors["citizen"].sign_in("/login/start?next=/cases", citizen)
    await visitors["officer"].sign_in("/login/start?next=/cases", "officer")
    begin = {"begin": "1", "idempotency_key": str(uuid.uuid4())}
    form = await visitors["citizen"].follow("POST", f"/items/{ITEM}/apply", **begin)
    known = cases | {"form": form.url.path, "item": ITEM}
    costs = {}
    for who, path in COSTS:
        # the first request also prepares the statements, and marks a case's news as read
        for _ in range(2):
            response = await visitors[who].client.get(path.format_map(known))
        assert response.status_code == httpx2.codes.OK, path
        calls = made.made[response.headers["x-request-id"]]
        costs[who, path] = len(calls), sum(count for _, count in calls)
    for visitor in visitors.values():
        await visitor.client.aclose()
    await rpc.stop()
    return costs
