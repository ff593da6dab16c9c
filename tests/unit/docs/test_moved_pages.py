"""The manual's index leads from the paths that alerts and commands of released versions print to their pages."""

from __future__ import annotations

import re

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


def test_the_index_links_each_moved_page_to_its_new_location() -> None:
    index = ROOT / "docs/README.md"
    targets = dict(re.findall(r"^\| `docs/(.+?)` \| \[.+?\]\((.+?)\)", index.read_text(), re.MULTILINE))
    assert set(targets) == MOVED_PAGES
    for target in targets.values():
        assert (index.parent / target).read_text().startswith("# ")
