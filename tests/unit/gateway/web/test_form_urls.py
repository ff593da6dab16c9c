"""A browser also opens the URL of a posted form with GET: from its history, or in another language."""

from __future__ import annotations

import re

import pytest

from gateway.server.app import ROUTE_INDEX
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

PAGE = {"accept": "text/html"}
FOR_PROGRAMS = ("/api/", "/oauth/", "/mcp", "/callbacks/")
ID = "6f1c2a52-7c0e-4d3a-9f43-0b6f0d1f5a11"


@pytest.mark.parametrize(
    ("posted", "page"),
    [
        ("/not-me/confirm", "/not-me"),
        ("/recover/link/password", "/recover/link"),
        ("/account/companies/stop", "/account/companies"),
        ("/account/assurance/registry?next=%2Fcases&lang=en", "/account/assurance?next=%2Fcases&lang=en"),
        ("/account/security/code/confirm", "/account/security"),
        ("/account/mandates/m-1/accept", "/account/mandates"),
        ("/logout", "/"),
    ],
)
def test_the_url_of_a_form_leads_to_its_page(posted: str, page: str) -> None:
    response = make_gateway_client(FakeRpc()).get(posted, headers=PAGE)
    assert (response.status_code, response.headers.get("location")) == (303, page)


def test_no_url_of_a_form_is_a_dead_end() -> None:
    gateway = make_gateway_client(FakeRpc())
    paths = {route.path for route in ROUTE_INDEX.routes if not route.path.startswith(FOR_PROGRAMS)}
    opened = {route.path for route in ROUTE_INDEX.routes if "GET" in (route.methods or ())}
    assert paths - opened
    for path in paths - opened:
        url = re.sub(r"\{[^}]*\}", ID, re.sub(r"\{\w+:(id|int)\}", "1", path))
        response = gateway.get(url, headers=PAGE)
        assert response.status_code == 303, path
        assert "GET" in ROUTE_INDEX.methods_at(response.headers["location"].partition("?")[0]), path


def test_programs_still_get_405() -> None:
    assert make_gateway_client(FakeRpc()).get("/logout").status_code == 405
