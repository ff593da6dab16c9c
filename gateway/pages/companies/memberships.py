"""The visitor's companies: the list, adding one by the company register, and beginning to act for one."""

from __future__ import annotations

from typing import Final

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import ACTING_COOKIES, CHOSE_COMPANY
from gateway.http.lazy_routes import Router
from gateway.pages.cases import company_todos
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.redirects import local_path
from onehall.contracts.errors import InvalidInput, NotFound, StepUpRequired

PATH: Final = "/account/companies"
router = Router(prefix=PATH)


def errors_of(page: Page, invalid: InvalidInput) -> dict[str, str]:
    """Return the message for each field that `identity` has refused."""
    errors = {}
    for fault in invalid.faults:
        field = fault["pointer"].strip("/")
        key = f"company-fault.{field}-{fault['rule']}"
        errors[field] = page.translate(key) if key in page.translate else describe_error(fault, page.translate)
    return errors


def after_change(page: Page, path: str = "") -> Response:
    """Redirect to a page below `PATH`. The cached session lists the visitor's companies, so it is dropped."""
    page.state.web_sessions.forget(page.signed_in.secret)
    return RedirectResponse(f"{page.channel.base}{PATH}{path}", 303)


@router.get("")
async def show_companies(page: ThisPage) -> Response:
    return await _show(page)


async def _show(page: Page, errors: dict[str, str] | None = None, code: str = "") -> Response:
    found = await page.call(identity.list_companies)
    # a refused claim has used the page's other call
    counts = {} if errors else await company_todos.count_by_company(page, found["memberships"])
    waiting = counts or {}
    ordered = sorted(found["memberships"], key=lambda each: (not each["is_invitation"], each["company"] not in waiting))
    params = page.request.query_params
    q = params.get("q", "").strip()
    return page.render(
        "companies/list.html",
        422 if errors else 200,
        found=found,
        is_waiting_unknown=counts is None,
        shown=[each for each in ordered if q.upper() in f"{each['name']} {each['credit_code']}".upper()],
        q=q,
        waiting=waiting,
        target=local_path(params["next"]) if params.get("next") else "",
        flash=params["told"] if params.get("told") in ("over", "changed") else "",
        faults=errors or {},
        code=code,
    )


@router.post("")
async def claim_company(page: ThisPage) -> Response:
    code = text_in(await page.form(), "credit_code")
    try:
        claimed = await page.state.upstreams.with_register(
            lambda round_trip: page.call(identity.claim_company, code, round_trip)
        )
    except InvalidInput as invalid:
        return await _show(page, errors_of(page, invalid), code)
    except StepUpRequired:
        return await _show(page, {"credit_code": page.translate("companies.level")}, code)
    return after_change(page, f"/{claimed['membership']}")


@router.post("/stop")
async def stop_acting_for_company(page: ThisPage) -> Response:
    response = RedirectResponse(local_path(page.request.query_params.get("next") or f"{page.channel.base}/"), 303)
    page.cookies.delete(response, ACTING_COOKIES[page.channel.name])
    return response


@router.post("/{membership:code}/accept")
async def accept_invitation(page: ThisPage, membership: str) -> Response:
    await page.call(identity.accept_membership, membership)
    return after_change(page)


@router.post("/{membership:code}/act")
async def act_for_company(page: ThisPage, membership: str) -> Response:
    """Begin to act for a company, and go to the page `next`, or else to the home page with what waits for it."""
    visitor, base = page.signed_in, page.channel.base
    memberships = (await page.call(identity.list_companies))["memberships"]
    if any(each["id"] == membership and each["needs_review"] for each in memberships):
        return RedirectResponse(f"{base}{PATH}/{membership}", 303)
    try:
        await page.state.web_sessions.acting(visitor.secret, membership)
    except NotFound:
        return after_change(page, "?told=over")
    response = RedirectResponse(local_path(page.request.query_params.get("next") or f"{base}/"), 303)
    page.cookies.set(response, ACTING_COOKIES[page.channel.name], membership)
    if not base:
        page.cookies.set(response, CHOSE_COMPANY, "1")
    return response
