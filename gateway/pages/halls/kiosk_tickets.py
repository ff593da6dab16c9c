"""Taking a number and checking in at a kiosk, without a sign-in.

Anybody can open a kiosk's pages at home, so only a browser that a clerk has paired with the hall gives out numbers.
"""

from __future__ import annotations

from contextlib import suppress
from typing import Any, Final
from uuid import uuid4

from starlette.responses import RedirectResponse, Response

from chassis.util import clock
from gateway import city
from gateway.auth.sessions import KIOSK_HALL, KIOSK_PAIRING, KIOSK_PAPER
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.usecases.halls import find_hall
from gateway.web.kiosk_sessions import abandon_sign_in, free_kiosk
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from onehall.contracts.actors import TICKETS_SCOPE, Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, ServiceError

router = Router()

_SECONDS: Final = {"code": 10 * 60, "cookie": 365 * 24 * 3600}
_PAPERS: Final = ("a4", "slip", "none")


@router.post("/hall/pairing")
async def revoke_pairing(page: ThisPage) -> Response:
    await page.call(cases.revoke_kiosk, text_in(await page.form(), "remove"))
    return RedirectResponse("/hall/pairing", 303)


@router.get("/hall/pairing")
async def show_pairing_code(page: ThisPage) -> Response:
    clerk = page.actor
    if not clerk.has_role("clerk") or clerk.hall is None:
        raise NotPermitted("pair_kiosk")
    code = _encrypt(page, "code", [clerk.hall, uuid4().hex[:12]])
    kiosks = []
    # a hall without lines keeps no list of kiosks
    with suppress(NotFound):
        kiosks = await page.call(cases.get_kiosks)
    hall = find_hall(clerk.hall)
    return page.render("halls/pairing.html", hall=hall, code=code, qr=inline_svg(code), kiosks=kiosks)


@router.post("/kiosk/pairing")
async def pair(page: ThisPage) -> Response:
    posted = await page.form()
    pairing = _decrypt(page, "code", text_in(posted, "code"))
    if pairing is None:
        return page.render("halls/kiosk_unpaired.html", 422, fault=page.translate("board.pair-wrong"))
    response = RedirectResponse("/kiosk/ticket", 303)
    page.cookies.set(response, KIOSK_PAIRING, _encrypt(page, "cookie", pairing), _SECONDS["cookie"])
    page.cookies.set(response, KIOSK_PAPER, _known_paper(text_in(posted, "paper")), _SECONDS["cookie"])
    page.cookies.set(response, KIOSK_HALL, pairing[0], _SECONDS["cookie"])
    return response


@router.get("/kiosk/ticket")
async def show_choice(page: ThisPage, step: str = "") -> Response:
    """Ask whether to take a number or to check in. `step` is the answer."""
    kiosk = paired_kiosk(page)
    if kiosk is None:
        return page.render("halls/kiosk_unpaired.html", fault="")
    try:
        await page.rpc.by(kiosk).call(cases.confirm_kiosk, str(kiosk.hall))
    except NotPermitted:
        return _unpair(page)
    return await _ask(page, kiosk, step)


@router.post("/kiosk/ticket")
async def take_number(page: ThisPage) -> Response:
    kiosk, posted = paired_kiosk(page), await page.form()
    if kiosk is None:
        return page.render("halls/kiosk_unpaired.html", 403, fault="")
    hall, rpc, line = str(kiosk.hall), page.rpc.by(kiosk), text_in(posted, "line")
    try:
        if "code" in posted:
            ticket = await rpc.call(cases.check_in, hall, text_in(posted, "code"))
        else:
            ticket = await rpc.call(cases.issue_ticket, hall, line, line + text_in(posted, "key"))
    except (ActionNotAllowed, NotFound, InvalidInput) as error:
        return await _ask(page, kiosk, "check-in" if "code" in posted else "take", _reason(page, error))
    except NotPermitted:
        return _unpair(page)
    paper = _known_paper(page.cookies.read(page.request, KIOSK_PAPER))
    qr = inline_svg(f"{page.state.settings.base_url}/tickets/{ticket['id']}")
    # people walk away with their ticket, and most of them press nothing first
    page.visitor = None
    response = page.render(
        "halls/kiosk_ticket.html",
        hall=find_hall(hall),
        ticket=ticket,
        issued=clock.now().isoformat(),
        qr=qr,
        paper=paper,
    )
    await free_kiosk(page.request, response)
    return response


def _known_paper(paper: str | None) -> str:
    return paper if paper and paper in _PAPERS else _PAPERS[0]


def _unpair(page: Page) -> Response:
    response = page.render("halls/kiosk_unpaired.html", 403, fault="")
    page.cookies.delete(response, KIOSK_PAIRING)
    return response


def _reason(page: Page, error: ServiceError) -> str:
    if isinstance(error, InvalidInput) and error.faults[0]["rule"] == "elsewhere":
        booked: Any = error.faults[0]["value"]
        at = page.translate.moment(booked["starts_at"], zone=page.state.zone)
        return page.translate("board.elsewhere", hall=page.translate.pick(find_hall(booked["hall"])["name"]), at=at)
    if "day-full" in error.args:
        return page.translate("board.day-full")
    return page.translate("board.no-booking" if error.args[0] == "booking" else "board.no-numbers")


async def _ask(page: Page, kiosk: Actor, step: str, fault: str = "") -> Response:
    board = await page.rpc.call(cases.get_board, str(kiosk.hall))
    status = 409 if fault else 200
    response = page.render(
        "halls/kiosk_lines.html", status, board=board, step=step, device=kiosk.subject, key=uuid4().hex, fault=fault
    )
    abandon_sign_in(page.request, response)
    return response


def paired_kiosk(page: Page) -> Actor | None:
    pairing = _decrypt(page, "cookie", page.cookies.read(page.request, KIOSK_PAIRING))
    if pairing is None:
        return None
    hall, device = pairing
    known = city.current().hall(hall)
    if known is None or not known.get("lines") or known.get("machine_calls"):
        return None
    return Actor(f"kiosk-{device}", f"kiosk-{device}", channel="kiosk", scopes=(TICKETS_SCOPE,), hall=hall)


def _encrypt(page: Page, kind: str, pairing: list[str]) -> str:
    until = int(clock.now().timestamp()) + _SECONDS[kind]
    return page.state.ciphers.pairing.close({kind: pairing, "until": until})


def _decrypt(page: Page, kind: str, text: str | None) -> list[str] | None:
    content = page.state.ciphers.pairing.open(text)
    return content.get(kind) if content and content["until"] > clock.now().timestamp() else None
