"""Evidence: documents that the platform gets for a case from their issuers, and its requests to them. `cases` decides
who may see and answer what."""

from __future__ import annotations

from typing import Annotated

from fastapi import Depends
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Services, get_source
from gateway.api.cases.parameters import IfMatch, Purpose
from gateway.api.documents.evidence_schemas import (
    EvidenceAnswer,
    EvidenceDecision,
    EvidenceList,
    EvidenceRequest,
    EvidenceRequestList,
    EvidenceState,
    OwnEvidenceList,
)
from gateway.api.etags import parse_if_match
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Id, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of, id_number_of
from onehall.contracts.actors import Actor

router = make_router("evidence")

SourceActor = Annotated[Actor, Depends(get_source)]
NO_STORE = {"Cache-Control": "no-store"}


@router.get("/cases/{number:code}/evidence", response_model=EvidenceList)
async def list_evidence(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    """List the evidence that was requested for a case, and the evidence that can be requested with the applicant's
    consent. The applicant can see in their access log if anybody else has read it."""
    return JSONResponse(await services.by(actor).call(cases.list_evidence, number, purpose), headers=NO_STORE)


@router.post("/cases/{number:code}/evidence/{document:code}", response_model=EvidenceState)
async def decide_on_evidence(
    services: Services,
    actor: CasesActor,
    number: str,
    document: str,
    decision: EvidenceDecision,
    if_match: IfMatch = None,
) -> Response:
    """For the applicant: `consent` to a request, then `use` or `decline` the evidence that has arrived, or `withdraw`
    the consent.

    `correct` changes the form to what the evidence says. It needs `If-Match` with the version of the case.
    """
    if decision.action == "consent":
        id_number = await id_number_of(services, actor)
        state = await services.by(actor).call(cases.consent_to_evidence, number, document, id_number, decision.choice)
    elif decision.action == "correct":
        arguments = (number, document, decision.fields, parse_if_match(if_match))
        account = await account_of(services, actor)
        state = await services.by(actor).call(cases.correct_by_evidence, *arguments, account=account)
    else:
        choice = (decision.action, decision.reason)
        state = await services.by(actor).call(cases.decide_on_evidence, number, document, *choice)
    return JSONResponse(state)


@router.get("/evidence", response_model=OwnEvidenceList)
async def list_own_evidence(
    services: Services, actor: CasesActor, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    """List the evidence that the citizen has allowed the platform to get, the newest first."""
    return JSONResponse(await services.by(actor).call(cases.list_own_evidence, cursor, limit))


@router.get("/evidence/requests", response_model=EvidenceRequestList)
async def list_requests(services: Services, actor: SourceActor, cursor: Cursor = None, limit: Limit = 20) -> Response:
    """List the requests that the caller's department or organisation has not answered, the most urgent first."""
    return JSONResponse(await services.by(actor).call(cases.list_evidence_requests, cursor, limit))


@router.get("/evidence/requests/{id:code}", response_model=EvidenceRequest)
async def get_request(services: Services, actor: SourceActor, id: Id) -> Response:  # noqa: A002 - as the path says it
    """Get a request for evidence, with the data by which you can find the evidence in your register, such as an ID
    number. The citizen can see in their access log that you read it."""
    return JSONResponse(await services.by(actor).call(cases.get_evidence_request, id), headers=NO_STORE)


@router.post("/evidence/{id:code}/answer", response_model=EvidenceState)
async def answer(services: Services, actor: SourceActor, id: Id, answer: EvidenceAnswer) -> Response:  # noqa: A002
    """Answer a request for evidence. If you send the same answer again, nothing changes. A different second answer is
    refused with 409."""
    payload = answer.model_dump(mode="json", exclude_none=True)
    return JSONResponse(await services.by(actor).call(cases.answer_evidence, id, payload))
