"""Polls the platform for the Platform page. All open pages share each poll, and nothing runs while none is open.

The gateway faces the internet, so it has no credentials for databases, the broker's management or the cluster. It polls
only `/statusz` of every replica, the RPC `list_findings` of each service, and Prometheus.
"""

from __future__ import annotations

import asyncio
import contextvars
import math
from collections.abc import Awaitable, Callable
from dataclasses import replace
from datetime import datetime
from functools import partial
from typing import Final

from chassis.diagnostics import process_status, status_checks
from chassis.diagnostics.backlogs import Backlogs
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.process_status import ProcessesNotFound, ProcessStatus
from chassis.domain.responses.records import RecordRegister
from chassis.util import clock
from gateway.pages.platform.monitoring import prometheus, service_findings
from gateway.pages.platform.monitoring.prometheus import Reading
from gateway.pages.platform.monitoring.service_findings import ServiceFindings
from gateway.pages.platform.monitoring.snapshot import Snapshot, SnapshotBuilder
from gateway.rpc.calls import Calls
from onehall.contracts.actors import Actor

STATUS_SECONDS: Final = 2.0
PROMETHEUS_SECONDS: Final = 15.0
REGISTERS_SECONDS: Final = 15.0
SERVICES_SECONDS: Final = 60.0
"""The services' checks read tables, so they are asked seldom."""

SERVICES_MIN_SECONDS: Final = 10.0
"""When a fault begins or ends, the services are asked again, but not more often than this."""

SERVICES_RETRY_SECONDS: Final = 20.0
"""When the services are asked again if a check could not be made."""

GRACE_SECONDS: Final = 20.0
"""How long an old value is still shown while the next one is loaded."""

FIRST_WAIT_SECONDS: Final = 1.0
"""How long a page waits for the services and Prometheus if it has nothing from them. They may be what has failed."""


class _Source[Value]:
    """A value that is loaded again when it is due, by one task at a time (single flight)."""

    def __init__(self, interval: float, now: Callable[[], datetime]) -> None:
        self._interval = interval
        self._now = now
        self._value: Value | None = None
        self._loaded_at: datetime | None = None
        self._task: asyncio.Task[Value] | None = None

    @property
    def age(self) -> float:
        if self._loaded_at is None:
            return math.inf
        # a clock that is set back must not freeze the page
        return abs((self._now() - self._loaded_at).total_seconds())

    def reload(self, load: Callable[[], Awaitable[Value]]) -> asyncio.Task[Value]:
        if self._task is None or self._task.done():
            # the task serves all pages, so it must not inherit the ids and the trace of one request
            self._task = asyncio.create_task(self._load(load), context=contextvars.Context())
        return self._task

    async def _load(self, load: Callable[[], Awaitable[Value]]) -> Value:
        self._value = await load()
        self._loaded_at = self._now()
        return self._value

    async def get(self, load: Callable[[], Awaitable[Value]]) -> Value:
        if self._value is not None and self.age < self._interval:
            return self._value
        # a page that closes must not cancel what others wait for
        return await asyncio.shield(self.reload(load))

    async def get_at_once(self, load: Callable[[], Awaitable[Value]]) -> Value | None:
        """Return the last value without waiting long for the next one. Return None if there is no recent one."""
        if self.age >= self._interval:
            task = self.reload(load)
            if self._is_outdated:
                await asyncio.wait([task], timeout=FIRST_WAIT_SECONDS)
        return None if self._is_outdated else self._value

    @property
    def _is_outdated(self) -> bool:
        return self.age > self._interval + GRACE_SECONDS


class Poller:
    def __init__(
        self,
        rpc: Calls,
        prometheus_url: str | None,
        poll_processes: Callable[[], list[ProcessStatus]] = process_status.poll_all,
        now: Callable[[], datetime] = clock.now,
    ) -> None:
        self._rpc = rpc
        self._now = now
        self._poll_processes = poll_processes
        self._prometheus_url = prometheus_url
        self._snapshots = _Source[Snapshot](STATUS_SECONDS, now)
        self._statuses = _Source[list[ProcessStatus]](STATUS_SECONDS, now)
        self._readings = _Source[Reading](PROMETHEUS_SECONDS, now)
        self._services = _Source[ServiceFindings](SERVICES_SECONDS, now)
        self._registers = _Source[list[RecordRegister]](REGISTERS_SECONDS, now)
        self._builder = SnapshotBuilder(has_prometheus=prometheus_url is not None)
        self._faults_when_asked = 0

    async def get(self, operator: Actor) -> Snapshot:
        """Return the current snapshot. If the services must be asked for it, that is done in this operator's name."""
        return await self._snapshots.get(partial(self._take_snapshot, operator))

    async def get_statuses(self) -> list[ProcessStatus]:
        return await self._statuses.get(self._poll_statuses)

    async def wait_until_due(self) -> None:
        await asyncio.sleep(max(STATUS_SECONDS - self._snapshots.age, 0.1))

    async def _take_snapshot(self, operator: Actor) -> Snapshot:
        ask_services = partial(service_findings.read, self._rpc.by(operator))
        ask_registers = partial(service_findings.read_registers, self._rpc.by(operator))
        of_services, registers, reading = await asyncio.gather(
            self._services.get_at_once(ask_services),
            self._registers.get_at_once(ask_registers),
            self._read_prometheus(),
        )
        statuses = await self._statuses.reload(self._poll_statuses)
        # on a local platform, one of the checks opens a connection
        findings = await asyncio.to_thread(_check, statuses, of_services)
        faults = sum(finding.state in (State.WRONG, State.UNSEEN) for finding in findings)
        if self._should_ask_again(faults, of_services):
            self._faults_when_asked = faults
            self._services.reload(ask_services)
        if of_services:
            findings += [finding for finding in of_services.findings if not _is_overtaken(finding, statuses)]
        else:
            findings.append(Finding(State.UNSEEN, "services-unseen"))
        return replace(self._builder.build(self._now(), statuses, findings, reading), registers=tuple(registers or ()))

    def _should_ask_again(self, faults: int, of_services: ServiceFindings | None) -> bool:
        if faults != self._faults_when_asked:
            return self._services.age >= SERVICES_MIN_SECONDS
        has_gaps = of_services is not None and any(finding.state == State.UNSEEN for finding in of_services.findings)
        return has_gaps and self._services.age >= SERVICES_RETRY_SECONDS

    async def _read_prometheus(self) -> Reading | None:
        if self._prometheus_url is None:
            return None
        return await self._readings.get_at_once(partial(prometheus.read, self._prometheus_url))

    async def _poll_statuses(self) -> list[ProcessStatus]:
        try:
            return await asyncio.to_thread(self._poll_processes)
        except ProcessesNotFound:
            return []


def _is_overtaken(finding: Finding, statuses: list[ProcessStatus]) -> bool:
    """Whether a relay has emptied the outbox that its service reported as late, up to a minute ago."""
    if finding.code != "outbox-late":
        return False
    outbox = Backlogs(statuses).waiting.get(f"relay-{finding.values['service']}")
    return outbox is not None and outbox.waiting == 0


def _check(statuses: list[ProcessStatus], of_services: ServiceFindings | None) -> list[Finding]:
    if not any(status.status for status in statuses):
        # this gateway runs and has not even reached itself, so the fault is in the way to the processes
        return [Finding(State.UNSEEN, "statuses-unreachable")]
    return status_checks.find(statuses, of_services.logins_added_at if of_services else None)
