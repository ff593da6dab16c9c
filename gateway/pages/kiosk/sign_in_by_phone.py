"""Signing in at the kiosk with a phone number, the one-time code (OTP) that is sent there, and the end of one's ID
number.

An encrypted cookie holds the sign-in while it waits for the code. Identity's responses do not show whether a number has
an account.
"""

from __future__ import annotations

from typing import Any, Final

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import KIOSK, KIOSK_CODE
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import identity
from gateway.web.kiosk_redirects import Next, page_at_kiosk, sign_in_for
from gateway.web.kiosk_sessions import end_session
from gateway.web.masking import mask
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, SessionEnded, SignInRefused, TooManyAttempts

router = Router(prefix="/kiosk/sign-in")

SECONDS: Final = 600
"""How many seconds `identity` waits for the end of the ID number after the code from the phone was right."""
MAX_TYPED: Final = 100


@router.get("")
async def show_sign_in(page: ThisPage, next: Next = "") -> Response:  # noqa: A002
    if page.visitor is not None:
        return RedirectResponse(page_at_kiosk(next), 303)
    return _form(page, page_at_kiosk(next))


def _form(page: Page, onward: str, phone: str = "", error: str = "", status: int = 200) -> Response:
    is_demo = page.state.settings.is_demo
    return page.render("kiosk/sign_in.html", status, next=onward, typed_phone=phone, fault=error, is_demo=is_demo)


@router.post("")
async def send_code(page: ThisPage) -> Response:
    posted = await page.form()
    onward, phone = page_at_kiosk(text_in(posted, "next")), text_in(posted, "phone")[:MAX_TYPED]
    try:
        challenge = await page.rpc.call(identity.begin_kiosk_sign_in, phone, page.translate.language)
    except InvalidInput:
        return _form(page, onward, phone, page.translate("kiosk.no-phone-number"), 422)
    except TooManyAttempts as error:
        minutes = -(-int(error.args[0]) // 60)
        return _form(page, onward, phone, page.translate("kiosk.too-many-codes", minutes=minutes), 429)
    response = RedirectResponse("/kiosk/sign-in/code", 303)
    _store_in_cookie(page, response, {"challenge": challenge, "phone": mask(phone.replace(" ", "")), "next": onward})
    await end_session(page.request, response)
    return response


@router.get("/code")
async def show_code(page: ThisPage) -> Response:
    waiting = _waiting(page)
    return _code_form(page, waiting) if waiting else RedirectResponse(sign_in_for(""), 303)


def _code_form(page: Page, waiting: dict[str, Any], error_at: str = "", error: str = "") -> Response:
    return page.render(
        "kiosk/code.html",
        422 if error else 200,
        sent_to=waiting["phone"],
        is_proved="pending" in waiting,
        next=waiting["next"],
        again=sign_in_for(waiting["next"]),
        faults={"code": "", "secret": ""} | ({error_at: error} if error else {}),
        is_wrong=bool(error),
    )


@router.post("/code")
async def sign_in(page: ThisPage) -> Response:
    waiting, posted = _waiting(page), await page.form()
    if waiting is None:
        return RedirectResponse(sign_in_for(""), 303)
    code, end = (text_in(posted, name)[:MAX_TYPED] for name in ("code", "secret"))
    previous = page.cookies.read(page.request, KIOSK)
    try:
        if "pending" in waiting:
            result = await page.rpc.call(identity.finish_kiosk_sign_in, waiting["pending"], end, previous)
        else:
            result = await page.rpc.call(identity.answer_kiosk_sign_in, waiting["challenge"], code, end, previous)
    except SignInRefused:
        return _code_form(page, waiting, "code", page.translate("kiosk.wrong-code"))
    except SessionEnded:
        return _restart(page, waiting, "kiosk.begin-anew")
    except TooManyAttempts:
        return _restart(page, waiting, "kiosk.too-many-wrong")
    if "second_factor" in result:
        return _restart(page, waiting, "kiosk.second-factor")
    if "pending" in result:
        # the code was right and is used up, so ask only for the end of the ID number again
        waiting |= {"pending": result["pending"]}
        response = _code_form(page, waiting, "secret", page.translate("kiosk.wrong-end"))
        _store_in_cookie(page, response, waiting)
        return response
    response = RedirectResponse(waiting["next"], 303)
    page.cookies.set(response, KIOSK, result["session"])
    page.cookies.delete(response, KIOSK_CODE)
    return response


def _restart(page: Page, waiting: dict[str, Any], why: str) -> Response:
    response = _form(page, waiting["next"], error=page.translate(why), status=422)
    page.cookies.delete(response, KIOSK_CODE)
    return response


def _waiting(page: Page) -> dict[str, Any] | None:
    waiting = page.state.ciphers.sign_in.open(page.cookies.read(page.request, KIOSK_CODE))
    # other cookies are encrypted with the same key
    return waiting if waiting and "challenge" in waiting else None


def _store_in_cookie(page: Page, response: Response, waiting: dict[str, Any]) -> None:
    page.cookies.set(response, KIOSK_CODE, page.state.ciphers.sign_in.close(waiting), SECONDS)
