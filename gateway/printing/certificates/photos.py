"""The photo on a certificate, in the size of an identity photo."""

from __future__ import annotations

import base64
from typing import Final

from chassis.domain.responses.documents import StoredAttachment
from gateway.files.certificate_photo import printable_jpeg
from gateway.files.store import FileStore, translate_store_errors
from onehall.contracts.files import JPEG, MEDIA_TYPES

_FRAME: Final = 'xmlns="http://www.w3.org/2000/svg" viewBox="0 0 35 45"'
"""Attributes of the photo's SVG, with its size in millimetres. This is the size of photos for identity cards (GA/T
1180)."""


async def as_svg(store: FileStore, file: StoredAttachment) -> str:
    """Return an uploaded picture as an SVG in the format of an identity photo. `file` is the record of the picture that
    `cases` returns. Raise `FileRefused`."""
    parts = [(name, length) for name, length in file["parts"]]
    with translate_store_errors():
        jpeg = await printable_jpeg(lambda: store.open(file["id"], parts))
    data = f"data:{MEDIA_TYPES[JPEG]};base64,{base64.b64encode(jpeg).decode()}"
    return f'<svg {_FRAME}><image width="35" height="45" preserveAspectRatio="xMidYMid slice" href="{data}"/></svg>'
