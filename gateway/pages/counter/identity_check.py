"""In-person identity check: at the counter, a clerk confirms that they have seen a person's card. The account then has
the third level of assurance."""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TooManyAttempts

router = Router(prefix="/hall/assurance")

ROLE = "clerk"
_WRONG_NUMBER = ("format", "id_number")
_WRONG_NAME = ("no-name", "name")
_ERRORS = {
    ("/id_number", "unique"): ("taken", "id_number"),
    ("/username", "phoneCode"): ("no-code", "username"),
    ("/former", "format"): ("format", "former"),
    ("/name", "same"): ("other-name", "name"),
}
"""For each error that `identity` may find: which text says so, and at which field."""

MAX_USERNAME, MAX_NUMBER, MAX_NAME = 254, 40, 100


@router.get("")
async def show_form(page: ThisPage) -> Response:
    _require_clerk(page)
    return _page(page)


@router.post("")
async def raise_assurance(page: ThisPage) -> Response:
    _require_clerk(page)
    posted = await page.form()
    username, number = text_in(posted, "username")[:MAX_USERNAME], text_in(posted, "id_number")[:MAX_NUMBER]
    previous_number, name = text_in(posted, "former")[:MAX_NUMBER] or None, text_in(posted, "name")[:MAX_NAME] or None
    try:
        raised = await page.call(identity.raise_assurance, username, number, previous_number, name, rename=True)
    except NotFound:
        return _page(page, 404, "unknown", "username")
    except InvalidInput as error:
        fault = error.faults[0]
        general = _WRONG_NAME if fault["pointer"] == "/name" else _WRONG_NUMBER
        return _page(page, 422, *_ERRORS.get((fault["pointer"], fault["rule"]), general))
    except TooManyAttempts:
        return _page(page, 429, "limited", "id_number")
    return _page(page, raised=raised)


def _page(
    page: Page, status: int = 200, error: str = "", field: str = "", raised: dict[str, object] | None = None
) -> Response:
    # ID numbers are not shown again: the next person at the counter also sees the screen
    return page.render("counter/identity_check.html", status=status, fault=error, at=field, raised=raised)


def _require_clerk(page: Page) -> None:
    if not page.signed_in.actor.has_role(ROLE):
        raise NotPermitted("hall")
