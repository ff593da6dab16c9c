"""The parts of a page that people read on their own: its headline, a row of a list, and its history."""

from __future__ import annotations

from html.parser import HTMLParser
from xml.etree.ElementTree import Element, SubElement

from tests.journeys.browser import Page

_VOID = ("br", "hr", "img", "input", "link", "meta", "source", "wbr")


class _Tree(HTMLParser):
    """The main content of a page. Each text is an element of its own."""

    def __init__(self, page: Page) -> None:
        super().__init__()
        self.root = Element("page")
        self._open = [self.root]
        self.feed(page.html[page.html.find("<main") : page.html.find("</main>")])

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        element = SubElement(self._open[-1], tag, {name: value or "" for name, value in attrs})
        if tag not in _VOID:
            self._open.append(element)

    def handle_endtag(self, tag: str) -> None:
        if self._open[-1].tag == tag:
            self._open.pop()

    def handle_data(self, data: str) -> None:
        SubElement(self._open[-1], "text").text = data


def read_headline(page: Page) -> str:
    """Return the heading with what stands beside it, and the sentence that says how the case stands."""
    root = _Tree(page).root
    return _read([*root.findall(".//h1/.."), *root.findall(".//*[@id='stands']")])


def read_rows(page: Page, link: str) -> str:
    """Return the entries of lists that have a link which ends so. Of nested entries, the innermost counts."""
    rows = []
    for row in _Tree(page).root.iter("li"):
        has_link = any(anchor.get("href", "").endswith(link) for anchor in row.iter("a"))
        if has_link and row.find(".//li") is None:
            rows.append(row)
    return _read(rows)


def read_slip(page: Page) -> str:
    """Return the part of a receipt's page that is printed."""
    return _read(_Tree(page).root.findall(".//article"))


def list_history(page: Page) -> list[str]:
    return [_read([entry]) for entry in _Tree(page).root.findall(".//ol[@reversed]/li")]


def read_present(page: Page) -> str:
    """Return all that the page says besides its history."""
    root = _Tree(page).root
    for history in root.findall(".//ol[@reversed]"):
        history.clear()
    return _read([root])


def _read(elements: list[Element]) -> str:
    return " ".join(" ".join("".join(element.itertext()) for element in elements).split())
