"""Serves the AsyncAPI document, which describes the events to subscribers. The OpenAPI document is in
`gateway.api.specs.openapi`."""

from __future__ import annotations

from functools import cache
from typing import Any

from starlette.requests import Request

from gateway.http.json_response import JSONResponse
from gateway.http.lazy_routes import Router
from gateway.web.state import get_state
from onehall.contracts import asyncapi
from onehall.contracts.release import VERSION

router = Router(include_in_schema=False)


@router.get("/api/asyncapi.json")
async def answer_events(request: Request) -> JSONResponse:
    return JSONResponse(_events(get_state(request).settings.base_url))


@cache
def _events(base_url: str) -> dict[str, Any]:
    return asyncapi.document(VERSION, base_url)
