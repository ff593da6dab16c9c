"""The locales in which messages are written (i18n), and the fallback between them."""

from __future__ import annotations

from collections.abc import Iterable

LOCALES = ("zh-Hans", "zh-Hant", "en")
DEFAULT_LOCALE = "zh-Hans"


def closest(known: Iterable[str], preferred: str) -> str | None:
    """Return the best of the `known` languages for a reader: the `preferred` one, else the same one in the other
    script, else the first. Return None if there is none."""
    family = preferred.partition("-")[0]
    return min(known, key=lambda each: (each != preferred, each.partition("-")[0] != family), default=None)
