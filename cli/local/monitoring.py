"""Monitoring: runs Prometheus and Alertmanager together with a local platform, with the same alerts as in production.
They are started only if the setting ONEHALL_OBSERVE asks for them and they are installed."""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Mapping
from typing import Any

import yaml

from chassis.util.yaml_files import read_shipped
from cli.local import health_check
from cli.local.state import ROOT, State
from onehall.contracts.topology import processes

OBSERVE = "ONEHALL_OBSERVE"
RULES = ROOT / "deploy" / "prometheus"
TO = "operator@onehall.example"
"""The email address to which alerts are sent. The local mail server stores them with all other emails."""

_SERVERS = ("prometheus", "prometheus-alertmanager")
MISSING = "Prometheus does not run: `apt-get install prometheus prometheus-alertmanager`, then start the platform again"
NO_RULES = "Prometheus does not run: its rules are in a checkout only"


def is_enabled(given: Mapping[str, str]) -> bool:
    return OBSERVE in given


def find_obstacle() -> str | None:
    """Return a line that says why Prometheus and Alertmanager cannot run and what to do, or None if they can."""
    if not RULES.exists():
        return NO_RULES
    return None if all(map(shutil.which, _SERVERS)) else MISSING


def alerts_url(port: int) -> str:
    """Return the URL of the running Prometheus' page of alerts. Debian's build has only the classic pages."""
    path = "/classic/alerts" if health_check.is_ok(port, "/classic/alerts") else "/alerts"
    return f"http://127.0.0.1:{port}{path}"


def _web_options(port: int) -> list[str]:
    # the links in alerts would otherwise name this machine's host name, at which nothing listens
    return [f"--web.listen-address=127.0.0.1:{port}", f"--web.external-url=http://127.0.0.1:{port}"]


def prometheus_command(state: State, port: int) -> list[str]:
    folder = state.watch
    return [
        "prometheus",
        f"--config.file={folder / 'prometheus.yml'}",
        f"--storage.tsdb.path={folder / 'metrics'}",
        *_web_options(port),
        "--log.level=warn",
    ]


def alertmanager_command(state: State, port: int) -> list[str]:
    script = str(RULES / "alertmanager.sh")
    # an empty listen address, because otherwise Alertmanager would open a second port to form a cluster
    options = [*_web_options(port), "--cluster.listen-address=", "--log.level=warn"]
    return ["sh", script, "prometheus-alertmanager", str(state.watch), *options]


def create(state: State, ports: Mapping[str, int], programs: Iterable[tuple[str, int]]) -> None:
    """Write the configuration file of Prometheus."""
    state.watch.mkdir(mode=0o700, exist_ok=True)
    content = configuration(programs, ports["alertmanager"])
    (state.watch / "prometheus.yml").write_text(yaml.safe_dump(content))


def configuration(programs: Iterable[tuple[str, int]], alertmanager: int) -> dict[str, Any]:
    """Return the configuration of Prometheus. It is the one for Compose, with the addresses of these programs instead.
    `programs` are pairs of a process's name and its port."""
    content: dict[str, Any] = read_shipped(RULES / "prometheus.yml")
    ours = {process.name for process in processes()}
    targets = [
        {"targets": [f"127.0.0.1:{port}"], "labels": {"process": process}}
        for process, port in programs
        if process in ours
    ]
    return content | {
        "rule_files": [str(RULES / name) for name in content["rule_files"]],
        # scrape metrics only from the platform's own processes, because the local broker runs without the plugin for
        # them
        "scrape_configs": [{"job_name": "onehall", "static_configs": targets}],
        "alerting": {"alertmanagers": [{"static_configs": [{"targets": [f"127.0.0.1:{alertmanager}"]}]}]},
    }
