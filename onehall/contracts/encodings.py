"""Decodes text files and the names of files, as Windows, office programs and spreadsheets save them."""

from __future__ import annotations

from codecs import BOM_UTF16_BE, BOM_UTF16_LE
from typing import Final

_RANKS: Final = {"utf_8": 0, "utf_16": 0, "gb18030": 1, "big5hkscs": 1.02, "utf_16_le": 3, "utf_16_be": 3}
"""Our users' encodings, the likeliest first. The rank is added to the library's measure of chaos, which is from 0 to 1.
A list of one row often looks as good in several encodings, and the library would then prefer the rarer one."""


def decode(content: bytes) -> str:
    """Decode a text file in UTF-8, UTF-16, or what Chinese Windows calls ANSI: GB 18030, or Big5 in Hong Kong, Macao
    and Taiwan. Raise `UnicodeDecodeError` if it is none of these."""
    return _detect(content, list(_RANKS))


def decode_name(name: bytes) -> str:
    """Decode the name of a file. Most programs write UTF-8, but Chinese Windows writes GB 18030. A bad name is no
    reason to refuse a file, so what cannot be read becomes U+FFFD."""
    try:
        return _detect(name, ["utf_8", "gb18030"])
    except UnicodeDecodeError:
        return name.decode(errors="replace")


def decode_setting(content: bytes) -> str:
    """Decode a setting or a secret, which must never be guessed. It is UTF-8, or UTF-16 with a byte-order mark, as
    PowerShell pipes it. Raise `UnicodeDecodeError` otherwise."""
    text = content.decode("utf-16" if content.startswith((BOM_UTF16_LE, BOM_UTF16_BE)) else "utf-8-sig")
    if "\0" in text:
        # UTF-16 without its mark is often valid UTF-8, and would become a password that nobody can type
        raise UnicodeDecodeError("utf-8", b"", 0, 0, "the text has zero bytes")
    return text


def _detect(content: bytes, encodings: list[str]) -> str:
    # imported here, because most processes read only settings, and would wait for it
    from charset_normalizer import from_bytes

    # the default threshold refuses real lists of services, whose names have many brackets and numerals
    matches = from_bytes(content, cp_isolation=encodings, threshold=1.0, preemptive_behaviour=False)
    if not matches:
        raise UnicodeDecodeError("utf-8", b"", 0, 0, "this is no text in a known encoding")
    return str(min(matches, key=lambda match: _RANKS[match.encoding] + match.chaos))
