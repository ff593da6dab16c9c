"""QR codes as SVG, which scale to their container on the page."""

from __future__ import annotations

import json
from io import BytesIO
from typing import IO, Final

import segno

from chassis.formats import sandbox_runner

BACKGROUND: Final = "#fff"
"""The colour around the dark parts. It belongs to the code itself: a phone in dark mode darkens the page behind it,
and then no scanner could read the code."""


def inline_svg(url: str) -> str:
    """Return the QR code of a URL as an SVG element for the HTML of a page."""
    return str(
        _code_of(url).svg_inline(border=4, omitsize=True, svgclass="oh-qr__svg", lineclass=None, light=BACKGROUND)
    )


async def make_inline_svgs(urls: list[str]) -> list[str]:
    """Return many codes. A subprocess computes them, because a thread would hold the interpreter's lock for seconds."""
    if not urls:
        return []
    made = await sandbox_runner.call(_dump_svgs, lambda: BytesIO(json.dumps(urls).encode()))
    return list(json.loads(made or b"[]"))


def _dump_svgs(file: IO[bytes]) -> bytes:
    return json.dumps([inline_svg(url) for url in json.load(file)]).encode()


def svg_file(url: str) -> bytes:
    """Return the QR code of a URL as an SVG file."""
    file = BytesIO()
    _code_of(url).save(file, kind="svg", border=4, omitsize=True, svgclass=None, lineclass=None, light=BACKGROUND)
    return file.getvalue()


def _code_of(url: str) -> segno.QRCode:
    return segno.make(url, error="m", micro=False)
