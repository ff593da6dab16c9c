"""The OAuth device flow: the page on a citizen's phone on which they allow a kiosk to act for them (RFC 8628, section
3.3). The pages of the kiosk itself are in `kiosk`."""

from __future__ import annotations

from typing import Annotated
from urllib.parse import quote, urlencode

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import SESSION
from gateway.http.lazy_routes import Router
from gateway.pages.account.access_log import client_name
from gateway.pages.auth.scope_descriptions import describe_scopes
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.actors import OWN_CLIENTS

router = Router(prefix="/device")

MAX_CODE = 40
DECISIONS = ("allow", "deny")

Code = Annotated[str, Query(max_length=200)]


@router.get("")
async def show_device(page: ThisPage, user_code: Code = "") -> Response:
    return await _respond(page, user_code, None)


@router.post("")
async def answer_device(page: ThisPage) -> Response:
    """Handle what was posted on this page: the code that the kiosk shows, or the decision whether the kiosk may act for
    the citizen."""
    posted = await page.form()
    decision = text_in(posted, "decision")
    return await _respond(page, text_in(posted, "user_code"), decision if decision in DECISIONS else None)


async def _respond(page: Page, user_code: str, decision: str | None) -> Response:
    code = user_code[:MAX_CODE]
    session = page.cookies.read(page.request, SESSION)
    outcome = await page.rpc.call(identity.answer_device, session, code or None, decision)
    match outcome["page"]:
        case "login":
            here = f"{page.channel.base}/device"
            back = f"{here}?{urlencode({'user_code': code})}" if code else here
            return RedirectResponse(f"/login?next={quote(back, safe='')}", 303)
        case "confirm":
            device = describe_scopes(outcome, is_ours=outcome["client_id"] in OWN_CLIENTS)
            name = client_name(page.translate, outcome["client_id"], outcome["client"])
            return page.render("account/device_confirm.html", device=device | {"client": name})
        case "done":
            return page.render("account/device_done.html", device=outcome)
        case _:
            error = outcome["fault"]
            status = {None: 200, "limited": 429}.get(error, 422)
            return page.render("account/device.html", status=status, fault=error, code=code)
