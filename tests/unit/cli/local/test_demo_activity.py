"""`make run` invents nothing outside the demo."""

from pathlib import Path

import pytest

from cli.local.demo_activity import DemoActivity
from cli.local.platform import Platform
from tests.conftest import PORT


@pytest.mark.parametrize(
    "settings", [{"ONEHALL_DEMO": "off"}, {"ONEHALL_CASES_DATABASE_URL": "postgresql://127.0.0.1:1/own"}]
)
def test_nothing_runs_without_the_demo_or_on_other_databases(tmp_path: Path, settings: dict[str, str]) -> None:
    platform = Platform(tmp_path, PORT, settings=settings)
    with DemoActivity(platform):
        assert list(platform.state.log.glob("demo-*")) == []
