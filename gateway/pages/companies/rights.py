"""The form in which a company gives rights: to somebody whom it invites, or to the `member` that the URL names.
`membership` is the visitor's own."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.companies import HANDLER, MAX_ITEMS, CompanyView, Member
from gateway.http.lazy_routes import Router
from gateway.pages.companies.memberships import PATH, after_change, errors_of
from gateway.rpc.catalogue_cache import ItemSearch
from gateway.rpc.methods import identity
from gateway.web.item_choices import item_choices
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted

router = Router(prefix=PATH + "/{membership:code}/invite")

RESTRICTED: Final = "restricted"
"""The form's choice for a handler of named services."""


@router.get("")
async def show_invitation(page: ThisPage, membership: str) -> Response:
    company = await page.call(identity.get_company, membership)
    filled = {"person": "", "role": HANDLER, "find": ""}
    items: list[str] = []
    if member := _find_member(page, company):
        items = member["items"]
        filled["role"] = RESTRICTED if items else member["role"]
    return await _form(page, company, filled, items, {})


@router.post("")
async def invite(page: ThisPage, membership: str) -> Response:
    posted = await page.form()
    filled = {name: text_in(posted, name) for name in ("person", "role", "find")}
    items = [str(code) for code in posted.getlist("items")]
    errors = {}
    if "_search" not in posted:
        errors = _check_items(page, filled["role"], items)
        if not errors:
            try:
                return await _save(page, membership, filled, items)
            except InvalidInput as invalid:
                errors = errors_of(page, invalid)
    return await _form(page, await page.call(identity.get_company, membership), filled, items, errors)


def _check_items(page: Page, role: str, items: Sequence[str]) -> dict[str, str]:
    if role == RESTRICTED and not 0 < len(items) <= MAX_ITEMS:
        # without items, the handler would get all of them
        return {"items": page.translate("companies.choose-items", most=MAX_ITEMS)}
    if role != RESTRICTED and items:
        return {"items": page.translate("companies.items-need-role")}
    return {}


async def _save(page: Page, membership: str, filled: dict[str, str], items: list[str]) -> Response:
    role = HANDLER if items else filled["role"]
    if member := page.request.query_params.get("member"):
        saved = await page.call(identity.change_member_rights, member, role, items)
    else:
        saved = await page.call(identity.invite_member, membership, filled["person"], role, items)
    return after_change(page, f"/{membership}?saved={saved}")


def _find_member(page: Page, company: CompanyView) -> Member | None:
    member_id = page.request.query_params.get("member")
    if not member_id:
        return None
    for member in company["members"]:
        if member["id"] == member_id:
            return member
    raise NotFound("company")


async def _form(
    page: Page, company: CompanyView, filled: dict[str, str], items: Sequence[str], errors: dict[str, str]
) -> Response:
    if company["own"]["role"] == HANDLER:
        raise NotPermitted("invite_member")
    if not company["can_invite"]:
        # the representative has left, which the company's page explains
        return RedirectResponse(page.request.url.path.removesuffix("/invite"), 303)
    choices = await item_choices(page, ItemSearch(q=filled["find"], online=True, audience="organisation"), "")
    # ticks from an earlier search stay
    others = [code for code in items if code not in choices.labels]
    names = await page.items.names(others) if others else {}
    return page.render(
        "companies/invite.html",
        422 if errors else 200,
        company=company,
        member=_find_member(page, company),
        filled=filled,
        chosen=items,
        labels={code: page.translate.pick(name) for code, name in names.items()} | choices.labels,
        has_search=choices.has_more or bool(choices.q),
        faults=errors,
    )
