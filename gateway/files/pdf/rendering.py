"""Renders the pages of a PDF as images.

The file is untrusted, so this runs in a sandboxed subprocess. The module loads no more than it needs.
"""

from __future__ import annotations

import io
import json
from math import ceil
from typing import IO, Any, Final

TALLEST: Final = 8_000
"""The most pixels that a picture may have from top to bottom, so that it fits into memory."""
MOST_PIXELS: Final = 24_000_000
"""The most pixels of a picture. This is enough for a building plan on A0 whose small print can be read."""
_CLEAR: Final = 1.5
"""How many pixels one point (1/72 inch) needs at least. Small Chinese print can then be read."""
_LONGEST: Final = 4
"""How many times its width the height of one picture may be. A long receipt is still one picture."""
_MOST_PARTS: Final = 60
_AROUND: Final = 30
"""How many points above and below the end of a part a better place for the cut may be. This is more than a line of
text."""
_QUALITY: Final = 85


def parts(file: IO[bytes]) -> bytes:
    """Return the pictures that show a whole PDF, as a JSON list with the number of the page of each.

    Phones save a long chat or web page as one page of many screens. It is drawn in several parts, since nobody could
    read it in one picture.
    """
    document = _opened(file)
    sizes = [document.get_page_size(number) for number in range(len(document))]
    return json.dumps([number for number, size in enumerate(sizes, 1) for _ in range(_count(*size))]).encode()


def drawn(file: IO[bytes], number: int, width: int, is_clear: bool = False) -> bytes | None:
    """Return the picture `number` of a PDF (`parts`) as a JPEG, or `None` if there is no such picture.

    With `is_clear`, the picture of a large page, such as a plan, is wider than `width`, so that it can be read.
    """
    document = _opened(file)
    for sheet in range(len(document)):
        count = _count(*document.get_page_size(sheet))
        if 1 <= number <= count:
            # also draw what was typed into the PDF's form
            document.init_forms()
            return _picture(document[sheet], number - 1, count, width, is_clear)
        number -= count
    return None


def _count(across: float, down: float) -> int:
    return min(_MOST_PARTS, ceil(down / across / _LONGEST))


def _picture(page: Any, part: int, count: int, width: int, is_clear: bool) -> bytes:
    across, down = page.get_size()
    top, bottom = _cut(page, part, count), _cut(page, part + 1, count)
    scale = max(width / across, _CLEAR if is_clear else 0)
    scale = min(scale, TALLEST / (bottom - top), (MOST_PIXELS / across / (bottom - top)) ** 0.5)
    picture = page.render(scale=scale, crop=(0, down - bottom, 0, top)).to_pil().convert("RGB")
    image = io.BytesIO()
    picture.save(image, "JPEG", quality=_QUALITY)
    return image.getvalue()


def _cut(page: Any, part: int, count: int) -> float:
    """Return where a part of a page begins, in points from the top. It is the emptiest place nearby, so that no line of
    text is cut in two."""
    _, down = page.get_size()
    place = down * part / count
    if part in (0, count) or place < _AROUND:
        return float(place)
    strip = page.render(scale=1, crop=(0, down - place - _AROUND, 0, place - _AROUND)).to_pil().convert("L")
    lines = [strip.crop((0, line, strip.width, line + 1)).getextrema() for line in range(strip.height)]
    emptiest = min(range(len(lines)), key=lambda line: (lines[line][1] - lines[line][0], abs(line - _AROUND)))
    return float(place - _AROUND + emptiest + 0.5)


def _opened(file: IO[bytes]) -> Any:
    # only the subprocess loads this library
    from gateway.files.pdf.pdfium import opened

    return opened(file)
