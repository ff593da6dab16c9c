"""Enquiries and proofs. `cases` decides who may read a record; see `onehall.contracts.record_access`."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query, Request
from starlette.responses import Response

from chassis.domain.responses.records import Period
from gateway.api.authentication import RecordsActor, Services
from gateway.api.records.record_schemas import (
    Enquiry,
    NewEnquiry,
    NewProof,
    RecordProof,
    RecordProofList,
    RecordTypeList,
)
from gateway.api.router_factory import make_router
from gateway.api.schemas import FILE, Cursor, Language, Limit
from gateway.http.json_response import JSONResponse
from gateway.printing.certificates.download import SEALED_LANGUAGE
from gateway.printing.proofs.download import download
from gateway.rpc.methods import cases
from gateway.usecases.enquiries import wait_for_response
from gateway.usecases.filing_context import account_of
from gateway.web.state import get_state

router = make_router("records")

ProofLanguage = Annotated[Language, Query(description="only the document in `zh-Hans` gets a seal")]


@router.get("/enquiries/types", response_model=RecordTypeList)
async def list_record_types(services: Services) -> Response:
    """List the types of record for which a register is connected. No token is needed."""
    return JSONResponse({"items": await services.call(cases.list_record_types)})


@router.post("/enquiries", status_code=201, response_model=Enquiry)
async def start_enquiry(services: Services, actor: RecordsActor, new: NewEnquiry) -> Response:
    """Ask a register for the caller's own record. This needs assurance level 3, and files no case.

    The response waits up to two seconds for the register. If its `status` is still `waiting`, poll its `Location`.
    Only `provided` has a record. No other status means that the person has none.
    """
    period = Period(first=new.period.first, last=new.period.last) if new.period else None
    account = await account_of(services, actor)
    enquiry = await services.by(actor).call(cases.start_enquiry, new.type, account, period)
    enquiry = await wait_for_response(services.by(actor), enquiry)
    return JSONResponse(enquiry, 201, headers={"Location": f"/api/v1/enquiries/{enquiry['id']}"})


@router.get("/enquiries/{enquiry_id:code}", response_model=Enquiry)
async def get_enquiry(services: Services, actor: RecordsActor, enquiry_id: str) -> Response:
    """Read an enquiry with the client that started it. After ten minutes the response is 404: start a new one."""
    return JSONResponse(await services.by(actor).call(cases.get_enquiry, enquiry_id))


@router.post("/proofs", status_code=201, response_model=RecordProof)
async def issue_proof(services: Services, actor: RecordsActor, new: NewProof) -> Response:
    """Issue a proof of an enquiry's record. A repeated request returns the same proof, with the first `shows_values`.

    The response is 409 unless the enquiry has `can_issue_proof`.
    """
    proof = await services.by(actor).call(cases.issue_proof, new.enquiry, new.shows_values)
    return JSONResponse(proof, 201, headers={"Location": f"/api/v1/proofs/{proof['id']}"})


@router.get("/proofs", response_model=RecordProofList)
async def list_proofs(services: Services, actor: RecordsActor, cursor: Cursor = None, limit: Limit = 20) -> Response:
    """List the caller's proofs, the newest first."""
    return JSONResponse(await services.by(actor).call(cases.list_proofs, cursor, limit))


@router.get("/proofs/{proof_id:code}", response_model=RecordProof)
async def get_proof(services: Services, actor: RecordsActor, proof_id: str) -> Response:
    """Get a proof with its record, its verification code and the state of its seal."""
    return JSONResponse(await services.by(actor).call(cases.get_proof, proof_id))


@router.get(
    "/proofs/{proof_id:code}/document",
    response_class=Response,
    responses={200: {"content": {"application/pdf": FILE, "application/ofd": FILE}, "description": "usually a PDF"}},
)
async def download_proof(
    request: Request, services: Services, actor: RecordsActor, proof_id: str, lang: ProofLanguage = SEALED_LANGUAGE
) -> Response:
    """Download a proof. Until its `seal` is `sealed`, you get a copy which says that it has no seal.

    The response is 409 for a proof that has expired or was revoked.
    """
    state = get_state(request)
    return await download(services.by(actor), state.files.store, proof_id, lang, state.settings.base_url)


@router.post("/proofs/{proof_id:code}/revocation", status_code=204)
async def revoke_proof(services: Services, actor: RecordsActor, proof_id: str) -> Response:
    """Revoke one of the caller's proofs. Its verification then says so, and shows no record."""
    await services.by(actor).call(cases.revoke_proof, proof_id)
    return Response(status_code=204)
