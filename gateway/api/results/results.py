"""Results of decisions: the document of a case, a citizen's certificates, and their verification without a token."""

from __future__ import annotations

from copy import deepcopy
from typing import Annotated, Any

from fastapi import Query, Request
from starlette.responses import Response

from gateway.api import etags
from gateway.api.authentication import CasesActor, FileService, Services
from gateway.api.cases.acting_staff_names import Colleague, dump_official, is_for_official
from gateway.api.cases.parameters import IfMatch, Purpose
from gateway.api.documents.document_schemas import File
from gateway.api.documents.documents import FORM_OF_CASE
from gateway.api.results.draft_schemas import ResultDraft
from gateway.api.results.result_schemas import CertificateList, LicenceChoices, ResultDetails, Revocation, Verification
from gateway.api.router_factory import make_router
from gateway.api.schemas import FILE, Cursor, IdempotencyKeyHeader, Language, Limit
from gateway.files.multipart import FileForm
from gateway.http.json_response import JSONResponse
from gateway.i18n import CATALOGUES, preferred
from gateway.printing import notice_download
from gateway.printing.certificates.download import download, download_sealed, unprinted_in
from gateway.rpc.methods import cases
from gateway.web.state import get_state
from onehall.contracts.files import RESULT_DOCUMENT

router = make_router("results")

ResultLanguage = Annotated[
    Language | None,
    Query(alias="lang", description="the language of the document. Without it, `Accept-Language` decides"),
]
NO_STORE = {"Cache-Control": "no-store"}
FILE_FORM = deepcopy(FORM_OF_CASE)
del FILE_FORM["requestBody"]["content"]["multipart/form-data"]["schema"]["properties"]["document"]


@router.get(
    "/cases/{number:code}/result",
    response_class=Response,
    responses={200: {"content": {"application/pdf": FILE}, "description": "a PDF (PDF/A-2a, PDF/UA-1)"}},
)
async def download_result(
    request: Request,
    services: Services,
    actor: CasesActor,
    number: str,
    lang: ResultLanguage = None,
    purpose: Purpose = None,
) -> Response:
    """Download the certificate or decision as a PDF. In `zh-Hans` it bears the electronic seal of its issuer as soon as
    there is one. Its holder can see who downloaded it, when, and through which channel.

    The response is 404 for a case without a decision, and 409 for a result that was revoked or superseded, or whose
    photo is damaged.
    """
    language = lang or preferred(request.headers.get("accept-language", ""))
    base_url = get_state(request).settings.base_url
    store = get_state(request).files.store
    return await download(services, store, actor, number, language, base_url, purpose=purpose)


@router.get(
    "/cases/{number:code}/notices/{sequence:id}",
    response_class=Response,
    responses={
        200: {"content": {"application/pdf": FILE}, "description": "a PDF, with the electronic seal if it has one"}
    },
)
async def download_notice(
    request: Request,
    services: Services,
    actor: CasesActor,
    number: str,
    sequence: int,
    lang: ResultLanguage = None,
    purpose: Purpose = None,
) -> Response:
    """Download the notice of an acceptance, a non-acceptance, a request for corrections or an extension. `sequence` is
    that of its entry in the history. In `zh-Hans` it is the sealed PDF, once there is one. Other copies say that they
    have no seal.

    The response is 404 for other entries, for imported ones, and for those with which no notice was saved.
    """
    language = lang or preferred(request.headers.get("accept-language", ""))
    notice = await services.by(actor).call(cases.get_notice, number, sequence, purpose)
    state = get_state(request)
    return await notice_download.download(state.files.store, notice, CATALOGUES[language], state.settings.base_url)


@router.get(
    "/cases/{number:code}/notices/{sequence:id}/sealed",
    response_class=Response,
    responses={
        200: {
            "content": {"application/pdf": FILE, "application/ofd": FILE},
            "description": "the notice as the seal service has returned it, usually a signed PDF",
        }
    },
)
async def download_sealed_notice(
    request: Request, services: Services, actor: CasesActor, number: str, sequence: int, purpose: Purpose = None
) -> Response:
    """Download a notice with the electronic seal of its issuer. It is in Chinese, and its bytes are always the same.

    The response is 409 while the seal is on its way: try again some minutes later. It is 404 if the notice gets no
    seal, or if its seal was withdrawn.
    """
    notice = await services.by(actor).call(cases.get_notice, number, sequence, purpose)
    return await notice_download.download_sealed(get_state(request).files.store, notice)


@router.get("/cases/{number:code}/result/draft", response_model=ResultDraft)
async def get_result_draft(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    """Read the document that an approval would issue now. Send its `digest` and your edits as the approval's `result`.

    The response is 409 unless you can approve the case now.
    """
    return JSONResponse(await services.by(actor).call(cases.get_result_draft, number, purpose), headers=NO_STORE)


@router.get(
    "/cases/{number:code}/result/sealed",
    response_class=Response,
    responses={
        200: {
            "content": {"application/pdf": FILE, "application/ofd": FILE},
            "description": "the document as the seal service has returned it, usually a signed PDF",
        }
    },
)
async def download_sealed_result(
    request: Request, services: Services, actor: CasesActor, number: str, purpose: Purpose = None
) -> Response:
    """Download the certificate or decision with the electronic seal of its issuer. It is in Chinese, and its bytes are
    always the same. Its holder can see who downloaded it.

    The response is 404 if there is no result, or if this city has no seal service. It is 409 for a result that was
    revoked or superseded, and while the seal is on its way: try again some minutes later.
    """
    return await download_sealed(services, get_state(request).files.store, actor, number, purpose=purpose)


@router.post("/cases/{number:code}/result/file", status_code=201, response_model=File, openapi_extra=FILE_FORM)
async def upload_result_file(request: Request, actor: CasesActor, files: FileService, number: str) -> Response:
    """Upload the file that the approval of an open case will issue: PDF, OFD, a picture, DOCX or XLSX, up to 20 MB. It
    replaces the one before it. The applicant sees nothing of it until the approval.

    This is for officers, unless a colleague has the case, and for a department's own system that has it. A system names
    its official by `official_id` and `official_name`. The response is 409 after the decision.
    """
    form = FileForm(request)
    await form.begin()
    file = await files.take_form(request, form, actor, {"result": number}, RESULT_DOCUMENT)
    return JSONResponse(file, 201, headers={"Location": f"/api/v1/documents/{file['id']}"})


@router.delete("/cases/{number:code}/result/file", status_code=204)
async def remove_result_file(services: Services, actor: CasesActor, number: str) -> Response:
    """Remove the result file of an open case, if it has one. The response is 409 after the decision."""
    await services.by(actor).call(cases.remove_result_file, number)
    return Response(status_code=204)


@router.get("/cases/{number:code}/result/file", response_class=Response, responses={200: {"content": {"*/*": FILE}}})
async def download_result_file(actor: CasesActor, files: FileService, number: str, purpose: Purpose = None) -> Response:
    """Download the file that the office has issued with its approval. Its holder can see who downloaded it.

    The response is 404 if no file was issued, and 409 for a result that was revoked or superseded.
    """
    return await files.download_result(actor, number, purpose)


@router.get("/cases/{number:code}/result/details", response_model=ResultDetails)
async def get_result(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    """Get what the certificate or decision of a case says, its verification code, and who has downloaded it."""
    result = await services.by(actor).call(cases.get_result, number, purpose)
    return JSONResponse({**result, "unprinted": await unprinted_in(result)}, headers=NO_STORE)


@router.post("/cases/{number:code}/result/revocation", status_code=204)
async def revoke_result(
    services: Services,
    actor: Colleague,
    number: str,
    revocation: Revocation,
    if_match: IfMatch = None,
    idempotency_key: IdempotencyKeyHeader = None,
) -> Response:
    """Revoke a result. Only for an officer of the department that decided. The verification then says that it was
    revoked."""
    arguments = (number, revocation.reason, revocation.note)
    guards: dict[str, Any] = {"versions": etags.parse_if_match(if_match), "idempotency_key": idempotency_key}
    if is_for_official(actor, revocation.official):
        official, second = dump_official(revocation.official), dump_official(revocation.confirmed_by)
        await services.by(actor).call(
            cases.revoke_result_for_official, *arguments, official, confirmed_by=second, **guards
        )
    else:
        await services.by(actor).call(cases.revoke_result, *arguments, **guards)
    return Response(status_code=204)


@router.get("/certificates", response_model=CertificateList)
async def list_certificates(
    services: Services, actor: CasesActor, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    """List the caller's certificates, the newest first."""
    return JSONResponse(await services.by(actor).call(cases.list_certificates, cursor, limit), headers=NO_STORE)


@router.get("/items/{code:code}/licences", response_model=LicenceChoices)
async def get_licence_choices(services: Services, actor: CasesActor, code: str) -> Response:
    """List the caller's licences that this item can replace, renew or end: at most 200, the newest first. Answer the
    form's question `held_licence` with the `number` of one, or with `paper`."""
    return JSONResponse(await services.by(actor).call(cases.get_licence_choices, code), headers=NO_STORE)


@router.get("/verify/{code}", response_model=Verification)
async def verify(services: Services, code: str) -> Response:
    """Check whether a document is valid, by the code that is printed on it. Spaces and capitals make no difference. No
    token is needed. The response has no personal data, unless the holder of a proof has chosen to show its record.

    For a wrong code, the response is always the same 404. After too many wrong codes from one IP address it is 429.
    """
    return JSONResponse(await services.call(cases.get_verification, code[:100]), headers=NO_STORE)
