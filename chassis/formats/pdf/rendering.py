"""Renders the pages of a PDF as images.

The file is untrusted, so this runs in a sandboxed subprocess. The module loads no more than it needs.
"""

from __future__ import annotations

import io
import json
from math import ceil
from typing import IO, Any, Final

MAX_HEIGHT: Final = 8_000
"""The most pixels that a picture may have from top to bottom, so that it fits into memory."""
MAX_PIXELS: Final = 24_000_000
"""The most pixels of a picture. This is enough for a building plan on A0 whose small print can be read."""
_MIN_PIXELS_PER_POINT: Final = 1.5
"""How many pixels one point (1/72 inch) needs at least. Small Chinese print can then be read."""
_MAX_ASPECT_RATIO: Final = 4
"""How many times its width the height of one picture may be. A long receipt is still one picture."""
_MAX_PARTS: Final = 60
_CUT_MARGIN: Final = 30
"""How many points above and below the end of a part a better place for the cut may be. This is more than a line of
text."""
_QUALITY: Final = 85


def list_parts(file: IO[bytes]) -> bytes:
    """Return the pictures that show a whole PDF, as a JSON list with the number of the page of each.

    Phones save a long chat or web page as one page of many screens. It is drawn in several parts, since nobody could
    read it in one picture.
    """
    document = _opened(file)
    sizes = [document.get_page_size(number) for number in range(len(document))]
    return json.dumps([number for number, size in enumerate(sizes, 1) for _ in range(_count(*size))]).encode()


def render_part(file: IO[bytes], font_folder: str, number: int, width: int, is_clear: bool = False) -> bytes | None:
    """Return the picture `number` of a PDF (`list_parts`) as a JPEG, or `None` if there is no such picture.

    With `is_clear`, the picture of a large page, such as a plan, is wider than `width`, so that it can be read.
    """
    # only the subprocess loads this library
    from chassis.formats.pdf.pdfium import use_fonts

    use_fonts(font_folder)
    document = _opened(file)
    for sheet in range(len(document)):
        count = _count(*document.get_page_size(sheet))
        if 1 <= number <= count:
            # also draw what was typed into the PDF's form
            document.init_forms()
            return _picture(document[sheet], number - 1, count, width, is_clear)
        number -= count
    return None


def _count(page_width: float, page_height: float) -> int:
    return min(_MAX_PARTS, ceil(page_height / page_width / _MAX_ASPECT_RATIO))


def _picture(page: Any, part: int, count: int, width: int, is_clear: bool) -> bytes:
    page_width, page_height = page.get_size()
    top, bottom = _cut(page, part, count), _cut(page, part + 1, count)
    scale = max(width / page_width, _MIN_PIXELS_PER_POINT if is_clear else 0)
    scale = min(scale, MAX_HEIGHT / (bottom - top), (MAX_PIXELS / page_width / (bottom - top)) ** 0.5)
    picture = page.render(scale=scale, crop=(0, page_height - bottom, 0, top)).to_pil().convert("RGB")
    image = io.BytesIO()
    picture.save(image, "JPEG", quality=_QUALITY)
    return image.getvalue()


def _cut(page: Any, part: int, count: int) -> float:
    """Return where a part of a page begins, in points from the top. It is the emptiest place nearby, so that no line of
    text is cut in two."""
    _, page_height = page.get_size()
    offset = page_height * part / count
    if part in (0, count) or offset < _CUT_MARGIN:
        return float(offset)
    strip = (
        page.render(scale=1, crop=(0, page_height - offset - _CUT_MARGIN, 0, offset - _CUT_MARGIN))
        .to_pil()
        .convert("L")
    )
    lines = [strip.crop((0, line, strip.width, line + 1)).getextrema() for line in range(strip.height)]
    emptiest = min(range(len(lines)), key=lambda line: (lines[line][1] - lines[line][0], abs(line - _CUT_MARGIN)))
    return float(offset - _CUT_MARGIN + emptiest + 0.5)


def _opened(file: IO[bytes]) -> Any:
    # only the subprocess loads this library
    from chassis.formats.pdf.pdfium import open_pdf

    return open_pdf(file)
