"""Files cases and reads them: citizens their own, officers those of their department.

A route only translates between HTTP and an RPC. The service `cases` decides who may see and do what. The other routes
below `/cases` are in the modules beside this one. The docstring of a route is its text in the API reference.
"""

from __future__ import annotations

from fastapi import Request
from starlette.responses import Response

from gateway.api import etags
from gateway.api.authentication import CasesActor, Services
from gateway.api.cases import partner_filing
from gateway.api.cases.case_filters import CaseFilterParams
from gateway.api.cases.case_schemas import Case, CaseFiling, CaseList, History
from gateway.api.cases.parameters import IdempotencyKey, Purpose
from gateway.api.cases.progress_schemas import Progress
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Limit
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of, new_idempotency_key, with_consent_explanations

router = make_router("cases", "/cases")


@router.post("", status_code=201, response_model=Case)
async def submit_case(
    request: Request,
    services: Services,
    actor: CasesActor,
    filing: CaseFiling,
    idempotency_key: IdempotencyKey = None,
) -> Response:
    """File a case. If you may have to retry the request, send an `Idempotency-Key` that belongs to this application,
    such as its number in your own system. Without one, a second request files a second case.

    A partner files for somebody else: it also sends the `applicant`, and its own `reference` instead of a key.
    """
    if actor.is_partner or filing.applicant is not None or filing.reference is not None:
        return await partner_filing.submit_for_applicant(request, services, actor, filing)

    # With a key, the gateway can safely retry the RPC if the broker fails.
    key = idempotency_key or new_idempotency_key()
    account = await account_of(services, actor)
    case = await services.by(actor).call(
        cases.submit_application, filing.item, filing.form, key, options=filing.to_options(), account=account
    )
    headers = {"Location": f"/api/v1/cases/{case['number']}"} | etags.etag(case)
    return JSONResponse(with_consent_explanations(case), status_code=201, headers=headers)


@router.get("", response_model=CaseList)
async def list_cases(
    services: Services, actor: CasesActor, filters: CaseFilterParams, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    page = await services.by(actor).call(cases.list_cases, cursor, limit, dict(filters))
    return JSONResponse(page)


@router.get("/{number:code}", response_model=Case)
async def get_case(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    case = await services.by(actor).call(cases.get_case, number, purpose)
    return JSONResponse(case, headers=etags.etag(case))


@router.get("/{number:code}/progress", response_model=Progress)
async def get_case_progress(services: Services, actor: CasesActor, number: str) -> Response:
    """Get the status and the dates of a case, without personal data. Clerks also get those of other halls."""
    return JSONResponse(await services.by(actor).call(cases.get_progress_by_number, number))


@router.get("/{number:code}/history", response_model=History)
async def get_history(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    history = await services.by(actor).call(cases.get_history, number, purpose)
    return JSONResponse(history)
