"""Benchmarks the time to restore a backup: how long a platform with many cases takes until it works again after its
machine is lost.

Each case has its history and the events about it. Each tenth has a small document, so that the number of files counts
and not the speed of the disk. With more of them, removing the folders would take longer than everything else.
"""

from __future__ import annotations

import os
import shutil
import time
import uuid
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

import psycopg2

from bench import citizen_pages
from bench.support import seed_cases
from bench.support.cpu_contention import require_no_contention
from cli.local.backup import back_up
from cli.local.platform import Platform
from cli.local.restore import FILE_PHASES, restore_backup
from tests.support.servers.platforms import fresh

SIZES = (10_000, 50_000, 200_000)
CASES_OF_A_DOCUMENT = 10
DOCUMENT = os.urandom(4_000)
EVENT_BYTES = 600
"""How long an event about a case is."""

_DOCUMENTS = """
INSERT INTO attachments (id, applicant, number, document, name, length, received, parts, status, media_type, sha256,
    channel, created_at, expires_at)
SELECT gen_random_uuid(), applicant, number, 'photo', '', %(bytes)s, %(bytes)s,
    jsonb_build_array(jsonb_build_array(%(part)s::text, %(bytes)s::integer)), 'clean', 'image/jpeg', '', channel,
    submitted_at, submitted_at
FROM cases WHERE NOT EXISTS (SELECT FROM attachments AS known WHERE known.number = cases.number)
ORDER BY number DESC LIMIT %(count)s
RETURNING id::text
"""

# Positions below zero are those of events that everybody has handled. So the relay sends none of them, and its own
# positions go on from where they are.
_EVENTS = """
INSERT INTO outbox (event_id, subject, sequence, routing_key, body, position)
SELECT gen_random_uuid(), number, sequence, event, repeat('x', %(bytes)s),
    (SELECT least(min(position), 0) FROM outbox) - row_number() OVER ()
FROM case_history WHERE NOT EXISTS (SELECT FROM outbox AS known WHERE known.subject = number)
"""


@dataclass(frozen=True, slots=True)
class Restored:
    """A platform was restored. Its databases have so many `gigabytes`. It took `databases` seconds to restore these,
    `files` seconds for the documents, and `start` seconds until every process worked."""

    documents: int
    gigabytes: float
    databases: float
    files: float
    start: float


def measure(state: Path, port: int) -> Iterator[tuple[int, Restored]]:
    """Restore a growing platform repeatedly, each time to an empty folder, as on a new machine. Yield the number of its
    cases, and how long it took."""
    copy = state / "bench-backup"
    keys = state / "bench-keys"
    shutil.rmtree(copy, ignore_errors=True)
    with fresh(state / "bench", port) as platform:
        platform.up()
        existing = 0
        for cases in SIZES:
            _grow(platform, existing + 1, cases)
            existing = cases
            back_up(platform, copy, keys)
            platform.down()
            shutil.rmtree(platform.state.folder)
            yield cases, _restore(platform, copy, keys, cases // CASES_OF_A_DOCUMENT)
            shutil.rmtree(copy)
            shutil.rmtree(keys)


def _grow(platform: Platform, first: int, end: int) -> None:
    url = platform.environment["ONEHALL_CASES_DATABASE_URL"]
    seed_cases.fill(url, citizen_pages.account_of(platform), first, end)
    seed_cases.encrypt_forms(url, platform.environment["ONEHALL_CASES_KEY"])
    add_events_and_documents(url, platform.state.files, (end - first + 1) // CASES_OF_A_DOCUMENT)


def add_events_and_documents(url: str, files: Path, documents: int) -> None:
    """Give each case that has none its events, and so many of the newest cases a document in the folder `files`."""
    part = f"{0:012}-{uuid.uuid4().hex[:16]}"
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(_EVENTS, {"bytes": EVENT_BYTES})
        cursor.execute(_DOCUMENTS, {"bytes": len(DOCUMENT), "part": part, "count": documents})
        for (id_,) in cursor:
            folder = files / id_
            folder.mkdir(parents=True)
            (folder / part).write_bytes(DOCUMENT)


def _restore(platform: Platform, copy: Path, keys: Path, documents: int) -> Restored:
    gigabytes = sum(file.stat().st_size for file in (copy / "databases").rglob("*") if file.is_file()) / 1e9
    with require_no_contention(platform.state):
        begun = time.monotonic()
        restore_backup(platform, copy, keys)
        restored = time.monotonic()
        platform.up()
        started = time.monotonic()
    files = sum(platform.stopwatch.seconds[phase] for phase in FILE_PHASES)
    databases = restored - begun - files
    return Restored(documents, round(gigabytes, 3), round(databases, 1), round(files, 1), round(started - restored, 1))
