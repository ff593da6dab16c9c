"""Re-encodes a city's logo and picture, and draws the header's logo and the app's icons from them.

The files are untrusted, so all of this runs in a sandboxed subprocess.
"""

from __future__ import annotations

import io
import math
import re
from typing import IO, Final

from PIL import Image, ImageChops, ImageFilter, ImageOps, ImageStat

from gateway.files.errors import FileRefused
from gateway.files.images.colour_conversion import normalize
from gateway.files.images.conversion import FORMATS
from gateway.files.type_detection import MAX_PIXELS
from gateway.home_picture import MAX_BYTES

_LOGO_SIZE: Final = (1536, 512)
_HEADER_SIZE: Final = (720, 120)
"""Three times the logo's size on a page, for the screens of phones."""
_PLACE_SIZE: Final = (880, 352)
_LIGHT: Final = 225
"""From this brightness on, of 255, a pixel can hardly be told from white."""
_WIDE: Final = 2
_SAFE_ZONE: Final = 0.8
"""The diameter of the circle that no launcher crops from a maskable icon (Web Application Manifest, 2.3)."""


def clean_logo(file: IO[bytes]) -> bytes:
    """Return a logo as a PNG without empty margins and without metadata. What is transparent stays so."""
    with _opened(file) as picture:
        is_transparent = picture.has_transparency_data
        logo = (ImageOps.exif_transpose(picture) if is_transparent else normalize(picture)).convert("RGBA")
    box = _ink(logo).getbbox()
    if box is None:
        raise FileRefused("empty")
    logo = logo.crop(box)
    logo.info = {}
    logo.thumbnail(_LOGO_SIZE)
    output = _png(logo)
    while len(output) > MAX_BYTES:
        output = _png(logo.quantize())
        logo.thumbnail((logo.width * 4 // 5 + 1, logo.height * 4 // 5 + 1))
    return output


def clean_place_picture(file: IO[bytes]) -> bytes:
    """Return the middle of a picture as a JPEG in the shape that the home page has for it."""
    with _opened(file) as picture:
        cropped = ImageOps.fit(normalize(picture).convert("RGB"), _PLACE_SIZE)
    for quality in range(85, 0, -10):
        output = io.BytesIO()
        cropped.save(output, "JPEG", quality=quality, optimize=True)
        if output.tell() <= MAX_BYTES:
            break
    return output.getvalue()


def header_logo(file: IO[bytes], colour: str) -> bytes:
    """Return the logo for the white header. A white logo, made for a coloured banner, gets the main colour behind."""
    logo = _opened(file).convert("RGBA")
    logo.thumbnail(_HEADER_SIZE)
    if _is_light(logo):
        margin = logo.height // 3
        logo = _centred(logo, (logo.width + margin, logo.height + margin), colour)
    return _png(logo)


def logo_icon(file: IO[bytes], colour: str, side: int, is_maskable: bool) -> bytes:
    """Return a square, opaque icon with the logo in its middle."""
    logo = _emblem(_opened(file).convert("RGBA"))
    corners = {logo.getpixel((x, y)) for x in (0, logo.width - 1) for y in (0, logo.height - 1)}
    corner = corners.pop()
    # a logo on a background of its own would be a box in a box
    if not corners and isinstance(corner, tuple) and corner[3] == 255:
        background = f"#{bytes(corner).hex()}"
    else:
        background = colour if _is_light(logo) else "#ffffff"
    scale = side * (_SAFE_ZONE / math.hypot(*logo.size) if is_maskable else 0.84 / max(logo.size))
    sized = logo.resize((math.ceil(logo.width * scale), math.ceil(logo.height * scale)), Image.Resampling.LANCZOS)
    return _png(_centred(sized, (side, side), background).convert("RGB"))


def default_icon(file: IO[bytes], colour: str, side: int) -> bytes:
    """Return the shipped icon, a white hall, on another colour."""
    shape = ImageOps.autocontrast(_opened(file).convert("L")).resize((side, side), Image.Resampling.LANCZOS)
    return _png(ImageOps.colorize(shape, colour, "white"))


def _opened(file: IO[bytes]) -> Image.Image:
    picture = Image.open(file, formats=FORMATS)
    picture.draft(None, _LOGO_SIZE)
    if picture.width * picture.height > MAX_PIXELS:
        raise FileRefused("image-size")
    return picture


def _ink(logo: Image.Image) -> Image.Image:
    """Return a mask of what is not background: what is not transparent, or in an opaque logo what is not white."""
    alpha = logo.getchannel("A")
    if alpha.getextrema()[0] != 255:
        return alpha.point(lambda value: 255 * (value > 16))
    return logo.convert("L").point(lambda value: 255 * (value < 245))


def _is_light(logo: Image.Image) -> bool:
    """Return whether much of the logo's outline would be lost on white. White inside a dark shape is not."""
    ink = _ink(logo)
    if logo.getchannel("A").getextrema()[0] == 255 or ink.getbbox() is None:
        return False
    outline = ImageChops.subtract(ink, ink.filter(ImageFilter.MinFilter(3)))
    light = logo.convert("L").point(lambda value: int(value >= _LIGHT))
    return outline.getbbox() is not None and ImageStat.Stat(light, outline).mean[0] > 0.5


def _emblem(logo: Image.Image) -> Image.Image:
    """Return the emblem before the words of a wide logo, since nobody could read them in an icon. It ends at the widest
    gap near the beginning. A logo without one stays whole."""
    if logo.width < logo.height * _WIDE:
        return logo
    columns = bytes(_ink(logo).getprojection()[0])
    gaps = re.compile(rb"\0+").finditer(columns, logo.height // 2, logo.height * _WIDE)
    gap = max(gaps, key=lambda each: len(each[0]), default=None)
    return logo.crop((0, 0, gap.start(), logo.height)) if gap and len(gap[0]) * 10 >= logo.height else logo


def _centred(logo: Image.Image, size: tuple[int, int], background: str) -> Image.Image:
    canvas = Image.new("RGBA", size, background)
    canvas.alpha_composite(logo, ((size[0] - logo.width) // 2, (size[1] - logo.height) // 2))
    return canvas


def _png(picture: Image.Image) -> bytes:
    output = io.BytesIO()
    picture.save(output, "PNG", optimize=True)
    return output.getvalue()
