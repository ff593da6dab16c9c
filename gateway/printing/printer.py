"""Renders PDFs for requests, without blocking the event loop.

Typst 0.15 renders the PDFs. It checks PDF/A-2a and PDF/UA-1 while it exports, embeds subsets of fonts, breaks Chinese
lines, takes 10 ms a page, and never reads data as markup. WeasyPrint needs Pango from the system. With ReportLab and
fpdf2 we would have to do the layout by hand.

The gateway makes the PDF, because services run on eventlet, where the layout of a page would block every other RPC, and
files should not go over the broker.
"""

from __future__ import annotations

import asyncio
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Final

from gateway.printing import pdf

HEADERS: Final = {
    "Content-Security-Policy": "default-src 'none'; sandbox",
    "X-Content-Type-Options": "nosniff",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Cache-Control": "no-store",
}
_printer: Final = ThreadPoolExecutor(1, thread_name_prefix="documents")
"""The thread in which PDFs are made. There is only one, since the compiler makes one document at a time. Documents wait
here, and not in the threads that files or RPCs need."""


async def render(data: dict[str, Any], template: Path) -> bytes:
    """Return the PDF that a template makes from the data. Nothing is recorded, so use `certificates.download` for the
    document of a result."""
    return await asyncio.get_running_loop().run_in_executor(_printer, pdf.render, data, template)


async def render_with_page_images(data: dict[str, Any], template: Path) -> tuple[bytes, list[bytes]]:
    return await asyncio.get_running_loop().run_in_executor(_printer, pdf.render_with_page_images, data, template)


async def render_page_images(data: dict[str, Any], template: Path) -> list[bytes]:
    _, images = await render_with_page_images(data, template)
    return images


async def find_unprinted(text: str) -> list[str]:
    """Return the characters that a document shows as numbers, because no font has them."""
    return await asyncio.get_running_loop().run_in_executor(_printer, pdf.unprinted, text)
