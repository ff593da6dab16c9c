"""Records the result when staff check a declaration. If it is untrue, staff must confirm that first, since it revokes a
result."""

from __future__ import annotations

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases import second_officer_panel
from gateway.pages.cases.detail import show_page
from gateway.pages.casework import second_officer_confirmation
from gateway.rpc.methods import cases
from gateway.web.confirm_page import Confirmation, fields_of, is_cancelled, is_confirmed, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted

router = Router(prefix="/cases")

NOTE = "check_note"
"""The name of the field for the note about a check. The field also has this as its id, so that an error can link to
it."""


@router.post("/{number:code}/declarations/check")
async def record_check(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    outcome, note = text_in(posted, "outcome")[:20], text_in(posted, NOTE)
    if is_cancelled(posted):
        return await show_page(page, number, posted=posted)
    if outcome == "untrue" and not is_confirmed(posted):
        return await _ask_before_revoking(page, number, note, posted)
    try:
        await page.call(cases.record_declaration_check, number, outcome, note or None)
    except InvalidInput as error:
        return await show_page(page, number, 422, describe_error(error.faults[0], page.translate), NOTE, posted=posted)
    except NotPermitted as error:
        if not second_officer_panel.is_needed(error):
            raise
        return await second_officer_confirmation.ask(page, number, outcome, note)
    except ActionNotAllowed as error:
        # a colleague was faster, or the button was pressed twice: the page shows the recorded result
        if note and outcome not in error.args:
            return await show_page(page, number, 409, page.translate("case.action-too-late"), "declared", posted=posted)
    return RedirectResponse(f"/cases/{number}#declared", 303)


async def _ask_before_revoking(page: Page, number: str, note: str, posted: FormData) -> Response:
    if not note:
        return await show_page(page, number, 422, page.translate("refusal.reason-needed"), NOTE, posted=posted)
    # a supervisor decides this alone (`cases`)
    is_shared = not page.actor.has_role("supervisor")
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("sure.untrue"),
            about=number,
            readers=page.translate("sure.untrue-told"),
            reason=note,
            ends=[page.translate("sure.untrue-ends"), page.translate("refusal.objecting")],
            button=page.translate("second-officer.ask" if is_shared else "declaration.record-untrue"),
            keep=page.translate("sure.go-back"),
            action_url=f"/cases/{number}/declarations/check",
            fields=fields_of(posted),
            before=page.translate("second-officer.needed") if is_shared else "",
        ),
    )


@router.get("/{number:code}/declarations/check")
async def return_from_check(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"/cases/{number}#declared", 303)
