"""Offline pages of the app. Its service worker caches them, so they are the same for everybody.

They have no data of the visitor, even if the browser sends its cookies. What is typed there stays on the device,
separately for each account. Later it is sent like any draft (`gateway/static/app/sending.js`).
"""

from __future__ import annotations

from fastapi import HTTPException, Request
from starlette.responses import JSONResponse, Response

from gateway.auth.channels import APP_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.filing.offline_copy import without_known
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.web.form_recovery import opener_of
from gateway.web.page import Page, ThisPage

OFFLINE = f"{APP_CHANNEL.base}/offline"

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
    return page.render("app/form.html", item=item, form=FilledForm.empty(without_known(item), page.translate))


@router.get("/who")
async def show_who(page: ThisPage, *, with_drafts: bool = False) -> Response:
    """Return two strings for the app's scripts: an id of the account, and an encrypted token that names the person. The
    app must send this token with everything that was typed for this account.

    `with_drafts` adds the ids of the person's drafts, so that the app can delete its copies of all others."""
    visitor = page.signed_in
    opener = page.state.ciphers.opener.close({"of": opener_of(visitor.actor)})
    who: dict[str, object] = {"account": visitor.account, "opener": opener}
    if with_drafts:
        drafts = await page.call_as_oneself(cases.list_drafts, None)
        who["drafts"] = [draft["id"] for draft in drafts["items"]]
    return JSONResponse(who)
