"""Documents of drafts and cases: uploading their files by a multipart form, and reading them. Resumable uploads are in
`uploads`."""

from __future__ import annotations

from copy import deepcopy
from typing import Annotated, Any

from fastapi import Query, Request
from starlette.responses import Response

from gateway.api.authentication import CasesActor, FileService, Services
from gateway.api.cases.parameters import Purpose
from gateway.api.documents.document_schemas import AbsentDocuments, Documents, File
from gateway.api.documents.evidence_schemas import ChosenDocuments
from gateway.api.router_factory import make_router
from gateway.api.schemas import FILE, Code, Id, IdempotencyKeyHeader
from gateway.files.multipart import FileForm
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from onehall.contracts.actors import IN_PERSON

router = make_router("documents")

DocumentCode = Annotated[
    Code | None,
    Query(
        description="the document's code at the service item. You can also send it as a field of the form, before the"
        " file"
    ),
]
FORM: dict[str, Any] = {
    "requestBody": {
        "required": True,
        "content": {
            "multipart/form-data": {
                "schema": {
                    "type": "object",
                    "required": ["file"],
                    "properties": {
                        "document": {
                            "type": "string",
                            "description": "only read if it comes before the file. Generated clients send it after the"
                            " file: with them, put it into the address",
                        },
                        "file": {"type": "string", "format": "binary"},
                    },
                }
            }
        },
    }
}
OFFICIAL_FIELDS: dict[str, Any] = {
    "official_id": {"type": "string", "description": "for a department's own system: the official's staff number"},
    "official_name": {"type": "string", "description": "for a department's own system: the official's name"},
}
FORM_OF_CASE = deepcopy(FORM)
FORM_OF_CASE["requestBody"]["content"]["multipart/form-data"]["schema"]["properties"] |= OFFICIAL_FIELDS


@router.get("/drafts/{draft:code}/documents", response_model=Documents)
async def list_draft_documents(services: Services, actor: CasesActor, draft: Id) -> Response:
    found = await services.by(actor).call(cases.list_documents, {"draft": draft})
    if "waived" in found and actor.acr >= IN_PERSON:
        found = await services.by(actor).call(cases.list_draft_documents, draft, await account_of(services, actor))
    return JSONResponse(found)


@router.patch("/drafts/{draft:code}/documents", status_code=204)
async def save_absent_documents(services: Services, actor: CasesActor, draft: Id, body: AbsentDocuments) -> Response:
    """Say why the applicant does not have documents in `may_be_absent`. The draft can then be filed without them."""
    await services.by(actor).call(cases.save_absent_documents, draft, body.absent)
    return Response(status_code=204)


@router.post("/drafts/{draft:code}/evidence", response_model=Documents)
async def choose_documents(services: Services, actor: CasesActor, draft: Id, chosen: ChosenDocuments) -> Response:
    """Consent to some of the draft's `offers`. A register's document stays `missing` until it has arrived, so poll the
    draft's documents, and let the applicant upload it meanwhile. If a list arrives, its entries are the offer's
    `choices`: send the one that the applicant picks."""
    account = await account_of(services, actor)
    await services.by(actor).call(cases.choose_documents, draft, chosen.documents, account)
    return JSONResponse(await services.by(actor).call(cases.list_draft_documents, draft, account))


@router.get("/cases/{number:code}/documents", response_model=Documents)
async def list_case_documents(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    return JSONResponse(await services.by(actor).call(cases.list_documents, {"number": number}, purpose))


@router.post("/drafts/{draft:code}/documents", status_code=201, response_model=File, openapi_extra=FORM)
async def add_to_draft(
    request: Request,
    services: Services,
    actor: CasesActor,
    files: FileService,
    draft: Id,
    document: DocumentCode = None,
) -> Response:
    return await _upload(request, actor, files, {"draft": draft}, document)


@router.post("/cases/{number:code}/documents", status_code=201, response_model=File, openapi_extra=FORM_OF_CASE)
async def add_to_case(
    request: Request,
    services: Services,
    actor: CasesActor,
    files: FileService,
    number: str,
    document: DocumentCode = None,
    idempotency_key: IdempotencyKeyHeader = None,
) -> Response:
    """Upload a file for a document of a case. Applicants hand in their documents.

    A department's own system can hand in those that the item gets from a department (`source: department`), for the
    cases that are assigned to it. It names its official by `official_id` and `official_name`.
    """
    return await _upload(request, actor, files, {"number": number}, document, idempotency_key)


@router.get("/joint-cases/{number:code}/documents", response_model=Documents)
async def list_joint_documents(services: Services, actor: CasesActor, number: str) -> Response:
    """List the documents of all parts of a joint case, for its applicant. Departments read those of their own part at
    `/cases/{number}/documents`."""
    return JSONResponse(await services.by(actor).call(cases.list_documents, {"joint": number}))


@router.post("/joint-cases/{number:code}/documents", status_code=201, response_model=File, openapi_extra=FORM)
async def add_to_joint_case(
    request: Request,
    services: Services,
    actor: CasesActor,
    files: FileService,
    number: str,
    document: DocumentCode = None,
) -> Response:
    """Upload a file for a document of a joint case. All parts that ask for this document get it, so it is uploaded only
    once."""
    return await _upload(request, actor, files, {"joint": number}, document)


async def _upload(
    request: Request,
    actor: CasesActor,
    files: FileService,
    target: dict[str, str],
    document: str | None,
    key: str | None = None,
) -> Response:
    form = FileForm(request)
    await form.begin()
    code = document or str(form.fields.get("document", ""))
    file = await files.take_form(request, form, actor, target, code, key=key)
    return JSONResponse(file, 201, headers={"Location": f"/api/v1/documents/{file['id']}"})


@router.get("/documents/{file:code}", response_class=Response, responses={200: {"content": {"*/*": FILE}}})
async def read_document(
    services: Services, actor: CasesActor, files: FileService, file: Id, purpose: Purpose = None
) -> Response:
    """Download a file. The response is 409 until the file has been checked."""
    return await files.download(await services.by(actor).call(cases.get_attachment, file, purpose))


@router.delete("/documents/{file:code}", status_code=204)
async def delete_document(services: Services, actor: CasesActor, file: Id) -> Response:
    await services.by(actor).call(cases.delete_attachment, file)
    return Response(status_code=204)
