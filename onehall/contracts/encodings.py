"""Detects the character encoding of text files, and decodes them as Windows, office programs and spreadsheets save
them."""

from __future__ import annotations

import codecs
import re
from itertools import islice
from typing import Final

# the longer marks come first, because the mark of UTF-32 begins like that of UTF-16
_BOMS = (
    (codecs.BOM_UTF8, "utf-8-sig"),
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)

_COMMON: Final = {
    "gb18030": re.compile(rb"[\xa1-\xd7][\xa1-\xfe]"),
    "big5hkscs": re.compile(rb"[\xa1-\xc6][\x40-\xfe]"),
}
"""For each Chinese encoding, the bytes of its punctuation and common characters. Rare characters have other bytes. This
is used to tell the encodings apart."""
_SAMPLE_SIZE: Final = 2000


def decode(content: bytes) -> str:
    """Decode the content of a text file, and find out its encoding. If it has no byte-order mark, try UTF-16, UTF-8,
    and then what Chinese Windows calls ANSI: GB 18030, or Big5 in Hong Kong, Macao and Taiwan.

    Raise `UnicodeDecodeError` if it is none of these. Text in GB 18030 or Big5 is almost never valid UTF-8.
    """
    for bom, encoding in _BOMS:
        if content.startswith(bom):
            return content.decode(encoding)
    if content.count(0) * 50 > len(content):
        # in UTF-16 every letter, digit and separator has a zero byte, and in no other encoding
        return content.decode("utf-16-be" if content[::2].count(0) > content[1::2].count(0) else "utf-16-le")
    try:
        return content.decode()
    except UnicodeDecodeError:
        if _is_damaged(content):
            raise
        return content.decode("big5hkscs" if _is_big5(content) else "gb18030")


def _is_big5(content: bytes) -> bool:
    """Whether a text is encoded in Big5, and not in GB 18030. GB 18030 can decode most bytes of Big5, too, but to
    characters that are rare in real texts."""
    try:
        text = content.decode("big5hkscs")
    except UnicodeDecodeError:
        return False
    return _common(text, "big5hkscs") > _common(content.decode("gb18030", "replace"), "gb18030")


def _common(text: str, encoding: str) -> float:
    """Return how many of the characters that are not ASCII are common ones, as a share from 0 to 1."""
    found = [char.encode(encoding) for char in islice((char for char in text if char > "\x7f"), _SAMPLE_SIZE)]
    return sum(_COMMON[encoding].fullmatch(char) is not None for char in found) / max(len(found), 1)


def _is_damaged(content: bytes) -> bool:
    """Whether a text is UTF-8 with some wrong bytes. GB 18030 might decode it too, but to characters that nobody
    wrote."""
    text = content.decode("utf-8", "replace")
    others = len(text) - len(text.encode("ascii", "ignore"))
    return text.count("\ufffd") * 4 < others
