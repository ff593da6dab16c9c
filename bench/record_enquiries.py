"""Compares an enquiry with a filing, and measures what a hanging register does to everybody else.

An enquiry begins as a filing does, and a register gets a request where the applicant gets an email. But its result is
then polled for. So its yardstick is a filing and a read of the case, and for its time also the wait for the first poll.
"""

from __future__ import annotations

import asyncio
import json
import socket
import statistics
import time
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass

import psycopg2

from bench.support import filings, resource_usage
from bench.support.http_load import Connection, Request, send_at
from bench.support.mailbox import Mails
from bench.support.results_table import Result
from cli.demo.oidc_client import Client, sign_in
from cli.demo.stories import PASSWORD, SECRET
from cli.local.platform import Platform
from gateway.usecases.enquiries import POLL_DELAYS
from services.cases.documents.records.enquiries import ACCOUNT_LIMIT

COUNT = 300
SECONDS = 18
"""A hanging register's breaker opens after 20 seconds. Until then it costs most, because people wait and poll."""
LOAD = 10
"""Enquiries a second to the register that will hang."""
_MEASURED = "social-insurance"
_HANGING = "provident-fund"


@dataclass(frozen=True, slots=True)
class Medians:
    filing: float
    read: float
    enquiry: float


def measure(platform: Platform, count: int = COUNT, seconds: int = SECONDS) -> Iterator[Result]:
    with closing(psycopg2.connect(platform.environment["ONEHALL_CASES_DATABASE_URL"])) as database:
        database.autocommit = True
        bench = _Bench(platform, database)
        asyncio.run(bench.file_and_read_many(10))
        asyncio.run(bench.enquire_many(10))

        began = _count_cpu(platform)
        asyncio.run(bench.enquire_many(count))
        enquired = _count_cpu(platform)
        asyncio.run(bench.file_and_read_many(count))
        filed = _count_cpu(platform)
        name = "CPU of an enquiry over a filing and a read"
        yield _compare(name, (enquired - began) / count, (filed - enquired) / count, 1.0)

        idle = asyncio.run(bench.time_both(seconds, load=0))
        name = "its time over these and the wait for a poll"
        yield _compare(name, idle.enquiry, idle.filing + POLL_DELAYS[0] + idle.read, 1.0)

        healthy = asyncio.run(bench.time_both(seconds, LOAD))
        # the kernel accepts connections to this socket, and nobody responds
        with socket.create_server(("127.0.0.1", 0)) as silent:
            url = f"http://127.0.0.1:{silent.getsockname()[1]}"
            bench.execute("UPDATE registries SET url = %s WHERE %s = ANY (record_types)", url, _HANGING)
            hanging = asyncio.run(bench.time_both(seconds, LOAD))
        yield _compare("filing, a busy register hanging over healthy", hanging.filing, healthy.filing, 1.1)
        yield _compare("enquiry to another register, the same", hanging.enquiry, healthy.enquiry, 1.1)


class _Bench:
    def __init__(self, platform: Platform, database: psycopg2.extensions.connection) -> None:
        self._platform = platform
        self._database = database
        self._port = int(platform.environment["ONEHALL_PORT"])
        self._filer, self._form = filings.prepare(platform)
        base = platform.environment["ONEHALL_BASE_URL"]
        with closing(sign_in(base, Client("web", f"{base}/callback", SECRET), "owner", PASSWORD)) as citizen:
            self._headers = (f"Authorization: Bearer {citizen.token['access_token']}",)
        self._enquiries = 0

    def execute(self, statement: str, *values: str) -> None:
        with self._database.cursor() as cursor:
            cursor.execute(statement, values)

    async def file_and_read_many(self, count: int) -> None:
        mails = Mails(self._platform.state)
        with closing(await Connection.open(self._port)) as connection:
            for _ in range(count):
                filed = await connection.send(filings.filing(self._filer, self._form), 201)
                await self._read(connection, filed)
        mails.wait_for(count)

    async def enquire_many(self, count: int) -> None:
        with closing(await Connection.open(self._port)) as connection:
            for _ in range(count):
                await self._enquire(connection)

    async def time_both(self, seconds: int, load: int) -> Medians:
        """Filings and enquiries take turns, so that other load on the machine slows them alike."""
        others = send_at(
            self._port, lambda _: self._make_request(_HANGING), rate=load, count=load * seconds, expect=201
        )
        loading = asyncio.create_task(others)
        filing_times = []
        read_times = []
        enquiry_times = []
        until = time.monotonic() + seconds
        with closing(await Connection.open(self._port)) as connection:
            while time.monotonic() < until:
                enquiry_times.append(await self._enquire(connection))
                began = time.perf_counter()
                filed = await connection.send(filings.filing(self._filer, self._form), 201)
                filing_times.append(time.perf_counter() - began)
                await asyncio.sleep(POLL_DELAYS[0])
                read_times.append(await self._read(connection, filed))
                # the filing's events and mail would slow the next enquiry
                await asyncio.sleep(0.15)
        await loading
        return Medians(statistics.median(filing_times), statistics.median(read_times), statistics.median(enquiry_times))

    async def _read(self, connection: Connection, filed: bytes) -> float:
        """Return the seconds that it takes to read the case of a filing's response."""
        path = f"/api/v1/cases/{json.loads(filed)['number']}"
        began = time.perf_counter()
        await connection.send(Request(path, headers=(f"Authorization: Bearer {self._filer}",)), 200)
        return time.perf_counter() - began

    async def _enquire(self, connection: Connection) -> float:
        """Return the seconds until the client has the record."""
        request = self._make_request(_MEASURED)
        began = time.perf_counter()
        enquiry = json.loads(await connection.send(request, 201))
        while enquiry["status"] == "waiting":
            await asyncio.sleep(0.1)
            poll = Request(f"/api/v1/enquiries/{enquiry['id']}", headers=self._headers)
            enquiry = json.loads(await connection.send(poll, 200))
        if enquiry["status"] != "provided":
            raise RuntimeError(f"an enquiry ended as {enquiry['status']}")
        return time.perf_counter() - began

    def _make_request(self, record_type: str) -> Request:
        # one account stands for many people
        if self._enquiries % (ACCOUNT_LIMIT.burst // 4) == 0:
            self.execute("DELETE FROM rate_limits WHERE rule = %s", ACCOUNT_LIMIT.name)
        self._enquiries += 1
        return Request("/api/v1/enquiries", "POST", self._headers, json.dumps({"type": record_type}).encode())


def _count_cpu(platform: Platform) -> float:
    """This includes the fake register and the mail server."""
    return sum(map(resource_usage.cpu_seconds, resource_usage.processes(platform.state)))


def _compare(name: str, seconds: float, baseline: float, aim: float) -> Result:
    return Result.at_most(f"{name} ({1000 * seconds:.1f}/{1000 * baseline:.1f} ms)", seconds / baseline, aim)
