"""Public statistics about ratings: a page, a file for spreadsheets, and the report of a month. Nobody has to sign
in."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from functools import partial
from typing import Annotated, Final
from urllib.parse import urlencode

from fastapi import APIRouter, Depends, Query
from starlette.responses import RedirectResponse, Response

from contracts.errors import Fault, InvalidInput
from gateway.exports.spreadsheets import MEDIA_TYPE
from gateway.exports.statistics import monthly_report_pdf, ratings_csv, ratings_xlsx
from gateway.exports.statistics.queries import LISTS, Figures, load, share
from gateway.files.download_names import attachment, of_today
from gateway.files.xlsx import workbooks
from gateway.pages.home.index import Part
from gateway.problems import sentence
from gateway.web.download_fallback import require_saving
from gateway.web.page import Page, ThisPage

router = APIRouter()

_SECONDS: Final = 60
"""How many seconds browsers and proxies may cache a file with statistics."""


@dataclass(frozen=True, slots=True)
class Looked:
    """The filters for the statistics, from the page's query string. They have the same names as the fields of the
    form."""

    department: str = ""
    region: str = ""
    month: str = ""

    @property
    def asked(self) -> dict[str, str]:
        return {name: value for name, value in asdict(self).items() if value}


async def looked_at(
    department: Part = "", region: Part = "", month: Annotated[str, Query(max_length=10)] = ""
) -> Looked:
    return Looked(department.strip(), region.strip(), month.strip())


LookedAt = Annotated[Looked, Depends(looked_at)]


@router.get("/figures")
async def go_to_figures() -> Response:
    return RedirectResponse("/figures/", 303)


@router.get("/figures/")
async def show_figures(page: ThisPage, looked: LookedAt) -> Response:
    figures = await load(page.rpc, looked.asked)
    faults = {fault["pointer"].strip("/"): _worded(fault, figures, page) for fault in figures.counted["faults"]}
    right = {name: value for name, value in looked.asked.items() if name not in faults}
    known = figures.counted["known"]
    fields = {name: f"{name}s" for name in asdict(looked)}
    choices = {
        name: [(code, figures.name(kind, code, page.say)) for code in known[kind]] for name, kind in fields.items()
    }
    return page.render(
        "feedback/public_statistics.html",
        422 if faults else 200,
        figures=figures.counted,
        faults=faults,
        looked=looked,
        choices=choices,
        name=partial(figures.name, say=page.say),
        count=partial(figures.count, say=page.say),
        share=partial(share, say=page.say),
        notes=monthly_report_pdf.notes(figures, page.say),
        bar_of=monthly_report_pdf.bar_of,
        lists=LISTS,
        followed=monthly_report_pdf.FOLLOWED,
        files=urlencode(right),
    )


@router.get("/figures/ratings.csv")
async def download_rows(page: ThisPage, looked: LookedAt) -> Response:
    require_saving(page.request)
    figures = await load(page.rpc, looked.asked)
    if figures.counted["faults"]:
        return _refused(page, looked, figures)
    saved = of_today("ratings", page.request.app.state.zone, "csv")
    return _file(ratings_csv.written(figures, page.say), MEDIA_TYPE, saved, page)


@router.get("/figures/ratings.xlsx")
async def download_workbook(page: ThisPage, looked: LookedAt) -> Response:
    require_saving(page.request)
    figures = await load(page.rpc, looked.asked)
    if figures.counted["faults"]:
        return _refused(page, looked, figures)
    saved = of_today("ratings", page.request.app.state.zone, "xlsx")
    return _file(await ratings_xlsx.written(figures, page.say), workbooks.MEDIA_TYPE, saved, page)


@router.get("/figures/report.pdf")
async def download_report(page: ThisPage, month: Annotated[str, Query(min_length=7, max_length=10)]) -> Response:
    require_saving(page.request)
    figures = await load(page.rpc, {"month": month})
    if figures.counted["faults"]:
        return _refused(page, Looked(month=month), figures)
    document = await monthly_report_pdf.make(figures, page.say)
    return _file(document, "application/pdf", attachment(f"ratings-{month}-{page.say.language}.pdf"), page)


def _worded(fault: Fault, figures: Figures, page: Page) -> str:
    """Return an error message about an invalid filter. It has the names of departments and so on in place of their
    codes."""
    value = fault["value"]
    if isinstance(value, list):
        value = [figures.name(f"{fault['pointer'].strip('/')}s", code, page.say) for code in value]
    return sentence(Fault(pointer=fault["pointer"], rule=fault["rule"], value=value), page.say)


def _refused(page: Page, looked: Looked, figures: Figures) -> Response:
    """Respond to a request for a file whose filters are invalid. A browser is redirected to the page of the statistics,
    which says what to do. An API client gets a problem (RFC 9457)."""
    if "text/html" in page.request.headers.get("accept", ""):
        return RedirectResponse(f"/figures/?{urlencode(looked.asked)}", 303)
    raise InvalidInput(figures.counted["faults"])


def _file(content: bytes, media_type: str, saved: str, page: Page) -> Response:
    headers = {
        "Content-Disposition": saved,
        "Cache-Control": f"public, max-age={_SECONDS}",
        "Vary": "Accept-Language, Cookie",
        "Content-Language": page.say.language,
        "X-Content-Type-Options": "nosniff",
    }
    return Response(content, media_type=media_type, headers=headers)
