"""The page on which operators see failed deliveries of messages, and retry them."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import notify
from gateway.web.page import ThisPage

router = Router(prefix="/operator/messages")


@router.get("")
async def list_failed(page: ThisPage) -> Response:
    found = await page.call(notify.list_given_up)
    return page.render(
        "admin/failed_deliveries.html",
        items=found["items"],
        done="done" in page.request.query_params,
        letters=found["letters"],
        texts=found["texts"],
    )


@router.post("")
async def retry(page: ThisPage) -> Response:
    chosen = [str(each) for each in (await page.form()).getlist("id")]
    await page.call(notify.retry_deliveries, chosen)
    return RedirectResponse("/operator/messages?done=1", 303)
