"""Subscriptions of a department or an external organisation to the events of cases."""

from __future__ import annotations

from typing import Annotated, Any

from fastapi import Security
from starlette.responses import Response

from gateway.api.authentication import Services, WebhookEndpoints, get_subscriber
from gateway.api.department.subscription_schemas import (
    Replay,
    ReplayList,
    ReplayRequest,
    Settling,
    SettlingRequest,
    Subscription,
    SubscriptionChange,
    SubscriptionList,
    SubscriptionRequest,
    Triggered,
    TriggerRequest,
)
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Id, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from onehall.contracts.actors import Actor

router = make_router("subscriptions", "/subscriptions")

Subscriber = Annotated[Actor, Security(get_subscriber, scopes=["events"])]


@router.post("", status_code=201, response_model=Subscription)
async def create_subscription(
    services: Services, endpoints: WebhookEndpoints, actor: Subscriber, body: SubscriptionRequest
) -> Response:
    """Create a subscription. The same request again returns the existing one. A different request with the same name is
    refused with 409; use `PATCH` to change the filter.

    A department gets the events of its own cases. For those of other departments, it needs an agreement, and an
    organisation always needs one. You can have at most 100 subscriptions at a time, and create at most 200 in 24 hours.
    """
    await endpoints.require_allowed_for(actor, body.url if body.delivery == "webhook" else None)
    parts = body.filter.model_dump(exclude_unset=True)
    arguments: tuple[Any, ...] = (body.name, parts, body.delivery, body.url, body.start)
    subscription = await services.by(actor).call(cases.create_subscription, *arguments)
    return JSONResponse(subscription, 201, {"Location": f"/api/v1/subscriptions/{body.name}"})


@router.get("", response_model=SubscriptionList)
async def list_subscriptions(
    services: Services, actor: Subscriber, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    """List the caller's subscriptions, sorted by name."""
    return JSONResponse(await services.by(actor).call(cases.list_subscriptions, cursor, limit))


@router.get("/{name:code}", response_model=Subscription)
async def get_subscription(services: Services, actor: Subscriber, name: str) -> Response:
    return JSONResponse(await services.by(actor).call(cases.get_subscription, name))


@router.patch("/{name:code}", response_model=Subscription)
async def change_subscription(
    services: Services, endpoints: WebhookEndpoints, actor: Subscriber, name: str, change: SubscriptionChange
) -> Response:
    """Change the filter of a subscription, or the URL of its webhook. What you leave out does not change. No event is
    lost or sent twice.

    Events from before the change still follow the previous filter, even if they arrive later. Events after the response
    follow the new one.
    """
    await endpoints.require_allowed_for(actor, change.url)
    changes = change.model_dump(exclude_unset=True)
    return JSONResponse(await services.by(actor).call(cases.change_subscription, name, changes))


@router.delete("/{name:code}", status_code=204, response_class=Response)
async def end_subscription(services: Services, actor: Subscriber, name: str) -> Response:
    """End a subscription. No more events are sent, its queue is removed, and its name can be used again after some
    seconds."""
    await services.by(actor).call(cases.end_subscription, name)
    return Response(status_code=204)


@router.post("/{name:code}/replays", status_code=202, response_model=Replay)
async def replay_subscription(services: Services, actor: Subscriber, name: str, body: ReplayRequest) -> Response:
    """Send a part of the history again, in addition to new events. Each of these messages has the header
    `onehall-replay`.

    The response is 409 if another part is still being sent, if the last request was less than a minute ago, or if more
    than 100,000 events are waiting.
    """
    replay = await services.by(actor).call(cases.replay_subscription, name, body.from_, body.until)
    return JSONResponse(replay, 202, {"Location": f"/api/v1/subscriptions/{name}/replays"})


@router.get("/{name:code}/replays", response_model=ReplayList)
async def list_replays(
    services: Services, actor: Subscriber, name: str, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    """List the parts of the history that were or are being sent to this subscription, the newest first. The first part
    is sent when the subscription begins, and others when somebody asks for them again."""
    return JSONResponse(await services.by(actor).call(cases.list_replays, name, cursor, limit))


@router.post("/{name:code}/dead-letters", status_code=202, response_model=Settling)
async def settle_dead_letters(services: Services, actor: Subscriber, name: str, body: SettlingRequest) -> Response:
    """Put events that your client could not handle (dead letters) back into its queue, or drop them. The command
    `onehall-dead` does this.

    The events are sorted by case and `sequence`, and go to the end of the queue. So your client may already have
    handled later events of the same cases. If another such request is still running, the response is 409.
    """
    settling = await services.by(actor).call(cases.settle_dead_letters, name, body.action, body.events)
    return JSONResponse(settling, 202, {"Location": f"/api/v1/subscriptions/{name}/dead-letters/{settling['id']}"})


@router.get("/{name:code}/dead-letters/{request:code}", response_model=Settling)
async def get_settling(services: Services, actor: Subscriber, name: str, request: Id) -> Response:
    return JSONResponse(await services.by(actor).call(cases.get_settling, name, request))


@router.post("/{name:code}/trigger", status_code=202, response_model=Triggered)
async def trigger_event(services: Services, actor: Subscriber, name: str, body: TriggerRequest) -> Response:
    """Send an event of any type to this subscription only, about an existing case. The command `onehall-trigger` does
    this.

    This is for developers. It only works on a local platform; elsewhere the response is 403.
    """
    return JSONResponse(await services.by(actor).call(cases.trigger_event, name, body.type), 202)
