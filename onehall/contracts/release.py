"""The version and the commit that this process runs. Operators have to know both, because the version changes only with
a release."""

from __future__ import annotations

import json
import os
from functools import cache
from importlib.metadata import PackageNotFoundError, distribution
from pathlib import Path

VERSION = "2.0.0"
"""The only source of the version. Both Python packages read it when they are built."""

UNKNOWN = "unknown"
COMMIT = "ONEHALL_COMMIT"
"""The name of the environment variable with the commit. It overrides what the package has recorded."""

_LENGTH = 12
_FOLDER = Path(__file__).resolve().parents[2]
_RECORD = "onehall/contracts/built_from.txt"
"""Exists only in a wheel or a source distribution, which have no repository to read the commit from."""


@cache
def commit() -> str:
    """Return the first characters of the commit that this process runs, or `UNKNOWN`."""
    return (os.environ.get(COMMIT) or _of_source() or _of_package() or UNKNOWN)[:_LENGTH]


def describe() -> str:
    """Return version and commit as `--version` prints them."""
    return f"{VERSION} (commit {commit()})"


def record_commit(folder: Path) -> None:
    """Record the commit of this code in `folder`, into which a build has copied the package `onehall`."""
    (folder / _RECORD).write_text(f"{_of_source()}\n")


def _of_source() -> str:
    record = _FOLDER / _RECORD
    return record.read_text().strip() if record.exists() else _of_checkout(_FOLDER / ".git")


def _of_checkout(folder: Path) -> str:
    """Return the commit of the checkout in which this code is. We read the files, because Git may be missing or may
    refuse a folder of somebody else."""
    try:
        if folder.is_file():
            # in a worktree or a submodule, `.git` names the real folder
            folder = folder.parent / folder.read_text().removeprefix("gitdir: ").strip()
        head = (folder / "HEAD").read_text().strip()
        if not head.startswith("ref: "):
            return head
        if (folder / "commondir").exists():
            # worktrees share their branches
            folder /= (folder / "commondir").read_text().strip()
        name = head.removeprefix("ref: ")
        if (folder / name).exists():
            return (folder / name).read_text().strip()
        packed = (line.split() for line in (folder / "packed-refs").read_text().splitlines())
        return next((words[0] for words in packed if words[1:] == [name]), "")
    except OSError:
        return ""


def _of_package() -> str:
    """Return the commit from which pip has installed this package, if it came from a repository (PEP 610)."""
    try:
        direct_url = json.loads(distribution("onehall").read_text("direct_url.json") or "{}")
    except PackageNotFoundError, ValueError:
        return ""
    return str(direct_url.get("vcs_info", {}).get("commit_id", ""))
