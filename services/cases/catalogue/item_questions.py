"""Finds all questions of an item: those of its form and rows, of the records of steps, and of what is granted."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from onehall.contracts.questions import Form, Question
from onehall.contracts.questions.question import questions_of

Questions = Mapping[str, Question]


def walk_questions(description: Mapping[str, Any]) -> Iterator[tuple[str, Question, Form]]:
    """Yield each question with its JSONPath, and with a form of the questions that it may refer to."""
    application = questions_of(description.get("form", {}))
    yield from _walk("$.form", application, {})
    for index, step in enumerate(description.get("steps", ())):
        yield from _walk(f"$.steps[{index}].form", questions_of(step.get("form", {})), {})
    yield from _walk("$.result.granted", questions_of(description.get("result", {}).get("granted", {})), application)


def _walk(path: str, questions: Questions, outer: Questions) -> Iterator[tuple[str, Question, Form]]:
    readable = Form({**outer, **questions})
    for name, question in questions.items():
        yield f"{path}.properties.{name}", question, readable
        if question.columns:
            yield from _walk(f"{path}.properties.{name}.items", question.columns, readable.questions)
