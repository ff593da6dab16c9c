"""Somebody signs in in several tabs of one browser at the same time. Each tab ends on the page that it was opened
for."""

from __future__ import annotations

import itertools
import json
from typing import Any
from urllib.parse import parse_qs, quote, urlsplit

import pytest

from gateway.pages.auth.oauth_client_flow import challenge_of
from onehall.contracts.errors import SessionEnded
from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, answer_jwks, make_gateway_client

PAGES = [
    "/cases",
    "/cases/OH-7?acted=1",
    "/items/residence-permit/apply",
    "/account/security",
    "/work?state=late&q=%E5%BC%A0",
]


class Provider(FakeRpc):
    """A fake of the services, including the OAuth provider. It issues tokens for a code if the PKCE verifier matches
    the request for which the code was made."""

    def __init__(self, answers: dict[str, Any] | None = None) -> None:
        secrets = (f"w-{number}" for number in itertools.count())
        given = {"identity.answer_protocol": self.answer, "identity.save_web_session": lambda *_: next(secrets)}
        given["identity.get_web_session"] = SessionEnded()
        super().__init__(given | (answers or {}))
        self.challenges: dict[str, str] = {}

    def answer(self, endpoint: str, *sent: Any) -> dict[str, Any]:
        if endpoint == "jwks":
            return answer_jwks()
        fields = {name: values[0] for name, values in parse_qs(sent[-1]).items()}
        is_its_own = self.challenges.pop(fields["code"], "") == challenge_of(fields["code_verifier"])
        body = {"access_token": "t"} if is_its_own else {"error": "invalid_grant"}
        return {"status": 200 if is_its_own else 400, "headers": [], "body": json.dumps(body)}

    def give_code(self, begun: Any) -> str:
        """Make a code for the request with which somebody has begun to sign in. Return the URL to which the provider
        sends the browser back."""
        params = {name: values[0] for name, values in parse_qs(urlsplit(begun.headers["location"]).query).items()}
        code = f"c-{len(self.challenges)}-{params['code_challenge'][:6]}"
        self.challenges[code] = params["code_challenge"]
        return f"{params['redirect_uri']}?code={code}&state={quote(params['state'])}&iss={BASE}"


@pytest.mark.parametrize("order", [(0, 1, 2, 3, 4), (4, 3, 2, 1, 0), (2, 0, 4, 1, 3)])
def test_five_tabs_end_where_they_were_opened_for_in_any_order(order: tuple[int, ...]) -> None:
    provider = Provider()
    gateway = make_gateway_client(provider)
    begun = [gateway.get(f"/login/start?next={quote(page, safe='')}") for page in PAGES]
    for tab in order:
        assert gateway.get(provider.give_code(begun[tab])).headers["location"] == PAGES[tab]


def test_tabs_at_the_counter_and_of_the_web_do_not_disturb_each_other() -> None:
    provider = Provider()
    gateway = make_gateway_client(provider)
    urls = ("/hall/assurance", "/hall/recovery", "/hall/")
    begun = [gateway.get(gateway.get(url).headers["location"]) for url in urls]
    web = gateway.get("/login/start?next=/cases")
    assert gateway.get(provider.give_code(begun[1])).headers["location"] == "/hall/recovery"
    assert gateway.get(provider.give_code(web)).headers["location"] == "/cases"
    assert gateway.get(provider.give_code(begun[2])).headers["location"] == "/hall/"
    assert gateway.get(provider.give_code(begun[0])).headers["location"] == "/hall/assurance"


@pytest.mark.parametrize("address", ["//evil.example", "https://evil.example/hall/", "/cases", "/hall/../cases\\"])
def test_the_counters_sign_in_leads_to_the_counter(address: str) -> None:
    provider = Provider()
    gateway = make_gateway_client(provider)
    begun = gateway.get(f"/hall/login?next={quote(address, safe='')}")
    assert gateway.get(provider.give_code(begun)).headers["location"] in ("/hall/", "/")


@pytest.mark.attack("login CSRF by a planted code")
def test_a_sign_in_page_that_stood_open_for_long_still_ends_on_its_page() -> None:
    provider = Provider()
    gateway = make_gateway_client(provider)
    back = provider.give_code(gateway.get("/login/start?next=/cases/OH-7"))
    gateway.cookies.clear()
    again = gateway.get(back)
    assert again.status_code == 303
    assert "onehall_web" not in again.headers["set-cookie"], "the code may belong to another browser"
    assert gateway.get(provider.give_code(again)).headers["location"] == "/cases/OH-7"


def test_browser_without_cookies_gets_no_redirect_loop() -> None:
    provider = Provider()
    gateway = make_gateway_client(provider)
    back = provider.give_code(gateway.get("/login/start?next=/cases"))
    gateway.cookies.clear()
    back = provider.give_code(gateway.get(back))
    gateway.cookies.clear()
    assert gateway.get(back).status_code == 400


def test_very_long_next_url_is_shortened_for_proxies() -> None:
    provider = Provider()
    begun = make_gateway_client(provider).get(f"/login/start?next=/cases%3Fq={'a' * 7_000}")
    assert len(begun.headers["location"]) < 5_000
    assert provider.give_code(begun)


def second_step(gateway: GatewayClient, target: str) -> str:
    """Sign in with a user name and a password. Return the URL of the page for the second step."""
    response = gateway.post(f"/login?next={quote(target, safe='')}", data={"username": "a", "password": "b"})
    return str(response.headers["location"])


def test_each_tab_has_its_own_second_step() -> None:
    waiting = (f"p-{number}" for number in itertools.count())
    session = {"session": "s-1", "subject": "sub-1", "max_age": 60}
    rpc = Provider(
        {
            "identity.sign_in": lambda *_: {"pending": next(waiting), "max_age": 300},
            "identity.answer_second_factor": session,
        }
    )
    gateway = make_gateway_client(rpc)
    targets = ["/oauth/authorize?client_id=web&state=1", "/oauth/authorize?client_id=rp&state=2", "/login/start"]
    steps = [second_step(gateway, target) for target in targets]
    for tab in (1, 2, 0):
        done = gateway.post(steps[tab], data={"kind": "totp", "code": "123456"})
        assert done.headers["location"] == targets[tab]
        assert rpc.of("identity.answer_second_factor")[-1][0] == f"p-{tab}"
    assert not [name for name in gateway.cookies if name.startswith("onehall_pending")], (
        "no cookie of an unfinished sign-in is left"
    )


def test_each_tab_has_its_own_passkey_ceremony() -> None:
    ceremonies = (f"k-{number}" for number in itertools.count())
    begun = lambda *_: {"options": "{}", "ceremony": next(ceremonies)}  # noqa: E731
    rpc = Provider({"identity.begin_passkey_sign_in": begun, "identity.finish_passkey_sign_in": SessionEnded()})
    gateway = make_gateway_client(rpc)
    for page in ("/cases", "/inbox"):
        gateway.post(f"/login/passkey/options?next={page}")
    for page in ("/cases", "/inbox"):
        gateway.post(f"/login/passkey?next={page}", data={"credential": "{}"})
    assert [called[0] for called in rpc.of("identity.finish_passkey_sign_in")] == ["k-0", "k-1"]


REQUEST = "/oauth/authorize?client_id=web&state=1"
LOGIN = f"/login?next={quote(REQUEST, safe='')}"


@pytest.mark.parametrize(
    ("page", "status", "leads_to"),
    [
        ({"page": "redirect", "location": f"{BASE}/callback?code=c"}, 302, f"{BASE}/callback?code=c"),
        ({"page": "consent"}, 303, REQUEST),
        ({"page": "login"}, 200, None),
        ({"page": "error", "error": "invalid_request", "description": ""}, 200, None),
    ],
)
def test_sign_in_page_continues_if_another_tab_has_signed_in(
    page: dict[str, Any], status: int, leads_to: str | None
) -> None:
    gateway = make_gateway_client(FakeRpc({"identity.answer_authorization": page}))
    gateway.cookies.set("onehall_session", "s-1")
    response = gateway.get(LOGIN)
    assert (response.status_code, response.headers.get("location")) == (status, leads_to)
