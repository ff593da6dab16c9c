"""Writes the file from which `onehall size` computes, with the costs that were measured on this machine."""

from __future__ import annotations

import os
import platform
from collections.abc import Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import yaml

_HEAD = "# What the acts of people cost, for `onehall size`. `make bench ARGS=size` writes such a file.\n"
_SECTIONS = {
    "milliseconds": "processor time",
    "stored": "bytes in the databases, with their indexes. Most of those of a sign-in are deleted within a month",
    "logged": "bytes of log lines",
    "megabytes": "memory of one process after this work",
    "restored": "seconds to restore a platform with so many cases: its databases, its files, and the start",
}


def write(path: Path, costs: Mapping[str, Any]) -> None:
    """Write the measured costs, with the day and the machine."""
    head = {"measured": f"{datetime.now(UTC):%Y-%m-%d}", "machine": _machine()}
    parts = [f"\n# {comment}\n{_yaml({name: costs[name]})}" for name, comment in _SECTIONS.items()]
    path.write_text("".join((_HEAD, _yaml(head), *parts)))


def _yaml(content: Mapping[str, Any]) -> str:
    return yaml.safe_dump(dict(content), sort_keys=False, allow_unicode=True, width=120)


def _machine() -> str:
    cores = len(os.sched_getaffinity(0))
    system = platform.freedesktop_os_release().get("PRETTY_NAME", platform.system())
    return f"{cores} cores of {_processor()}, {system}, Python {platform.python_version()}, one process of each kind"


def _processor() -> str:
    lines = Path("/proc/cpuinfo").read_text().splitlines()
    return next((line.partition(": ")[2] for line in lines if line.startswith("model name")), platform.machine())
