"""Keeps the secrets of a local platform apart from its backups, and finds those that a backup needs."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Iterable, Iterator
from contextlib import closing
from pathlib import Path

from chassis.crypto.key_ids import SERVICES, KeyRef, describe, find_configured, find_convertible
from cli.local import database
from cli.local.console import Failure
from cli.local.environment import key_variables
from cli.local.platform import Platform

SECRETS = "secrets"
"""The folder in which older backups contain their keys."""

_STATEMENTS = Path(__file__).with_name("needed_keys.sql")


def list_needed(platform: Platform) -> set[KeyRef]:
    """Return the keys that the data needs. Those of files and ratings count only once their use is recorded."""
    running = (platform.state.read_settings() or {}) | platform.environment
    needed = {key for key in find_configured(running) if key.kind not in ("files", "rating")}
    for service in SERVICES:
        connection = database.connect(platform.ports["database"], platform.secret["database"], service)
        with closing(connection), connection.cursor() as cursor:
            cursor.execute(_STATEMENTS.read_text(encoding="utf-8"))
            for (statement,) in cursor.fetchall():
                cursor.execute(statement)
                needed.update(KeyRef(*row) for row in cursor.fetchall())
    return needed


def save(platform: Platform, keys: Path) -> Path:
    """Copy the secrets into the folder `keys`, and return their file."""
    secrets = platform.state.secrets.read_text()
    file = _file_in(keys, digest_of(secrets))
    file.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    # older backups depend on this file, and a crash could leave a rewritten one empty
    if not file.exists() or file.read_text() != secrets:
        platform.state.write_private(file, secrets)
    return file


def find(platform: Platform, backup: Path, keys: Path | None, digest: str) -> str:
    """Return the secrets of a backup. The platform's own come first, because they may have gained a key since."""
    inside = backup / SECRETS / platform.state.secrets.name
    for path in (platform.state.secrets, inside, *([_file_in(keys, digest)] if keys else [])):
        if path.exists() and digest in map(digest_of, _list_versions(path.read_text(errors="replace"))):
            return path.read_text()
    raise Failure(
        "the secrets of this backup are missing: name the folder that has {file} with --keys, or copy them to {folder}",
        file=_file_in(Path(), digest),
        folder=inside,
    )


def read_keys(secrets: str) -> dict[str, str]:
    return _read_shell_keys() | key_variables(parse(secrets))


def _read_shell_keys() -> dict[str, str]:
    """Of the shell's keys, a local platform takes only the second ones."""
    return {name: value for name, value in os.environ.items() if "_OTHER_" in name}


def require_keys(secrets: str, needed: Iterable[KeyRef]) -> None:
    held = find_convertible(read_keys(secrets)) | find_convertible(_read_shell_keys())
    lost = os.environ.get("ONEHALL_LOST_KEYS", "").split(",")
    if missing := [key for key in needed if key not in held and key.id not in lost]:
        raise Failure("this backup also needs {keys}: set it as ONEHALL_OTHER_..._KEY", keys=describe(missing))


def digest_of(secrets: str) -> str:
    return hashlib.sha256(secrets.encode()).hexdigest()


def _file_in(keys: Path, digest: str) -> Path:
    """Each version has a name of its own, so one folder serves all backups and keeps the retired keys."""
    return keys / f"secrets-{digest[:12]}.json"


def _list_versions(secrets: str) -> Iterator[str]:
    """Yield the file as it is, and as it was before each secret was appended (`load_secrets`)."""
    yield secrets
    entries = list(parse(secrets).items())
    for count in range(1, len(entries)):
        yield json.dumps(dict(entries[:count]), indent=2) + "\n"


def parse(secrets: str) -> dict[str, str]:
    try:
        return dict(json.loads(secrets))
    except ValueError:
        # a damaged file may be the reason for the restore
        return {}


def require_saved(keys: Path, digest: str) -> None:
    """A drill must not pass with the platform's own secrets alone, because a disaster takes those too."""
    file = _file_in(keys, digest)
    if not file.exists() or digest_of(file.read_text(errors="replace")) != digest:
        raise Failure("{file} is missing or damaged. On another machine, this backup needs it", file=file)
