"""Clock skew: a host whose clock can be wrong. Only the processes of this host see it; the machine's own clock stays as
it is."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from datetime import timedelta
from functools import partial
from pathlib import Path

import httpx2

from cli.local import health_check
from cli.local.platform import Platform
from onehall.contracts import topology
from tests.chaos.support.faults import programs_of, stopped
from tests.support.servers.debian_servers import free_port, require_installed
from tests.support.servers.processes import running, wait_until

ALONE = ("gateway", "relay-cases", "sender-notify")
"""These processes run on this host only. Of the services it has one more replica each."""


class Host:
    """`clock` is the file that says how far this host's clock is ahead."""

    def __init__(self, clock: Path) -> None:
        self._clock = clock
        self._ports: dict[str, int] = {}
        self.set_ahead(timedelta())

    def set_ahead(self, ahead: timedelta) -> None:
        # written elsewhere first, because an empty file would be no time
        new = self._clock.with_suffix(".new")
        new.write_text(f"{ahead.total_seconds():+.0f}s\n")
        new.replace(self._clock)

    def ahead_of_database(self, service: str) -> timedelta:
        """Return how far a service on this host finds its clock ahead."""
        status = httpx2.get(f"http://127.0.0.1:{self._ports[service]}/statusz").raise_for_status().json()
        return timedelta(seconds=status["clock_ahead"])

    @contextmanager
    def run(self, platform: Platform) -> Iterator[None]:
        """Run the processes of this host until the block ends. It begins when all of them can work."""
        library = find_library()
        clock = {
            "LD_PRELOAD": str(library),
            "FAKETIME_TIMESTAMP_FILE": str(self._clock),
            "FAKETIME_NO_CACHE": "1",
            "FAKETIME_DONT_FAKE_MONOTONIC": "1",
        }
        with ExitStack() as stack:
            for name in (*topology.SERVICES, *ALONE):
                program = programs_of(platform, name)[0]
                is_alone = name in ALONE
                if is_alone:
                    stack.enter_context(stopped(platform, name))
                port = self._ports[name] = program.port if is_alone else free_port()
                own = {**program.environment, **clock, "ONEHALL_HTTP_PORT": str(port)}
                stack.enter_context(running(list(program.command[2:]), own))
            for name, port in self._ports.items():
                ready = programs_of(platform, name)[0].ready or "/healthz"
                wait_until(f"{name} can work", partial(health_check.is_ok, port, ready))
            yield


def find_library() -> Path:
    """Return the library that gives a process another clock. Skip the test if it is missing."""
    found = sorted(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))
    require_installed("libfaketime", found[0] if found else Path("/usr/lib/faketime/libfaketimeMT.so.1"))
    return found[0]
