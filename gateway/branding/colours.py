"""Puts a city's main colour in place of the default one in style sheets and drawings.

The colour is a parameter of a file's URL. So browsers cache the file for good, a gateway can serve it before it has
heard of the colour, and a page loads no more files than with the default colour.
"""

from __future__ import annotations

import re
from typing import Final

from chassis.domain.site_colour import DEFAULT, mix, pale
from gateway import city

PALE: Final = "#eef5f5"
"""The palest tint of the default colour."""

_QUERY: Final = re.compile(rb"colour=([0-9a-f]{6})")


def main_colour() -> str:
    return city.current().site.get("colour") or DEFAULT


def with_colour(url: str) -> str:
    """Return the URL of a static file in the city's colour."""
    colour = main_colour()
    return url if colour == DEFAULT else f"{url}?colour={colour[1:]}"


def colour_in(query: bytes) -> str | None:
    return f"#{found[1].decode()}" if (found := _QUERY.fullmatch(query)) else None


def replacements(colour: str) -> dict[str, str]:
    """Return what replaces the default colour and each of its shades and tints."""
    darker, darkest = mix(colour, "#000000", 0.2), mix(colour, "#000000", 0.4)
    return {
        DEFAULT: colour,
        # a button, also under the mouse, and its edge. Green tags have the colour of the edge, too, and stay green
        "#0b6e75": colour,
        "#09585e": darker,
        "0 2px 0 #083d29": f"0 2px 0 {darkest}",
        # a link under the mouse
        "#073c40": darkest,
        # lines and backgrounds
        "#8ac0c3": mix(colour, "#ffffff", 0.55),
        "#e3f1f1": mix(colour, "#ffffff", 0.89),
        PALE: pale(colour),
    }


def recoloured(text: str, colour: str) -> str:
    new = replacements(colour)
    return re.sub("|".join(new), lambda found: new[found[0]], text)
