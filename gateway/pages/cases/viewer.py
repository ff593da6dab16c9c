"""The document viewer on the staff's case page. It shows one sheet at a time, and a thumbnail of each."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from gateway.pages.cases import (
    action_forms,
)
from gateway.pages.cases.action_forms import Correction
from gateway.pages.cases.staff_answers import Row, Table
from gateway.web.page import text_in
from onehall.contracts.files import MEDIA_TYPES, PDF, PICTURES

FIELD: Final = "_sheet"
"""The radio buttons are posted, so that a page with an error shows the same sheet."""
_SHOWN_AS: Final = {MEDIA_TYPES[kind]: "picture" for kind in PICTURES} | {MEDIA_TYPES[PDF]: "pdf"}


@dataclass(frozen=True, slots=True)
class Sheet:
    """A file of a document, a table, or all step records, online forms or evidence."""

    key: str
    title: str
    document: dict[str, Any] | None = None
    file: dict[str, Any] | None = None
    table: Table | None = None
    is_corrected: bool = False
    is_printed: bool = False
    is_replaced_on_paper: bool = False
    """Whether the file was sent back, and a counter has received the new document without scanning it."""

    @property
    def is_rejected(self) -> bool:
        return self.file is not None and bool(self.file.get("is_rejected"))

    @property
    def is_refused(self) -> bool:
        """Whether the file has failed its check, so that nobody can open it."""
        return self.file is not None and self.file["status"] == "refused"


@dataclass(frozen=True, slots=True)
class Viewer:
    groups: list[list[Sheet]]
    """The files of a document share its heading and its checkbox."""
    sheets: list[Sheet]
    positions: dict[str, int]
    chosen: Sheet | None
    field: str = FIELD


def build_viewer(groups: list[list[Sheet]], posted: FormData) -> Viewer:
    ordered = sorted(groups, key=lambda group: not group[0].is_corrected)
    sheets = {sheet.key: sheet for group in ordered for sheet in group}
    first = next(iter(sheets.values()), None)
    positions = {key: number for number, key in enumerate(sheets, 1)}
    return Viewer(ordered, list(sheets.values()), positions, sheets.get(text_in(posted, FIELD), first))


def list_groups(
    file: CaseFile, common: Mapping[str, Any], rows: Sequence[Row], tables: Sequence[Table], translate: Catalogue
) -> list[list[Sheet]]:
    groups = []
    if any(record.view["saved_at"] or record.files for record in common["step_records"]):
        groups.append([Sheet("steps", translate("staff-case.step-records"))])
    for index, table in enumerate(tables):
        groups.append([Sheet(f"table-{index}", table.title, table=table)])
    requested_at = None
    on_paper = []
    if answered := action_forms.answered_of(file, translate):
        requested_at = datetime.fromisoformat(answered["at"])
        on_paper = answered["on_paper"]
    photo = file["result_draft"].get("photo") if "result_draft" in file else None
    for row in rows:
        groups += [_list_files(document, requested_at, photo, on_paper) for document in row.papers]
    if common["online_forms"]:
        groups.append([Sheet("online-forms", translate("staff-case.online-forms"))])
    if common["evidence"]:
        # a record is what the decision rests on, so it is on top. Nor may an objection be overlooked
        is_first = any(evidence["record"] or evidence["objection"] for evidence in common["evidence"])
        groups.insert(0 if is_first else len(groups), [Sheet("evidence", translate("evidence.title-staff"))])
    return groups


def _list_files(
    document: dict[str, Any], requested_at: datetime | None, photo: str | None, on_paper: Sequence[str]
) -> list[Sheet]:
    sheets = []
    is_replaced = document["code"] in on_paper and not document["is_handed_in"]
    for number, file in enumerate(document["files"], 1):
        title = document["name"]
        if number > 1:
            title = f"{title} ({number})"
        is_new = requested_at is not None and datetime.fromisoformat(file["created_at"]) > requested_at
        is_corrected = is_new and file["status"] != "refused"
        is_printed = file["id"] == photo
        sheets.append(
            Sheet(
                file["id"],
                title,
                document,
                file,
                is_corrected=is_corrected,
                is_printed=is_printed,
                is_replaced_on_paper=is_replaced,
            )
        )
    return sorted(sheets, key=lambda sheet: (sheet.is_refused, sheet.is_rejected, not sheet.is_corrected))


def add_views(document: dict[str, Any], correction: Correction | None) -> dict[str, Any]:
    """Return a document with one more member for each of its files: `shown_as` is `picture` or `pdf`, or empty if the
    page cannot show the file."""
    files = [each | {"shown_as": _shown_as(each)} for each in document["files"]]
    return document | {"files": files, "ask": correction and correction.documents.get(document["code"])}


def _shown_as(file: dict[str, Any]) -> str:
    return _SHOWN_AS.get(file.get("media_type") or "", "") if file["status"] == "clean" else ""
