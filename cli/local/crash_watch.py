"""Reports processes in a crash loop while `make run` uses the terminal. It prints nothing else."""

from __future__ import annotations

import time
from contextlib import suppress

from supervisor.states import ProcessStates

from cli.common.i18n import translate
from cli.local.console import Failure
from cli.local.platform import Platform

POLL_SECONDS = 2.0
"""How many seconds pass between two checks of the processes."""

DOWN = (ProcessStates.BACKOFF, ProcessStates.FATAL, ProcessStates.EXITED)


def watch(platform: Platform) -> None:
    """Print a line when a process has ended, and another one when it runs again. Return when somebody stops the
    platform from another terminal, for example with `make down`."""
    reported: set[str] = set()
    while platform.is_running():
        with suppress(Failure):  # it is just being stopped
            reported = _report_changes(platform, reported)
        time.sleep(POLL_SECONDS)
    platform.print_line(translate("another command has stopped the platform"))


def _report_changes(platform: Platform, reported: set[str]) -> set[str]:
    down = {name for name, info in platform.states().items() if info["state"] in DOWN}
    for name in sorted(down - reported):
        platform.print_line(
            translate("{name} keeps stopping; read {log}").format(name=name, log=platform.state.log / f"{name}.log")
        )
    for name in sorted(reported - down):
        platform.print_line(translate("{name} is running again").format(name=name))
    return down
