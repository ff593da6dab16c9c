"""A gateway whose Platform page polls statuses that a test makes up, at times that the test sets."""

from __future__ import annotations

import re
from copy import deepcopy
from datetime import UTC, datetime, timedelta
from typing import Any

from chassis.diagnostics import process_status
from chassis.diagnostics.process_status import ProcessStatus
from gateway.pages.platform.monitoring.poller import Poller
from onehall.contracts import topology
from tests.support.gateway.staff_admin import PAGE, at


class WatchedPlatform:
    """At first every process responds, and nothing waits. `statuses` has None for a replica that does not respond."""

    def __init__(self, role: str | None = "operator", prometheus_url: str | None = None) -> None:
        self.rpc, self.gateway = at(role)
        self.now = datetime.now(UTC).replace(microsecond=0)
        self.polls = 0
        self.statuses: dict[str, Any] = {
            process.name: self.healthy(process.name) for process in process_status.expected()
        }
        self.poller = Poller(self.rpc, prometheus_url, self._poll, lambda: self.now)
        self.gateway.replace_state(poller=self.poller)

    def healthy(self, process: str) -> dict[str, Any]:
        works = {"fault": None, "since": self.now.isoformat(), "at": self.now.isoformat()}
        status: dict[str, Any] = {"process": process, "version": "0.7.0", "commit": "abc", "counters": {}}
        status |= {"running_since": self.now.isoformat(), "parts": {"broker": works}}
        if process != "gateway":
            status["parts"]["database"] = works
        if process.startswith("relay-"):
            source = process.removeprefix("relay-")
            queues = (*topology.service_queues(source), *topology.queues_from_outside(source))
            status |= {"unsent": 0, "queues": [empty_queue(queue.name) for queue in queues]}
        return status | {"sender-notify": {"messages": 0}, "webhooks-cases": {"webhooks": []}}.get(process, {})

    def fail(self, process: str, dependency: str, fault: str) -> None:
        self.statuses[process]["parts"][dependency] = {
            "fault": fault,
            "since": self.now.isoformat(),
            "at": self.now.isoformat(),
        }

    def queue(self, name: str) -> dict[str, Any]:
        """Return the entry of a queue for the events of `cases`. It is added if the relay has none."""
        queues: list[dict[str, Any]] = self.statuses["relay-cases"]["queues"]
        if all(queue["queue"] != name for queue in queues):
            queues.append(empty_queue(name))
        return next(queue for queue in queues if queue["queue"] == name)

    def look(self, after: float = 2, language: str = "en") -> Shown:
        """Open the page, this many seconds after the last time."""
        self.now += timedelta(seconds=after)
        return Shown(self.gateway.get(f"/operator/platform?lang={language}", headers=PAGE).raise_for_status().text)

    def _poll(self) -> list[ProcessStatus]:
        self.polls += 1
        measured = {name: status and self._measure(status) for name, status in self.statuses.items()}
        return [ProcessStatus(name, status, (self.now, self.now)) for name, status in measured.items()]

    def _measure(self, status: dict[str, Any]) -> dict[str, Any]:
        entries = [entry for entry in ("unsent", "queues", "messages", "webhooks") if entry in status]
        times = dict.fromkeys(["now", *(f"{entry}_at" for entry in entries)], self.now.isoformat())
        measured: dict[str, Any] = times | deepcopy(status)
        for queue in measured.get("queues", ()):
            queue.setdefault("at", measured["queues_at"])
        return measured


def empty_queue(name: str) -> dict[str, Any]:
    return {"queue": name, "waiting": 0, "in_hand": 0, "dead": 0, "since": None, "grown": 0, "is_webhook": False}


class Shown:
    """What the page shows."""

    def __init__(self, html: str) -> None:
        self.html = html
        self.verdict = re.findall(r'class="oh-verdict [^>]*data-health="(\w+)"', html)[0]
        self.healths = dict(re.findall(r'data-part="([^"]+)" data-health="(\w+)"', html))
        self.problems = re.findall(r'oh-problem--(?:wrong|unseen)" data-code="([^"]+)"', html)
        self.working = re.findall(r'data-works="([^"]+)"', html)
        self.text = _text(html)

    @property
    def not_well(self) -> dict[str, str]:
        return {part: health for part, health in self.healths.items() if health != "well"}

    def connection(self, name: str) -> str:
        return _text(re.findall(rf'data-connection="{name}">(.*?)</p>', self.html, re.DOTALL)[0])


def _text(html: str) -> str:
    return " ".join(re.sub(r"<[^>]+>", " ", html).split())
