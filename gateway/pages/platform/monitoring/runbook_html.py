"""Renders the manual's runbook as HTML.

Headings have the anchors of the English text in every language, so that one link serves all. The other pages of the
manual are not packaged: a link to one becomes its text and the file's path.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING, Final
from urllib.parse import unquote

from markupsafe import Markup, escape

from chassis.util.traditional_texts import derive_traditional

if TYPE_CHECKING:
    from markdown_it.token import Token

_ENGLISH: Final = "docs/operate/run/runbook.md"
_CHINESE: Final = "docs/zh-Hans/operate/run/runbook.md"

_PACKAGE: Final = Path(__file__).parent
_ROOT: Final = _PACKAGE if (_PACKAGE / _ENGLISH).exists() else _PACKAGE.parents[3]
"""`setup.py` copies the files into this package of the wheel. A checkout has them at its root."""

_CLASSES: Final = {
    "h2": "govuk-heading-m",
    "h3": "govuk-heading-s",
    "ul": "govuk-list govuk-list--bullet",
    "ol": "govuk-list govuk-list--number",
    "table": "oh-table",
}
_BREAK_IN_CHINESE: Final = re.compile(r"(?<=[\u3000-\u9fff\uff00-\uffef])\n(?=[\u3000-\u9fff\uff00-\uffef])")
"""A line break inside a paragraph, which browsers would show as a space."""


@dataclass(frozen=True, slots=True)
class Heading:
    anchor: str
    text: str
    is_alert: bool


@dataclass(frozen=True, slots=True)
class Runbook:
    headings: tuple[Heading, ...]
    html: Markup


@cache
def render(language: str) -> Runbook:
    # imported here, because most gateways never show this page
    from markdown_it import MarkdownIt

    markdown = MarkdownIt("commonmark", {"html": False}).enable("table")
    file = _ENGLISH if language == "en" else _CHINESE
    text = _read(file)
    tokens = markdown.parse(derive_traditional(text) if language == "zh-Hant" else text)
    english = [_make_anchor(title) for _, title in _find_headings(markdown.parse(_read(_ENGLISH)))]

    headings = []
    for (opening, title), anchor in zip(_find_headings(tokens), english, strict=True):
        opening.attrSet("id", anchor)
        headings.append(Heading(anchor, title, is_alert=opening.tag == "h3"))
    anchors = {_make_anchor(heading.text): heading.anchor for heading in headings}
    for token in tokens:
        if token.nesting == 1 and token.tag in _CLASSES:
            token.attrSet("class", _CLASSES[token.tag])
        _rewrite_links(token.children or [], anchors, file)

    html = markdown.renderer.render(tokens, markdown.options, {})
    # what scrolls sideways on a phone must be reachable by keyboard
    html = html.replace("<table", '<div class="oh-scroll" tabindex="0"><table').replace("</table>", "</table></div>")
    return Runbook(tuple(headings), Markup(_BREAK_IN_CHINESE.sub("", html)))  # noqa: S704 - the renderer escapes


def _read(file: str) -> str:
    """Return the text without its first two paragraphs: the title, and the link to the other language."""
    return (_ROOT / file).read_text(encoding="utf-8").split("\n\n", 2)[2]


def _find_headings(tokens: list[Token]) -> Iterator[tuple[Token, str]]:
    return ((token, following.content) for token, following in pairwise(tokens) if token.type == "heading_open")


def _make_anchor(title: str) -> str:
    return re.sub(r"[^\w\- ]", "", title).strip().lower().replace(" ", "-")


def _rewrite_links(tokens: list[Token], anchors: Mapping[str, str], file: str) -> None:
    links = [token for token in tokens if token.type in ("link_open", "link_close")]
    for opening, closing in zip(links[::2], links[1::2], strict=True):
        page, _, anchor = unquote(str(opening.attrs["href"])).partition("#")
        if not page:
            opening.attrs = {"class": "govuk-link", "href": f"#{anchors[anchor]}"}
            continue
        path = posixpath.normpath(posixpath.join(posixpath.dirname(file), page))
        opening.type = closing.type = "html_inline"
        closing.content = f' <span class="oh-runbook__file">({escape(path)})</span>'
