"""A local platform upgrades the state folder of an earlier release by itself, and keeps one copy to go back to."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import psycopg2
import pytest

from cli.local.backup_reader import serve_databases
from cli.local.console import Failure
from cli.local.platform import Platform
from cli.local.restore import undo_restore
from onehall.contracts.topology import SERVICES
from tests.conftest import PORT, STATE
from tests.released.release_data import restore
from tests.support.repository import ROOT
from tests.support.servers.command_line import run_command
from tests.support.servers.old_schemas import empty_database
from tests.support.servers.platforms import fresh

pytestmark = pytest.mark.slow

FIRST_RELEASE = ROOT / "tests/released/0.1"


@pytest.fixture
def blank(servers: Platform, monkeypatch: pytest.MonkeyPatch) -> Iterator[Platform]:
    """A state folder with the keys and files of the first release. It shares the broker, which is slow to start."""
    monkeypatch.setenv("AMQP_URI", servers.environment["AMQP_URI"])
    for service in SERVICES:
        monkeypatch.delenv(f"ONEHALL_{service.upper()}_DATABASE_URL", raising=False)
    worker = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
    with fresh(STATE / f"test-local-upgrade-{worker}", PORT + 100 + 4 * worker) as platform:
        platform.state.create()
        platform.state.write_private(platform.state.secrets, (FIRST_RELEASE / "keys.json").read_text())
        shutil.copytree(FIRST_RELEASE / "files", platform.state.files)
        yield platform


def start_with_old_data(platform: Platform) -> None:
    platform.up_servers()
    for service in SERVICES:
        restore(platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"], FIRST_RELEASE / f"{service}.sql.xz")


def read_status(platform: Platform) -> str:
    return run_command(platform.environment, "upgrade", "--status").strip()


def read_plain_forms(connection: psycopg2.extensions.connection) -> list[tuple[str, object]]:
    with closing(connection), connection.cursor() as cursor:
        cursor.execute("SELECT number, form FROM cases WHERE form IS NOT NULL ORDER BY number")
        return cursor.fetchall()


def read_files(platform: Platform) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in platform.state.files.glob("*/*")}


def interrupt_after_migrations(line: str) -> None:
    if line == "cases: migrated":
        raise KeyboardInterrupt


def test_an_interrupted_upgrade_continues_and_the_first_copy_leads_back(blank: Platform) -> None:
    start_with_old_data(blank)
    cases = blank.environment["ONEHALL_CASES_DATABASE_URL"]
    forms = read_plain_forms(psycopg2.connect(cases))
    files = read_files(blank)
    assert forms
    assert files

    blank.print_line = interrupt_after_migrations
    with pytest.raises(KeyboardInterrupt):
        blank.migrate()
    assert read_status(blank) == "begun"
    (copy,) = blank.state.folder.glob("*-upgrade")

    lines: list[str] = []
    blank.print_line = lines.append
    blank.migrate()
    assert (read_status(blank), read_plain_forms(psycopg2.connect(cases))) == ("current", [])
    assert list(blank.state.folder.glob("*-upgrade")) == [copy]
    assert f"The databases from before the upgrade are in {copy}." in lines
    assert any(line.startswith(f"The keys are in {blank.state.secrets}.") for line in lines)

    # the upgraded platform deletes the files of a deleted draft, and `onehall key reseal` replaces all of them
    for path in files:
        path.unlink()

    blank.down()
    undo_restore(blank, copy.name)
    assert read_files(blank) == files
    with serve_databases(blank.state, blank.secret["database"]) as connect:
        assert read_plain_forms(connect("cases")) == forms


@pytest.mark.long
def test_with_a_wrong_key_nothing_is_stopped_or_copied(blank: Platform) -> None:
    start_with_old_data(blank)
    secrets = blank.secret
    blank.state.write_private(blank.state.secrets, json.dumps(secrets | {"cases-key": secrets["files-key"]}))
    server = blank.pids("database")
    with pytest.raises(Failure, match="the upgrade is refused"):
        blank.up()
    assert (read_status(blank), blank.pids("database")) == ("due", server)
    assert list(blank.state.folder.glob("*-upgrade")) == []


@pytest.mark.long
def test_a_database_on_the_users_own_server_is_upgraded_only_by_hand(blank: Platform, servers: Platform) -> None:
    with empty_database(servers) as url:
        settings = os.environ | {"ONEHALL_NOTIFY_DATABASE_URL": url}
        platform = Platform(blank.state.folder, blank.ports["gateway"], settings=settings)
        start_with_old_data(platform)
        with pytest.raises(Failure, match="back them up with their own tools"):
            platform.up()
        assert read_status(platform) == "due"
        run_command(platform.environment, "upgrade")
        assert read_status(platform) == "current"
