"""The page behind the link that `onehall init` prints. It creates the first operator, and signs them in."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.pages.auth.password_reset import require_repeated
from gateway.pages.auth.sign_in import sign_in_with_password
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, NotFound, UsernameTaken

router = Router(prefix="/first-operator")

MAX_CODE: Final = 100
MAX_FIELD: Final = 300


@router.get("/{code}")
async def show_form(page: ThisPage, code: str) -> Response:
    try:
        await page.rpc.call(identity.get_first_operator_link, code[:MAX_CODE])
    except NotFound:
        return _link_over(page)
    return _form(page, {"name": "", "username": ""}, {})


@router.post("/{code}")
async def create_operator(page: ThisPage, code: str) -> Response:
    posted = await page.form()
    entered = {name: text_in(posted, name)[:MAX_FIELD] for name in ("name", "username")}
    password = str(posted.get("password", ""))
    try:
        require_repeated(password, str(posted.get("again", "")))
        account = (entered["name"], entered["username"], password, page.translate.language)
        await page.rpc.call(identity.create_first_operator, code[:MAX_CODE], *account)
    except NotFound:
        return _link_over(page)
    except UsernameTaken:
        return _form(page, entered, {"username": page.translate("problem.username-taken.detail")}, 409)
    except InvalidInput as invalid:
        errors: dict[str, str] = {}
        for each in invalid.faults:
            errors.setdefault(each["pointer"].strip("/"), describe_error(each, page.translate))
        return _form(page, entered, errors, 422)
    # this leads to the second factor where operators need one
    return await sign_in_with_password(page, entered["username"], password, None, None)


def _form(page: Page, entered: Mapping[str, str], errors: Mapping[str, str], status: int = 200) -> Response:
    return page.render("city/first_operator.html", status, entered=entered, faults=errors)


def _link_over(page: Page) -> Response:
    return page.render("city/first_operator_over.html", 404)
