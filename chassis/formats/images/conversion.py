"""Image conversion: converts a picture of any format to a JPEG, PNG or PDF that its document accepts, and shrinks it no
more than necessary.

This decodes untrusted files, so it runs in a sandboxed subprocess.
"""

from __future__ import annotations

import io
from collections.abc import Sequence
from typing import IO, Final

from PIL import Image, UnidentifiedImageError

from chassis.formats import mp4_validation
from chassis.formats.errors import FileRefused
from chassis.formats.images import heic
from chassis.formats.images.colour_conversion import normalize
from chassis.formats.type_detection import MAX_PIXELS
from onehall.contracts.files import JPEG, PDF, PNG

FORMATS: Final = ("JPEG", "PNG", "WEBP", "GIF", "BMP", "DIB", "TIFF", "AVIF")
MAX_PAGES: Final = 200

_QUALITIES: Final = (90, 80)
"""The JPEG qualities to try before the picture itself is made smaller. On paper nobody sees the difference."""
_QUALITY_OF_PAGES: Final = 80
_MAX_COLOURS: Final = 128
"""Up to this number of colours, a picture is saved as a PNG. Then the PNG may be the smaller file, and letters in it
stay sharp. Photos have more colours."""
_MAX_SCALE_STEP: Final = 0.95
_LONG_SIDE_OF_A4: Final = 11.7
"""The height of an A4 page in inches."""
_MAX_STRETCH: Final = 4
_SMALLER_COPY: Final = 1
"""The flag of a page in a TIFF that is only a preview of another page (TIFF 6.0, `NewSubfileType`)."""
_NEW_SUBFILE_TYPE: Final = 254


def convert_to_fit(file: IO[bytes], types: Sequence[str], max_bytes: int) -> bytes:
    """Return the picture as a file of one of the `types`, with at most `max_bytes` bytes. Raise `FileRefused`.

    If the picture is an animation, only its first frame is kept. A TIFF with several pages becomes a PDF.
    """
    try:
        return _convert(file, types, max_bytes)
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
    return heic.decode(file.read(), MAX_PIXELS)


def _convert(file: IO[bytes], types: Sequence[str], max_bytes: int) -> bytes:
    with _opened(file) as picture:
        if picture.format == "TIFF":
            pages = _pages(picture)
            if len(pages) > 1:
                if PDF not in types:
                    raise FileRefused("pages")
                return _as_pdf(picture, pages, max_bytes)
            picture.seek(pages[0])
        return _encoded(_decoded(picture), types, max_bytes)


def _decoded(picture: Image.Image) -> Image.Image:
    width, height = picture.size
    if width * height > MAX_PIXELS:
        # only a JPEG can be decoded at half its size from the start
        picture.draft(None, (width // 2, height // 2))
    if picture.width * picture.height > MAX_PIXELS:
        raise FileRefused("image-size")
    return normalize(picture)


def _encoded(picture: Image.Image, types: Sequence[str], max_bytes: int) -> bytes:
    png = b""
    if PNG in types and (JPEG not in types or picture.getcolors(_MAX_COLOURS)):
        png = _saved(picture, "PNG")
    if JPEG not in types:
        return _shrunk(picture, "PNG", png, max_bytes)
    # a JPEG cannot have 1 bit for a pixel
    picture = picture.convert("L") if picture.mode == "1" else picture
    output = b""
    for quality in _QUALITIES:
        output = _saved(picture, "JPEG", quality=quality)
        if png and len(png) <= min(len(output), max_bytes):
            return png
        if len(output) <= max_bytes:
            return output
    return _shrunk(picture, "JPEG", output, max_bytes, quality=_QUALITIES[-1])


def _shrunk(picture: Image.Image, kind: str, output: bytes, max_bytes: int, **options: int) -> bytes:
    """Return the picture as a file of at most `max_bytes` bytes, with as many pixels as possible. `output` is the file
    at the picture's present size."""
    while len(output) > max_bytes:
        scale = min(_MAX_SCALE_STEP, (max_bytes / len(output)) ** 0.5)
        size = max(1, int(picture.width * scale)), max(1, int(picture.height * scale))
        grey = picture.convert("L") if picture.mode == "1" else picture
        picture = grey.resize(size, Image.Resampling.LANCZOS, reducing_gap=3)
        output = _saved(picture, kind, **options)
    return output


def _saved(picture: Image.Image, kind: str, **options: int) -> bytes:
    output = io.BytesIO()
    picture.save(output, kind, **options)
    return output.getvalue()


def _pages(picture: Image.Image) -> list[int]:
    """Return the numbers of the pages in a TIFF. Pages that are only a preview of another one are left out."""
    count = getattr(picture, "n_frames", 1)
    if count > MAX_PAGES:
        raise FileRefused("too-large")
    pages = []
    for number in range(count):
        picture.seek(number)
        if not int(picture.tag_v2.get(_NEW_SUBFILE_TYPE, 0)) & _SMALLER_COPY:  # type: ignore[attr-defined]
            pages.append(number)
    return pages or [0]


def _as_pdf(picture: Image.Image, pages: list[int], max_bytes: int) -> bytes:
    scale = 1.0
    while True:
        output = io.BytesIO()
        for number in pages:
            picture.seek(number)
            page = _page(picture, scale)
            # save one page at a time: otherwise the library keeps all pages in memory
            dots = max(page.size) / _LONG_SIDE_OF_A4
            quality = {} if page.mode == "1" else {"quality": _QUALITY_OF_PAGES}
            page.save(output, "PDF", resolution=dots, append=number != pages[0], **quality)
            if output.tell() > max_bytes and scale < 1 / 8:
                raise FileRefused("too-large")
        if len(output.getvalue()) <= max_bytes:
            return output.getvalue()
        scale *= min(_MAX_SCALE_STEP, (max_bytes / len(output.getvalue())) ** 0.5)


def _page(picture: Image.Image, scale: float) -> Image.Image:
    """Return a page of a TIFF with the same proportions as on paper. In a fax, it may have only half as many dots down
    as across, so it is stretched."""
    across, down = map(float, picture.info.get("dpi", (1, 1)))
    stretched = across / down if down and 1 <= across / down < _MAX_STRETCH else 1
    page = _decoded(picture)
    size = max(1, int(page.width * scale)), max(1, int(page.height * scale * stretched))
    if size == page.size:
        return page
    # letters with 1 bit for a pixel can stay black and white if the page is not made smaller
    grey = page if page.mode != "1" or scale == 1 else page.convert("L")
    return grey.resize(size, Image.Resampling.LANCZOS if grey.mode != "1" else Image.Resampling.NEAREST)
