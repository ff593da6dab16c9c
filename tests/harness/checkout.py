"""What git knows about the tree under test. A source archive has no history, and its tests must run all the same."""

from __future__ import annotations

import subprocess
from pathlib import Path

RECENT_COMMITS = 20
"""A fresh clone of `main` has no branch to compare with, so its last commits stand for the change."""


def get_commit(root: Path) -> str | None:
    return _git(root, "rev-parse", "HEAD")


def get_clean_commit(root: Path) -> str | None:
    """Return the commit, unless a file differs from it or is untracked."""
    if _git(root, "status", "--porcelain", "--untracked-files=normal") != "":
        return None
    return get_commit(root)


def list_changed_files(root: Path) -> set[str]:
    """Return the files that are new or edited in the working tree, or in a recent commit."""
    outputs = [
        _git(root, "diff", "--name-only", "HEAD"),
        _git(root, "ls-files", "--others", "--exclude-standard"),
        # The first commit of a shallow clone has no parent, and seems to add every file.
        _git(root, "log", f"-{RECENT_COMMITS}", "--min-parents=1", "--name-only", "--diff-filter=AM", "--format="),
    ]
    return set("\n".join(filter(None, outputs)).splitlines())


def _git(root: Path, *arguments: str) -> str | None:
    # An archive may have been unpacked inside another repository.
    if not (root / ".git").exists():
        return None
    command = ["git", "--no-optional-locks", *arguments]
    try:
        return subprocess.run(command, cwd=root, capture_output=True, text=True, check=True).stdout.strip()
    except FileNotFoundError, subprocess.CalledProcessError:
        return None
