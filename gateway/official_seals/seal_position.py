"""Finds the position of the official seal on a document: over the date and the issuer's name, as on paper."""

from __future__ import annotations

from contextlib import closing
from typing import Final

import pypdfium2

from gateway.official_seals.service import Place

_SIZE: Final = 113
"""The width and height of a seal in points: 40 mm."""
_BELOW: Final = 23
"""How far the seal reaches below the middle of the date, in points. The issuer and the date are then in its lower half
(GB/T 9704-2012, 7.3.5.1). `result.typ` keeps this space free."""
_FIXED: Final = (200, 124, 313, 237)
"""The box for a stored document that has its date on the left."""


def position_of(pdf: bytes, date_line: str) -> Place:
    """Return the position for the seal. It is before any annex. `date_line` is the line that has the date.

    The position is read from the PDF itself, since a retry sends the stored document, whose layout may differ from
    today's.
    """
    with closing(pypdfium2.PdfDocument(pdf)) as document:
        number = _find_closing_page(document)
        page = document[number - 1]
        width = page.get_width()
        x, y = _middle_of(page.get_textpage(), date_line)
    if x < width / 2 and _FIXED[1] < y < _FIXED[3]:
        # the service may know this request already, and expects a retry to be the same
        return Place(number, *_FIXED)
    left, bottom = round(x - _SIZE / 2), round(y - _BELOW)
    return Place(number, left, bottom, left + _SIZE, bottom + _SIZE)


def _find_closing_page(document: pypdfium2.PdfDocument) -> int:
    """The date stands beside the document's only link. Unlike a text, no cell of an annex can imitate that."""
    for number in range(len(document), 0, -1):
        if pypdfium2.raw.FPDFPage_GetAnnotCount(document[number - 1]):
            return number
    return len(document)


def _middle_of(text: pypdfium2.PdfTextPage, line: str) -> tuple[float, float]:
    """Return the middle of a line of the page. The last match counts, because an answer or a reason may quote the line.
    Spaces are ignored: PDFium guesses them from the gaps between characters."""
    characters = [chr(pypdfium2.raw.FPDFText_GetUnicode(text, index)) for index in range(text.count_chars())]
    visible = [index for index, character in enumerate(characters) if not character.isspace()]
    needle = "".join(line.split())
    start = "".join(characters[index] for index in visible).rindex(needle)
    left, bottom, _, top = text.get_charbox(visible[start])
    right = text.get_charbox(visible[start + len(needle) - 1])[2]
    return (left + right) / 2, (bottom + top) / 2
