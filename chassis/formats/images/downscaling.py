"""Scales an untrusted picture down. This runs in the sandbox."""

from __future__ import annotations

import io
from typing import IO, Final

from PIL import Image

from chassis.formats.images.colour_conversion import normalize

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
