"""Web push notifications in this browser, and notifications in a linked chat. A page of their own lists them and
switches them off.

Only switching a browser on needs a script, since browsers have no other way to ask for permission. A chat is linked
from WeChat (`gateway.pages.account.wechat_link`).
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Any

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import PUSH, PUSH_SECONDS
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput

router = Router(prefix="/inbox/browsers")

NOTICES = "/inbox/browsers"
MAX_SUBSCRIPTION = 5_000
MAX_ID = 64


@dataclass(frozen=True, slots=True)
class NotificationTargets:
    """The browsers and chats in which a person gets notifications: this browser (`here`, if it is one of them), other
    browsers, and chats.

    `key` is the public key that the page's script needs to switch notifications on. It is empty if notifications in
    browsers are not set up.
    """

    key: str
    here: dict[str, Any] | None
    others: list[dict[str, Any]]
    chats: list[dict[str, Any]]


def are_offered(page: Page) -> bool:
    """Return whether notifications in browsers or in chats are set up."""
    settings = page.state.settings
    return bool(settings.push_public_key or settings.wechat_template or settings.wechat_token.get_secret_value())


@router.get("")
async def show_targets(page: ThisPage) -> Response:
    return page.render("account/push_notifications.html", notified=await _find_targets(page))


async def _find_targets(page: Page) -> NotificationTargets:
    key = page.state.settings.push_public_key
    endpoints = await page.call(identity.list_endpoints)
    browsers = [each for each in endpoints if each["channel"] == "push"] if key else []
    this = page.cookies.read(page.request, PUSH)
    here = next((each for each in browsers if each["id"] == this), None)
    others = [each for each in browsers if each is not here]
    return NotificationTargets(key, here, others, [each for each in endpoints if each["channel"] == "wechat"])


@router.post("")
async def add_browser(page: ThisPage) -> Response:
    """Switch notifications on in this browser. The form's field `subscription` has the JSON that the browser has
    created. Raise `InvalidInput` if it has anything else."""
    posted = await page.form()
    subscription = _read(text_in(posted, "subscription"))
    url = subscription.get("endpoint")
    await page.state.push_services.require_allowed(url if isinstance(url, str) else "", page.signed_in.actor.subject)
    endpoint = await Owner(page, page.channel.base + NOTICES).call(
        identity.add_endpoint, "push", subscription, page.browser
    )
    response = RedirectResponse(page.channel.base + NOTICES, 303)
    page.cookies.set(response, PUSH, endpoint, PUSH_SECONDS)
    return response


@router.post("/remove")
async def remove_browser(page: ThisPage) -> Response:
    endpoint = text_in(await page.form(), "id")[:MAX_ID]
    await page.call(identity.remove_endpoint, endpoint)
    response = RedirectResponse(page.channel.base + NOTICES, 303)
    if endpoint == page.cookies.read(page.request, PUSH):
        page.cookies.delete(response, PUSH)
    return response


def _read(text: str) -> dict[str, Any]:
    try:
        subscription = json.loads(text) if len(text) <= MAX_SUBSCRIPTION else None
    except ValueError, RecursionError:
        subscription = None
    if not isinstance(subscription, dict):
        raise InvalidInput([{"pointer": "/subscription", "rule": "type", "value": "object"}])
    return subscription
