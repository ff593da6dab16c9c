"""Helpers for the modules that fetch parts of the offline bundle: for which machines it is, and how commands are
run."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

MACHINES = {"amd64": "x86_64", "arm64": "aarch64", "loong64": "loongarch64"}
"""The names that Linux gives to processor architectures, by those of Debian and Docker."""

GLIBC = 36
"""The second number of the version of the C library in the oldest Debian, 2.36. A package says which one it needs."""

_LAST_LINES = 3


class NotFetched(Exception):
    """Something cannot be fetched. The argument says what and why."""


@dataclass(frozen=True, slots=True)
class Bundle:
    """A folder that is being written, the processor architecture of the machines that it is for, and the checkout from
    which it is made."""

    folder: Path
    architecture: str
    checkout: Path

    @property
    def python_version(self) -> str:
        return (self.checkout / ".python-version").read_text().strip()


def run(*command: str | Path, extra_environment: Mapping[str, str] | None = None, folder: Path | None = None) -> str:
    """Run a command and return its output. If it fails, raise `NotFetched` with the last lines that it has printed."""
    words = list(map(str, command))
    try:
        done = subprocess.run(
            words,
            cwd=folder,
            env=os.environ | (extra_environment or {}),
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
    except FileNotFoundError:
        raise NotFetched(f"this machine has no program {words[0]}") from None
    if done.returncode:
        lines = [line for line in (done.stderr or done.stdout).splitlines() if line.strip()]
        raise NotFetched(" ".join(lines[-_LAST_LINES:]) or f"{words[0]} ended with {done.returncode}")
    return done.stdout
