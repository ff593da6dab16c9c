"""Pages of a PDF as pictures, for officers who decide by a document, and for clients that cannot print a PDF.

PDFium renders what browsers render, and its licence lets us ship it. Browsers may not cache a rendered page, so no view
bypasses the access log. Rendered pages are never written to the store, so deleting a file leaves nothing behind there.
"""

from __future__ import annotations

import io
import json
from collections.abc import Mapping
from typing import Any, Final

from chassis.formats import sandbox_runner
from chassis.formats.pdf.rendering import list_parts, render_part
from gateway.files.store import FileStore, translate_store_errors
from gateway.printing.fonts import FONTS, await_fonts
from onehall.contracts.errors import NotFound

MEDIA_TYPE: Final = "image/jpeg"
MAX_WIDTH: Final = 2_480
"""The largest width of a page's picture, in pixels. This is the width of A4 at 300 dots an inch."""
_MIN_WIDTH: Final = 16
_PRINT_WIDTH: Final = 1_820
"""The width of a page that is printed, in pixels: A4 at 220 dots an inch."""


async def sheets(document: bytes) -> list[bytes]:
    """Return all pages of a PDF of ours as JPEGs that are clear enough to be printed."""
    count = len(json.loads(await sandbox_runner.call(list_parts, lambda: io.BytesIO(document)) or b"[]"))
    drawings = [
        await sandbox_runner.call(render_part, lambda: io.BytesIO(document), str(FONTS), each + 1, _PRINT_WIDTH)
        for each in range(count)
    ]
    return [each for each in drawings if each is not None]


async def page_numbers(store: FileStore, file: Mapping[str, Any]) -> list[int]:
    """Return the number of the page that each picture of a PDF shows. A very long page has several pictures.

    `file` is the record of the PDF, as `cases.get_attachment` returns it. Raise `FileRefused`.
    """
    pages: list[int] = json.loads(await _call(list_parts, store, file) or b"[]")
    return pages


async def page_image(store: FileStore, file: Mapping[str, Any], number: int, width: int) -> bytes:
    """Return a picture of a PDF as a JPEG that is `width` pixels wide, or wider if the page is very large. The first
    picture is number 1.

    Raise `NotFound` if there is no such picture, and `FileRefused` if the file cannot be read.
    """
    await await_fonts()
    image = await _call(render_part, store, file, str(FONTS), number, min(max(width, _MIN_WIDTH), MAX_WIDTH), True)
    if image is None:
        raise NotFound("page", str(number))
    return image


async def _call(
    task: sandbox_runner.Task, store: FileStore, file: Mapping[str, Any], *arguments: object
) -> bytes | None:
    stored = [(name, length) for name, length in file["parts"]]
    with translate_store_errors():
        return await sandbox_runner.call(task, lambda: store.open(file["id"], stored), *arguments)
