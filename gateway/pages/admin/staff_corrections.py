"""The page on which operators correct the name, the email address and the phone number of a member of staff."""

from __future__ import annotations

from uuid import UUID

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.staff_changes import StaffAddress, StaffDetails
from gateway.http.lazy_routes import Router
from gateway.pages.account.security import Owner
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, TooManyAttempts

router = Router(prefix="/operator/staff")


@router.get("/{subject:uuid}/details")
async def show_details(page: ThisPage, subject: UUID) -> Response:
    return await _details_page(page, subject, None, {})


@router.post("/{subject:uuid}/details")
async def correct_details(page: ThisPage, subject: UUID) -> Response:
    posted, back = await page.form(), f"{router.prefix}/{subject}"
    entered = StaffDetails(name=text_in(posted, "name"), email=text_in(posted, "email"), phone=text_in(posted, "phone"))
    try:
        is_changed = await Owner(page, f"{back}/details").call(identity.correct_staff_member, str(subject), entered)
    except InvalidInput as invalid:
        errors: dict[str, str] = {}
        for fault in invalid.faults:
            errors.setdefault(fault["pointer"].strip("/"), describe_error(fault, page.translate))
        return await _details_page(page, subject, entered, errors, 422)
    except TooManyAttempts as error:
        wait = page.translate("second.wait", seconds=error.args[0])
        return await _details_page(page, subject, entered, {"name": wait}, 429)
    if not is_changed:
        return RedirectResponse(back, 303)
    return RedirectResponse(f"{back}?done=details", 303)


async def _details_page(
    page: Page, subject: UUID, entered: StaffDetails | None, errors: dict[str, str], status: int = 200
) -> Response:
    back = f"{router.prefix}/{subject}"
    member = await Owner(page, f"{back}/details").call(identity.get_staff_member, str(subject))
    contacts = member.get("contacts")
    if contacts is None or contacts["is_external"] or member["is_own"]:
        return RedirectResponse(back, 303)
    if entered is None:
        entered = StaffDetails(
            name=member["name"], email=_prefill(contacts["email"]), phone=_prefill(contacts["phone"])
        )
    return page.render("admin/staff_details.html", status, member=member, entered=entered, faults=errors)


def _prefill(address: StaffAddress | None) -> str:
    if address is None or address["is_confirmed"]:
        return ""
    return address["value"]
