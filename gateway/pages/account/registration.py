"""Registration. People enter their phone number or email address, then the one-time codes (OTP) that were sent there,
and then the rest. `identity` stores the state of a registration, and a cookie names it.

Every step passes `next` on. So people who came from another page are back there at the end, and signed in.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Annotated, Any
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import DEVICE, SESSION
from gateway.http.lazy_routes import Router
from gateway.pages.account.account_management import ASSURANCE
from gateway.pages.auth.otp_cookie import request_otp, set_browser_cookie
from gateway.pages.auth.session_cookies import set_session
from gateway.pages.auth.sign_in import CLIENT, Next, sign_in_url, with_next
from gateway.pages.forms.fields import Choice, Field, Section
from gateway.pages.forms.plausibility import checksum_of
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.redirects import local_path
from onehall.contracts import identity_documents
from onehall.contracts.doubts.words import is_name
from onehall.contracts.errors import Fault, InvalidInput, NotFound, SignInRefused, TooManyAttempts, UsernameTaken

router = Router(prefix="/register")

REGISTRATION = "onehall_registration"
REGISTRATION_SECONDS = 1_800
DONE = "/register/done"
_MAX_LENGTH = 300
_MAX_PASSWORD_LENGTH = 1_000

_CHOICE = "select"
# name -> type of the input, value of `autocomplete` in HTML, maximum length
ADDRESSES = {"phone": ("tel", "tel", 30), "email": ("email", "email", 254)}
CODES = {"phone": ("text", "one-time-code", 10), "email": ("text", "one-time-code", 10)}
DETAILS = {
    "name": ("text", "name", 100),
    "document": (_CHOICE, "off", 40),
    "id_number": ("text", "off", 40),
    "password": ("password", "new-password", _MAX_PASSWORD_LENGTH),
}
Fields = dict[str, tuple[str, str, int]]


By = Annotated[str, Query(max_length=20)]
"""The kinds of address to which codes were sent, as a parameter of a page's URL. If there are two, a dash joins them:
`phone-email`."""


@router.get("")
async def show_addresses(page: ThisPage, next: Next = None, over: bool = False) -> Response:  # noqa: A002
    return _addresses_page(page, next, is_over=over)


def _possible(page: Page) -> Fields:
    """Return the fields for a phone number and an email address, of which people must fill in one. If the platform
    cannot send text messages, there is only the field for the email address."""
    has_sms = page.state.settings.has_sms
    return ADDRESSES if has_sms else {"email": ADDRESSES["email"]}


def _addresses_page(
    page: Page,
    next_url: str | None,
    entered: dict[str, str] | None = None,
    error: InvalidInput | TooManyAttempts | None = None,
    *,
    is_over: bool = False,
) -> Response:
    fields = _possible(page)
    is_mail_enough = "phone" not in fields
    form = _form(page, fields, entered, optional=() if is_mail_enough else ("email",))
    return page.render(
        "account/register.html",
        _status(error) if error else 200,
        form=form.with_errors(_errors_of(error)) if error else form,
        is_over=is_over,
        about="register.by-mail" if is_mail_enough else "register.addresses",
        action=with_next("/register", next_url),
        sign_in=sign_in_url(next_url),
    )


@router.post("")
async def begin(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    entered = _posted_values(await page.form(), _possible(page))
    try:
        _require_one(entered)
        addresses = (entered["email"], entered.get("phone", ""))
        secret, browser = await request_otp(page, identity.begin_registration, *addresses, page.translate.language)
    except (InvalidInput, TooManyAttempts) as error:
        return _addresses_page(page, next, entered, error)
    sent = "-".join(kind for kind, value in entered.items() if value)
    response = RedirectResponse(with_next(f"/register/codes?by={sent}", next), 303)
    page.cookies.set(response, REGISTRATION, secret, REGISTRATION_SECONDS)
    return set_browser_cookie(page, response, browser)


def _require_one(entered: dict[str, str]) -> None:
    if not any(entered.values()):
        raise InvalidInput([Fault(pointer=f"/{next(iter(entered))}", rule="required", value=None)])


@router.get("/codes")
async def show_codes(page: ThisPage, by: By = "", next: Next = None, again: bool = False) -> Response:  # noqa: A002
    if _secret(page) is None:
        return _restart(next)
    return _codes_page(page, by, next, _form(page, _sent(by), family="register-code"), sent_again=again)


def _sent(by: str) -> Fields:
    return {kind: field for kind, field in CODES.items() if kind in by.split("-")} or CODES


def _codes_page(
    page: Page, by: str, next_url: str | None, form: FilledForm, status: int = 200, *, sent_again: bool = False
) -> Response:
    by = "-".join(_sent(by))
    return page.render(
        "account/register_codes.html",
        status,
        form=form,
        sent_again=sent_again,
        action=with_next(f"/register/codes?by={by}", next_url),
        again=with_next(f"/register/codes/again?by={by}", next_url),
        sign_in=sign_in_url(next_url),
        back=with_next("/register", next_url),
    )


@router.post("/codes")
async def prove(page: ThisPage, by: By = "", next: Next = None) -> Response:  # noqa: A002
    entered = _posted_values(await page.form(), _sent(by))
    try:
        proved = await page.rpc.call(identity.prove_registration, _secret(page) or "", entered)
    except NotFound:
        return _restart(next)
    missing = [kind for kind in _sent(by) if kind not in proved]
    if not missing:
        return RedirectResponse(with_next("/register/details", next), 303)
    errors = [Fault(pointer=f"/{kind}", rule="code", value=None) for kind in missing]
    fields = {kind: CODES[kind] for kind in missing}
    form = _form(page, fields, entered, family="register-code").with_errors(errors)
    return _codes_page(page, by, next, form, 422)


@router.post("/codes/again")
async def send_again(page: ThisPage, by: By = "", next: Next = None) -> Response:  # noqa: A002
    try:
        _, browser = await request_otp(page, identity.send_registration_codes, _secret(page) or "")
    except NotFound:
        return _restart(next)
    except TooManyAttempts as error:
        form = _form(page, _sent(by), family="register-code").with_errors(_errors_of(error))
        return _codes_page(page, by, next, form, 429)
    response = RedirectResponse(with_next(f"/register/codes?again=1&by={'-'.join(_sent(by))}", next), 303)
    return set_browser_cookie(page, response, browser)


@router.get("/details")
async def show_details(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    if _secret(page) is None:
        return _restart(next)
    return _details_page(page, next, _form(page, DETAILS, {"document": identity_documents.ID_NUMBER}))


def _details_page(page: Page, next_url: str | None, form: FilledForm, status: int = 200) -> Response:
    return page.render(
        "account/register_details.html", status, form=form, action=with_next("/register/details", next_url)
    )


@router.post("/details")
async def finish(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    posted = await page.form()
    # do not trim a password
    entered = _posted_values(posted, DETAILS) | {"password": str(posted.get("password", ""))[:_MAX_PASSWORD_LENGTH]}
    form, secret = _form(page, DETAILS, entered), _secret(page) or ""
    is_implausible = form.with_unseen_warnings(posted).has_faults
    try:
        if is_implausible:
            # report the other errors at the same time
            await page.rpc.call(identity.check_registration, secret, entered)
            return _details_page(page, next, form.with_unseen_warnings(posted), 422)
        username = await page.rpc.call(identity.register_person, secret, entered)
    except NotFound:
        return _restart(next)
    except (InvalidInput, UsernameTaken) as error:
        return _details_page(
            page, next, form.with_errors(_errors_of(error)).with_unseen_warnings(posted), _status(error)
        )
    response = await _sign_in(page, username, entered["password"], next)
    page.cookies.delete(response, REGISTRATION)
    return response


async def _sign_in(page: Page, username: str, password: str, next_url: str | None) -> Response:
    """Sign the person in with the user name and password of their new account, and offer to check their identity.

    After that, they continue to the page from which they came.
    """
    onward = next_url if next_url and local_path(next_url) != "/" else with_next("/login/start", DONE)
    previous, device = (page.cookies.read(page.request, name) for name in (SESSION, DEVICE))
    args = (username, password, CLIENT, onward, previous, page.browser, device)
    try:
        session = await page.rpc.call(identity.sign_in, *args)
    except SignInRefused, TooManyAttempts:
        # the account exists, even though the sign-in has failed
        return RedirectResponse(with_next(DONE, next_url), 303)
    response = RedirectResponse(_identity_page(next_url if next_url and local_path(next_url) != "/" else DONE), 303)
    await set_session(page, response, session)
    return response


def _identity_page(onward: str) -> str:
    """Return the URL of the last step of a registration, in which people can check their identity. They are signed in
    first, if necessary."""
    return with_next("/login/start", f"{ASSURANCE}?{urlencode({'new': 1, 'next': onward})}")


@router.get("/done")
async def show_done(page: ThisPage, next: Next = None) -> Response:  # noqa: A002
    return page.render("account/register_done.html", sign_in=sign_in_url(next))


def _secret(page: Page) -> str | None:
    return page.cookies.read(page.request, REGISTRATION)


def _restart(next_url: str | None) -> Response:
    return RedirectResponse(with_next("/register?over=1", next_url), 303)


def _posted_values(posted: Any, fields: Fields) -> dict[str, str]:
    return {name: text_in(posted, name)[:_MAX_LENGTH] for name in fields}


def _form(
    page: Page,
    fields: Fields,
    entered: dict[str, str] | None = None,
    family: str = "register-field",
    optional: Collection[str] = (),
) -> FilledForm:
    made = (_field(page, name, family, *how, (entered or {}).get(name, "")) for name, how in fields.items())
    section = Section("", tuple(replace(field, is_required=field.name not in optional) for field in made))
    return FilledForm((section,), {}, page.translate)


def _field(
    page: Page, name: str, family: str, input_type: str, autocomplete: str, max_length: int, value: str
) -> Field:
    hint = f"{family}-hint.{name}"
    is_implausible = name == "name" and value != "" and not is_name(value)
    return Field(
        name=name,
        label=page.translate.word(family, name),
        hint=page.translate(hint) if hint in page.translate else "",
        control=_CHOICE if input_type == _CHOICE else "text",
        input_type=input_type,
        is_required=True,
        max_length=max_length,
        choices=_documents(page) if input_type == _CHOICE else (),
        # a page must never contain a password
        value="" if input_type == "password" else value,
        autocomplete=autocomplete,
        doubt=page.translate("doubt.no-name") if is_implausible else "",
        doubt_mark=checksum_of(name, "no-name", value) if is_implausible else "",
    )


def _documents(page: Page) -> tuple[Choice, ...]:
    return tuple(Choice(kind, page.translate.word("identity-document", kind)) for kind in identity_documents.KINDS)


def _errors_of(error: Exception) -> list[Fault]:
    if isinstance(error, InvalidInput):
        return error.faults
    if isinstance(error, UsernameTaken):
        return [Fault(pointer="/username", rule="taken", value=None)]
    return [Fault(pointer="", rule="too-many-attempts", value=error.args[0])]


def _status(error: Exception) -> int:
    return 429 if isinstance(error, TooManyAttempts) else 422
