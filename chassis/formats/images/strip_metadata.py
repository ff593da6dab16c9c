"""Strips metadata (EXIF, XMP) that a camera or other software has written into a picture: the location, the time, the
device, and its owner.

Applicants' pictures, and those that everybody may see, are stored without this data. Pictures in people's ratings and
messages are reduced to their pixels.

This decodes untrusted files, so it runs in a sandboxed subprocess (`chassis.formats.sandbox_runner`).
"""

from __future__ import annotations

import io
from typing import IO, Final

from PIL import Image

from chassis.formats.images.colour_conversion import normalize
from chassis.formats.images.metadata_filter import filter_metadata

_LONGEST_SIDE: Final = 2560
"""The most pixels on the longer side of a picture in a rating or message. The small print of a photographed document
can still be read."""


def strip_metadata(file: IO[bytes]) -> bytes | None:
    """Return a JPEG or PNG without the metadata that a camera or other software has written into it. Return `None` if
    the picture has no such data. The picture is still shown upright. Raise `FileRefused`."""
    file.seek(0)
    original = file.read()
    stripped = b"".join(filter_metadata([original]))
    return None if stripped == original else stripped


def only_pixels(file: IO[bytes]) -> bytes:
    """Return a new JPEG with the pixels of a JPEG or PNG. Raise `OSError` if the picture is incomplete.

    Everything else is dropped, since colour profiles, content credentials and the way in which a device compresses can
    also say whose picture it is.
    """
    with Image.open(file, formats=["JPEG", "PNG"]) as picture:
        # decode a JPEG at a smaller scale from the start, which is faster
        picture.draft(None, (_LONGEST_SIDE, _LONGEST_SIDE))
        shown = normalize(picture)
        shown.thumbnail((_LONGEST_SIDE, _LONGEST_SIDE))
        pixels = Image.new("RGB", shown.size)
        pixels.paste(shown.convert("RGB"))
        output = io.BytesIO()
        pixels.save(output, "JPEG", quality=85)
        return output.getvalue()
