"""Which platforms `make run` fills with sample cases."""

from pathlib import Path
from unittest.mock import Mock

import pytest

from cli.local.demo_activity import DemoActivity
from cli.local.environment import REAL_PROVIDERS
from cli.local.platform import Platform


@pytest.mark.parametrize(
    ("settings", "is_filled"),
    [
        ({}, True),
        ({"ONEHALL_SEAL_URL": ""}, True),
        ({"ONEHALL_DEMO": "off"}, False),
        *(({name: "given"}, False) for name in ("ONEHALL_CASES_DATABASE_URL", *REAL_PROVIDERS)),
    ],
)
def test_only_a_demo_without_real_systems_is_filled(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, settings: dict[str, str], is_filled: bool
) -> None:
    monkeypatch.setattr(DemoActivity, "_subscribe", Mock())
    monkeypatch.setattr(DemoActivity, "_start_fill", start_fill := Mock())
    with DemoActivity(Platform(tmp_path, 20_000, settings=settings)):
        assert start_fill.called is is_filled
