"""The ticks "counts only once" and "identifies a person" of a question.

A step's record has neither: only staff read it, unmasked, and it grants nothing that could be claimed twice.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from functools import partial
from typing import Any, Final

from chassis.domain.question_kinds import get_kind
from gateway.pages.item_editor.conditions import all_questions, kind_of, questions_at
from gateway.pages.item_editor.fields import Editing, Field, Path, Refused
from gateway.questions.presentations import get_presentation

MAX_COUNTED: Final = 5
_COUNTS_ONCE: Final = ("counts_once",)
UNIQUE: Final = "x-unique"


def fields(e: Editing, path: Path, question: dict[str, Any]) -> Iterator[Field]:
    if path[0] == "result":
        yield from _granted_fields(e, path, question)
    if path[0] != "asks" or kind_of(question) == "rows":
        return
    entries = _find_entries(e, _name_answers(e, path))
    is_combined = any(entry["answers"] != _name_answers(e, path) for entry in entries)
    hint = e.t("editor.counts-once-combined" if is_combined else "editor.counts-once-hint")
    write = partial(set_counts_once, e, path)
    yield Field((*path, "counts_once"), e.t("editor.counts-once"), "flag", hint, value=bool(entries), write=write)
    if not get_kind(kind_of(question)).is_personal or "identifies" in question:
        yield Field((*path, "identifies"), e.t("editor.identifies"), "flag", e.t("editor.identifies-hint"))


def _granted_fields(e: Editing, path: Path, question: dict[str, Any]) -> Iterator[Field]:
    is_unique = bool(e.get((*path, "schema", UNIQUE)))
    if is_unique or get_presentation(kind_of(question)).may_be_unique:
        hint = e.t("editor.counts-once-granted")
        write = partial(_set_unique, e, path)
        yield Field((*path, "counts_once"), e.t("editor.counts-once"), "flag", hint, value=is_unique, write=write)
    yield Field((*path, "identifies"), e.t("editor.identifies"), "flag", e.t("editor.identifies-granted"))


def _set_unique(e: Editing, path: Path, is_unique: bool) -> None:
    schema = e.rest((*path, "schema"), [UNIQUE])
    if is_unique:
        schema[UNIQUE] = True
    e.put((*path, "schema"), schema or None)


def set_counts_once(e: Editing, path: Path, is_counted: bool) -> None:
    answers = _name_answers(e, path)
    if is_counted:
        require_room(e)
        e.put(_COUNTS_ONCE, [*e.get(_COUNTS_ONCE, ()), {"answers": answers}])
    else:
        _stop_counting(e, answers)


def require_room(e: Editing) -> None:
    if len(e.get(_COUNTS_ONCE, ())) >= MAX_COUNTED:
        raise Refused(e.t("editor.counts-once-too-many", limit=MAX_COUNTED))


def _stop_counting(e: Editing, answers: Collection[str]) -> None:
    """Remove whole entries, because the rest of a combined number would match unrelated cases."""
    if dropped := _find_entries(e, answers):
        e.put(_COUNTS_ONCE, [entry for entry in e.get(_COUNTS_ONCE) if entry not in dropped] or None)


def replace_questions(e: Editing, path: Path, value: dict[str, Any] | None) -> None:
    """Replace or remove a section, a question or a column. Answers that are gone then no longer count once, because
    no tick could correct that."""
    before = _list_answers(e)
    e.put(path, value)
    _stop_counting(e, before - _list_answers(e))


def _list_answers(e: Editing) -> set[str]:
    answers = set()
    for code, question in all_questions(e).items():
        answers.update(_expand(code, question))
        for name, column in question.get("rows", {}).items():
            answers.update(_expand(f"{code}.{name}", column if isinstance(column, dict) else {}))
    return answers


def _find_entries(e: Editing, answers: Collection[str]) -> list[dict[str, Any]]:
    return [entry for entry in e.get(_COUNTS_ONCE, ()) if not set(entry["answers"]).isdisjoint(answers)]


def _name_answers(e: Editing, path: Path) -> list[str]:
    # the path of a column is asks, section, group, rows, column
    name = ".".join(map(str, path[2::2]))
    return _expand(name, questions_at(e, path[:-1])[str(path[-1])])


def _expand(name: str, question: dict[str, Any]) -> list[str]:
    if get_kind(kind_of(question)).ends:
        return [f"{name}_from", f"{name}_to"]
    return [] if kind_of(question) == "rows" else [name]
