"""Thumbnails of files, by which people recognise them.

The file is untrusted, so this runs in a sandboxed subprocess.
"""

from __future__ import annotations

from functools import partial
from typing import Final

from chassis.domain.responses.documents import StoredAttachment
from chassis.formats import sandbox_runner
from chassis.formats.images.downscaling import downscale
from chassis.formats.pdf.rendering import render_part
from gateway.files.store import FileStore, translate_store_errors
from gateway.printing.fonts import FONTS, await_fonts
from onehall.contracts.files import MEDIA_TYPES, PDF, PICTURES

SIDE: Final = 320
"""The length of a thumbnail's longer side in pixels. This is twice the length on the page, since phones have
high-resolution screens."""
SUPPORTED_TYPES: Final = (*(MEDIA_TYPES[kind] for kind in PICTURES), MEDIA_TYPES[PDF])


async def thumbnail(store: FileStore, file: StoredAttachment) -> bytes | None:
    """Return the thumbnail of a file, or of its first page. `file` is the response of `cases.get_attachment`.

    Raise `FileRefused`.
    """
    parts = [(name, length) for name, length in file["parts"]]
    open_file = partial(store.open, file["id"], parts)
    with translate_store_errors():
        if file["media_type"] != MEDIA_TYPES[PDF]:
            return await sandbox_runner.call(downscale, open_file, SIDE)
        await await_fonts()
        return await sandbox_runner.call(render_part, open_file, str(FONTS), 1, SIDE)
