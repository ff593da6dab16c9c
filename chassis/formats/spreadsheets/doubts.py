"""Collects the doubts and faults of a sheet in its review, and answers the doubts with the person's choices."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.formats.spreadsheets.layouts import Column
from chassis.formats.spreadsheets.review import Choices, Doubt, DoubtKind, Fault, FaultKind, Option, Review


def offer(*values: str) -> list[Option]:
    return [Option(value=value, text="") for value in values]


class Doubts:
    """`choices` is None for a command, which cannot ask. `prefix` tells the doubts of several sheets apart."""

    def __init__(self, review: Review, choices: Choices | None, prefix: str) -> None:
        self._review = review
        self._choices = choices
        self._prefix = prefix
        self._asked: dict[str, Doubt] = {}

    @property
    def can_ask(self) -> bool:
        return self._choices is not None

    def get_choice(self, kind: DoubtKind, column: Column | None = None) -> str | None:
        return (self._choices or {}).get(self._identify(kind, column))

    def ask(
        self, kind: DoubtKind, options: Sequence[Option], column: Column | None = None, line: int = 0
    ) -> str | None:
        """Note the doubt, or a further line of it. Return the chosen value, or None while it is open."""
        name = self._identify(kind, column)
        if name not in self._asked:
            choice = self.get_choice(kind, column)
            chosen = choice if any(option["value"] == choice for option in options) else None
            title = column.title if column else ""
            self._asked[name] = Doubt(id=name, kind=kind, title=title, lines=[], options=list(options), chosen=chosen)
            self._review["doubts"].append(self._asked[name])
        doubt = self._asked[name]
        if line and line not in doubt["lines"][-1:]:
            doubt["lines"].append(line)
        return doubt["chosen"]

    def note_fault(self, kind: FaultKind, title: str, line: int) -> None:
        for fault in self._review["faults"]:
            if fault["kind"] == kind and fault["title"] == title:
                fault["lines"].append(line)
                return
        self._review["faults"].append(Fault(kind=kind, title=title, lines=[line]))

    def _identify(self, kind: DoubtKind, column: Column | None) -> str:
        return f"{self._prefix}.{kind}.{column.key}" if column else f"{self._prefix}.{kind}"
