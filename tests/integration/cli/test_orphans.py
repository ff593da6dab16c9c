"""`after-restore` counts the stored files that no database names, and deletes them only if nothing looks wrong."""

from __future__ import annotations

import os
import shutil
import time
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from uuid import uuid4

import psycopg2
import pytest

from bench.support import seed_cases
from cli.local.platform import Platform
from onehall.contracts.topology import SERVICES
from tests.support.factories.encryption_keys import FILES_KEY
from tests.support.servers.command_line import call_command, run_command
from tests.support.servers.old_schemas import empty_database, new_database
from tests.support.servers.restorable import PART

DELETE = ("after-restore", "--delete-orphans")
_ATTACH = """
    INSERT INTO attachments (id, applicant, number, document, name, length, status, channel, created_at, expires_at)
    SELECT %s, 'citizen', min(number), 'photo', '', 1, 'clean', 'web', now(), now() FROM cases
"""
_PUBLISH = "INSERT INTO bulletin_files VALUES (%s, gen_random_uuid(), 'a', 'b', now(), %s, 7, 'image/png', 'c')"


class Site:
    """It has two documents of a case, a bulletin's file, and an orphan."""

    def __init__(self, urls: dict[str, str], store: Path) -> None:
        self.store = store
        self.settings = {
            "ONEHALL_ENVIRONMENT": "production",
            "ONEHALL_BASE_URL": "https://hall.example",
            "ONEHALL_FILES_URL": store.as_uri(),
            "ONEHALL_FILES_KEY": FILES_KEY,
        }
        for service, url in urls.items():
            self.use_database(service, url)
        self._urls = urls
        self.execute("cases", "DELETE FROM attachments")
        self.execute("notify", "DELETE FROM bulletin_files")
        self.documents = [self.add_file(), self.add_file()]
        for folder in self.documents:
            self.execute("cases", _ATTACH, folder.name)
        self.execute("notify", _PUBLISH, self.add_file().name, PART)
        self.orphan = self.add_file()

    def use_database(self, service: str, url: str) -> None:
        self.settings[f"ONEHALL_{service.upper()}_DATABASE_URL"] = url

    def execute(self, service: str, statement: str, *values: object) -> None:
        execute(self._urls[service], statement, *values)

    def add_file(self, name: str = PART, hours_ago: int = 25) -> Path:
        folder = self.store / str(uuid4())
        folder.mkdir(parents=True)
        (folder / name).write_text("a paper")
        os.utime(folder / name, (time.time() - hours_ago * 3600,) * 2)
        return folder

    def list_objects(self) -> set[Path]:
        return set(self.store.glob("*/*"))

    def fail_to_delete(self) -> str:
        before = self.list_objects()
        code, _, errors = call_command(self.settings, *DELETE)
        assert (code, self.list_objects()) == (2, before)
        assert "Nothing was deleted" in errors
        return errors


def execute(url: str, statement: str, *values: object) -> list[tuple[str, ...]]:
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement, values)
        return cursor.fetchall() if cursor.description else []


@pytest.fixture(scope="module")
def urls(servers: Platform) -> Iterator[dict[str, str]]:
    with ExitStack() as stack:
        urls = {service: stack.enter_context(new_database(servers, service)) for service in SERVICES}
        seed_cases.fill(urls["cases"], "citizen", 1, 1)
        [(number,)] = execute(urls["cases"], "SELECT number FROM cases")
        for service in ("notify", "rating"):
            execute(urls[service], "INSERT INTO inbox_cursor VALUES ('cases', %s, 1)", number)
        yield urls


@pytest.fixture
def site(urls: dict[str, str], tmp_path: Path) -> Site:
    return Site(urls, tmp_path / "files")


def test_orphans_are_counted_and_deleted_only_on_request(site: Site, urls: dict[str, str]) -> None:
    in_flight = site.add_file(f"{PART}.0a1b2c3d.unfinished", hours_ago=0)
    site.execute("notify", "INSERT INTO bulletin_files VALUES (%s, gen_random_uuid(), 'a', 'b')", in_flight.name)
    before = site.list_objects()
    assert "no database names: 1." in run_command(site.settings, "after-restore", "2027-01-02T03:00:00Z")
    assert site.list_objects() == before

    last_case = execute(urls["cases"], "SELECT last_value FROM case_serial")
    assert "deleted: 1." in run_command(site.settings, *DELETE)
    assert site.list_objects() == before - {site.orphan / PART}
    assert execute(urls["cases"], "SELECT last_value FROM case_serial") == last_case


def test_the_moment_is_required_without_the_option(site: Site) -> None:
    assert call_command(site.settings, "after-restore")[0] == 2


def test_nothing_is_deleted_while_a_platform_with_other_databases_uploads(site: Site) -> None:
    assert site.add_file(hours_ago=23).name in site.fail_to_delete()


@pytest.mark.parametrize("service", ["cases", "notify", "rating"])
def test_nothing_is_deleted_with_an_empty_or_a_new_database(site: Site, servers: Platform, service: str) -> None:
    with empty_database(servers) as url:
        site.use_database(service, url)
        assert "is empty" in site.fail_to_delete()
    with new_database(servers, service) as url:
        site.use_database(service, url)
        assert "no case in common" in site.fail_to_delete()


def test_nothing_is_deleted_with_the_previous_databases_after_a_holiday(site: Site) -> None:
    """To them, all uploads since the restore are orphans."""
    site.execute("cases", "UPDATE attachments SET created_at = now() - interval '9 days'")
    assert "no upload" in site.fail_to_delete()
    # a copy of the databases that is used with another store
    site.execute("cases", _ATTACH, str(uuid4()))
    assert "no upload" in site.fail_to_delete()


def test_files_that_the_store_lacks_are_counted(site: Site) -> None:
    restore = ("after-restore", "2027-01-02T03:00:00Z")
    assert "The store lacks" not in run_command(site.settings, *restore)
    shutil.rmtree(site.documents[0])
    assert "The store lacks 1 of the 3 files" in run_command(site.settings, *restore)


def test_nothing_is_deleted_from_another_platforms_store(site: Site) -> None:
    for folder in site.documents:
        folder.rename(site.store / str(uuid4()))
    assert "does not fit" in site.fail_to_delete()


def test_nothing_is_deleted_with_databases_that_know_few_of_the_files(site: Site) -> None:
    for _ in range(3):
        site.add_file()
    assert "do not name 4" in site.fail_to_delete()
