"""An officer makes an appointment with an applicant on a page of its own, changes it or calls it off. The applicant is
notified each time."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final

from fastapi import APIRouter
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from contracts.errors import ActionNotAllowed, CaseChanged, Fault, InvalidInput
from gateway.pages.cases.detail import read_file, show_page
from gateway.pages.documents.evidence import version_in
from gateway.problems import sentence
from gateway.rpc_methods import cases
from gateway.web.appointment_text import SUSPENDED, appointment_of, in_one_line, may_arrange
from gateway.web.confirm_page import Question, ask_first, fields_of, is_left, is_sure
from gateway.web.page import Page, ThisPage, text_in

router = APIRouter(prefix="/cases")

KINDS: Final = ("inspection", "hearing", "expert-review", "appraisal")
FIELDS: Final = ("reason", "on", "time", "where", "who", "note")
_MEMBERS: Final = {"on": "on", "time": "time", "where": "place", "who": "who"}
"""The fields of the form with the members of an appointment. Pages have a hidden field named `place` already."""
_WARNINGS: Final = {
    "day-off": "appointment.warning-day-off",
    "same-time": "appointment.warning-same-time",
    "same-day": "appointment.warning-same-day",
}


@router.get("/{number:code}/appointment")
async def show_form(page: ThisPage, number: str) -> Response:
    file = await read_file(page, number)
    if not may_arrange(file):
        return RedirectResponse(f"/cases/{number}", 303)
    return _show(page, file, _known(file))


def _known(file: dict[str, Any]) -> dict[str, str]:
    """Return the initial values of the form: those of the existing appointment, if there is one."""
    told = [each for each in file["history"] if each["event"] == SUSPENDED]
    entry = told[-1] if told and file["case"].get("appointment_on") else {}
    last = entry.get("details") or {}
    appointment = last.get("appointment") or {}
    known = {field: appointment.get(member, "") for field, member in _MEMBERS.items()}
    return known | {"reason": last.get("reason", ""), "note": entry.get("note") or ""}


def _show(page: Page, file: dict[str, Any], typed: dict[str, str], faults: Sequence[Fault] = ()) -> Response:
    field_of = {member: field for field, member in _MEMBERS.items()}
    named = ((fault["pointer"].rpartition("/")[2], sentence(fault, page.say)) for fault in faults)
    at = {field_of.get(name, name): said for name, said in named}
    return page.render(
        "casework/appointment.html",
        422 if faults else 200,
        case=file["case"],
        appointment=appointment_of(file, page.say),
        kinds=KINDS,
        typed=dict.fromkeys(FIELDS, "") | typed,
        faults=at,
        section="/work",
    )


@router.post("/{number:code}/appointment")
async def arrange(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    typed, versions = {name: text_in(posted, name) for name in FIELDS}, version_in(posted)
    if is_left(posted):
        return _show(page, await read_file(page, number), typed)
    try:
        if text_in(posted, "does") == "call-off":
            await page.call(cases.call_off_appointment, number, typed["note"] or None, versions)
        elif warnings := await page.call(
            cases.arrange_appointment, number, *_said(posted), typed["note"], versions, not is_sure(posted)
        ):
            return _ask_first(page, number, posted, warnings)
    except InvalidInput as invalid:
        return _show(page, await read_file(page, number), typed, invalid.faults)
    except (ActionNotAllowed, CaseChanged) as error:
        status = 412 if isinstance(error, CaseChanged) else 409
        return await show_page(page, number, status, page.say("case.changed-meanwhile"), posted=posted)
    return RedirectResponse(f"/cases/{number}?acted=1", 303)


def _ask_first(page: Page, number: str, posted: FormData, warnings: Sequence[str]) -> Response:
    return ask_first(
        page,
        Question(
            title=page.say("appointment.sure"),
            about=number,
            before=in_one_line(_said(posted)[1], page.say),
            ends=[*(page.say(_WARNINGS[each]) for each in warnings), page.say("appointment.told")],
            button=page.say("appointment.tell-anyway"),
            keep=page.say("appointment.choose-again"),
            address=f"/cases/{number}/appointment",
            fields=fields_of(posted),
        ),
    )


def _said(posted: FormData) -> tuple[str | None, dict[str, str]]:
    said = {member: text_in(posted, field) for field, member in _MEMBERS.items()}
    return text_in(posted, "reason")[:64] or None, {name: words for name, words in said.items() if words}
