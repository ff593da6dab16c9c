"""Many people wait for an external login, or for the population register, and get no answer. Whoever signs in with a
password is let in while they all still wait."""

from __future__ import annotations

import secrets
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from datetime import date
from functools import partial
from typing import Any
from urllib.parse import parse_qs, urlsplit

import httpx2
import pytest
from sqlalchemy import text

from chassis.database import Database
from cli.demo import PASSWORD
from onehall.local.platform import Platform
from services.identity.notices.registers import MOST
from tests.id_numbers import new_id_number
from tests.integration.test_upstream_questions import Login
from tests.processes import wait_until

pytestmark = pytest.mark.slow

WAITING, CROWDS = 100, 5
"""How many people wait for a login, and how often a crowd may come."""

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

    def sign_in(self, username: str = "citizen") -> Visitor:
        self.send_password(self.open_form(), username)
        return self

    def open_form(self) -> httpx2.Response:
        return self.follow(self.browser.get("/login/start?next=/account/"))

    def send_password(self, page: httpx2.Response, username: str = "citizen") -> None:
        there = self.follow(self.browser.post(str(page.url), data={"username": username, "password": PASSWORD}))
        assert there.url.path == "/account/"


@contextmanager
def at_once(acts: list[Callable[[], Any]]) -> Iterator[list[Future[Any]]]:
    with ThreadPoolExecutor(len(acts)) as pool:
        yield [pool.submit(act) for act in acts]


def require_overtaking(overtakes: Callable[[], bool]) -> None:
    """`overtakes` lets a crowd wait, and says whether somebody has signed in before the first of them gave up.

    If a service waited with the crowd, nobody ever could, so once is the proof. People give up after a few seconds on
    any machine. A busy one may need these to serve the crowd, which proves nothing, and then another crowd comes.
    """
    assert any(overtakes() for _ in range(CROWDS)), "each sign-in has ended only after some had given up"


def test_an_external_login_that_hangs_holds_up_nobody_else(issuer, onehall, network):
    login, name = Login(), f"slow-{secrets.token_hex(4)}"
    onehall("upstream", "add", name, "--issuer", login.issuer, "--set", "client_id=onehall", *LABELS)
    onehall("upstream", "open", name)
    login.hangs = threading.Event()

    def go_there(visitor: Visitor) -> Callable[[], httpx2.Response]:
        """Press the login's button. Return the function by which the visitor comes back."""
        there = visitor.browser.get(f"/login/with/{name}?next=/account/").headers["location"]
        (state,) = parse_qs(urlsplit(there).query)["state"]
        return partial(
            visitor.browser.get, f"/login/from/{name}", params={"state": state, "code": secrets.token_hex(4)}
        )

    def overtakes() -> bool:
        crowd = [go_there(Visitor(issuer, network)) for _ in range(WAITING)]
        other, before = Visitor(issuer, network), login.tokens
        form = other.open_form()
        with at_once(crowd) as coming:
            wait_until("all wait there", lambda: login.tokens >= before + WAITING or gone(coming))
            other.send_password(form)
            is_first = not gone(coming)
        # on a busy machine, the gateway may be the first to give up
        told = {each.result().headers["location"].rpartition("&told=")[2] for each in coming}
        assert told <= {f"{outcome}&by={name}" for outcome in ("slow", "away")}
        return is_first

    try:
        # the first sign-in of a process loads what it needs
        Visitor(issuer, network).sign_in()
        require_overtaking(overtakes)
    finally:
        login.hangs.set()
        onehall("upstream", "remove", name, "--yes")
        login.server.stop()


def test_a_population_register_that_hangs_holds_up_nobody_else(issuer, platform, network):
    def check(visitor: Visitor) -> httpx2.Response:
        number = new_id_number(date(1894, 5, 1))
        return visitor.browser.post("/account/assurance/registry", data={"id_number": number})

    def overtakes() -> bool:
        with ThreadPoolExecutor(4) as pool:
            crowd = list(
                pool.map(lambda name: Visitor(issuer, network).sign_in(name), new_citizens(platform, MOST + 1))
            )
        other = Visitor(issuer, network)
        form = other.open_form()
        with at_once([partial(check, each) for each in crowd]) as checked:
            # whoever comes when too many wait is told so at once
            wait_until("all others wait", lambda: gone(checked))
            other.send_password(form)
            is_first = gone(checked) == 1
        assert {each.result().status_code for each in checked} == {503}
        return is_first

    require_overtaking(overtakes)


def gone(crowd: list[Future[Any]]) -> int:
    return sum(each.done() for each in crowd)


def new_citizens(platform: Platform, count: int) -> list[str]:
    name = f"waits-{secrets.token_hex(4)}-"
    database = Database(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"], 1)
    with database.transaction() as session:
        session.execute(text(COPY), {"name": name, "count": count})
    database.dispose()
    return [f"{name}{number + 1}" for number in range(count)]
