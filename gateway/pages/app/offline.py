"""Offline pages of the app. Its service worker caches them, so they are the same for everybody.

They have no data of the visitor, even if the browser sends its cookies. What is typed there stays on the device,
separately for each account. Later it is sent like any draft (`gateway/static/app/sending.js`).
"""

from __future__ import annotations

from typing import Any

from fastapi import HTTPException, Request
from starlette.responses import JSONResponse, Response

from gateway.auth.channels import APP_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.forms.schema_form import FilledForm
from gateway.web.form_recovery import opener_of
from gateway.web.page import Page, ThisPage

OFFLINE = f"{APP_CHANNEL.base}/offline"

ALWAYS_KNOWN = ("name", "identity-document", "id-number", "phone", "mail", "birth-date")
"""The facts (`x-known`) about a person that their account supplies. The form that the app shows without a network does
not ask for them, because they are filled in as soon as there is a network."""

router = Router(prefix=APP_CHANNEL.base)


@router.get("/offline")
async def show_offline(request: Request) -> Response:
    return Page(request, None).render("app/offline.html")


@router.get("/offline/items/{code:code}")
async def show_empty_form(request: Request, code: str) -> Response:
    """Show all questions of an item on one page. Questions that the account answers are left out."""
    page = Page(request, None)
    item = await page.items.get(code)
    if not item.get("online", True):
        raise HTTPException(404)
    return page.render("app/form.html", item=item, form=FilledForm.empty(_without_known(item), page.translate))


def _without_known(item: dict[str, Any]) -> dict[str, Any]:
    fields = item["form"]["properties"]
    layout = [
        part | {"fields": [name for name in part["fields"] if fields[name].get("x-known") not in ALWAYS_KNOWN]}
        for part in item["layout"]
    ]
    return item | {"layout": [part for part in layout if part["fields"]]}


@router.get("/who")
async def show_who(page: ThisPage) -> Response:
    """Return two strings for the app's scripts: an id of the account, and an encrypted token that names the person. The
    app must send this token with everything that was typed for this account."""
    visitor = page.signed_in
    opener = page.state.ciphers.opener.close({"of": opener_of(visitor.actor)})
    return JSONResponse({"account": visitor.account, "opener": opener})
