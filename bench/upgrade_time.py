"""Measures `onehall upgrade` on a database of plain cases: how long it takes, and its peak memory."""

from __future__ import annotations

import os
import subprocess
import sys
import time
from contextlib import closing
from typing import NamedTuple

import psycopg2

from bench.support import seed_cases
from cli.local.platform import Platform
from cli.upgrade.order import CONVERSIONS

MAX_SECONDS = 3600
"""The aim for a million cases."""

# the history is append-only, so the triggers are off while it gets its texts
_ADD_TEXTS = """
    ALTER TABLE case_history DISABLE TRIGGER USER;
    UPDATE case_history SET note = '材料不齐全，请补交本人近期免冠照片。' || number
    WHERE event IN ('case.correction-requested', 'case.refused', 'case.suspended', 'case.withdrawn');
    ALTER TABLE case_history ENABLE TRIGGER USER;
    INSERT INTO case_notes (number, at, author, role, text)
    SELECT number, updated_at, 'officer-1', 'officer', '已电话联系申请人，下周上门核实。'
    FROM cases WHERE right(number, 1) = '0'
"""
_COUNT_PLAIN = """
    SELECT (SELECT count(*) FROM cases WHERE form IS NOT NULL)
        + (SELECT count(*) FROM case_history WHERE has_plain_text(note, details))
"""


class Measured(NamedTuple):
    seconds: float
    megabytes: float


def measure(platform: Platform, count: int) -> Measured:
    """Run every conversion on `count` cases, and the rewrite of their tables. The migrations have run before."""
    url = platform.environment["ONEHALL_CASES_DATABASE_URL"]
    seed_cases.publish_items(url)
    seed_cases.fill(url, "citizen", 1, count)
    _execute(url, _ADD_TEXTS)
    _execute(url, "VACUUM ANALYZE")
    for conversion in CONVERSIONS:
        database_url = platform.environment[f"ONEHALL_{conversion.service.upper()}_DATABASE_URL"]
        _execute(database_url, "INSERT INTO conversions (name) VALUES (%s)", conversion.name)

    begun = time.monotonic()
    with subprocess.Popen([sys.executable, "-m", "cli", "upgrade"], env=platform.command_environment) as upgrade:
        try:
            # unlike `wait`, this tells the memory of that one process
            _, status, usage = os.wait4(upgrade.pid, 0)
        finally:
            upgrade.kill()
    seconds = time.monotonic() - begun
    if status or _execute(url, _COUNT_PLAIN) != [(0,)]:
        raise RuntimeError("the upgrade has failed, or has left plain text")
    return Measured(seconds, usage.ru_maxrss / 1024)


def _execute(url: str, statement: str, *values: str) -> list[tuple[object, ...]]:
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        connection.autocommit = True
        cursor.execute("SET statement_timeout = %s", (seed_cases.STATEMENT_TIMEOUT,))
        cursor.execute(statement, values)
        return cursor.fetchall() if cursor.description else []
