"""Delivery status: whether the notifications about a case have reached people."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.notification_status_schemas import SentMessages
from gateway.api.router_factory import make_router
from gateway.api.schemas import CaseNumber
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases, notify
from onehall.contracts.typed import case_number

router = make_router("inbox")

Number = Annotated[CaseNumber, Query(description="the case's number")]


@router.get("/deliveries", response_model=SentMessages)
async def list_sent_messages(services: Services, actor: CasesActor, case: Number) -> Response:
    """List the messages that were sent about a case, the newest first. Citizens see their own messages, staff those of
    cases that they may see, and operators those of every case."""
    # services do not call each other, so the gateway gives `notify` the case as this actor may see it
    number = case_number(case, "/case")
    seen = None if actor.has_role("operator") else await services.by(actor).call(cases.get_case, number)
    return JSONResponse(await services.by(actor).call(notify.list_deliveries, number, seen))
