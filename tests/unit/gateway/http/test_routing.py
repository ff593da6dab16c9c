"""For each request, the gateway tries only a few routes. It must find the same one as a search in all of them."""

import inspect
import re

from starlette.routing import Match

from gateway.app import ADDRESSES
from tests.support.gateway.fakes import FakeRpc, make_door

WORDS = {"uuid": "0b9d4c0e-6f43-4f6c-8f43-3f0b6a1c2d3e", "id": "1", "code": "OH-1"}


def _address_at(path):
    return re.sub(r"{\w+:?(\w*)}", lambda found: WORDS[found[1] or "code"], path)


def _first_of_all(scope):
    return next(route for route in ADDRESSES.routes if route.matches(scope)[0] is Match.FULL)


def test_each_address_is_answered_by_the_first_route_that_fits():
    for route in ADDRESSES.routes:
        for method in route.methods:
            scope = {"type": "http", "method": method, "path": _address_at(route.path)}
            found, child = ADDRESSES.matches(scope)
            assert found is Match.FULL, (method, route.path)
            assert child["route"] is _first_of_all(scope), (method, route.path)


def _dependencies(dependant):
    for each in dependant.dependencies:
        yield each.call
        yield from _dependencies(each)


def test_nothing_waits_for_a_thread():
    """FastAPI runs a plain function in a thread, which takes longer than anything that such a function does here."""
    called = {call for route in ADDRESSES.routes for call in (route.endpoint, *_dependencies(route.dependant))}
    functions = [call for call in called if inspect.isfunction(call)]
    assert functions
    assert [call for call in functions if not inspect.iscoroutinefunction(call)] == []


def test_a_wrong_method_is_told_every_right_one():
    answer = make_door(FakeRpc()).request("DELETE", "/api/v1/cases")
    assert (answer.status_code, answer.headers["allow"]) == (405, "GET, POST")


def test_a_request_is_counted_under_the_whole_address():
    door = make_door(FakeRpc())
    door.get("/api/v1/cases/OH-1")
    assert 'route="/api/v1/cases/{number:code}"' in door.get("/metrics").text
