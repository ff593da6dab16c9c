"""What the tests of a whole platform share: the address, the command line, and the token by which strangers
register."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from contextlib import closing
from functools import partial

import psycopg2
import pytest
from playwright.sync_api import expect

from onehall.local.platform import Platform
from tests.command_line import run_command
from tests.people import People
from tests.strangers import Person

# an element that a script adds may appear later than the page, so wait longer for it
expect.set_options(timeout=30_000)


LIMITING = ("identity", "cases", "rating")
"""The services that limit how often somebody may try something."""


@pytest.fixture(scope="module", autouse=True)
def unused_limits(platform: Platform) -> None:
    """Forget how often somebody has tried something. All files share the people of the demo, and together they write
    more messages than one person may."""
    for service in LIMITING:
        address = platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]
        with closing(psycopg2.connect(address)) as connection, connection, connection.cursor() as cursor:
            cursor.execute("DELETE FROM rate_limits")


@pytest.fixture(scope="module", autouse=True)
def no_drafts(people: People) -> None:
    """Delete the drafts that other files have left, since a person may have only twenty."""
    people.renew()
    for citizen in map(people.sign_in, ("citizen", "citizen2")):
        for draft in citizen.get("/api/v1/drafts").raise_for_status().json()["items"]:
            citizen.delete(f"/api/v1/drafts/{draft['id']}").raise_for_status()


@pytest.fixture(scope="session")
def issuer(platform: Platform) -> str:
    return platform.environment["ONEHALL_BASE_URL"]


@pytest.fixture(scope="session")
def onehall(platform: Platform) -> Callable[..., str]:
    """A function that runs `onehall`, the command line of operators, for the running platform."""
    return partial(run_command, platform.environment)


@pytest.fixture(scope="session")
def registration_token(onehall: Callable[..., str]) -> str:
    said = onehall("client", "registration-token", "--uses", "100", "--until", "2999-12-31")
    return str(json.loads(said)["initial_access_token"])


@pytest.fixture
def person() -> Iterator[Person]:
    person = Person()
    yield person
    person.close()
