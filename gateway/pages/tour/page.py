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
from gateway.auth.sessions import DEVICE, SESSION, delete_session_cookies
from gateway.http.lazy_routes import Router
from gateway.pages.auth.sign_in import sign_in_with_password
from gateway.pages.developers.demo_tokens import open_session, request_access_token
from gateway.pages.developers.markup import mark_code
from gateway.pages.kiosk import sign_in_by_qr
from gateway.pages.tour.stops import APPLICANT, ID_NUMBER, ITEM, STOPS, Stop
from gateway.rpc_methods import cases, identity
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
        return await _open(page, stop)
    except SignInRefused:
        return page.render("tour/obstacle.html", 401, obstacle=page.translate("tour.refused"))


def _require_demo(page: Page) -> None:
    if not page.request.app.state.settings.is_demo:
        raise NotFound("page")


async def _open(page: Page, stop: Stop) -> Response:
    target = stop.path
    if stop.needs_case:
        number = await _find_case(page)
        if number is None:
            return page.render("tour/obstacle.html", 409, obstacle=page.translate("tour.no-case"))
        target = stop.path.format(number=number)
    if stop.channel is KIOSK_CHANNEL:
        return await _open_kiosk(page, stop.username, target)
    start = f"{stop.channel.start}?{urlencode({'next': target})}"
    device = page.cookies.read(page.request, DEVICE)
    response = await sign_in_with_password(page, stop.username, demo_mode.PASSWORD, start, device)
    # otherwise the other channels would show the previous person for half a minute
    delete_session_cookies(page.request, response, but=SESSION)
    return response


async def _find_case(page: Page) -> str | None:
    """Return the number of the tour's case. Ask as its applicant, because an operator may not search for cases."""
    session = await open_session(page, APPLICANT)
    try:
        token = await request_access_token(page, session)
        applicant = await page.request.app.state.tokens.actor_of(token["access_token"])
        found = await page.rpc.by(applicant).call(cases.list_cases, None, 1, {"item": ITEM})
    finally:
        await page.rpc.call(identity.sign_out, session)
    return next((case["number"] for case in found["items"]), None)


async def _open_kiosk(page: Page, username: str, target: str) -> Response:
    """Do what the person's phone does after it has scanned the kiosk's QR code."""
    session = await open_session(page, username)
    authorization = await sign_in_by_qr.request_authorization(page)
    await page.rpc.call(identity.answer_device, session, authorization["user_code"], "allow")
    return sign_in_by_qr.redirect_to_wait(page, authorization, target)
