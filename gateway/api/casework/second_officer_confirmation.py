"""The four-eyes principle, for actions that take something back from an applicant, such as revoking a result. One
officer requests the action, and a colleague confirms it."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api import etags
from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.acting_staff_names import Colleague
from gateway.api.cases.parameters import IfMatch
from gateway.api.casework.second_officer_schemas import CasesToConfirm, NewSecondOfficerRequest, SecondOfficerAsking
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("cases")


@router.get("/second-officer-requests", response_model=CasesToConfirm)
async def list_cases_to_confirm(
    services: Services, actor: CasesActor, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    """For officers: list the cases of the department for which somebody waits for a colleague, the oldest request
    first."""
    return JSONResponse(await services.by(actor).call(cases.list_second_officer_requests, cursor, limit))


@router.post("/cases/{number:code}/second-officer-requests", status_code=201, response_model=NewSecondOfficerRequest)
async def ask_second_officer(
    services: Services, actor: Colleague, number: str, asking: SecondOfficerAsking, if_match: IfMatch = None
) -> Response:
    """For officers: ask a colleague to confirm what takes something back from the applicant. Nothing changes until
    then. The request ends only if it is withdrawn or declined, somebody does what it asks for, or the case is reopened.
    Asking for `reopen` needs `If-Match`.

    The response is 409 if you may do this alone, or if a colleague has asked for something already.
    """
    arguments = (number, asking.act, asking.reason, asking.note, etags.parse_if_match(if_match))
    return JSONResponse(await services.by(actor).call(cases.ask_second_officer, *arguments), 201)


@router.post("/cases/{number:code}/second-officer-requests/{request}/confirmation", status_code=204)
async def confirm_for_colleague(
    services: Services, actor: Colleague, number: str, request: str, if_match: IfMatch = None
) -> Response:
    """For another officer of the department that decides, or its supervisor: do what the colleague has asked for."""
    arguments = (number, request, etags.parse_if_match(if_match))
    await services.by(actor).call(cases.confirm_for_colleague, *arguments)
    return Response(status_code=204)


@router.delete("/cases/{number:code}/second-officer-requests/{request}", status_code=204)
async def end_second_officer_request(services: Services, actor: CasesActor, number: str, request: str) -> Response:
    """Withdraw your own request, or decline a colleague's."""
    await services.by(actor).call(cases.end_second_officer_request, number, request)
    return Response(status_code=204)
