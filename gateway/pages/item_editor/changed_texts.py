"""Asks about each changed title and choice of a published question: is it only reworded, or new?

Until the editor says otherwise it is new, so a choice gets a new code, and begun forms ask the question again.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from difflib import SequenceMatcher
from functools import partial
from typing import Any, Final

from gateway.pages.item_editor.conditions import choices_of
from gateway.pages.item_editor.fields import Editing, Field, Kind, Path, chinese, reworded
from gateway.pages.item_editor.guessing import choice_code

SITUATIONS: Final = ("situations",)
_MAX_ASKED_CHOICES: Final = 30
"""A post has at most 200 fields."""
_MAX_RADIOS: Final = 5
_MIN_SIMILARITY: Final = 0.6
_NEGATIONS: Final = re.compile("[非不无未否没]")


class QuestionTexts:
    """The title and the choices of the question at a path, or of the `SITUATIONS`, in the draft and as published."""

    def __init__(self, e: Editing, path: Path) -> None:
        self._e = e
        self._path = path
        self._published = _find_question(e.draft.get("published", {}), path)
        self._declared_at: Path = ("situations_reworded",) if path == SITUATIONS else (*path, "reworded")

    def title_fields(self) -> Iterator[Field]:
        old = chinese(self._published.get("title"))
        new = chinese(self._question.get("title"))
        if old and new and old != new:
            options = {"": self._e.t("editor.changed-new-question"), new: self._e.t("editor.changed-reworded")}
            yield self._field("title-change", old, options, partial(self._declare, old))

    def choice_fields(self) -> Iterator[Field]:
        published = {code: chinese(label) for code, label in choices_of(self._published).items()}
        labels = [chinese(label) for label in choices_of(self._question).values()]
        added = [label for label in labels if label not in published.values()]
        gone = [code for code, label in published.items() if label not in labels]
        for code in gone[:_MAX_ASKED_CHOICES] if added else ():
            options = {"": self._e.t("editor.changed-new-choice")}
            options |= {label: self._e.t("editor.changed-reworded-to", text=label) for label in added}
            name = f"choice-change{list(published).index(code)}"
            yield self._field(name, published[code], options, partial(self._declare_choice, code))

    def set_labels(self, labels: Sequence[str]) -> None:
        """Replace the choices. A published code goes only to its own label, or to the declared rewording of that."""
        published = choices_of(self._published)
        previous = choices_of(self._question)
        codes = {chinese(label): code for code, label in previous.items()}
        gone = [label for label in codes if label not in labels]
        added = [label for label in labels if label not in codes]
        if len(gone) == len(added) == 1 and codes[gone[0]] not in published and is_retyped(gone[0], added[0]):
            # nobody has chosen it yet, but conditions may name it
            codes[added[0]] = codes[gone[0]]
        for code, text in published.items():
            codes[chinese(text)] = code
            codes.setdefault(self._declared.get(chinese(text), ""), code)
        choices: dict[str, Any] = {}
        for label in dict.fromkeys(labels):
            code = codes.get(label, "")
            if not code or code in choices:
                code = self._new_code(label, [*published, *previous, *choices])
            choices[code] = reworded(previous.get(code, published.get(code)), label)
        self._put_choices(choices)

    @property
    def _question(self) -> dict[str, Any]:
        if self._path == SITUATIONS:
            return _find_question(self._e.source, SITUATIONS)
        return _long_form(self._e.get(self._path, {}))

    @property
    def _declared(self) -> dict[str, str]:
        return self._e.rest(self._declared_at, ())

    def _field(self, name: str, old: str, options: dict[str, str], write: Callable[[str], None]) -> Field:
        declared = self._declared.get(old, "")
        label = self._e.t("editor.changed-text", text=old)
        value = declared if declared in options else ""
        kind: Kind = "radios" if len(options) <= _MAX_RADIOS else "select"
        return Field(self._declared_at, label, kind, options=options, value=value, write=write, name=name)

    def _declare(self, old: str, new: str) -> None:
        declared = self._e.rest(self._declared_at, [old])
        if new:
            declared[old] = new
        self._e.put(self._declared_at, declared or None)

    def _declare_choice(self, code: str, new: str) -> None:
        """Give a published code to the choice with the label `new`, and take it from any other."""
        published = choices_of(self._published)
        previous = choices_of(self._question)
        self._declare(chinese(published[code]), new)
        choices = {}
        for own_code, label in previous.items():
            if chinese(label) == new:
                choices[code] = label if isinstance(label, dict) else reworded(published[code], new)
            elif own_code == code:
                choices[self._new_code(chinese(label), [*published, *previous])] = chinese(label)
            else:
                choices[own_code] = label
        self._put_choices(choices)

    def _new_code(self, label: str, taken: Sequence[str]) -> str:
        return label if isinstance(self._question.get("choices"), list) else choice_code(label, taken)

    def _put_choices(self, choices: dict[str, Any]) -> None:
        if self._path == SITUATIONS:
            self._e.put(SITUATIONS, [{"code": code, "name": name} for code, name in choices.items()] or None)
            return
        is_list = isinstance(self._question.get("choices"), list) and list(choices) == list(choices.values())
        self._e.put((*self._path, "choices"), list(choices) if is_list else choices)
        self._e.put((*self._path, "example"), None)


def _find_question(source: dict[str, Any], path: Path) -> dict[str, Any]:
    """Return a question or a column of the form in whichever section it is. Staff answer those of steps and results
    under the version of their case, so they are not looked for."""
    if path == SITUATIONS:
        return {"choices": {entry["code"]: entry["name"] for entry in source.get("situations", ())}}
    sections = source.get("asks", {}).values() if path[0] == "asks" else ()
    question = _long_form(next((section[path[2]] for section in sections if path[2] in section), {}))
    return _long_form(question.get("rows", {}).get(path[-1], {})) if len(path) > 3 else question


def _long_form(question: str | dict[str, Any]) -> dict[str, Any]:
    return {"title": question} if isinstance(question, str) else question


def is_retyped(old: str, new: str) -> bool:
    if _NEGATIONS.findall(old) != _NEGATIONS.findall(new):
        return False
    # a label is saved while it is being typed
    is_continued = old.startswith(new) or new.startswith(old)
    return is_continued or SequenceMatcher(None, old[:100], new[:100]).ratio() >= _MIN_SIMILARITY
