"""The pages on which operators print the invitations of new staff, and send one again."""

from __future__ import annotations

from typing import Annotated, Any
from uuid import UUID

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.staff_invitations import MAX_SLIPS
from gateway.files.download_names import dated_attachment
from gateway.http.head_requests import is_head
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.pages.admin.staff_workplaces import office_hint
from gateway.printing import printer, templates
from gateway.printing.invitation_slips import template_context
from gateway.rpc.methods import identity
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage
from gateway.web.secret_forms import read_form_key, render_already_shown
from onehall.contracts.errors import IdempotencyKeyReused, NotFound

router = Router(prefix="/operator/staff")

HERE = "/operator/staff/invitations"


@router.get("/invitations")
async def show_invitations(page: ThisPage) -> Response:
    counts = await Owner(page, HERE).call(identity.list_invited_staff)
    counts.sort(key=lambda each: (each["department"] is None, each["department"] or ""))
    return page.render("admin/staff_invitations.html", counts=counts, per_file=MAX_SLIPS)


@router.get("/invitations.pdf", dependencies=[MayBeSaved])
async def print_many(
    page: ThisPage,
    department: Annotated[str | None, Query(pattern=r"^[\w-]{0,64}$")] = None,
    offset: Annotated[int, Query(ge=0, le=1_000_000)] = 0,
) -> Response:
    return await _print(page, HERE, department, None, offset)


@router.get("/{subject:uuid}/invitation.pdf", dependencies=[MayBeSaved])
async def print_one(page: ThisPage, subject: UUID) -> Response:
    return await _print(page, f"/operator/staff/{subject}", None, str(subject), 0)


async def _print(page: Page, back: str, department: str | None, subject: str | None, offset: int) -> Response:
    if page.request.headers.get("sec-fetch-site") == "cross-site" or is_head():
        # printing extends the invitations and is logged, so only the operator may start it
        return RedirectResponse(back, 303)
    slips = await Owner(page, back).call(identity.print_invitations, department, subject, offset)
    if not slips:
        return RedirectResponse(back, 303)
    data = template_context.template_data(slips, page.translate, page.state.settings.base_url, page.state.zone)
    headers = printer.HEADERS | {"Content-Disposition": dated_attachment("invitations", page.state.zone, "pdf")}
    return Response(
        await printer.render(data, templates.INVITATION_SLIPS), media_type="application/pdf", headers=headers
    )


@router.post("/{subject:uuid}/invite")
async def invite_again(page: ThisPage, subject: UUID) -> Response:
    here = f"/operator/staff/{subject}"
    try:
        code = await Owner(page, here).call(identity.invite_again, str(subject), form_key=await read_form_key(page))
    except IdempotencyKeyReused:
        return render_already_shown(page, here)
    except NotFound:
        # it was accepted in the meantime, which the person's page shows
        return RedirectResponse(here, 303)
    return await invited_page(page, str(subject), code, "operator.invited")


async def invited_page(
    page: Page, subject: str, code: str, title: str, member: dict[str, Any] | None = None
) -> Response:
    """Respond with the link of a new invitation. It is in no URL of the operator's browser."""
    shown = member or await Owner(page, f"/operator/staff/{subject}").call(identity.get_staff_member, subject)
    return page.render(
        "admin/staff_added.html",
        title=page.translate(title, username=shown["username"]),
        link=f"{page.state.settings.base_url}/join/{code}",
        subject=subject,
        office_hint=office_hint(page, shown),
    )
