"""Reads pages that post a whole form: a correction, and the form at the counter.

Their rows are the saved ones. A correction has no draft, so its pages pass on the changes in rows until it is sent.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final
from urllib.parse import parse_qs, urlencode

from fastapi import HTTPException
from starlette.datastructures import FormData

from gateway.i18n import Catalogue
from gateway.pages.forms.field_names import question_name
from gateway.pages.forms.fields import as_posted, value_of
from gateway.pages.forms.repeating_groups import ADD, OPEN, REMOVE, changes_in, is_row, row_of, with_changes
from gateway.pages.forms.schema_form import ASKED, FilledForm
from gateway.web.confirm_page import fields_of
from onehall.contracts.questions import MAX_ROWS, Form

ROW_CHANGES: Final = "_row_changes"
"""The name of the hidden field with `FilledForm.row_changes`."""


def posted_over(item: dict[str, Any], saved: Mapping[str, Any], posted: FormData, translate: Catalogue) -> FilledForm:
    """Return the posted form with the `saved` rows, as the pages have changed them."""
    model = Form.of(item)
    if not model.groups:
        return FilledForm.posted(item, posted, translate)
    changes = _passed_changes(model, posted) | changes_in(posted, item)
    known = {row.key for group in model.groups for row in model.rows(group.name, saved)}
    added = {key for key, value in changes.items() if value and is_row(model, key)}
    if len(added) > MAX_ROWS * len(model.groups):
        raise HTTPException(413)
    # the cells of a stale page do not bring back a row that is gone
    rows = known | added
    changes = {key: value for key, value in changes.items() if key in rows or row_of(key) in rows}
    answers = with_changes(item, saved, changes_in(posted, item, model.questions) | changes)
    return replace(
        FilledForm.filled(item, answers, translate),
        content=model.asked(answers),
        row_changes=_encode(changes),
    )


def filled_over(
    item: dict[str, Any], saved: Mapping[str, Any], answers: dict[str, Any], translate: Catalogue
) -> FilledForm:
    """Return the form with these answers, so that its pages pass on how their rows differ from the `saved` ones."""
    model = Form.of(item)
    changes: dict[str, Any] = {}
    for group in model.groups:
        changes |= {row.key: None for row in model.rows(group.name, saved)}
        for row in answers.get(group.name, ()):
            key = f"{group.name}-{row['id']}"
            changes[key] = True
            changes |= {f"{key}-{name}": row.get(name) for name, column in group.columns.items() if not column.computed}
    return replace(FilledForm.filled(item, answers, translate), row_changes=_encode(changes))


def _encode(changes: Mapping[str, Any]) -> str:
    return urlencode({key: as_posted(value) for key, value in changes.items()}, doseq=True)


def _passed_changes(form: Form, posted: FormData) -> dict[str, Any]:
    changes: dict[str, Any] = {}
    for key, values in parse_qs(str(posted.get(ROW_CHANGES, "")), keep_blank_values=True).items():
        if is_row(form, key):
            changes[key] = any(values) or None
        elif question := form.question(key):
            changes[key] = value_of(question.schema, values)
    return changes


def passed_on(posted: FormData, form: FilledForm, *without: str) -> list[tuple[str, str]]:
    """Return the hidden fields with which the page of one row or question passes on the rest of a correction."""
    kept = [
        (name, value)
        for name, value in fields_of(posted)
        if name not in (*without, ADD, OPEN, REMOVE, ROW_CHANGES)
        and not row_of(value if name == ASKED else question_name(name))
    ]
    return [*kept, (ROW_CHANGES, form.row_changes)]
