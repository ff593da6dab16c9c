"""Completes the texts that operators have entered with the languages that they have left out."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, cast

from chassis.util.chinese_scripts import to_traditional
from onehall.contracts.city import Text


def completed[Holder](holder: Holder) -> Holder:
    """Return a directory, a site or a part of one with all three languages in every text."""
    return cast("Holder", _mapped(holder, lambda text: _derived(text) | text))


def without_derived[Holder](holder: Holder) -> Holder:
    """Undo `completed`, so that the other languages follow when somebody changes the Chinese text."""

    def entered(text: Text) -> Text:
        derived = _derived(text)
        return {language: each for language, each in text.items() if language == "zh-Hans" or each != derived[language]}

    return cast("Holder", _mapped(holder, entered))


def _derived(text: Text) -> Text:
    chinese = text["zh-Hans"]
    return {"zh-Hans": chinese, "zh-Hant": to_traditional(chinese), "en": chinese}


def _mapped(value: Any, convert: Callable[[Text], Text]) -> Any:
    if isinstance(value, list):
        return [_mapped(each, convert) for each in value]
    if not isinstance(value, dict):
        return value
    return convert(value) if "zh-Hans" in value else {name: _mapped(each, convert) for name, each in value.items()}
