"""Keeps the languages of a custom template together when an operator changes only some of them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from chassis.util.chinese_scripts import to_traditional
from services.notify.locales import LOCALES

SIMPLIFIED: Final = "zh-Hans"
TRADITIONAL: Final = "zh-Hant"


@dataclass(frozen=True, slots=True)
class Revision:
    texts: dict[str, dict[str, str]]
    is_converted: bool
    """Whether a Traditional text was made from the Simplified one."""
    unchanged: list[str]
    """The languages that are as before, although another one has changed."""


def revise(before: Mapping[str, Mapping[str, str]], written: Mapping[str, Mapping[str, str]]) -> Revision:
    """Return the `written` texts. Where only the Simplified text has changed, the Traditional one is converted from
    it. The operator sees the result before publishing it."""
    texts = {locale: dict(written[locale]) for locale in LOCALES}
    is_converted = False
    for part, text in written[SIMPLIFIED].items():
        is_changed = text != before[SIMPLIFIED][part].strip()
        if is_changed and written[TRADITIONAL][part] == before[TRADITIONAL][part].strip():
            texts[TRADITIONAL][part] = to_traditional(text)
            is_converted = True
    unchanged = [locale for locale in LOCALES if _is_same(before[locale], texts[locale])]
    if len(unchanged) == len(LOCALES):
        unchanged.clear()
    return Revision(texts, is_converted, unchanged)


def _is_same(before: Mapping[str, str], after: Mapping[str, str]) -> bool:
    return all(text == before[part].strip() for part, text in after.items())
