"""Colour conversion: converts a picture to what every screen and printer can show: upright, on white, in 1 bit, grey or
sRGB."""

from __future__ import annotations

import io

from PIL import Image, ImageCms, ImageOps

_PLAIN = ("1", "L", "RGB")


def normalize(picture: Image.Image) -> Image.Image:
    """Return the picture as people see it: upright, on white, and in colours that every screen can show. All other data
    in the file is left out, such as notes or the colour profile."""
    profile = picture.info.get("icc_profile")
    normalized = _on_white(_in_8_bits(ImageOps.exif_transpose(picture)))
    if profile:
        normalized = _in_srgb(normalized, profile)
    if normalized.mode not in _PLAIN:
        normalized = normalized.convert("RGB")
    # otherwise the library writes some of this data into the new file
    normalized.info = {}
    return normalized


def _in_8_bits(picture: Image.Image) -> Image.Image:
    """Convert a grey picture with 16 bits for each pixel to one with 8. The library's own conversion would make nearly
    all of a scanner's 65,536 shades white, except the darkest 256."""
    if not picture.mode.startswith("I"):
        return picture
    return picture.point(lambda shade: shade * (1 / 256)).convert("L")


def _on_white(picture: Image.Image) -> Image.Image:
    if not picture.has_transparency_data:
        return picture
    mode = "L" if picture.mode in ("1", "L", "LA", "La") else "RGB"
    background = Image.new(mode, picture.size, "white")
    see_through = picture.convert("RGBA")
    background.paste(see_through.convert(mode), mask=see_through.getchannel("A"))
    return background


def _in_srgb(picture: Image.Image, profile: bytes) -> Image.Image:
    try:
        own = ImageCms.ImageCmsProfile(io.BytesIO(profile))
        shown = ImageCms.profileToProfile(picture, own, ImageCms.createProfile("sRGB"), outputMode="RGB")
    except ImageCms.PyCMSError, OSError, ValueError:
        # like other software, ignore a broken profile, or one for other colours than the picture has
        return picture
    if shown is None or picture.mode == "1":
        return picture
    return shown.convert("L") if picture.mode == "L" else shown
