"""The visitor's certificates as cards, which can be shown to somebody who checks them, and renewed before they
expire."""

from __future__ import annotations

import zlib
from collections.abc import Awaitable
from contextlib import suppress
from functools import partial
from typing import Annotated
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.licences import LicenceDraft
from chassis.util import clock
from gateway.http.lazy_routes import Router
from gateway.pages.filing.review import RENEWAL
from gateway.questions.answer_text import granted_in_words, stated_in_words
from gateway.rpc.methods import cases, identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from onehall.contracts.errors import (
    ActionNotAllowed,
    ItemNotOnline,
    NotFound,
    ServiceError,
    ServiceUnavailable,
    TooManyDrafts,
)

router = Router(prefix="/certificates")

PAGE_SIZE = 20
_TONES = 5
_NO_STORE = {"Cache-Control": "no-store"}


@router.get("")
async def list_certificates(page: ThisPage, cursor: Annotated[str | None, Query(max_length=200)] = None) -> Response:
    """Show the certificates of `Page.holder`. An agent finds another person's on the pages of their cases."""
    if page.holder.mandate and page.holder.mandate.all_items:
        # a handler for some services has no list, and finds their certificates with the cases
        return RedirectResponse(f"{page.channel.base}/cases", 303)
    account = None
    # people must be able to show a certificate while `identity` is down
    with suppress(ServiceUnavailable):
        account = await page.rpc.by(page.holder).call(identity.get_known_facts)
    found = await page.rpc.by(page.holder).call(cases.list_certificates, cursor, PAGE_SIZE, account)
    describe_granted = partial(granted_in_words, translate=page.translate)
    return page.render(
        "results/certificates.html",
        headers=_NO_STORE,
        found=found,
        tone_of=tone_of,
        describe_granted=describe_granted,
    )


def tone_of(department: str) -> int:
    """Return the number of the colour in `certificates.scss` with which a certificate is shown. All certificates of one
    department have the same colour."""
    return zlib.crc32(department.encode()) % _TONES + 1


@router.get("/{number:code}")
async def show_certificate(page: ThisPage, number: str) -> Response:
    if page.holder.mandate:
        # a handler for some services finds the certificate with its case
        return RedirectResponse(f"{page.channel.base}/cases/{number.partition('-')[0]}", 303)
    return await _show(page, number)


async def _show(page: Page, number: str, status: int = 200, error: str = "") -> Response:
    found = await page.rpc.by(page.holder).call(cases.get_certificate, number)
    verify_url = f"{page.state.settings.base_url}/verify/{found['code']}"
    is_shown = found["code"] and found["status"] in ("valid", "expired")
    qr = inline_svg(verify_url) if is_shown else ""
    now = clock.now().isoformat()
    granted = granted_in_words(found, page.translate)
    return page.render(
        "results/certificate.html",
        status,
        headers=_NO_STORE,
        certificate=found,
        granted_fields=granted,
        stated=stated_in_words(found, page.translate),
        qr=qr,
        fault=error,
        now=now,
    )


@router.get("/{number:code}/changed")
async def show_amendments(page: ThisPage, number: str) -> Response:
    """Show the services that change what a certificate states. Without any, begin a message to its issuer."""
    found = await page.rpc.by(page.holder).call(cases.get_certificate, number)
    text = page.translate("certificates.changed-begins")
    message_url = f"/messages/new?{urlencode({'case': found['case'], 'text': text})}"
    if not (found["amendments"] or found.get("services")):
        return RedirectResponse(message_url, 303)
    return page.render("results/amendments.html", headers=_NO_STORE, certificate=found, message_url=message_url)


@router.post("/{number:code}/renew")
async def renew(page: ThisPage, number: str) -> Response:
    """Begin a renewal, and redirect to the last page of its form, which is already filled in. Pressing the button twice
    leads to the same draft."""
    await page.form()
    account = await page.rpc.by(page.holder).call(identity.get_known_facts)
    call = page.rpc.by(page.holder).call(cases.renew_certificate, number, account)
    return await _open_draft(page, number, call, "certificates.not-now", "certificates.not-online")


@router.post("/{number:code}/apply")
async def apply(page: ThisPage, number: str) -> Response:
    """Begin to change, renew or cancel this certificate with a service of its family."""
    item, _, situation = text_in(await page.form(), "service")[:200].partition(" ")
    account = await page.rpc.by(page.holder).call(identity.get_known_facts)
    call = page.rpc.by(page.holder).call(cases.begin_for_licence, number, item, account, situation or None)
    return await _open_draft(page, number, call, "licence.not-now", "licence.not-now")


async def _open_draft(page: Page, number: str, call: Awaitable[LicenceDraft], refusal: str, closed: str) -> Response:
    try:
        begun = await call
    except ActionNotAllowed, NotFound:
        return await _show(page, number, 409, page.translate(refusal))
    except ItemNotOnline:
        return await _show(page, number, 409, page.translate(closed))
    except TooManyDrafts:
        return await _show(page, number, 409, page.translate("draft.too-many"))
    if draft := begun["draft"]:
        for file in begun["files"]:
            # if a file cannot be copied, the last page asks for it
            with suppress(ServiceError):
                await page.state.files.hand_in_again(file, {"draft": draft}, page.holder)
    leads_to = f"cases/{begun['case']}" if begun["case"] else f"drafts/{begun['draft']}/check?{RENEWAL}=1"
    return RedirectResponse(f"{page.channel.base}/{leads_to}", 303)


@router.get("/{number:code}/apply")
@router.get("/{number:code}/renew")
async def return_to_certificate(page: ThisPage, number: str) -> Response:
    """Redirect to the certificate. This URL is only meant for POST requests. Browsers also open it with GET if somebody
    reloads the response to a POST, or reads that page in another language."""
    return RedirectResponse(f"{page.channel.base}/certificates/{number}", 303)
