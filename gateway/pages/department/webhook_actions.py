"""The actions with which officers manage a webhook: send an event again, and send events to a disabled endpoint
again."""

from __future__ import annotations

from contextlib import suppress

from fastapi import APIRouter
from starlette.responses import RedirectResponse, Response

from gateway.rpc_methods import cases
from gateway.web.page import ThisPage, text_in
from onehall.contracts.errors import DeliveryNotFailed, WebhookJustResumed

router = APIRouter(prefix="/department/subscriptions/{name:code}")


@router.post("/retry")
async def retry_delivery(page: ThisPage, name: str) -> Response:
    delivery = text_in(await page.form(), "delivery")
    if delivery.isascii() and delivery.isdigit() and len(delivery) < 19:
        try:
            await page.call(cases.retry_delivery, name, int(delivery))
        except DeliveryNotFailed:
            return _back(name)  # a colleague was faster: the page shows it
    return _back(name)


@router.post("/resume")
async def resume_webhook(page: ThisPage, name: str) -> Response:
    with suppress(WebhookJustResumed):  # the button was pressed twice: the page shows the state
        await page.call(cases.resume_webhook, name)
    return _back(name)


def _back(name: str) -> Response:
    return RedirectResponse(f"/department/subscriptions/{name}#attempts", 303)
