"""Describes the workflow steps of a case: where it is, what is ahead, and which step an entry of its history has
finished."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Final, NamedTuple

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import HistoryEntry
from gateway.i18n import Catalogue
from gateway.pages.documents.attachments import OPEN

FINISHED: Final = "case.step-finished"
_RETURNED: Final = "step.returned"
_ENTERING: Final = ("case.accepted", "case.provisionally-accepted", FINISHED, _RETURNED, "step.changed")


@dataclass(frozen=True, slots=True)
class CurrentStep:
    """The step in which an open case is. `is_awaited` says that the applicant has to confirm it now."""

    name: str
    is_awaited: bool
    files_name: str = ""
    is_visit: bool = False
    then_awaited: str = ""
    """The name of the next step, if that is the applicant's."""
    instructions: str = ""


class ListedStep(NamedTuple):
    name: str
    state: str


def current_of(file: CaseFile, translate: Catalogue) -> CurrentStep | None:
    """Return the current step. Return `None` if the case has ended, or if its item names no steps."""
    name = _name_of(_current(file), file, translate)
    is_awaited = file.get("steps", {}).get("is_awaited", False)
    asked = (
        each["files"] for each in file["item"].get("steps", ()) if "files" in each and each["code"] == _current(file)
    )
    files_name = next((translate.pick(each["name"]) for each in asked), "")
    then_awaited = _name_of(file.get("steps", {}).get("then_awaited"), file, translate)
    if not name or file["case"]["status"] not in OPEN:
        return None
    return CurrentStep(
        name, is_awaited, files_name, is_visit(file, _current(file)), then_awaited, instructions_of(file)
    )


def is_visit(file: CaseFile, code: str | None) -> bool:
    return any(step["code"] == code and step.get("in_person") for step in file["item"].get("steps", ()))


def finished_in(file: CaseFile, translate: Catalogue, entry: HistoryEntry) -> str:
    """Return the name of the step that this entry of the history has finished, or an empty string."""
    return _name_of((entry.get("details") or {}).get("step"), file, translate) if entry["event"] == FINISHED else ""


def returned_to(file: CaseFile, translate: Catalogue, entry: HistoryEntry) -> str:
    """Return the name of the step to which this entry has returned the case, or an empty string."""
    return _name_of(entry["details"]["next_step"], file, translate) if entry["event"] == _RETURNED else ""


def list_skipped(file: CaseFile, translate: Catalogue, entry: HistoryEntry) -> list[str]:
    return [_name_of(code, file, translate) for code in (entry.get("details") or {}).get("skipped", ())]


def find_return(file: CaseFile) -> HistoryEntry | None:
    """Return the entry by which an open case came to its current step, if that was a return."""
    entries = [entry for entry in file["history"] if entry["event"] in _ENTERING]
    if entries and entries[-1]["event"] == _RETURNED and file["case"]["status"] in OPEN:
        return entries[-1]
    return None


def instructions_of(file: CaseFile) -> str:
    """Return what staff wrote to the applicant when they moved the case to its current step."""
    entry = next((each for each in reversed(file["history"]) if each["event"] in _ENTERING), None)
    return (entry.get("note") or "") if entry and entry.get("actor") in ("clerk", "officer") else ""


def steps_of(file: CaseFile, translate: Catalogue) -> list[ListedStep]:
    """Return the usual steps of the procedure, without corrections. `state` says how far the case is: `done`, `here` or
    `ahead`."""
    current = _current(file)
    steps = [step for step in file["item"].get("steps", ()) if not _is_aside(step, file)]
    codes = [step["code"] for step in steps]
    if current not in codes:
        return []
    here = len(codes) if file["case"]["status"] == "closed" else codes.index(current)
    states = ("done" if n < here else "here" if n == here else "ahead" for n in range(len(steps)))
    return [ListedStep(translate.pick(step["name"]), state) for step, state in zip(steps, states, strict=True)]


def _is_aside(step: dict[str, Any], file: CaseFile) -> bool:
    """Return whether the page leaves out a step of the procedure because most cases never reach it. This is a
    correction, or an end without an approval. So is a step that this case's answers do not call for."""
    if step["code"] in file.get("steps", {}).get("skipped", ()):
        return bool(step["code"] != _current(file))
    usual = (file["item"]["steps"][0]["code"], *file.get("steps", {}).get("of_applicant", ()))
    is_end = not step.get("next")
    return (step["role"] == "applicant" and step["code"] not in usual) or (is_end and step["role"] != "platform")


def _current(file: CaseFile) -> str | None:
    code: str | None = file.get("steps", {}).get("current", file["case"]["step"])
    return code


def _name_of(code: str | None, file: CaseFile, translate: Catalogue) -> str:
    return next((translate.pick(step["name"]) for step in file["item"].get("steps", ()) if step["code"] == code), "")
