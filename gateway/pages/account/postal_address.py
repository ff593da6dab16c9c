"""The postal address of an account. Its owner, a clerk at the counter or a company's manager enters it."""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.forms.plausibility import SEEN_WARNINGS, checksum_of
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.countries import MAINLAND, PLACES
from onehall.contracts.doubts.words import is_address
from onehall.contracts.errors import InvalidInput, NotPermitted

router = Router(prefix="/postal-address")

PARTS = ("addressee", "country", "region", "street", "postal_code")
MAX_LENGTHS = {"addressee": 50, "street": 100, "region": 50, "postal_code": 12}
"""The maximum length that `identity` accepts for each part of a postal address."""


@router.get("")
async def show_address(page: ThisPage) -> Response:
    if membership := _membership(page):
        address = await page.call(identity.get_company_postal_address, membership)
    else:
        address = await page.call(identity.get_postal_address)
    return _page(page, address or {}, is_known=address is not None)


@router.post("")
async def set_address(page: ThisPage) -> Response:
    posted = await page.form()
    entered = {part: text_in(posted, part) for part in PARTS}
    warnings = _warnings(page, entered)
    if not {checksum for _, checksum in warnings.values()} <= {*posted.getlist(SEEN_WARNINGS)}:
        return _page(
            page,
            entered,
            {part: f"{why} {page.translate('doubt.confirm')}" for part, (why, _) in warnings.items()},
            warnings=warnings,
        )
    try:
        if membership := _membership(page):
            await page.call(identity.set_company_postal_address, membership, entered)
        else:
            await page.call(identity.set_postal_address, entered)
    except InvalidInput as invalid:
        errors: dict[str, str] = {}
        for field_error in invalid.faults:
            errors.setdefault(field_error["pointer"].strip("/"), describe_error(field_error, page.translate))
        return _page(page, entered, errors)
    except NotPermitted as refusal:
        if _membership(page) or "manage_company" not in refusal.args:
            raise
        return _page(page, entered, {"addressee": page.translate("postal.managers-only")})
    return RedirectResponse(f"{_here(page)}?done=saved", 303)


@router.post("/remove")
async def remove_address(page: ThisPage) -> Response:
    if membership := _membership(page):
        await page.call(identity.set_company_postal_address, membership, None)
    else:
        await page.call(identity.remove_postal_address)
    return RedirectResponse(f"{_here(page)}?done=removed", 303)


@router.get("/remove")
async def return_to_address(page: ThisPage) -> Response:
    """Redirect to the form. This URL is only meant for POST requests. Browsers also open it with GET if somebody
    reloads the response to a POST."""
    return RedirectResponse(_here(page), 303)


def _here(page: Page) -> str:
    return page.request.url.path.removesuffix("/remove")


def _membership(page: Page) -> str | None:
    return page.request.path_params.get("membership")


def _warnings(page: Page, entered: dict[str, str]) -> dict[str, tuple[str, str]]:
    """Return plausibility warnings about the parts of a postal address that look wrong, as
    `gateway.pages.forms.plausibility` does for forms."""
    # the addressee may also be a firm, so it need not be a person's name
    return {
        part: (page.translate(f"doubt.{rule}"), checksum_of(part, rule, entered[part]))
        for part, rule in (("addressee", "no-name"), ("street", "no-address"))
        if entered[part] and not is_address(entered[part])
    }


def _page(
    page: Page,
    address: dict[str, Any],
    errors: dict[str, str] | None = None,
    *,
    is_known: bool = False,
    warnings: Mapping[str, tuple[str, str]] = MappingProxyType({}),
) -> Response:
    done = page.request.query_params.get("done", "")
    return page.render(
        "account/postal_address.html",
        422 if errors else 200,
        headers={"Cache-Control": "no-store"},
        is_company=bool(_membership(page)),
        here=_here(page),
        address=dict.fromkeys(PARTS, "") | {"country": MAINLAND} | address,
        countries=page.translate.countries(PLACES, first=MAINLAND),
        longest=MAX_LENGTHS,
        is_known=is_known,
        faults=errors or {},
        shown_warnings=[checksum for _, checksum in warnings.values()],
        done=done if done in ("saved", "removed") and not errors else "",
    )
