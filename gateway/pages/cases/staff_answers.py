"""The answers of a case as staff read them, each with the documents that prove it."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from chassis.domain.responses.case_file import CaseFile
from gateway.pages.cases.action_forms import Choice, Correction
from gateway.pages.cases.answer_changes import Changes
from gateway.pages.documents.row_documents import rows_of_documents
from gateway.pages.forms.fields import Field
from gateway.pages.forms.repeating_groups import group_of, row_of
from gateway.pages.forms.schema_form import FilledForm
from onehall.contracts.questions import Form
from onehall.contracts.questions.arithmetic import Gap


@dataclass(frozen=True, slots=True)
class Answer:
    """An answer in the form of the case, as staff see it. `ask` is the checkbox with which they request a correction of
    this answer."""

    key: str
    label: str
    value: str
    is_different: bool
    ask: Choice | None
    origin: str = ""
    """The source of an answer that the applicant has left as it was filled in, unless that is their account."""


@dataclass(frozen=True, slots=True)
class Table:
    title: str
    columns: dict[str, str]
    """The titles of the columns, by their names."""
    rows: dict[str, dict[str, Answer]]
    """The cells, by the title of their row and the name of their column."""


@dataclass(frozen=True, slots=True)
class Row:
    """Documents, and the answers that staff compare with them."""

    papers: Sequence[dict[str, Any]]
    answers: Sequence[Answer]
    row_title: str = ""
    """The title of the repeating group's row to which the documents and answers belong."""
    is_proof: bool = True
    """False for the documents and answers that the item does not link."""


class ListedAnswer(NamedTuple):
    answer: Answer
    documents: list[str]
    """The codes of the documents that prove it."""


def find_unknown(file: CaseFile, form: FilledForm | None) -> set[str]:
    """Return the keys of the computed values that the answers do not give."""
    if form is None or not form.content:
        return set()
    if not any("x-computed" in field.schema for section in form.sections for field in section.fields):
        return set()
    answers = Form.of(file["item"]).walk(form.content)
    return {answer.key for answer in answers if answer.is_asked and answer.gap is Gap.UNKNOWN}


def _describe_value(form: FilledForm, field: Field, unknown: Collection[str]) -> str:
    return form.translate("staff-case.unknown") if field.name in unknown else form.answer(field, masked=False)


def list_rows(
    form: FilledForm | None,
    documents: Sequence[dict[str, Any]],
    file: CaseFile,
    correction: Correction | None,
    unknown: Collection[str],
) -> list[Row]:
    """Group documents and answers. First comes each document that proves answers according to the item (`x-shown-by`),
    with these answers beside it. The next row has the other documents and answers. Last come the rows of repeating
    groups that have documents of their own."""
    owners = rows_of_documents(file["item"], form.content if form else {})
    answers_by_document: dict[str, list[Answer]] = {}
    documents_by_row: dict[str, list[dict[str, Any]]] = {}
    for document in documents:
        code = document["code"]
        if code in owners:
            documents_by_row.setdefault(owners[code].key, []).append(document)
        else:
            answers_by_document[code] = []

    answers_by_row: dict[tuple[str, str], list[Answer]] = {}
    other_answers = []
    for field, answer in _read_answers(form, file, correction, unknown):
        shown_by = field.schema.get("x-shown-by", "")
        if shown_by in answers_by_document:
            answers_by_document[shown_by].append(answer)
        elif not field.row_title:
            other_answers.append(answer)
        elif row_of(field.name) in documents_by_row:
            answers_by_row.setdefault((row_of(field.name), field.row_title), []).append(answer)

    group_rows = [Row(documents_by_row[key], answers, title) for (key, title), answers in answers_by_row.items()]
    in_group_rows = {document["code"] for row in group_rows for document in row.papers}
    rows = []
    other_documents = []
    for document in documents:
        if proved := answers_by_document.get(document["code"]):
            rows.append(Row([document], proved))
        elif document["code"] not in in_group_rows:
            other_documents.append(document)
    if other_documents or other_answers:
        rows.append(Row(other_documents, other_answers, is_proof=False))
    return rows + group_rows


def _read_answers(
    form: FilledForm | None, file: CaseFile, correction: Correction | None, unknown: Collection[str]
) -> Iterator[tuple[Field, Answer]]:
    """Yield the fields that are answered, or whose computed value is unknown."""
    if form is None:
        return
    differing = file.get("differs_from_account", ())
    checkboxes = correction.fields if correction else {}
    for section in form.sections:
        for field in section.fields:
            if (field.is_asked and field.has_answer) or field.name in unknown:
                answer = Answer(
                    key=field.name,
                    label=field.label,
                    value=_describe_value(form, field, unknown),
                    is_different=field.name in differing,
                    ask=checkboxes.get(field.name),
                    origin=_find_origin(file, field.name),
                )
                yield field, answer


def _find_origin(file: CaseFile, name: str) -> str:
    origin = file.get("origins", {}).get(name)
    if origin is None or origin["state"] != "kept" or origin["source"] == "account":
        return ""
    return origin["source"]


def list_tables(
    form: FilledForm | None, rows: Sequence[Row], correction: Correction | None, unknown: Collection[str]
) -> list[Table]:
    """Return a table for each repeating group. A cell that is also shown beside a document has its checkbox there."""
    if form is None or not form.has_rows:
        return []
    placed = {each.ask.value for row in rows for each in row.answers if each.ask}
    tables = {each.name: Table(each.label, {}, {}) for each in form.answered if each.kind == "rows"}
    cells = [
        (group_of(each.name), each.name.rpartition("-")[2], each)
        for part in form.sections
        for each in part.fields
        if each.row_title
    ]
    asked = {(group, column) for group, column, cell in cells if cell.is_asked}
    for group, column, cell in cells:
        if (group, column) in asked:
            tables[group].columns[column] = cell.own_label
        if cell.is_asked:
            ask = correction.fields.get(cell.name) if correction and cell.name not in placed else None
            answer = Answer(cell.name, cell.label, _describe_value(form, cell, unknown), is_different=False, ask=ask)
            tables[group].rows.setdefault(cell.row_title, {})[column] = answer
    return list(tables.values())


def list_answers(rows: Sequence[Row], changes: Changes) -> list[ListedAnswer]:
    """Answers that a correction has changed come first."""
    listed = []
    for row in rows:
        codes = [document["code"] for document in row.papers if row.is_proof]
        listed += [ListedAnswer(answer, codes) for answer in row.answers]
    return sorted(listed, key=lambda entry: entry.answer.key not in changes.latest)


def are_changes_inline(answers: Sequence[ListedAnswer], changes: Changes) -> bool:
    """Return whether the old values under the answers tell everything, so that the list of changes can follow them."""
    if len(changes.items) != 1:
        return False
    change = changes.items[0]
    if change.earlier_steps or change.view["before"] is None:
        return False
    return changes.latest.keys() <= {entry.answer.key for entry in answers}
