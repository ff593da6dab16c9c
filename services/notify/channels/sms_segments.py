"""Splits a text into the segments of a concatenated SMS, by the rules of 3GPP TS 23.038 and 23.040.

An SMS has room for 160 characters of the GSM alphabet, or for 70 if the text has any other character. A longer text is
sent in several parts. Each part then begins with a header that tells the phone how to join them, and has less room for
text. No character is divided between two parts.
"""

from __future__ import annotations

from collections.abc import Sequence

GSM, UCS2 = 0, 8
"""The values of `data_coding` for a text in the GSM alphabet, and for a text in Unicode (SMPP 3.4, section 5.2.19)."""

_BASIC = (
    "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞ\x1bÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?"
    "¡ABCDEFGHIJKLMNOPQRSTUVWXYZÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà"
)
_ESCAPE = 0x1B
_EXTENDED = {"\f": 0x0A, "^": 0x14, "{": 0x28, "}": 0x29, "\\": 0x2F, "[": 0x3C, "~": 0x3D, "]": 0x3E, "|": 0x40}
_CODES = (
    {character: bytes([code]) for code, character in enumerate(_BASIC) if code != _ESCAPE}
    | {character: bytes([_ESCAPE, code]) for character, code in _EXTENDED.items()}
    | {"€": bytes([_ESCAPE, 0x65])}
)

_ROOM = {GSM: (160, 153), UCS2: (140, 134)}
"""How many bytes of text one part has room for: the first number if the text needs only one part, the second one if it
needs several. In the GSM alphabet, a byte is one character."""


def split(text: str) -> tuple[int, list[bytes]]:
    """Split a text into the parts of a text message. Return the value of `data_coding`, and the bytes of each part."""
    coding = GSM if all(character in _CODES for character in text) else UCS2
    characters = [_CODES[each] if coding == GSM else each.encode("utf-16-be", "replace") for each in text]
    alone, joined = _ROOM[coding]
    if sum(map(len, characters)) <= alone:
        return coding, [b"".join(characters)]
    return coding, _filled(characters, joined)


def joining_header(message: int, total: int, number: int) -> bytes:
    """Return the header with which each part of a longer text begins. `message` is a number from 0 to 255 that all
    parts of one text share."""
    return bytes([5, 0, 3, message, total, number])


def _filled(characters: Sequence[bytes], room: int) -> list[bytes]:
    parts = [b""]
    for character in characters:
        if len(parts[-1]) + len(character) > room:
            parts.append(b"")
        parts[-1] += character
    return parts
