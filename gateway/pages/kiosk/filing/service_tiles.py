"""The services for which people can apply at a kiosk. Those that are filed most have tiles. The others are found by
theme or by their first letters."""

from __future__ import annotations

import string
from typing import Annotated, Final

from fastapi import Query
from pydantic import AfterValidator
from starlette.responses import Response

from gateway.auth.channels import KIOSK_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.rpc.catalogue_cache import Cards, ItemSearch
from gateway.web.page import ThisPage

router = Router(prefix="/apply")

MAX_TILES: Final = 8
LETTERS: Final = string.ascii_uppercase
MAX_LETTERS: Final = 12
MAX_FOUND: Final = 12
"""The most services that are shown as tiles at once. A wide screen has no room for more. If a search finds more, people
type one more letter."""


def _letters_in(typed: str) -> str:
    return "".join(letter for letter in typed.upper() if letter in LETTERS)[:MAX_LETTERS]


Letters = Annotated[str, AfterValidator(_letters_in)]
Theme = Annotated[str, Query(max_length=64)]


@router.get("")
async def show_tiles(page: ThisPage) -> Response:
    offered = await page.items.offered_at(KIOSK_CHANNEL.name, page.district.code)
    tiles = offered["popular"][:MAX_TILES]
    return page.render("kiosk/tiles.html", items=tiles, has_more=offered["total"] > len(tiles))


@router.get("/by-theme")
async def show_themes(page: ThisPage, theme: Theme = "") -> Response:
    """The page with all themes, or with the tiles of one theme."""
    if theme:
        search = ItemSearch(
            theme=theme.replace("\x00", ""),
            channel=KIOSK_CHANNEL.name,
            limit=MAX_FOUND,
            cards=Cards(page.district.code),
        )
        found = await page.items.search(search)
        return page.render("kiosk/themes.html", theme=theme, themes=[], found=found)
    offered = await page.items.offered_at(KIOSK_CHANNEL.name, page.district.code)
    return page.render("kiosk/themes.html", theme="", themes=offered["themes"], found=None)


@router.get("/by-letters")
async def show_letters(page: ThisPage, typed: Letters = "") -> Response:
    """Show a page on which people search for a service by the first letters of its Chinese name in pinyin. Each letter
    is a link and needs no script."""
    search = ItemSearch(q=typed, channel=KIOSK_CHANNEL.name, limit=MAX_FOUND, cards=Cards(page.district.code))
    # the search needs at least two letters
    found = await page.items.search(search) if len(typed) > 1 else None
    is_full = len(typed) == MAX_LETTERS
    return page.render("kiosk/letters.html", letters=LETTERS, typed=typed, is_full=is_full, found=found)
