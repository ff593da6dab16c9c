"""The home page of a department for its officers, with the department's subscriptions and their state."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Annotated, Any

from fastapi import APIRouter, Query
from starlette.responses import RedirectResponse, Response

from gateway.rpc_methods import cases
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import NotPermitted
from onehall.contracts.filters import ANY

router = APIRouter(prefix="/department")

PAGE_SIZE = 20


@router.get("")
async def go_to_department() -> Response:
    return RedirectResponse("/department/", 303)


@router.get("/")
async def show_department(page: ThisPage, cursor: Annotated[str | None, Query(max_length=200)] = None) -> Response:
    try:
        subscriptions = await page.call(cases.list_subscriptions, cursor, PAGE_SIZE)
    except NotPermitted:
        if not page.actor.has_role("officer"):
            raise
        # staff of a hall may not see subscriptions, but need the links to the department's other pages
        return page.render("department/home.html", subscriptions=None, next=None)
    names = await _item_names(page, subscriptions["items"])
    shown = [(each, _describe_filter(page, each["filter"], names)) for each in subscriptions["items"]]
    return page.render("department/home.html", subscriptions=shown, next=subscriptions["next"])


@router.get("/subscriptions/{name:code}")
async def show_subscription(
    page: ThisPage, name: str, cursor: Annotated[str | None, Query(max_length=200)] = None
) -> Response:
    shown = await page.call(cases.get_subscription_overview, name, cursor)
    filter_labels = _describe_filter(
        page, shown["subscription"]["filter"], await _item_names(page, [shown["subscription"]])
    )
    return page.render("department/subscription.html", heard=filter_labels, **shown)


async def _item_names(page: Page, subscriptions: list[dict[str, Any]]) -> dict[str, Any]:
    return await page.items.names(code for each in subscriptions for code in each["filter"]["items"] if code != ANY)


def _describe_filter(page: Page, parts: dict[str, list[str]], item_names: dict[str, Any]) -> dict[str, list[str]]:
    """Return the parts of a subscription's filter in words, in the order in which the page shows them. A part that
    matches every event is empty."""
    word: dict[str, Callable[[str], str]] = {
        "types": partial(page.word, "event"),
        "departments": partial(page.translate.word, "department"),
        "items": lambda code: page.translate.pick(item_names.get(code, code)),
        "kinds": partial(page.translate.word, "kind"),
        "regions": str,
    }
    return {part: [word[part](value) for value in parts[part] if value != ANY] for part in word}
