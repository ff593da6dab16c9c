"""Copies the icons and pictures that the pages use from three npm packages, and nothing else."""

from __future__ import annotations

import json
import shutil
from pathlib import Path
from typing import Final
from xml.etree.ElementTree import Element, SubElement, tostring

ICONS: Final = (
    "arrow-down",
    "arrow-right",
    "arrow-up",
    "bell",
    "blockquote",
    "bulb",
    "camera",
    "certificate",
    "chart-bar",
    "chevron-right",
    "clock",
    "coin-yuan",
    "download",
    "eye",
    "folders",
    "forms",
    "grip-vertical",
    "help-circle",
    "home",
    "list-check",
    "mail",
    "map-pin",
    "message",
    "phone",
    "photo",
    "plug",
    "qrcode",
    "rss",
    "search",
    "send",
    "speakerphone",
    "star",
    "trash",
    "upload",
    "user-check",
    "users",
)
"""The icons for actions. They come from the npm package `@tabler/icons`."""
PICTURES: Final = (
    "baby",
    "backpack",
    "bell",
    "bouquet",
    "briefcase",
    "candle",
    "classical-building",
    "convenience-store",
    "handshake",
    "hospital",
    "house-with-garden",
    "hugging-face",
    "identification-card",
    "old-woman",
    "party-popper",
    "ring",
)
"""The pictures for tiles and life events. They come from the npm package `@iconify-json/fluent-emoji-flat`."""
ILLUSTRATIONS: Final = (
    "identity",
    "no-search-results",
    "queue",
)
"""The pictures for pages that have nothing to show yet. They come from the npm package `@gravity-ui/illustrations`."""

SPRITE: Final = "icons.svg"
FOLDER: Final = "pictures"
_SVG: Final = '<svg xmlns="http://www.w3.org/2000/svg"'
_EMOJI_COPYRIGHT: Final = "MIT License\n\nCopyright (c) Microsoft Corporation.\n\n"


def files(build: Path) -> list[Path]:
    """Return the paths of all files that `draw` writes below the folder `build`."""
    names = [*PICTURES, *ILLUSTRATIONS]
    notices = [f"{each}.LICENSE.txt" for each in ("icons", "pictures", "illustrations")]
    return [build / SPRITE, *(build / FOLDER / f"{name}.svg" for name in names), *(build / each for each in notices)]


def draw(modules: Path, build: Path, permission: str) -> None:
    """Copy the icons and pictures from the npm packages into the folder `build`. `permission` is the text of the MIT
    licence, for the package that lacks it."""
    shutil.rmtree(build / FOLDER, ignore_errors=True)
    (build / FOLDER).mkdir(parents=True)
    icons, illustrations = modules / "@tabler" / "icons", modules / "@gravity-ui" / "illustrations"
    (build / SPRITE).write_text(_sprite(json.loads((icons / "tabler-nodes-outline.json").read_text())))
    emoji = json.loads((modules / "@iconify-json" / "fluent-emoji-flat" / "icons.json").read_text())["icons"]
    for name in PICTURES:
        drawn = f'{_SVG} viewBox="0 0 32 32">{emoji[name]["body"]}</svg>'
        (build / FOLDER / f"{name}.svg").write_text(drawn)
    for name in ILLUSTRATIONS:
        shutil.copyfile(illustrations / "svgs" / f"{name}-light.svg", build / FOLDER / f"{name}.svg")
    shutil.copyfile(icons / "LICENSE", build / "icons.LICENSE.txt")
    shutil.copyfile(illustrations / "LICENSE", build / "illustrations.LICENSE.txt")
    (build / "pictures.LICENSE.txt").write_text(_EMOJI_COPYRIGHT + permission)


def _sprite(nodes: dict[str, list[tuple[str, dict[str, str]]]]) -> str:
    return f"{_SVG}>{''.join(_symbol(name, nodes[name]) for name in ICONS)}</svg>"


def _symbol(name: str, shapes: list[tuple[str, dict[str, str]]]) -> str:
    symbol = Element("symbol", {"id": name, "viewBox": "0 0 24 24"})
    for tag, attributes in shapes:
        SubElement(symbol, tag, attributes)
    return tostring(symbol, encoding="unicode")
