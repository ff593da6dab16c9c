"""The documents of a correction whose answers are not sent yet. It may add rows, or change the situation."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.documents import DocumentView
from onehall.contracts.questions import conditional_documents


def with_answers(file: CaseFile, answers: Mapping[str, Any]) -> tuple[CaseFile, set[str]]:
    """Return the case file with the documents of these answers, and the codes of those that are newly asked for."""
    if not file.get("uploads_by_rule"):
        return file, set()
    item = conditional_documents.unresolved(file["item"])
    before, shown = _codes(conditional_documents.resolve(item, file["case"]["form"])), _codes(file["item"])
    added = _codes(conditional_documents.resolve(item, answers)) - before
    if not added:
        # scripts reload the page after an upload without its answers, and must find the file there
        unsent = {
            one["document"] for each in file["documents"]["asked"] for one in each["files"] if not one["is_submitted"]
        }
        if unsent - before:
            return file, unsent - before
    changed, documents = file.copy(), file["documents"].copy()
    documents["asked"] = [*documents["asked"], *views_of(file["uploads_by_rule"], added - shown)]
    changed["item"], changed["documents"] = conditional_documents.resolve(item, answers, shown - before), documents
    changed["case"] = {**file["case"], "form": dict(answers)}
    return changed, added


def views_of(by_rule: list[DocumentView], codes: Iterable[str]) -> list[DocumentView]:
    return [
        {**rule, "code": code, "files": [each for each in rule["files"] if each["document"] == code]}
        for code in codes
        for rule in by_rule
        if rule["code"] in (code, code.partition("--")[0])
    ]


def _codes(item: Mapping[str, Any]) -> set[str]:
    return {each["code"] for each in item["documents"]}
