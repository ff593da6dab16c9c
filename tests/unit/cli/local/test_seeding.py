"""The stamp covers only the database of `identity`, so not every platform may skip the seeding."""

from pathlib import Path

import pytest

from cli.local import seed_stamp
from cli.local.environment import REAL_PROVIDERS
from cli.local.platform import Platform


@pytest.mark.parametrize(
    ("settings", "runs"),
    [
        ({}, 1),
        (dict.fromkeys(REAL_PROVIDERS, "http://127.0.0.1"), 2),
        ({"ONEHALL_CASES_DATABASE_URL": "postgresql://cases:secret@127.0.0.1/cases"}, 2),
    ],
    ids=["self-contained", "real providers", "external database"],
)
def test_only_a_self_contained_demo_is_seeded_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, settings: dict[str, str], runs: int
) -> None:
    commands = []
    platform = Platform(tmp_path, 8000, settings=settings)
    monkeypatch.setattr(seed_stamp, "make_stamp", lambda *_: "unchanged")
    monkeypatch.setattr(platform, "_run", lambda *arguments: commands.append(arguments))
    platform._seed()
    platform._seed()
    assert len(commands) == runs
