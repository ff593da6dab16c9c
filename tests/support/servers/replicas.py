"""Adds a replica to a running platform. Most tests do without, because even an idle process costs CPU time."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from cli.local import health_check
from cli.local.platform import Platform
from cli.local.state import replica_name
from tests.support.servers.processes import SLOW, running, wait_until


@contextmanager
def second_replica(platform: Platform, service: str) -> Iterator[None]:
    """The replica is among `platform.programs`. Supervisor does not know it, so `platform.stop` cannot stop it."""
    (first,) = [program for program in platform.programs if program.process == service]
    port = first.port + 1
    environment = {**first.environment, "ONEHALL_HTTP_PORT": str(port)}
    second = replace(first, name=replica_name(service, 1), port=port, environment=environment)
    with (
        platform.log_of(second).open("ab") as log,
        running([f"services.{service}"], environment, log, log) as process,
    ):
        wait_until(f"{second.name} is ready", lambda: platform.is_ready(second))
        wait_until(f"{second.name} has reached the broker", lambda: not health_check.misses_broker(port))
        platform._declared.append(second)
        try:
            yield
        finally:
            platform._declared.remove(second)
            process.terminate()
            process.wait(SLOW)
