"""Which answers a correction has changed, and whether staff had asked for that.

The history has the keys of these answers, never their values. If a correction has no such details, nobody knows what it
changed.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any, Final

from chassis.domain.responses.form_versions import AnswersSince
from onehall.contracts.events import CaseCorrected, CaseFormCorrected, CaseSupplied
from onehall.contracts.questions import Form

CORRECTIONS: Final = (CaseCorrected.type, CaseSupplied.type, CaseFormCorrected.type)
CHANGED: Final = "changed_answers"
UNREQUESTED: Final = "unrequested_answers"
FOR_WHOM_CHANGED: Final = "for_whom_changed"
FOR_WHOM_PARTS: Final = "for_whom_parts"
"""Which of `person` and `account` have changed. If it is missing, either may have."""


def list_changed(form: Form, before: Mapping[str, Any], after: Mapping[str, Any]) -> list[str]:
    """Return the keys of the questions and cells that differ. A group differs if it has gained or lost a row."""
    old = _comparable(form, before)
    new = _comparable(form, after)
    return [key for key in new | old if old.get(key) != new.get(key)]


def _comparable(form: Form, answers: Mapping[str, Any]) -> dict[str, Any]:
    values: dict[str, Any] = {}
    for answer in form.walk(answers):
        if not answer.is_asked or answer.value in (None, "", []):
            values[answer.key] = None
        elif answer.question.columns:
            values[answer.key] = {row.id for row in form.rows(answer.key, answers)}
        elif isinstance(answer.value, list):
            values[answer.key] = sorted(map(str, answer.value))
        else:
            values[answer.key] = answer.value
    return values


def list_unrequested(form: Form, changed: Sequence[str], requested: Collection[str]) -> list[str]:
    """Return the changed answers that staff had not named. A group includes its cells, and a computed value only
    follows from other answers."""
    unrequested = []
    for key in changed:
        question = form.question(key)
        is_named = key in requested or key.partition("-")[0] in requested
        if question and not question.computed and not is_named:
            unrequested.append(key)
    return unrequested


def list_corrections(history: Sequence[Any]) -> list[Any]:
    """Return the entries that have changed answers, or may have."""
    corrections = []
    for entry in history:
        details = entry.details or {}
        if entry.event in CORRECTIONS and (details.get(CHANGED) != [] or FOR_WHOM_CHANGED in details):
            corrections.append(entry)
    return corrections


def compare_since(history: Sequence[Any], at: datetime) -> AnswersSince:
    """Return what corrections have done to the answers after this time."""
    later = [entry.details or {} for entry in list_corrections(history) if entry.at > at]
    changed = list(dict.fromkeys(key for details in later for key in details.get(CHANGED, ())))
    if any(CHANGED not in details for details in later):
        return {"outcome": "unknown", "changed": changed}
    return {"outcome": "changed" if later else "same", "changed": changed}
