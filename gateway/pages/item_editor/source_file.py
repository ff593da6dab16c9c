"""A draft as a whole: download it, replace it by a file, or discard it."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Sequence

import yaml
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.item_editing import MAX_BYTES
from gateway.files.download_names import attachment
from gateway.files.multipart import FileForm
from gateway.http.lazy_routes import Router
from gateway.pages.item_editor import router_factory
from gateway.pages.item_editor.fields import chinese
from gateway.rpc.methods import cases
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.download_fallback import require_saving
from gateway.web.edit_conflicts import revision_read
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import InvalidInput, TextChanged

router = Router(prefix="/department/items/{code:code}")


@router.get("/file")
async def show_source_file(page: ThisPage, code: str) -> Response:
    return await _show(page, code)


@router.get("/source.yaml")
async def download_source(page: ThisPage, code: str) -> Response:
    draft = await page.call(cases.get_item_draft, code, check=False)
    require_saving(page.request)
    content = yaml.safe_dump(draft["source"], allow_unicode=True, sort_keys=False, width=120)
    return Response(content, 200, {"Content-Disposition": attachment(f"{draft['code']}.yaml")}, "application/yaml")


@router.post("/file")
async def upload_source(page: ThisPage, code: str) -> Response:
    _ = page.signed_in
    form = FileForm(page.request) if page.request.headers.get("content-type", "").startswith("multipart/") else None
    if form is None or not await form.next_file() or not form.file_name:
        return await _show(page, code, 422, [page.translate("document.nothing-chosen")])
    page.require_same_opener(form.fields)
    content = bytearray()
    # browsers only show the response when they have sent everything
    async for piece in form.pieces():
        content += piece[: MAX_BYTES + 1 - len(content)]
    if len(content) > MAX_BYTES:
        return await _show(page, code, 413, [page.word("item-refused", "maxBytes")])
    try:
        await page.call(cases.upload_item_source, code, b64encode(content).decode(), revision_read(form.fields))
    except (InvalidInput, TextChanged) as error:
        return await _show_refusal(page, code, error)
    return RedirectResponse(f"/department/items/{code}/file?uploaded=1", 303)


@router.get("/discard")
async def confirm_discarding(page: ThisPage, code: str) -> Response:
    draft, t = await page.call(cases.get_item_draft, code, check=False), page.translate
    question = Confirmation(
        title=t("item-file.discard-sure"),
        about=chinese(draft["source"].get("name")),
        ends=[t("item-file.discard-new" if draft["is_new"] else "item-file.discard-changes")],
        button=t("item-file.discard"),
        keep=t("item-file.keep"),
        action_url=f"/department/items/{code}/discard",
        page=f"/department/items/{code}/service",
        fields=[("revision", str(draft["revision"]))],
    )
    return render_confirmation(page, question)


@router.post("/discard")
async def discard_item_draft(page: ThisPage, code: str) -> Response:
    try:
        await page.call(cases.discard_item_draft, code, revision_read(await page.form()))
    except (InvalidInput, TextChanged) as error:
        return await _show_refusal(page, code, error)
    return RedirectResponse("/department/items?done=discard", 303)


async def _show_refusal(page: Page, code: str, error: InvalidInput | TextChanged) -> Response:
    if isinstance(error, TextChanged):
        return await _show(page, code, 409, [page.translate("item-file.changed")])
    rule, value = error.faults[0]["rule"], error.faults[0]["value"]
    return await _show(
        page, code, 422, value[page.translate.language] if rule == "lines" else [page.word("item-refused", rule)]
    )


async def _show(page: Page, code: str, status: int = 200, errors: Sequence[str] = ()) -> Response:
    values = router_factory.context(page, await page.call(cases.get_item_draft, code), "file")
    is_uploaded = "uploaded" in page.request.query_params
    return page.render("item_editor/source_file.html", status, errors=errors, is_uploaded=is_uploaded, **values)
