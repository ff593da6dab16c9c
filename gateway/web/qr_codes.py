"""QR codes as SVG, which scale to their container on the page."""

from __future__ import annotations

from io import BytesIO
from typing import Final

import segno

BACKGROUND: Final = "#fff"
"""The colour around the dark parts. It belongs to the code itself: a phone in dark mode darkens the page behind it,
and then no scanner could read the code."""


def inline_svg(url: str) -> str:
    """Return the QR code of a URL as an SVG element for the HTML of a page."""
    return str(
        _code_of(url).svg_inline(border=4, omitsize=True, svgclass="oh-qr__svg", lineclass=None, light=BACKGROUND)
    )


def svg_file(url: str) -> bytes:
    """Return the QR code of a URL as an SVG file."""
    file = BytesIO()
    _code_of(url).save(file, kind="svg", border=4, omitsize=True, svgclass=None, lineclass=None, light=BACKGROUND)
    return file.getvalue()


def _code_of(url: str) -> segno.QRCode:
    return segno.make(url, error="m", micro=False)
