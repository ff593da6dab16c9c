"""Progress of a case without signing in."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from gateway.api.authentication import Services
from gateway.api.cases.progress_schemas import Progress
from gateway.api.router_factory import make_router
from gateway.api.schemas import Text
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("cases", "/progress")

NO_STORE = {"Cache-Control": "no-store"}

ProgressCode = Annotated[
    Text,
    Query(
        max_length=100,
        description="the `progress_code` of the case, which its applicant can read. Spaces and capitals make no"
        " difference",
    ),
]


@router.get("/{number:code}", response_model=Progress)
async def get_progress(services: Services, number: str, code: ProgressCode = "") -> Response:
    """Get the status and the dates of a case, without personal data. No token is needed.

    If the number or the code is wrong, the response is always the same 404. After too many attempts it is 429. The code
    is in the query, which the gateway keeps out of its log and its metrics. A proxy in front of it must not log the
    query either.
    """
    return JSONResponse(await services.call(cases.get_progress, number, code), headers=NO_STORE)
