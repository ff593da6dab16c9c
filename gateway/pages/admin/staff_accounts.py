"""The pages on which operators manage staff accounts. They do the same as `onehall user`, and need a recent sign-in
(docs/operate/run/staff-accounts.md).

URLs contain the subject of an account and not its user name, since URLs are logged.
"""

from __future__ import annotations

from contextlib import suppress
from typing import Annotated, Any
from uuid import UUID

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.staff_changes import NO_HALL, PostChange
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.pages.admin.staff_invitations import invited_page
from gateway.pages.admin.staff_workplaces import Choices, choices, office_hint, unknown
from gateway.pages.admin.stranded_work import describe_stranded_work
from gateway.rpc.methods import identity
from gateway.web.confirm_page import Confirmation, fields_of, is_cancelled, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.secret_forms import read_form_key, render_already_shown
from onehall.contracts import typed
from onehall.contracts.actors import STAFF_ROLES
from onehall.contracts.errors import Fault, IdempotencyKeyReused, InvalidInput, NotFound, TooManyAttempts, UsernameTaken

router = Router(prefix="/operator")

STAFF = "/operator/staff"
MAX_FIELD = 300
NEW_FIELDS = ("username", "name", "email", "phone", "department", "hall", "region")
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
STRANDING = {
    "grant": ("stranded.ask-grant", "operator.grant-button"),
    "revoke": ("stranded.ask-revoke", "operator.revoke-button"),
}
"""The keys of the question and its button, for changes that ask only if they strand work."""
NOTHING_ENTERED = PostChange(action="grant", roles=[], department=None, hall=None, region=None)
DISABLING = PostChange(action="disable", roles=[], department=None, hall=None, region=None)


@router.get("/staff")
async def show_staff(
    page: ThisPage,
    role: Annotated[str, Query(max_length=20)] = "",
    department: Annotated[str, Query(max_length=64)] = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
    invited: bool = False,
) -> Response:
    chosen = role if role in STAFF_ROLES else None
    at = department.replace("\x00", "").strip() or None
    staff = await Owner(page, STAFF).call(identity.list_staff, chosen, at, cursor, None, invited)
    return _list_page(page, staff, role=chosen, department=at, invited=invited)


def _list_page(page: Page, staff: dict[str, Any], status: int = 200, **chosen: Any) -> Response:
    departments = {each["code"]: page.translate.pick(each["name"]) for each in city.current().directory["departments"]}
    context: dict[str, Any] = {"role": None, "department": None, "invited": False, "searched": "", "fault": ""} | chosen
    return page.render(
        "admin/staff_accounts.html", status, staff=staff, roles=STAFF_ROLES, departments=departments, **context
    )


@router.post("/staff/find")
async def find_member(page: ThisPage) -> Response:
    """Redirect to the account with a user name, number or address, or else list the staff who have such a name. The
    text is posted, since the URL of a page is logged."""
    entered = _field(await page.form(), "username")
    with suppress(NotFound):
        return RedirectResponse(f"{STAFF}/{await Owner(page, STAFF).call(identity.find_staff_member, entered)}", 303)
    staff = await Owner(page, STAFF).call(identity.list_staff, None, None, None, entered.replace("\x00", ""))
    if not staff["items"]:
        return _list_page(page, staff, 404, searched=entered, fault=page.translate("operator.unknown"))
    return _list_page(page, staff, searched=entered)


@router.get("/staff/new")
async def show_new(page: ThisPage) -> Response:
    await Owner(page, f"{STAFF}/new").call(identity.get_operator)
    return _new_page(page, await choices(page), dict.fromkeys(NEW_FIELDS, "") | {"roles": []}, {})


@router.post("/staff/new")
async def add_member(page: ThisPage) -> Response:
    posted, operator = await page.form(), Owner(page, f"{STAFF}/new")
    entered: dict[str, Any] = {name: _field(posted, name) for name in NEW_FIELDS} | {"roles": _roles(posted)}
    offered = await choices(page)
    if wrong := unknown(offered, entered):
        await operator.call(identity.get_operator)
        return _new_page(page, offered, entered, dict.fromkeys(wrong, page.translate("operator.not-listed")), 422)
    try:
        details = entered | {"locale": page.translate.language}
        code = await operator.call(identity.add_staff_member, details, form_key=await read_form_key(page))
    except IdempotencyKeyReused:
        subject = await operator.call(identity.find_staff_member, typed.text(entered["username"]))
        return render_already_shown(page, f"{STAFF}/{subject}")
    except InvalidInput as invalid:
        return _new_page(page, offered, entered, _errors_by_field(page, invalid), 422)
    except UsernameTaken:
        return _new_page(page, offered, entered, {"username": page.translate("problem.username-taken.detail")}, 409)
    except TooManyAttempts as error:
        wait = page.translate("second.wait", seconds=error.args[0])
        return _new_page(page, offered, entered, {"username": wait}, 429)
    subject = await operator.call(identity.find_staff_member, typed.text(entered["username"]))
    return await invited_page(page, subject, code, "operator.added", entered)


def _new_page(
    page: Page, offered: Choices, entered: dict[str, Any], errors: dict[str, str], status: int = 200
) -> Response:
    context: dict[str, Any] = {"entered": entered, "faults": errors, "all_roles": STAFF_ROLES, "choices": offered}
    return page.render("admin/staff_new.html", status, **context)


@router.get("/staff/{subject:uuid}")
async def show_member(page: ThisPage, subject: UUID) -> Response:
    return await _member_page(page, subject)


@router.post("/staff/{subject:uuid}/grant")
async def grant(page: ThisPage, subject: UUID) -> Response:
    posted = await page.form()
    where = {name: _field(posted, name) or None for name in ("department", "hall", "region")}
    entered = PostChange(
        action="grant", roles=_roles(posted), department=where["department"], hall=where["hall"], region=where["region"]
    )
    if where["hall"] == NO_HALL:
        where["hall"] = None
    if any(where.values()) and unknown(await choices(page), where):
        member = await Owner(page, f"{STAFF}/{subject}").call(identity.get_staff_member, str(subject))
        if wrong := unknown(await choices(page, member), where):
            errors = {f"grant-{name}": page.translate("operator.not-listed") for name in wrong}
            return await _member_page(page, subject, errors, 422, entered)
    return await _change_post(page, subject, entered, posted)


@router.post("/staff/{subject:uuid}/revoke")
async def revoke(page: ThisPage, subject: UUID) -> Response:
    posted = await page.form()
    entered = PostChange(action="revoke", roles=_roles(posted), department=None, hall=None, region=None)
    return await _change_post(page, subject, entered, posted)


async def _change_post(page: Page, subject: UUID, entered: PostChange, posted: FormData) -> Response:
    """Give or remove roles. If that strands work, say so first, and ask."""
    if is_cancelled(posted):
        return await _member_page(page, subject, entered=entered)
    here, account = f"{STAFF}/{subject}", str(subject)
    operator = Owner(page, here)
    try:
        if not is_confirmed(posted):
            preview = await operator.call(identity.get_post_preview, account, entered)
            if stranded := await describe_stranded_work(page, preview):
                title, button = STRANDING[entered["action"]]
                question = Confirmation(
                    title=page.translate(title, name=preview["name"]),
                    ends=stranded,
                    button=page.translate(button),
                    keep=page.translate("sure.go-back"),
                    action_url=f"{here}/{entered['action']}",
                    fields=fields_of(posted),
                )
                return render_confirmation(page, question)
        if entered["action"] == "grant":
            workplace = entered["department"], entered["hall"], entered["region"]
            await operator.call(identity.grant_role, account, entered["roles"], *workplace)
        else:
            await operator.call(identity.revoke_role, account, entered["roles"])
    except (InvalidInput, TooManyAttempts) as error:
        return await _show_refusal(page, subject, error, entered)
    return RedirectResponse(f"{here}?done=1", 303)


@router.get("/staff/{subject:uuid}/{change}")
async def ask_before_changing(page: ThisPage, subject: UUID, change: str) -> Response:
    """Show a confirmation page before a change that ends all sessions of a member of staff. For any other change,
    redirect to their page."""
    here = f"{STAFF}/{subject}"
    if change not in SESSIONS_END:
        return RedirectResponse(here, 303)
    if change == "disable":
        preview = await Owner(page, here).call(identity.get_post_preview, str(subject), DISABLING)
        name, stranded = preview["name"], await describe_stranded_work(page, preview)
    else:
        member = await Owner(page, here).call(identity.get_staff_member, str(subject))
        name, stranded = member["name"], []
    title, ends, button = SESSIONS_END[change]
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate(title, name=name),
            ends=[*stranded, page.translate(ends)],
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
    here = f"{STAFF}/{subject}"
    try:
        await Owner(page, here).call(PLAIN[change], str(subject))
    except (InvalidInput, TooManyAttempts) as error:
        return await _show_refusal(page, subject, error, NOTHING_ENTERED)
    return RedirectResponse(f"{here}?done=1", 303)


async def _show_refusal(
    page: Page, subject: UUID, error: InvalidInput | TooManyAttempts, entered: PostChange
) -> Response:
    if isinstance(error, InvalidInput):
        return await _member_page(page, subject, _errors_by_field(page, error, entered["action"]), 422, entered)
    return await _member_page(page, subject, {"": page.translate("second.wait", seconds=error.args[0])}, 429, entered)


async def _member_page(
    page: Page,
    subject: UUID,
    errors: dict[str, str] | None = None,
    status: int = 200,
    entered: PostChange = NOTHING_ENTERED,
) -> Response:
    member = await Owner(page, f"{STAFF}/{subject}").call(identity.get_staff_member, str(subject))
    done = "" if errors else page.request.query_params.get("done", "")
    context: dict[str, Any] = {"done": done, "faults": errors or {}, "all_roles": STAFF_ROLES, "no_hall": NO_HALL}
    context |= {"choices": await choices(page, member), "office_hint": office_hint(page, member)}
    return page.render("admin/staff_member.html", status, member=member, entered=entered, **context)


def _errors_by_field(page: Page, invalid: InvalidInput, form: str = "") -> dict[str, str]:
    """Return the error messages of a form, by the ids of its fields. The page has several forms, so each id begins with
    the name of its form."""
    prefix = f"{form}-" if form else ""
    errors: dict[str, str] = {}
    for field_error in invalid.faults:
        field = field_error["pointer"].strip("/")
        if (field, field_error["rule"]) == ("roles", "needsRole"):
            message = page.translate("operator.needs-officer")
        else:
            message = describe_error(_with_role_names(field_error, page), page.translate)
        errors.setdefault(prefix + field, message)
    return errors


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
