"""The files of a department's bulletin: uploaded to a draft, shown to the officer before they are public, and
removed."""

from __future__ import annotations

from uuid import UUID

from starlette.responses import RedirectResponse, Response

from gateway.files.download import show
from gateway.files.multipart import FileForm
from gateway.http.lazy_routes import Router
from gateway.pages.bulletins import form as bulletin_form
from gateway.pages.bulletins.editor import HERE, draft_page
from gateway.rpc.methods import notify
from gateway.usecases import bulletin_files
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput

router = Router(prefix="/department/bulletins/{bulletin:uuid}/files")


@router.get("")
async def return_to_draft(page: ThisPage, bulletin: UUID) -> Response:
    return RedirectResponse(f"{HERE}/{bulletin}#files", 303)


@router.post("")
async def upload(page: ThisPage, bulletin: UUID) -> Response:
    if not page.request.headers.get("content-type", "").startswith("multipart/"):
        # browsers send a form like this if no file was chosen
        description = text_in(await page.form(), "description")
        return await draft_page(
            page, bulletin, {"file": page.translate("document.nothing-chosen")}, description=description
        )
    form = FileForm(page.request)
    await form.begin()
    page.require_same_opener(form.fields)
    actor, description = page.signed_in.actor, text_in(form.fields, "description")
    errors: dict[str, str] = {}
    names, has_file = [], True
    while has_file:
        # a browser sends an empty file if none was chosen. After an error, read the rest: browsers only show the
        # response when they have sent everything
        if form.file_name and not errors:
            names.append(form.file_name)
            errors = await _take(page, form, actor, str(bulletin), description)
        has_file = await form.next_file()
    if not names:
        errors["file"] = page.translate("document.nothing-chosen")
    elif "file" in errors and len(names) > 1:
        errors["file"] = page.translate("form.fault", label=names[-1], fault=errors["file"])
    if errors:
        return await draft_page(page, bulletin, errors, description=description)
    return RedirectResponse(f"{HERE}/{bulletin}#files", 303)


async def _take(page: Page, form: FileForm, actor: Actor, bulletin: str, description: str) -> dict[str, str]:
    """Add the form's current file to the bulletin. Return what is wrong with the file, by the ids of the form's fields;
    empty if it was accepted."""
    try:
        await bulletin_files.save_upload(page.rpc, page.state.files, form, actor, bulletin, description)
    except InvalidInput as invalid:
        return bulletin_form.errors_by_field(invalid.faults, {}, page.translate)
    return {}


@router.get("/{file:uuid}")
async def show_file(page: ThisPage, bulletin: UUID, file: UUID) -> Response:
    found = await page.call_as_oneself(notify.get_department_bulletin_file, str(bulletin), str(file))
    return await show(page.state.files.store, found, page.request, {})


@router.post("/{file:uuid}")
async def remove(page: ThisPage, bulletin: UUID, file: UUID) -> Response:
    await page.form()
    await page.call_as_oneself(notify.remove_bulletin_file, str(bulletin), str(file))
    return RedirectResponse(f"{HERE}/{bulletin}#files", 303)
