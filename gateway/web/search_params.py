"""Reads what people type or paste into a search or a filter, from the address of its page.

A text is never too long for the page: the page of an error would have no field in which people could correct it.
"""

from __future__ import annotations

from typing import Annotated, Final

from pydantic import AfterValidator

MOST_SEARCHED: Final = 200
"""The most characters of a search text. The services ignore everything after them."""


def _shortened(text: str) -> str:
    return text.replace("\x00", "").strip()[:MOST_SEARCHED]


Searched = Annotated[str, AfterValidator(_shortened)]
