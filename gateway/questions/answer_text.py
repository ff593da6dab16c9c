"""Formats the answers that a result states, for its pages and its PDF."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from chassis.domain.responses.result_drafts import GRANTED_ROWS
from gateway.i18n import Catalogue
from gateway.questions.presentations import get_presentation
from onehall.contracts.questions import decimals


def title_with_unit(title: str, unit: str) -> str:
    return f"{title} ({unit})" if unit and f"{unit})" not in title.replace("）", ")") else title


def answer_in_words(field: dict[str, Any], translate: Catalogue) -> str:
    """Return an answer as people read it. `field` has its `value`, `format` and `labels`."""
    value = field["value"]
    if isinstance(value, bool):
        return translate("form.yes" if value else "form.no")
    if str(value) in field["labels"]:
        return translate.pick(field["labels"][str(value)])
    if display := get_presentation(field["format"]).display:
        return display(translate, str(value))
    return decimals.with_unit(value, translate.pick(field.get("unit")))


def granted_in_words(result: dict[str, Any], translate: Catalogue) -> list[tuple[str, str]]:
    """Return what the office has granted, in pairs of a title and a text. `result` is one that `cases` shows to readers
    of the case."""
    names = {*result["granted"], *GRANTED_ROWS}
    return in_words([row for row in _list_rows(result) if row["name"] in names], translate)


def stated_in_words(result: dict[str, Any], translate: Catalogue) -> list[tuple[str, str]]:
    """Return what a result states besides what was granted, such as the holder's address."""
    names = {*result["granted"], *GRANTED_ROWS}
    return in_words([row for row in _list_rows(result) if row["name"] not in names], translate)


def _list_rows(result: dict[str, Any]) -> list[dict[str, Any]]:
    return [*result["fields"], *result.get("particulars", ())]


def in_words(fields: Iterable[dict[str, Any]], translate: Catalogue) -> list[tuple[str, str]]:
    """Return fields of a result in pairs of a title and a text."""
    return [
        (translate.pick(field["title"]), mark_statement(answer_in_words(field, translate), field, translate))
        for field in fields
    ]


def mark_statement(words: str, field: Mapping[str, Any], translate: Catalogue) -> str:
    return translate("statement.marked", value=words) if field.get("is_statement") else words
