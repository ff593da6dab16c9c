"""The picture on the home page: the tenant's own, or one that suits every city."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from pathlib import Path
from typing import Final, Self

DEFAULT_PICTURE_URL: Final = "/static/place.svg"
MEDIA_TYPES: Final = {
    ".svg": "image/svg+xml",
    ".png": "image/png",
    ".jpg": "image/jpeg",
    ".jpeg": "image/jpeg",
    ".webp": "image/webp",
}
MAX_BYTES: Final = 100_000
"""The maximum size of the picture in bytes. The limit is low, because people open the home page on old phones and slow
connections."""


@dataclass(frozen=True, slots=True)
class HomePicture:
    content: bytes
    media_type: str

    @classmethod
    def read(cls, file: str) -> Self:
        """Read the tenant's picture from a file. Raise `ValueError` if its type or its size is wrong, or if it cannot
        be read."""
        path = Path(file)
        media_type = MEDIA_TYPES.get(path.suffix.lower())
        if media_type is None:
            raise ValueError(f"the name of the file must end in {' or '.join(MEDIA_TYPES)}")
        try:
            content = path.read_bytes()
        except OSError as error:
            raise ValueError(f"the file cannot be read: {error.strerror}") from None
        if not 0 < len(content) <= MAX_BYTES:
            raise ValueError(f"the file has {len(content):,} bytes, but must have 1 to {MAX_BYTES:,}")
        return cls(content, media_type)

    @property
    def address(self) -> str:
        """The URL at which browsers load the picture. It contains a hash of the content, so that browsers may cache the
        picture and still notice a new one."""
        return f"/place-picture?v={hashlib.sha256(self.content).hexdigest()[:12]}"
