"""Copies the folder that `pg_basebackup` has written, as it was written.

On its way through other storage, it may have lost its empty folders, which a bucket does not keep, and gained files
such as `.DS_Store`. PostgreSQL does not start without the former, and `pg_verifybackup` refuses the latter.
"""

from __future__ import annotations

import json
import os
import re
import shutil
from pathlib import Path
from typing import Final

from cli.local.console import Failure

_MANIFEST: Final = "backup_manifest"
_WAL: Final = re.compile(r"pg_wal/[0-9A-F]{24}|pg_wal/[0-9A-F]{8}\.history")
"""The manifest does not list these."""
_FOLDERS: Final = (
    "pg_commit_ts",
    "pg_dynshmem",
    "pg_logical/mappings",
    "pg_logical/snapshots",
    "pg_multixact/members",
    "pg_multixact/offsets",
    "pg_notify",
    "pg_replslot",
    "pg_serial",
    "pg_snapshots",
    "pg_stat",
    "pg_stat_tmp",
    "pg_subtrans",
    "pg_tblspc",
    "pg_twophase",
    "pg_wal/archive_status",
    "pg_wal/summaries",
)
"""The folders of `initdb` that can be empty in a backup. The manifest lists only files."""


def copy(source: Path, target: Path) -> None:
    """Copy the files that belong to the backup. `pg_verifybackup` says whether they are all there and unchanged."""
    listed = _read_manifest(source)
    for name in _FOLDERS:
        (target / name).mkdir(parents=True)
    for folder, _, names in os.walk(source, onerror=_raise):
        for name in names:
            path = Path(folder, name).relative_to(source)
            if str(path) in listed or _WAL.fullmatch(str(path)):
                (target / path).parent.mkdir(parents=True, exist_ok=True)
                shutil.copyfile(source / path, target / path)


def _read_manifest(source: Path) -> set[str]:
    paths = {_MANIFEST}
    try:
        for file in json.loads((source / _MANIFEST).read_bytes())["Files"]:
            paths.add(file.get("Path") or os.fsdecode(bytes.fromhex(file["Encoded-Path"])))
    except FileNotFoundError, ValueError, KeyError, TypeError:
        raise Failure(
            "{folder} is not a complete backup: {file} is missing or damaged", folder=source.parent, file=_MANIFEST
        ) from None
    return paths


def _raise(error: OSError) -> None:
    raise error
