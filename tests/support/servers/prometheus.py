"""Runs Debian's Prometheus with our rules, and queries it."""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import httpx2
import yaml

from cli.local import health_check, monitoring
from tests.support.servers.debian_servers import free_port, require_command, running
from tests.support.servers.processes import SLOW

Targets = Iterable[tuple[str, int]]
"""The name of the process and the port of each replica."""


class Prometheus:
    def __init__(self, port: int) -> None:
        self.port = port

    def get(self, path: str, **parameters: str) -> Any:
        url = f"http://127.0.0.1:{self.port}/api/v1/{path}"
        return httpx2.get(url, params=parameters, timeout=SLOW).raise_for_status().json()["data"]

    def query(self, promql: str) -> list[dict[str, Any]]:
        return self.get("query", query=promql)["result"]

    def list_ever_fired(self) -> set[str]:
        """Return the names of all alerts that have fired since Prometheus was started."""
        found = self.query('count_over_time(ALERTS{alertstate="firing"}[1d])')
        return {series["metric"]["alertname"] for series in found}


@contextmanager
def running_prometheus(
    targets: Targets,
    rules: Path = monitoring.RULES / "alerts.yml",
    intervals: Mapping[str, str] | None = None,
    alertmanager_port: int | None = None,
) -> Iterator[Prometheus]:
    """Run Prometheus until the block ends. `intervals` replace the section `global` of the shipped configuration."""
    program = require_command("prometheus", "prometheus")
    with TemporaryDirectory(prefix="onehall-prometheus-") as name:
        folder = Path(name)
        prometheus = Prometheus(free_port())
        content = monitoring.configuration(targets, alertmanager_port or 0)
        # Prometheus does not run as root, and may not be able to read a checkout that belongs to root
        content["rule_files"] = [str(shutil.copy(rules, folder))]
        if intervals:
            content["global"] = dict(intervals)
        if alertmanager_port is None:
            del content["alerting"]
        file = folder / "prometheus.yml"
        file.write_text(yaml.safe_dump(content))
        command = [program, f"--config.file={file}", f"--storage.tsdb.path={folder / 'data'}"]
        command.append(f"--web.listen-address=127.0.0.1:{prometheus.port}")
        with running(command, folder, file, lambda: health_check.is_ok(prometheus.port, "/-/ready")):
            yield prometheus
