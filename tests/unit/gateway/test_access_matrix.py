"""The table `tests/access_matrix/routes.yaml` has a row for every route that names an object."""

from __future__ import annotations

from collections import Counter

import pytest
from fastapi import FastAPI

from tests.access_matrix.routes import paths_naming_objects, paths_of, routes_in
from tests.access_matrix.table import FILE, listed
from tests.support.gateway.fakes import FakeRpc, make_gateway_client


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


def test_no_route_has_two_rows() -> None:
    assert [route for route, count in Counter(listed()).items() if count > 1] == []
