"""Webhooks of subscriptions: the responses of their endpoints, failed deliveries, and their secrets."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.authentication import Services
from gateway.api.department.subscriptions import Subscriber
from gateway.api.department.webhook_schemas import (
    AttemptList,
    Delivery,
    DeliveryList,
    DeliveryStatus,
    Secret,
    TestEvent,
    Webhook,
)
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("webhooks", "/subscriptions/{name:code}")


@router.get("/webhook", response_model=Webhook)
async def get_webhook(services: Services, actor: Subscriber, name: str) -> Response:
    return JSONResponse(await services.by(actor).call(cases.get_webhook, name))


@router.get("/attempts", response_model=AttemptList)
async def list_attempts(
    services: Services, actor: Subscriber, name: str, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    """List the requests that were sent to the endpoint, the newest first."""
    return JSONResponse(await services.by(actor).call(cases.list_attempts, name, cursor, limit))


@router.get("/deliveries", response_model=DeliveryList)
async def list_deliveries(
    services: Services,
    actor: Subscriber,
    name: str,
    status: DeliveryStatus | None = None,
    cursor: Cursor = None,
    limit: Limit = 20,
) -> Response:
    """List the deliveries to the endpoint, one for each event, the newest first."""
    return JSONResponse(await services.by(actor).call(cases.list_deliveries, name, status, cursor, limit))


@router.post("/deliveries/{delivery:id}/retry", status_code=202, response_model=Delivery)
async def retry_delivery(services: Services, actor: Subscriber, name: str, delivery: int) -> Response:
    """Send an event again whose last attempt has failed, without waiting for the next one. If it has failed for
    good, later events of its case may already have arrived: compare `sequence`."""
    return JSONResponse(await services.by(actor).call(cases.retry_delivery, name, delivery), 202)


@router.post("/deliveries/retry", status_code=204, response_class=Response)
async def retry_failed_deliveries(services: Services, actor: Subscriber, name: str) -> Response:
    """Send all events again whose delivery has failed for good, the oldest first and each with its `webhook-id`. Later
    events of their cases may already have arrived: compare `sequence`."""
    await services.by(actor).call(cases.retry_failed_deliveries, name)
    return Response(status_code=204)


@router.post("/deliveries/{delivery:id}/resend", status_code=202, response_model=Delivery)
async def resend_delivery(services: Services, actor: Subscriber, name: str, delivery: int) -> Response:
    """Send an event again, whatever has become of it. One that has arrived is sent as a replay, with a new `webhook-id`
    and the header `onehall-replay`. One that is on its way is not sent twice."""
    return JSONResponse(await services.by(actor).call(cases.resend_delivery, name, delivery), 202)


@router.post("/secret", status_code=201, response_model=Secret)
async def rotate_secret(services: Services, actor: Subscriber, name: str) -> Response:
    """Create a new secret for signing events. For 24 hours, they are signed with the previous secret, too."""
    return JSONResponse(await services.by(actor).call(cases.rotate_secret, name), 201)


@router.post("/pause", status_code=204, response_class=Response)
async def pause_webhook(services: Services, actor: Subscriber, name: str) -> Response:
    """Send nothing to the endpoint until you resume it. The events wait in their order, and none is lost."""
    await services.by(actor).call(cases.pause_webhook, name)
    return Response(status_code=204)


@router.post("/resume", status_code=204, response_class=Response)
async def resume_webhook(services: Services, actor: Subscriber, name: str) -> Response:
    """Start sending events to an endpoint again at once, if it is paused, rests after failures or was disabled."""
    await services.by(actor).call(cases.resume_webhook, name)
    return Response(status_code=204)


@router.post("/test", status_code=202, response_model=TestEvent)
async def send_test(services: Services, actor: Subscriber, name: str) -> Response:
    """Send an event of type `onehall.test` to this webhook or queue only. For a webhook, it is signed and retried like
    any other event."""
    return JSONResponse(await services.by(actor).call(cases.send_test, name), 202)
