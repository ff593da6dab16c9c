"""Reads the cases that other sites have reported about a person. Only the platform's own pages can remove one."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.own_external_case_schemas import ExternalCase, ExternalCaseList
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("cases")


@router.get("/external-cases", response_model=ExternalCaseList)
async def list_external_cases(
    services: Services, actor: CasesActor, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    """List the cases that other sites have reported about the person, the last changed first. `GET /cases` does not
    have them. Name the `site` wherever you show one, because the platform has not checked its report."""
    return JSONResponse(await services.by(actor).call(cases.list_external_cases, cursor, limit))


@router.get("/cases/{number:code}/external", response_model=ExternalCase)
async def get_external_case(services: Services, actor: CasesActor, number: str) -> Response:
    """Get a case that another site has reported, with its steps. Officers can read it once it has a rectification."""
    return JSONResponse(await services.by(actor).call(cases.get_external_case, number))
