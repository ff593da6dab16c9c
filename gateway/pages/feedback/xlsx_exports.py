"""Excel exports (XLSX) of the staff's lists of ratings and messages.

Each makes the same RPC as its page, and contains no more than the page. So the same people may read it, and the same
data accesses are logged.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from datetime import date, datetime
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.responses import Response

from chassis.formats.xlsx.workbooks import MEDIA_TYPE, Row, Share, Sheet, workbook
from gateway.files.download_names import dated_attachment
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.feedback import message_threads, rectifications
from gateway.pages.feedback.venue_figures import sort_urgent_first
from gateway.rpc.methods import rating
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage

router = Router(dependencies=[MayBeSaved])

PAGE_SIZE: Final = 100
MAX_CALLS: Final = 20

COLUMNS: Final = {
    "anonymous-ratings": ("month", "item", "place", "hall", "score", "reasons", "text"),
    "rectifications": ("item", "score", "case", "hall", "department", "status", "due-on", "officer", "place"),
    "place-ratings": ("place", "month", "rated", "good-rate", "complaints", "praise", "open", "public", "location"),
    "open-messages": ("message", "kind", "written", "case", "status", "due-on", "officer"),
    "answered-messages": ("message", "kind", "written", "case", "status", "score"),
    "messages": ("message", "kind", "written", "text"),
    "ratings": ("written", "case", "item", "score", "reasons", "text"),
}
"""The columns of each file, by the beginning of its name."""

Listed = dict[str, Any]
Filter = Annotated[str, Query(max_length=20)]


@router.get("/department/ratings.xlsx")
async def download_anonymous_ratings(page: ThisPage) -> Response:
    found, is_all = await _read(lambda cursor: page.call_as_oneself(rating.list_anonymous_ratings, cursor, PAGE_SIZE))
    translate, names = page.translate, await page.items.names_in(found)
    rows: list[Row] = [
        [
            translate.month(each["month"]),
            _item(translate, each, names),
            translate.pick(each["place_name"]),
            _hall(translate, each),
            *_rated(translate, each),
            each["comment"],
        ]
        for each in found
    ]
    return await _file(page, "anonymous-ratings", rows, is_all)


@router.get("/work/rectifications.xlsx")
async def download_rectifications(page: ThisPage, show: Filter = "") -> Response:
    shown, name = show if show in rectifications.FILTERS else rectifications.FILTERS[0], page.signed_in.name
    found, is_all = await _read(lambda cursor: page.call(rating.list_rectifications, shown, cursor, PAGE_SIZE, name))
    translate, names = page.translate, await page.items.names_in(found)
    rows: list[Row] = [
        [
            _item(translate, each, names),
            translate.word("score", each["score"]),
            each["case"] or translate("rectification.anonymous", month=translate.month(each["month"])),
            _hall(translate, each),
            translate.word("department", each["department"]),
            translate.word("rectification-status", each["status"]),
            *_work(translate, each),
            translate.pick(each.get("place_name")),
        ]
        for each in found
    ]
    return await _file(page, "rectifications", rows, is_all)


@router.get("/department/place-ratings.xlsx")
async def download_venue_figures(page: ThisPage, month: Filter = "") -> Response:
    found = await page.call_as_oneself(rating.list_place_figures, month or None)
    translate = page.translate
    period = translate.month(month) if month else translate("public-figures.any-month")
    rows: list[Row] = [
        [
            translate.pick(venue["name"]),
            period,
            venue["rated"],
            Share(venue["good"] / venue["rated"]) if venue["rated"] else None,
            _counted_reasons(translate, venue["complaints"]),
            _counted_reasons(translate, venue["praise"]),
            len(venue["rectifications"]),
            translate("place-figures.published" if venue["is_published"] else "place-figures.unpublished"),
            translate.pick(venue["location"]),
        ]
        for venue in await sort_urgent_first(found["items"], translate)
    ]
    return await _file(page, "place-ratings", rows, is_all=True)


@router.get("/work/messages.xlsx")
async def download_messages(page: ThisPage, shown: Filter = "") -> Response:
    chosen, name = shown if shown in message_threads.SHOWN else message_threads.SHOWN[0], page.signed_in.name
    found, is_all = await _read(lambda cursor: page.call(rating.list_message_work, chosen, cursor, PAGE_SIZE, name))
    translate = page.translate
    is_open = chosen in ("all", "mine")
    rows: list[Row] = []
    for message in found:
        written = datetime.fromisoformat(message["created_at"]).astimezone(page.state.zone)
        status = translate.word("message-status", message["status"])
        if message["outcome"]:
            status = translate.word("message-outcome", message["outcome"])
        row = [message["id"], translate.word("message-kind", message["kind"]), written, message["case"], status]
        if is_open:
            rows.append([*row, *_work(translate, message)])
        else:
            rows.append([*row, message["score"] and translate.word("score", message["score"])])
    return await _file(page, "open-messages" if is_open else "answered-messages", rows, is_all)


@router.get("/work/said.xlsx")
async def download_topic_texts(
    page: ThisPage,
    group: Annotated[str, Query(max_length=100)] = "",
    month: Annotated[str, Query(max_length=10)] = "",
) -> Response:
    found, is_all = await _read(
        lambda cursor: page.call_as_oneself(rating.list_said, group, month or None, cursor, PAGE_SIZE)
    )
    translate = page.translate
    rows: list[Row]
    if group.partition(".")[0] == "messages":
        rows = [
            [each["id"], translate.word("message-kind", each["kind"]), _day(each["day"]), each["text"]]
            for each in found
        ]
        return await _file(page, "messages", rows, is_all)
    names = await page.items.names_in(found)
    rows = [
        [
            _day(each["day"]),
            each["case"] or translate("said.anonymous"),
            _item(translate, each, names),
            *_rated(translate, each),
            each["text"],
        ]
        for each in found
    ]
    return await _file(page, "ratings", rows, is_all)


async def _read(load_page: Callable[[str | None], Awaitable[Listed]]) -> tuple[list[Listed], bool]:
    """Return the first entries of a list, and whether they are all."""
    found: list[Listed] = []
    cursor = None
    for _ in range(MAX_CALLS):
        listed = await load_page(cursor)
        found += listed["items"]
        if (cursor := listed["next"]) is None:
            break
    return found, cursor is None


async def _file(page: Page, stem: str, rows: list[Row], is_all: bool) -> Response:
    if not is_all:
        rows = [*rows, [page.translate("table.has-more")]]
    headings = [page.translate(f"opinion-column.{name}") for name in COLUMNS[stem]]
    made = await workbook(Sheet(headings, rows, page.translate(f"sheet-name.{stem}")))
    headers = {
        "Content-Disposition": dated_attachment(stem, page.state.zone, "xlsx"),
        "Cache-Control": "no-store",
    }
    return Response(made, media_type=MEDIA_TYPE, headers=headers)


def _rated(translate: Catalogue, each: Listed) -> Row:
    reasons = translate("list.comma").join(translate.word("reason", reason) for reason in each["reasons"])
    return [translate.word("score", each["score"]), reasons]


def _counted_reasons(translate: Catalogue, counts: list[tuple[str, int]]) -> str:
    return translate("list.comma").join(f"{translate.word('reason', reason)} {count}" for reason, count in counts)


def _work(translate: Catalogue, each: Listed) -> Row:
    """Return the last day for an answer, and who works on it."""
    unnamed = translate("work.assigned-me" if each["is_mine"] else "work.assigned-colleague")
    return [_day(each["due_on"]), (each.get("assigned_name") or unnamed) if each["is_assigned"] else None]


def _item(translate: Catalogue, each: Listed, names: Listed) -> str:
    return translate.pick(names.get(each["item"], each["item"]))


def _hall(translate: Catalogue, each: Listed) -> str | None:
    return translate.word("hall", each["hall"]) if each["hall"] else None


def _day(iso: str | None) -> date | None:
    return date.fromisoformat(iso) if iso else None
