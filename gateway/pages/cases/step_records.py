"""Describes the answers and files of a case's steps for its pages."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from chassis.domain.responses.case_file import CaseFile, StepRecordView
from gateway.pages.documents.attachments import describe_file
from gateway.pages.forms.schema_form import FilledForm
from gateway.web.page import Page
from onehall.contracts.questions import Form


@dataclass(frozen=True, slots=True)
class Record:
    """`step` is from the item's description, and `item` is its form in the shape that the form engine takes."""

    view: StepRecordView
    step: dict[str, Any]
    item: dict[str, Any]
    form: FilledForm
    files: list[dict[str, Any]]

    @property
    def is_applicants(self) -> bool:
        return bool(self.step["role"] == "applicant")


def views_in(file: CaseFile) -> list[StepRecordView]:
    return file.get("steps", {}).get("records", [])


def records_of(file: CaseFile, page: Page) -> list[Record]:
    return [_record(each, file, page) for each in views_in(file)]


def _record(view: StepRecordView, file: CaseFile, page: Page) -> Record:
    step = next(each for each in file["item"]["steps"] if each["code"] == view["step"])
    item = {"form": step.get("form", {"properties": {}})}
    item["layout"] = [{"title": {}, "fields": list(Form.of(item).questions)}]
    form = FilledForm.filled(item, view["form"] or {}, page.translate)
    return Record(view, step, item, form, [describe_file(each, page) for each in view["files"]])


def is_blocked(file: CaseFile) -> bool:
    """Return whether the step cannot be completed, because it lacks its record or has not lasted long enough."""
    return bool(file.get("steps", {}).get("is_too_early")) or any(view["is_incomplete"] for view in views_in(file))
