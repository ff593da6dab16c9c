"""The tour's page, and its buttons, which change the role and open a channel with one press.

Like a press on the sign-in page, a button only saves typing: it posts, and `identity` checks the demo's published
password. No link signs anybody in.
"""

from __future__ import annotations

from urllib.parse import urlencode

from starlette.responses import Response

from chassis.config import demo_mode
from chassis.diagnostics.next_steps import command_here
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.auth.sessions import DEVICE, DEVICE_SECONDS, SESSION
from gateway.http.lazy_routes import Router
from gateway.pages.auth.sign_in import sign_in_with_password
from gateway.pages.auth.sign_out_cleanup import delete_session_cookies
from gateway.pages.developers.demo_tokens import DemoSession, open_session, request_access_token
from gateway.pages.developers.markup import mark_code
from gateway.pages.kiosk import sign_in_by_qr
from gateway.pages.tour.stops import APPLICANT, ID_NUMBER, ITEM, STOPS, Stop
from gateway.rpc.methods import cases, identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, SignInRefused

router = Router(prefix="/tour")


@router.get("")
async def show_tour(page: ThisPage) -> Response:
    _require_demo(page)
    return page.render(
        "tour/tour.html",
        stops=STOPS,
        id_number=ID_NUMBER,
        command=command_here("onehall"),
        messages_url=demo_mode.get_messages_url(),
        mark_code=mark_code,
    )


@router.post("")
async def open_stop(page: ThisPage) -> Response:
    _require_demo(page)
    stop = STOPS.get(text_in(await page.form(), "demo"))
    if stop is None:
        raise NotFound("page")
    try:
        if stop.needs_case:
            return await _open_case(page, stop)
        return await _sign_in(page, stop, stop.path, page.cookies.read(page.request, DEVICE))
    except SignInRefused:
        return page.render("tour/obstacle.html", 401, obstacle=page.translate("tour.refused"))


def _require_demo(page: Page) -> None:
    if not page.state.settings.is_demo:
        raise NotFound("page")


async def _open_case(page: Page, stop: Stop) -> Response:
    """The case is looked up as its applicant, because an operator may not search for cases."""
    applicant = await open_session(page, APPLICANT)
    number = await _find_case(page, applicant)
    if number and stop.channel is KIOSK_CHANNEL:
        response = await _allow_kiosk(page, applicant, stop.path.format(number=number))
    else:
        await page.rpc.call(identity.sign_out, applicant.secret)
        if number:
            return await _sign_in(page, stop, stop.path.format(number=number), applicant.device)
        response = page.render("tour/obstacle.html", 409, obstacle=page.translate("tour.no-case"))
    # otherwise each press would warn the applicant of a sign-in from a new browser
    page.cookies.set(response, DEVICE, applicant.device, DEVICE_SECONDS)
    return response


async def _find_case(page: Page, applicant: DemoSession) -> str | None:
    token = await request_access_token(page, applicant)
    actor = await page.state.tokens.actor_of(token["access_token"])
    found = await page.rpc.by(actor).call(cases.list_cases, None, 1, {"item": ITEM})
    return next((case["number"] for case in found["items"]), None)


async def _sign_in(page: Page, stop: Stop, target: str, device: str | None) -> Response:
    start = f"{stop.channel.start}?{urlencode({'next': target})}"
    response = await sign_in_with_password(page, stop.username, demo_mode.PASSWORD, start, device)
    # otherwise the other channels would show the previous person for half a minute
    delete_session_cookies(page, response, but=SESSION)
    return response


async def _allow_kiosk(page: Page, phone: DemoSession, target: str) -> Response:
    """Do what the person's phone does after it has scanned the kiosk's QR code."""
    authorization = await sign_in_by_qr.request_authorization(page)
    await page.rpc.call(identity.answer_device, phone.secret, authorization["user_code"], "allow")
    return sign_in_by_qr.redirect_to_wait(page, authorization, target)
