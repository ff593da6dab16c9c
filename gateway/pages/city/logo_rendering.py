"""Re-encodes a city's logo and picture, and draws the header's logo and the app's icons from them.

The files are untrusted, so all of this runs in a sandboxed subprocess.
"""

from __future__ import annotations

import io
import math
import re
from pathlib import Path
from statistics import median
from typing import IO, Final

from PIL import Image, ImageChops, ImageFilter, ImageOps, ImageStat

from chassis.formats.errors import FileRefused
from chassis.formats.images.colour_conversion import normalize
from chassis.formats.images.conversion import FORMATS
from chassis.formats.type_detection import MAX_PIXELS
from gateway.files.home_picture import MAX_BYTES

_LOGO_SIZE: Final = (1536, 512)
_HEADER_SIZE: Final = (1440, 96)
_HEADER_MARGIN: Final = 12
"""With its margin a logo is three times as high as in a header, for the screens of phones."""
_PLACE_SIZE: Final = (880, 352)
_LIGHT: Final = 190
"""From this brightness on, of 255, a pixel is hard to see on white. Gold has about 200."""
_WIDE: Final = 2
_TALL: Final = 1.25
_MAX_ICON_RATIO: Final = 3
SHIPPED_ICON: Final = Path(__file__).parents[2] / "static" / "icons" / "app-512.png"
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
    """Return the logo for a wide header. Headers are low, so of a tall logo this is the emblem."""
    logo = _opened(file).convert("RGBA")
    if logo.height > logo.width:
        logo = _emblem(logo)
    return _on_plate(logo, colour)


def compact_logo(file: IO[bytes], colour: str) -> bytes:
    """Return the logo for a header with little room: its emblem, if it has one."""
    return _on_plate(_emblem(_opened(file).convert("RGBA")), colour)


def logo_icon(file: IO[bytes], colour: str, side: int, is_maskable: bool) -> bytes:
    """Return a square, opaque icon with the logo in its middle. A line of words would be a smear there, so a logo that
    has nothing else gets the shipped icon."""
    logo = _emblem(_opened(file).convert("RGBA"))
    if max(logo.size) > min(logo.size) * _MAX_ICON_RATIO:
        return default_icon(io.BytesIO(SHIPPED_ICON.read_bytes()), colour, side)
    background = _background_for(logo, colour)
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


def _on_plate(logo: Image.Image, colour: str) -> bytes:
    """Return the logo on an opaque background that suits it, so that it can be seen in a header of any colour."""
    scale = min(_HEADER_SIZE[0] / logo.width, _HEADER_SIZE[1] / logo.height)
    sized = logo.resize((math.ceil(logo.width * scale), math.ceil(logo.height * scale)), Image.Resampling.LANCZOS)
    size = (sized.width + 2 * _HEADER_MARGIN, sized.height + 2 * _HEADER_MARGIN)
    return _png(_centred(sized, size, _background_for(logo, colour)))


def _background_for(logo: Image.Image, colour: str) -> str:
    """A white logo, made for a coloured banner, gets the main colour. One with a background of its own keeps that,
    since it would be a box in a box."""
    return _own_background(logo) or (colour if _is_light(logo) else "#ffffff")


def _own_background(logo: Image.Image) -> str | None:
    """Return the colour of an opaque logo's corners, if they have the same but for the noise of a JPEG."""
    if logo.getchannel("A").getextrema()[0] != 255:
        return None
    corners = [logo.crop((x, y, x + 1, y + 1)).tobytes() for x in (0, logo.width - 1) for y in (0, logo.height - 1)]
    if any(max(channel) - min(channel) > 8 for channel in zip(*corners, strict=True)):
        return None
    return f"#{corners[0].hex()}"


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
    """Return the emblem before the words of a wide logo, or above those of a tall one. Any other logo stays whole."""
    if logo.width >= logo.height * _WIDE:
        return _leading_part(logo)
    if logo.height >= logo.width * _TALL:
        return _leading_part(logo.transpose(Image.Transpose.TRANSPOSE)).transpose(Image.Transpose.TRANSPOSE)
    return logo


def _leading_part(logo: Image.Image) -> Image.Image:
    """Return what is left of the widest gap near the beginning. That gap must be wider than those between letters."""
    shapes = _ink(logo)
    if background := _own_background(logo):
        difference = ImageChops.difference(logo, Image.new("RGBA", logo.size, background))
        shapes = difference.convert("L").point(lambda value: 255 * (value > 24))
    gaps = list(re.finditer(rb"(?<=\x01)\x00+(?=\x01)", bytes(shapes.getprojection()[0])))
    near = [gap for gap in gaps if logo.height // 2 <= gap.start() <= logo.height * _WIDE]
    if not near:
        return logo
    widest = max(near, key=lambda gap: len(gap[0]))
    letter_spacing = median([len(gap[0]) for gap in gaps if gap is not widest] or [0])
    if len(widest[0]) < max(logo.height / 10, letter_spacing * 1.5):
        return logo
    box = shapes.crop((0, 0, widest.start(), logo.height)).getbbox() or (0, 0, widest.start(), logo.height)
    if background:
        # the margin keeps the background in the corners
        return ImageOps.expand(logo.crop(box), 2, background)
    return logo.crop(box)


def _centred(logo: Image.Image, size: tuple[int, int], background: str) -> Image.Image:
    canvas = Image.new("RGBA", size, background)
    canvas.alpha_composite(logo, ((size[0] - logo.width) // 2, (size[1] - logo.height) // 2))
    return canvas


def _png(picture: Image.Image) -> bytes:
    output = io.BytesIO()
    picture.save(output, "PNG", optimize=True)
    return output.getvalue()
