"""How the API client handles failed requests: retries, idempotency keys, token renewal and errors."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler
from typing import Any

import pytest

from onehall.departments import (
    Api,
    ApiUnreachable,
    ClientCredentials,
    Conflict,
    InvalidAddress,
    NotFound,
    PersonToken,
    Problem,
)
from tests.support.fakes.oauth_provider import Provider

SECRET = "a-secret"
LOST: Any = None
"""Stands for a connection that ends without a response."""
TOO_LONG = (413, {"title": "Too long"})
"""A response that the platform sends before it has read the request's body. The connection ends after it."""


class Platform(Provider):
    """A fake of the platform: an OAuth provider with an API. The API returns the `answers` one after another. Each has
    a status, a body as JSON or bytes, and perhaps headers."""

    def __init__(self) -> None:
        super().__init__("dept-civil-affairs", SECRET, "token-0")
        self.answers: list[Any] = []
        self.asked: list[tuple[str, str, dict[str, str], bytes]] = []
        self.answer = self._new_token

    def _new_token(self, *args: Any) -> tuple[int, Any]:
        self.token = f"token-{self.issued + 1}"
        return self.grant(*args)

    def _handler(self) -> type[BaseHTTPRequestHandler]:
        platform = self

        class Handler(super()._handler()):  # type: ignore[misc]
            def do_GET(self) -> None:  # noqa: N802
                self._call() if self.path.startswith("/api/") else super().do_GET()

            def do_POST(self) -> None:  # noqa: N802
                self._call() if self.path.startswith("/api/") else super().do_POST()

            do_DELETE = do_PATCH = do_GET  # noqa: N815

            def _call(self) -> None:
                is_read = platform.answers[0] is not TOO_LONG
                body = self.rfile.read(int(self.headers.get("Content-Length", 0))) if is_read else b""
                headers = {name.lower(): value for name, value in self.headers.items()}
                platform.asked.append((self.command, self.path.removeprefix("/api/v1"), headers, body))
                response = platform.answers.pop(0)
                if response is not LOST:
                    self._answer(*response)

            def _answer(self, status: int, content: Any, headers: dict[str, str] | None = None) -> None:
                self.send_response(status)
                kind = "application/json" if status < 300 else "application/problem+json"
                for name, value in ({"Content-Type": kind} | (headers or {})).items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(content if isinstance(content, bytes) else json.dumps(content).encode())

        return Handler


@pytest.fixture
def platform() -> Iterator[Platform]:
    with (platform := Platform()).running():
        yield platform


@pytest.fixture
def pauses(monkeypatch: pytest.MonkeyPatch) -> list[float]:
    """The lengths of the pauses that the client would have made, in seconds. It does not really wait."""
    waited: list[float] = []
    monkeypatch.setattr("time.sleep", waited.append)
    return waited


@pytest.fixture
def api(platform: Platform) -> Api:
    return Api(ClientCredentials(platform.issuer, "dept-civil-affairs", SECRET))


UNAVAILABLE = (503, {"title": "Not now", "type": "urn:onehall:problem:unavailable"}, {"Retry-After": "5"})
CASE = (200, {"number": "1"})


@pytest.mark.parametrize("failure", [LOST, UNAVAILABLE, (502, b"<html>", {"Content-Type": "text/html"})], ids=str)
def test_get_is_retried_with_backoff(platform: Platform, api: Api, pauses: list[float], failure: Any) -> None:
    platform.answers = [failure, failure, CASE]
    assert api.get_case("1")["number"] == "1"
    assert pauses == ([5, 5] if failure is UNAVAILABLE else [0.5, 1])


@pytest.mark.parametrize("failure", [LOST, UNAVAILABLE], ids=str)
def test_non_idempotent_request_is_not_retried(platform: Platform, api: Api, pauses: list[float], failure: Any) -> None:
    platform.answers = [failure]
    with pytest.raises(ApiUnreachable) as lost:
        api.request("POST", "/cases/1/actions", {"action": "accept"})
    assert (lost.value.may_be_done, pauses) == (True, [])


def test_action_is_retried_with_the_same_idempotency_key(platform: Platform, api: Api, pauses: list[float]) -> None:
    platform.answers = [LOST, UNAVAILABLE, CASE]
    api.act_on_case("1", {"action": "accept"})
    assert len({headers["idempotency-key"] for _, _, headers, _ in platform.asked}) == 1
    assert len(pauses) == 2


def test_filing_is_retried_with_the_same_idempotency_key(platform: Platform, api: Api, pauses: list[float]) -> None:
    platform.answers = [LOST, UNAVAILABLE, CASE]
    api.submit_case({"item": "elderly-card", "form": {}})
    assert len({headers["idempotency-key"] for _, _, headers, _ in platform.asked}) == 1
    assert len(pauses) == 2


def test_rate_limited_request_is_retried_after_retry_after(platform: Platform, api: Api, pauses: list[float]) -> None:
    platform.answers = [(429, {}, {"Retry-After": "7"}), CASE]
    api.act_on_case("1", {"action": "accept"})
    assert pauses == [7]


def test_413_is_raised_although_the_server_did_not_read_the_body(
    platform: Platform, api: Api, pauses: list[float]
) -> None:
    platform.answers = [TOO_LONG]
    with pytest.raises(Problem, match="Too long"):
        api.submit_case({"item": "elderly-card", "form": {"text": "x" * 8_000_000}})
    assert pauses == []


def test_404_on_a_retried_delete_counts_as_success(platform: Platform, api: Api, pauses: list[float]) -> None:
    gone = (404, {"title": "Nothing here"})
    platform.answers = [LOST, gone, gone]
    api.end_subscription("permits")
    assert len(pauses) == 1
    with pytest.raises(NotFound):
        api.end_subscription("permits")


def test_conditional_patch_is_not_retried(platform: Platform, api: Api, pauses: list[float]) -> None:
    platform.answers = [LOST]
    with pytest.raises(ApiUnreachable):
        api.request("PATCH", "/drafts/1", {"changes": {}}, headers={"If-Match": '"3"'})
    assert pauses == []


def test_conditional_request_with_an_idempotency_key_is_retried(
    platform: Platform, api: Api, pauses: list[float]
) -> None:
    """The platform recognises it by its idempotency key, before it checks the version."""
    platform.answers = [LOST, UNAVAILABLE, CASE]
    api.act_on_case("1", {"action": "approve"}, if_match='"3"', idempotency_key="decision-1")
    sent = {(headers["idempotency-key"], headers["if-match"], body) for _, _, headers, body in platform.asked}
    assert sent == {("decision-1", '"3"', b'{"action": "approve"}')}
    assert len(pauses) == 2


HTML = {"Content-Type": "text/html; charset=utf-8"}


@pytest.mark.parametrize(
    "page", [(200, b"<html>", HTML), (200, b"{", {}), (302, b"", {"Location": "/sign-in"})], ids=["page", "cut", "away"]
)
def test_proxy_page_is_not_taken_for_an_api_response(
    platform: Platform, api: Api, pauses: list[float], page: Any
) -> None:
    platform.answers = [page, CASE]
    assert api.get_case("1")["number"] == "1"
    platform.answers = [(200, b"<html>", HTML), (200, b"", {"Content-Type": "application/pdf"})]
    assert api.download_result("1") == b""
    platform.answers = [(404, b"<html>", HTML)]
    with pytest.raises(Problem) as refused:
        api.get_case("1")
    assert not isinstance(refused.value, NotFound), "the answer did not come from the platform"


def test_problems_are_in_english_and_files_in_the_language_of_their_choice(platform: Platform, api: Api) -> None:
    platform.answers = [CASE, CASE, (200, b"%PDF", {"Content-Type": "application/pdf"})]
    api.get_case("1")
    api.request("GET", "/cases/1", headers={"Accept-Language": "zh-Hant"})
    api.download_result("1")
    assert [headers.get("accept-language") for _, _, headers, _ in platform.asked] == ["en", "zh-Hant", None]


def test_too_long_retry_after_is_not_waited_for(platform: Platform, api: Api, pauses: list[float]) -> None:
    platform.answers = [(429, {"title": "Too many"}, {"Retry-After": "600"})]
    with pytest.raises(ApiUnreachable, match="Too many") as late:
        api.get_case("1")
    assert (late.value.retry_after, pauses) == (600, [])


def test_provider_that_is_down_raises_api_unreachable(platform: Platform) -> None:
    platform.go_down()
    with pytest.raises(ApiUnreachable, match="gave no token"):
        Api(ClientCredentials(platform.issuer, "dept-civil-affairs", SECRET), patience=0).get_case("1")


def test_revoked_token_is_renewed_once(platform: Platform, api: Api) -> None:
    refused = (401, {"type": "urn:onehall:problem:token-refused", "title": "No", "status": 401, "detail": ""})
    platform.answers = [CASE, refused, CASE, refused, refused]
    api.get_case("1")
    api.get_case("1")
    with pytest.raises(Problem, match="token-refused"):
        api.get_case("1")
    tokens = [headers["authorization"][-1] for _, _, headers, _ in platform.asked]
    assert tokens == ["1", "1", "2", "2", "3"]


def test_threads_share_one_token(platform: Platform, api: Api) -> None:
    platform.answers = [CASE] * 8
    barrier = threading.Barrier(8)

    def get_number(_: int) -> str:
        barrier.wait()
        return api.get_case("1")["number"]

    with ThreadPoolExecutor(8) as pool:
        assert list(pool.map(get_number, range(8))) == ["1"] * 8
    assert platform.issued == 1


def test_pagination_is_lazy(platform: Platform, api: Api) -> None:
    platform.answers = [(200, {"items": [{"number": "1"}], "next": "c/2"}), (200, {"items": [], "next": None})]
    cases = api.list_cases(status=["submitted", "accepted"], from_="2026-11-01")
    assert platform.asked == []
    assert next(cases)["number"] == "1"
    first = "/cases?limit=100&status=submitted&status=accepted&from=2026-11-01"
    assert [path for _, path, *_ in platform.asked] == [first]
    assert list(cases) == []
    assert [path for _, path, *_ in platform.asked] == [first, f"{first}&cursor=c%2F2"]


def test_problem_exception_has_all_details_of_the_response(platform: Platform, api: Api) -> None:
    problem = {
        "type": "urn:onehall:problem:too-many-subscriptions",
        "title": "Too many",
        "detail": "End one.",
        "limit": 9,
    }
    platform.answers = [(409, problem), (418, b"", {"Content-Type": "text/plain"})]
    with pytest.raises(Conflict) as refused:
        api.create_subscription({"name": "x"})
    assert str(refused.value) == "Too many (too-many-subscriptions). End one."
    assert refused.value.members["limit"] == 9
    with pytest.raises(Problem, match="HTTP status 418") as refused:
        api.get_case("1")
    assert refused.value.__notes__ == ["The call was GET /cases/1"]


def test_repr_leaks_no_secret(platform: Platform, api: Api) -> None:
    platform.answers = [LOST]
    with pytest.raises(ApiUnreachable) as lost:
        api.rotate_secret("permits")
    shown = repr((api, vars(api), PersonToken(platform.issuer, "token-9"), lost.value, vars(lost.value)))
    assert SECRET not in shown
    assert "token-" not in shown


def test_token_is_never_sent_over_plain_http() -> None:
    with pytest.raises(InvalidAddress, match="must begin with https://"):
        Api(PersonToken("http://hall.example", "a-token"))
