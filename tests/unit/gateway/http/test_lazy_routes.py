"""A route is built at its first request, so only a test finds a wrong one before a visitor does."""

from fastapi import FastAPI
from fastapi.testclient import TestClient

from gateway.http.lazy_routes import LazyRoute, Router
from gateway.http.routing import RouteIndex, with_prefix
from gateway.server.app import ROUTE_INDEX


def test_every_route_can_be_built_and_has_the_attributes_of_the_real_one():
    assert ROUTE_INDEX.routes
    for route in ROUTE_INDEX.routes:
        assert isinstance(route, LazyRoute), f"{route.endpoint.__module__}: use `Router` instead of `APIRouter`"
        built = route.build()
        # `with_prefix` changes these
        for name in vars(built).keys() - {"path", "path_regex", "path_format", "param_convertors"}:
            assert getattr(route, name) == getattr(built, name), (route.path, name)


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
