"""The upgrade guide leads from the paths that alerts and commands of released versions print to their pages."""

from __future__ import annotations

import re

import pytest

from tests.support.repository import ROOT

MOVED_PAGES = {
    "backup.md",
    "broker.md",
    "case-system.md",
    "departments-javascript.md",
    "departments.md",
    "install.md",
    "keys.md",
    "monitoring.md",
    "operations.md",
    "planning.md",
    "runbook.md",
    "time-limits.md",
}


@pytest.mark.parametrize("folder", ["docs", "docs/zh-Hans"])
def test_the_upgrade_guide_links_each_moved_page_to_its_new_location(folder: str) -> None:
    guide = ROOT / folder / "operate/install/upgrade.md"
    targets = dict(re.findall(r"\[([a-z-]+\.md)\]\((.+?)\)", guide.read_text()))
    assert set(targets) == MOVED_PAGES
    for target in targets.values():
        assert (guide.parent / target).read_text().startswith("# ")
