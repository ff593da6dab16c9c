"""Declarations in place of documents, and the check afterwards. `cases` decides who may declare and who may check."""

from __future__ import annotations

from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services
from gateway.api.documents.declaration_schemas import DeclarationCheck, Declaring
from gateway.api.router_factory import make_router
from gateway.rpc.methods import cases

router = make_router("declarations", "/cases")


@router.post("/{number:code}/declarations", status_code=204)
async def declare(services: Services, actor: CasesActor, number: str, declaring: Declaring) -> Response:
    """For the applicant of an open case: declare facts instead of handing in documents. Earlier declarations stay. `GET
    .../documents` lists all of them."""
    await services.by(actor).call(cases.declare_documents, number, declaring.declarations)
    return Response(status_code=204)


@router.post("/{number:code}/declarations/check", status_code=204)
async def record_check(services: Services, actor: CasesActor, number: str, check: DeclarationCheck) -> Response:
    """For an officer of the department that decided: record whether a declaration was true. This can be done once.
    `untrue` revokes the case's result."""
    await services.by(actor).call(cases.record_declaration_check, number, check.outcome, check.note)
    return Response(status_code=204)
