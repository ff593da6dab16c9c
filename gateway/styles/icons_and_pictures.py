"""Copies the icons and pictures that the pages use from two npm packages, and nothing else."""

from __future__ import annotations

import json
import shutil
from pathlib import Path
from typing import Final
from xml.etree.ElementTree import Element, SubElement, tostring

ICONS: Final = (
    "activity",
    "alert-triangle",
    "arrow-back-up",
    "arrow-down",
    "arrow-right",
    "arrow-up",
    "arrows-exchange",
    "bell",
    "blockquote",
    "bulb",
    "camera",
    "certificate",
    "chart-bar",
    "check",
    "chevron-right",
    "circle-check",
    "clock",
    "coin-yuan",
    "confetti",
    "device-desktop",
    "device-mobile",
    "devices",
    "door-enter",
    "download",
    "edit",
    "eye",
    "file-plus",
    "file-text",
    "folders",
    "forms",
    "grip-vertical",
    "heart-handshake",
    "help-circle",
    "home",
    "list-check",
    "lock",
    "mail",
    "map-pin",
    "message",
    "messages",
    "phone",
    "photo",
    "plug",
    "printer",
    "qrcode",
    "rotate-clockwise",
    "reload",
    "rss",
    "rubber-stamp",
    "scan",
    "search",
    "send",
    "settings",
    "speakerphone",
    "star",
    "ticket",
    "trash",
    "upload",
    "user",
    "user-check",
    "user-x",
    "users",
    "world",
    "x",
    "zoom-in",
    "zoom-out",
)
"""The icons for actions, links and good wishes. They come from the npm package `@tabler/icons`."""
THEME_ICONS: Final = {
    "child": "baby-carriage",
    "moving": "home-move",
    "business": "building-store",
    "old-age": "old",
    "school-start": "backpack",
    "work-life": "briefcase",
    "marriage": "hearts",
    "illness": "stethoscope",
    "death": "candle",
    "registration": "id",
    "family": "home-heart",
    "health": "first-aid-kit",
    "work": "shield-check",
    "benefits": "gift",
    "education": "school",
    "housing": "building-community",
    "transport": "car",
    "companies": "building-store",
    "land": "trees",
    "leisure": "ball-basketball",
    "law": "scale",
    "others": "category",
}
"""The icon of each life event and theme."""
ILLUSTRATIONS: Final = (
    "identity",
    "no-search-results",
    "queue",
)
"""The pictures for pages that have nothing to show yet. They come from the npm package `@gravity-ui/illustrations`."""

SPRITE: Final = "icons.svg"
FOLDER: Final = "pictures"
_SVG: Final = '<svg xmlns="http://www.w3.org/2000/svg"'


def files(build: Path) -> list[Path]:
    """Return the paths of all files that `draw` writes below the folder `build`."""
    notices = [f"{each}.LICENSE.txt" for each in ("icons", "illustrations")]
    return [
        build / SPRITE,
        *(build / FOLDER / f"{name}.svg" for name in ILLUSTRATIONS),
        *(build / each for each in notices),
    ]


def draw(modules: Path, build: Path) -> None:
    """Copy the icons and pictures from the npm packages into the folder `build`."""
    shutil.rmtree(build / FOLDER, ignore_errors=True)
    (build / FOLDER).mkdir(parents=True)
    icons, illustrations = modules / "@tabler" / "icons", modules / "@gravity-ui" / "illustrations"
    (build / SPRITE).write_text(_sprite(json.loads((icons / "tabler-nodes-outline.json").read_text())))
    for name in ILLUSTRATIONS:
        shutil.copyfile(illustrations / "svgs" / f"{name}-light.svg", build / FOLDER / f"{name}.svg")
    shutil.copyfile(icons / "LICENSE", build / "icons.LICENSE.txt")
    shutil.copyfile(illustrations / "LICENSE", build / "illustrations.LICENSE.txt")


def _sprite(nodes: dict[str, list[tuple[str, dict[str, str]]]]) -> str:
    names = sorted({*ICONS, *THEME_ICONS.values()})
    return f"{_SVG}>{''.join(_symbol(name, nodes[name]) for name in names)}</svg>"


def _symbol(name: str, shapes: list[tuple[str, dict[str, str]]]) -> str:
    symbol = Element("symbol", {"id": name, "viewBox": "0 0 24 24"})
    for tag, attributes in shapes:
        SubElement(symbol, tag, attributes)
    return tostring(symbol, encoding="unicode")
