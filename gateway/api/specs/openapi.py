"""Makes the OpenAPI document, and corrects what FastAPI gets wrong: every error is an RFC 9457 problem."""

from __future__ import annotations

from typing import Any

from fastapi import FastAPI
from fastapi.openapi.utils import get_openapi
from pydantic.json_schema import models_json_schema
from starlette.concurrency import run_in_threadpool
from starlette.requests import Request
from starlette.responses import Response

from gateway.api import PREFIX
from gateway.api.ratings.rating_schemas import RatingGiving
from gateway.api.schemas import Problem, WrongPlace
from gateway.api.specs.openapi_examples import add_examples
from gateway.http.json_response import JSONResponse
from gateway.http.routing import RouteIndex

_EXTRA_MODELS = (Problem, WrongPlace, RatingGiving)
"""Models that must be added to the OpenAPI document by hand. FastAPI does not find them, since they are not the type of
a parameter or a result."""
# FastAPI documents its own shape of a 422, which this application never sends
_UNUSED_SCHEMAS = ("HTTPValidationError", "ValidationError")
_TOKEN_SCHEMES = {
    "bearer": {"type": "http", "description": "RFC 9068, ES256", "scheme": "bearer", "bearerFormat": "JWT"},
    "dpop": {
        "type": "http",
        "description": "RFC 9449: a token that is bound to a key, with a proof of the key in the header `DPoP`",
        "scheme": "dpop",
    },
}
"""These work wherever `oauth2` does. As dependencies of the routes, FastAPI would run them at every request."""


async def show(request: Request) -> Response:
    """Respond with the OpenAPI document. Making it takes a second or more, so a thread does it, and other requests do
    not wait."""
    return JSONResponse(await run_in_threadpool(request.app.openapi))


def describe(app: FastAPI, index: RouteIndex, base_url: str) -> dict[str, Any]:
    if app.openapi_schema is None:
        app.openapi_schema = _document(app, index, base_url)
    return app.openapi_schema


def _document(app: FastAPI, index: RouteIndex, base_url: str) -> dict[str, Any]:
    routes = [route for route in index.routes if route.path.startswith(PREFIX)]
    document = get_openapi(
        title=app.title,
        version=app.version,
        description=app.description,
        routes=routes,
        license_info={"name": "Apache License 2.0", "identifier": "Apache-2.0"},
        servers=[{"url": base_url}],
    )
    for operations in document["paths"].values():
        for operation in operations.values():
            operation["responses"].pop("422", None)
            # public operations say it too, since an operation without `security` looks as if it was forgotten
            operation["security"] = [
                {scheme: required["oauth2"]}
                for required in operation.get("security", ())
                for scheme in (*_TOKEN_SCHEMES, "oauth2")
            ]
    document["components"]["securitySchemes"] = _TOKEN_SCHEMES | document["components"]["securitySchemes"]
    schemas = document["components"]["schemas"]
    for name in _UNUSED_SCHEMAS:
        schemas.pop(name, None)
    _, others = models_json_schema(
        [(model, "validation") for model in _EXTRA_MODELS], ref_template="#/components/schemas/{model}"
    )
    schemas.update(others["$defs"])
    for schema in schemas.values():
        for member in schema.get("properties", {}).values():
            # generators of clients believe that a member with a default is always there. But requests may leave it out,
            # and responses may lack it
            member.pop("default", None)
    add_examples(document)
    return document
