"""A company's page, with its members and its access log. `membership` is always the visitor's own."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import Response

from chassis.domain.confirmed_warnings import list_unconfirmed
from gateway.auth.sessions import ACTING_COOKIES
from gateway.http.lazy_routes import Router
from gateway.pages.account.access_log import PAGE_SIZE, client_name, merge_entries
from gateway.pages.companies.memberships import PATH, after_change
from gateway.rpc.methods import identity
from gateway.web import confirmed_warnings
from gateway.web.confirm_page import Confirmation, fields_of, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.action_warnings import ONLY_REPRESENTATIVE
from onehall.contracts.errors import InvalidInput, NotFound

router = Router(prefix=PATH + "/{membership:code}")


@router.get("")
async def show_company(page: ThisPage, membership: str) -> Response:
    company = await page.call(identity.get_company, membership)
    codes = sorted({code for each in company["members"] for code in each["items"]})
    return page.render(
        "companies/company.html",
        company=company,
        names=await page.items.names(codes) if codes else {},
        saved=page.request.query_params.get("saved"),
    )


@router.post("")
async def change_members(page: ThisPage, membership: str) -> Response:
    """Remove the member `remove`, or save whether a new representative keeps the members. Ask before any removal."""
    posted = await page.form()
    member, review = text_in(posted, "remove"), text_in(posted, "_review")
    if review == "keep" or (review and is_confirmed(posted)):
        await page.call(identity.review_members, membership, review == "keep")
        return after_change(page, f"/{membership}")
    if is_confirmed(posted):
        return await _end_membership(page, membership, member, posted)
    return await _ask_before_removing(page, membership, posted)


async def _end_membership(page: Page, membership: str, member: str, posted: FormData) -> Response:
    try:
        await page.call(identity.end_membership, member, confirmed_warnings.confirmed_in(posted))
    except InvalidInput as error:
        if not list_unconfirmed(error):
            raise
        return await _ask_before_removing(page, membership, posted)
    response = after_change(page, "" if member == membership else f"/{membership}")
    if page.acting and page.acting.mandate == member:
        page.cookies.delete(response, ACTING_COOKIES[page.channel.name])
    return response


async def _ask_before_removing(page: Page, membership: str, posted: FormData) -> Response:
    t = page.translate
    member, review = text_in(posted, "remove"), text_in(posted, "_review")
    is_own = member == membership
    company = await page.call(identity.get_company, membership)
    names = {each["id"]: each["name"] for each in company["members"]}
    if not review and member not in names:
        raise NotFound("company")
    if review:
        title = action = t("companies.remove-all")
    elif is_own:
        title = action = t("companies.leave")
    else:
        title, action = t("companies.remove-title", name=names[member]), t("companies.remove")
    here = page.request.url.path
    ends = [t("companies.remove-ends"), t("companies.remove-stays")]
    warnings = []
    if is_own and company["own"]["role"] == "representative":
        warnings.append(ONLY_REPRESENTATIVE)
        ends.insert(0, t("companies.only-representative", name=company["name"]))
    question = Confirmation(
        title=title,
        about=company["name"],
        ends=ends,
        button=action,
        keep=t("sure.go-back"),
        page=here,
        action_url=here,
        fields=fields_of(posted),
        confirming_fields=confirmed_warnings.make_fields(warnings),
    )
    return render_confirmation(page, question)


@router.get("/access-log")
async def show_company_access_log(
    page: ThisPage, membership: str, cursor: Annotated[str | None, Query(max_length=200)] = None
) -> Response:
    found = await page.call(identity.list_company_access_log, membership, cursor, PAGE_SIZE)
    entries = merge_entries(found["items"])
    for entry in entries:
        entry["client"] = client_name(page.translate, entry["client_id"], entry["client"])
    return page.render("companies/access_log.html", entries=entries, cursor=found["next"])
