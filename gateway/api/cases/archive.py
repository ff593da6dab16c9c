"""Case files for a review, a court or an archive: one package, or a batch."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import Depends, Query, Request, Security
from starlette.responses import Response

from chassis.domain import case_record
from chassis.domain.case_record import EndedCases
from gateway.api.authentication import Services, get_archivist
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.router_factory import make_router
from gateway.api.schemas import FILE, Cursor, Language, Text
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from gateway.usecases.archive.download import Download
from onehall.contracts.actors import ARCHIVE_SCOPE, Actor

router = make_router("archive")

Archivist = Annotated[Actor, Security(get_archivist, scopes=[ARCHIVE_SCOPE])]
Internal = Annotated[bool, Query(description="adds the folder `internal`, which the applicant must not get")]
PdfLanguage = Annotated[Language, Query(description="the language of the PDFs and of the transfer list")]
_ZIP: Final[dict[int | str, dict[str, Any]]] = {
    200: {"content": {"application/zip": FILE}, "description": "a ZIP with one bag (BagIt, RFC 8493) for each case"}
}


@describes(case_record.EndedCase)
class EndedCase(LazyModel): ...


@describes(EndedCases)
class EndedCaseList(LazyModel): ...


async def _find_batch(
    services: Services,
    actor: Archivist,
    ended_from: Annotated[Text | None, Query(max_length=40, description="the first day, such as 2026-03-01")] = None,
    ended_until: Annotated[Text | None, Query(max_length=40, description="the last day on which they ended")] = None,
    changed_since: Annotated[
        Text | None, Query(max_length=40, description="ended or changed since this time, such as 2026-03-01T00:00:00Z")
    ] = None,
    cursor: Cursor = None,
    last: Annotated[Text | None, Query(max_length=200, description="`last` of the list, to get its range")] = None,
) -> EndedCases:
    return await services.by(actor).call(cases.list_ended_cases, ended_from, ended_until, changed_since, cursor, last)


Batch = Annotated[EndedCases, Depends(_find_batch)]


@router.get("/archive/cases", response_model=EndedCaseList)
async def list_ended_cases(batch: Batch) -> Response:
    """List the department's ended cases by number. A page is one batch: up to 200 cases or about 1 GB."""
    return JSONResponse(batch)


@router.get("/archive/batch", response_class=Response, responses=_ZIP)
async def download_batch(
    request: Request, actor: Archivist, batch: Batch, internal: Internal = False, lang: PdfLanguage = "zh-Hans"
) -> Response:
    """Download the packages of one page of that list, with a transfer list."""
    return await Download(request, actor, with_internal=internal, language=lang).send_batch(batch)


@router.get("/cases/{number:code}/package", response_class=Response, responses=_ZIP)
async def download_package(
    request: Request, actor: Archivist, number: str, internal: Internal = False, lang: PdfLanguage = "zh-Hans"
) -> Response:
    """Download the whole record of an ended case. The applicant sees each download in the access log.

    The response is 409 for an open case, and 429 while too many downloads run.
    """
    return await Download(request, actor, with_internal=internal, language=lang).send_case(number)
