"""`/operator/city/halls/<code>/lines`: operators set up the queue of a hall."""

from __future__ import annotations

import re
from typing import Any, Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain import opening_hours
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.city.entries import Editor
from gateway.pages.city.entry_fields import Entry
from gateway.rpc.catalogue_cache import ItemSearch
from gateway.web.confirm_page import is_cancelled
from gateway.web.edit_conflicts import revision_read
from gateway.web.item_choices import ItemChoices, item_choices
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts import typed
from onehall.contracts.errors import NotFound, TextChanged

router = Router(prefix="/operator/city/halls/{code}/lines")

_NUMBERS: Final = ("minutes", "places", "bookable")
_LANGUAGES: Final = ("zh-Hans", "en")
_NEW: Final[Entry] = {"letter": "", "name": {}, "minutes": 15, "places": 2, "bookable": 1}


@router.get("")
async def show_lines(page: ThisPage, code: str) -> Response:
    return _render(*await _load(page, code))


@router.post("")
async def save_line(page: ThisPage, code: str) -> Response:
    posted = await page.form()
    editor, hall = await _load(page, code)
    action, edited = text_in(posted, "action"), text_in(posted, "edited")
    others = [line for line in hall.get("lines", ()) if line["letter"] != edited]
    hours = opening_hours.parse(text_in(posted, "opening"))
    change: Entry
    if action == "caller":
        change = {"machine_calls": "machine_calls" in posted}
    elif action == "delete":
        change = {"lines": others}
    elif hours.problem:
        return _render(editor, hall, 422, posted, page.translate(f"entries.unread-{hours.problem}", text=hours.unread))
    else:
        change = {"lines": [*others, _line_in(posted) | {"opening": hours.opening}]}
    if is_cancelled(posted):
        return _render(editor, hall, 200, posted)
    try:
        if question := await editor.ask_about_bookings(hall | change, posted):
            return question
        faults = await editor.change(hall | change, revision=revision_read(posted))
    except TextChanged:
        return _render(editor, hall, 412, posted, page.translate("lines.changed"))
    if faults:
        return _render(editor, hall, 422, posted, " ".join(faults.values()))
    await city.refresh(page.rpc)
    if action == "services":
        return RedirectResponse(f"{editor.url_of(code)}/lines/{_line_in(posted)['letter']}", 303)
    return RedirectResponse(f"{editor.url_of(code)}/lines?saved", 303)


@router.get("/{letter}")
async def show_line_services(page: ThisPage, code: str, letter: str) -> Response:
    editor, hall = await _load(page, code)
    line = _require_line(hall, letter)
    return await _render_services(editor, hall, line, line.get("items", []))


@router.post("/{letter}")
async def save_line_services(page: ThisPage, code: str, letter: str) -> Response:
    posted = await page.form()
    editor, hall = await _load(page, code)
    line = _require_line(hall, letter)
    chosen = list(map(str, posted.getlist("items")))
    lines = [other | {"items": chosen} if other is line else other for other in hall["lines"]]
    if is_cancelled(posted):
        return await _render_services(editor, hall, line, chosen)
    try:
        if question := await editor.ask_about_bookings(hall | {"lines": lines}, posted):
            return question
        faults = await editor.change(hall | {"lines": lines}, revision=revision_read(posted))
    except TextChanged:
        return await _render_services(editor, hall, line, chosen, 412, page.translate("lines.changed"))
    if faults:
        return await _render_services(editor, hall, line, chosen, 422, " ".join(faults.values()))
    await city.refresh(page.rpc)
    return RedirectResponse(f"{editor.url_of(code)}/lines?saved", 303)


def _require_line(hall: Entry, letter: str) -> Entry:
    lines: dict[str, Entry] = {line["letter"]: line for line in hall.get("lines", ())}
    if letter not in lines:
        raise NotFound("entry", letter)
    return lines[letter]


async def _render_services(
    editor: Editor, hall: Entry, line: Entry, chosen: list[str], status: int = 200, fault: str = ""
) -> Response:
    choices = await _list_choices(editor.page, chosen)
    return editor.render(
        "city/line_services.html", status, hall=hall, line=line, choices=choices, chosen=chosen, fault=fault
    )


async def _list_choices(page: Page, chosen: list[str]) -> ItemChoices:
    """Return the line's services, or those that a search finds. Both at once would be a third RPC."""
    if not chosen or "find" in page.request.query_params:
        return await item_choices(page, ItemSearch())
    names = await page.items.names(chosen)
    # A code that the catalogue does not know stays until somebody unticks it.
    return ItemChoices({code: page.translate.pick(names.get(code, code)) for code in chosen}, "", has_more=True)


async def _load(page: Page, code: str) -> tuple[Editor, Entry]:
    editor = await Editor.load(page, "halls")
    if code not in editor.entries:
        raise NotFound("entry", code)
    return editor, editor.entries[code]


def _line_in(posted: FormData) -> Entry:
    numbers = {name: typed.compact(text_in(posted, name))[:9] for name in _NUMBERS}
    return {
        "letter": text_in(posted, "letter").upper(),
        "name": {language: text_in(posted, language) for language in _LANGUAGES},
        **{name: int(digits) if digits.isdecimal() else None for name, digits in numbers.items()},
        "departments": list(map(str, posted.getlist("departments"))),
        "items": re.findall(r"[^\s,，、]+", text_in(posted, "items")),
    }


def _render(
    editor: Editor, hall: Entry, status: int = 200, posted: FormData | None = None, fault: str = ""
) -> Response:
    lines = {line["letter"]: line for line in hall.get("lines", ())}
    forms: dict[str, dict[str, Any]] = {
        letter: line
        | line["name"]
        | {"opening": editor.directory.hours_of(line), "items": " ".join(line.get("items", ()))}
        for letter, line in (lines | {"": _NEW}).items()
    }
    edited = None
    if posted and "edited" in posted:
        edited = text_in(posted, "edited") if text_in(posted, "edited") in lines else ""
        forms[edited] = {**posted, "departments": posted.getlist("departments")}
    is_saved = "saved" in editor.page.request.query_params
    return editor.render(
        "city/lines.html", status, hall=hall, lines=lines, forms=forms, edited=edited, fault=fault, is_saved=is_saved
    )
