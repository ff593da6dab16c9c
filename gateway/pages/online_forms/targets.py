"""What a place can print of a question: its answer, a choice's tick, an end of a period, or a column."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from chassis.domain.paper_forms.layout import Slot
from chassis.domain.question_kinds import get_kind
from gateway.pages.item_editor import conditions
from gateway.pages.item_editor.fields import Editing, chinese


class Target(NamedTuple):
    """The fields of a `Slot` that name an answer."""

    question: str
    column: str | None = None
    choice: str | bool | None = None

    @classmethod
    def from_slot(cls, slot: Slot) -> Target:
        return cls(slot.question, slot.column, slot.choice)

    def __str__(self) -> str:
        """The value of its option in a form."""
        return "/".join("" if part is None else str(part) for part in self)


class NamedTarget(NamedTuple):
    code: str
    """The code of its question, without an ending such as `_from`."""
    label: str

    @property
    def choice_label(self) -> str:
        return self.label.rpartition(" ☑ ")[2]


def list_targets(e: Editing) -> dict[Target, NamedTarget]:
    return {
        target: NamedTarget(code, label)
        for code, question in conditions.all_questions(e).items()
        for target, label in _iter_targets(e, code, question)
    }


def _iter_targets(e: Editing, code: str, question: Mapping[str, Any]) -> Iterator[tuple[Target, str]]:
    title = chinese(question.get("title"))
    if "rows" in question:
        for name, column in question["rows"].items():
            for target, label in _iter_targets(e, name, {"title": column} if isinstance(column, str) else column):
                yield Target(code, target.question, target.choice), f"{title} › {label}"
        return
    yield Target(code), title
    for choice, label in conditions.list_answers(e, question).items():
        yield Target(code, choice=choice), f"{title} ☑ {label}"
    if question.get("other"):
        yield Target(f"{code}_other"), e.t("online-forms.other-text", title=title)
    if get_kind(conditions.kind_of(question)).ends:
        for end in ("from", "to"):
            yield Target(f"{code}_{end}"), e.t(f"item-answer.{end}", title=title)
