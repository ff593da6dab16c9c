"""The type of query parameters for what people type or paste into a search or a filter.

A text is never too long for the page: the error page would have no field in which people could correct it.
"""

from __future__ import annotations

import unicodedata
from typing import Annotated, Final

from pydantic import AfterValidator

MAX_SEARCH_LENGTH: Final = 200
"""The maximum length of a search text. The services ignore everything after them."""


def shorten(text: str) -> str:
    return text.replace("\x00", "").strip()[:MAX_SEARCH_LENGTH]


SearchText = Annotated[str, AfterValidator(shorten)]


def matches(query: str, *texts: str) -> bool:
    """Whether each word of a search is in one of the texts, in any case and width."""
    words, searched = (unicodedata.normalize("NFKC", each).casefold() for each in (query, " ".join(texts)))
    return all(word in searched for word in words.split())
