"""Paths that alerts and commands of released versions print still lead to their page."""

from __future__ import annotations

import pytest

from tests.support.checks.markdown import LINK, MOVED_PAGES
from tests.support.repository import ROOT


@pytest.mark.parametrize("name", MOVED_PAGES)
def test_a_moved_page_links_to_its_new_location(name: str) -> None:
    stub = ROOT / name
    targets = LINK.findall(stub.read_text())
    assert targets
    for target in targets:
        assert (stub.parent / target).read_text().startswith("# ")
