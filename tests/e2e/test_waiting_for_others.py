"""A hundred people wait for an external login, or for the population register, and get no answer. Whoever signs in with
a password does not notice it."""

from __future__ import annotations

import secrets
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from datetime import date
from functools import partial
from statistics import median
from typing import Any
from urllib.parse import parse_qs, urlsplit

import httpx2
import pytest
from sqlalchemy import text

from chassis.database import Database
from cli.demo import PASSWORD
from onehall.local.platform import Platform
from tests.id_numbers import new_id_number
from tests.integration.test_upstream_questions import Login
from tests.processes import SLOW, wait_until

pytestmark = pytest.mark.slow

WAITING, USUAL = 100, 10
NOTICED = 2.0
"""How many seconds a sign-in may take on a busy machine. A service that waits with the others needs five or more."""

LABELS = ("--label", "zh-Hans=慢", "--label", "zh-Hant=慢", "--label", "en=the slow one")
COPY = """
    INSERT INTO accounts SELECT (jsonb_populate_record(citizen, new)).* FROM accounts AS citizen, (
        SELECT jsonb_build_object('subject', :name || n, 'username', :name || n, 'sequence', 0) AS new
        FROM generate_series(1, :count) AS n
    ) AS others WHERE username = 'citizen'
"""


@pytest.fixture(scope="module")
def network() -> Iterator[httpx2.HTTPTransport]:
    """The connections of all browsers. One for each would take seconds to open."""
    limits = httpx2.Limits(max_connections=2 * WAITING)
    with httpx2.HTTPTransport(limits=limits) as network:
        yield network


class Visitor:
    def __init__(self, base: str, network: httpx2.HTTPTransport) -> None:
        headers = {"accept-language": "en", "origin": base}
        self.browser = httpx2.Client(base_url=base, transport=network, headers=headers, timeout=60)

    def follow(self, response: httpx2.Response) -> httpx2.Response:
        while response.is_redirect:
            response = self.browser.get(response.headers["location"])
        return response

    def sign_in(self, username: str = "citizen") -> float:
        """Sign in with the password. Return how many seconds the person has waited after the last press."""
        return self.send_password(self.open_form(), username)

    def open_form(self) -> httpx2.Response:
        return self.follow(self.browser.get("/login/start?next=/account/"))

    def send_password(self, page: httpx2.Response, username: str = "citizen") -> float:
        began = time.monotonic()
        there = self.follow(self.browser.post(str(page.url), data={"username": username, "password": PASSWORD}))
        assert there.url.path == "/account/"
        return time.monotonic() - began


@contextmanager
def at_once(acts: list[Callable[[], Any]]) -> Iterator[list[Future[Any]]]:
    with ThreadPoolExecutor(len(acts)) as pool:
        yield [pool.submit(act) for act in acts]


def require_quick(usual: float, sign_in: Callable[[], float], is_waiting: Callable[[], bool]) -> None:
    """Sign in again and again while others wait."""
    taken = []
    while is_waiting():
        seconds = sign_in()
        if is_waiting():
            taken.append(seconds)
    assert taken
    assert median(taken) < max(2 * usual, NOTICED), (usual, taken)


def test_an_external_login_that_hangs_holds_up_nobody_else(issuer, onehall, network):
    login, name = Login(), f"slow-{secrets.token_hex(4)}"
    onehall("upstream", "add", name, "--issuer", login.issuer, "--set", "client_id=onehall", *LABELS)
    onehall("upstream", "open", name)
    login.hangs = threading.Event()
    visitors = [Visitor(issuer, network) for _ in range(WAITING)]

    def go_there(visitor: Visitor) -> Callable[[], httpx2.Response]:
        """Press the login's button. Return the function by which the visitor comes back."""
        there = visitor.browser.get(f"/login/with/{name}?next=/account/").headers["location"]
        (state,) = parse_qs(urlsplit(there).query)["state"]
        return partial(
            visitor.browser.get, f"/login/from/{name}", params={"state": state, "code": secrets.token_hex(4)}
        )

    try:
        # the first sign-in of a process loads what it needs
        Visitor(issuer, network).sign_in()
        # visitors give up after seven seconds, also on a slow machine. So do beforehand all that need not be done then
        other = Visitor(issuer, network)
        form = other.open_form()
        with at_once([go_there(each) for each in visitors]) as coming:
            wait_until("all wait there", lambda: login.tokens == WAITING, SLOW)
            other.send_password(form)
            # if a service waited with them, the sign-in could have gone on only after some of them had given up
            assert not any(each.done() for each in coming)
        # on a busy machine, the gateway may be the first to give up
        told = {each.result().headers["location"].rpartition("&told=")[2] for each in coming}
        assert told <= {f"{outcome}&by={name}" for outcome in ("slow", "away")}
    finally:
        login.hangs.set()
        onehall("upstream", "remove", name, "--yes")
        login.server.stop()


def test_a_population_register_that_hangs_holds_up_nobody_else(issuer, platform, network):
    name = f"waits-{secrets.token_hex(4)}-"
    add_citizens(platform, name)
    visitors = [Visitor(issuer, network) for _ in range(WAITING)]
    with ThreadPoolExecutor(4) as pool:
        seconds = list(pool.map(lambda number: visitors[number].sign_in(f"{name}{number + 1}"), range(WAITING)))
    assert seconds

    def check(visitor: Visitor) -> httpx2.Response:
        number = new_id_number(date(1894, 5, 1))
        return visitor.browser.post("/account/assurance/registry", data={"id_number": number})

    usual = median(Visitor(issuer, network).sign_in() for _ in range(USUAL))
    with at_once([lambda each=each: check(each) for each in visitors]) as checked:
        # whoever comes when too many wait is told so at once
        wait_until("many wait", lambda: any(each.done() for each in checked), SLOW)
        require_quick(usual, Visitor(issuer, network).sign_in, lambda: not all(each.done() for each in checked))
    assert {each.result().status_code for each in checked} == {503}


def add_citizens(platform: Platform, name: str) -> None:
    database = Database(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"], 1)
    with database.transaction() as session:
        session.execute(text(COPY), {"name": name, "count": WAITING})
    database.dispose()
