"""A translated page of the documentation says what its original says."""

from __future__ import annotations

import re

import pytest

from tests.support.checks.markdown import files
from tests.support.checks.translations import differences
from tests.support.repository import ROOT


def translations() -> dict[str, str]:
    """Return the name of each translated page, and that of its original. `README.zh-Hans.md` stands beside `README.md`,
    and the pages of `docs` have theirs in a folder `zh-Hans` there. So has the changelog."""
    names = files("*.zh-Hans.md", "docs/*/*.md")
    originals = {name: name.replace("zh-Hans.", "").replace("/zh-Hans/", "/") for name in names if "zh-Hans" in name}
    return originals | {"docs/zh-Hans/CHANGELOG.md": "CHANGELOG.md"}


@pytest.mark.parametrize(("translation", "original"), translations().items())
def test_headings_commands_settings_links_and_numbers_are_the_same(translation: str, original: str) -> None:
    assert list(differences((ROOT / original).read_text(), (ROOT / translation).read_text())) == []


@pytest.mark.parametrize(("translation", "original"), translations().items())
def test_page_links_to_its_original_and_otherwise_to_pages_in_its_own_language(translation: str, original: str) -> None:
    links = re.findall(r"\[([^]]+)\]\(([^)#:]+\.md)", (ROOT / translation).read_text())
    leads = [(text, str(((ROOT / translation).parent / path).resolve().relative_to(ROOT))) for text, path in links]
    translated = translations()
    assert [path for text, path in leads if text == "English"] == [original]
    assert [path for text, path in leads if text != "English" and path in translated.values()] == []


PAGE = """\
# Install

Run it within 10 minutes ([later](upgrade.md#order)):

```sh
make run   # starts it
```

| setting | for |
|---|---|
| `ONEHALL_PORT` | the port |
"""


def test_a_good_translation_differs_in_words_only() -> None:
    translation = """\
# 安装

10 分钟内即可完成（[以后](../zh-Hans/upgrade.md#顺序)）：

```sh
make run   # 启动
```

| 设置 | 用途 |
|---|---|
| `ONEHALL_PORT` | 端口 |
"""
    assert list(differences(PAGE, translation)) == []


@pytest.mark.parametrize(
    ("old", "new", "named"),
    [
        ("make run", "make up", "line of code"),
        ("ONEHALL_PORT", "ONEHALL_PORTS", "name in code"),
        ("10 minutes", "15 minutes", "number"),
        ("upgrade.md", "backup.md", "link"),
        ("| `ONEHALL_PORT` | the port |", "\n`ONEHALL_PORT` is the port", "row or entry"),
        ("# Install", "## Install", "headings"),
    ],
)
def test_difference_between_translation_and_original_is_reported(old: str, new: str, named: str) -> None:
    assert old in PAGE
    (difference,) = differences(PAGE, PAGE.replace(old, new))
    assert named in difference


def test_a_diagram_may_differ_in_its_labels_only() -> None:
    diagram = '```mermaid\nflowchart LR\n  hall["counter"] --> gateway\n```\n'
    assert list(differences(diagram, diagram.replace("counter", "窗口"))) == []
    (difference,) = differences(diagram, diagram.replace("gateway", "broker"))
    assert "line of code" in difference
