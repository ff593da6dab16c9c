"""The field on the officer's page for a file that is issued with the approval. It belongs to the form of all actions,
so one press uploads the file and approves the case."""

from __future__ import annotations

from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from gateway.pages.documents.attachments import save_uploads, upload_error_text
from gateway.web.page import Page
from onehall.contracts.files import MAX_BYTES, RESULT_DOCUMENT, RESULT_TYPES, accepted

REMOVE: Final = "_remove_result_file"
"""The name of the button that removes the file."""
FIELD_ID: Final = "result-file"


def field_of(file: CaseFile) -> dict[str, Any]:
    return {
        "pending": file.get("result_file"),
        "accept": accepted(RESULT_TYPES),
        "megabytes": MAX_BYTES // 2**20,
        "remove": REMOVE,
        # an office seldom has a file of its own where the platform makes the certificate
        "is_folded": "result_file" not in file and bool(file["item"].get("result", {}).get("electronic")),
    }


async def read_form(page: Page, number: str) -> tuple[FormData, str]:
    """Save the file if one was chosen. Return the other fields, and the error text if the file was refused."""
    posted = await save_uploads(page, lambda _: {"result": number}, RESULT_DOCUMENT)
    if not any("fault" in each for each in page.upload_results):
        return posted, ""
    return posted, upload_error_text(RESULT_DOCUMENT, page) or page.translate("result-file.not-saved")


def is_too_late(page: Page) -> bool:
    """Return whether the file was dropped because the case has been decided, or a colleague has taken it."""
    return {} in page.upload_results
