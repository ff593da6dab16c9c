"""The form for writing to a department."""

from __future__ import annotations

import uuid
from collections.abc import Iterable, Mapping, Sequence
from types import MappingProxyType
from typing import Any, Final
from urllib.parse import urlencode

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.ratings.pictures import ACCEPTED, read_form
from gateway.rpc.catalogue_cache import ItemSearch
from gateway.usecases.message_routing import list_recipients, write_message
from gateway.web.case_number_input import CaseNumberQuery
from gateway.web.csrf_and_security_headers import WITH_POSITION
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.search_params import SearchText
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TooManyAttempts

router = Router(prefix="/messages/new")

KINDS: Final = ("question", "help", "complaint", "report", "suggestion", "praise")
FIELDS: Final = ("kind", "text", "department", "case", "address", "latitude", "longitude", "public", "key", "item")
EMPTY: Final[Mapping[str, str]] = MappingProxyType(dict.fromkeys(FIELDS, ""))
FIELD_OF: Final = {"/place/point": "address", "/place/address": "address"}
"""The form's field for some errors, by the pointer of the error. For any other error, the field has the same name as
the pointer."""


@router.get("")
async def show_form(
    page: ThisPage, case: CaseNumberQuery = "", kind: str = "", text: SearchText = "", item: SearchText = ""
) -> Response:
    """Show the form. `text` is what somebody has searched for in vain: it is the beginning of their question."""
    _ = page.signed_in
    if page.acts_for_person:
        # a message is the writer's own opinion or question, so nobody writes it for somebody else
        raise NotPermitted("write_message")
    if page.actor.mandate and page.actor.mandate.all_items:
        return page.render("feedback/not_for_company.html", 403, own_form=_own_form_url(kind, item))
    # the form contains the message's idempotency key, so that sending the form twice writes one message
    return await _show(
        page,
        {**EMPTY, "kind": kind if kind in KINDS else KINDS[0], "text": text, "case": case, "key": str(uuid.uuid4())}
        | await question_about(page, item),
    )


async def question_about(page: Page, code: str) -> dict[str, str]:
    """Return the fields that begin a question about a service item. Without a code, there are none."""
    if not code:
        return {}
    item = await page.items.get(code)
    text = page.translate("item.ask-begins", name=page.translate.pick(item["name"]))
    return {"kind": KINDS[0], "text": text, "department": item["department"], "item": item["code"]}


@router.post("")
async def write(page: ThisPage) -> Response:
    posted, pictures, picture_error = await read_form(page, page.actor)
    typed = {name: text_in(posted, name) for name in FIELDS}
    number = typed["case"] or None
    if picture_error:
        return await _show(page, typed, 422, {"pictures": picture_error}, pictures)
    message = _message(posted) | {"pictures": pictures}
    try:
        written = await write_message(
            page.rpc, page.items, page.actor, message, number, typed["key"] or None, typed["item"][:64]
        )
    except InvalidInput as error:
        errors = {
            FIELD_OF.get(field_error["pointer"], field_error["pointer"][1:]): field_error
            for field_error in error.faults
        }
        messages = {name: describe_error(field_error, page.translate) for name, field_error in errors.items()}
        return await _show(page, typed, 422, messages, pictures)
    except NotFound:
        return await _show(page, typed, 422, {"case": page.translate("message.no-such-case")}, pictures)
    except TooManyAttempts as error:
        minutes = max(1, round(int(error.args[0]) / 60))
        return await _show(page, typed, 429, {"text": page.translate("message.too-many", minutes=minutes)}, pictures)
    return RedirectResponse(f"/messages/{written['id']}?written=1", 303)


async def _show(
    page: Page,
    typed: Mapping[str, str],
    status: int = 200,
    errors: Mapping[str, str] = MappingProxyType({}),
    pictures: Sequence[str] = (),
) -> Response:
    more = ("address", "latitude", "public")
    departments = await departments_of(page)
    if not (departments or typed["case"] or city.current().open_departments):
        # nobody could get the message
        return page.render("feedback/not_open.html", status)
    return page.render(
        "feedback/message_form.html",
        status,
        headers=WITH_POSITION,
        shows_more=any(typed[name] or name in errors for name in more),
        own_form=_own_form_url(typed["kind"], typed["item"]),
        typed=typed,
        faults=errors,
        kinds=KINDS,
        pictures=pictures,
        accepted=ACCEPTED,
        departments=departments,
    )


def _own_form_url(kind: str, item: str) -> str:
    """Return where a company's member writes in their own name. It lacks the case, which is the company's."""
    return "/messages/new?" + urlencode({"kind": kind, "item": item})


async def departments_of(page: Page) -> list[tuple[str, str]]:
    """Return the code and name of each department to which a message can go."""
    found = await page.items.search(ItemSearch(limit=1, facets=True))
    return department_names(page, found.get("facets", {}).get("department", ()))


def department_names(page: Page, offered: Iterable[Mapping[str, Any]]) -> list[tuple[str, str]]:
    """Return the code of each department to which a message can go, with its name in the reader's language. `offered`
    has those with items, as `cases` returns them."""
    names = {each["code"]: each["name"] for each in offered}
    return [
        (code, page.translate.pick(names.get(code)) or page.translate.word("department", code))
        for code in list_recipients(names)
    ]


def _message(posted: FormData) -> dict[str, Any]:
    latitude, longitude = text_in(posted, "latitude"), text_in(posted, "longitude")
    has_point = bool(latitude or longitude)
    point = {"latitude": _number(latitude), "longitude": _number(longitude)} if has_point else None
    return {
        "kind": text_in(posted, "kind"),
        "text": text_in(posted, "text"),
        "department": text_in(posted, "department") or None,
        "place": {"point": point, "address": text_in(posted, "address") or None},
        "public": text_in(posted, "public") == "1",
    }


def _number(typed: str) -> float | str:
    """Convert a typed coordinate to a number. If the text is not a number, return it unchanged: `rating` says what is
    wrong."""
    try:
        return float(typed)
    except ValueError:
        return typed
