"""Thumbnails of files, by which people recognise them.

The file is untrusted, so this runs in a sandboxed subprocess.
"""

from __future__ import annotations

import io
from typing import IO, Any, Final

from PIL import Image

from gateway.files import sandbox_runner
from gateway.files.images.colour_conversion import normalize
from gateway.files.pdf.rendering import render_part
from gateway.files.store import FileStore, translate_store_errors
from gateway.fonts import await_fonts
from onehall.contracts.files import MEDIA_TYPES, PDF, PICTURES

SIDE: Final = 320
"""The length of a thumbnail's longer side in pixels. This is twice the length on the page, since phones have
high-resolution screens."""
SUPPORTED_TYPES: Final = (*(MEDIA_TYPES[kind] for kind in PICTURES), MEDIA_TYPES[PDF])
_QUALITY: Final = 75


def downscale(file: IO[bytes], side: int) -> bytes:
    """Return a smaller JPEG of a picture. Its longer side has `side` pixels."""
    with Image.open(file, formats=("JPEG", "PNG")) as picture:
        # decode a JPEG at a smaller scale, which takes a fraction of the time
        picture.draft("RGB", (side * 2, side * 2))
        small = normalize(picture).convert("RGB")
    small.thumbnail((side, side))
    output = io.BytesIO()
    small.save(output, "JPEG", quality=_QUALITY)
    return output.getvalue()


async def thumbnail(store: FileStore, file: dict[str, Any]) -> bytes | None:
    """Return the thumbnail of a file, or of its first page. `file` is the response of `cases.get_attachment`.

    Raise `FileRefused`.
    """
    parts = [(name, length) for name, length in file["parts"]]
    task, arguments = (render_part, (1, SIDE)) if file["media_type"] == MEDIA_TYPES[PDF] else (downscale, (SIDE,))
    if task is render_part:
        await await_fonts()
    with translate_store_errors():
        return await sandbox_runner.call(task, lambda: store.open(file["id"], parts), *arguments)
