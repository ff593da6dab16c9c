"""`make up` on a running platform says so if the platform does not have what is in the checkout."""

from __future__ import annotations

import os
from pathlib import Path

import pytest

from cli.local import platform


@pytest.mark.parametrize(
    ("name", "counts"), [("a.py", True), ("a.html", True), ("a.po", True), ("a.yaml", True), ("a.pyc", False)]
)
def test_changed_code_templates_translations_and_items_make_a_platform_stale(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, counts: bool
) -> None:
    running = platform.Platform(tmp_path / "var", 8000, settings={})
    monkeypatch.setattr(platform, "ROOT", tmp_path)
    changed = tmp_path / "gateway" / "pages" / name
    for file, at in ((changed, 1_000), (running.state.settings, 2_000)):
        file.parent.mkdir(parents=True)
        file.touch()
        os.utime(file, (at, at))
    assert not running.has_older_code()
    os.utime(changed, (3_000, 3_000))
    assert running.has_older_code() == counts


def test_a_platform_that_has_saved_no_settings_is_stale(tmp_path: Path) -> None:
    assert platform.Platform(tmp_path, 8000, settings={}).has_older_code()
