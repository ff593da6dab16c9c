"""Runs additional subprocesses on a platform that is measured.

Their output goes to a log file of the platform, so that the printed table stays readable.
"""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from cli.local.platform import Platform
from tests.support.servers.processes import running


@contextmanager
def logged(platform: Platform, arguments: list[str], **extra_environment: str) -> Iterator[subprocess.Popen[bytes]]:
    """Run `python -m <arguments>` in the platform's environment, and kill it at the end. Its output goes to
    `log/bench.log`."""
    log = platform.state.log / "bench.log"
    with log.open("ab") as file, running(arguments, platform.environment | extra_environment, log=file) as process:
        yield process
