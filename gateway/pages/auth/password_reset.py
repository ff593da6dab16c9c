"""Password reset and account recovery: people say who they are and prove as much as they can, wait if they can prove
little, and set a new password.

`identity` stores the state of a recovery, and a cookie names it. Against account enumeration, nobody learns whether
there is an account until they have entered a code that was sent to it.
"""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from typing import Any
from urllib.parse import quote, unquote, urlencode

from pydantic import AwareDatetime
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import DEVICE, DEVICE_SECONDS
from gateway.http.lazy_routes import Router
from gateway.pages.auth.otp_cookie import request_otp, set_browser_cookie
from gateway.pages.auth.sign_in import sign_in_url, sign_in_with_password
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.redirects import local_path
from onehall.contracts.errors import Fault, InvalidInput, NotFound, SignInRefused, TooManyAttempts
from onehall.contracts.typed import without_blanks_around

router = Router(prefix="/recover")
invitations = Router(prefix="/join")
"""The invitation of new staff is a recovery link. These are its short URLs, and its own words."""

RECOVERY, RECOVERY_SECONDS = "onehall_recovery", 1_800
ONWARD = "onehall_recovery_onward"
MAX_NAME, MAX_CODE, MAX_PASSWORD = 300, 100, 1_000
MIN_YEAR, MAX_YEAR = 2_000, 3_000
MAX_ID, MAX_ENDED = 1_500, 100
FURTHER = ("totp", "recovery", "mail", "sms")


@router.get("")
async def show_begin(page: ThisPage, over: bool = False) -> Response:
    return _begin_page(page, is_over=over)


def _begin_page(
    page: Page, status: int = 200, error: str = "", *, username: str = "", is_over: bool = False
) -> Response:
    return _render(page, "auth/password_reset.html", status, fault=error, entered=username, is_over=is_over)


@router.post("")
async def begin(page: ThisPage) -> Response:
    posted = await page.form()
    username = text_in(posted, "name")[:MAX_NAME]
    way = None if page.state.settings.has_sms else "mail"
    device = page.cookies.read(page.request, DEVICE)
    try:
        secret, browser = await request_otp(
            page, identity.begin_recovery, username, way, page.translate.language, device
        )
    except (InvalidInput, TooManyAttempts) as error:
        return _begin_page(page, _status(error), _error_text(page, error), username=username)
    response = RedirectResponse("/recover/code", 303)
    page.cookies.set(response, RECOVERY, secret, RECOVERY_SECONDS)
    return set_browser_cookie(page, response, browser)


@router.get("/code")
async def show_code(page: ThisPage) -> Response:
    return _code_page(page) if _secret(page) else _restart()


def _code_page(page: Page, status: int = 200, error: str = "") -> Response:
    return _render(page, "auth/password_reset_code.html", status, fault=error, has_sms=page.state.settings.has_sms)


@router.post("/code")
async def prove(page: ThisPage) -> Response:
    code = _code(await page.form())
    try:
        await page.rpc.call(identity.prove_recovery, _secret(page), code)
    except NotFound:
        return _restart()
    except (InvalidInput, TooManyAttempts) as error:
        return _code_page(page, _status(error), _error_text(page, error))
    return RedirectResponse("/recover/proofs", 303)


@router.get("/proofs")
async def show_proofs(page: ThisPage) -> Response:
    return await _proofs_page(page)


async def _proofs_page(page: Page, status: int = 200, error: str = "", at: str = "") -> Response:
    try:
        known = await page.rpc.call(identity.get_recovery, _secret(page))
    except NotFound:
        return _restart()
    if not known["wait_seconds"]:
        return RedirectResponse("/recover/password", 303)
    hours = -(-known["wait_seconds"] // 3_600)
    return _render(page, "auth/password_reset_proofs.html", status, known=known, hours=hours, fault=error, at=at)


@router.post("/proofs/code")
async def send_other_code(page: ThisPage) -> Response:
    try:
        _, browser = await request_otp(page, identity.send_other_recovery_code, _secret(page))
    except NotFound:
        return _restart()
    except TooManyAttempts as error:
        return await _proofs_page(page, 429, _error_text(page, error), "other")
    return set_browser_cookie(page, RedirectResponse("/recover/proofs", 303), browser)


@router.post("/proofs")
async def prove_further(page: ThisPage) -> Response:
    posted = await page.form()
    kind = text_in(posted, "kind")
    try:
        known = await page.rpc.call(identity.prove_recovery_further, _secret(page), kind[:20], _code(posted))
    except NotFound:
        return _restart()
    except (InvalidInput, TooManyAttempts) as error:
        return await _proofs_page(page, _status(error), _error_text(page, error), kind if kind in FURTHER else "")
    return RedirectResponse("/recover/proofs" if known["wait_seconds"] else "/recover/password", 303)


@router.post("/wait")
async def wait(page: ThisPage) -> Response:
    try:
        waits = await page.rpc.call(identity.wait_for_recovery, _secret(page))
    except NotFound:
        return _restart()
    if waits["ready_at"] is None:
        return RedirectResponse("/recover/password", 303)
    response = RedirectResponse(f"/recover/wait?{urlencode({'until': waits['ready_at'], 'way': waits['way']})}", 303)
    page.cookies.delete(response, RECOVERY)
    return response


@router.get("/wait")
async def show_waiting(page: ThisPage, until: AwareDatetime | None = None, way: str = "") -> Response:
    """Say when the waiting time ends. The attempt is over by now, so the URL has what the page says."""
    if until is None or not MIN_YEAR <= until.year <= MAX_YEAR:
        return RedirectResponse("/recover", 303)
    return _render(page, "auth/password_reset_waiting.html", ready_at=until.isoformat(), way=way)


@router.get("/password")
async def show_password(page: ThisPage) -> Response:
    try:
        known = await page.rpc.call(identity.get_recovery, _secret(page))
    except NotFound:
        return _restart()
    return _password_page(page, "/recover/password", known)


def _password_page(
    page: Page,
    action: str,
    known: dict[str, Any] | None,
    code: str = "",
    errors: dict[str, str] | None = None,
    ended: Collection[str] | None = None,
) -> Response:
    """Respond with the form for the new password. It also lists what else gives access to the account (`remains`), and
    the person ticks what they do not know. `ended` is what they have ticked, if they have already sent the form."""
    remains = (known or {}).get("remains", [])
    if ended is None:
        ended = [each["id"] for each in remains if each.get("is_doubtful")]
    values = {"action": action, "code": code, "faults": errors or {}, "remains": remains, "ended": ended}
    if known and "invited" in known:
        return _render(
            page, "auth/invitation_password.html", 422 if errors else 200, invited=known["invited"], **values
        )
    return _render(page, "auth/password_reset_password.html", 422 if errors else 200, **values)


@router.post("/password")
async def set_password(page: ThisPage) -> Response:
    return await _set_password(page, "/recover/password", _secret(page))


@router.get("/link")
@invitations.get("")
async def show_link(page: ThisPage) -> Response:
    return _link_page(page)


def _link_page(page: Page, status: int = 200, error: str = "") -> Response:
    template = "auth/invitation_code.html" if _is_joining(page) else "auth/password_reset_link.html"
    return _render(page, template, status, fault=error)


def _is_joining(page: Page) -> bool:
    return page.request.url.path.startswith(invitations.prefix)


@router.post("/link")
@invitations.post("")
async def submit_code(page: ThisPage) -> Response:
    """Accept the code that somebody has typed in order to recover their account. They have it from a text message or
    from a clerk."""
    return await _open_link(page, _code(await page.form()))


@router.get("/link/{code}")
@invitations.get("/{code}")
async def open_link(page: ThisPage, code: str) -> Response:
    return await _open_link(page, code[:MAX_CODE])


async def _open_link(page: Page, code: str) -> Response:
    try:
        known = await page.rpc.call(identity.get_recovery_link, code)
    except NotFound:
        return _link_page(page, 404, page.translate("join.no-link" if _is_joining(page) else "recover.no-link"))
    except TooManyAttempts as error:
        return _link_page(page, 429, _error_text(page, error))
    # from here on, the code is a posted field of the form, and no longer in a URL
    return _password_page(page, "/recover/link/password", known, code)


@router.post("/link/password")
async def set_password_by_link(page: ThisPage) -> Response:
    code = _code(await page.form())
    return await _set_password(page, "/recover/link/password", code, is_link=True)


async def _set_password(page: Page, action: str, proof: str, *, is_link: bool = False) -> Response:
    posted = await page.form()
    # keep spaces as they were typed: `identity` handles them
    new, again = (str(posted.get(name, "")) for name in ("password", "again"))
    finish = identity.finish_recovery_by_link if is_link else identity.finish_recovery
    ended = [str(each)[:MAX_ID] for each in posted.getlist("ended")][:MAX_ENDED]
    more: list[Any] = [ended] if ended else []
    try:
        require_repeated(new, again)
        known_as = page.cookies.read(page.request, DEVICE)
        device = await page.rpc.call(finish, proof, new, known_as, *more)
    except NotFound:
        return _link_page(page, 404, page.translate("recover.no-link")) if is_link else _restart()
    except TooManyAttempts as error:
        return _link_page(page, 429, _error_text(page, error))
    except InvalidInput as invalid:
        errors = {
            field_error["pointer"].strip("/"): describe_error(field_error, page.translate)
            for field_error in invalid.faults
        }
        known = await _known_again(page, proof, is_link=is_link)
        return _password_page(page, action, known, proof if is_link else "", errors, ended)
    response: Response = RedirectResponse("/recover/done", 303)
    if username := text_in(posted, "username")[:MAX_NAME]:
        # only the form of an invitation has one. If this fails, the password is set all the same
        with suppress(SignInRefused, TooManyAttempts):
            response = await sign_in_with_password(page, username, new, None, device)
    page.cookies.delete(response, RECOVERY)
    page.cookies.set(response, DEVICE, device, DEVICE_SECONDS)
    return response


async def _known_again(page: Page, proof: str, *, is_link: bool) -> dict[str, Any] | None:
    try:
        return await page.rpc.call(identity.get_recovery_link if is_link else identity.get_recovery, proof)
    except NotFound, TooManyAttempts:
        # the recovery has just ended. The person learns this when they send the form again
        return None


def require_repeated(new: str, again: str) -> None:
    """Raise `InvalidInput` unless a new password can be stored, and was typed twice."""
    if len(new) > MAX_PASSWORD or "\x00" in new:
        raise InvalidInput([Fault(pointer="/password", rule="maxLength", value=MAX_PASSWORD)])
    if without_blanks_around(new) != without_blanks_around(again):
        raise InvalidInput([Fault(pointer="/again", rule="password", value="again")])


@router.get("/done")
async def show_done(page: ThisPage) -> Response:
    return _render(page, "auth/password_reset_done.html")


def _render(page: Page, template: str, status: int = 200, **values: Any) -> Response:
    """Respond with a page of the recovery. It has a link to the sign-in, which then leads to the page that the person
    originally requested."""
    onward = page.request.query_params.get("next") or unquote(page.cookies.read(page.request, ONWARD) or "")
    response = page.render(template, status, sign_in=sign_in_url(onward), **values)
    if local_path(onward) != "/":
        page.cookies.set(response, ONWARD, quote(onward, safe=""), RECOVERY_SECONDS)
    return response


def _secret(page: Page) -> str:
    return page.cookies.read(page.request, RECOVERY) or ""


def _code(posted: FormData) -> str:
    return text_in(posted, "code")[:MAX_CODE]


def _restart() -> Response:
    return RedirectResponse("/recover?over=1", 303)


def _error_text(page: Page, error: InvalidInput | TooManyAttempts) -> str:
    if isinstance(error, TooManyAttempts):
        return page.translate("recover.too-many", minutes=-(-int(error.args[0]) // 60))
    return describe_error(error.faults[0], page.translate)


def _status(error: Exception) -> int:
    return 429 if isinstance(error, TooManyAttempts) else 422
