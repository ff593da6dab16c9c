"""Measures what it costs to file one case and to send the email about it: the CPU time of each process, and the SQL
statements of each service.

The work that the platform does all the time is included. Statements are counted in PostgreSQL's log, because a local
platform has no pg_stat_statements. Writing the log costs CPU time, so CPU time and statements are measured with
different cases.
"""

from __future__ import annotations

import asyncio
import re
import time
from collections import Counter, defaultdict
from contextlib import closing, suppress
from dataclasses import dataclass

import psutil  # type: ignore[import-untyped]

from bench.support.filings import filing, prepare
from bench.support.http_load import send
from bench.support.mailbox import Mails
from bench.support.resource_usage import cpu_seconds
from cli.local import database
from cli.local.platform import Platform
from cli.local.supervision import supervisor_process

CONNECTIONS = 16
WARM_UP, FILINGS, LOGGED_FILINGS = 100, 400, 100

COUNTED = re.compile(r"^counted \[(\w+)\] LOG:  duration:", re.MULTILINE)

WORKS_FOR = re.compile(r"postgres: (\w+) \w+ [\d.]+\(")
"""Finds the user name in the title of a PostgreSQL process that works for a client, such as `postgres: cases cases
127.0.0.1(4711) idle`."""


@dataclass(frozen=True, slots=True)
class Cost:
    """The cost of filing one case: `cpu` maps processes to milliseconds of CPU time, and `statements` maps services to
    the number of their SQL statements."""

    cpu: dict[str, float]
    statements: dict[str, float]


def measure(platform: Platform) -> Cost:
    """Measure what it costs to file a case. The platform must run, and nobody else may use it."""
    file_and_wait(platform, WARM_UP)
    before = cpu_by_process(platform)
    file_and_wait(platform, FILINGS)
    after = cpu_by_process(platform)
    statements = _count_statements(platform, LOGGED_FILINGS)
    return Cost(
        {name: 1000 * (seconds - before.get(name, 0)) / FILINGS for name, seconds in after.items()},
        {name: count / LOGGED_FILINGS for name, count in statements.items()},
    )


def file_and_wait(platform: Platform, count: int) -> None:
    """File `count` cases, and return when the last email about them has arrived.

    The function watches the folder of the emails, because querying a database would add statements.
    """
    token, form = prepare(platform)
    gateway, mails = int(platform.environment["ONEHALL_PORT"]), Mails(platform.state)
    asyncio.run(send(gateway, lambda _: filing(token, form), count=count, connections=CONNECTIONS, expect=201))
    mails.wait_for(count)


def cpu_by_process(platform: Platform) -> dict[str, float]:
    """Return the CPU seconds of each process and its children so far. This includes children that have ended."""
    spent: defaultdict[str, float] = defaultdict(float)
    if supervisor := supervisor_process(platform.state):
        spent["supervisor"] = cpu_seconds(supervisor)
    for name, info in platform.states().items():
        if info["pid"]:
            process = psutil.Process(info["pid"])
            for each in (process, *process.children(recursive=True)):
                spent[_label(name, each)] += cpu_seconds(each)
    return spent


def _label(name: str, process: psutil.Process) -> str:
    with suppress(psutil.NoSuchProcess):
        if works_for := WORKS_FOR.match(" ".join(process.cmdline())):
            return f"{name}, for {works_for[1]}"
    return name


def _count_statements(platform: Platform, count: int) -> Counter[str]:
    """File `count` cases, and return how many SQL statements each database has executed.

    The server logs a line for each statement, without its text.
    """
    log = platform.state.log / "database.log"
    begin = log.stat().st_size
    with closing(database.connect(platform.ports["database"], platform.secret["database"])) as connection:
        connection.autocommit = True
        cursor = connection.cursor()
        cursor.execute("ALTER SYSTEM SET log_line_prefix = 'counted [%d] '")
        cursor.execute("ALTER SYSTEM SET log_duration = on")
        cursor.execute("SELECT pg_reload_conf()")
    time.sleep(1)  # the server responds before all of its processes have read the settings
    file_and_wait(platform, count)
    with log.open() as file:
        file.seek(begin)
        return Counter(COUNTED.findall(file.read()))
