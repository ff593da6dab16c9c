"""A joint case: a page with all its parts, and the form of a part that is still waiting."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from starlette.responses import RedirectResponse, Response

from chassis.domain.case_outcome import RESULT_ENDS
from chassis.domain.responses.joint_cases import WholeJoint
from chassis.util import clock
from gateway.http.lazy_routes import Router
from gateway.pages.cases.corrections import FROM_ROW, row_page
from gateway.pages.documents.attachments import described, is_attached
from gateway.pages.documents.declarations import declared
from gateway.pages.documents.evidence import unused_in_parts
from gateway.pages.forms.full_form_parser import posted_over
from gateway.pages.forms.repeating_groups import pressed_row, with_lists
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web import edit_conflicts
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.dates import expected_on
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, InvalidInput

router = Router(prefix="/joint")

CORRECTING = "/parts/{part:code}/correct"


@router.get("/{number:code}")
async def show_joint_case(page: ThisPage, number: str) -> Response:
    return await _show(page, number)


async def _show(page: Page, number: str, status: int = 200, error: str = "") -> Response:
    seen_at = clock.timestamp()
    joint = await page.call(cases.get_joint_case, number)
    parts = {part["item"]: part for part in joint["parts"]}
    is_mine, just_submitted = joint["applicant"] == page.actor.subject, "submitted" in page.request.query_params
    if is_mine and not just_submitted:
        changes = [joint["submitted_at"], *(entry["at"] for entry in joint["history"])]
        page.note_case_seen(number, seen_at, datetime.fromisoformat(max(changes)).timestamp())
        await page.mark_seen_cases_read()
    wishes = [part.get("wish") for part in joint["parts"]] + [joint.get("wish") if just_submitted else None]
    return page.render(
        "cases/joint.html",
        status=status,
        joint=joint,
        wish=next(filter(None, wishes), None) if is_mine else None,
        asked=[(part, task) for part in joint["parts"] for task in part["tasks"]],
        because={item: [parts[each]["item_name"] for each in part["because"]] for item, part in parts.items()},
        differing=[
            (each["title"], [parts[item]["item_name"] for item in each["parts"]]) for each in joint["differing"]
        ],
        is_mine=is_mine,
        result_ends=RESULT_ENDS,
        just_submitted=just_submitted,
        first_by=min(
            (expected_on(part["due"]) or "" for part in joint["parts"] if part["due"] and part["due"]["on"]),
            default=None,
        ),
        fault=error,
        **_documents(page, joint),
    )


def _documents(page: Page, joint: WholeJoint) -> dict[str, Any]:
    """Return the documents of a joint case. Each is handed in or declared once for all parts. `cases` only returns them
    to the applicant."""
    found, item = joint.get("documents"), {"documents": joint.get("asked_documents")}
    unused = unused_in_parts(joint, page.translate) if found else []
    explained = {each["document"] for each in unused}
    return {
        "unused": unused,
        "unsettled": [each for each in joint.get("unsettled_evidence") or () if each["document"] not in explained],
        "documents": described(item, found, page) if found else [],
        "declared": declared(item, found, page.translate) if found else [],
        # declarations are checked on the page of each part
        "declaration_check": None,
        "documents_at": f"{page.channel.base}/joint/{joint['number']}",
        "may_attach": bool(found) and joint["is_open"],
        "may_remove": False,
        "upload_target": {"joint": joint["number"]},
        "attached": is_attached(page),
    }


@router.post("/{number:code}/withdraw")
async def withdraw(page: ThisPage, number: str) -> Response:
    part = text_in(await page.form(), "part")[:64]
    try:
        await page.call(cases.act_on_joint_case, number, "withdraw", part or None)
    except ActionNotAllowed:
        joint = await page.call(cases.get_joint_case, number)
        chosen = [each for each in joint["parts"] if part in ("", each["item"])]
        if not any(each["status"] == "withdrawn" for each in chosen):
            return await _show(page, number, 409, page.translate("case.action-too-late"))
        # it is withdrawn already, because somebody has pressed the button twice
    return RedirectResponse(f"{page.channel.base}/joint/{number}", 303)


@router.get("/{number:code}/withdraw")
async def ask_before_withdrawing(page: ThisPage, number: str, part: str | None = None) -> Response:
    """Show the question whether people really want to withdraw a part of a joint case. An empty `part` means all open
    parts. Without the parameter `part`, redirect to the case.

    Actions are posted to this URL. Browsers also open it with GET if somebody reloads the response to a post, or reads
    that page in another language.
    """
    url = f"{page.channel.base}/joint/{number}"
    if part is None:
        return RedirectResponse(url, 303)
    joint = await page.call(cases.get_joint_case, number)
    open_parts = [each for each in joint["parts"] if each["can_withdraw"] and part in ("", each["item"])]
    if not open_parts:
        return RedirectResponse(url, 303)
    names = page.translate("list.comma").join(page.translate.pick(each["item_name"]) for each in open_parts)
    ends = [page.translate("sure.withdraw-ends"), page.translate("sure.withdraw-part")]
    stopped = [each for each in joint["parts"] if each["state"] == "waiting" and part in each["needs"]]
    ends += [page.translate("sure.withdraw-stops", name=page.translate.pick(each["item_name"])) for each in stopped]
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("sure.withdraw", name=names),
            ends=ends,
            button=page.translate("sure.withdraw-button"),
            keep=page.translate("sure.withdraw-keep"),
            page=url,
            action_url=f"{url}/withdraw",
            fields=[("part", part)],
        ),
    )


@router.get("/{number:code}" + CORRECTING)
async def show_part(page: ThisPage, number: str, part: str) -> Response:
    found = await page.call(cases.get_joint_part, number, part)
    return _part_page(page, number, found["item"], FilledForm.filled(found["item"], found["form"], page.translate))


@router.post("/{number:code}" + CORRECTING)
async def correct_part(page: ThisPage, number: str, part: str) -> Response:
    found = await page.call(cases.get_joint_part, number, part)
    posted = await page.form()
    form = posted_over(found["item"], found["form"], posted, page.translate)
    if row := pressed_row(posted, found["item"]) or pressed_row(posted, found["item"], FROM_ROW):
        return row_page(page, found["item"], form, posted, row) or _part_page(page, number, found["item"], form)
    if more := form.newly_asked(posted):
        return _part_page(page, number, found["item"], more)
    if (with_warnings := form.with_unseen_warnings(posted)).has_faults:
        return _part_page(page, number, found["item"], with_warnings, 422)
    try:
        account = await account_of(page.rpc, page.actor)
        await page.call(cases.act_on_joint_case, number, "correct", part, form.content, account=account)
    except InvalidInput as error:
        return _part_page(page, number, found["item"], form.with_errors(error.faults), 422)
    except ActionNotAllowed:
        why, typed = page.translate("joint.begun-meanwhile"), form.changed_from(found["form"])
        return edit_conflicts.show_unsaved(page, 409, why, typed, f"{page.channel.base}/joint/{number}")
    return RedirectResponse(f"{page.channel.base}/joint/{number}", 303)


def _part_page(page: Page, number: str, item: dict[str, Any], form: FilledForm, status: int = 200) -> Response:
    return page.render("cases/joint_part.html", status=status, number=number, item=item, form=with_lists(form, item))
