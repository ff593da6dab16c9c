"""Companies at the counter: the clerk confirms a representative, or serves a member's company."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.companies import LicenceChange
from gateway.auth.sessions import MESSENGER, VISIT
from gateway.http.lazy_routes import Router
from gateway.pages.companies.memberships import errors_of
from gateway.pages.counter import queue
from gateway.pages.counter.act_as_clerk import clerk_of
from gateway.pages.counter.visit import START, match_offers
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, NotPermitted

router = Router(prefix="/companies")

_FIELDS: Final = ("credit_code", "name", "address")


@router.get("")
async def show_companies(page: ThisPage) -> Response:
    return await _show(page, dict.fromkeys(_FIELDS, ""), {})


@router.post("")
async def confirm_company(page: ThisPage) -> Response:
    posted = await page.form()
    filled = {name: text_in(posted, name) for name in _FIELDS}
    if text_in(posted, "seen") != "1":
        return await _show(page, filled, {"seen": page.translate("companies.not-seen")})
    try:
        confirmed = await page.call(identity.confirm_company, filled["credit_code"], filled["name"], filled["address"])
    except InvalidInput as invalid:
        return await _show(page, filled, errors_of(page, invalid))
    except NotPermitted:
        return await _show(page, filled, {"seen": page.translate("companies.not-this-clerk")})
    page.state.visits.forget(page.signed_in.secret)
    if changes := confirmed["changes"]:
        # after a redirect, the previous values would be gone
        return await _show(page, filled, {}, changes)
    return RedirectResponse(f"{START}companies?done={'confirmed' if confirmed['membership'] else 'second-clerk'}", 303)


@router.post("/{membership:code}/serve")
async def serve_company(page: ThisPage, membership: str) -> Response:
    await page.form()
    own_visit, clerk = page.signed_in.secret, await clerk_of(page)
    secret = await page.rpc.by(clerk.actor).call(identity.open_company_visit, own_visit, membership)
    await match_offers(page, secret)
    response = RedirectResponse(await queue.begin_serving(page, secret) or START, 303)
    page.cookies.set(response, VISIT, secret)
    # so that both visits end together
    page.cookies.set(response, MESSENGER, own_visit)
    return response


async def _show(
    page: Page, filled: dict[str, str], errors: dict[str, str], changes: Sequence[LicenceChange] = ()
) -> Response:
    done = "confirmed" if changes else page.request.query_params.get("done")
    return page.render(
        "counter/companies.html",
        422 if errors else 200,
        found=await page.call(identity.list_companies),
        filled=filled,
        faults=errors,
        changes=changes,
        done=done if done in ("confirmed", "second-clerk") else "",
    )
