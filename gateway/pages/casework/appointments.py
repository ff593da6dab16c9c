"""An officer makes an appointment with an applicant on a page of its own, changes it or calls it off. The applicant is
notified each time."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.confirmed_warnings import list_unconfirmed
from chassis.domain.responses.case_file import CaseFile
from gateway.http.lazy_routes import Router
from gateway.pages.cases.detail import read_file, show_page
from gateway.pages.documents.evidence import version_in
from gateway.rpc.methods import cases
from gateway.web import confirmed_warnings
from gateway.web.appointment_text import SUSPENDED, appointment_of, in_one_line, may_arrange
from gateway.web.confirm_page import Confirmation, fields_of, is_cancelled, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.action_warnings import DAY_OFF, SAME_DAY, SAME_TIME
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, Fault, InvalidInput

router = Router(prefix="/cases")

KINDS: Final = ("inspection", "hearing", "expert-review", "appraisal")
FIELDS: Final = ("reason", "on", "time", "where", "who", "note")
_MEMBERS: Final = {"on": "on", "time": "time", "where": "place", "who": "who"}
"""The fields of the form with the members of an appointment. Pages have a hidden field named `place` already."""
_WARNINGS: Final = {
    DAY_OFF: "appointment.warning-day-off",
    SAME_TIME: "appointment.warning-same-time",
    SAME_DAY: "appointment.warning-same-day",
}


@router.get("/{number:code}/appointment")
async def show_form(page: ThisPage, number: str) -> Response:
    file = await read_file(page, number)
    if not may_arrange(file):
        return RedirectResponse(f"/cases/{number}", 303)
    return _show(page, file, _initial_values(file))


def _initial_values(file: CaseFile) -> dict[str, str]:
    """Return the initial values of the form: those of the existing appointment, if there is one."""
    suspensions = [each for each in file["history"] if each["event"] == SUSPENDED]
    entry = suspensions[-1] if suspensions and file["case"].get("appointment_on") else None
    last, note = (entry.get("details") or {}, entry.get("note")) if entry else ({}, None)
    appointment = last.get("appointment") or {}
    values = {field: appointment.get(member, "") for field, member in _MEMBERS.items()}
    return values | {"reason": last.get("reason", ""), "note": note or ""}


def _show(page: Page, file: CaseFile, typed: dict[str, str], errors: Sequence[Fault] = ()) -> Response:
    field_of = {member: field for field, member in _MEMBERS.items()}
    named = (
        (field_error["pointer"].rpartition("/")[2], describe_error(field_error, page.translate))
        for field_error in errors
    )
    at = {field_of.get(name, name): message for name, message in named}
    return page.render(
        "casework/appointment.html",
        422 if errors else 200,
        case=file["case"],
        appointment=appointment_of(file, page.translate),
        kinds=KINDS,
        typed=dict.fromkeys(FIELDS, "") | typed,
        faults=at,
        section="/work",
    )


@router.post("/{number:code}/appointment")
async def arrange(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    typed, versions = {name: text_in(posted, name) for name in FIELDS}, version_in(posted)
    if is_cancelled(posted):
        return _show(page, await read_file(page, number), typed)
    try:
        if text_in(posted, "does") == "call-off":
            await page.call(cases.call_off_appointment, number, typed["note"] or None, versions)
        else:
            arguments = (*_posted_appointment(posted), typed["note"], versions)
            await page.call(cases.arrange_appointment, number, *arguments, confirmed_warnings.confirmed_in(posted))
    except InvalidInput as invalid:
        if warnings := list_unconfirmed(invalid):
            return _ask_first(page, number, posted, warnings)
        return _show(page, await read_file(page, number), typed, invalid.faults)
    except (ActionNotAllowed, CaseChanged) as error:
        status = 412 if isinstance(error, CaseChanged) else 409
        return await show_page(page, number, status, page.translate("case.changed-meanwhile"), posted=posted)
    return RedirectResponse(f"/cases/{number}?acted=1", 303)


def _ask_first(page: Page, number: str, posted: FormData, warnings: Sequence[str]) -> Response:
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("appointment.sure"),
            about=number,
            before=in_one_line(_posted_appointment(posted)[1], page.translate),
            ends=[*(page.translate(_WARNINGS[each]) for each in warnings), page.translate("appointment.told")],
            button=page.translate("appointment.tell-anyway"),
            keep=page.translate("appointment.choose-again"),
            action_url=f"/cases/{number}/appointment",
            fields=fields_of(posted),
            confirming_fields=confirmed_warnings.make_fields(warnings),
        ),
    )


def _posted_appointment(posted: FormData) -> tuple[str | None, dict[str, str]]:
    values = {member: text_in(posted, field) for field, member in _MEMBERS.items()}
    return text_in(posted, "reason")[:64] or None, {name: words for name, words in values.items() if words}
