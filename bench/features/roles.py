"""Who opens which routes, and how each of them signs in."""

from __future__ import annotations

import re
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from typing import Final

import httpx2

from bench.support.http_load import RESPONSE_TIMEOUT
from cli.demo.api_helpers import get_token
from services.identity.demo import CLIENT_SECRET, PARTICULARS, PASSWORD

_CHANNELS: Final = "app|kiosk|hall"
_STAFF: Final = "work|department|report|operator|auditor"
_CASE: Final = r"/cases/\{number[^/]*($|/(?!correct|move|remove|earlier|rating|encounters))|/documents/"


def open_browser(base: str) -> httpx2.Client:
    return httpx2.Client(base_url=base, headers={"Accept": "text/html"}, timeout=RESPONSE_TIMEOUT, trust_env=False)


def sign_in_on_web(base: str, username: str, start: str = "/login/start") -> httpx2.Client:
    browser = open_browser(base)
    login = browser.get(start, follow_redirects=True).raise_for_status()
    credentials = {"username": username, "password": PASSWORD}
    browser.post(login.url, data=credentials, follow_redirects=True).raise_for_status()
    return browser


def sign_in_to_api(base: str, username: str) -> httpx2.Client:
    return _with_token(base, get_token(base, username))


def _stay_anonymous(base: str, _username: str) -> httpx2.Client:
    return open_browser(base)


def _sign_in_to_app(base: str, username: str) -> httpx2.Client:
    return sign_in_on_web(base, username, "/app/login")


def _sign_in_at_counter(base: str, username: str) -> httpx2.Client:
    return sign_in_on_web(base, username, "/hall/")


def _begin_visit(base: str, username: str) -> httpx2.Client:
    counter = _sign_in_at_counter(base, "clerk")
    card = {"id_number": str(PARTICULARS[username].id_number)}
    counter.post("/hall/visits", data=card, follow_redirects=True).raise_for_status()
    return counter


def _sign_in_at_kiosk(base: str, username: str) -> httpx2.Client:
    kiosk = open_browser(base)
    code = re.findall(r"[B-Z]{4}-[B-Z]{4}", kiosk.post("/kiosk/start", follow_redirects=True).text)[0]
    with closing(sign_in_on_web(base, username)) as phone:
        phone.post("/device", data={"user_code": code, "decision": "allow"}, follow_redirects=True).raise_for_status()
    kiosk.get("/kiosk/wait", follow_redirects=True).raise_for_status()
    return kiosk


def _sign_in_client(base: str, client: str) -> httpx2.Client:
    with open_browser(base) as anybody:
        granted = anybody.post("/oauth/token", data={"grant_type": "client_credentials"}, auth=(client, CLIENT_SECRET))
    return _with_token(base, granted.raise_for_status().json()["access_token"])


def _with_token(base: str, token: str) -> httpx2.Client:
    headers = {"Authorization": f"Bearer {token}"}
    return httpx2.Client(base_url=base, headers=headers, timeout=RESPONSE_TIMEOUT, trust_env=False)


@dataclass(frozen=True, slots=True)
class Role:
    """`routes` is a regular expression for the beginning of the routes that this role tries."""

    name: str
    username: str
    routes: str
    sign_in: Callable[[str, str], httpx2.Client] = sign_in_on_web

    def tries(self, route: str) -> bool:
        return re.match(self.routes, route) is not None


ROLES: Final = (
    Role("anybody", "citizen", "/($|items/[^/]*$|login$|register|recover|kiosk/($|sign-in))", _stay_anonymous),
    Role("citizen", "citizen", rf"/(?!api/v1|({_CHANNELS}|{_STAFF})\b)"),
    Role("company owner", "owner", "/(account/(companies|offers)|offers|cases$)"),
    Role("app", "citizen", r"/app\b", _sign_in_to_app),
    Role("kiosk", "citizen", r"/kiosk\b", _sign_in_at_kiosk),
    Role("visit", "citizen", r"/hall/visit\b", _begin_visit),
    Role("clerk", "clerk", r"/hall\b(?!/visit\b)|/work", _sign_in_at_counter),
    Role("officer", "officer", f"/(work|cases$|inbox$)|{_CASE}"),
    Role("supervisor", "supervisor", "/(work|department|halls/.*/figures)"),
    Role("editor", "editor", "/department/(items|document-links|additions|online-forms|blank-forms|registers)"),
    Role("signer", "signer", r"/(work$|work/signing|department/signing|cases/[^/]*($|/proposal))"),
    Role("leader", "leader", "/report"),
    Role(
        "operator", "operator", "/(operator|report|work/(statistics|mend|said|systems)|department/(items$|document-l))"
    ),
    Role("auditor", "auditor", "/auditor"),
    Role("citizen's API", "citizen", "/api/v1|/oauth/userinfo", sign_in_to_api),
    Role("officer's API", "officer", "/api/v1", sign_in_to_api),
    Role("operator's API", "operator", "/api/v1/(statistics|deliveries|subscriptions|halls)", sign_in_to_api),
    Role("department's API", "dept-civil-affairs", "/api/v1/(cases$|archive|subscriptions|evidence)", _sign_in_client),
)
