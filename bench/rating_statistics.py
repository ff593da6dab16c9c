"""Scalability benchmark: compares a database with 1,000 ratings with one that has 1,000,000.

It measures how long the public statistics and a new rating take. Both databases have ratings of the same places and
months, and are queried in turn, so that other work of the machine slows both.
"""

from __future__ import annotations

import os
import secrets
import statistics
import time
import uuid
from collections.abc import Callable
from contextlib import closing
from unittest.mock import patch

import psycopg2
from sqlalchemy import text

from chassis.db.database import Database, Session
from chassis.migrate import migrate
from cli.local import database
from cli.local.platform import Platform
from onehall.contracts.actors import Actor
from services.rating.statistics import counters, queries
from tests.support.rating.encounters import rate_closing
from tests.support.rating.transactions import rating_transaction

FEW, MANY = 1_000, 1_000_000
ROUNDS = 300

_SET_STATEMENT_TIMEOUT = "SET LOCAL statement_timeout = '20min'"
_FILL = text(
    """
    INSERT INTO ratings (number, item, department, region, kind, applicant, invited_at, score, channel, rated_at,
        sequence)
    SELECT 'case-' || n, 'item-' || n % 20, 'department-' || n % 5, '511602', 'public-service', 'applicant-' || n / 8,
        at, 5 - n / 7 % 7 % 5, (ARRAY['web', 'app', 'hall', 'kiosk'])[1 + n / 20 % 4], at, 2
    FROM generate_series(1, :count) AS n
    CROSS JOIN LATERAL (SELECT date_trunc('month', now()) - n / 80 % 12 * interval '1 month' AS at) AS placed
    """
)
_SUMS = text(
    "SELECT CAST(rated_at AS date) AS month, department, region, item, channel, score, count(*) AS number FROM ratings"
    " GROUP BY 1, 2, 3, 4, 5, 6"
)


def measure(platform: Platform) -> dict[str, tuple[float, float]]:
    """Return for the public statistics and for a new rating how long they take, as medians in milliseconds.

    In each pair, the value with few ratings comes first. The servers of the platform must run.
    """
    databases = [_filled(platform, f"onehall_bench_{count}", count) for count in (FEW, MANY)]
    try:
        return {"public figures": _in_turn(databases, _read), "a new rating": _in_turn(databases, _rate)}
    finally:
        for each in databases:
            each.dispose()


def _filled(platform: Platform, name: str, count: int) -> Database:
    port, password = platform.ports["database"], secrets.token_urlsafe()
    database.provide(port, platform.secret["database"], {name: password})
    url = f"postgresql://{name}:{password}@127.0.0.1:{port}/{name}"
    with patch.dict(os.environ, ONEHALL_RATING_DATABASE_URL=url):
        migrate("rating")
    filled = Database(url)
    with filled.transaction() as session:
        session.execute(text(_SET_STATEMENT_TIMEOUT))
        session.execute(_FILL, {"count": count})
        changes = [
            (
                counters.Dimensions(row.month, row.department, row.region, row.item, channel=row.channel),
                counters.SCORES[row.score - 1],
                row.number,
            )
            for row in session.execute(_SUMS)
        ]
        counters.count(session, changes)
    # otherwise the server would do both during the measurement
    _execute(psycopg2.connect(url), "VACUUM ANALYZE")
    _execute(database.connect(port, platform.secret["database"]), "CHECKPOINT")
    return filled


def _execute(connection: psycopg2.extensions.connection, command: str) -> None:
    with closing(connection):
        connection.autocommit = True
        connection.cursor().execute(command)


def _in_turn(databases: list[Database], work: Callable[[Session], object]) -> tuple[float, float]:
    spent: list[list[float]] = [[] for _ in databases]
    for _ in range(ROUNDS):
        for each, times in zip(databases, spent, strict=True):
            begun = time.perf_counter()
            with each.transaction() as session:
                work(session)
            times.append((time.perf_counter() - begun) * 1000)
    few, many = map(statistics.median, spent)
    return few, many


def _read(session: Session) -> object:
    return queries.get_statistics(rating_transaction(session), {})


def _rate(session: Session) -> object:
    citizen = Actor(subject=str(uuid.uuid4()), client="web", channel="web")
    case = {
        "number": f"new-{uuid.uuid4()}",
        "item": "item-1",
        "department": "department-1",
        "region": "511602",
        "kind": "public-service",
        "applicant": citizen.subject,
    }
    return rate_closing(rating_transaction(session, citizen), case, 5, None)
