"""The paper letters of a department, for its officers: letters to print, letters to post, and letters that came
back."""

from __future__ import annotations

from typing import Final
from uuid import UUID

from starlette.responses import RedirectResponse, Response

from chassis.util import clock
from gateway.files.download_names import dated_attachment
from gateway.http.lazy_routes import Router
from gateway.printing import printer, templates
from gateway.printing.letters import template_context
from gateway.rpc.methods import notify
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, NotFound

router = Router(prefix="/department/letters")

HERE: Final = "/department/letters"
RETURN_REASONS: Final = ("moved", "unknown", "address", "refused", "unclaimed")
DONE: Final = ("nothing", "posted", "returned", "gone")
MAX_FIELD: Final = 100


@router.get("")
async def show_letters(page: ThisPage) -> Response:
    return await _page(page)


async def _page(page: Page, errors: dict[str, str] | None = None, entered: dict[str, str] | None = None) -> Response:
    shown = await page.call(notify.list_letters)
    done = page.request.query_params.get("done", "")
    return page.render(
        "department/letters.html",
        422 if errors else 200,
        letters=shown,
        reasons=RETURN_REASONS,
        faults=errors or {},
        entered=entered or {"letter": "", "reason": ""},
        done=done if done in DONE and not errors else "",
    )


@router.post("/batches")
async def begin_batch(page: ThisPage) -> Response:
    batch = await page.call(notify.begin_letter_batch)
    return RedirectResponse(f"{HERE}#batches" if batch else f"{HERE}?done=nothing", 303)


@router.get("/batches/{batch:uuid}/letters.pdf", dependencies=[MayBeSaved])
async def print_batch(page: ThisPage, batch: UUID) -> Response:
    if page.request.headers.get("sec-fetch-site") == "cross-site":
        # printing adds an entry to each recipient's access log, so another site's page must not be able to start it
        return RedirectResponse(HERE, 303)
    try:
        printed = await page.call(notify.print_letter_batch, str(batch))
    except NotFound:
        return RedirectResponse(f"{HERE}?done=gone", 303)
    today = clock.now().astimezone(page.state.zone).date()
    document = await printer.render(
        template_context.template_data(printed["items"], page.translate, today), templates.LETTERS
    )
    headers = {"Content-Disposition": dated_attachment("letters", page.state.zone, "pdf")}
    return Response(document, media_type="application/pdf", headers=printer.HEADERS | headers)


@router.post("/batches/{batch:uuid}/posted")
async def post_batch(page: ThisPage, batch: UUID) -> Response:
    await page.call(notify.post_letter_batch, str(batch))
    return RedirectResponse(f"{HERE}?done=posted", 303)


@router.post("/returned")
async def note_return(page: ThisPage) -> Response:
    posted = await page.form()
    entered = {name: text_in(posted, name)[:MAX_FIELD] for name in ("letter", "reason")}
    try:
        await page.call(notify.note_returned_letter, entered["letter"], entered["reason"])
    except InvalidInput as invalid:
        errors = {
            field_error["pointer"].strip("/"): describe_error(field_error, page.translate)
            for field_error in invalid.faults
        }
        return await _page(page, errors, entered)
    return RedirectResponse(f"{HERE}?done=returned", 303)


@router.get("/returned")
@router.get("/batches")
async def return_to_letters() -> Response:
    """Redirect to the page of the letters. This URL is only meant for POST requests. Browsers also open it with GET if
    somebody reloads the response to a POST."""
    return RedirectResponse(HERE, 303)
