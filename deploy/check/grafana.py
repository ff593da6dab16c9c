"""Checks that the dashboard's file matches `deploy/grafana/panels.py`, and that every metric on the dashboard
exists."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from deploy.check.prometheus import known_metrics, query_errors
from deploy.grafana.dashboard_json import COMMAND, FILE, dashboard
from deploy.grafana.panels import queries


def find_errors(root: Path) -> Iterator[str]:
    if (root / FILE).read_text() != dashboard():
        yield f"{FILE} is not what its panels say: run `{COMMAND}`"
    known = known_metrics(root)
    for query in queries():
        yield from (f"{query.expression}: {error}" for error in query_errors(query.promql, known))
