"""The pages on which operators list, add and change OAuth clients (docs/operate/connect/api-clients.md).

A secret is in the response to the POST that makes it, and nowhere else: a redirect would need it in a URL or a cookie.
"""

from __future__ import annotations

from typing import Annotated, Any, Literal

from fastapi import Path, Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.client_templates import TEMPLATES
from chassis.domain.responses.clients import ClientDetails, ClientWithSecret, NewClient
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.pages.admin.staff_workplaces import Choices, choices, unknown
from gateway.rpc.methods import identity
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.secret_forms import read_form_key, render_already_shown
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput, NotFound, TooManyAttempts

router = Router()

CLIENTS = "/operator/clients"
ClientId = Annotated[str, Path(pattern=r"^[A-Za-z0-9._~-]{1,100}$")]
Change = Literal["rotate", "replace", "end-previous", "disable", "enable"]


@router.get(CLIENTS)
async def show_clients(
    page: ThisPage,
    search: Annotated[str, Query(max_length=100)] = "",
    cursor: Annotated[str, Query(max_length=100)] = "",
) -> Response:
    clients = await Owner(page, CLIENTS).call(identity.list_clients, search.strip(), cursor)
    return _render(page, "admin/clients.html", clients=clients, search=search, templates=TEMPLATES)


@router.get(CLIENTS + "/new/{template}")
async def show_new_client(page: ThisPage, template: str) -> Response:
    _require_template(template)
    await Owner(page, f"{CLIENTS}/new/{template}").call(identity.get_operator)
    entered = _read_new(FormData([("scopes", scope) for scope in TEMPLATES[template].usual_scopes]), template)
    return _new_page(page, entered, await choices(page), {})


@router.post(CLIENTS + "/new/{template}")
async def add_client(page: ThisPage, template: str) -> Response:
    _require_template(template)
    operator, entered = Owner(page, f"{CLIENTS}/new/{template}"), _read_new(await page.form(), template)
    workplaces = await choices(page)
    if wrong := unknown(workplaces, entered):
        await operator.call(identity.get_operator)
        return _new_page(page, entered, workplaces, dict.fromkeys(wrong, page.translate("operator.not-listed")), 422)
    try:
        added = await operator.call(identity.add_client, entered, form_key=await read_form_key(page))
    except IdempotencyKeyReused:
        return render_already_shown(page, f"{CLIENTS}/{entered['id']}")
    except InvalidInput as invalid:
        return _new_page(page, entered, workplaces, _describe_errors(page, invalid), 422)
    except TooManyAttempts as error:
        return _new_page(page, entered, workplaces, {"name": page.translate("second.wait", seconds=error.args[0])}, 429)
    return _secret_page(page, added, is_new=True)


def _require_template(template: str) -> None:
    if template not in TEMPLATES:
        raise NotFound("page", "")


def _new_page(
    page: Page, entered: NewClient, workplaces: Choices, errors: dict[str, str], status: int = 200
) -> Response:
    scopes = TEMPLATES[entered["template"]].scopes
    return page.render(
        "admin/client_new.html", status, entered=entered, scopes=scopes, choices=workplaces, faults=errors
    )


def _secret_page(page: Page, made: ClientWithSecret, *, is_new: bool) -> Response:
    return _render(page, "admin/client_secret.html", client=made["client"], secret=made["secret"], is_new=is_new)


@router.get(CLIENTS + "/{client_id}")
async def show_client(page: ThisPage, client_id: ClientId) -> Response:
    return await _client_page(page, client_id, {})


@router.post(CLIENTS + "/{client_id}")
async def change_client(page: ThisPage, client_id: ClientId) -> Response:
    here, entered = f"{CLIENTS}/{client_id}", _read_details(await page.form())
    try:
        await Owner(page, here).call(identity.change_client, client_id, entered)
    except InvalidInput as invalid:
        return await _client_page(page, client_id, _describe_errors(page, invalid), 422, entered)
    except TooManyAttempts as error:
        wait = page.translate("second.wait", seconds=error.args[0])
        return await _client_page(page, client_id, {"name": wait}, 429, entered)
    return RedirectResponse(f"{here}?done=1", 303)


@router.get(CLIENTS + "/{client_id}/move")
async def return_to_client(client_id: ClientId) -> Response:
    """Without this route, the URL of a refused move would be read as an unknown `change`."""
    return RedirectResponse(f"{CLIENTS}/{client_id}", 303)


@router.post(CLIENTS + "/{client_id}/move")
async def move_client(page: ThisPage, client_id: ClientId) -> Response:
    here, posted = f"{CLIENTS}/{client_id}", await page.form()
    owner = {"department": text_in(posted, "department") or None, "hall": text_in(posted, "hall") or None}
    client = await Owner(page, here).call(identity.get_client, client_id)
    if wrong := unknown(await choices(page, client), owner):
        errors = dict.fromkeys(wrong, page.translate("operator.not-listed"))
        return await _client_page(page, client_id, errors, 422, owner=owner)
    try:
        await Owner(page, here).call(identity.move_client, client_id, owner["department"], owner["hall"])
    except InvalidInput as invalid:
        return await _client_page(page, client_id, _describe_errors(page, invalid), 422, owner=owner)
    except TooManyAttempts as error:
        wait = page.translate("second.wait", seconds=error.args[0])
        return await _client_page(page, client_id, {"department": wait}, 429, owner=owner)
    return RedirectResponse(f"{here}?done=1", 303)


@router.get(CLIENTS + "/{client_id}/{change}")
async def confirm_client_change(page: ThisPage, client_id: ClientId, change: Change) -> Response:
    here = f"{CLIENTS}/{client_id}"
    client = await Owner(page, here).call(identity.get_client, client_id)
    is_possible = client["can_disable"] if change == "disable" else client["can_rotate"]
    if change == "enable" or not is_possible:
        return RedirectResponse(here, 303)
    question = Confirmation(
        title=page.translate(f"client-sure.{change}", name=client["name"]),
        about=client_id,
        ends=[page.translate(f"client-effect.{change}")],
        button=page.translate(f"client-change.{change}"),
        keep=page.translate("sure.go-back"),
        page=here,
        action_url=f"{here}/{change}",
    )
    return render_confirmation(page, question)


@router.post(CLIENTS + "/{client_id}/{change}")
async def make_client_change(page: ThisPage, client_id: ClientId, change: Change) -> Response:
    here = f"{CLIENTS}/{client_id}"
    operator = Owner(page, here)
    try:
        match change:
            case "rotate" | "replace":
                rotated = await operator.call(
                    identity.rotate_client_secret, client_id, change == "replace", form_key=await read_form_key(page)
                )
                return _secret_page(page, rotated, is_new=False)
            case "end-previous":
                await operator.call(identity.end_previous_client_secret, client_id)
            case "disable":
                await operator.call(identity.disable_client, client_id)
            case "enable":
                await operator.call(identity.enable_client, client_id)
    except IdempotencyKeyReused:
        return render_already_shown(page, here)
    except InvalidInput as invalid:
        return await _client_page(page, client_id, {"secret": describe_error(invalid.faults[0], page.translate)}, 422)
    except TooManyAttempts as error:
        wait = page.translate("second.wait", seconds=error.args[0])
        return await _client_page(page, client_id, {"access": wait}, 429)
    return RedirectResponse(f"{here}?done=1", 303)


async def _client_page(
    page: Page,
    client_id: str,
    errors: dict[str, str],
    status: int = 200,
    entered: ClientDetails | None = None,
    owner: dict[str, str | None] | None = None,
) -> Response:
    """`entered` and `owner` are what was posted in one of the page's two forms."""
    client = await Owner(page, f"{CLIENTS}/{client_id}").call(identity.get_client, client_id)
    done = "done" in page.request.query_params and not errors
    forms: dict[str, Any] = {"entered": entered, "owner": owner, "choices": await choices(page, client)}
    return _render(page, "admin/client.html", status, client=client, faults=errors, done=done, **forms)


def _render(page: Page, template: str, status: int = 200, **context: Any) -> Response:
    departments = {
        entry["code"]: page.translate.pick(entry["name"]) for entry in city.current().directory["departments"]
    }
    issuer = page.state.settings.base_url
    return page.render(template, status, departments=departments, issuer=issuer, **context)


def _read_details(posted: FormData) -> ClientDetails:
    return {
        "name": text_in(posted, "name"),
        "redirect_uris": _read_lines(posted, "redirect_uris"),
        "post_logout_uris": _read_lines(posted, "post_logout_uris"),
        "backchannel_logout_uri": text_in(posted, "backchannel_logout_uri") or None,
    }


def _read_new(posted: FormData, template: str) -> NewClient:
    return {
        **_read_details(posted),
        "template": template,
        "id": text_in(posted, "id"),
        "scopes": [str(scope) for scope in posted.getlist("scopes")],
        "department": text_in(posted, "department") or None,
        "hall": text_in(posted, "hall") or None,
    }


def _read_lines(posted: FormData, name: str) -> list[str]:
    return [line.strip() for line in text_in(posted, name).splitlines() if line.strip()]


def _describe_errors(page: Page, invalid: InvalidInput) -> dict[str, str]:
    """Return the first error of each field. Where the general message would not say what to do, it has its own."""
    errors: dict[str, str] = {}
    for fault in invalid.faults:
        field = fault["pointer"].strip("/")
        key = f"client-fault.{field}-{fault['rule']}"
        if key in page.translate:
            errors.setdefault(field, page.translate(key, value=fault["value"]))
        else:
            errors.setdefault(field, describe_error(fault, page.translate))
    return errors
