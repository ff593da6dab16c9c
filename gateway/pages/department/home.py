"""The home page of a department for its officers, with the department's subscriptions and their state."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.department.subscriptions.filter_words import describe_filter, describe_wildcard
from gateway.rpc.methods import cases
from gateway.web.page import ThisPage
from onehall.contracts.errors import NotPermitted
from onehall.contracts.filters import ANY

router = Router(prefix="/department")

PAGE_SIZE = 20


@router.get("")
async def go_to_department() -> Response:
    return RedirectResponse("/department/", 303)


@router.get("/")
async def show_department(
    page: ThisPage, cursor: Annotated[str | None, Query(max_length=200)] = None, deleted: bool = False
) -> Response:
    try:
        subscriptions = await page.call(cases.list_subscriptions, cursor, PAGE_SIZE)
    except NotPermitted:
        if not page.actor.has_role("officer"):
            raise
        # staff of a hall may not see subscriptions, but need the links to the department's other pages
        return page.render("department/home.html", subscriptions=None, next=None)
    listed = subscriptions["items"]
    codes = {code for subscription in listed for code in subscription["filter"]["items"]}
    names = await page.items.names(codes - {ANY})
    shown = []
    for subscription in listed:
        heard = describe_filter(page, subscription["filter"], names)
        shown.append((subscription, heard, describe_wildcard(page, subscription["filter"], subscription["owner"])))
    return page.render("department/home.html", subscriptions=shown, next=subscriptions["next"], deleted=deleted)
