"""Lets an upgraded platform encrypt its free text, kills each service within a batch, and compares every text."""

from __future__ import annotations

import json
import os
import signal
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from tempfile import NamedTemporaryFile

import psycopg2

from chassis.keys import conversions, store
from cli.local.platform import Platform
from services.cases.core.texts import conversion as of_cases
from services.rating.texts import conversion as of_rating
from tests.support.checks.ledger import Ledger
from tests.support.checks.stored_texts import load_all_texts, open_session
from tests.support.servers.command_line import run_command
from tests.support.servers.processes import wait_until

_CONVERSIONS = {"cases": of_cases, "rating": of_rating}
_SECONDS = 120


def require_texts_converted(platform: Platform) -> None:
    """Verify the keys, which begins the conversion once the upgrade is finished."""
    environment = platform.environment
    for service in _CONVERSIONS:
        with open_session(environment, service) as session:
            assert not any(key.encrypts_texts for key in store.list_keys(session)), "the keys are not verified yet"
    before = load_all_texts(environment)
    services = _list_with_plain_texts(platform)
    assert services

    with ExitStack() as kills, NamedTemporaryFile("w") as copy:
        for service in services:
            kills.enter_context(_killing_within_a_batch(platform, service))
        json.dump(platform.secret, copy)
        copy.flush()
        run_command(environment, "key", "verify", copy.name)
    wait_until("all texts are encrypted", lambda: not _list_with_plain_texts(platform), _SECONDS)

    after = load_all_texts(environment)
    assert {key: after.get(key) for key in before} == before
    for service in services:
        platform.start(service)
        with open_session(environment, service) as session:
            assert set(_CONVERSIONS[service].TABLES) <= set(conversions.list_tables_to_rewrite(session))


def _list_with_plain_texts(platform: Platform) -> list[str]:
    services = []
    for service, conversion in _CONVERSIONS.items():
        with open_session(platform.environment, service) as session:
            if conversion.count_plain(session):
                services.append(service)
    return services


@contextmanager
def _killing_within_a_batch(platform: Platform, service: str) -> Iterator[None]:
    """An uncommitted row holds up the last statement of a batch, which has removed the plain texts by then."""
    url = platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        cursor.execute("INSERT INTO converted_tables VALUES (%s, 0)", [_CONVERSIONS[service].TABLES[0]])
        yield
        holder = connection.get_backend_pid()
        blocked = f"SELECT pid FROM pg_stat_activity WHERE {holder} = ANY (pg_blocking_pids(pid))"  # noqa: S608
        wait_until("a batch is almost done", lambda: Ledger(platform, {}).query(service, blocked), _SECONDS)
        os.kill(platform.pids(service)[0], signal.SIGKILL)
