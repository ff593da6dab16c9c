"""Linkify: finds URLs, email addresses and telephone numbers in texts, so that readers can click them.

In Chinese, no blank separates a URL from the words and punctuation after it. So a link ends before the first character
that is not ASCII.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

# RFC 3986, 2.2 and 2.3
_REST: Final = r"[\w.~:/?#\[\]@!$&'()*+,;=%-]"
_HOST: Final = r"[a-z0-9-]+(?:\.[a-z0-9-]+)"
_GAP: Final = "[ —–－-]?"
"""What people write between the parts of a number. Chinese keyboards have several dashes."""
_EXTENSION: Final = r"(?:[ ]?(?:-|转|轉|分机|分機|ext\.?)[ ]?(?P<extension>\d{1,5}))?"
_CALLED: Final = r"(?:电话|電話|拨打|撥打|致电|致電|热线|熱線|\b(?:call|dial|phone|telephone|tel\.?|hotline))[:： ]*"

_FOUND: Final = re.compile(
    rf"""
    (?P<web>https?://\w{_REST}*)
    | (?<![\w.%+-])(?P<mail>[\w.%+-]+@{_HOST}+)
    # an address without its beginning, as people read it out
    | (?<![\w@/.-])(?P<bare>(?:www\.{_HOST}+|(?:[a-z0-9-]+\.)+gov\.cn)(?::\d+)?(?:[/?]{_REST}*)?)
    | (?<![\w.+-])(?P<phone>
        (?:\+?86{_GAP})?1[3-9]\d{_GAP}\d{{4}}{_GAP}\d{{4}}
        | (?:\+?86{_GAP})?[(（]?0(?:10|2\d|[3-9]\d\d)[)）]?{_GAP}\d{{3,4}}{_GAP}\d{{4}}
        | [48]00{_GAP}\d{{3,4}}{_GAP}\d{{3,4}}
        | \+[1-9]\d{{0,2}}(?:{_GAP}\d){{6,12}}
      )(?!\w|[.]\d){_EXTENSION}(?!\w|[.-]\d)
    # a short number is only one if the words around it say so
    | {_CALLED}(?P<called>\d{{3,8}})(?!\w|[.]\d|{_GAP}\d)
    | (?<![\w.-])(?P<hotline>\d{{3,6}})(?=[^\w\s]?(?:政务|政務|市民|便民|服务|服務)*(?:热线|熱線))
    """,
    re.ASCII | re.IGNORECASE | re.VERBOSE,
)
_KINDS: Final = ("web", "mail", "bare", "phone", "called", "hotline")
_PUNCTUATION: Final = ".,;:!?'*"


def linkify(text: str) -> Iterator[tuple[str, str]]:
    """Yield the text in pieces, each with the URL to which it leads. The URL is empty for ordinary words."""
    done = 0
    for found in _FOUND.finditer(text):
        kind = next(each for each in _KINDS if found[each])
        shown, begin = found[kind], found.start(kind)
        if kind in ("web", "bare"):
            shown = _without_punctuation(shown)
        elif kind == "phone":
            shown = text[begin : found.end()]
        yield text[done:begin], ""
        yield shown, _href(kind, shown, found)
        done = begin + len(shown)
    yield text[done:], ""


def _without_punctuation(url: str) -> str:
    """Return a URL without the punctuation of the sentence around it."""
    while url[-1] in _PUNCTUATION or any(
        url[-1] == end and url.count(end) > url.count(start) for start, end in ("()", "[]")
    ):
        url = url[:-1]
    return url


def _href(kind: str, shown: str, found: re.Match[str]) -> str:
    match kind:
        case "web":
            return shown
        case "bare":
            return f"http://{shown}"
        case "mail":
            return f"mailto:{shown}"
        case "phone":
            number = re.sub(r"\D", "", found["phone"])
            is_abroad = "+" in found["phone"] or number.startswith("86")
            # a comma makes phones wait before they dial the extension
            return f"tel:{'+' if is_abroad else ''}{number}" + (f",{found['extension']}" if found["extension"] else "")
        case _:
            return f"tel:{shown}"
