"""For each request, the gateway tries only a few routes. It must find the same one as a search in all of them."""

import inspect
import re

import pytest
from starlette.routing import Match

from gateway.server.app import ROUTE_INDEX
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

WORDS = {"uuid": "0b9d4c0e-6f43-4f6c-8f43-3f0b6a1c2d3e", "id": "1", "code": "OH-1", "key": "holders-k3", "path": "T/81"}


def _sample_path(path):
    return re.sub(r"{\w+:?(\w*)}", lambda found: WORDS[found[1] or "code"], path)


def _first_of_all(scope):
    return next(route for route in ROUTE_INDEX.routes if route.matches(scope)[0] is Match.FULL)


@pytest.mark.slow
def test_each_path_is_routed_to_the_first_matching_route():
    for route in ROUTE_INDEX.routes:
        for method in route.methods:
            scope = {"type": "http", "method": method, "path": _sample_path(route.path)}
            found, child = ROUTE_INDEX.matches(scope)
            assert found is Match.FULL, (method, route.path)
            assert child["route"] is _first_of_all(scope), (method, route.path)


def _dependencies(dependant):
    for each in dependant.dependencies:
        yield each.call
        yield from _dependencies(each)


def test_all_endpoints_and_dependencies_are_async():
    """FastAPI runs a plain function in a thread, which takes longer than anything that such a function does here."""
    called = {call for route in ROUTE_INDEX.routes for call in (route.endpoint, *_dependencies(route.dependant))}
    functions = [call for call in called if inspect.isfunction(call) and not inspect.isasyncgenfunction(call)]
    assert functions
    assert [call for call in functions if not inspect.iscoroutinefunction(call)] == []


def test_405_lists_every_allowed_method():
    response = make_gateway_client(FakeRpc()).request("DELETE", "/api/v1/cases")
    assert (response.status_code, response.headers["allow"]) == (405, "GET, POST")


def test_metrics_are_labelled_with_the_full_route_template():
    client = make_gateway_client(FakeRpc())
    client.get("/api/v1/cases/OH-1")
    assert 'route="/api/v1/cases/{number:code}"' in client.get("/metrics").text
