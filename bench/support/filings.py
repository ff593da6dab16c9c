"""Files cases through the gateway, and makes echo calls through it, which are the baseline for other benchmarks.

Filing a case includes the email and the message in the applicant's inbox.
"""

from __future__ import annotations

import asyncio
import json
import secrets
import time
import uuid
from contextlib import closing
from functools import cache

import psycopg2

from bench.support.http_load import Request, send
from bench.support.subprocesses import logged
from cli.demo.oidc_client import Client, exchange, sign_in
from cli.demo.stories import ITEM, PASSWORD, SECRET
from cli.local.platform import Platform
from onehall.contracts.id_numbers import with_check_digit
from onehall.contracts.topology import port
from services.identity.demo import PARTICULARS
from tests.support.servers.processes import SLOW, wait_until

CONNECTIONS = 16
ECHOES = 3_000


def prepare(platform: Platform, name: str = "citizen") -> tuple[str, dict[str, object]]:
    """Sign a citizen in, and return their access token and a valid form."""
    base = platform.environment["ONEHALL_BASE_URL"]
    citizen = sign_in(base, Client("app", "http://127.0.0.1:9777/callback"), name, PASSWORD)
    form = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
    return citizen.token["access_token"], form


def token_at_counter(platform: Platform) -> str:
    """Return the access token with which a clerk files for the citizen whose ID card they have read."""
    base = platform.environment["ONEHALL_BASE_URL"]
    hall = Client("hall", f"{base}/hall/callback", SECRET)
    with closing(sign_in(base, hall, "clerk", PASSWORD)) as clerk:
        card = {"id_number": PARTICULARS["citizen"].id_number}
        proof = clerk.post("/api/v1/presence", json=card).raise_for_status().json()
        with closing(exchange(base, hall, clerk, proof["presence_token"])) as for_citizen:
            return str(for_citizen.token["access_token"])


def filing(token: str, form: dict[str, object], key: str | None = None) -> Request:
    """Return the request that files a case.

    `key` is its idempotency key. Without a `key`, the request gets a new UUID. Each case is about another person,
    because nobody applies for the same permit a thousand times.
    """
    person = with_check_digit(f"11{secrets.randbelow(10_000):04}19491231{secrets.randbelow(1_000):03}")
    return own_filing(token, ITEM, form | {"id_number": person}, key)


def own_filing(token: str, item: str, form: dict[str, object], key: str | None = None) -> Request:
    """Return the request that files this form as it is."""
    return Request(
        "/api/v1/cases",
        "POST",
        (f"Authorization: Bearer {token}", f"Idempotency-Key: {key or uuid.uuid4()}"),
        json.dumps({"item": item, "form": form}).encode(),
    )


def file_many(platform: Platform, token: str, form: dict[str, object], count: int, connections: int) -> float:
    """File `count` cases. Return how many seconds it takes until the last email about them was sent."""
    gateway = int(platform.environment["ONEHALL_PORT"])
    with psycopg2.connect(platform.environment["ONEHALL_NOTIFY_DATABASE_URL"]) as connection:
        connection.autocommit = True
        sent_before = _count(connection, "sent")
        started = time.perf_counter()
        asyncio.run(send(gateway, lambda _: filing(token, form), count=count, connections=connections, expect=201))
        wait_until("every mail is out", lambda: _count(connection, "sent") >= sent_before + count, 300)
        return time.perf_counter() - started


def _count(connection: psycopg2.extensions.connection, status: str) -> int:
    with connection.cursor() as cursor:
        cursor.execute("SELECT count(*) FROM deliveries WHERE status = %s", (status,))
        return int(cursor.fetchone()[0])


def measure_echo(platform: Platform, token: str, connections: int = CONNECTIONS) -> float:
    """Return how many echo calls the gateway serves in a second.

    The gateway is the real one with one more route. This route calls a service that only returns its argument.
    """
    gateway = int(platform.environment["ONEHALL_PORT"])
    echo_port, service_port = port(gateway, 50), port(gateway, 51)
    request = Request("/bench/echo", headers=(f"Authorization: Bearer {token}",))
    platform.stop("rating")
    try:
        with (
            logged(platform, ["bench.processes.run_echo"], ONEHALL_HTTP_PORT=str(service_port)),
            logged(platform, ["bench.processes.echo_gateway"], ONEHALL_BENCH_PORT=str(echo_port)),
        ):
            wait_until("the echo answers", lambda: _responds(echo_port, request), SLOW)
            seconds = asyncio.run(send(echo_port, lambda _: request, count=ECHOES, connections=connections, expect=200))
    finally:
        platform.start("rating")
    return ECHOES / seconds


@cache
def measure_empty_call(platform: Platform) -> float:
    """Return the milliseconds of one echo call on an idle platform. It is the baseline of latencies."""
    token, _ = prepare(platform)
    return 1000 / measure_echo(platform, token, connections=1)


def _responds(echo_port: int, request: Request) -> bool:
    try:
        asyncio.run(send(echo_port, lambda _: request, count=1, connections=1, expect=200))
    except Exception:
        return False
    return True
