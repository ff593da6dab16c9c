"""The receipt for documents that were handed in on paper, or for a result that was handed over. Each belongs to an
entry in the history of a case, so it can be printed again at any time."""

from __future__ import annotations

from typing import Annotated

from fastapi import Path
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases import status_text
from gateway.pages.documents.attachments import document_names
from gateway.rpc.methods import cases
from gateway.web.page import ThisPage
from gateway.web.templates import receipt_of

router = Router(prefix="/cases")

Sequence = Annotated[int, Path(ge=0, le=2**31 - 1)]


@router.get("/{number:code}/receipts/{sequence}")
async def show_receipt(page: ThisPage, number: str, sequence: Sequence) -> Response:
    file = await page.call(cases.get_case_file, number)
    entry = next((each for each in file["history"] if each["sequence"] == sequence), None)
    if entry is None or not receipt_of(entry):
        # the entry may have been undone since the page with the link was opened
        return RedirectResponse(f"{page.channel.base}/cases/{number}", 303)
    names = document_names(file["item"], page.translate)
    seen = (entry.get("details") or {}).get("seen", ())
    return page.render(
        "cases/entry_receipt.html",
        case=file["case"],
        entry=entry,
        kind=receipt_of(entry),
        papers=[names.get(code, code) for code in seen],
        result_name=file["item"].get("result", {}).get("name"),
        department=status_text.department_of(file, page.translate),
        office=file["contacts"]["office"],
    )
