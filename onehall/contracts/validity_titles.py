"""Recognises the dates that an office enters as the first and the last day of a result."""

from __future__ import annotations

import re
from typing import Final

_VALIDITY: Final = "(?:许可证?|证书|证件|证照)?有效(?:期限?|日期)"
_TITLES: Final = {
    "from": re.compile(f"{_VALIDITY}(?:自|起|起始日期?|（起）)"),
    "until": re.compile(f"{_VALIDITY}(?:至|止|截止日期?|（止）)?"),
}


def find_bound(name: str, title: str) -> str | None:
    """Return `from` or `until`. The Chinese title counts too, since the editor of release 0.5 gave random names."""
    for bound, pattern in _TITLES.items():
        if name == f"valid_{bound}" or pattern.fullmatch(title):
            return bound
    return None
