"""A city's main colour: the contrast rule that it must pass, and the shades and tints that follow from it."""

from __future__ import annotations

import re
import unicodedata
from typing import Final

DEFAULT: Final = "#0b5d63"
MIN_CONTRAST: Final = 4.5
"""WCAG 2.2, 1.4.3 (level AA). Whatever passes it here also has 3:1 against the yellow of the focus (1.4.11)."""

_FOOTER: Final = "#f6f1ea"
"""The darkest fixed background of a link. White text on a button has more contrast than a link on this."""
_HEX: Final = re.compile(r"#?([0-9a-f]{3}|[0-9a-f]{6})")
_RGB: Final = re.compile(r"(?:rgb)?\(?(\d{1,3}),(\d{1,3}),(\d{1,3})\)?", re.ASCII)


def parse(typed: str) -> str | None:
    """Return a colour such as `C00`, `#C8161D` or `rgb(200, 22, 29)` as `#rrggbb`, or `None` if it is no colour."""
    text = "".join(unicodedata.normalize("NFKC", typed).lower().split())
    if found := _HEX.fullmatch(text):
        return "#" + (found[1] if len(found[1]) == 6 else "".join(digit * 2 for digit in found[1]))
    if (found := _RGB.fullmatch(text)) and max(channels := [int(each) for each in found.groups()]) < 256:
        return f"#{bytes(channels).hex()}"
    return None


def passes(colour: str) -> bool:
    """Return whether text in this colour is readable on all its backgrounds, and white text on it."""
    return min(contrast(colour, _FOOTER), contrast(colour, pale(colour))) >= MIN_CONTRAST


def nearest_passing(colour: str) -> str:
    """Return the lightest colour of the same hue and saturation that passes."""
    return next(each for step in range(256) if passes(each := mix(colour, "#000000", step / 255)))


def pale(colour: str) -> str:
    """Return the tint that is the background of keys and of the heads of tables."""
    return mix(colour, "#ffffff", 0.93)


def mix(colour: str, other: str, share: float) -> str:
    """Return `colour` with a `share` of `other`, from 0 to 1."""
    pairs = zip(bytes.fromhex(colour[1:]), bytes.fromhex(other[1:]), strict=True)
    return f"#{bytes(round(one + (two - one) * share) for one, two in pairs).hex()}"


def contrast(one: str, other: str) -> float:
    darker, lighter = sorted((_luminance(one), _luminance(other)))
    return (lighter + 0.05) / (darker + 0.05)


def _luminance(colour: str) -> float:
    shares = (each / 255 for each in bytes.fromhex(colour[1:]))
    red, green, blue = (each / 12.92 if each <= 0.04045 else float(((each + 0.055) / 1.055) ** 2.4) for each in shares)
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue
