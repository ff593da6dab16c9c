"""The photo that a certificate shows. A case is approved only when it is there. If the counter has not taken it,
staff ask the applicant to bring it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final

from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from onehall.contracts.files import MEDIA_TYPES, PICTURES

ASK: Final = "ask_for_photo"
"""The value of the button that asks the applicant for the photo."""
REQUESTED: Final = "case.photo-requested"

_PICTURES: Final = tuple(MEDIA_TYPES[kind] for kind in PICTURES)


@dataclass(frozen=True, slots=True)
class MissingPhoto:
    """A photo that is missing. `asked_at` is the time when staff have last asked the applicant for it."""

    code: str
    name: str
    asked_at: str


def printed_in(item: dict[str, Any]) -> str:
    """Return the code of the document whose picture the item's certificates show. Return an empty string if they show
    none."""
    result = item.get("result", {})
    return str(result.get("photo", "")) if result.get("electronic") else ""


def missing_in(file: CaseFile, translate: Catalogue) -> MissingPhoto | None:
    """Return the photo that an open case lacks, or `None`."""
    code = printed_in(file["item"])
    files = [each for document in file["documents"]["asked"] if document["code"] == code for each in document["files"]]
    usable = [each for each in files if each["status"] == "clean" and not each.get("is_rejected")]
    has_picture = any(each["media_type"] in _PICTURES for each in usable)
    if not code or file["case"]["decision"] or has_picture:
        return None
    names = {each.get("code"): translate.pick(each["name"]) for each in file["item"]["documents"]}
    asked_at = [entry["at"] for entry in file["history"] if entry["event"] == REQUESTED]
    return MissingPhoto(code, names[code], asked_at[-1] if asked_at else "")
