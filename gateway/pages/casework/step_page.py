"""The page of one step: staff fill in its form and add photos, and applicants upload what their step asks for."""

from __future__ import annotations

from contextlib import suppress

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.case_file import CaseFile
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.cases import workflow_steps
from gateway.pages.cases.step_records import Record, records_of
from gateway.pages.documents.attachments import are_refused, save_uploads, upload_error_text
from gateway.pages.documents.evidence import version_in
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.web.edit_conflicts import revision_read
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotFound, NotPermitted
from onehall.contracts.files import MAX_BYTES, RESULT_TYPES, accepted

router = Router(prefix="/cases")


@router.get("/{number:code}/steps/{step:code}")
async def show_step(page: ThisPage, number: str, step: str) -> Response:
    file, record = await _read(page, number, step)
    if record is None or not record.view["may_change"] or page.channel is KIOSK_CHANNEL:
        return _back(page, file)
    return _render(page, file, record, record.form, record.view["revision"])


@router.post("/{number:code}/steps/{step:code}")
async def save_step(page: ThisPage, number: str, step: str) -> Response:
    posted = await save_uploads(page, lambda _: {"number": number, "step": step}, step)
    if removed := text_in(posted, "_remove"):
        # after a second press, or the end of the step, the page shows how things are
        with suppress(NotFound, NotPermitted, ActionNotAllowed):
            await page.call(cases.delete_attachment, removed)
    file, record = await _read(page, number, step)
    if record is None or (record.is_applicants and not record.view["may_change"]):
        return _back(page, file)
    form, revision = FilledForm.posted(record.item, posted, page.translate), revision_read(posted, "_revision")
    if not record.view["may_change"]:
        return _render(page, file, record, form, revision, 409)
    if are_refused(page):
        return _render(page, file, record, form, revision, 422, upload_error_text(step, page))
    if removed or "_upload" in posted:
        return _render(page, file, record, form, revision)
    if longer := form.newly_asked(posted):
        return _render(page, file, record, longer, revision)
    return await _submit(page, file, record, form, posted)


async def _submit(page: Page, file: CaseFile, record: Record, form: FilledForm, posted: FormData) -> Response:
    number, revision = file["case"]["number"], revision_read(posted, "_revision")
    try:
        if "form" in record.step:
            await page.call(cases.save_step_record, number, record.step["code"], form.content, revision)
        elif _confirms(file, record):
            details = {"on_paper": True} if "_on_paper" in posted else None
            await page.call(cases.act_on_case, number, "finish_step", None, None, details, version_in(posted))
    except InvalidInput as error:
        if error.faults[0]["rule"] == "stepFiles":
            return _render(page, file, record, form, revision, 422, page.translate("document.nothing-chosen"))
        if is_conflict := error.faults[0]["rule"] == "stepRevision":
            revision = record.view["revision"]
        return _render(page, file, record, form.with_errors(error.faults), revision, 422, shows_saved=is_conflict)
    except ActionNotAllowed, CaseChanged, NotPermitted:
        return _render(page, file, record, form, revision, 409)
    return _back(page, file, "/correct" if "correct" in file["actions"] else "")


def _confirms(file: CaseFile, record: Record) -> bool:
    """Whether the page's button also ends the step. Staff end their own on the page of the case, beside its note."""
    return record.is_applicants and "finish_step" in file["actions"]


async def _read(page: Page, number: str, step: str) -> tuple[CaseFile, Record | None]:
    file = await page.call(cases.get_case_file, number)
    return file, next((each for each in reversed(records_of(file, page)) if each.step["code"] == step), None)


def _back(page: Page, file: CaseFile, path: str = "") -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{file['case']['number']}{path}", 303)


def _render(
    page: Page,
    file: CaseFile,
    record: Record,
    form: FilledForm,
    revision: int | None,
    status: int = 200,
    file_error: str = "",
    *,
    shows_saved: bool = False,
) -> Response:
    return page.render(
        "casework/step.html",
        status=status,
        case=file["case"],
        record=record,
        form=form,
        revision=revision or 0,
        is_late=status == 409,
        shows_saved=shows_saved,
        file_error=file_error,
        confirms=_confirms(file, record),
        is_by_staff=page.channel.name == "visit" or page.actor.subject != file["case"]["applicant"],
        instructions=workflow_steps.instructions_of(file) if _confirms(file, record) else "",
        accept=accepted(RESULT_TYPES),
        megabytes=MAX_BYTES // 2**20,
    )
