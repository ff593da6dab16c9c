"""Runs the nightly work of `rating` in tests, and makes people whom a department has served."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from contextlib import closing
from datetime import datetime, timedelta
from typing import Any

import psycopg2
from sqlalchemy import text

from chassis.db.database import Database
from chassis.db.job_scheduler import Due
from cli.local.platform import Platform
from services.rating import nightly_jobs
from services.rating.statistics.counters import FACTS, Dimensions
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.transactions import rating_transaction
from tests.support.servers.processes import wait_until

_COLUMNS = ", ".join(f'"{name}"' for name in (*Dimensions._fields, *FACTS))
COUNTED = f"(SELECT {_COLUMNS} FROM figures UNION ALL SELECT {_COLUMNS} FROM next_figures) AS counted"  # noqa: S608
"""An SQL expression with all statistics about ratings: those that are already published, and those that are published
after the next night."""

NIGHT = timedelta(days=1, hours=18)
"""How long after a morning the department has got everything that people wrote then."""


_counted: dict[str, str] = {}
"""Up to which time the encounters are counted, by the name of the test. Tests share a database, but each has its own
time."""


def pass_night(database: Database, now: datetime, asked: str = "", **settings: Any) -> None:
    """Do the work that the service `rating` does at night, at the time `now`. `asked` is the month in which people were
    last asked whether they are satisfied now."""
    test = os.environ["PYTEST_CURRENT_TEST"].partition(" (")[0]
    data = {"asked": asked or f"{now:%Y-%m}", "counted": _counted.get(test, "-infinity"), "is_detached": False}
    while "is_detached" in data:
        with database.transaction() as session:
            nightly_jobs.run_nightly_jobs(rating_transaction(session, now=now, **settings), Due("", now, data))
            data = json.loads(session.execute(text("SELECT data FROM schedule WHERE name = 'night'")).scalar_one())
    _counted[test] = data["counted"]


_OTHERS = """
    INSERT INTO encounters (number, sequence, event, item, department, region, kind, applicant, channel, hall, at)
    SELECT gen_random_uuid(), 1, event, item, department, region, 'x', gen_random_uuid(), channel, hall,
        now() - interval '2 days'
    FROM waiting_ratings CROSS JOIN generate_series(1, 5), unnest(ARRAY['case.submitted', 'case.closed']) AS event
    WHERE item IS NOT NULL
"""


def let_night_come(platform: Platform) -> None:
    """Let a running platform do its nightly work now. Other people are added to every place where somebody has rated,
    because few ratings would be held back."""
    url = platform.environment["ONEHALL_RATING_DATABASE_URL"]
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        connection.autocommit = True
        cursor.execute(_OTHERS)
        cursor.execute("UPDATE waiting_ratings SET until = now()")
        cursor.execute("UPDATE schedule SET due_at = now(), next_at = now() WHERE name = 'night'")

        def is_over() -> bool:
            cursor.execute(
                "SELECT due_at > now() AND NOT EXISTS (SELECT FROM waiting_ratings) FROM schedule WHERE name = 'night'"
            )
            return bool(cursor.fetchone() == (True,))

        wait_until("the night is over", is_over)


def serve(
    database: Database, count: int, *, entries: Sequence[int] = (1, 2, 3), now: datetime = MORNING, **facts: Any
) -> list[Case]:
    """Return cases for `count` people. `entries` are the entries of the history that have already happened. By default,
    these are all, so the cases are closed."""
    cases = [Case(database, **facts) for _ in range(count)]
    for case in cases:
        case.now = now
        for sequence in entries:
            case.hear(sequence)
    return cases
