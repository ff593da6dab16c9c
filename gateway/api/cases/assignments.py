"""Which officer works on which case."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.case_schemas import AssignedCases, CaseAssignment, NextCase
from gateway.api.router_factory import make_router
from gateway.api.schemas import Code
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput

router = make_router("cases", "/cases")


@router.post("/assignments", response_model=AssignedCases)
async def assign_cases(services: Services, actor: CasesActor, body: CaseAssignment) -> Response:
    """For officers: assign many cases to a colleague, or share them evenly among several. Each case gets an entry in
    its history, and each colleague gets one message."""
    among = {"shown": body.shown, "assigned": body.assigned, "cursor": body.cursor}
    if body.cases is not None and any(among.values()):
        raise InvalidInput([Fault(pointer="/cases", rule="not", value="shown")])
    read = None if body.cases is None else {typed.case_number(each.number): each.sequence for each in body.cases}
    return JSONResponse(await services.by(actor).call(cases.assign_cases, body.to, read, among))


@router.post("/next", response_model=NextCase)
async def take_next_case(
    services: Services,
    actor: CasesActor,
    after: Annotated[
        Code | None,
        Query(
            description="the case that the officer does not want to take: you get the next one after it. Without it,"
            " you get the first one"
        ),
    ] = None,
) -> Response:
    """For officers: get the department's case that is due next, and that no colleague has or is reading.

    The case is reserved for ten minutes, or until the officer takes another one.
    """
    number = await services.by(actor).call(cases.take_next_work, after or "", after is None)
    return JSONResponse({"number": number})
