"""CORS: a page of another site calls the API and the provider from the browser, with a token and without cookies."""

from __future__ import annotations

import pytest

from contracts.errors import NotFound
from tests.support.gateway.fakes import CASE, FakeRpc, bearer, make_door

PAGE = {"Origin": "https://forms.office.example", "Sec-Fetch-Site": "cross-site", "Sec-Fetch-Mode": "cors"}


@pytest.mark.parametrize(
    ("method", "path", "named"),
    [
        ("GET", "/api/v1/items", "accept-language, x-app"),
        ("POST", "/api/v1/cases", "authorization,content-type,idempotency-key"),
        ("PATCH", "/api/v1/drafts/1", "authorization, content-type, if-match"),
        ("PATCH", "/api/v1/uploads/1", "authorization, tus-resumable, upload-offset"),
        ("GET", "/oauth/userinfo", "authorization"),
        ("DELETE", "/oauth/register/c-1", "authorization, dpop"),
        ("GET", "/.well-known/openid-configuration", "x-app"),
    ],
)
def test_a_browser_learns_that_a_page_may_send_its_request(method: str, path: str, named: str) -> None:
    asked = PAGE | {"Access-Control-Request-Method": method, "Access-Control-Request-Headers": named}
    answer = make_door(FakeRpc()).request("OPTIONS", path, headers=asked)
    assert (answer.status_code, answer.headers["access-control-allow-origin"]) == (204, "*")
    assert method in answer.headers["access-control-allow-methods"].split(", ")
    assert answer.headers["access-control-allow-headers"] == named


def test_a_page_reads_the_answer_and_its_version() -> None:
    answer = make_door(FakeRpc({"cases.get_case": CASE})).get("/api/v1/cases/OH-1", headers=bearer() | PAGE)
    assert (answer.status_code, answer.headers["access-control-allow-origin"]) == (200, "*")
    assert {"ETag", "Location", "Retry-After"} <= set(answer.headers["access-control-expose-headers"].split(", "))


def test_a_page_reads_why_it_was_refused() -> None:
    door = make_door(FakeRpc({"cases.get_case": NotFound("case", "OH-1")}))
    large = {"content": b"{}", "headers": PAGE | {"Content-Length": "90000000"}}
    refusals = [
        door.get("/api/v1/cases/OH-1", headers=PAGE),
        door.get("/api/v1/cases/OH-1", headers=bearer() | PAGE),
        door.get("/api/v1/cases/OH-1", headers=PAGE | {"X-Long": "x" * 40_000}),
        door.post("/api/v1/cases", **large),
    ]
    assert [answer.status_code for answer in refusals] == [401, 404, 431, 413]
    assert {answer.headers["access-control-allow-origin"] for answer in refusals} == {"*"}


def test_cookies_give_a_page_nothing() -> None:
    door = make_door(FakeRpc())
    door.cookies.set("onehall_session", "s-1")
    for answer in (
        door.get("/api/v1/cases", headers=PAGE),
        door.request("OPTIONS", "/api/v1/cases", headers=PAGE | {"Access-Control-Request-Method": "GET"}),
    ):
        assert "access-control-allow-credentials" not in answer.headers
    assert door.get("/api/v1/cases", headers=PAGE).status_code == 401


@pytest.mark.parametrize("path", ["/", "/cases/OH-1", "/login", "/oauth/authorize", "/oauth/logout", "/unsubscribe/1"])
def test_our_own_pages_stay_closed_to_other_sites(path: str) -> None:
    door = make_door(FakeRpc())
    assert "access-control-allow-origin" not in door.get(path, headers=PAGE).headers
    asked = door.request("OPTIONS", path, headers=PAGE | {"Access-Control-Request-Method": "POST"})
    assert "access-control-allow-origin" not in asked.headers
