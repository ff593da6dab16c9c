"""The JSON response of the API."""

from __future__ import annotations

from typing import Any

from starlette import responses

from chassis.observability.http_server import as_json


class JSONResponse(responses.JSONResponse):
    """Starlette's response, with the serialiser that the services use."""

    def render(self, content: Any) -> bytes:
        return as_json(content)
