"""Many people wait for an external login, or for the population register, and get no response. Whoever signs in with a
password is let in while they all still wait.

Nobody's wait ends before the test ends it (`tests/harness/long_timeouts.py`). So if the crowd held up a sign-in, it
would never finish. CI has the smaller tests of `upstreams/test_gateway_requests.py`.
"""

from __future__ import annotations

import secrets
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from functools import partial
from typing import Any
from urllib.parse import parse_qs, urlsplit

import httpx2
import pytest
from sqlalchemy import text

from chassis.db.database import Database
from cli.demo.stories import PASSWORD
from cli.local import health_check
from cli.local.platform import Platform
from cli.local.supervisor_config import Program
from services.identity.notices.population_registry_lookup import MAX_CONCURRENCY
from tests.chaos.support.faults import frozen, programs_of, replaced_process
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.external_login_process import Login
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

WAITING = 100
"""How many people wait for a login."""

LABELS = ("--label", "zh-Hans=慢", "--label", "zh-Hant=慢", "--label", "en=the slow one")
COPY = """
    INSERT INTO accounts SELECT (jsonb_populate_record(citizen, new)).* FROM accounts AS citizen, (
        SELECT jsonb_build_object('subject', :name || n, 'username', :name || n, 'sequence', 0) AS new
        FROM generate_series(1, :count) AS n
    ) AS others WHERE username = 'citizen'
"""


@pytest.fixture(scope="module", autouse=True)
def without_timeouts(platform: Platform) -> Iterator[None]:
    with (
        replaced_process(platform, "logout-identity", ["tests.harness.long_timeouts", "services.identity.notices"]),
        replaced_process(platform, "gateway", ["tests.harness.long_timeouts", "gateway"]),
    ):
        for name in ("logout-identity", "gateway"):
            wait_until(f"{name} is ready", partial(is_ready, programs_of(platform, name)[0]))
        yield


def is_ready(program: Program) -> bool:
    return health_check.status_of(program.port, program.ready) == httpx2.codes.OK


@pytest.fixture(scope="module")
def network() -> Iterator[httpx2.HTTPTransport]:
    """The connections of all browsers. One for each would take seconds to open."""
    limits = httpx2.Limits(max_connections=2 * WAITING)
    with httpx2.HTTPTransport(limits=limits) as network:
        yield network


class Visitor:
    def __init__(self, base: str, network: httpx2.HTTPTransport) -> None:
        headers = {"accept-language": "en", "origin": base}
        self.browser = httpx2.Client(base_url=base, transport=network, headers=headers)

    def follow(self, response: httpx2.Response) -> httpx2.Response:
        while response.is_redirect:
            response = self.browser.get(response.headers["location"])
        return response

    def sign_in(self, username: str = "citizen") -> Visitor:
        page = self.follow(self.browser.get("/login/start?next=/account/"))
        there = self.follow(self.browser.post(str(page.url), data={"username": username, "password": PASSWORD}))
        assert there.url.path == "/account/"
        return self


class HangingLogin(Login):
    """An external login that responds to no request for a token until `released` is set, and then reports an outage."""

    def __init__(self) -> None:
        self.waiting: list[Any] = []
        self.released = threading.Event()
        super().__init__()

    def answer(self, path: str, body: Any) -> tuple[int, Any]:
        if path != "/token":
            return super().answer(path, body)
        self.waiting.append(body)
        self.released.wait()
        return 503, {}


@pytest.fixture
def login(onehall: Callable[..., str]) -> Iterator[tuple[HangingLogin, str]]:
    login, name = HangingLogin(), f"slow-{secrets.token_hex(4)}"
    # the commands check the client's credentials at the token endpoint
    login.released.set()
    onehall("upstream", "add", name, "--issuer", login.issuer, "--set", "client_id=onehall", *LABELS)
    onehall("upstream", "open", name)
    login.released.clear()
    login.waiting.clear()
    yield login, name
    onehall("upstream", "remove", name, "--yes")
    login.server.stop()


def test_an_external_login_that_hangs_blocks_no_other_sign_in(issuer, login, network):
    hanging, name = login

    def go_there(visitor: Visitor) -> Callable[[], httpx2.Response]:
        """Press the login's button. Return the function by which the visitor comes back."""
        there = visitor.browser.get(f"/login/with/{name}?next=/account/").headers["location"]
        (state,) = parse_qs(urlsplit(there).query)["state"]
        return partial(
            visitor.browser.get, f"/login/from/{name}", params={"state": state, "code": secrets.token_hex(4)}
        )

    crowd = [go_there(Visitor(issuer, network)) for _ in range(WAITING)]
    with ThreadPoolExecutor(WAITING) as pool:
        coming = [pool.submit(come_back) for come_back in crowd]
        try:
            wait_until("all wait there", lambda: len(hanging.waiting) == WAITING or count_done(coming))
            Visitor(issuer, network).sign_in()
            assert count_done(coming) == 0
        finally:
            hanging.released.set()
    assert {each.result().headers["location"].rpartition("&told=")[2] for each in coming} == {f"away&by={name}"}


def test_a_population_register_that_hangs_blocks_no_sign_in(issuer, platform, network):
    def check(visitor: Visitor) -> httpx2.Response:
        return visitor.browser.post("/account/assurance/registry", data={"id_number": new_id_number()})

    crowd = [Visitor(issuer, network).sign_in(name) for name in copies_of_citizen(platform, MAX_CONCURRENCY + 1)]
    # the local register shares a process with the other stand-ins, none of which a sign-in needs
    (stand_ins,) = [
        each for each in platform.programs if platform.ports["registry"] in (each.port, *each.also.values())
    ]
    with ThreadPoolExecutor(len(crowd)) as pool, frozen(platform.pids(stand_ins.process)):
        checked = [pool.submit(check, visitor) for visitor in crowd]
        # whoever comes when too many wait gets a 503 at once
        wait_until("all others wait", lambda: count_done(checked))
        Visitor(issuer, network).sign_in()
        assert [each.result().status_code for each in checked if each.done()] == [503]


def count_done(crowd: list[Future[Any]]) -> int:
    return sum(each.done() for each in crowd)


def copies_of_citizen(platform: Platform, count: int) -> list[str]:
    name = f"waits-{secrets.token_hex(4)}-"
    database = Database(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"], 1)
    with database.transaction() as session:
        session.execute(text(COPY), {"name": name, "count": count})
    database.dispose()
    return [f"{name}{number + 1}" for number in range(count)]
