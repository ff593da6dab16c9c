"""Turns our own texts and examples into HTML. Everything else in them is escaped."""

from __future__ import annotations

import re
from functools import lru_cache

from markupsafe import Markup

_TOKEN = re.compile(r'(?P<key>"[^"\n]*"(?=:))|(?P<string>"[^"\n]*")|(?P<comment>(?<!\S)# .*)')


def mark_code(text: str) -> Markup:
    """Show what is between backticks as code."""
    parts = text.split("`")
    return Markup().join(Markup("<code>%s</code>") % part if index % 2 else part for index, part in enumerate(parts))


@lru_cache(maxsize=256)
def highlight(code: str) -> Markup:
    """Colour the keys, strings and comments of JSON, Python or a shell's command."""
    parts: list[str] = []
    end = 0
    for token in _TOKEN.finditer(code):
        parts.append(code[end : token.start()])
        parts.append(Markup('<span class="oh-dev-%s">%s</span>') % (token.lastgroup, token.group()))
        end = token.end()
    return Markup().join((*parts, code[end:]))
