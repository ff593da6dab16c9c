"""Messages to departments with their answers, for the writer, and the worklist of the department that answers."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.casework import AnswerChoices
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.cases.refusal_confirmation import with_standard_text
from gateway.pages.feedback.message_form import department_names
from gateway.pages.ratings.pictures import ACCEPTED, read_form
from gateway.rpc.methods import cases, rating
from gateway.usecases.message_routing import find_department
from gateway.web.confirm_page import Confirmation, fields_of, is_confirmed, render_confirmation
from gateway.web.edit_conflicts import LAST_READ, revision_read, show_unsaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error, problem_of
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotPermitted, TextChanged, TooManyAttempts
from onehall.contracts.region_code import RegionCode

own = Router(prefix="/messages")
work = Router(prefix="/work/messages")

PAGE_SIZE: Final = 20
SHOWN: Final = ("all", "mine", "to-publish", "dissatisfied", "closed")
SCORES: Final = ("5", "4", "3", "2", "1")
TYPED: Final = ("note", "department", "competent", "into", "solved", "score", "comment")
FIELD_OF: Final = {"/action": "actions", "/to": "department"}

_HAN: Final = re.compile("[\u3400-\u9fff]")
_LATIN: Final = re.compile("[A-Za-z]{2}")

Cursor = Annotated[str | None, Query(max_length=200)]


@own.get("")
async def list_own(page: ThisPage, cursor: Cursor = None) -> Response:
    found = await page.call(rating.list_own_messages, cursor, PAGE_SIZE)
    return page.render("feedback/messages.html", found=found)


@work.get("")
async def list_work(
    page: ThisPage, shown: Annotated[str, Query(max_length=20)] = SHOWN[0], cursor: Cursor = None
) -> Response:
    chosen = shown if shown in SHOWN else SHOWN[0]
    # load the list without texts: reading a text is recorded, and the writer is notified
    found = await page.call(rating.list_message_work, chosen, cursor, PAGE_SIZE, page.signed_in.name)
    just_passed = "passed" in page.request.query_params
    return page.render("feedback/work_messages.html", found=found, shown=chosen, filters=SHOWN, just_passed=just_passed)


@own.get("/{message:code}")
@work.get("/{message:code}")
async def show_message(page: ThisPage, message: str) -> Response:
    return await _show(page, message)


@own.post("/{message:code}")
async def act_as_writer(page: ThisPage, message: str) -> Response:
    return await _act(page, message, f"/messages/{message}")


@work.post("/{message:code}")
async def act_as_officer(page: ThisPage, message: str) -> Response:
    return await _act(page, message, f"/work/messages/{message}")


async def _show(
    page: Page,
    message_id: str,
    status: int = 200,
    errors: Mapping[str, str] = MappingProxyType({}),
    posted: FormData | None = None,
    pictures: Sequence[str] = (),
    townships: Sequence[str] = (),
) -> Response:
    """Respond with the page of a message. Staff get the page for answering it, and its writer the page for reading the
    answer. This does not depend on the URL, since officers write messages, too."""
    message: dict[str, Any] = await page.call(rating.get_message, message_id)
    is_work = "merged" in message
    choices = await _choices(page, message) if is_work else AnswerChoices(texts=[], departments=[])
    typed = {name: text_in(posted, name) if posted else "" for name in TYPED}
    if posted:
        typed["note"] = with_standard_text(posted, "note")
    return page.render(
        "feedback/work_message.html" if is_work else "feedback/message.html",
        status,
        message=message,
        texts=choices["texts"],
        departments=_offices(page, message, choices["departments"]) if "hand_on" in message["actions"] else (),
        townships=[(code, _name_township(page, code)) for code in townships],
        faults=errors,
        typed=typed,
        scores=SCORES,
        pictures=pictures,
        accepted=ACCEPTED,
        just_written="written" in page.request.query_params and message["status"] == "open",
    )


async def _choices(page: Page, message: Mapping[str, Any]) -> AnswerChoices:
    """Return the standard texts with which an officer can answer a message, and the departments to which they can
    forward it."""
    if not {"answer", "hand_on"}.intersection(message["actions"]):
        return AnswerChoices(texts=[], departments=[])
    # the text is the only sign of the writer's language: a text with any Chinese characters is from a reader of Chinese
    written = " ".join(entry["text"] or "" for entry in message["history"] if entry["role"] == "citizen")
    writer = "en" if _LATIN.search(written) and not _HAN.search(written) else None
    return await page.call(cases.get_answer_choices, page.translate.language, writer)


def _offices(page: Page, message: Mapping[str, Any], departments: Sequence[Mapping[str, Any]]) -> list[tuple[str, str]]:
    """Return the departments to which a message can be forwarded, each as a value for the form and a name. The list
    also has the message's own department in other regions."""
    own = page.translate.word("department", message["department"])
    other_regions = [
        (f"{message['department']} {each['region']}", f"{own} · {page.translate.pick(each['name'] or each['region'])}")
        for each in message["offices"]
    ]
    return [*department_names(page, departments), *other_regions]


def _name_township(page: Page, code: str) -> str:
    name = page.translate.pick(city.current().region_name(code) or code)
    return name if RegionCode(code).township else page.translate("message.all-townships", county=name)


async def _act(page: Page, message_id: str, back: str) -> Response:
    posted, pictures, picture_error = await read_form(page, page.actor)
    action = text_in(posted, "action")
    if not action or picture_error:
        # without an action, somebody has pressed Enter in a field, so show the form with what was typed
        errors = {"pictures": picture_error} if picture_error else {}
        return await _show(page, message_id, 422 if errors else 200, errors, posted, pictures)
    if action == "withdraw" and not is_confirmed(posted):
        return await _confirm_withdrawal(page, message_id, posted)
    # the writer's page has one text box for a further question, and another for the rating
    note_field = "comment" if action == "close" else "note"
    fields = FIELD_OF | {"/note": note_field}
    try:
        note = with_standard_text(posted, note_field)
        details = await _details(page, posted, action) | {"pictures": pictures}
        if back.startswith(work.prefix):
            details["revision"] = revision_read(posted)
        else:
            details["read"] = revision_read(posted, LAST_READ)
        await page.call(rating.act_on_message, message_id, action, note or None, details)
    except InvalidInput as error:
        if (fault := error.faults[0])["pointer"] == "/township":
            errors = {"township": page.translate("message.several-townships")}
            return await _show(page, message_id, 422, errors, posted, pictures, fault["value"])
        errors = {
            fields.get(each["pointer"], each["pointer"][1:]): describe_error(each, page.translate)
            for each in error.faults
        }
        return await _show(page, message_id, 422, errors, posted, pictures)
    except TextChanged:
        errors = {"note": page.translate("meanwhile.written")}
        return await _show(page, message_id, 412, errors, posted, pictures)
    except NotPermitted as error:
        if not (note := text_in(posted, "note")):
            raise
        # a colleague has forwarded it to another department
        problem = problem_of(error)
        why = page.translate(f"problem.{problem.name}.detail")
        return show_unsaved(page, problem.status, why, [(page.translate("message.note"), note)], "/work/messages")
    except ActionNotAllowed:
        errors = {"actions": page.translate("message.too-late")}
        return await _show(page, message_id, 409, errors, posted)
    except TooManyAttempts as error:
        minutes = max(1, round(int(error.args[0]) / 60))
        errors = {"note": page.translate("message.too-many", minutes=minutes)}
        return await _show(page, message_id, 429, errors, posted, pictures)
    # this department may no longer read a message that it has forwarded
    return RedirectResponse("/work/messages?passed=1" if action == "hand_on" else back, 303)


async def _confirm_withdrawal(page: Page, message_id: str, posted: FormData) -> Response:
    message = await page.call(rating.get_message, message_id)
    if "withdraw" not in message["actions"]:
        return await _show(page, message_id, 409, {"actions": page.translate("message.too-late")})
    path = f"{own.prefix}/{message_id}"
    question = Confirmation(
        title=page.translate("message.withdraw-title", number=message_id),
        ends=[page.translate("message.withdraw-ends")],
        button=page.translate("message-action.withdraw"),
        keep=page.translate("sure.go-back"),
        action_url=path,
        page=path,
        fields=fields_of(posted),
    )
    return render_confirmation(page, question)


async def _details(page: Page, posted: FormData, action: str) -> dict[str, Any]:
    score = text_in(posted, "score")
    details: dict[str, Any] = {
        "competent": text_in(posted, "competent") or None,
        "into": text_in(posted, "into").lower() or None,
        "solved": {"yes": True, "no": False}.get(text_in(posted, "solved")),
        "score": int(score) if score in SCORES else None,
        "checked": text_in(posted, "checked") == "1",
    }
    if action == "hand_on" and (office := text_in(posted, "department")):
        department, _, region = office.partition(" ")
        details |= {"to": await find_department(page.items, department), "region": region or None}
        details["township"] = text_in(posted, "township") or None
    return details
