"""From the README everybody reaches the page with their answer in two clicks, in their language if there is one, and
the tour in one."""

from __future__ import annotations

import pytest

from deploy.check.markdown import linked_files
from tests.support.checks.markdown import files
from tests.support.repository import ROOT


def linked_from(name: str) -> set[str]:
    """Return the pages to which a page of the documentation links, as names in the repository."""
    return {str(page.relative_to(ROOT)) for page in linked_files(ROOT / name) if page.suffix == ".md"}


def original(page: str) -> str:
    """Return the name of the page in English of which this page may be the translation."""
    return page.replace("/zh-Hans/", "/")


@pytest.mark.parametrize("readme", ["README.md", "README.zh-Hans.md"])
def test_every_page_is_two_clicks_away(readme: str) -> None:
    first = linked_from(readme)
    found = first.union(*map(linked_from, first))
    assert set(map(original, files("docs/*.md"))) - set(map(original, found)) == set()


def test_a_chinese_page_leads_to_chinese_pages() -> None:
    chinese = [name for name in files("*.md") if "zh-Hans" in name]
    translated = {original(name) for name in chinese if original(name) != name}
    # a page may lead to its own original
    assert {page: linked_from(page) & translated - {original(page)} for page in chinese} == {
        page: set() for page in chinese
    }


@pytest.mark.parametrize("readme", ["README.md", "README.zh-Hans.md"])
def test_the_readme_leads_to_the_tour(readme: str) -> None:
    assert "<http://127.0.0.1:8000/tour>" in (ROOT / readme).read_text()
