"""Rectifications, which follow bad ratings: the worklist of a department, and the steps of each one."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.feedback.rectification_schemas import (
    Rectification,
    RectificationAction,
    RectificationFilter,
    RectificationList,
)
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import rating

router = make_router("ratings", "/rectifications")


@router.get("", response_model=RectificationList)
async def list_rectifications(
    services: Services,
    actor: CasesActor,
    show: Annotated[
        RectificationFilter,
        Query(description="`to-review`: rectifications of other departments that this department reviews"),
    ] = "all",
    cursor: Cursor = None,
    limit: Limit = 20,
) -> Response:
    """List the open rectifications of the officer's department. Those that are due first are at the top. For a
    supervisor, `all` includes those to review."""
    return JSONResponse(await services.by(actor).call(rating.list_rectifications, show, cursor, limit))


@router.get("/{rectification:code}", response_model=Rectification)
async def get_rectification(services: Services, actor: CasesActor, rectification: str) -> Response:
    """Get a rectification. The departments that work on it and the author of the rating can read it."""
    return JSONResponse(await services.by(actor).call(rating.get_rectification, rectification))


@router.post("/{rectification:code}/actions", response_model=Rectification)
async def act_on_rectification(
    services: Services, actor: CasesActor, rectification: str, body: RectificationAction
) -> Response:
    arguments = (rectification, body.action, body.note, body.decision)
    read = () if body.revision is None else (body.revision,)
    return JSONResponse(await services.by(actor).call(rating.act_on_rectification, *arguments, *read))
