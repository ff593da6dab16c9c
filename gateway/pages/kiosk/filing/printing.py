"""Printing at a kiosk: one touch prints a certificate, a decision, a receipt or a form. The browser only gets
pictures of the pages, so it never opens or stores a file."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Collection
from datetime import date, datetime
from typing import Any, Final
from uuid import UUID

from starlette.responses import RedirectResponse, Response

from chassis.domain.case_outcome import GRANTED, CaseOutcome
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import CaseView
from chassis.domain.responses.form_prints import FormPrint
from gateway.http.lazy_routes import Router
from gateway.pages.cases import status_text
from gateway.pages.cases.progress_by_code import code_of, url_of
from gateway.pages.documents.attachments import OPEN
from gateway.printing import notice_download, printer, templates
from gateway.printing.certificates.download import SealMissing, print_out, unavailable_message_key
from gateway.printing.forms.printer import get_document
from gateway.printing.proofs import download as proofs
from gateway.printing.typesetting import qr, script_of
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import ActionNotAllowed

router = Router(prefix="/print")
forms = Router()

MAX_LISTED: Final = 20
SECONDS: Final = 20
"""How many seconds the page says that the paper is coming. Then the kiosk goes back to the list."""


@router.get("")
async def list_printable(page: ThisPage) -> Response:
    certificates = await page.call(cases.list_certificates, None, MAX_LISTED)
    filed = await page.call(cases.list_cases, None, MAX_LISTED)
    certified = {each["case"] for each in certificates["items"]}
    return page.render(
        "kiosk/print.html",
        certificates=[each for each in certificates["items"] if each["status"] == "valid"],
        decisions=[each for each in filed["items"] if _has_decision_to_print(each, certified)],
        receipts=[each for each in filed["items"] if each["status"] in OPEN],
        has_more=bool(certificates["next"] or filed["next"]),
        fault="",
    )


def _has_decision_to_print(case: CaseView, certified: Collection[str]) -> bool:
    """Return whether the present result of the case is a decision and not a certificate. A refused case may have a
    certificate, too: that of an earlier decision, before the case was reopened. `certified` has the numbers of cases
    with any certificate."""
    outcome = case.get("outcome")
    return outcome == CaseOutcome.REFUSED or (outcome in GRANTED and case["number"] not in certified)


@router.post("/results/{number:code}")
async def print_result(page: ThisPage, number: str) -> Response:
    needs_seal = (await page.form()).get("despite") != "no-seal"
    language = page.translate.language
    try:
        printout = await print_out(
            page.rpc,
            page.state.files.store,
            page.actor,
            number,
            language,
            page.state.settings.base_url,
            needs_seal=needs_seal,
        )
    except SealMissing as missing:
        return page.render("kiosk/no_seal.html", case=number, is_unprintable=missing.is_unprintable)
    except ActionNotAllowed as error:
        return page.render(
            "kiosk/print.html", 409, certificates=[], decisions=[], receipts=[], fault=unavailable_message_key(error)
        )
    return _printing(page, printout.sheets, is_in_other_language=printout.language != language)


@router.post("/notices/{number:code}/{sequence:id}")
async def print_notice(page: ThisPage, number: str, sequence: int) -> Response:
    needs_seal = (await page.form()).get("despite") != "no-seal"
    notice = await page.call(cases.get_notice, number, sequence)
    try:
        printout = await notice_download.print_out(
            page.state.files.store, notice, page.translate, page.state.settings.base_url, needs_seal=needs_seal
        )
    except SealMissing as missing:
        return page.render("kiosk/no_seal.html", case=None, is_unprintable=missing.is_unprintable)
    is_in_other_language = printout.language != page.translate.language
    return_url = f"{page.channel.base}/cases/{number}"
    return _printing(page, printout.sheets, is_in_other_language=is_in_other_language, return_url=return_url)


@router.post("/proofs/{proof_id:uuid}")
async def print_proof(page: ThisPage, proof_id: UUID) -> Response:
    needs_seal = (await page.form()).get("despite") != "no-seal"
    language = page.translate.language
    calls = page.rpc.by(page.actor)
    try:
        printout = await proofs.print_out(
            calls, page.state.files.store, str(proof_id), language, page.state.settings.base_url, needs_seal=needs_seal
        )
    except SealMissing as missing:
        return page.render("kiosk/no_seal.html", case=None, is_unprintable=missing.is_unprintable)
    except ActionNotAllowed:
        return await return_to_proofs(page)
    more_url = f"{page.channel.base}/records"
    return _printing(page, printout.sheets, is_in_other_language=printout.language != language, more_url=more_url)


@router.get("/proofs/{proof_id:uuid}")
async def return_to_proofs(page: ThisPage) -> Response:
    return RedirectResponse(f"{page.channel.base}/proofs", 303)


@router.post("/receipts/{number:code}")
async def print_receipt_of(page: ThisPage, number: str) -> Response:
    await page.form()
    file = await page.call(cases.get_case_file, number)
    return _printing(page, await printer.render_page_images(_receipt(page, file), templates.RECEIPT))


@forms.get("/drafts/{draft:code}/forms/{document:code}/print")
async def offer_draft_form(page: ThisPage, draft: str, document: str) -> Response:
    return _offer_form(page, await page.call(cases.get_draft_print, draft, document), f"drafts/{draft}")


@forms.get("/cases/{number:code}/forms/{document:code}/print")
async def offer_case_form(page: ThisPage, number: str, document: str) -> Response:
    return _offer_form(page, await page.call(cases.get_case_print, number, document), f"cases/{number}")


@router.post("/drafts/{draft:code}/{document:code}")
async def print_draft_form(page: ThisPage, draft: str, document: str) -> Response:
    await page.form()
    return await _print_form(page, await page.call(cases.get_draft_print, draft, document), f"drafts/{draft}")


@router.post("/cases/{number:code}/{document:code}")
async def print_case_form(page: ThisPage, number: str, document: str) -> Response:
    await page.form()
    return await _print_form(page, await page.call(cases.get_case_print, number, document), f"cases/{number}")


def _offer_form(page: Page, form: FormPrint, owner: str) -> Response:
    return page.render("kiosk/print_form.html", document=get_document(form), owner=owner)


async def _print_form(page: Page, form: FormPrint, owner: str) -> Response:
    sheets = await page.state.form_printer.draw_pages(form)
    return _printing(page, sheets, return_url=f"{page.channel.base}/{owner}")


def _receipt(page: Page, file: CaseFile) -> dict[str, Any]:
    """Return the texts and data of the receipt for a case, as the template `receipt.typ` needs them."""
    translate, case = page.translate, file["case"]
    code = code_of(page, case)
    filed = datetime.fromisoformat(case["submitted_at"]).astimezone(page.state.zone).date()
    return {
        **script_of(translate),
        "title": translate("kiosk-print.receipt"),
        "issuer": status_text.department_of(file, translate),
        "day": {"year": filed.year, "month": filed.month, "day": filed.day},
        "rows": _rows(page, case, code["progress_code"], filed),
        "lines": [
            status_text.for_applicant(file, translate),
            translate("kiosk-print.follow", page=code["progress_page"]),
        ],
        "qr": qr(url_of(page.state.settings.base_url, code["progress_code"])),
        "qr-alt": translate("progress.qr"),
    }


def _rows(page: Page, case: CaseView, code: str | None, filed: date) -> list[list[str]]:
    translate = page.translate
    return [
        [translate("kiosk-print.item"), translate.pick(case["item_name"])],
        [translate("progress.number"), case["number"]],
        *([[translate("progress.code"), code]] if code else []),
        [translate("kiosk-print.filed"), translate.day(filed.isoformat())],
    ]


def _printing(
    page: Page, sheets: list[bytes], *, is_in_other_language: bool = False, return_url: str = "", more_url: str = ""
) -> Response:
    """Respond with a page that prints these pictures as soon as it is loaded. The browser caches nothing of the page
    (`Cache-Control`), not even the pictures."""
    next_url = return_url or more_url or f"{page.channel.base}/print"
    return page.render(
        "kiosk/sheets.html",
        headers={"Cache-Control": "no-store", "Refresh": f"{SECONDS}; url={next_url}"},
        return_url=return_url,
        next_url=next_url,
        sheets=list(map(_data_url, sheets)),
        is_in_other_language=is_in_other_language,
    )


def _data_url(sheet: bytes) -> str:
    """Return a picture as a `data:` URL. Documents that we make are PNGs, and pages of those with an official seal
    JPEGs."""
    kind = "jpeg" if sheet.startswith(b"\xff\xd8") else "png"
    return f"data:image/{kind};base64,{b64encode(sheet).decode()}"


@router.get("/results/{number:code}")
@router.get("/notices/{number:code}/{sequence:id}")
@router.get("/receipts/{number:code}")
@router.get("/drafts/{draft:code}/{document:code}")
@router.get("/cases/{number:code}/{document:code}")
async def return_to_list(page: ThisPage) -> Response:
    """Redirect to the list of things to print. This URL is only meant for POST requests. Browsers also open it with GET
    if somebody reloads the page that prints. Because of the redirect, nothing is printed twice."""
    return RedirectResponse(f"{page.channel.base}/print", 303)
