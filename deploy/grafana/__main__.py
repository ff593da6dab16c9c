"""`python -m deploy.grafana` writes the dashboard's file again, after its panels have changed."""

from __future__ import annotations

from pathlib import Path

from deploy.grafana.dashboard_json import FILE, dashboard

if __name__ == "__main__":
    (Path(__file__).resolve().parents[2] / FILE).write_text(dashboard())
