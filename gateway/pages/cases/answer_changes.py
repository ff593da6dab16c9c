"""Describes for staff what corrections have done to the answers of a case."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.form_versions import AnswerChange
from gateway.i18n import Catalogue
from gateway.pages.cases import workflow_steps
from gateway.pages.cases.for_whom import describe_answer
from gateway.pages.forms.fields import Field
from gateway.pages.forms.schema_form import FilledForm
from onehall.contracts.questions import Form


@dataclass(frozen=True, slots=True)
class ChangedAnswer:
    """`before` and `after` are empty if there was no answer."""

    key: str
    label: str
    before: str
    after: str
    is_unrequested: bool
    is_of_removed_row: bool


@dataclass(frozen=True, slots=True)
class Change:
    """One correction. `earlier_steps` are the steps of staff that were finished before it, and not again since."""

    view: AnswerChange
    answers: list[ChangedAnswer]
    earlier_steps: list[str]


@dataclass(frozen=True, slots=True)
class Changes:
    """All corrections, the newest first. `latest` has the last change of each answer by its key. `emptied` are the
    answers that the page no longer lists, although they are still asked."""

    items: list[Change]
    latest: dict[str, ChangedAnswer]
    emptied: list[ChangedAnswer]

    def labels(self, keys: Sequence[str]) -> list[str]:
        return list(dict.fromkeys(self.latest[key].label for key in keys if key in self.latest))


def describe_changes(file: CaseFile, translate: Catalogue) -> Changes:
    items = [
        Change(view, _describe_answers(file, view, translate), _list_earlier_steps(file, view, translate))
        for view in file.get("answer_changes", ())
    ]
    latest = {answer.key: answer for change in items for answer in change.answers}
    emptied = []
    for answer in Form.of(file["item"]).walk(file["case"]["form"]) if latest else ():
        is_empty = answer.is_asked and answer.value in (None, "", [])
        if is_empty and answer.key in latest and not answer.row:
            emptied.append(latest[answer.key])
    return Changes(items[::-1], latest, emptied)


def _describe_answers(file: CaseFile, view: AnswerChange, translate: Catalogue) -> list[ChangedAnswer]:
    """Return the changed answers, the unrequested ones first. If the forms are lost, they have only labels."""
    if not view["changed"]:
        return _compare_for_whom(view, translate)
    before = FilledForm.filled(file["item"], view["before"] or {}, translate)
    after = FilledForm.filled(file["item"], file["case"]["form"] if view["after"] is None else view["after"], translate)
    return compare_answers(before, after, view)


def compare_answers(before: FilledForm, after: FilledForm, view: AnswerChange) -> list[ChangedAnswer]:
    translate = after.translate
    old = _fields_by_key(before)
    new = _fields_by_key(after)
    answers = [
        ChangedAnswer(
            key=key,
            # another row may now have the number of a removed one
            label=field.label if key in new else translate("answer-changes.of-removed-row", label=field.label),
            before=_text(before, old.get(key)),
            after=_text(after, new.get(key)),
            is_unrequested=key in (view["unrequested"] or ()),
            is_of_removed_row=key not in new,
        )
        for key in view["changed"] or ()
        if (field := new.get(key) or old.get(key))
    ]
    return _compare_for_whom(view, translate) + sorted(answers, key=lambda answer: not answer.is_unrequested)


def _compare_for_whom(view: AnswerChange, translate: Catalogue) -> list[ChangedAnswer]:
    """Staff request these answers in words, so none is marked as unrequested."""
    old = dict(describe_answer(view.get("for_whom_before", {}), translate, masked=False))
    new = dict(describe_answer(view.get("for_whom_after", {}), translate, masked=False))
    answers = []
    for label in old | new:
        before = old.get(label, "")
        after = new.get(label, "")
        if before != after:
            answers.append(ChangedAnswer(label, label, before, after, is_unrequested=False, is_of_removed_row=False))
    return answers


def _fields_by_key(form: FilledForm) -> dict[str, Field]:
    return {field.name: field for section in form.sections for field in section.fields}


def _text(form: FilledForm, field: Field | None) -> str:
    return form.answer(field, masked=False) if field and field.is_asked and field.has_answer else ""


def _list_earlier_steps(file: CaseFile, view: AnswerChange, translate: Catalogue) -> list[str]:
    of_applicant = file.get("steps", {}).get("of_applicant", ())
    last_finished = {}
    for entry in file["history"]:
        name = workflow_steps.finished_in(file, translate, entry)
        if name and entry["details"]["step"] not in of_applicant:
            last_finished[name] = entry["sequence"]
    return [name for name, sequence in last_finished.items() if sequence < (view["sequence"] or 0)]
