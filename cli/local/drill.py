"""Tries the backup of a local platform in a temporary folder. Only a database server is started."""

from __future__ import annotations

import tempfile
import time
from pathlib import Path

from cli.commands.backups import queries
from cli.local import key_backup
from cli.local.backup_reader import BackupReader
from cli.local.platform import Platform
from cli.local.state import State


def run_drill(platform: Platform, folder: Path, keys: Path | None) -> None:
    from cli.commands.backups import decryption  # `onehall up` does not wait for its libraries

    begun = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="onehall-drill-") as name:
        scratch = State(Path(name))
        # as root, PostgreSQL runs as another user, who must reach its folder
        scratch.folder.chmod(0o711)
        backup = BackupReader(platform, folder, keys)
        if keys and not (folder / key_backup.SECRETS).exists():
            key_backup.require_saved(keys, backup.secrets_digest)
        variables = key_backup.read_keys(backup.secrets)
        facts = scratch.folder / "inventory"
        facts.touch(mode=0o600)
        with facts.open("w") as output:
            with backup.open_databases(scratch) as connect:
                decryption.decrypt_forms(queries.read_lines(connect, decryption.QUERY), variables, output)
            decryption.decrypt_files(backup.files, variables, output)
        verification = backup.verify(facts)
    verification.finish_drill(time.monotonic() - begun)
