"""The list of cases as a file for spreadsheets."""

from __future__ import annotations

from urllib.parse import urlencode

from fastapi import Request
from starlette.responses import Response, StreamingResponse

from chassis.formats.spreadsheets.csv_writer import MEDIA_TYPE
from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.case_filters import CaseFilterParams
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor
from gateway.files.download_names import dated_attachment
from gateway.rpc.methods import cases
from gateway.usecases import cases_csv
from gateway.web.problems import catalogue_for
from gateway.web.state import get_state

router = make_router("cases", "/cases")


@router.get(
    "/export.csv", response_class=Response, responses={200: {"content": {"text/csv": {"schema": {"type": "string"}}}}}
)
async def export_cases(
    request: Request, services: Services, actor: CasesActor, asked: CaseFilterParams, cursor: Cursor = None
) -> Response:
    """For officers and operators: download the list of cases, with its filters, as a file for spreadsheets. It has up
    to 50,000 rows.

    If there are more, `Link` with `rel="next"` leads to the next file. The file has no personal data. API clients
    should read the list of cases instead, since this file is made for spreadsheets: times are in the region's time zone
    (`2026-12-21 07:30:00`), a tab before the case number keeps it a text, and an apostrophe keeps texts from being
    computed as formulas.
    """
    end = (await services.by(actor).call(cases.get_end_of_case_rows, dict(asked), cursor))["next"]
    zone = get_state(request).zone
    headers = {"Cache-Control": "no-store", "Content-Disposition": dated_attachment("cases", zone, "csv")}
    if end is not None:
        following = urlencode({**asked, "cursor": end}, doseq=True)
        headers["Link"] = f'</api/v1/cases/export.csv?{following}>; rel="next"'
    pages = cases_csv.read_pages(services, actor, asked, cursor, end)
    lines = cases_csv.stream(pages, catalogue_for(request), zone)
    return StreamingResponse(lines, media_type=MEDIA_TYPE, headers=headers)
