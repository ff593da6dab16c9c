"""Plausibility checks ("doubts"): find answers that cannot be true although the form accepts them: a typing error, or a
placeholder text.

Nothing is refused because of them. Some identity cards have a wrong birthday, and some names are unusual. So pages ask
whoever has typed the answer, and officers read what is odd.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from onehall.contracts.doubts import numbers, persons, words
from onehall.contracts.doubts.doubt import Doubt
from onehall.contracts.questions import flatten, held_licence

__all__ = ["Doubt", "find_doubts"]


def find_doubts(item: Mapping[str, Any], answers: Mapping[str, Any]) -> list[Doubt]:
    """Return the plausibility warnings about the answers to the form of a service item, in the order of the form.

    There is at most one warning for each field. `answers` have the spelling that we store. A warning about a cell
    names its key, such as `holders-k3-name`.
    """
    item, answers = flatten(item, answers)
    # nobody types this text
    answers.pop(held_licence.QUESTION, None)
    found: dict[str, Doubt] = {}
    for warning in _every(item, answers):
        found.setdefault(warning.field, warning)
    return [found[name] for name in item["form"]["properties"] if name in found]


def _every(item: Mapping[str, Any], answers: Mapping[str, Any]) -> Iterator[Doubt]:
    everybody = persons.persons_in(item)
    yield from words.find(item["form"], answers, {each.name for each in everybody})
    yield from persons.find(item["form"]["properties"], answers, everybody)
    yield from persons.find_in_rows(item["form"]["properties"], answers)
    yield from numbers.find(item["form"]["properties"], answers)
    yield from numbers.find_negative(item["form"]["properties"], answers)
    yield from numbers.find_counted_twice(item, answers)
