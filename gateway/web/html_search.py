"""Finds tags in a rendered page. A regular expression stops at each `<`, and takes five times as long as `str.find`."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator


def find_tags(html: str, beginning: str, tag: re.Pattern[str]) -> Iterator[re.Match[str]]:
    """Yield the matches of `tag`, which do not overlap. Each must start with the text `beginning`."""
    position = html.find(beginning)
    while position >= 0:
        if found := tag.match(html, position):
            yield found
            position = found.end() - 1
        position = html.find(beginning, position + 1)


def append_to_tags(html: str, beginning: str, tag: re.Pattern[str], make: Callable[[re.Match[str]], str]) -> str:
    """Insert the text that `make` returns after each match of `find_tags`."""
    parts = []
    done = 0
    for found in find_tags(html, beginning, tag):
        parts += [html[done : found.end()], make(found)]
        done = found.end()
    return "".join((*parts, html[done:]))
