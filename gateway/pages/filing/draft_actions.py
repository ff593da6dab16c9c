"""Actions on a whole draft: continue it on another device, move it to a newer form, delete it."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.page import ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from onehall.contracts.errors import NotFound

router = Router(prefix="/drafts")

Token = Annotated[str, Query(max_length=200)]


# this route must come before those of single drafts, which would take `go-on` for an id
@router.get("/go-on")
async def show_handover(page: ThisPage, token: Token = "") -> Response:
    """Show the page that the QR code opens. Only the button on this page uses the code in its URL. Browsers also
    prefetch links that nobody has opened, and these must not use it up."""
    _ = page.signed_in
    try:
        found = await page.call(cases.get_handover, token)
    except NotFound:
        return page.render("filing/draft_continue.html", status=404, item=None, token="")
    return page.render("filing/draft_continue.html", item=await page.items.get(found["item"]), token=token)


@router.post("/go-on")
async def accept_handover(page: ThisPage) -> Response:
    try:
        found = await page.call(cases.take_over_draft, text_in(await page.form(), "token")[:200])
    except NotFound:
        return page.render("filing/draft_continue.html", status=404, item=None, token="")
    return RedirectResponse(f"{page.channel.base}/drafts/{found['draft']}", 303)


@router.post("/{draft:code}/renew")
async def renew_draft(page: ThisPage, draft: str) -> Response:
    await page.form()
    await page.call(cases.renew_draft, draft)
    return RedirectResponse(f"{page.channel.base}/drafts/{draft}?renewed=1", 303)


@router.post("/{draft:code}/delete")
async def delete_draft(page: ThisPage, draft: str) -> Response:
    await page.form()
    await page.call(cases.delete_draft, draft)
    return RedirectResponse(f"{page.channel.base}/cases", 303)


@router.get("/{draft:code}/delete")
async def ask_before_deleting(page: ThisPage, draft: str) -> Response:
    found = await page.call(cases.get_draft, draft)
    url = f"{page.channel.base}/drafts/{draft}"
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("sure.delete-draft", name=page.translate.pick(found["item"]["name"])),
            ends=[page.translate("sure.delete-draft-ends")],
            button=page.translate("draft.delete"),
            keep=page.translate("sure.delete-draft-keep"),
            page=url,
            action_url=f"{url}/delete",
        ),
    )


@router.get("/{draft:code}/renew")
@router.get("/{draft:code}/qr")
async def return_to_draft(page: ThisPage, draft: str) -> Response:
    """Redirect to the draft. This URL is only meant for POST requests. Browsers also open it with GET if somebody
    reloads the response to a POST, or reads that page in another language."""
    return RedirectResponse(f"{page.channel.base}/drafts/{draft}", 303)


@router.post("/{draft:code}/qr")
async def show_qr(page: ThisPage, draft: str) -> Response:
    """Show a QR code that opens the draft on the citizen's phone. It works once, for ten minutes, and signs nobody
    in."""
    await page.form()
    offered = await page.call(cases.hand_over_draft, draft)
    # the token is in the query, since no log contains queries
    link = f"{page.state.settings.base_url}/drafts/go-on?token={offered['token']}"
    return page.render("filing/draft_qr.html", draft=draft, qr=inline_svg(link), until=offered["expires_at"])
