"""Finds the questions whose meaning a part changes, and the bundles that would go on asking them in the old words.

A bundle may word a question in its own way, so comparing it with its part says nothing. Only the change does.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from onehall.contracts.questions import Form, Question
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.joint_parts import parts_of
from services.cases.catalogue.question_meaning import carry_answer, has_new_meaning, list_changed
from services.cases.catalogue.validation.error_messages import item_error

Description = Mapping[str, Any]
Changes = Mapping[tuple[str, str], tuple[Question, Question]]
"""The old and the new question, by the code of the part and the name there."""


def find_changes(before: Mapping[str, Description], after: Mapping[str, Description]) -> Changes:
    changes: dict[tuple[str, str], tuple[Question, Question]] = {}
    for code in sorted(before.keys() & after.keys()):
        if before[code] is not after[code]:
            old = Form.of(before[code]).questions
            new = Form.of(after[code]).questions
            changes |= {(code, name): (old[name], new[name]) for name in list_changed(old, new)}
    return changes


def find_outdated(
    before: Description, after: Description, changes: Changes, message: str = "part-question-changed"
) -> Iterator[ItemError]:
    """Yield an error for each of the changes that the bundle does not follow in its version `after`."""
    old_parts = {part.item: part for part in parts_of(before)}
    new_parts = {part.item: part for part in parts_of(after)}
    for (code, name), (old, new) in changes.items():
        if code not in old_parts or code not in new_parts:
            continue
        fixed = new_parts[code].fixed.get(name)
        if fixed is not None and fixed == old_parts[code].fixed.get(name) and carry_answer(fixed, old, new) != fixed:
            yield item_error(after["code"], "$.parts", "part-fixed-changed", part=code, title=dict(new.title))
        was_asked = Form.of(before).questions.get(old_parts[code].fields.get(name, ""))
        asked = Form.of(after).questions.get(new_parts[code].fields.get(name, ""))
        if was_asked is None or asked is None:
            continue
        if has_new_meaning(was_asked, asked):
            # the new words must not go to a part that has shared the question, and still asks the old one
            users = _list_users(before, was_asked.name) & _list_users(after, asked.name)
            is_outdated = not users <= changes.keys()
        else:
            is_outdated = has_new_meaning(asked, new)
        if is_outdated:
            yield item_error(after["code"], "$.parts", message, part=code, title=dict(new.title))


def _list_users(bundle: Description, joint: str) -> set[tuple[str, str]]:
    return {(part.item, name) for part in parts_of(bundle) for name, to in part.fields.items() if to == joint}
