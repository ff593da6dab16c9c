"""The field on the officer's page for a file that is issued with the approval. It belongs to the form of all actions,
so one press uploads the file and approves the case."""

from __future__ import annotations

from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from gateway.pages.documents.attachments import save_uploads, upload_error_text
from gateway.web.page import Page, text_in
from onehall.contracts.files import MAX_BYTES, RESULT_DOCUMENT, RESULT_TYPES, accepted

REMOVE: Final = "_remove_result_file"
"""The name of the button that removes the file."""
SHOWN: Final = "_shown_result_file"
"""The hidden field with the id of the file that the page shows."""
FIELD_ID: Final = "result-file"


def field_of(file: CaseFile) -> dict[str, Any]:
    return {
        "pending": file.get("result_file"),
        "accept": accepted(RESULT_TYPES),
        "megabytes": MAX_BYTES // 2**20,
        "remove": REMOVE,
        "shown": SHOWN,
        # an office seldom has a file of its own where the platform makes the certificate
        "is_folded": "result_file" not in file and bool(file["item"].get("result", {}).get("electronic")),
    }


async def read_form(page: Page, number: str) -> tuple[FormData, str]:
    """Save the file if one was chosen. Return the other fields, and the error text if the file was refused."""
    posted = await save_uploads(
        page, lambda fields: {"result": number, "shown": text_in(fields, SHOWN)}, RESULT_DOCUMENT
    )
    if not any("fault" in each for each in page.upload_results):
        return posted, ""
    return posted, upload_error_text(RESULT_DOCUMENT, page) or page.translate("result-file.not-saved")


def is_too_late(page: Page) -> bool:
    """Return whether the file was dropped because the case has been decided, or a colleague has taken it or has
    uploaded another file."""
    return {} in page.upload_results
