"""Strips metadata (EXIF, XMP) that a camera or other software has written into a picture: the location, the time, the
device, and its owner.

Pictures that everybody may see are stored without this data. Pictures in people's ratings and messages are reduced to
their pixels.

This decodes untrusted files, so it runs in a sandboxed subprocess (`chassis.formats.sandbox_runner`).
"""

from __future__ import annotations

import io
from typing import IO, Final

from PIL import ExifTags, Image

from chassis.formats.images.colour_conversion import normalize

_NOTES: Final = ("xmp", "XML:com.adobe.xmp", "photoshop", "comment")
_QUALITY: Final = 92
"""The quality of a JPEG that has other pictures inside, as phones write it. Any other JPEG keeps its quality."""

_LONGEST_SIDE: Final = 2560
"""The most pixels on the longer side of a picture in a rating or message. The small print of a photographed document
can still be read."""


def strip_metadata(file: IO[bytes]) -> bytes | None:
    """Return a JPEG or PNG without the metadata that a camera or other software has written into it. Return `None` if
    the picture has no such data. The picture is still shown upright. Raise `OSError` if the picture is incomplete."""
    with Image.open(file, formats=["JPEG", "PNG"]) as picture:
        found = picture.getexif()
        retained = Image.Exif()
        if ExifTags.Base.Orientation in found:
            retained[ExifTags.Base.Orientation] = found[ExifTags.Base.Orientation]
        has_notes = any(picture.info.get(name) for name in _NOTES) or bool(getattr(picture, "text", None))
        if dict(found) == dict(retained) and not has_notes:
            return None
        output = io.BytesIO()
        colours = picture.info.get("icc_profile")
        if picture.format == "PNG":
            is_moving = getattr(picture, "is_animated", False)
            picture.save(output, "PNG", save_all=is_moving, exif=retained, icc_profile=colours)
        else:
            quality = "keep" if picture.format == "JPEG" else _QUALITY
            picture.save(output, "JPEG", quality=quality, exif=retained, icc_profile=colours, comment=b"")
        return output.getvalue()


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
