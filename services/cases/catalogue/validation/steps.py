"""Validates the steps of one item as a graph: every step can be reached from the first, and leads to an end."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from services.cases.catalogue.validation import error_messages

LocalizedText = dict[str, str]


def errors_of(steps: Sequence[Mapping[str, Any]]) -> Iterator[tuple[str, LocalizedText]]:
    """Yield every error in the steps of an item, with its JSONPath in the item.

    The codes of the steps are unique already. An unknown next step is reported once and ignored in the other checks.
    """
    names = {step["code"]: step["name"] for step in steps}
    for index, step in enumerate(steps):
        for code in step["next"]:
            if code not in names:
                yield f"$.steps[{index}].next", error_messages.localize("step-unknown", step=step["code"], next=code)
    after = {step["code"]: [code for code in step["next"] if code in names] for step in steps}
    before = {code: [other for other in after if code in after[other]] for code in after}
    ends = [step["code"] for step in steps if not step["next"]]
    paths = _shortest_paths(after, [steps[0]["code"]])
    to_an_end = _shortest_paths(before, ends)
    for index, step in enumerate(steps):
        code = step["code"]
        if code not in paths:
            path = [*_leading_to(before, code), code]
            yield (
                f"$.steps[{index}]",
                error_messages.localize("step-unreachable", path=_named(path, names, is_cut_off=True)),
            )
        elif code not in to_an_end:
            yield f"$.steps[{index}]", error_messages.localize("step-endless", path=_named(paths[code], names))


def _shortest_paths(after: Mapping[str, Sequence[str]], starts: Sequence[str]) -> dict[str, list[str]]:
    """Return the shortest path from a start to each step that can be reached."""
    paths = {start: [start] for start in starts}
    queue = list(starts)
    for code in queue:
        for following in after[code]:
            if following not in paths:
                paths[following] = [*paths[code], following]
                queue.append(following)
    return paths


def _leading_to(before: Mapping[str, Sequence[str]], code: str) -> list[str]:
    """Return the chain of steps before a step that cannot be reached. None of these steps can be reached either."""
    chain: list[str] = []
    while True:
        first = chain[0] if chain else code
        earlier = next((each for each in before[first] if each != code and each not in chain), None)
        if earlier is None:
            return chain
        chain.insert(0, earlier)


def _named(path: Sequence[str], names: Mapping[str, Any], is_cut_off: bool = False) -> LocalizedText:
    parts = [error_messages.localize("item", name=names[code], code=code) for code in path]
    return error_messages.localize_path([error_messages.localize("nowhere"), *parts] if is_cut_off else parts)
