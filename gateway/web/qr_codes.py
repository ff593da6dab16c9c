"""QR codes as SVG, which scale to their container on the page."""

from __future__ import annotations

import asyncio
import time
from concurrent.futures import ThreadPoolExecutor
from io import BytesIO
from typing import Final

import segno

BACKGROUND: Final = "#fff"
"""The colour around the dark parts. It belongs to the code itself: a phone in dark mode darkens the page behind it,
and then no scanner could read the code."""

# With a second thread, two prints would fill each other's pauses.
_POOL: Final = ThreadPoolExecutor(1, thread_name_prefix="qr-codes")


def inline_svg(url: str) -> str:
    """Return the QR code of a URL as an SVG element for the HTML of a page."""
    return str(
        _code_of(url).svg_inline(border=4, omitsize=True, svgclass="oh-qr__svg", lineclass=None, light=BACKGROUND)
    )


async def make_inline_svgs(urls: list[str]) -> list[str]:
    """Return many codes, without holding up other requests."""
    return await asyncio.get_running_loop().run_in_executor(_POOL, _make_with_pauses, urls)


def _make_with_pauses(urls: list[str]) -> list[str]:
    """A code holds the interpreter's lock for some milliseconds, so others get as long after each. A subprocess would
    take as long to start as thirty codes."""
    svgs = []
    for url in urls:
        begun = time.thread_time()
        svgs.append(inline_svg(url))
        time.sleep(time.thread_time() - begun)
    return svgs


def svg_file(url: str) -> bytes:
    """Return the QR code of a URL as an SVG file."""
    file = BytesIO()
    _code_of(url).save(file, kind="svg", border=4, omitsize=True, svgclass=None, lineclass=None, light=BACKGROUND)
    return file.getvalue()


def _code_of(url: str) -> segno.QRCode:
    return segno.make(url, error="m", micro=False)
