"""What the tests of a whole platform share: new citizens for each module, one generous timeout, the base URL, the
command line, and the token by which third-party clients register."""

from __future__ import annotations

import inspect
import json
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from functools import partial

import httpx2
import psycopg2
import pytest
from playwright.sync_api import expect

from cli.local.platform import Platform
from tests.support.checks import accessibility
from tests.support.factories.demo_users import People
from tests.support.factories.fresh_accounts import CITIZENS, replace_citizens
from tests.support.servers.command_line import run_command
from tests.support.servers.processes import SLOW
from tests.support.servers.replicas import second_replica
from tests.support.servers.third_party_clients import Person

expect.set_options(timeout=SLOW * 1000)

RATE_LIMITED = ("identity", "cases", "rating")
"""The services that have rate limits."""


@pytest.fixture(scope="module", autouse=True)
def patient_http_clients() -> Iterator[None]:
    """Let HTTP clients wait `SLOW` seconds instead of 5, unless they name a timeout. httpx has no setting for this, but
    all its functions and classes share one default."""
    default = inspect.signature(httpx2.Client).parameters["timeout"].default
    with pytest.MonkeyPatch.context() as patch:
        for phase in default.as_dict():
            patch.setattr(default, phase, SLOW)
        yield


@pytest.fixture(scope="module", autouse=True)
def new_citizens(platform: Platform, request: pytest.FixtureRequest) -> None:
    """In each module, `citizen` and `citizen2` are new accounts. A platform without the demo has neither."""
    if platform.is_demo:
        people: People = request.getfixturevalue("people")
        people.forget(*CITIZENS)
        replace_citizens(platform.environment)


@pytest.fixture(scope="module", autouse=True)
def reset_rate_limits(platform: Platform) -> None:
    """Reset the rate limits. Many of them count by IP address, phone number or member of staff, which modules share."""
    for service in RATE_LIMITED:
        url = platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]
        with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
            cursor.execute("DELETE FROM rate_limits")


@pytest.fixture(scope="module", autouse=True)
def second_replicas(platform: Platform, request: pytest.FixtureRequest) -> Iterator[None]:
    """Run a second replica of each service that the module marks as `replicated`."""
    with ExitStack() as stack:
        if platform.replicas == 1:
            for marker in request.node.iter_markers("replicated"):
                stack.enter_context(second_replica(platform, *marker.args))
        yield


@pytest.fixture(autouse=True)
def accessibility_check(request: pytest.FixtureRequest) -> Iterator[None]:
    """Tests that are marked `long` get the full accessibility check, and those of CI the quick one."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(accessibility, "is_full", request.node.get_closest_marker("long") is not None)
        yield


@pytest.fixture(scope="session")
def issuer(platform: Platform) -> str:
    return platform.environment["ONEHALL_BASE_URL"]


@pytest.fixture(scope="session")
def onehall(platform: Platform) -> Callable[..., str]:
    """A function that runs `onehall`, the command line of operators, for the running platform."""
    return partial(run_command, platform.environment)


@pytest.fixture(scope="session")
def registration_token(onehall: Callable[..., str]) -> str:
    output = onehall("client", "registration-token", "--uses", "100", "--until", "2999-12-31")
    return str(json.loads(output)["initial_access_token"])


@pytest.fixture
def person() -> Iterator[Person]:
    person = Person()
    yield person
    person.close()
