"""Conditions on answers. `gateway/static/conditions.js` does the same in browsers, and has the same test cases."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Final, Protocol

from onehall.contracts.questions.decimals import number_of

_DAY: Final = re.compile("([0-9]{4}-[0-9]{2}-[0-9]{2})(?:T[0-9]{2}:[0-9]{2})?")

ANY_OF: Final = "any-of"
"""In the `if` of a source, the key of tests of which one is enough. No question has a hyphen in its name."""


class Answers(Protocol):
    def get(self, name: str, /) -> Any: ...


@dataclass(frozen=True, slots=True)
class Condition:
    """All of its parts must hold. An empty condition is always met, and is falsy."""

    one_of: Mapping[str, Sequence[Any]] = field(default_factory=dict)
    """The values of which a question must have one. Of several choices, any one is enough."""
    within: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """The bounds `from` and `to` of a number or a day. Both are inclusive."""
    any_of: tuple[Condition, ...] = ()
    """Groups of tests. In each group, one test is enough."""

    @classmethod
    def of(cls, part: Mapping[str, Any], prefix: str = "") -> Condition:
        """Read the keys `if`, `within` and `any`, which begin with `x-show-` in a field and with `only_` elsewhere."""
        groups = tuple(map(cls.of, part.get(f"{prefix}any", ())))
        return cls(part.get(f"{prefix}if", {}), part.get(f"{prefix}within", {}), groups)

    @classmethod
    def of_field(cls, schema: Mapping[str, Any]) -> Condition:
        return cls.of(schema, "x-show-")

    def as_keys(self, prefix: str = "") -> dict[str, Any]:
        parts = {"if": self.one_of, "within": self.within, "any": [group.as_keys() for group in self.any_of]}
        return {prefix + key: tests for key, tests in parts.items() if tests}

    def rename(self, new_name: Callable[[str], str]) -> Condition:
        return Condition(
            {new_name(name): values for name, values in self.one_of.items()},
            {new_name(name): bounds for name, bounds in self.within.items()},
            tuple(group.rename(new_name) for group in self.any_of),
        )

    @classmethod
    def of_entry(cls, entry: Mapping[str, Any]) -> Condition:
        """Read the condition of a step, or of what fails it."""
        return cls.of(entry, "only_")

    def __bool__(self) -> bool:
        return bool(self.one_of or self.within or self.any_of)

    @property
    def names(self) -> tuple[str, ...]:
        return (*self.one_of, *self.within, *(name for group in self.any_of for name in group.names))

    def without(self, names: Collection[str]) -> Condition:
        """Return what is left if the tests of these questions are met."""
        return Condition(
            {name: values for name, values in self.one_of.items() if name not in names},
            {name: bounds for name, bounds in self.within.items() if name not in names},
            tuple(group for group in self.any_of if not any(name in names for name in group.names)),
        )

    def decide(self, answers: Answers, names: Collection[str]) -> Condition | None:
        """Return what is left once these questions have their final answers, or None if it can no longer be met."""
        if not all(is_met for name, is_met in self._test(answers) if name in names):
            return None
        groups = tuple(
            group.without(names)
            for group in self.any_of
            if not any(is_met for name, is_met in group._test(answers) if name in names)
        )
        return replace(self.without(names), any_of=groups) if all(groups) else None

    def is_met(self, answers: Answers) -> bool:
        if not all(is_met for _, is_met in self._test(answers)):
            return False
        return all(any(is_met for _, is_met in group._test(answers)) for group in self.any_of)

    def _test(self, answers: Answers) -> Iterator[tuple[str, bool]]:
        for name, values in self.one_of.items():
            yield name, _is_one_of(answers.get(name), values)
        for name, bounds in self.within.items():
            yield name, _is_within(answers.get(name), bounds)


@dataclass(frozen=True, slots=True)
class Requirement:
    """An `if` of JSON Schema under which a question is required. Only `const`, `enum` and `required` are read, since
    people can follow those. `cases` validates with the whole schema."""

    condition: Condition
    answered: Sequence[str]
    """The questions that must have an answer. Any other question of the condition also meets it by having none."""
    is_else: bool

    @classmethod
    def of(cls, schema: Mapping[str, Any], *, is_else: bool) -> Requirement:
        fields = {name: each for name, each in schema.get("properties", {}).items() if isinstance(each, dict)}
        tests = {name: each.get("contains", each) for name, each in fields.items()}
        one_of = {name: each.get("enum", [each.get("const")]) for name, each in tests.items()}
        return cls(Condition(one_of), schema.get("required", ()), is_else)

    def applies(self, answers: Answers) -> bool:
        given = {name: values for name, values in self.condition.one_of.items() if answers.get(name) is not None}
        is_met = all(answers.get(name) is not None for name in self.answered) and Condition(given).is_met(answers)
        return is_met != self.is_else


def _is_one_of(answer: object, values: Sequence[Any]) -> bool:
    chosen = answer if isinstance(answer, list) else [answer]
    # types are compared, because in JSON `true` is not 1
    return any(type(each) is type(value) and each == value for each in chosen for value in values)


def _is_within(answer: object, bounds: Mapping[str, str]) -> bool:
    ordered = (bounds.get("from", answer), answer, bounds.get("to", answer))
    numbers = [number for each in ordered if (number := number_of(each)) is not None]
    if len(numbers) == len(ordered):
        return numbers == sorted(numbers)
    days = [day[1] for each in ordered if (day := _DAY.fullmatch(str(each)))]
    return len(days) == len(ordered) and days == sorted(days)
