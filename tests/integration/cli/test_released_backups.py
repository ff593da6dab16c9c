"""A drill and a restore run before the migrations, so their queries must fit the schema of every release."""

from __future__ import annotations

import io
import shutil
from contextlib import ExitStack
from pathlib import Path

import psycopg2
import pytest

from chassis.util import clock
from cli.commands.backups import decryption, queries
from cli.commands.backups.after_restore import AfterRestore
from cli.commands.backups.file_restore import FileRestore
from cli.commands.backups.sources import Folder
from cli.commands.backups.verification import Verification
from cli.common.number_series import HighWaterMarks
from cli.local.key_backup import read_keys
from cli.local.platform import Platform
from onehall.contracts.topology import SERVICES
from tests.released.release_data import restore
from tests.support.repository import ROOT
from tests.support.servers.old_schemas import empty_database

pytestmark = pytest.mark.long


@pytest.mark.parametrize(
    ("release", "cases", "forms", "files"), [("0.1", 6, 0, 1), ("0.4", 10, 0, 4), ("0.8", 16, 16, 15)]
)
def test_the_steps_fit_an_older_schema(
    servers: Platform, tmp_path: Path, release: str, cases: int, forms: int, files: int
) -> None:
    stored = ROOT / "tests/released" / release
    store = shutil.copytree(stored / "files", tmp_path / "files")
    keys = read_keys((stored / "keys.json").read_text())
    urls = {}
    facts = io.StringIO()

    def connect(service: str) -> psycopg2.extensions.connection:
        return psycopg2.connect(urls[service])

    with ExitStack() as stack:
        for service in SERVICES:
            urls[service] = stack.enter_context(empty_database(servers))
            restore(urls[service], stored / f"{service}.sql.xz")
        decryption.decrypt_forms(queries.read_lines(connect, queries.DRILL), keys, facts)
        FileRestore(store, tmp_path / "aside").set_aside_unnamed(connect)
        marks = AfterRestore(connect, print).run(store, clock.now(), 500, [])
    decryption.decrypt_files(Folder(store), keys, facts)
    found = Verification(print, has_list=False, is_store_elsewhere=False)
    found.read(sorted(facts.getvalue().splitlines()))
    assert (found.is_damaged, found.cases, found.forms, found.files) == (False, cases, forms, files)
    assert HighWaterMarks.from_json(marks).cases >= cases + 500
