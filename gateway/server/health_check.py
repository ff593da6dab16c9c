"""Health check endpoints: the liveness and readiness probes. Also serves the process's metrics and its status."""

from __future__ import annotations

from fastapi import HTTPException, Request
from prometheus_client import CONTENT_TYPE_LATEST, generate_latest
from starlette.responses import JSONResponse, Response

from chassis.observability import statusz
from gateway.http.lazy_routes import Router
from gateway.web.state import get_state

router = Router(include_in_schema=False)


@router.get("/healthz")
async def answer_alive() -> Response:
    return JSONResponse({"healthy": True})


@router.get("/readyz")
async def answer_ready(request: Request) -> Response:
    ready = await get_state(request).rpc.can_reach_services()
    return JSONResponse({"healthy": ready}, status_code=200 if ready else 503)


@router.get("/metrics")
async def answer_metrics(request: Request) -> Response:
    if not get_state(request).settings.has_public_metrics:
        raise HTTPException(404)
    return Response(generate_latest(), media_type=CONTENT_TYPE_LATEST)


@router.get(statusz.PATH)
async def answer_status(request: Request) -> Response:
    if not get_state(request).settings.has_public_metrics:
        raise HTTPException(404)
    return JSONResponse(statusz.snapshot())
