"""Undoes an entry that a clerk has made at the counter by mistake, from the page of the case."""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases.detail import show_page
from gateway.rpc.methods import cases
from gateway.web.edit_conflicts import revision_in
from gateway.web.page import ThisPage
from onehall.contracts.errors import ActionNotAllowed

router = Router(prefix="/cases")

ENTRY: Final = "_entry"
"""The name of a field with the sequence of an entry in the history of a case."""


@router.post("/{number:code}/undo")
async def undo(page: ThisPage, number: str) -> Response:
    try:
        await page.call(cases.undo_entry, number, entry_in(await page.form()))
    except ActionNotAllowed:
        return await show_page(page, number, 409, page.translate("undo.too-late"))
    return RedirectResponse(f"/cases/{number}", 303)


@router.get("/{number:code}/undo")
async def return_from_undoing(number: str) -> Response:
    return RedirectResponse(f"/cases/{number}", 303)


def entry_in(posted: FormData) -> int:
    """Return the sequence number of the history entry that the posted form names. If it has no valid number, return 0,
    which matches no entry that can be undone."""
    return revision_in(posted, ENTRY) or 0
