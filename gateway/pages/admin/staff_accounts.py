"""The pages on which operators manage staff accounts. They do the same as `onehall user`, and need a recent sign-in
(docs/operate/run/staff-accounts.md).

URLs contain the subject of an account and not its user name, since URLs are logged.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Annotated, Any, Concatenate
from uuid import UUID

from fastapi import APIRouter, Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from contracts.actors import STAFF_ROLES
from contracts.errors import Fault, InvalidInput, NotFound, TooManyAttempts, UsernameTaken
from gateway.pages.account.security import Owner
from gateway.pages.feedback.message_form import departments_of
from gateway.problems import describe_error
from gateway.rpc.calls import P
from gateway.rpc_methods import identity
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.page import Page, ThisPage, text_in

router = APIRouter(prefix="/operator")

STAFF = "/operator/staff"
MAX_FIELD = 300
PLAIN = {
    "disable": identity.disable_account,
    "enable": identity.enable_account,
    "reset-factors": identity.reset_factors,
}
"""Changes of a staff account for which an operator only has to name the account. Each has the method that
makes the change."""
SESSIONS_END = {
    "disable": ("sure.disable", "operator.disable-about", "operator.disable-button"),
    "reset-factors": ("sure.reset-factors", "operator.factors-about", "operator.factors-button"),
}
"""Changes that sign the account's owner out everywhere. A page asks for a confirmation first, and each change has the
keys of that page's texts."""


@router.get("")
@router.get("/")
async def to_staff() -> Response:
    return RedirectResponse(STAFF, 303)


@router.get("/staff")
async def show_staff(
    page: ThisPage,
    role: Annotated[str, Query(max_length=20)] = "",
    department: Annotated[str, Query(max_length=64)] = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
) -> Response:
    return await _list_page(page, role, department, cursor)


async def _list_page(
    page: Page, role: str = "", department: str = "", cursor: str | None = None, error: str = ""
) -> Response:
    chosen = role if role in STAFF_ROLES else None
    at = department.replace("\x00", "").strip() or None
    staff = await Owner(page, STAFF).call(identity.list_staff, chosen, at, cursor)
    context: dict[str, Any] = {
        "role": chosen,
        "department": at,
        "roles": STAFF_ROLES,
        "departments": await _departments(page),
    }
    return page.render("admin/staff_accounts.html", 404 if error else 200, staff=staff, fault=error, **context)


@router.post("/staff/find")
async def find_member(page: ThisPage) -> Response:
    """Find a member of staff by their user name, and redirect to their page. The user name is posted, since the URL of
    a page is logged."""
    try:
        username = text_in(await page.form(), "username")[:MAX_FIELD]
        subject = await Owner(page, STAFF).call(identity.find_staff_member, username)
    except NotFound:
        return await _list_page(page, error=page.translate("operator.unknown"))
    return RedirectResponse(f"{STAFF}/{subject}", 303)


@router.get("/staff/new")
async def show_new(page: ThisPage) -> Response:
    await Owner(page, f"{STAFF}/new").call(identity.get_operator)
    return await _new_page(page, {}, {})


@router.post("/staff/new")
async def add_member(page: ThisPage) -> Response:
    posted = await page.form()
    entered: dict[str, Any] = {
        name: _field(posted, name) for name in ("username", "name", "email", "department", "hall")
    }
    entered["roles"] = _roles(posted)
    try:
        code = await Owner(page, f"{STAFF}/new").call(identity.add_staff_member, entered)
    except InvalidInput as invalid:
        return await _new_page(page, entered, _errors_by_field(page, invalid), 422)
    except UsernameTaken:
        return await _new_page(page, entered, {"username": page.translate("problem.username-taken.detail")}, 409)
    except TooManyAttempts as error:
        return await _new_page(page, entered, {"username": page.translate("second.wait", seconds=error.args[0])}, 429)
    link = f"{page.request.app.state.settings.base_url}/recover/link/{code}"
    return page.render("admin/staff_added.html", username=entered["username"], link=link)


async def _new_page(page: Page, entered: dict[str, Any], errors: dict[str, str], status: int = 200) -> Response:
    empty = {"username": "", "name": "", "email": "", "department": "", "hall": "", "roles": []}
    choices: dict[str, Any] = {"all_roles": STAFF_ROLES, "departments": await _departments(page)}
    return page.render("admin/staff_new.html", status, entered=empty | entered, faults=errors, **choices)


@router.get("/staff/{subject:uuid}")
async def show_member(page: ThisPage, subject: UUID) -> Response:
    return await _member_page(page, subject)


@router.post("/staff/{subject:uuid}/grant")
async def grant(page: ThisPage, subject: UUID) -> Response:
    posted = await page.form()
    where = [_field(posted, name) or None for name in ("department", "hall")]
    return await _change(page, subject, "grant", identity.grant_role, _roles(posted), *where)


@router.post("/staff/{subject:uuid}/revoke")
async def revoke(page: ThisPage, subject: UUID) -> Response:
    return await _change(page, subject, "revoke", identity.revoke_role, _roles(await page.form()))


@router.get("/staff/{subject:uuid}/{change}")
async def ask_before_changing(page: ThisPage, subject: UUID, change: str) -> Response:
    """Show a confirmation page before a change that ends all sessions of a member of staff. For any other change,
    redirect to their page."""
    here = f"{STAFF}/{subject}"
    if change not in SESSIONS_END:
        return RedirectResponse(here, 303)
    member = await Owner(page, here).call(identity.get_staff_member, str(subject))
    title, ends, button = SESSIONS_END[change]
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate(title, name=member["name"]),
            ends=[page.translate(ends)],
            button=page.translate(button),
            keep=page.translate("sure.go-back"),
            page=here,
            action_url=f"{here}/{change}",
        ),
    )


@router.post("/staff/{subject:uuid}/{change}")
async def change_plainly(page: ThisPage, subject: UUID, change: str) -> Response:
    if change not in PLAIN:
        raise NotFound("page", "")
    return await _change(page, subject, change, PLAIN[change])


async def _change(
    page: Page,
    subject: UUID,
    form: str,
    method: Callable[Concatenate[Any, str, str, P], object],
    /,
    *args: P.args,
    **kwargs: P.kwargs,
) -> Response:
    here = f"{STAFF}/{subject}"
    try:
        await Owner(page, here).call(method, str(subject), *args, **kwargs)
    except InvalidInput as invalid:
        return await _member_page(page, subject, _errors_by_field(page, invalid, form), 422)
    except TooManyAttempts as error:
        return await _member_page(page, subject, {"": page.translate("second.wait", seconds=error.args[0])}, 429)
    return RedirectResponse(f"{here}?done=1", 303)


async def _member_page(page: Page, subject: UUID, errors: dict[str, str] | None = None, status: int = 200) -> Response:
    member = await Owner(page, f"{STAFF}/{subject}").call(identity.get_staff_member, str(subject))
    done = "done" in page.request.query_params and not errors
    context: dict[str, Any] = {"done": done, "faults": errors or {}, "all_roles": STAFF_ROLES}
    departments = await _departments(page)
    return page.render("admin/staff_member.html", status, member=member, departments=departments, **context)


def _errors_by_field(page: Page, invalid: InvalidInput, form: str = "") -> dict[str, str]:
    """Return the error messages of a form, by the ids of its fields. The page has several forms, so each id begins with
    the name of its form."""
    prefix = f"{form}-" if form else ""
    errors: dict[str, str] = {}
    for field_error in invalid.faults:
        errors.setdefault(
            prefix + field_error["pointer"].strip("/"),
            describe_error(_with_role_names(field_error, page), page.translate),
        )
    return errors


async def _departments(page: Page) -> dict[str, str]:
    """Return the names of all departments that offer an item, by their codes. In a form, they are suggestions, and
    operators can also type another one."""
    return dict(sorted(await departments_of(page)))


def _roles(posted: FormData) -> list[str]:
    return [str(role)[:MAX_FIELD] for role in posted.getlist("roles")][: len(STAFF_ROLES)]


def _field(posted: FormData, name: str) -> str:
    return text_in(posted, name)[:MAX_FIELD]


def _with_role_names(field_error: Fault, page: Page) -> Fault:
    """Return an error with the names of roles in place of their codes."""
    if field_error["rule"] != "needsRole" or not isinstance(field_error["value"], list):
        return field_error
    return Fault(
        pointer=field_error["pointer"],
        rule=field_error["rule"],
        value=[page.translate.word("actor", role) for role in field_error["value"]],
    )
