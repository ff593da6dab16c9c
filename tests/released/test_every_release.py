"""`onehall upgrade` converts the saved data of every release. No platform is started for this."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, closing
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psycopg2
import pytest

from chassis.domain.text_placeholders import ERASED, UNREADABLE
from cli.local import database
from cli.local.environment import key_variables
from cli.local.platform import Platform
from onehall.contracts.topology import SERVICES
from services.cases.core.texts import entries, loader
from services.rating.texts import tables as rating_tables
from tests.harness.schema_snapshots import as_statements
from tests.harness.variants import long
from tests.released.release_data import restore
from tests.support.checks.plain_answers import list_undeclared_answers, load_all_forms, read_columns
from tests.support.checks.stored_texts import load_all_texts
from tests.support.repository import ROOT
from tests.support.servers.old_schemas import empty_database, new_database

pytestmark = pytest.mark.slow

RELEASES = sorted(file.parent for file in Path(__file__).parent.glob("*/keys.json"))
MIN_BYTES = 12
"""Shorter texts turn up elsewhere by chance."""

LEFT_OVER = {
    "identity": "SELECT subject FROM companies WHERE version = 0",
    "cases": """
        SELECT number FROM results WHERE issuer_name IS NULL OR number_hashes IS NULL AND decision = 'approved'
        UNION ALL SELECT number FROM evidence_to_recheck WHERE doubted_at IS NULL
    """,
}
PENDING = """
    SELECT name FROM conversions WHERE finished_at IS NULL OR unreadable > 0
    UNION ALL SELECT name FROM schedule
    WHERE name IN ('upgrade-finished', 'case-recount', 'reindex-long-notes', 'review-guardianship')
"""


@dataclass(frozen=True)
class Upgraded:
    folder: Path
    urls: Mapping[str, str]
    environment: Mapping[str, str]
    plain_forms: Mapping[str, Any]
    """What the release had stored in plain text, like `plain_texts`."""
    plain_texts: set[str]

    def read_saved(self, name: str) -> dict[str, Any]:
        """Return what the release itself has decrypted. One that encrypted nothing has no such file."""
        file = self.folder / name
        return json.loads(file.read_text()) if file.exists() else {}


# The oldest data passes every migration, and the newest has the most features.
@pytest.fixture(
    scope="module", params=[RELEASES[0], *map(long, RELEASES[1:-1]), RELEASES[-1]], ids=lambda folder: folder.name
)
def upgraded(request: pytest.FixtureRequest, servers: Platform) -> Iterator[Upgraded]:
    folder: Path = request.param
    keys = servers.secret | json.loads((folder / "keys.json").read_text())
    environment = servers.environment | key_variables(keys) | {"ONEHALL_FILES_URL": f"file://{folder / 'files'}"}
    with ExitStack() as stack:
        urls = {service: stack.enter_context(empty_database(servers)) for service in SERVICES}
        for service, url in urls.items():
            restore(url, folder / f"{service}.sql.xz")
            environment[f"ONEHALL_{service.upper()}_DATABASE_URL"] = url
        forms = dict(query(urls["cases"], "SELECT number, form FROM cases WHERE form IS NOT NULL"))
        texts = set(read_plain_texts(urls))
        # a process of its own, because one process caches the versions of service items, which differ between releases
        command = [sys.executable, "-m", "cli", "upgrade"]
        subprocess.run(command, cwd=ROOT, env=os.environ | environment, check=True)
        yield Upgraded(folder, urls, environment, forms, texts)


@pytest.fixture(scope="module")
def new_schemas(servers: Platform) -> dict[str, str]:
    schemas = {}
    for service in SERVICES:
        with new_database(servers, service) as url:
            schemas[service] = dump_structure(url)
    return schemas


def query(url: str, statement: str) -> list[Any]:
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall()


def dump_structure(url: str) -> str:
    """The partitions of the history are left out, because their months differ."""
    command = [str(database.binary("pg_dump")), "--schema-only", "--no-owner", "--exclude-table=outbox_2*", url]
    return as_statements(subprocess.run(command, capture_output=True, text=True, check=True).stdout)


def read_plain_texts(urls: Mapping[str, str]) -> Iterator[str]:
    """Yield the values in today's columns of free text, as far as the release had these."""
    columns = [("cases", "case_history", "note")]
    columns += [("cases", column.table, column.column) for column in loader.COLUMNS]
    for table in rating_tables.ALL:
        columns += [("rating", table.name, name) for name in table.columns]
    listed = "SELECT table_name, column_name FROM information_schema.columns WHERE data_type = 'text'"
    existing = {service: query(urls[service], listed) for service in ("cases", "rating")}
    for service, table_name, name in columns:
        if (table_name, name) in existing[service]:
            for (value,) in query(urls[service], f"SELECT {name} FROM {table_name} WHERE {name} <> ''"):
                if value != loader.MARKER:
                    yield value


def list_typed(texts: Mapping[str, object]) -> set[str]:
    typed = set()
    for value in texts.values():
        if isinstance(value, entries.Content):
            typed.update(entries.list_texts(value.note, value.details).values())
        elif isinstance(value, str):
            typed.add(value)
    return typed


def test_nothing_is_pending(upgraded: Upgraded) -> None:
    for service, url in upgraded.urls.items():
        assert query(url, PENDING) == [], service
    for service, left_over in LEFT_OVER.items():
        assert query(upgraded.urls[service], left_over) == [], service


def test_the_schema_is_that_of_a_new_database(upgraded: Upgraded, new_schemas: dict[str, str]) -> None:
    for service, url in upgraded.urls.items():
        assert dump_structure(url).splitlines() == new_schemas[service].splitlines(), service


def test_every_form_is_the_same_and_no_answer_is_plain(upgraded: Upgraded) -> None:
    before = {**upgraded.plain_forms, **upgraded.read_saved("forms.json")}
    forms = load_all_forms(upgraded.environment)
    assert before
    assert {key: forms[key][1] for key in before} == before
    assert list_undeclared_answers(upgraded.environment) == []


def test_every_text_is_the_same_and_none_is_plain(upgraded: Upgraded) -> None:
    texts = load_all_texts(upgraded.environment)
    saved = upgraded.read_saved("texts.json")
    # JSON has lists for tuples
    assert json.loads(json.dumps({key: texts.get(key) for key in saved})) == saved
    typed = list_typed(texts)
    assert upgraded.plain_texts <= typed
    assert UNREADABLE not in typed

    searched = [text for text in typed - {ERASED} if len(text.encode()) >= MIN_BYTES]
    assert searched
    plain = set()
    for service in SERVICES:
        for column, content in read_columns(upgraded.environment, service):
            plain.update((column, text) for text in searched if text.encode() in content)
    assert plain == set()
