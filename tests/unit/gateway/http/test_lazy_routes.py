"""A route is built at its first request, so only a test finds a wrong one before a visitor does."""

import re
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

from fastapi import FastAPI
from fastapi.testclient import TestClient

from gateway.http.lazy_routes import LazyRoute, Router
from gateway.http.routing import RouteIndex, with_prefix
from gateway.server.app import ROUTE_INDEX
from tests.support.repository import ROOT
from tests.support.servers.processes import SLOW


def test_every_route_can_be_built_and_has_the_attributes_of_the_real_one():
    assert ROUTE_INDEX.routes
    for route in ROUTE_INDEX.routes:
        assert isinstance(route, LazyRoute), f"{route.endpoint.__module__}: use `Router` instead of `APIRouter`"
        built = route.build()
        # `with_prefix` changes these
        for name in vars(built).keys() - {"path", "path_regex", "path_format", "param_convertors"}:
            assert getattr(route, name) == getattr(built, name), (route.path, name)


def test_the_routes_of_every_module_are_served():
    served = {route.endpoint.__module__ for route in ROUTE_INDEX.routes}
    for file in (ROOT / "gateway").rglob("*.py"):
        if re.search(r"^@router\.(get|post)\(", file.read_text(encoding="utf-8"), re.MULTILINE):
            assert ".".join(file.relative_to(ROOT).with_suffix("").parts) in served


def test_only_the_requested_route_is_built_and_only_once():
    router = Router(prefix="/numbers")

    @router.post("/{number}")
    async def save(number: int) -> None: ...

    @router.get("/{number}")
    async def double(number: int) -> int:
        return 2 * number

    app = FastAPI()
    app.router.routes.append(RouteIndex([*with_prefix("", [router]), *with_prefix("/app", [router])]))
    client = TestClient(app)

    assert client.get("/numbers/2").json() == 4
    assert client.get("/app/numbers/3").json() == 6
    assert client.get("/numbers/many").status_code == 422
    assert [route.build.cache_info().misses for route in router.routes] == [0, 1]


def test_threads_that_build_a_route_at_the_same_time_get_the_same_one():
    both_building = Barrier(2, timeout=SLOW)
    route = LazyRoute("/", lambda: None, ["GET"], generate_unique_id_function=lambda _: str(both_building.wait()))
    with ThreadPoolExecutor(2) as pool:
        first, second = pool.map(lambda _: route.build(), range(2))
    assert first is second is route.build()
