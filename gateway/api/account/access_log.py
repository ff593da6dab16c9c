"""The access log (an audit log): who has read or changed the account's data."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from gateway.api.account.access_log_schemas import AccessLog
from gateway.api.authentication import CasesActor, Services
from gateway.api.router_factory import make_router
from gateway.api.schemas import CaseNumber, Code, Cursor, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import identity

router = make_router("access log")

Number = Annotated[CaseNumber | None, Query(description="read accesses to this case only")]
Subject = Annotated[
    Code | None, Query(description="read the log of another account (for auditors only; this access is an entry, too)")
]


@router.get("/access-log", response_model=AccessLog)
async def list_access_log(
    services: Services,
    actor: CasesActor,
    number: Number = None,
    subject: Subject = None,
    cursor: Cursor = None,
    limit: Limit = 20,
) -> Response:
    """List every access to the account's data by somebody else, the newest first."""
    return JSONResponse(await services.by(actor).call(identity.list_access_log, subject, number, cursor, limit))
