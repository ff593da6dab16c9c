"""The port of the benchmarks' platforms, and their start as a step of the results table."""

from __future__ import annotations

import os

from bench.support.results_table import Result
from cli.local.platform import Platform

PORT = int(os.environ.get("ONEHALL_PORT", "8000")) + 11_000


def start_servers(platform: Platform) -> tuple[Result, ...]:
    platform.up_servers()
    platform.migrate()
    return ()


def start_all(platform: Platform) -> tuple[Result, ...]:
    platform.up()
    return ()
