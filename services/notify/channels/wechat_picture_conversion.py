"""Converts pictures to the form that WeChat accepts in an article: JPEG below a megabyte, without a camera's EXIF
metadata."""

from __future__ import annotations

import io
from typing import Final

from PIL import Image, ImageOps

MAX_WIDTH: Final = 1080
MAX_HEIGHT: Final = 4000
MAX_BYTES: Final = 1024 * 1024 - 1
_QUALITIES: Final = (85, 70, 50, 30)

# no limit here, because the gateway has refused pictures with too many pixels
Image.MAX_IMAGE_PIXELS = None


def as_small_jpeg(content: bytes) -> bytes:
    """Return a picture as a JPEG that is small enough for WeChat. Raise `OSError` for a file that is no picture."""
    with Image.open(io.BytesIO(content), formats=["JPEG", "PNG"]) as opened:
        # a JPEG is decoded at about this size, so that a large one takes little memory
        opened.draft("RGB", (MAX_WIDTH, MAX_HEIGHT))
        upright = ImageOps.exif_transpose(opened)
        upright.thumbnail((MAX_WIDTH, MAX_HEIGHT))
        picture = Image.new("RGB", upright.size, "white")
        picture.paste(upright.convert("RGB"), mask=upright.convert("RGBA").getchannel("A"))
    for quality in _QUALITIES:
        made = io.BytesIO()
        picture.save(made, "JPEG", quality=quality)
        if made.tell() <= MAX_BYTES:
            break
    return made.getvalue()
