"""At the counter, a clerk gives the certificates of somebody's closed account to their new one."""

from __future__ import annotations

from typing import Final
from urllib.parse import quote

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases, identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, NotPermitted

router = Router(prefix="/earlier-certificates")

_TEMPLATE: Final = "counter/earlier_certificates.html"
_MAX_CODE: Final = 40


@router.get("")
async def show_earlier_certificates(page: ThisPage) -> Response:
    return await _show(page, "", {})


@router.post("")
async def find_or_transfer(page: ThisPage) -> Response:
    """The verification code is posted, because it must be in no log."""
    posted = await page.form()
    code = text_in(posted, "code")[:_MAX_CODE]
    number = text_in(posted, "case")
    if not number:
        return await _show(page, code, {})
    if text_in(posted, "seen") != "1":
        return await _show(page, code, {f"seen-{number}": page.translate("transfer-certificate.not-seen")})
    account = await page.call(identity.get_known_facts) or {}
    try:
        await page.call(cases.transfer_certificate, number, account, code)
    except NotFound, NotPermitted:
        return await _show(page, code, {"code": page.translate("transfer-certificate.gone")})
    return RedirectResponse(f"{page.channel.base}{router.prefix}?moved={number}", 303)


async def _show(page: Page, code: str, errors: dict[str, str]) -> Response:
    try:
        account = await page.call(identity.get_known_facts)
        found = await page.call(cases.find_earlier_certificates, account or {}, code)
    except NotPermitted:
        return page.render(_TEMPLATE, 403, found=None, faults={}, moved="")
    if code and not found and not errors:
        errors = {"code": page.translate("transfer-certificate.wrong-code")}
    moved = quote(page.request.query_params.get("moved", ""), safe="")
    return page.render(_TEMPLATE, 422 if errors else 200, found=found, code=code, faults=errors, moved=moved)
