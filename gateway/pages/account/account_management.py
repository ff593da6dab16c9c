"""Managing one's own account: its level of assurance, the export of one's personal data, and closing the account."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from types import MappingProxyType
from typing import Annotated, Any, get_args
from urllib.parse import quote

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.my_cases import HeldCertificate
from gateway.auth.channels import channel_for_path
from gateway.auth.sessions import SESSION
from gateway.http.lazy_routes import Router
from gateway.pages.account import file_links, personal_data_export
from gateway.pages.auth.sign_out_cleanup import delete_session_cookies
from gateway.pages.auth.signed_out import show_end
from gateway.pages.cases import company_todos, todo_links
from gateway.rpc.methods import cases, identity
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import FreshSignInNeeded, Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.redirects import MAX_URL_LENGTH, local_path
from onehall.contracts.errors import (
    InvalidInput,
    ServiceUnavailable,
    SessionEnded,
    SignInRefused,
    SignInTooOld,
    TooManyAttempts,
)
from onehall.contracts.identity_documents import PASSPORT

router = Router(prefix="/account")

ASSURANCE = "/account/assurance"
_STATUS = {"no-match": 422, "unavailable": 503, "limited": 503}
_MAX_PASSWORD = 1_000
_MAX_INPUT_LENGTH = 300
_CHECKED = 2
"""The level of identity assurance from which on a person's identity has been checked."""

Level = Annotated[int | None, Query(ge=1, le=3)]
Next = Annotated[str | None, Query(max_length=MAX_URL_LENGTH + 100)]


@router.get("/assurance")
async def show_assurance(page: ThisPage, level: Level = None, next: Next = None, new: bool = False) -> Response:  # noqa: A002
    return await _assurance(page, level, next, is_new=new)


@router.post("/assurance/registry")
async def check_registry(page: ThisPage, level: Level = None, next: Next = None, new: bool = False) -> Response:  # noqa: A002
    refused = partial(_assurance, page, level, next, is_new=new)
    posted = await page.form()
    entered = {name: text_in(posted, name)[:_MAX_INPUT_LENGTH] for name in ("id_number", "name") if name in posted}
    number, name = entered.get("id_number") or None, entered.get("name")
    try:
        checked = await page.state.upstreams.with_register(
            lambda registry_check: page.call_as_oneself(identity.check_registry, number, registry_check, name)
        )
    except InvalidInput as error:
        errors = {
            field_error["pointer"].removeprefix("/"): describe_error(field_error, page.translate)
            for field_error in reversed(error.faults)
        }
        return await refused(422, errors, entered)
    except TooManyAttempts:
        return await refused(429, {"id_number": page.translate("registry.too-many")}, entered)
    except ServiceUnavailable:
        checked = {"outcome": "unavailable"}
    if checked["outcome"] == "match":
        return RedirectResponse(_continue_url(next), 303)
    field_error = page.translate.word("registry", checked["outcome"])
    return await refused(_STATUS.get(checked["outcome"], 422), {"id_number": field_error}, entered)


def _continue_url(next_url: str | None) -> str:
    """Return the URL to which the person continues after their identity was checked. If an OAuth client had asked for a
    higher level, this is the client's request.

    Otherwise it is a page of ours, which is opened through a sign-in. The sign-in asks for nothing, but gives the
    session the new level.
    """
    target = local_path(next_url)
    if target.startswith("/oauth/authorize?"):
        return target
    return f"{channel_for_path(target).start}?next={quote(target if target != '/' else ASSURANCE, safe='')}"


async def _assurance(
    page: Page,
    level: int | None,
    next_url: str | None,
    status: int = 200,
    errors: Mapping[str, str] = MappingProxyType({}),
    entered: Mapping[str, str] = MappingProxyType({}),
    *,
    is_new: bool = False,
) -> Response:
    """Respond with the page about the person's level of identity assurance. `entered` is what they have typed on it,
    and `errors` what is wrong with that, by the names of the fields. `is_new` says that it is the last step of a
    registration, which the person can also do later."""
    known = await page.call_as_oneself(identity.get_assurance)
    target = local_path(next_url)
    if is_new and (known["level"] >= _CHECKED or not known["registry"]):
        # there is nothing to do on this page
        return RedirectResponse(_continue_url(next_url), 303)
    query = f"?next={quote(target, safe='')}" if target != "/" else ""
    # a service demands a verified identity, so a second factor would not help
    must_verify = "verify" in page.request.query_params
    action = f"{ASSURANCE}/registry{query}{f'&level={level}' if query and level else ''}{'&new=1' if is_new else ''}"
    if must_verify and query:
        action += "&verify=1"
    return page.render(
        "account/assurance.html",
        status=status,
        known=known,
        has_passport=not known["id_number"] and PASSPORT in [each["kind"] for each in known.get("documents", ())],
        required_level=level,
        onward=_continue_url(next_url) if level is not None and level <= known["level"] else None,
        later=target if target != "/" and (level is None or is_new) else None,
        is_new=is_new,
        action=action,
        must_verify=must_verify,
        sign_in_again=f"{channel_for_path(target).start}?next={quote(target, safe='')}&fresh=true",
        faults=errors,
        entered=entered,
    )


@router.get("/data")
async def show_data(page: ThisPage) -> Response:
    _ = page.signed_in
    return page.render("account/personal_data_export.html", parts=get_args(file_links.Part))


@router.get("/data/files")
async def show_own_files(
    page: ThisPage, part: file_links.Part = "cases", cursor: Annotated[str | None, Query(max_length=200)] = None
) -> Response:
    found = await personal_data_export.load_part(page.rpc.by(page.signed_in.actor), part, cursor)
    listed: dict[str, Any] = found or {"items": [], "next": None}
    return page.render(
        "account/own_files.html",
        headers={"Cache-Control": "no-store"},
        part=part,
        groups=file_links.group_files(part, listed["items"], page.translate),
        next_cursor=listed["next"],
        is_withheld=found is None,
        is_acting=page.acting is not None,
    )


@router.get("/data.json", dependencies=[MayBeSaved])
async def download_data(page: ThisPage) -> Response:
    data = await personal_data_export.gather(page.rpc.by(page.signed_in.actor))
    base_url = page.state.settings.base_url
    links = {
        "cases": f"{base_url}/api/v1/cases",
        "messages": f"{base_url}/api/v1/inbox",
        "access_log": f"{base_url}/account/access-log",
    }
    files = file_links.list_urls(data, page.translate, base_url)
    body = json.dumps(data | {"files": files, "elsewhere": links}, ensure_ascii=False, indent=2)
    name = "my-data" if page.translate.own_site_name else "onehall"
    headers = {"Content-Disposition": f'attachment; filename="{name}.json"', "Cache-Control": "no-store"}
    return Response(body, media_type="application/json", headers=headers)


@router.get("/close")
async def show_closing(page: ThisPage) -> Response:
    return await _closing(page)


async def _closing(page: Page, error: str = "") -> Response:
    """Respond with the page for closing an account. It lists all applications and messages that are not finished, and
    says what happens to them, because nobody can continue them after the account was closed."""
    memberships = page.signed_in.memberships
    try:
        own = await company_todos.call_with(
            memberships, lambda **more: page.call_as_oneself(cases.list_by_state, with_certificates=True, **more)
        )
    except ServiceUnavailable:
        # people can close their account even if a service is down
        return await _closing_page(page, error, None, None, company_todos.CompanyTodos())
    waiting = todo_links.with_urls(own["waiting"], "")
    numbers = {each.get("number") for each in waiting}
    under_way = [
        todo_links.TodoRow(
            kind="under-way",
            item=each["item"],
            item_name=each["item_name"],
            named=None,
            on=None,
            address=f"/cases/{each['number']}",
        )
        for each in own["under_way"]["items"]
        if each["number"] not in numbers
    ]
    of_companies = company_todos.describe(memberships, own.get("companies"), "")
    return await _closing_page(page, error, waiting + under_way, own.get("certificates", []), of_companies)


async def _closing_page(
    page: Page,
    error: str,
    open_items: list[todo_links.TodoRow] | None,
    certificates: Sequence[HeldCertificate] | None,
    of_companies: company_todos.CompanyTodos,
) -> Response:
    return page.render(
        "account/close_account.html",
        status=422 if error else 200,
        fault=error,
        open_items=open_items,
        certificates=certificates,
        of_companies=of_companies,
        is_staff=bool(page.signed_in.actor.roles),
        has_password=await _has_password(page),
    )


async def _has_password(page: Page) -> bool | None:
    """Return whether the account has a password. Return None if that is unknown, because the browser's session at
    `identity` has ended."""
    with suppress(SessionEnded):
        security = await page.call_as_oneself(identity.get_security, page.cookies.read(page.request, SESSION) or "")
        return bool(security.get("has_password", True))
    return None


@router.post("/close")
async def close_account(page: ThisPage) -> Response:
    posted = await page.form()
    if text_in(posted, "sure") != "yes":
        return await _closing(page, page.translate("close.not-sure"))
    password = str(posted.get("password", ""))[:_MAX_PASSWORD]
    # who signs in with an external login may have no password, and has just signed in instead
    session = page.cookies.read(page.request, SESSION) or ""
    try:
        await page.call_as_oneself(identity.close_account, password, *(() if password else (session,)))
    except SignInRefused:
        return await _closing(page, page.translate("close.wrong-password"))
    except SignInTooOld, SessionEnded:
        raise FreshSignInNeeded("/account/close") from None
    await page.state.web_sessions.end(page.signed_in.secret)
    response = RedirectResponse("/account-closed", 303)
    delete_session_cookies(page, response)
    return response


closed = Router()


@closed.get("/account-closed")
async def show_closed(page: ThisPage, there: str = "") -> Response:
    return show_end(page, "account/account_closed.html", there)
