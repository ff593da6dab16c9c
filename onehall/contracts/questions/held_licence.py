"""The question by which an application names the licence that it replaces or ends.

The answer is the number of a result, or `PAPER`. As an ordinary answer it is saved, corrected and sent like any other.
Only its choices depend on the applicant.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

QUESTION: Final = "held_licence"
PAPER: Final = "paper"
HAS_UNLISTED: Final = "x-has-unlisted"
"""The keyword of the question if the applicant has older licences than its choices. Pages then also take a number."""


def is_in(item: Mapping[str, Any]) -> bool:
    return "effect" in (item.get("result") or {}) and QUESTION in (item.get("form") or {}).get("properties", {})


def find_number(answers: Mapping[str, Any]) -> str | None:
    answer = answers.get(QUESTION)
    if isinstance(answer, str) and answer not in ("", PAPER):
        return answer
    return None


def with_choices(
    item: dict[str, Any], labels: Mapping[str, Mapping[str, str]], *, has_unlisted: bool = False
) -> dict[str, Any]:
    """Return the item as one applicant's pages show it. `labels` describe the licences, by their numbers."""
    questions = item["form"]["properties"]
    choices = {**labels, PAPER: questions[QUESTION].get("x-labels", {}).get(PAPER, {})}
    question = questions[QUESTION] | {"enum": list(choices), "x-labels": choices}
    if has_unlisted:
        question[HAS_UNLISTED] = True
    return item | {"form": item["form"] | {"properties": questions | {QUESTION: question}}}
