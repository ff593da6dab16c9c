"""Reads "I don't have this, because …" from a page of a draft. Every button of the page saves the typed reasons."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from starlette.datastructures import FormData

from gateway.rpc.methods import cases
from gateway.web.page import Page, text_in
from onehall.contracts.errors import InvalidInput, NotFound

_REASON: Final = "_absent."
_SAVE: Final = "_save_absence"
_TAKE_BACK: Final = "_remove_absence"
NO_REASON: Final = "reason"


def reasons_in(posted: FormData) -> dict[str, str]:
    typed = {name.removeprefix(_REASON): text_in(posted, name) for name in posted if name.startswith(_REASON)}
    return {document: reason for document, reason in typed.items() if reason}


def pressed_document(posted: FormData) -> str:
    return text_in(posted, _SAVE) or text_in(posted, _TAKE_BACK)


async def save_reasons(page: Page, draft: str, posted: FormData) -> None:
    """Save the reasons that are valid. The others are reported like refused files."""
    reasons: dict[str, str | None] = {**reasons_in(posted)}
    if document := text_in(posted, _TAKE_BACK):
        reasons[document] = None
    if document := text_in(posted, _SAVE):
        reasons.setdefault(document, "")
    # the draft is gone if the button for filing was pressed twice
    with suppress(NotFound):
        try:
            await page.call(cases.save_absent_documents, draft, reasons)
        except InvalidInput as error:
            refused = [fault["pointer"].removeprefix("/absent/") for fault in error.faults]
            page.upload_results = [*page.upload_results, *({"document": code, "fault": NO_REASON} for code in refused)]
            if valid := {code: reason for code, reason in reasons.items() if code not in refused}:
                await page.call(cases.save_absent_documents, draft, valid)
