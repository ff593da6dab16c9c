"""Security settings: how people sign in, and how they change this: their password, second factors, and recovery codes.

RPCs to `identity` use the browser's session at the provider and not the token of the web channel, since no token may
change anything here (`services.identity.authentication.auth_factors.reauthentication`).
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Concatenate

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import CEREMONY, SESSION
from gateway.http.lazy_routes import Router
from gateway.pages.auth.authenticator_set_up import forget_offer, read_offer, render_offer
from gateway.pages.auth.passkeys import MAX_CREDENTIAL, ceremony_response
from gateway.rpc.methods import identity
from gateway.web.page import FreshSignInNeeded, Page, SignInNeeded, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.secret_forms import read_form_key, render_already_shown
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput, SessionEnded, SignInTooOld, TooManyAttempts
from onehall.contracts.typed import without_blanks_around

router = Router(prefix="/account/security")
well_known = Router()

HERE = "/account/security"
MAX_FIELD = 1_000


@dataclass(frozen=True)
class Owner:
    """Calls methods of `identity` as the owner of the account. If they have to sign in again first, the sign-in leads
    back to the page `back`."""

    page: Page
    back: str = HERE

    async def call[**P, Result](
        self, method: Callable[Concatenate[Any, str, P], Result], /, *args: P.args, **kwargs: P.kwargs
    ) -> Result:
        session = self.page.cookies.read(self.page.request, SESSION)
        try:
            return await self.page.call(method, session or "", *args, **kwargs)
        except SignInTooOld:
            raise FreshSignInNeeded(self.back) from None
        except SessionEnded:
            raise SignInNeeded(self.back) from None


@router.get("")
async def show_security(page: ThisPage) -> Response:
    return await _security_page(page)


async def _security_page(page: Page, error: str | None = None) -> Response:
    security = await Owner(page).call(identity.get_security)
    done = "done" in page.request.query_params and error is None
    return page.render("account/security.html", 422 if error else 200, security=security, done=done, fault=error)


@well_known.get("/.well-known/change-password")
async def go_to_password() -> Response:
    """Redirect to the page for changing the password. Browsers and password managers know this URL from a standard
    (W3C, A Well-Known URL for Changing Passwords)."""
    return RedirectResponse(f"{HERE}/password", 303)


@router.get("/password")
async def show_password(page: ThisPage) -> Response:
    return await _password_page(page)


async def _password_page(page: Page, errors: dict[str, str] | None = None, status: int = 200) -> Response:
    """Respond with the page for a new password. People who sign in with an external login may have no old password."""
    security = await Owner(page, f"{HERE}/password").call(identity.get_security)
    has_password = security.get("has_password", True)
    if not has_password and not security.get("is_fresh", True):
        # ask now, because a typed password does not survive the sign-in
        raise FreshSignInNeeded(f"{HERE}/password")
    return page.render("account/password.html", status, faults=errors or {}, has_password=has_password)


@router.post("/password")
async def change_password(page: ThisPage) -> Response:
    posted = await page.form()
    # keep spaces as they were typed: `identity` handles them
    old, new, again = (str(posted.get(name, "")) for name in ("old", "new", "again"))
    try:
        _require_possible(old, new, again)
        await Owner(page, f"{HERE}/password").call(identity.change_password, old, new)
    except InvalidInput as invalid:
        errors = {
            field_error["pointer"].strip("/"): describe_error(field_error, page.translate)
            for field_error in invalid.faults
        }
        return await _password_page(page, errors, 422)
    except TooManyAttempts as error:
        return await _password_page(page, {"old": page.translate("second.wait", seconds=error.args[0])}, 429)
    # changing the password has also ended this session. The browser gets a new one when it goes back
    page.state.web_sessions.forget(page.signed_in.secret)
    return _done()


def _require_possible(old: str, new: str, again: str) -> None:
    if any(len(value) > MAX_FIELD or "\x00" in value for value in (old, new)):
        raise InvalidInput([{"pointer": "/new", "rule": "maxLength", "value": MAX_FIELD}])
    if without_blanks_around(new) != without_blanks_around(again):
        raise InvalidInput([{"pointer": "/again", "rule": "password", "value": "again"}])


@router.get("/app")
async def show_app(page: ThisPage) -> Response:
    return await _app_page(page)


async def _app_page(page: Page, sealed: str = "", error: str | None = None) -> Response:
    offer = await Owner(page, f"{HERE}/app").call(identity.begin_totp, read_offer(page, sealed))
    return render_offer(page, offer, sealed, error, action=f"{HERE}/app", at=None, is_required=False)


@router.post("/app")
async def set_up_app(page: ThisPage) -> Response:
    posted = await page.form()
    sealed = _field(posted, "sealed")
    try:
        codes = await Owner(page, f"{HERE}/app").call(identity.finish_totp, sealed, _field(posted, "code"))
    except InvalidInput as invalid:
        return await _app_page(page, sealed, describe_error(invalid.faults[0], page.translate))
    return forget_offer(page, _codes_page(page, codes))


@router.post("/code")
async def send_code(page: ThisPage) -> Response:
    """Send a code to the phone number or email address of the account, so that such codes can become a second
    factor."""
    kind = _field(await page.form(), "kind")
    try:
        challenge = await Owner(page).call(identity.begin_code_factor, kind)
    except TooManyAttempts as error:
        return await _security_page(page, page.translate("second.wait", seconds=error.args[0]))
    except InvalidInput as invalid:
        return await _security_page(page, describe_error(invalid.faults[0], page.translate))
    return page.render("account/confirm_code.html", kind=kind, challenge=challenge, fault=None)


@router.post("/code/confirm")
async def confirm_code(page: ThisPage) -> Response:
    posted = await page.form()
    kind, challenge = _field(posted, "kind"), _field(posted, "challenge")
    try:
        codes = await Owner(page).call(identity.finish_code_factor, challenge, _field(posted, "code"))
    except InvalidInput as invalid:
        error = describe_error(invalid.faults[0], page.translate)
        return page.render("account/confirm_code.html", 422, kind=kind, challenge=challenge, fault=error)
    return _codes_page(page, codes)


@router.post("/passkey/options")
async def begin_passkey(page: ThisPage) -> Response:
    return ceremony_response(page, await Owner(page).call(identity.begin_passkey))


@router.post("/passkey")
async def add_passkey(page: ThisPage) -> Response:
    posted = await page.form()
    ceremony = page.cookies.read(page.request, CEREMONY) or ""
    credential = str(posted.get("credential", ""))[: MAX_CREDENTIAL + 1]
    try:
        codes = await Owner(page).call(
            identity.finish_passkey, ceremony, credential, text_in(posted, "name")[:MAX_FIELD]
        )
    except InvalidInput as invalid:
        return await _security_page(page, describe_error(invalid.faults[0], page.translate))
    return _codes_page(page, codes)


@router.post("/remove")
async def remove_factor(page: ThisPage) -> Response:
    posted = await page.form()
    which = str(posted.get("which", ""))[:2_000] or None
    kind, chat = _field(posted, "kind"), _field(posted, "chat")
    if chat == "ask":
        return page.render("account/wechat_remove.html", which=which)
    options = {"stops_notifications": True} if chat == "stop" else {}
    try:
        await Owner(page).call(identity.remove_factor, kind, which, **options)
    except InvalidInput as invalid:
        return await _security_page(page, describe_error(invalid.faults[0], page.translate))
    return _done()


@router.post("/recovery-codes")
async def renew_recovery_codes(page: ThisPage) -> Response:
    try:
        codes = await Owner(page).call(identity.renew_recovery_codes, form_key=await read_form_key(page))
    except IdempotencyKeyReused:
        return render_already_shown(page, HERE)
    return _codes_page(page, codes)


def _codes_page(page: Page, codes: list[str]) -> Response:
    """Respond with the page of new recovery codes. This is the only time that they are shown."""
    return page.render("shared/auth/recovery_codes.html", codes=codes, onward=f"{HERE}?done=1") if codes else _done()


def _field(posted: FormData, name: str) -> str:
    return text_in(posted, name)[:MAX_FIELD]


def _done() -> Response:
    return RedirectResponse(f"{HERE}?done=1", 303)
