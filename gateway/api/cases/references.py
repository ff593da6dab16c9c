"""The numbers that a case has in departments' own systems."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.case_schemas import CaseReferences, NewReference
from gateway.api.router_factory import make_router
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("cases", "/cases")


@router.post("/{number:code}/references", response_model=CaseReferences)
async def add_reference(services: Services, actor: CasesActor, number: str, added: NewReference) -> Response:
    """For departments' own case systems: save the number that the case has there. Staff and the applicant then find the
    case by it, too. A repeated request changes nothing."""
    return JSONResponse(await services.by(actor).call(cases.add_reference, number, added.reference))
