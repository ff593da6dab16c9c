"""The pages of cases that other sites have reported. They only show the report: the case is handled at the site."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.external_sites import ExternalSite
from chassis.domain.responses.external_cases import ExternalCaseFile, ExternalCaseView
from chassis.util import clock
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.ratings.rating_form import closing_in
from gateway.rpc.methods import cases, rating
from gateway.web.confirm_page import Confirmation, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage
from gateway.web.qr_codes import inline_svg
from onehall.contracts.errors import NotPermitted

router = Router(prefix="/cases")

PAGE_SIZE: Final = 20
_NO_STORE: Final = {"Cache-Control": "no-store"}


@dataclass(frozen=True, slots=True)
class WayToSite:
    """How the reader gets to the case at its site. Others use a screen in a hall, so it has only a QR code."""

    link: str | None = None
    qr: str | None = None


@router.get("/external")
async def list_external_cases(page: ThisPage, cursor: Annotated[str | None, Query(max_length=200)] = None) -> Response:
    listed = await page.call(cases.list_external_cases, cursor, PAGE_SIZE)
    template = "kiosk/external_cases.html" if page.channel is KIOSK_CHANNEL else "cases/external_cases.html"
    return page.render(template, listed=listed, just_removed="removed" in page.request.query_params)


@router.get("/{number:code}/external")
async def show_external_case(page: ThisPage, number: str) -> Response:
    seen_at = clock.timestamp()
    file = await page.call(cases.get_external_case_file, number)
    case = file["case"]
    closing = await _load_closing(page, file)
    if case["is_applicant"]:
        # A site may report a step long after its time, so that time does not show whether there are new messages.
        page.note_case_seen(number, seen_at, changed_at=seen_at)
        if closing is None:
            await page.mark_seen_cases_read()
    return page.render(
        _choose_template(page, case),
        headers=_NO_STORE,
        case=case,
        closing=closing,
        way=_find_way(page, case),
        just_changed_rating="rating-changed" in page.request.query_params,
    )


def _choose_template(page: Page, case: ExternalCaseView) -> str:
    if page.channel is KIOSK_CHANNEL:
        return "kiosk/external_case.html"
    if case["is_applicant"]:
        return "cases/external_case.html"
    return "cases/external_case_staff.html"


async def _load_closing(page: Page, file: ExternalCaseFile) -> dict[str, Any] | None:
    """Return the encounter that the reader can rate, with their rating."""
    rateable = file["rateable"]
    if rateable is None or not rateable["encounters"] or page.channel is VISIT_CHANNEL:
        return None
    listed = await page.call(rating.list_encounters, rateable)
    return closing_in(listed["items"])


def _find_way(page: Page, case: ExternalCaseView) -> WayToSite:
    base_url = page.state.settings.base_url
    if page.channel in (KIOSK_CHANNEL, VISIT_CHANNEL):
        return WayToSite(qr=inline_svg(f"{base_url}/cases/{case['number']}"))
    if case["url"] is None:
        return WayToSite()
    site = ExternalSite(case["site"]["url"], case["site"]["name"], case["site"]["client"])
    return WayToSite(link=site.build_link(base_url, case["url"]))


@router.get("/{number:code}/external/remove")
async def confirm_removal(page: ThisPage, number: str) -> Response:
    case = await page.call(cases.get_external_case, number)
    if not case["can_remove"]:
        raise NotPermitted("remove_external_case")
    translate = page.translate
    site = translate.pick(case["site"]["name"])
    url = f"{page.channel.base}/cases/{number}/external"
    question = Confirmation(
        title=translate("reported.remove-title", name=translate.pick(case["item_name"])),
        ends=[
            translate("reported.remove-stays", site=site),
            translate("reported.remove-final", site=site),
            translate("reported.remove-consent", site=site),
        ],
        button=translate("reported.remove-button"),
        keep=translate("reported.remove-keep"),
        action_url=f"{url}/remove",
        page=url,
    )
    return render_confirmation(page, question)


@router.post("/{number:code}/external/remove")
async def remove_external_case(page: ThisPage, number: str) -> Response:
    if not is_confirmed(await page.form()):
        return await confirm_removal(page, number)
    await page.call(cases.remove_external_case, number)
    return RedirectResponse(f"{page.channel.base}/cases/external?removed=1", 303)
