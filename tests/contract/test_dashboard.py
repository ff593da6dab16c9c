"""Grafana can read the dashboard. Its server does not run here, so we check the dashboard with Grafana's own types."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import pytest

from cli.local.state import ROOT
from deploy.grafana.dashboard_json import FILE
from deploy.grafana.panels import ROWS, TILES, Panel
from gateway.styles.node import node
from tests.node import MODULES
from tests.support.factories.alert_metrics import Night, always, ordinary, series, value_mismatches


@pytest.mark.slow
def test_the_dashboard_is_what_grafana_reads(tmp_path: Path) -> None:
    source = (MODULES.parent / "dashboard.mts").read_text()
    # TypeScript takes no text in place of a member of an enum
    dashboard = (ROOT / FILE).read_text().replace('"mode": "absolute"', '"mode": ThresholdsMode.Absolute')
    (tmp_path / "dashboard.mts").write_text(source.replace("/* dashboard */", dashboard))
    (tmp_path / "node_modules").symlink_to(MODULES)
    options = ("--noEmit", "--strict", "--target", "es2022", "--module", "nodenext", "--preserveSymlinks")
    command = [*node(), str(MODULES / "typescript" / "bin" / "tsc"), *options, "dashboard.mts"]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout


def test_the_first_row_has_tiles_that_are_not_green_without_data() -> None:
    heading, *tiles = json.loads((ROOT / FILE).read_text())["panels"][: 1 + len(TILES)]
    assert heading["title"] == "Is all well?"
    for tile in tiles:
        shown = tile["fieldConfig"]["defaults"]
        assert (tile["type"], tile["targets"][0]["instant"], shown["noValue"]) == ("stat", True, "unknown")
        assert [step["value"] for step in shown["thresholds"]["steps"] if step["color"] == "green"] == [0]


RATING_UNMEASURED: Night = {
    series(process, "onehall_outbox_oldest_seconds", source="rating"): always(None)
    for process in ("rating", "relay-rating")
}
CASES_LATE: Night = {series("cases", "onehall_outbox_oldest_seconds", source="cases"): always(90)}
ONE_GATEWAY_CUT_OFF: Night = {series("gateway", "onehall_dependency_up", part="broker", instance="other"): always(0)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "changes", "shown"),
    [
        ("Oldest unsent event", {}, 0.1),
        ("Oldest unsent event", RATING_UNMEASURED, None),
        ("Oldest unsent event", RATING_UNMEASURED | CASES_LATE, 90),
        ("Without the broker", {}, 0),
        ("Without the broker", ONE_GATEWAY_CUT_OFF, 1),
    ],
)
def test_a_tile_is_green_only_if_all_is_well(title: str, changes: Night, shown: float | None, tmp_path: Path) -> None:
    (tile,) = (tile for tile in TILES if tile.title == title)
    rules = ROOT / "deploy" / "prometheus" / "alerts.yml"
    assert not value_mismatches(rules, tmp_path, ordinary() | changes, tile.expression, shown)


@pytest.mark.parametrize("panel", [panel for row in ROWS for panel in row.panels], ids=lambda panel: panel.title)
def test_a_panel_draws_at_most_ten_lines(panel: Panel) -> None:
    assert [query.legend for query in panel.queries if "{{" in query.legend and query.limit is None] == []
    assert sum(query.limit or 1 for query in panel.queries) <= 10
