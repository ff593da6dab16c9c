"""Derives the site's menu from the manual's index pages, so that the order of the pages is written once."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from deploy.check.markdown import linked_files

type Menu = list["str | dict[str, Menu]"]
"""Zensical's `nav`: paths of pages, and sections by their title."""

ENGLISH: Final = {
    "operate": "Operate",
    "integrate": "Integrate",
    "editors": "Edit services",
    "staff": "Staff",
    "develop": "Contribute",
}
CHINESE: Final = {
    "operate": "部署与运维",
    "integrate": "系统对接",
    "editors": "事项编制",
    "staff": "工作人员",
    "develop": "参与开发",
}


def site_menu(root: Path) -> Menu:
    docs = root / "docs"
    translated = docs / "zh-Hans"
    start: Menu = ["README.md", *_in_order(root, docs, "*.md"), "CHANGELOG.md", "SECURITY.md"]
    chinese: Menu = ["README.zh-Hans.md", *_in_order(root, translated, "*.md"), *_sections(root, translated, CHINESE)]
    return [{"Start": start}, *_sections(root, docs, ENGLISH), {"简体中文": chinese}]


def _sections(root: Path, docs: Path, titles: dict[str, str]) -> Menu:
    sections: Menu = []
    for folder, title in titles.items():
        if pages := _in_order(root, docs / folder, "**/*.md"):
            sections.append({title: pages})
    return sections


def _in_order(root: Path, folder: Path, pattern: str) -> Menu:
    """Return a folder's index and guide, then its pages in the order in which the index links them, then the rest."""
    pages = sorted(folder.glob(pattern))
    index = folder / "README.md"
    linked = linked_files(index) if index.exists() else []
    ordered = dict.fromkeys([index, folder / "guide.md", *linked, *pages])
    return [str(page.relative_to(root)) for page in ordered if page in pages]
