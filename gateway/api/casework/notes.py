"""Internal notes on a case. Staff write them for each other, and its applicant never sees them."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.acting_staff_names import Colleague, dump_official, is_for_official
from gateway.api.cases.parameters import Purpose
from gateway.api.casework.note_schemas import CaseNotes, CaseNoteWriting
from gateway.api.router_factory import make_router
from gateway.api.schemas import IdempotencyKeyHeader
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("cases", "/cases")


@router.get("/{number:code}/notes", response_model=CaseNotes)
async def list_case_notes(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    """For officers, clerks, and the department's own system that has the case: read the internal notes, the oldest
    first."""
    return JSONResponse(await services.by(actor).call(cases.list_notes, number, purpose))


@router.post("/{number:code}/notes", status_code=204)
async def add_case_note(
    services: Services,
    actor: Colleague,
    number: str,
    writing: CaseNoteWriting,
    idempotency_key: IdempotencyKeyHeader = None,
) -> Response:
    """For officers, clerks, and the department's own system that has the case: write an internal note. The applicant
    never sees it."""
    if is_for_official(actor, writing.official):
        arguments = (number, writing.text, dump_official(writing.official), idempotency_key)
        await services.by(actor).call(cases.add_note_for_official, *arguments)
    else:
        await services.by(actor).call(cases.add_note, number, writing.text, idempotency_key=idempotency_key)
    return Response(status_code=204)
