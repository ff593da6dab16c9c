"""Draws the documents that the demo's invented people hand in. Each is a JPEG that is marked as a specimen."""

from __future__ import annotations

import io
from collections.abc import Sequence
from datetime import date
from functools import cache
from typing import Final

from PIL import Image, ImageDraw, ImageFilter, ImageFont

from gateway.printing.fonts import FONTS

_FONT: Final = FONTS / "NotoSansSC_400Regular.ttf"
_INK: Final = "#26323c"
_RED: Final = "#b3261e"
_CLOTHES: Final = ("#44525e", "#7a3e48", "#2f5d50", "#3b4a7a", "#6b5636")
_MARGIN: Final = 70
_TEXT_WIDTH: Final = 860
_LINE_HEIGHT: Final = 56


def draw_document(title: str, lines: Sequence[str] = ()) -> bytes:
    """Return a paper with a title and some lines, such as its holder's name."""
    width = _TEXT_WIDTH + 2 * _MARGIN
    height = max(630, 310 + len(lines) * _LINE_HEIGHT)
    picture = Image.new("RGB", (width, height), "#f6f2e7")
    drawing = ImageDraw.Draw(picture)
    drawing.rounded_rectangle((20, 20, width - 20, height - 20), 24, outline="#b9b099", width=3)
    _write_line(drawing, title, top=55, size=46)
    drawing.line((_MARGIN, 135, width - _MARGIN, 135), "#b9b099", 2)
    for index, line in enumerate(lines):
        _write_line(drawing, line, top=165 + index * _LINE_HEIGHT, size=30)
    _stamp(drawing, (width - 260, height - 90), size=44)
    return _to_jpeg(picture)


def draw_identity_card(name: str, id_number: str) -> bytes:
    born = date.fromisoformat(id_number[6:14])
    return draw_document("居民身份证 Identity card", (name, born.isoformat(), id_number))


def draw_portrait(variant: int = 0, *, blur: int = 0) -> bytes:
    """Return a passport photo. `variant` chooses the clothes, and `blur` is a radius in pixels."""
    # Pillow does not antialias shapes, so they are drawn at twice the size
    picture = Image.new("RGB", (716, 882), "#d5e3ee")
    drawing = ImageDraw.Draw(picture)
    drawing.ellipse((70, 610, 646, 1200), _CLOTHES[variant % len(_CLOTHES)])
    drawing.rounded_rectangle((303, 500, 413, 670), 55, "#d3ab8a")
    drawing.ellipse((193, 120, 523, 480), "#33302e")
    drawing.ellipse((213, 205, 503, 570), "#e6c3a3")
    for left in (290, 404):
        drawing.ellipse((left, 355, left + 22, 379), "#33302e")
    drawing.arc((308, 430, 408, 495), 25, 155, "#a5655a", 7)
    picture = picture.reduce(2).filter(ImageFilter.GaussianBlur(blur))
    _stamp(ImageDraw.Draw(picture), (picture.width // 2, 400), size=26)
    return _to_jpeg(picture)


def _write_line(drawing: ImageDraw.ImageDraw, line: str, top: int, size: int) -> None:
    if not line.isascii() and not _FONT.exists():
        return
    length = _get_font(size).getlength(line)
    if length > _TEXT_WIDTH:
        size = max(1, int(size * _TEXT_WIDTH / length))
    drawing.text((_MARGIN, top), line, _INK, _get_font(size))


def _stamp(drawing: ImageDraw.ImageDraw, centre: tuple[int, int], size: int) -> None:
    mark = "样本 SPECIMEN" if _FONT.exists() else "SPECIMEN"
    font = _get_font(size)
    left, top, right, bottom = drawing.textbbox(centre, mark, font, anchor="mm")
    drawing.rounded_rectangle((left - 16, top - 10, right + 16, bottom + 10), 8, "white", _RED, 3)
    drawing.text(centre, mark, _RED, font, anchor="mm")


def _get_font(size: int) -> ImageFont.FreeTypeFont | ImageFont.ImageFont:
    """A new checkout may still be fetching its fonts. Pillow's own font has no Chinese."""
    return _load_font(size) if _FONT.exists() else ImageFont.load_default(size)


@cache
def _load_font(size: int) -> ImageFont.FreeTypeFont:
    return ImageFont.truetype(_FONT, size)


def _to_jpeg(picture: Image.Image) -> bytes:
    file = io.BytesIO()
    picture.save(file, "JPEG", quality=80)
    return file.getvalue()
