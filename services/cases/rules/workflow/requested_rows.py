"""What a request for a correction can name in the rows of one case."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from onehall.contracts.questions import ApplicableDocument, Form
from services.cases.rules.workflow.action_context import Missing
from services.cases.rules.workflow.case import Change
from services.cases.rules.workflow.procedure import Procedure


def with_cells(procedure: Procedure, form: Form, answers: Mapping[str, Any]) -> Procedure:
    if not answers:
        return procedure
    codes = {
        ApplicableDocument(document, row).code: document.code
        for document in form.documents
        for row in (form.rows(document.for_each, answers) if document.for_each else [None])
    }
    return replace(
        procedure,
        fields=frozenset(each.key for each in form.walk(answers)),
        documents=frozenset(codes),
        may_follow=frozenset(code for code, stem in codes.items() if stem in procedure.may_follow),
    )


def with_labels(change: Change, requested: Sequence[Missing], form: Form, answers: Mapping[str, Any]) -> Change:
    """Record what the requested cells and documents of rows are called now, such as 股东 2：出资额. The history stays
    readable after a row is removed, and lists and notifications need not load the form. Labels have no answers."""
    if not answers:
        return change
    named = {key for each in requested for key in (each.field, each.document)}
    labels = {key: label for key, label in _labels(form, answers).items() if key in named}
    return replace(change, details={**change.details, "labels": labels}) if labels else change


def remaining(named: Sequence[Missing], form: Form, answers: Mapping[str, Any]) -> Sequence[Missing]:
    """Return what was requested, without the cells and documents of rows that were removed since."""
    if not form.groups:
        return named
    known = {None, *form.questions, *(each.code for each in form.documents), *_labels(form, answers)}
    return [each for each in named if each.field in known and each.document in known]


def _labels(form: Form, answers: Mapping[str, Any]) -> dict[str, Mapping[str, str]]:
    labels = {each.key: each.title for each in form.walk(answers) if each.row}
    for document in form.documents:
        for row in form.rows(document.for_each, answers) if document.for_each else ():
            labels[ApplicableDocument(document, row).code] = row.label(document.described["name"])
    return labels
