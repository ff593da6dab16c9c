"""Breaks the prose of service guides into paragraphs. Exported lists have lost most line breaks."""

from __future__ import annotations

import re
from itertools import accumulate
from typing import Final

_NUMBER: Final = "(?:[0-9]{1,2}|[一二三四五六七八九十]{1,3})"
_BREAK: Final = re.compile(rf"\n|(?<=[。；;：:\s])(?=[（(]{_NUMBER}[）)]|{_NUMBER}[、．.](?![0-9]))")
_SENTENCE_END: Final = re.compile("(?<=[。；])(?![”’）)》])")
_SHOWN: Final = 160
"""About how many characters of a long text are shown unfolded: a third of a phone's screen."""


def paragraphs(text: str) -> tuple[list[str], list[str]]:
    """Return the paragraphs that are shown at once, and those that are folded."""
    parts = (
        part for line in _BREAK.split(text) for part in (_SENTENCE_END.split(line) if len(line) > _SHOWN else [line])
    )
    found = [part.strip() for part in parts if part.strip()]
    if len(text) <= 2 * _SHOWN:
        return found, []
    shown = 1 + sum(length < _SHOWN for length in accumulate(map(len, found)))
    return found[:shown], found[shown:]
