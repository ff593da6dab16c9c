"""Benchmarks how fast notifications are sent.

Many emails are compared with a plain loop that sends each with `smtplib`, and records it with a commit.
"""

from __future__ import annotations

import operator
import statistics
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

import psycopg2
from psycopg2.extras import execute_values

from bench import bare_steps
from chassis.db.database import Database
from cli.local.platform import Platform
from onehall.contracts.actors import Actor
from services.identity.authentication.otp.commands import issue_code
from services.identity.authentication.otp.domain import Recipient
from services.identity.core.key_derivation import Keys
from services.identity.core.transaction import Call, Configuration
from tests.support.factories.demo_users import People
from tests.support.servers.processes import wait_until

MAILS = 2_000
SINGLE = 30
CONNECTIONS = 4
"""The number of connections to the mail server. The platform's sender has as many by default."""


def measure_mails(platform: Platform) -> tuple[float, float]:
    """Return how many emails the platform sends in a second, and how many a loop with `smtplib` sends.

    Both send the same number of emails to the same server, over the same number of connections. The recipient has had
    an email from the platform before.
    """
    bare = _send_bare(platform)
    with closing(psycopg2.connect(platform.environment["ONEHALL_NOTIFY_DATABASE_URL"])) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute("SELECT recipient FROM deliveries WHERE channel = 'mail' AND sent_at IS NOT NULL LIMIT 1")
        (recipient,) = cursor.fetchone()
        event = f"draft.expired-{uuid.uuid4().hex}"
        rows = [(str(uuid.uuid4()), str(uuid.uuid4()), "draft.expired", recipient, "mail", event) for _ in range(MAILS)]
        started = time.perf_counter()
        execute_values(
            cursor,
            "INSERT INTO deliveries (id, event_id, event, recipient, channel, department) VALUES %s",
            rows,
            page_size=MAILS,
        )

        def is_done() -> bool:
            cursor.execute("SELECT count(*) FROM deliveries WHERE department = %s AND sent_at IS NOT NULL", (event,))
            return bool(cursor.fetchone()[0] == MAILS)

        wait_until("every mail is out", is_done, 300)
        return MAILS / (time.perf_counter() - started), bare


def _send_bare(platform: Platform) -> float:
    def send(share: int) -> None:
        with closing(bare_steps.BareClient(platform)) as client:
            for _ in range(share):
                client.send_mail()
                client.commit()

    with bare_steps.table(platform), ThreadPoolExecutor(CONNECTIONS) as pool:
        started = time.perf_counter()
        list(pool.map(send, [MAILS // CONNECTIONS] * CONNECTIONS))
        return MAILS / (time.perf_counter() - started)


@dataclass(frozen=True, slots=True)
class SingleMessages:
    """Medians in milliseconds, on an idle platform."""

    mail: float
    """From an event to its email at the mail server."""
    code: float
    """From a sign-in code to the provider of text messages."""
    lookup: float
    """Reading a case over the API."""


def measure_single(platform: Platform) -> SingleMessages:
    people = People(platform)
    lookups = []
    for _ in range(SINGLE):
        number = people.file().raise_for_status().json()["number"]
        _wait_until_idle(platform)
        time.sleep(bare_steps.IDLE_SECONDS)
        lookups.append(people.sign_in("citizen").get(f"/api/v1/cases/{number}").raise_for_status().elapsed)
        time.sleep(bare_steps.IDLE_SECONDS)
    mails = _seconds_to_send(platform, "cases", "case.submitted", "mail")
    _issue_codes(platform)
    codes = _seconds_to_send(platform, "identity", "code.issued", "code-sms")
    people.leave()
    return SingleMessages(
        mail=1000 * statistics.median(mails),
        code=1000 * statistics.median(codes),
        lookup=1000 * statistics.median(lookup.total_seconds() for lookup in lookups),
    )


def _issue_codes(platform: Platform) -> None:
    keys = Keys(platform.environment["ONEHALL_COOKIE_KEY"])
    here = Configuration("local", platform.environment["ONEHALL_BASE_URL"])
    database = Database(platform.environment["ONEHALL_IDENTITY_DATABASE_URL"], 1)
    for _ in range(SINGLE):
        call = Call(Actor("", ""), datetime.now(UTC), here, lambda: keys, database, operator.call)
        with call.transaction() as tx:
            issue_code(tx, Recipient(f"+861{uuid.uuid4().int % 10**9 + 3 * 10**9}", "sms", locale="en"), "test")
        _wait_until_idle(platform)
    database.dispose()


def _wait_until_idle(platform: Platform) -> None:
    """Wait until no message is due, so that the next one is sent alone. Daily lists wait until the morning."""

    def is_idle() -> bool:
        due = "SELECT 1 FROM deliveries WHERE status = 'pending' AND next_attempt_at <= now() LIMIT 1"
        return not _query(platform, "notify", due)

    wait_until("every message is out", is_idle, 60)


def _seconds_to_send(platform: Platform, source: str, event: str, channel: str) -> list[float]:
    """Return how many seconds passed from the commit of each event until its message was marked as sent. Only the
    newest ones count."""
    sent = dict(
        _query(
            platform,
            "notify",
            "SELECT CAST(event_id AS text), sent_at FROM deliveries"
            " WHERE event = %s AND channel = %s AND sent_at IS NOT NULL ORDER BY created_at DESC LIMIT %s",
            (event, channel, SINGLE),
        )
    )
    published = _query(
        platform,
        source,
        "SELECT CAST(event_id AS text), created_at FROM outbox WHERE event_id = ANY (CAST(%s AS uuid[]))",
        (list(sent),),
    )
    return [(sent[event_id] - at).total_seconds() for event_id, at in published]


def _query(platform: Platform, service: str, statement: str, values: tuple[Any, ...] = ()) -> list[Any]:
    with closing(psycopg2.connect(platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"])) as connection:
        cursor = connection.cursor()
        cursor.execute(statement, values)
        return cursor.fetchall()
