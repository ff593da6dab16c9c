"""Describes the questions to an applicant and the answers, for the pages of a case."""

from __future__ import annotations

from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from gateway.pages.documents.attachments import describe_file
from gateway.web.page import Page, text_in
from onehall.contracts.files import ANSWER_PHOTO, PICTURES, accepted

REPLY: Final = "reply.text"
"""The name and the id of the box for an answer, also in a correction. No field of an item's form can have it."""


def described(file: CaseFile, page: Page, posted: FormData) -> dict[str, Any] | None:
    thread = file.get("questions")
    if not thread or not thread["items"]:
        return None
    entries = [{**each, "photos": [describe_file(photo, page) for photo in each["photos"]]} for each in thread["items"]]
    return {
        "entries": entries,
        "first_open": max((n for n, each in enumerate(entries, 1) if each["event"] != "question.asked"), default=0),
        "may_answer": thread["may_answer"],
        "typed": text_in(posted, REPLY),
        # in the shape of a document, so that a kiosk shows its QR code for it
        "photos": {
            "code": ANSWER_PHOTO,
            "name": page.translate("ask.photo"),
            "files": [describe_file(each, page) for each in thread["unsent_photos"]],
            "accept": accepted(PICTURES),
            "is_picture": True,
            "may_be_absent": False,
            **dict.fromkeys(("is_past", "is_missing", "may_follow", "is_handed_in", "is_seen", "is_declared"), False),
        },
    }
