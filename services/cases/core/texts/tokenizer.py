"""The tokenizer for the search index of notes. Chinese text has no spaces, so bigrams (pairs of characters) are used as
words.

All text is converted to simplified characters and lower case, so a search in either script finds the same notes.

We split the text ourselves for three reasons. PostgreSQL's parsers find no words in Chinese. pg_trgm needs three
characters, and most Chinese words have two. Extensions such as zhparser are not on every server.
"""

from __future__ import annotations

import re
import unicodedata

from chassis.util.chinese_scripts import to_simplified

_RUNS = re.compile(r"[㐀-鿿豈-﫿]+|[^\W_㐀-鿿豈-﫿]+")
_LONG_NUMBER = re.compile(r"\d{7,}")
"""Matches telephone, ID and account numbers. They are left out of the index, so that nobody finds people by them."""


def tokenize(text: str) -> list[str]:
    """Return the words of a text in their order, without duplicates."""
    found: dict[str, None] = {}
    for run in _RUNS.findall(unicodedata.normalize("NFKC", to_simplified(text)).casefold()):
        found.update(dict.fromkeys(_tokens_of(run)))
    return list(found)


def _tokens_of(run: str) -> list[str]:
    if _LONG_NUMBER.search(run):
        return []
    if not _is_chinese(run) or len(run) == 1:
        return [run]
    return [run[at : at + 2] for at in range(len(run) - 1)]


def _is_chinese(run: str) -> bool:
    return "㐀" <= run[0] <= "鿿" or "豈" <= run[0] <= "﫿"
