"""Image conversion: converts a picture of any format to a JPEG, PNG or PDF that its document accepts, and shrinks it no
more than necessary.

This decodes untrusted files, so it runs in a sandboxed subprocess.
"""

from __future__ import annotations

import io
from collections.abc import Sequence
from typing import IO, Final

from PIL import Image, UnidentifiedImageError

from contracts.files import JPEG, PDF, PNG
from gateway.files import mp4_validation
from gateway.files.errors import FileRefused
from gateway.files.images import heic
from gateway.files.images.colour_conversion import as_seen
from gateway.files.type_detection import MOST_PIXELS

FORMATS: Final = ("JPEG", "PNG", "WEBP", "GIF", "BMP", "DIB", "TIFF", "AVIF")
MOST_PAGES: Final = 200

_QUALITIES: Final = (90, 80)
"""The JPEG qualities to try before the picture itself is made smaller. On paper nobody sees the difference."""
_QUALITY_OF_PAGES: Final = 80
_MOST_COLOURS: Final = 128
"""Up to this number of colours, a picture is saved as a PNG. Then the PNG may be the smaller file, and letters in it
stay sharp. Photos have more colours."""
_ALMOST: Final = 0.95
_LONG_SIDE_OF_A4: Final = 11.7
"""The height of an A4 page in inches."""
_MOST_STRETCHED: Final = 4
_SMALLER_COPY: Final = 1
"""The flag of a page in a TIFF that is only a preview of another page (TIFF 6.0, `NewSubfileType`)."""
_NEW_SUBFILE_TYPE: Final = 254


def fitted(file: IO[bytes], types: Sequence[str], most: int) -> bytes:
    """Return the picture as a file of one of the `types`, with at most `most` bytes. Raise `FileRefused`.

    If the picture is an animation, only its first frame is kept. A TIFF with several pages becomes a PDF.
    """
    try:
        return _fitted(file, types, most)
    except (OSError, ValueError, SyntaxError) as error:
        # the phone that took the picture can save it as JPEG, so this error has a text that says how
        raise FileRefused("heic" if _may_be_heic(file) else "broken") from error


def _may_be_heic(file: IO[bytes]) -> bool:
    file.seek(0)
    beginning = file.read(12)
    return mp4_validation.begins(beginning) and b"avif" not in beginning


def _opened(file: IO[bytes]) -> Image.Image:
    try:
        return Image.open(file, formats=FORMATS)
    except UnidentifiedImageError:
        if not _may_be_heic(file):
            raise
    file.seek(0)
    return heic.decode(file.read(), MOST_PIXELS)


def _fitted(file: IO[bytes], types: Sequence[str], most: int) -> bytes:
    with _opened(file) as picture:
        if picture.format == "TIFF":
            pages = _pages(picture)
            if len(pages) > 1:
                if PDF not in types:
                    raise FileRefused("pages")
                return _as_pdf(picture, pages, most)
            picture.seek(pages[0])
        return _encoded(_decoded(picture), types, most)


def _decoded(picture: Image.Image) -> Image.Image:
    width, height = picture.size
    if width * height > MOST_PIXELS:
        # only a JPEG can be decoded at half its size from the start
        picture.draft(None, (width // 2, height // 2))
    if picture.width * picture.height > MOST_PIXELS:
        raise FileRefused("image-size")
    return as_seen(picture)


def _encoded(picture: Image.Image, types: Sequence[str], most: int) -> bytes:
    drawn = b""
    if PNG in types and (JPEG not in types or picture.getcolors(_MOST_COLOURS)):
        drawn = _saved(picture, "PNG")
    if JPEG not in types:
        return _shrunk(picture, "PNG", drawn, most)
    # a JPEG cannot have 1 bit for a pixel
    picture = picture.convert("L") if picture.mode == "1" else picture
    made = b""
    for quality in _QUALITIES:
        made = _saved(picture, "JPEG", quality=quality)
        if drawn and len(drawn) <= min(len(made), most):
            return drawn
        if len(made) <= most:
            return made
    return _shrunk(picture, "JPEG", made, most, quality=_QUALITIES[-1])


def _shrunk(picture: Image.Image, kind: str, made: bytes, most: int, **options: int) -> bytes:
    """Return the picture as a file of at most `most` bytes, with as many pixels as possible. `made` is the file at the
    picture's present size."""
    while len(made) > most:
        by = min(_ALMOST, (most / len(made)) ** 0.5)
        size = max(1, int(picture.width * by)), max(1, int(picture.height * by))
        grey = picture.convert("L") if picture.mode == "1" else picture
        picture = grey.resize(size, Image.Resampling.LANCZOS, reducing_gap=3)
        made = _saved(picture, kind, **options)
    return made


def _saved(picture: Image.Image, kind: str, **options: int) -> bytes:
    made = io.BytesIO()
    picture.save(made, kind, **options)
    return made.getvalue()


def _pages(picture: Image.Image) -> list[int]:
    """Return the numbers of the pages in a TIFF. Pages that are only a preview of another one are left out."""
    count = getattr(picture, "n_frames", 1)
    if count > MOST_PAGES:
        raise FileRefused("too-large")
    pages = []
    for number in range(count):
        picture.seek(number)
        if not int(picture.tag_v2.get(_NEW_SUBFILE_TYPE, 0)) & _SMALLER_COPY:  # type: ignore[attr-defined]
            pages.append(number)
    return pages or [0]


def _as_pdf(picture: Image.Image, pages: list[int], most: int) -> bytes:
    by = 1.0
    while True:
        made = io.BytesIO()
        for number in pages:
            picture.seek(number)
            page = _page(picture, by)
            # save one page at a time: otherwise the library keeps all pages in memory
            dots = max(page.size) / _LONG_SIDE_OF_A4
            quality = {} if page.mode == "1" else {"quality": _QUALITY_OF_PAGES}
            page.save(made, "PDF", resolution=dots, append=number != pages[0], **quality)
            if made.tell() > most and by < 1 / 8:
                raise FileRefused("too-large")
        if len(made.getvalue()) <= most:
            return made.getvalue()
        by *= min(_ALMOST, (most / len(made.getvalue())) ** 0.5)


def _page(picture: Image.Image, by: float) -> Image.Image:
    """Return a page of a TIFF with the same proportions as on paper. In a fax, it may have only half as many dots down
    as across, so it is stretched."""
    across, down = map(float, picture.info.get("dpi", (1, 1)))
    stretched = across / down if down and 1 <= across / down < _MOST_STRETCHED else 1
    page = _decoded(picture)
    size = max(1, int(page.width * by)), max(1, int(page.height * by * stretched))
    if size == page.size:
        return page
    # letters with 1 bit for a pixel can stay black and white if the page is not made smaller
    grey = page if page.mode != "1" or by == 1 else page.convert("L")
    return grey.resize(size, Image.Resampling.LANCZOS if grey.mode != "1" else Image.Resampling.NEAREST)
