"""Connects a person's WeChat with their account. For this, the city's official account in WeChat has sent them a
link."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from chassis.util import clock
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.rpc.methods import identity
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import NotFound

router = Router(prefix="/account/wechat")


@router.get("/{sealed}")
async def ask_to_connect(page: ThisPage, sealed: str) -> Response:
    """Show a page that asks the person whether they want to connect this WeChat account. They must confirm it, because
    somebody else may have sent them the link in order to get messages about their cases. `sealed` is the encrypted
    token of the link."""
    _openid(page, sealed)
    _ = page.signed_in
    here = f"/account/wechat/{sealed}"
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("wechat.connect"),
            ends=[page.translate("wechat.connect-ends")],
            button=page.translate("wechat.connect-button"),
            keep=page.translate("wechat.connect-keep"),
            page="/inbox",
            action_url=here,
        ),
    )


@router.post("/{sealed}")
async def connect(page: ThisPage, sealed: str) -> Response:
    openid = _openid(page, sealed)
    await Owner(page, f"/account/wechat/{sealed}").call(identity.add_endpoint, "wechat", {"endpoint": openid}, "WeChat")
    return RedirectResponse("/inbox/browsers", 303)


def _openid(page: Page, sealed: str) -> str:
    link = page.state.ciphers.wechat.open(sealed)
    if link is None or link["until"] < clock.timestamp():
        raise NotFound("link", "")
    return str(link["openid"])
