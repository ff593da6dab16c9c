"""Translates the characters of symbol fonts, and the many kinds of checkbox."""

from __future__ import annotations

from typing import Final

from chassis.formats.word.blank import BOX

CIRCLED_NUMBERS: Final = "①②③④⑤⑥⑦⑧⑨⑩"
_BOXES: Final = str.maketrans(dict.fromkeys("☐☑☒▢◻◽⬜❏❐❑❒⃞🗆🗹🗷🞎🞏", BOX))
_PRIVATE_CODES: Final = range(0xF000, 0xF100)
"""Word stores the character of a symbol font either as its code, or moved into this range."""
_FONTS: Final = {
    "wingdings": {
        **dict.fromkeys(b"\x6f\x70\x71\x72\x78\xa8\xfd\xfe", BOX),
        **dict.fromkeys(b"\x6d\xa1\xa2", "○"),
        **dict(enumerate(CIRCLED_NUMBERS, 0x81)),
        0xAB: "★",
        0xFB: "×",
        0xFC: "√",
    },
    "wingdings 2": {
        **dict.fromkeys(b"\x2a\x30\x35\x51\x52\x53\x54\xa2\xa3\xa4", BOX),
        **dict.fromkeys(b"\x81\x99", "○"),
        **dict(enumerate(CIRCLED_NUMBERS, 0x6A)),
        0x4F: "×",
        0x50: "√",
    },
    "webdings": {0x61: "√", 0x63: BOX},
    "symbol": {
        **{code: chr(code) for code in b"!#%&()*+,-./0123456789:;<=>?[]_"},
        # the font has no glyph for these codes, so Word draws a box, which authors use as one
        **dict.fromkeys(b"\x7f\x80\x81\x82\xf0\xff", BOX),
        **dict(zip(b"\x46\x66\x6d\xa3\xb0\xb1\xb3\xb4\xd6", "Φφμ≤°±≥×√", strict=True)),
    },
}


def translate_symbols(text: str, font: str) -> str:
    # LibreOffice appends the substitutes of a font to its name
    family = font.partition(";")[0].lower()
    return "".join(_translate(character, family) for character in text).translate(_BOXES)


def _translate(character: str, font: str) -> str:
    code = ord(character)
    if code not in _PRIVATE_CODES and not (font in _FONTS and ord(" ") < code <= 0xFF):
        return character
    if code & 0xFF == ord(" "):
        return " "
    return _FONTS.get(font, _FONTS["wingdings"]).get(code & 0xFF, "·")
