"""A long list at a kiosk. It does not fit on the screen, so people type a part of an entry, and touch a match."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain import shared_lists
from contracts.questions import Form
from gateway.pages.forms.fields import Choice, Field

MAX_PROPOSALS: Final = 8


def list_of(item: Mapping[str, Any], field: Field) -> shared_lists.ChoiceList | None:
    question = Form.of(item).question(field.name)
    return shared_lists.get(question.schema["x-list"]) if question and question.kind == "list" else None


def is_search(item: Mapping[str, Any], field: Field) -> bool:
    """Return whether the answer to a question with a long list is none of its entries yet."""
    entries = list_of(item, field)
    return entries is not None and field.has_answer and field.value not in entries


def proposals(entries: shared_lists.ChoiceList, typed: str, language: str) -> list[Choice]:
    found = entries.search(typed) if typed and typed not in entries else [each for each, _ in entries.options(language)]
    return [Choice(each, entries.label(each, language)) for each in found[:MAX_PROPOSALS]]
