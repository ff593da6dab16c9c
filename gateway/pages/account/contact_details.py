"""Changes the phone number or email address of an account. The person enters a one-time code (OTP) that is sent to the
new one.

`next` is the page to which they go then, for example if they were asked for the number while they signed in to an OAuth
client.
"""

from __future__ import annotations

from fastapi import HTTPException
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.account.security import HERE, Owner
from gateway.pages.auth.sign_in import Next, url_after_sign_in, with_next
from gateway.rpc.methods import identity
from gateway.web.page import FreshSignInNeeded, Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.redirects import local_path
from onehall.contracts.errors import InvalidInput, TooManyAttempts

router = Router(prefix=f"{HERE}/address")

KIND_OF = {"mail": "email", "sms": "phone"}
MAX_ADDRESS, MAX_CODE, MAX_CHALLENGE = 300, 100, 200


@router.get("/{way}")
async def show_address(page: ThisPage, way: str, next: Next = None) -> Response:  # noqa: A002
    _require_known(way)
    security = await Owner(page, _form_url(way, next)).call(identity.get_security)
    if not security.get("may_change_address", True):
        # ask now, and not after typing
        raise FreshSignInNeeded(_form_url(way, next))
    return _address_page(page, way, next)


def _require_known(way: str) -> None:
    if way not in KIND_OF:
        raise HTTPException(404)


def _form_url(way: str, next_url: str | None) -> str:
    return with_next(f"{HERE}/address/{way}", next_url)


def _address_page(page: Page, way: str, next_url: str | None, error: str = "", entered: str = "") -> Response:
    status = 422 if error else 200
    return page.render(
        "account/contact_details.html", status, way=way, action=_form_url(way, next_url), fault=error, entered=entered
    )


@router.post("/{way}")
async def begin(page: ThisPage, way: str, next: Next = None) -> Response:  # noqa: A002
    _require_known(way)
    entered = text_in(await page.form(), "address")[:MAX_ADDRESS]
    try:
        challenge = await Owner(page, _form_url(way, next)).call(identity.begin_address_change, KIND_OF[way], entered)
    except TooManyAttempts as error:
        return _address_page(page, way, next, page.translate("second.wait", seconds=error.args[0]), entered)
    except InvalidInput as invalid:
        return _address_page(page, way, next, describe_error(invalid.faults[0], page.translate), entered)
    return _code_page(page, way, next, challenge)


def _code_page(page: Page, way: str, next_url: str | None, challenge: str, error: str = "") -> Response:
    return page.render(
        "account/contact_code.html",
        422 if error else 200,
        way=way,
        challenge=challenge,
        is_test_email=next_url == "/operator/checklist",
        is_local=not page.state.settings.is_production,
        fault=error,
        back=_form_url(way, next_url),
        action=with_next(f"{HERE}/address/{way}/code", next_url),
    )


@router.post("/{way}/code")
async def finish(page: ThisPage, way: str, next: Next = None) -> Response:  # noqa: A002
    _require_known(way)
    posted = await page.form()
    challenge = text_in(posted, "challenge")[:MAX_CHALLENGE]
    try:
        code = text_in(posted, "code")[:MAX_CODE]
        await Owner(page, _form_url(way, next)).call(identity.finish_address_change, challenge, code)
    except InvalidInput as invalid:
        return _code_page(page, way, next, challenge, describe_error(invalid.faults[0], page.translate))
    return RedirectResponse(f"{HERE}?done=1" if local_path(next) == "/" else url_after_sign_in(next), 303)
