"""By how much a time limit may be extended, and under which rule."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

MAX_DAYS: Final = 365
MAX_RULE: Final = 200


@dataclass(frozen=True, slots=True)
class Extension:
    days: int
    """Working days, also for an item that counts calendar days."""
    rule: Mapping[str, str]
    """The law and its article, by language."""


@dataclass(frozen=True, slots=True)
class ExtensionTerms:
    longest: Extension | None = None
    is_settled: bool = False
    """Otherwise the supervisor enters the days and the rule, and `longest` only prefills them."""

    @property
    def max_days(self) -> int:
        return self.longest.days if self.longest else MAX_DAYS

    def choose(self, days: int | None, rule: str | None) -> Extension:
        """Return the extension for a supervisor's valid input."""
        if self.longest and (self.is_settled or rule in self.longest.rule.values()):
            return Extension(days or self.longest.days, self.longest.rule)
        assert days  # noqa: S101
        assert rule  # noqa: S101
        return Extension(days, {"zh-Hans": rule})


UNKNOWN_TERMS: Final = ExtensionTerms()

GENERAL_LICENCE_DAYS: Final = 20
OF_GENERAL_LICENCE: Final = Extension(
    10,
    {
        "zh-Hans": "《中华人民共和国行政许可法》第四十二条",
        "zh-Hant": "《中華人民共和國行政許可法》第四十二條",
        "en": "Administrative Licensing Law, article 42",
    },
)
"""It yields to every other law and regulation, so it holds only for a licence with that article's own limit."""

OF_INFORMATION_REQUEST: Final = Extension(
    20,
    {
        "zh-Hans": "《中华人民共和国政府信息公开条例》第三十三条",
        "zh-Hant": "《中華人民共和國政府信息公開條例》第三十三條",
        "en": "Regulations on Open Government Information, article 33",
    },
)
