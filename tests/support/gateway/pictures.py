"""Sample pictures and a stub for tests of picture uploads."""

from __future__ import annotations

import io
from typing import Any

from PIL import ExifTags, Image

ID = "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71"


class NullScanner:
    """A fake virus scanner that never finds a virus."""

    async def scan(self, chunks: Any) -> None:
        async for _ in chunks:
            pass


GPS_POSITION = {1: "N", 2: (30.0, 27.0, 12.0), 3: "E", 4: (106.0, 38.0, 3.0)}


def taken(kind, **more):
    """Return a picture in the form in which a phone saves it. It is turned on its side, and its Exif data name the
    location and the device."""
    exif = Image.Exif()
    exif[ExifTags.Base.Orientation] = 6
    exif[ExifTags.Base.Model] = "Telephone 12"
    exif.get_ifd(ExifTags.IFD.GPSInfo).update(GPS_POSITION)
    file = io.BytesIO()
    Image.linear_gradient("L").convert("RGB").save(file, kind, exif=exif, **more)
    return file
