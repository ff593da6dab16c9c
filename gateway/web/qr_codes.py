"""QR codes as SVG, which scale to their container on the page."""

from __future__ import annotations

from io import BytesIO
from typing import Final

import segno

GROUND: Final = "#fff"
"""The colour around the dark parts. It belongs to the code itself: a phone in dark mode darkens the page behind it,
and then no scanner could read the code."""


def drawn(address: str) -> str:
    """Return the QR code of a URL as an SVG element for the HTML of a page."""
    return str(
        _code_of(address).svg_inline(border=4, omitsize=True, svgclass="oh-qr__svg", lineclass=None, light=GROUND)
    )


def picture_of(address: str) -> bytes:
    """Return the QR code of a URL as an SVG file."""
    file = BytesIO()
    _code_of(address).save(file, kind="svg", border=4, omitsize=True, svgclass=None, lineclass=None, light=GROUND)
    return file.getvalue()


def _code_of(address: str) -> segno.QRCode:
    return segno.make(address, error="m", micro=False)
