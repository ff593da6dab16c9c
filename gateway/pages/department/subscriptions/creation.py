"""The form for a new subscription."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Annotated, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.subscriptions import SubscriptionChoices
from gateway.api.authentication import WebhookEndpoints
from gateway.http.lazy_routes import Router
from gateway.pages.department.subscriptions.details import render_webhook_secret
from gateway.pages.department.subscriptions.fields import describe_refusal, read_day_start, subscription_url
from gateway.pages.department.subscriptions.filter_words import describe_filter, describe_wildcard
from gateway.rpc.methods import cases
from gateway.web.event_words import list_event_groups
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts import errors
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.filters import ANY, MOST_VALUES

HERE: Final = "/department/new-subscription"

router = Router(prefix=HERE)

Agreement = Annotated[str | None, Query(max_length=200)]

_FIELD_OF_POINTER: Final = {"/name": "name", "/url": "url", "/start": "since", "/filter/types": "events"}


@dataclass(frozen=True, slots=True)
class Typed:
    """`events` is `usual` for the type `*`, `every` for all types by name, or `chosen` for `types`. `services` is
    `all`, or `chosen` for `items`. `start` is `now`, `beginning`, or `day` for `since`."""

    name: str = ""
    way: str = "webhook"
    url: str = ""
    events: str = "usual"
    types: list[str] = field(default_factory=list)
    services: str = "all"
    items: list[str] = field(default_factory=list)
    start: str = "now"
    since: str = ""


@router.get("")
async def show_form(page: ThisPage, agreement: Agreement = None) -> Response:
    choices = await page.call(cases.get_subscription_choices, agreement)
    return _render_form(page, choices, agreement, Typed(), {})


@router.post("")
async def create_subscription(page: ThisPage, endpoints: WebhookEndpoints, agreement: Agreement = None) -> Response:
    typed = _read_form(await page.form())
    choices = await page.call(cases.get_subscription_choices, agreement)
    url = typed.url if typed.way == "webhook" and typed.url else None
    try:
        parts = _build_filter(typed, choices)
        start = read_day_start(page, typed.since, "/start") if typed.start == "day" else typed.start
        await endpoints.require_allowed_for(page.actor, url)
        created = await page.call(cases.create_subscription, typed.name, parts, typed.way, url, start)
    except InvalidInput as invalid:
        faults = dict(_locate_fault(page, fault) for fault in invalid.faults)
    except errors.SubscriptionNameTaken:
        faults = {"name": page.translate("subscription-form.name-taken")}
    except (errors.AgreementNeeded, errors.TooManySubscriptions, errors.TooManyNewSubscriptions) as refused:
        faults = {"create": describe_refusal(page, refused)}
    else:
        if "secret" in created:
            return render_webhook_secret(page, created["name"], created["url"], created["secret"])
        # a webhook comes without its secret if the form was sent twice
        return RedirectResponse(f"{subscription_url(typed.name)}?done={'exists' if url else 'created'}", 303)
    return _render_form(page, choices, agreement, typed, faults)


def _read_form(posted: FormData) -> Typed:
    return Typed(
        name=text_in(posted, "name"),
        way=text_in(posted, "way"),
        url=text_in(posted, "url"),
        events=text_in(posted, "events"),
        types=[str(value)[:64] for value in posted.getlist("types")],
        services=text_in(posted, "services"),
        items=[str(value)[:64] for value in posted.getlist("items")],
        start=text_in(posted, "start"),
        since=text_in(posted, "since"),
    )


def _build_filter(typed: Typed, choices: SubscriptionChoices) -> dict[str, list[str]]:
    """Narrow the widest filter to what was chosen. Ticks under another choice are refused, because they may be what was
    meant."""
    for part, ticked, choice in (("types", typed.types, typed.events), ("items", typed.items, typed.services)):
        if ticked and choice != "chosen":
            raise InvalidInput([Fault(pointer=f"/filter/{part}", rule="tickedButAll", value=None)])
    parts = dict(choices["filter"])
    if typed.events == "every":
        parts["types"] = choices["types"]
    if typed.events == "chosen":
        parts["types"] = typed.types
    if typed.services == "chosen":
        parts["items"] = typed.items
    return parts


def _locate_fault(page: Page, fault: Fault) -> tuple[str, str]:
    """Return the field of an error, and its text."""
    pointer = fault["pointer"]
    if fault["rule"] == "maxPatterns":
        return "services", page.translate("subscription-form.too-many", limit=fault["value"])
    if pointer.startswith("/filter/departments"):
        return "services", page.translate("subscription-form.no-services")
    name = next((name for start, name in _FIELD_OF_POINTER.items() if pointer.startswith(start)), "services")
    return name, describe_error(fault, page.translate)


def _render_form(
    page: Page, choices: SubscriptionChoices, agreement: str | None, typed: Typed, faults: dict[str, str]
) -> Response:
    widest = choices["filter"]
    groups = []
    for group in list_event_groups(page.translate):
        allowed = [(known.name, known.title, known.name) for known in group.types if known.name in choices["types"]]
        if allowed:
            groups.append((group, allowed))
    names = {item["code"]: item["name"] for item in choices["items"]}
    has_wildcard = widest["types"] == [ANY]
    return page.render(
        "department/subscription_new.html",
        422 if faults else 200,
        choices=choices,
        agreement=agreement,
        action=f"{HERE}?{urlencode({'agreement': agreement})}" if agreement else HERE,
        heard=describe_filter(page, widest, names),
        wildcard=describe_wildcard(page, widest, page.actor.department or "") if has_wildcard else "",
        groups=groups,
        max_items=MOST_VALUES,
        typed=typed,
        faults=faults,
    )
