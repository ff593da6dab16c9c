"""The page of a person's record, in every channel. Only a POST asks a register, so prefetching and reloading do not."""

from __future__ import annotations

from typing import Any, Final
from uuid import UUID

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.records import COUNTER_OFF, NO_DOCUMENT, Enquiry, Period, Record, RecordTile
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.home.service_guide import ServiceGuide
from gateway.pages.records.periods import build_period_form, read_period
from gateway.printing.proofs.download import wait_for_seal
from gateway.questions.record_text import describe_period, describe_record
from gateway.rpc.methods import cases
from gateway.usecases.enquiries import wait_for_response
from gateway.usecases.filing_context import account_of
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, TooManyAttempts
from onehall.contracts.record_access import find_record_refusal

router = Router(prefix="/records")

REFRESH_SECONDS: Final = 2


@router.get("")
async def list_records(page: ThisPage) -> Response:
    _ = page.signed_in
    tiles = await page.items.record_tiles(page.district.code)
    if not tiles:
        return RedirectResponse(f"{page.channel.base}/proofs", 303)
    return page.render("records/records.html", tiles=tiles)


@router.get("/{record_type:code}")
async def offer_enquiry(page: ThisPage, record_type: str) -> Response:
    refusal = find_record_refusal(page.actor)
    tile = await _find_tile(page, record_type)
    if page.channel is VISIT_CHANNEL and not tile["at_counter"]:
        return await _explain(page, tile, COUNTER_OFF)
    return await _explain(page, tile, refusal or "ready")


@router.post("/{record_type:code}")
async def start_enquiry(page: ThisPage, record_type: str) -> Response:
    period = read_period(await page.form())
    url = f"{page.channel.base}/records/{record_type}"
    if page.visitor is None or find_record_refusal(page.actor):
        return RedirectResponse(url, 303)
    account = await account_of(page.rpc, page.actor)
    try:
        enquiry = await page.call(cases.start_enquiry, record_type, account, period, page.district.code or None)
    except InvalidInput:
        return await _explain(page, await _find_tile(page, record_type), "bad-period", 422, period)
    except TooManyAttempts:
        return await _explain(page, await _find_tile(page, record_type), "too-often", 429, period)
    except NotPermitted as error:
        if error.args[-1] not in (COUNTER_OFF, NO_DOCUMENT):
            raise
        return await _explain(page, await _find_tile(page, record_type), error.args[-1], 403)
    enquiry = await wait_for_response(page.rpc.by(page.actor), enquiry)
    return RedirectResponse(f"{url}/{enquiry['id']}", 303)


@router.get("/{record_type:code}/{enquiry_id:uuid}")
async def show_record(page: ThisPage, record_type: str, enquiry_id: UUID) -> Response:
    if refusal := find_record_refusal(page.actor):
        return await _explain(page, await _find_tile(page, record_type), refusal, 403)
    try:
        enquiry = await page.call(cases.get_enquiry, str(enquiry_id), page.district.code or None)
    except NotFound:
        return await _explain(page, await _find_tile(page, record_type), "expired", 404)
    if enquiry["record"]:
        return await _render_record(page, enquiry, enquiry["record"])
    if enquiry["status"] == "waiting":
        return await _explain(page, enquiry["type"], "waiting", headers={"Refresh": str(REFRESH_SECONDS)})
    return await _explain(
        page, enquiry["type"], enquiry["status"], 200, enquiry["period"], asked_at=enquiry["asked_at"]
    )


@router.post("/{record_type:code}/{enquiry_id:uuid}")
async def issue_proof(page: ThisPage, record_type: str, enquiry_id: UUID) -> Response:
    shows_values = text_in(await page.form(), "shows_values") == "1"
    try:
        proof = await page.call(cases.issue_proof, str(enquiry_id), shows_values)
    except NotFound, ActionNotAllowed:
        return await show_record(page, record_type, enquiry_id)
    if page.channel is KIOSK_CHANNEL:
        return RedirectResponse(f"{page.channel.base}/print/proofs/{proof['id']}", 307)
    await wait_for_seal(page.rpc.by(page.actor), proof)
    return RedirectResponse(f"{page.channel.base}/proofs/{proof['id']}?new=1", 303)


async def _find_tile(page: Page, record_type: str) -> RecordTile:
    for tile in await page.items.record_tiles(page.district.code):
        if tile["type"] == record_type:
            return tile
    raise NotFound("record type", record_type)


async def _load_service(page: Page, tile: RecordTile) -> ServiceGuide | None:
    """Return the service with which people ask an officer instead."""
    if tile["application"] is None:
        return None
    return ServiceGuide(await page.items.get(tile["application"]["item"]), [], page.translate)


async def _render_record(page: Page, enquiry: Enquiry, record: Record) -> Response:
    tile = enquiry["type"]
    return page.render(
        "records/record.html",
        enquiry=enquiry,
        tile=tile,
        record=record,
        text=describe_record(record, page.translate),
        period=describe_period(record["period"], page.translate),
        periods=build_period_form(tile, record["period"]),
        service=await _load_service(page, tile),
    )


async def _explain(
    page: Page, tile: RecordTile, state: str, status: int = 200, period: Period | None = None, **more: Any
) -> Response:
    """Render the page that says why it shows no record, and what the person can do."""
    service = None
    if state not in ("ready", "waiting", "expired", "bad-period"):
        service = await _load_service(page, tile)
    periods = build_period_form(tile, period)
    return page.render(
        "records/no_record.html", status, tile=tile, state=state, service=service, periods=periods, **more
    )
