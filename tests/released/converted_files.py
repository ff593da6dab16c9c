"""Encrypts the files of an upgraded platform as its operator does, and compares them."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from tempfile import NamedTemporaryFile

from cli.local import file_backup
from cli.local.platform import Platform
from gateway.files.encryption import FileKeys
from gateway.files.store import FileStore
from gateway.official_seals.documents import UNSEALED_PART
from tests.support.checks.ledger import Ledger
from tests.support.servers.command_line import run_command


def require_files_converted(platform: Platform) -> None:
    """Check that every file reads back the same, and that only the public ones are still plain."""
    environment, ledger = platform.environment, Ledger(platform, {})
    store = FileStore(environment["ONEHALL_FILES_URL"], keys=FileKeys(environment["ONEHALL_FILES_KEY"]))
    plain = [each for each in store.list_objects() if each.key_id is None]
    before = {each: (platform.state.files / each.name).read_bytes() for each in plain}
    with NamedTemporaryFile("w") as copy:
        json.dump(platform.secret, copy)
        copy.flush()
        run_command(environment, "key", "verify", copy.name)
    # a process of its own has the platform's short intervals
    subprocess.run([sys.executable, "-m", "cli", "key", "reseal"], env=os.environ | environment, check=True)

    # the platform goes on removing refused uploads, and documents whose seal has arrived
    kept = file_backup._whole(platform.ports["database"], platform.secret["database"])
    compared = [each for each in before if each.file_id in kept and each.part != UNSEALED_PART]
    assert compared
    assert [each for each in compared if store.read(each.file_id, each.part) != before[each]] == []
    public = {file for (file,) in ledger.query("cases", "SELECT coalesce(copy_of, id)::text FROM blank_forms")}
    public |= {file for (file,) in ledger.query("notify", "SELECT id::text FROM bulletin_files")}
    assert all((each.key_id is None) == (each.file_id in public) for each in store.list_objects())
