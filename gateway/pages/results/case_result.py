"""The page with the result of a case, and the download of its document and of the case's notices."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.remedies import describe_remedy
from chassis.domain.responses.results import ResultDetails
from chassis.util import clock
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.i18n import is_language
from gateway.pages.cases import second_officer_panel
from gateway.pages.cases.held_licence import FOR_CASE
from gateway.pages.casework import second_officer_confirmation
from gateway.printing import notice_download
from gateway.printing.certificates.download import download, download_sealed, unavailable_message_key, unprinted_in
from gateway.printing.certificates.template_context import describe_checked, describe_withholding
from gateway.questions.answer_text import granted_in_words, stated_in_words
from gateway.rpc.methods import cases
from gateway.web.confirm_page import Confirmation, is_cancelled, is_confirmed, render_confirmation
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from onehall.contracts import typed
from onehall.contracts.errors import ANSWER_WITHHELD, ActionNotAllowed, InvalidInput, NotPermitted

router = Router(prefix="/cases")


@router.get("/{number:code}/result")
async def show_result(page: ThisPage, number: str) -> Response:
    try:
        return await _show(page, number)
    except NotPermitted as error:
        return _redirect_if_withheld(page, number, error)


def _redirect_if_withheld(page: Page, number: str, error: NotPermitted) -> Response:
    """Lists and messages do not know that an answer is withheld. The case's page says why, and where to collect it."""
    if ANSWER_WITHHELD not in error.args:
        raise error
    return RedirectResponse(f"{page.channel.base}/cases/{number}", 303)


async def _show(
    page: Page, number: str, status: int = 200, error: str = "", reason: str = "", note: str = ""
) -> Response:
    """Respond with the page of a case's result. `reason` and `note` are what staff have typed in order to revoke the
    result."""
    result = await page.call(cases.get_result, number)
    page.reword(result.get("collection"))
    waiting = _find_waiting_case(page)
    base_url = page.state.settings.base_url
    # nobody can save a file at a kiosk, so its QR code opens the result's page on the citizen's phone
    path = f"/cases/{number}/result" if page.channel is KIOSK_CHANNEL else f"/verify/{result['code']}"
    can_be_shown = result["form"] == "certificate" and result["code"] and result["status"] in ("valid", "expired")
    return page.render(
        "results/result.html",
        status,
        headers={"Cache-Control": "no-store"},
        result=result,
        granted_fields=granted_in_words(result, page.translate),
        is_card=can_be_shown
        and page.channel.is_own_device
        and not page.actor.works_on_cases
        and not page.acts_for_person,
        is_holder=not page.holder.mandate,
        stated=stated_in_words(result, page.translate),
        remedy=describe_remedy(result.get("remedy"), page.translate.language),
        withholding=describe_withholding(result, page.translate),
        checked=describe_checked(result, page.translate),
        now=clock.now().isoformat(),
        case=number,
        qr=inline_svg(base_url + path),
        verify_page=f"{base_url}/verify",
        unprinted=_with_numbers(await unprinted_in(result)) if page.actor.works_on_cases else "",
        fault=error,
        reason=reason or ("ground-gone" if waiting else ""),
        note=note,
        waiting_case=waiting,
        revocation_url=_make_revocation_url(page, number),
    )


def _find_waiting_case(page: Page) -> str:
    """Return the case from which an officer has come to revoke this result, and to which they then return."""
    number = page.request.query_params.get(FOR_CASE, "")
    return number if typed.is_case_number(number) else ""


def _make_revocation_url(page: Page, number: str) -> str:
    url = f"{page.channel.base}/cases/{number}/result/revocation"
    waiting = _find_waiting_case(page)
    return f"{url}?{FOR_CASE}={waiting}" if waiting else url


def _with_numbers(characters: list[str]) -> str:
    """Return a text with these characters, each followed by its number in Unicode. No font for documents has them, and
    the browser may not have one either."""
    return ", ".join(f"{each} (U+{ord(each):04X})" for each in characters)


def _may_download(page: Page) -> bool:
    """Return whether this request may save a document. A kiosk must not store files for the next person to find. And
    each download is recorded for its holder, so another site's page must not be able to start one."""
    return page.channel is not KIOSK_CHANNEL and page.request.headers.get("sec-fetch-site") != "cross-site"


@router.get("/{number:code}/result.pdf", dependencies=[MayBeSaved])
async def download_result(page: ThisPage, number: str, language: Annotated[str, Query(max_length=20)] = "") -> Response:
    if not _may_download(page):
        return RedirectResponse(f"{page.channel.base}/cases/{number}/result", 303)
    chosen = language if is_language(language) else page.translate.language
    _ = page.signed_in
    try:
        return await download(
            page.rpc, page.state.files.store, page.actor, number, chosen, page.state.settings.base_url
        )
    except ActionNotAllowed as error:
        return await _show(page, number, 409, page.translate(unavailable_message_key(error)))
    except NotPermitted as error:
        return _redirect_if_withheld(page, number, error)


@router.get("/{number:code}/notices/{sequence:id}", dependencies=[MayBeSaved])
async def download_notice(page: ThisPage, number: str, sequence: int) -> Response:
    if not _may_download(page):
        return RedirectResponse(f"{page.channel.base}/cases/{number}", 303)
    notice = await page.call(cases.get_notice, number, sequence)
    return await notice_download.download(page.state.files.store, notice, page.translate, page.state.settings.base_url)


@router.get("/{number:code}/notices/{sequence:id}/sealed", dependencies=[MayBeSaved])
async def download_sealed_notice(page: ThisPage, number: str, sequence: int) -> Response:
    if _may_download(page):
        notice = await page.call(cases.get_notice, number, sequence)
        if notice["sealed"]:
            return await notice_download.download_sealed(page.state.files.store, notice)
    # the case's page says what has become of the seal
    return RedirectResponse(f"{page.channel.base}/cases/{number}", 303)


@router.get("/{number:code}/result/sealed", dependencies=[MayBeSaved])
async def download_sealed_result(page: ThisPage, number: str) -> Response:
    """Serve the document with its official seal as the seal service has returned it, which may be another kind of file
    than a PDF."""
    if not _may_download(page):
        return RedirectResponse(f"{page.channel.base}/cases/{number}/result", 303)
    _ = page.signed_in
    try:
        return await download_sealed(page.rpc, page.state.files.store, page.actor, number)
    except ActionNotAllowed as error:
        return await _show(page, number, 409, page.translate(unavailable_message_key(error)))
    except NotPermitted as error:
        return _redirect_if_withheld(page, number, error)


@router.get("/{number:code}/result/file", dependencies=[MayBeSaved])
async def download_result_file(page: ThisPage, number: str) -> Response:
    if not _may_download(page):
        return RedirectResponse(f"{page.channel.base}/cases/{number}/result", 303)
    _ = page.signed_in
    try:
        return await page.state.files.download_result(page.actor, number)
    except ActionNotAllowed as error:
        return await _show(page, number, 409, page.translate(unavailable_message_key(error)))
    except NotPermitted as error:
        return _redirect_if_withheld(page, number, error)


@router.post("/{number:code}/result/seal")
async def retry_seal(page: ThisPage, number: str) -> Response:
    await page.form()
    await page.call(cases.retry_seal, number)
    return RedirectResponse(f"{page.channel.base}/cases/{number}/result", 303)


@router.post("/{number:code}/result/revocation")
async def revoke_result(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    reason, note = text_in(posted, "reason")[:64], text_in(posted, "note")
    if is_cancelled(posted):
        return await _show(page, number, reason=reason, note=note)
    if not is_confirmed(posted):
        result = await page.call(cases.get_result, number)
        # the service refuses everybody else. They need no confirmation first
        if result["may_revoke"] or result.get("may_ask_to_revoke"):
            if not note:
                return await _show(page, number, 422, page.translate("case.note-needed"), reason)
            return _ask_before_revoking(page, number, reason, note, result)
    return await _revoke(page, number, reason, note)


async def _revoke(page: Page, number: str, reason: str, note: str) -> Response:
    try:
        await page.call(cases.revoke_result, number, reason, note)
    except NotPermitted as error:
        if not second_officer_panel.is_needed(error):
            raise
        return await second_officer_confirmation.ask(page, number, "revoke", note, reason=reason)
    except ActionNotAllowed:
        return await _show(page, number, 409, page.translate("result.no-more"), reason, note)
    except InvalidInput as error:
        return await _show(page, number, 422, _error_text(page, error), reason, note)
    if waiting := _find_waiting_case(page):
        return RedirectResponse(f"{page.channel.base}/cases/{waiting}", 303)
    return RedirectResponse(f"{page.channel.base}/cases/{number}/result", 303)


def _ask_before_revoking(page: Page, number: str, reason: str, note: str, result: ResultDetails) -> Response:
    is_shared = bool(result.get("may_ask_to_revoke"))
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("sure.revoke", name=page.translate.pick(result["name"])),
            about=result["number"],
            readers=page.translate("sure.revoke-told", reason=page.word("revocation", reason)),
            reason=note,
            ends=[page.translate("sure.revoke-ends"), page.translate("refusal.objecting")],
            button=page.translate("second-officer.ask" if is_shared else "sure.revoke-button"),
            keep=page.translate("sure.go-back"),
            action_url=_make_revocation_url(page, number),
            fields=[("reason", reason), ("note", note)],
            before=page.translate("second-officer.needed") if is_shared else "",
        ),
    )


@router.get("/{number:code}/result/revocation")
async def return_to_result(page: ThisPage, number: str) -> Response:
    """Redirect to the page of the result. This URL is only meant for POST requests. Browsers also open it with GET if
    somebody reloads the response to a POST, or reads that page in another language."""
    return RedirectResponse(f"{page.channel.base}/cases/{number}/result", 303)


def _error_text(page: Page, error: InvalidInput) -> str:
    pointers = {field_error["pointer"] for field_error in error.faults}
    return page.translate("result.reason-needed" if "/reason" in pointers else "case.note-needed")
