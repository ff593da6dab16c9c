"""Writes the dashboard in the JSON format that Grafana reads."""

from __future__ import annotations

import json
from collections.abc import Iterator
from string import ascii_uppercase
from typing import Any

from deploy.grafana.panels import ROWS, Panel, Row

FILE = "deploy/grafana/dashboards/onehall.json"
COMMAND = "python -m deploy.grafana"

_SOURCE = {"type": "prometheus", "uid": "prometheus"}
"""The data source of all panels. It has this name in `provisioning/datasources/prometheus.yml`."""

_FULL_WIDTH = 24
_HEIGHT = 9


def dashboard() -> str:
    content = {
        "uid": "onehall",
        "title": "OneHall",
        "schemaVersion": 41,
        "editable": False,
        "refresh": "30s",
        "time": {"from": "now-6h", "to": "now"},
        "panels": list(_numbered(_laid_out())),
    }
    return json.dumps(content, indent=2) + "\n"


def _laid_out() -> Iterator[dict[str, Any]]:
    y = 0
    for row in ROWS:
        yield _heading(row, y)
        x, y = 0, y + 1
        for panel in row.panels:
            if x + panel.width > _FULL_WIDTH:
                x, y = 0, y + _HEIGHT
            yield _shown(panel) | {"gridPos": {"x": x, "y": y, "w": panel.width, "h": _HEIGHT}}
            x += panel.width
        y += _HEIGHT


def _numbered(panels: Iterator[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    for number, panel in enumerate(panels, start=1):
        yield {"id": number} | panel


def _heading(row: Row, y: int) -> dict[str, Any]:
    position = {"x": 0, "y": y, "w": _FULL_WIDTH, "h": 1}
    return {"type": "row", "title": row.title, "collapsed": False, "panels": [], "gridPos": position}


def _shown(panel: Panel) -> dict[str, Any]:
    named = list(zip(ascii_uppercase, panel.queries, strict=False))
    return {
        "type": "timeseries",
        "title": panel.title,
        "description": panel.description,
        "datasource": _SOURCE,
        "targets": [
            {"refId": name, "datasource": _SOURCE, "expr": query.promql, "legendFormat": query.legend}
            for name, query in named
        ],
        "fieldConfig": {
            "defaults": {"unit": panel.unit, "min": 0},
            "overrides": [_on_the_right(name) for name, query in named if query.is_right],
        },
    }


def _on_the_right(name: str) -> dict[str, Any]:
    properties = {"unit": "s", "custom.axisPlacement": "right", "custom.lineStyle": {"fill": "dash", "dash": [4, 4]}}
    return {
        "matcher": {"id": "byFrameRefID", "options": name},
        "properties": [{"id": each, "value": value} for each, value in properties.items()],
    }
