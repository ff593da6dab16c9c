"""Formats the answers that a result states, for its pages and its PDF."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NotRequired, ReadOnly, TypedDict

from chassis.domain.responses import LanguageText
from chassis.domain.responses.open_data import Answer
from chassis.domain.responses.result_drafts import GRANTED_ROWS
from chassis.domain.responses.results import ResultView, StatedField
from gateway.i18n import Catalogue
from gateway.questions.presentations import get_presentation
from onehall.contracts.questions import decimals


def title_with_unit(title: str, unit: str) -> str:
    return f"{title} ({unit})" if unit and f"{unit})" not in title.replace("）", ")") else title


class Value(TypedDict):
    """What is needed to put a value into words. A `StatedField` has it, and so has a field of a case's package."""

    value: ReadOnly[Answer]
    format: ReadOnly[str | None]
    labels: ReadOnly[dict[str, LanguageText]]
    unit: ReadOnly[NotRequired[LanguageText | None]]


class TitledValue(Value):
    title: ReadOnly[LanguageText]
    is_statement: ReadOnly[NotRequired[bool]]


def answer_in_words(field: Value, translate: Catalogue) -> str:
    """Return an answer as people read it."""
    value = field["value"]
    if isinstance(value, bool):
        return translate("form.yes" if value else "form.no")
    if str(value) in field["labels"]:
        return translate.pick(field["labels"][str(value)])
    if display := get_presentation(field["format"]).display:
        return display(translate, str(value))
    return decimals.with_unit(value, translate.pick(field.get("unit")))


def granted_in_words(result: ResultView, translate: Catalogue) -> list[tuple[str, str]]:
    """Return what the office has granted, in pairs of a title and a text."""
    names = {*result["granted"], *GRANTED_ROWS}
    return in_words([row for row in _list_rows(result) if row["name"] in names], translate)


def stated_in_words(result: ResultView, translate: Catalogue) -> list[tuple[str, str]]:
    """Return what a result states besides what was granted, such as the holder's address."""
    names = {*result["granted"], *GRANTED_ROWS}
    return in_words([row for row in _list_rows(result) if row["name"] not in names], translate)


def _list_rows(result: ResultView) -> list[StatedField]:
    return [*result["fields"], *result.get("particulars", ())]


def in_words(fields: Iterable[TitledValue], translate: Catalogue) -> list[tuple[str, str]]:
    """Return fields of a result in pairs of a title and a text."""
    return [
        (translate.pick(field["title"]), mark_statement(answer_in_words(field, translate), field, translate))
        for field in fields
    ]


def mark_statement(words: str, field: Mapping[str, object], translate: Catalogue) -> str:
    return translate("statement.marked", value=words) if field.get("is_statement") else words
