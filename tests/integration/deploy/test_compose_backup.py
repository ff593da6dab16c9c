"""The backup and restore scripts for Docker Compose, with a real PostgreSQL and real files.

There is no Docker here: `docker_cli.py` takes its place.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from uuid import uuid4

import psycopg2.extensions
import pytest

from chassis.crypto.key_ids import key_id
from cli.common.backup_lock import open_lock
from cli.local import database
from cli.local.platform import Platform
from cli.offline import compose_images
from onehall.contracts.topology import SERVICES
from tests.support.repository import ROOT
from tests.support.servers.processes import wait_until
from tests.support.servers.restorable import PART, SMALLER_PART, fake_docker

pytestmark = pytest.mark.slow

SCRIPTS = ROOT / "deploy" / "compose"


@pytest.fixture(autouse=True)
def installation(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The scripts run among the files of an offline installation, which has less than a checkout."""
    folder = tmp_path / "installation"
    compose_images._copy_files(ROOT, folder, "")
    monkeypatch.setitem(globals(), "SCRIPTS", folder / "deploy/compose")
    return folder


@pytest.fixture
def composed(servers: Platform, tmp_path: Path) -> Iterator[dict[str, str]]:
    """The environment variables for the scripts. With them, the scripts find the stand-in for `docker`, and the test's
    own files in place of a platform's."""
    # in this folder, because PostgreSQL may run as another user, who cannot reach the test's own folder
    data = servers.state.folder / "composed"
    data.mkdir(mode=0o700)
    environment = fake_docker(tmp_path, data, servers.secret["database"])
    environment["PGPORT"] = str(servers.ports["database"])
    for service in SERVICES:
        environment[f"ONEHALL_{service.upper()}_DATABASE_PASSWORD"] = f"{service}'s new one"
    yield environment
    subprocess.run(["docker", "compose", "down"], env=environment, check=True)
    shutil.rmtree(data)


@pytest.fixture
def stub_database_copy(composed: dict[str, str], tmp_path: Path) -> None:
    """A small archive in place of PostgreSQL's copy, which takes ten seconds to make and verify."""
    (tmp_path / "pages").write_bytes(os.urandom(100_000))
    for name, command in (("pg_basebackup", f"tar cz -C {tmp_path} pages"), ("pg_verifybackup", "true")):
        stub = tmp_path / "bin" / name
        stub.write_text(f"#!/bin/sh\n{command}\n")
        stub.chmod(0o755)


def script(name: str, folder: Path, environment: dict[str, str], *options: str) -> subprocess.CompletedProcess[str]:
    command = ["sh", str(SCRIPTS / name), str(folder), *options]
    return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120, check=False)


def back_up(folder: Path, environment: dict[str, str]) -> subprocess.CompletedProcess[str]:
    return script("backup.sh", folder, environment, "--keys", str(folder.with_name("keys")))


def serial(port: int, password: str) -> int:
    with closing(database.connect(port, password, "cases")) as connection, connection.cursor() as cursor:
        cursor.execute("SELECT last_value FROM case_serial")
        return int(cursor.fetchone()[0])


@pytest.fixture
def papers(servers: Platform, tmp_path: Path) -> Iterator[list[Path]]:
    """Three files that a department has handed in with its bulletins. Their bytes are in the store."""
    ids = [str(uuid4()) for _ in range(3)]
    row = "INSERT INTO bulletin_files VALUES (%s, %s, 'a', 'b', now(), 'part', 7, 'image/png', 'c')"
    with closing(connected(servers, "notify")) as connection, connection, connection.cursor() as cursor:
        cursor.executemany(row, [(each, each) for each in ids])
    folders = [tmp_path / "files" / each for each in ids]
    for folder in folders:
        folder.mkdir()
        (folder / PART).write_text("a paper")
    yield folders
    with closing(connected(servers, "notify")) as connection, connection, connection.cursor() as cursor:
        cursor.execute("DELETE FROM bulletin_files WHERE id::text = ANY (%s)", [ids])


def connected(servers: Platform, name: str) -> psycopg2.extensions.connection:
    return database.connect(servers.ports["database"], servers.secret["database"], name)


@pytest.fixture
def own_file() -> Path:
    """A file of the city's own, which a setting names."""
    path = SCRIPTS / "own" / f"{uuid4()}.yaml"
    path.write_text("own: true")
    return path


def test_a_backup_is_restored_and_no_case_number_is_reused(servers, composed, papers, own_file, tmp_path) -> None:
    (tmp_path / "broker" / "queue").touch()
    copied = back_up(tmp_path / "copies" / "one", composed)
    assert copied.returncode == 0, copied.stderr
    assert not [each for each in papers if each.name in copied.stdout]
    shutil.rmtree(papers[0])
    own_file.unlink()
    of_a_lost_case = tmp_path / "files" / str(uuid4())
    of_a_lost_case.mkdir()
    (of_a_lost_case / PART).write_text("came after the backup")

    restored = script("restore.sh", tmp_path / "copies" / "one", composed)
    assert restored.returncode == 0, restored.stderr
    assert "is lost" in restored.stdout
    assert all((upload / PART).read_text() == "a paper" for upload in papers)
    assert not of_a_lost_case.exists()
    assert own_file.read_text() == "own: true"
    password = servers.secret["database"]
    assert serial(int(composed["PORT_AFTERWARDS"]), password) == serial(servers.ports["database"], password) + 100_000
    for service in SERVICES:
        login = {"dbname": service, "user": service, "password": f"{service}'s new one"}
        psycopg2.connect(host="127.0.0.1", port=composed["PORT_AFTERWARDS"], **login).close()
    docker_calls = (tmp_path / "asked").read_text().splitlines()
    assert docker_calls == ["compose down --remove-orphans", "compose up --wait"]
    assert not list((tmp_path / "broker").iterdir())


@pytest.mark.usefixtures("stub_database_copy")
def test_files_may_be_removed_and_replaced_during_a_backup(composed, papers, tmp_path) -> None:
    """The first pass misses two files: one is removed, and one is replaced by a smaller one."""
    removed, replaced, kept = papers
    slow = tmp_path / "bin" / "python"
    slow.write_text(
        f"""#!/bin/sh
        case "$*" in *" pack") ;; *) exec {sys.executable} "$@" ;; esac
        {sys.executable} "$@" {kept.name} || exit
        rm -r {removed}
        touch {replaced}/{SMALLER_PART}
        """
    )
    slow.chmod(0o755)
    copied = back_up(tmp_path / "copies", composed)
    assert copied.returncode == 0, copied.stderr
    listed = subprocess.run(
        ["tar", "tzif", tmp_path / "copies" / "files.tar.gz"], capture_output=True, text=True, check=True
    )
    assert f"{replaced.name}/{SMALLER_PART}" in listed.stdout
    assert copied.stdout.count(removed.name) == 1, "its row is still there, so the operator is told"
    assert replaced.name not in copied.stdout


@pytest.mark.usefixtures("stub_database_copy")
def test_restoring_a_truncated_backup_changes_nothing(composed, tmp_path) -> None:
    folder, data = tmp_path / "half", Path(composed["PGDATA"])
    assert back_up(folder, composed).returncode == 0
    (data / "PG_VERSION").write_text("what is there now")
    whole = (folder / "databases.tar.gz").read_bytes()
    (folder / "databases.tar.gz").write_bytes(whole[: len(whole) // 2])
    refused = script("restore.sh", folder, composed)
    assert (refused.returncode, "Nothing was changed" in refused.stderr) == (1, True)
    assert [path.name for path in data.iterdir()] == ["PG_VERSION"]


def test_a_missing_query_is_not_taken_for_an_empty_list_of_files(composed, installation, tmp_path) -> None:
    (installation / "cli/local/named_files.sql").unlink(missing_ok=True)
    assert script("named-files.sh", tmp_path, composed).returncode != 0


def test_a_backup_needs_a_folder_for_its_keys(composed, tmp_path) -> None:
    refused = script("backup.sh", tmp_path / "copy", composed)
    assert (refused.returncode, "add --keys KEYS" in refused.stderr) == (2, True)
    assert not (tmp_path / "copy").exists()


@pytest.mark.long
def test_an_older_backup_that_contains_its_keys_is_restored(composed, tmp_path) -> None:
    folder = tmp_path / "older"
    assert back_up(folder, composed).returncode == 0
    (folder / "secrets").mkdir()
    (folder / "secrets" / "env").write_text("ONEHALL_CASES_KEY=\n")
    (folder / "checksums").write_text(script("checksums.sh", folder, composed).stdout)
    restored = script("restore.sh", folder, composed)
    assert restored.returncode == 0, restored.stderr
    assert (tmp_path / "is-restored").exists()


@pytest.mark.parametrize("arguments", [["."], ["--undo", "before-restore-1"], ["--delete-previous"]])
def test_a_second_checkout_cannot_replace_the_data_of_the_first(composed, tmp_path, arguments) -> None:
    running = composed | {"CONTAINERS_LEFT": "0123abcd", "STARTED_IN": str(tmp_path)}
    refused = script("restore.sh", arguments[0], running, *arguments[1:])
    assert (refused.returncode, f"was started in {tmp_path}." in refused.stderr) == (1, True)
    assert not (tmp_path / "asked").exists(), "nothing was stopped"


def test_a_failed_backup_leaves_nothing_that_could_be_restored(composed, tmp_path) -> None:
    failed = back_up(tmp_path / "copy-1", composed | {"PGPASSWORD": "another"})
    assert failed.returncode == 1
    assert "were not copied" in failed.stderr
    assert not (tmp_path / "copy-1").exists()
    refused = script("restore.sh", tmp_path / "files", composed)
    assert "is no backup" in refused.stderr
    assert not (tmp_path / "asked").exists(), "nothing was stopped"


@pytest.mark.usefixtures("stub_database_copy")
def test_a_backup_names_its_keys_and_a_restore_checks_them_first(servers, composed, installation, tmp_path) -> None:
    folder, keys = tmp_path / "backup", tmp_path / "keys"
    of_forms, of_files = "sm4:+/-_" + "A" * 39 + "=", "E" * 43
    (installation / ".env").write_text(f"ONEHALL_CASES_KEY={of_forms}\nONEHALL_FILES_KEY={of_files}\n")
    given = composed | {"ONEHALL_CASES_KEY": of_forms, "ONEHALL_FILES_KEY": of_files}
    assert "inside the backup" in script("backup.sh", folder, given, "--keys", str(folder / "keys")).stderr

    def change_rating(statement: str, *values: str) -> None:
        with closing(connected(servers, "rating")) as rating, rating, rating.cursor() as cursor:
            cursor.execute(statement, values)

    change_rating("INSERT INTO encryption_keys VALUES ('rating', %s, now())", key_id(of_forms))
    url = servers.environment["ONEHALL_CASES_DATABASE_URL"]
    with closing(connected(servers, "cases")) as connection, connection.cursor() as cursor:
        connection.autocommit = True
        cursor.execute("INSERT INTO encryption_keys VALUES ('files', %s, now())", [key_id(of_files)])
        with ThreadPoolExecutor(1) as pool, open_lock(url) as lock, lock.held():
            copying = pool.submit(script, "backup.sh", folder, given, "--keys", str(keys))
            waiting = "SELECT FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"
            wait_until("it waits for the re-encryption", lambda: cursor.execute(waiting) or cursor.rowcount)
            assert not list(folder.iterdir())
        cursor.execute("DELETE FROM encryption_keys")
    change_rating("DELETE FROM encryption_keys")
    assert copying.result().returncode == 0, copying.result().stderr
    (saved,) = keys.iterdir()
    assert (saved.read_text(), saved.stat().st_mode & 0o77) == ((installation / ".env").read_text(), 0)
    assert not (folder / "secrets").exists()
    assert (folder / "key-ids").read_text().split() == [
        f"cases|{key_id(of_forms)}",
        f"files|{key_id(of_files)}",
        f"rating|{key_id(of_forms)}",
    ]
    refused = script("restore.sh", folder, given | {"ONEHALL_CASES_KEY": "I" * 43})
    assert f"needs: cases|{key_id(of_forms)} rating|{key_id(of_forms)}." in refused.stderr

    # the ratings of an older backup need no key of their own
    refused = script("restore.sh", folder, given | {"ONEHALL_FILES_KEY": "I" * 43, "ONEHALL_RATING_KEY": "M" * 43})
    assert f"needs: files|{key_id(of_files)}. Nothing was changed. Take them from {saved.name}" in refused.stderr
    assert not (tmp_path / "asked").exists(), "nothing was stopped"


@pytest.mark.usefixtures("stub_database_copy")
def test_a_backup_that_cannot_copy_your_own_files_leaves_no_folder(composed, tmp_path) -> None:
    (SCRIPTS / "own").rmdir()
    failed = back_up(tmp_path / "backup", composed)
    assert failed.returncode == 1
    assert not (tmp_path / "backup").exists()
    assert "deploy/compose/own was not copied" in failed.stderr


@pytest.mark.parametrize(("containers_left", "goes_on"), [("", True), ("0123abcd", False)])
@pytest.mark.long
def test_a_restore_needs_the_containers_removed_but_not_their_networks(
    composed, tmp_path, containers_left, goes_on
) -> None:
    assert back_up(tmp_path / "copy-one", composed).returncode == 0
    restored = script("restore.sh", tmp_path / "copy-one", composed | {"CONTAINERS_LEFT": containers_left})
    assert (restored.returncode == 0) == goes_on, restored.stderr
    assert (tmp_path / "is-restored").exists() == goes_on
