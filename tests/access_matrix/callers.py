"""Everybody who may call the gateway: people in a browser and with an app, API clients that authenticate as themselves,
a client that has registered itself and that people have allowed to use their accounts, and people who are not signed
in.

The table `routes.yaml` uses these names.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from http.cookiejar import Cookie, DefaultCookiePolicy
from urllib.request import Request

import httpx2

from cli.demo.oidc_client import ACCESS_TOKEN, TOKEN_EXCHANGE, Client, exchange, sign_in
from cli.demo.stories import ITEM, PASSWORD, SECRET
from gateway.auth.channels import VISIT_CHANNEL
from services.identity.delegation.companies.domain import TOKEN_TYPE as MEMBERSHIP
from services.identity.delegation.mandates.domain import TOKEN_TYPE as MANDATE
from services.identity.demo import PARTICULARS

PEOPLE = {
    "citizen": "citizen",
    "stranger": "citizen2",
    "clerk": "clerk",
    "clerk-elsewhere": "clerk2",
    "officer": "officer",
    "officer-elsewhere": "officer5",
    "other-officer": "officer2",
    "supervisor": "supervisor",
    "operator": "operator",
    "auditor": "auditor",
    "leader": "leader",
}
"""Maps the people in the table `routes.yaml` to accounts of the demo. People with `elsewhere` in their name work in
another region, and those with `other` in another department."""

API_CLIENTS = {
    "program": "dept-civil-affairs",
    "other-program": "dept-market-regulation",
    "organisation": "org-city-hospital",
    "partner": "org-city-bank",
}
OF_STRANGER = {
    f"{name}-by-stranger": name for name in ("citizen", "clerk", "officer", "supervisor", "operator", "auditor")
}
"""Maps the callers who use a dynamically registered client to the people who have allowed it everything."""
APP = Client("app", "http://127.0.0.1:9777/callback")
CONCURRENCY = 4


@dataclass(frozen=True, slots=True)
class Caller:
    """Somebody who calls routes of the gateway. `api` sends an access token, and `browser` the cookies of a session. An
    API client has no browser. `base_path` is the path prefix of pages, because a counter has pages of its own."""

    name: str
    api: httpx2.Client
    browser: httpx2.Client | None = None
    base_path: str = ""


class _FrozenCookies(DefaultCookiePolicy):
    """Ignores new cookies after somebody has signed in. So no response changes who they are, or for whom they act."""

    def set_ok(self, cookie: Cookie, request: Request) -> bool:
        return False


@contextmanager
def everybody(base: str, registration_token: str, system: str) -> Iterator[Mapping[str, Caller]]:
    """Sign everybody in. `system` is the client id of a department's own case system."""
    api_clients = (*API_CLIENTS.items(), ("system", system))
    with ExitStack() as clients, ThreadPoolExecutor(CONCURRENCY) as pool:
        at_counter = pool.submit(_counter, base)
        stranger = _registered(base, registration_token)
        found = [
            *pool.map(lambda name: _person(base, name), PEOPLE),
            *(_api_client(base, name, client) for name, client in api_clients),
        ]
        found += pool.map(lambda name: _by_stranger(base, name, stranger), OF_STRANGER)
        callers = {caller.name: caller for caller in (*found, _nobody(base), at_counter.result())}
        callers["agent"] = _agent(base, callers["citizen"], callers["stranger"])
        for caller in callers.values():
            for client in filter(None, (caller.api, caller.browser)):
                clients.callback(client.close)
                client.cookies.jar.set_policy(_FrozenCookies())
        yield callers


def sign_in_again(caller: Caller) -> None:
    """Sign a person in with another browser. Their account then gets a notice, because it knows only the first one."""
    _signed_in(str(caller.api.base_url).rstrip("/"), PEOPLE[caller.name], "/cases").close()


def _person(base: str, name: str) -> Caller:
    browser = _signed_in(base, PEOPLE[name], "/cases")
    if name.startswith("clerk"):
        # the hall's pages have a session of their own
        assert browser.get("/hall/login", params={"next": "/hall/"}, follow_redirects=True).url.path == "/hall/"
    return Caller(name, _bearer(base, _token_of(base, APP, PEOPLE[name], browser)), browser)


def _registered(base: str, registration_token: str) -> Client:
    """Register a client dynamically, with every scope that it may request."""
    redirect_uri = "http://127.0.0.1:9778/callback"
    payload = {"client_name": "A stranger's", "redirect_uris": [redirect_uri], "scope": "openid profile email cases"}
    headers = {"Authorization": f"Bearer {registration_token}"}
    known = httpx2.post(f"{base}/oauth/register", json=payload, headers=headers).raise_for_status().json()
    return Client(known["client_id"], redirect_uri, known["client_secret"], known["scope"])


def _by_stranger(base: str, name: str, stranger: Client) -> Caller:
    """Return the caller who uses a stranger's client, and has granted it every scope that it requested."""
    with closing(sign_in(base, stranger, PEOPLE[OF_STRANGER[name]], PASSWORD)) as session:
        return Caller(name, _bearer(base, str(session.token["access_token"])))


def _api_client(base: str, name: str, client: str) -> Caller:
    return Caller(name, _bearer(base, _token(base, client, {"grant_type": "client_credentials"})))


def _nobody(base: str) -> Caller:
    return Caller("nobody", httpx2.Client(base_url=base, timeout=30), _browser(base))


def _agent(base: str, principal: Caller, person: Caller) -> Caller:
    """Return the caller who acts for `principal`, by a mandate for one service item (RFC 8693)."""
    username = PEOPLE[person.name]
    payload = {"agent": username, "item": ITEM, "until": f"{datetime.now(UTC).date() + timedelta(days=30)}"}
    mandate = principal.api.post("/api/v1/mandates", json=payload).raise_for_status().json()["id"]
    person.api.post(f"/api/v1/mandates/{mandate}/accept").raise_for_status()
    browser = _signed_in(base, username, "/cases")
    browser.post(f"/account/mandates/{mandate}/act")
    return Caller("agent", _delegated(base, username, browser, mandate, MANDATE), browser)


@contextmanager
def member(base: str, username: str, membership: str | None = None) -> Iterator[Caller]:
    """Sign somebody in anew, who acts for the company of the `membership`, or else as themselves."""
    with closing(_signed_in(base, username, "/cases")) as browser:
        if membership:
            assert browser.post(f"/account/companies/{membership}/act").has_redirect_location
            api = _delegated(base, username, browser, membership, MEMBERSHIP)
        else:
            api = _bearer(base, _token_of(base, APP, username, browser))
        browser.cookies.jar.set_policy(_FrozenCookies())
        with api:
            yield Caller(username, api, browser)


def _delegated(base: str, username: str, browser: httpx2.Client, token: str, token_type: str) -> httpx2.Client:
    params = {
        "grant_type": TOKEN_EXCHANGE,
        "subject_token": token,
        "subject_token_type": token_type,
        "actor_token": _token_of(base, Client("web", f"{base}/callback", SECRET), username, browser),
        "actor_token_type": ACCESS_TOKEN,
        "scope": "cases",
    }
    return _bearer(base, _token(base, "web", params))


def _counter(base: str) -> Caller:
    """Return the caller who is a clerk at the counter and acts for the citizen. The citizen's card was read."""
    browser = _signed_in(base, "clerk", "/hall/", "/hall/login")
    card = {"id_number": str(PARTICULARS["citizen"].id_number)}
    browser.post("/hall/visits", data=card)
    hall = Client("hall", f"{base}/hall/callback", SECRET)
    with closing(sign_in(base, hall, "clerk", PASSWORD, browser)) as clerk:
        proof = clerk.post("/api/v1/presence", json=card).raise_for_status().json()
        with closing(exchange(base, hall, clerk, proof["presence_token"])) as for_the_citizen:
            return Caller("counter", _bearer(base, for_the_citizen.token["access_token"]), browser, VISIT_CHANNEL.base)


def _signed_in(base: str, username: str, page: str, start: str = "/login/start") -> httpx2.Client:
    browser = _browser(base)
    login = browser.get(start, params={"next": page}, follow_redirects=True)
    there = browser.post(str(login.url), data={"username": username, "password": PASSWORD}, follow_redirects=True)
    assert there.url.path == page, f"{username} is at {there.url}"
    return browser


def _token_of(base: str, client: Client, username: str, browser: httpx2.Client) -> str:
    with closing(sign_in(base, client, username, PASSWORD, browser)) as session:
        return str(session.token["access_token"])


def _token(base: str, client: str, params: dict[str, str]) -> str:
    response = httpx2.post(f"{base}/oauth/token", auth=(client, SECRET), data=params).raise_for_status()
    return str(response.json()["access_token"])


def _bearer(base: str, token: str) -> httpx2.Client:
    return httpx2.Client(base_url=base, headers={"Authorization": f"Bearer {token}"}, timeout=30)


def _browser(base: str) -> httpx2.Client:
    headers = {"Accept": "text/html", "Accept-Language": "en"}
    return httpx2.Client(base_url=base, headers=headers, cookies={"onehall_language": "en"}, timeout=30)
