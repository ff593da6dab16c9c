"""Creates the FastAPI router of a part of the API."""

from __future__ import annotations

from fastapi import APIRouter, Depends
from fastapi.routing import APIRoute

from gateway.api.query_validation import require_known
from gateway.api.schemas import PROBLEMS
from gateway.http.lazy_routes import Router


def make_router(tag: str, prefix: str = "") -> APIRouter:
    return Router(
        prefix=prefix,
        tags=[tag],
        responses=PROBLEMS,
        dependencies=[Depends(require_known)],
        generate_unique_id_function=_operation_id,
    )


def _operation_id(route: APIRoute) -> str:
    """Name each operation after its function, so that generated clients use the same words as this code."""
    return route.name
