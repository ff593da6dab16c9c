"""The page of one subscription: its state, what it has received lately, and how to connect a program."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.responses import Response

from chassis.domain.responses.clients import ClientView
from chassis.domain.responses.subscriptions import SubscriptionDetails
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.pages.department.subscriptions import snippets
from gateway.pages.department.subscriptions.fields import subscription_url
from gateway.pages.department.subscriptions.filter_words import describe_filter, describe_wildcard
from gateway.rpc.methods import cases, identity
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import NotPermitted, ServiceUnavailable
from onehall.contracts.events import SubscriptionTested

router = Router(prefix="/department/subscriptions")

MAX_RELOADS: Final = 5
"""How often the page reloads itself while a test event is on its way."""


@dataclass(frozen=True, slots=True)
class Refusal:
    """Why an action was not done. `field` is the field that must be corrected, if any, and `typed` its text."""

    text: str
    field: str = ""
    typed: str = ""


@router.get("/{name:code}")
async def show_subscription(
    page: ThisPage,
    name: str,
    cursor: Annotated[str | None, Query(max_length=200)] = None,
    failed: bool = False,
    done: Annotated[str, Query(max_length=20)] = "",
    reloads: Annotated[int, Query(ge=0)] = 0,
) -> Response:
    details = await page.call(cases.get_subscription_details, name, cursor, failed)
    headers = {}
    if done == "test" and reloads < MAX_RELOADS and _is_test_under_way(details):
        headers["Refresh"] = f"2; url={subscription_url(name)}?done=test&reloads={reloads + 1}"
    return await _render(page, details, 200, headers, done=done, only_failed=failed, refusal=None)


async def render_refusal(page: Page, name: str, refusal: Refusal) -> Response:
    details = await page.call(cases.get_subscription_details, name, None, False)
    return await _render(page, details, 422, {}, done="", only_failed=False, refusal=refusal)


def render_webhook_secret(page: Page, name: str, url: str, secret: str, previous_until: str | None = None) -> Response:
    """Show a secret in the response to the post that has made it, because it must be in no URL and no cookie."""
    return page.render(
        "department/subscription_secret.html",
        name=name,
        url=url,
        client=None,
        secret=secret,
        previous_until=previous_until,
        snippet=snippets.write_receiver(url, secret),
        proxied_port=snippets.PROXIED_PORT,
    )


def _is_test_under_way(details: SubscriptionDetails) -> bool:
    if activity := details["activity"]:
        return any(event["type"] == SubscriptionTested.type and not event["is_queued"] for event in activity["events"])
    deliveries = details["deliveries"]["items"] if details["deliveries"] else []
    return any(sent["type"] == SubscriptionTested.type and not sent["attempts"] for sent in deliveries)


async def _render(
    page: Page, details: SubscriptionDetails, status: int, headers: dict[str, str], **values: Any
) -> Response:
    subscription = details["subscription"]
    settings = page.state.settings
    is_supervisor = page.actor.has_role("supervisor")
    snippet = clients = None
    if subscription["url"]:
        snippet = snippets.write_receiver(subscription["url"])
    elif subscription["queue"] and not subscription["ended_at"]:
        snippet = snippets.write_reader(settings, subscription["queue"])
        clients = await _list_clients(page, subscription["name"]) if is_supervisor else None
    return page.render(
        "department/subscription.html",
        status,
        headers,
        **details,
        heard=describe_filter(page, subscription["filter"], details["item_names"]),
        wildcard=describe_wildcard(page, subscription["filter"], subscription["owner"]),
        snippet=snippet,
        proxied_port=snippets.PROXIED_PORT,
        broker_url=snippets.find_broker_url(settings),
        is_supervisor=is_supervisor,
        clients=clients,
        **values,
    )


async def _list_clients(page: Page, name: str) -> list[ClientView] | None:
    """Return the department's enabled clients for events, or None if they are unknown now."""
    try:
        clients = await Owner(page, subscription_url(name)).call(identity.list_event_clients)
    except NotPermitted, ServiceUnavailable:
        return None
    return [client for client in clients if client["status"] == "enabled"]
