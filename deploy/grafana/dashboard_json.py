"""Writes the dashboard in the JSON format that Grafana reads."""

from __future__ import annotations

import json
from collections.abc import Iterator
from string import ascii_uppercase
from typing import Any

from deploy.grafana.panels import ROWS, TILES, TILES_TITLE, Panel, Tile

FILE = "deploy/grafana/dashboards/onehall.json"
COMMAND = "python -m deploy.grafana"

_SOURCE = {"type": "prometheus", "uid": "prometheus"}
"""The data source of all panels. It has this name in `provisioning/datasources/prometheus.yml`."""

_FULL_WIDTH = 24
_HEIGHT = 9
_TILE_HEIGHT = 4
_GREY = "#6e6e6e"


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
    yield _heading(TILES_TITLE, 0)
    width = _FULL_WIDTH // len(TILES)
    for index, tile in enumerate(TILES):
        yield _stat_panel(tile) | {"gridPos": {"x": index * width, "y": 1, "w": width, "h": _TILE_HEIGHT}}
    y = 1 + _TILE_HEIGHT
    for row in ROWS:
        yield _heading(row.title, y)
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


def _heading(title: str, y: int) -> dict[str, Any]:
    position = {"x": 0, "y": y, "w": _FULL_WIDTH, "h": 1}
    return {"type": "row", "title": title, "collapsed": False, "panels": [], "gridPos": position}


def _stat_panel(tile: Tile) -> dict[str, Any]:
    # without data Grafana takes the color of the first step, which is green by default
    steps = [
        {"value": None, "color": _GREY},
        {"value": 0, "color": "green"},
        {"value": tile.bad_from, "color": tile.bad_color},
    ]
    return {
        "type": "stat",
        "title": tile.title,
        "description": tile.description,
        "datasource": _SOURCE,
        # a range query would show the last value of the range, however old it is
        "targets": [{"refId": "A", "datasource": _SOURCE, "expr": tile.expression, "instant": True, "range": False}],
        "fieldConfig": {
            "defaults": {
                "unit": tile.unit,
                "decimals": 0,
                "noValue": "unknown",
                "thresholds": {"mode": "absolute", "steps": steps},
            },
            "overrides": [],
        },
        "options": {"colorMode": "background", "graphMode": "none", "reduceOptions": {"calcs": ["last"]}},
    }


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
