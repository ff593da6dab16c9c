"""The table `tests/access_matrix/routes.yaml` has a row for every route that names an object."""

from __future__ import annotations

import re
from collections import Counter, defaultdict

import pytest
from fastapi import FastAPI

from onehall.contracts.errors import NotPermitted
from tests.access_matrix.routes import paths_naming_objects, paths_of, routes_in
from tests.access_matrix.table import FILE, listed
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.gateway.staff_admin import ID, POSTED, at


@pytest.fixture(scope="module")
def app() -> FastAPI:
    return make_gateway_client(FakeRpc()).app


@pytest.fixture(scope="module")
def routes(app: FastAPI) -> set[str]:
    return routes_in(paths_of(app))


def test_every_route_that_names_an_object_has_its_row(app: FastAPI) -> None:
    missing = sorted(routes_in(paths_naming_objects(app)).difference(listed()))
    assert not missing, f"Say in {FILE} who may call {', '.join(missing)}"


def test_every_row_has_its_route(routes: set[str]) -> None:
    gone = sorted(set(listed()) - routes)
    assert not gone, f"There is no such route; remove its row from {FILE}: {', '.join(gone)}"


@pytest.mark.slow
def test_every_route_but_the_report_treats_a_leader_as_a_citizen(routes: set[str]) -> None:
    """Both get the same status after the same RPCs. `tests/e2e/api/test_leader_rights.py` tries those."""

    def call_all(role: str | None) -> dict[str, object]:
        rpc, gateway = at(role)
        rpc.answers = defaultdict(NotPermitted, rpc.answers)
        cookies = dict(gateway.cookies)
        token = rpc.answers["identity.get_web_session"]["access_token"]
        outcomes: dict[str, object] = {}
        for route in sorted(routes):
            method, path = re.sub(r"\{\w+\}", ID, route).split()
            gateway.cookies = cookies
            rpc.calls.clear()
            status = gateway.request(method, path, headers=POSTED | {"Authorization": f"Bearer {token}"}).status_code
            outcomes[route] = status, {name for name, _, actor in rpc.calls if actor} - {"notify.get_unread"}
        return outcomes

    citizen, leader = call_all(None), call_all("leader")
    assert {
        route: (citizen[route], leader[route])
        for route in routes
        if citizen[route] != leader[route] and " /report" not in route
    } == {}


def test_no_route_has_two_rows() -> None:
    assert [route for route, count in Counter(listed()).items() if count > 1] == []
