"""Region codes: 6 digits for a county or a larger region (GB/T 2260), 9 for a township, and 12 for a village."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

PATTERN: Final = re.compile("[1-9][0-9]{5}(?:[0-9]{3}){0,2}")
MUNICIPALITIES: Final = ("11", "12", "31", "50")
"""The provinces that are one city: 北京, 天津, 上海 and 重庆. The codes of their districts and counties differ in the
third and fourth digit."""


@dataclass(frozen=True, slots=True)
class RegionCode:
    """Statistical lists pad codes with zeros, so `330502001` and `330502001000` are one township. Both spellings are
    stored and part of routing keys, so they are compared here and never rewritten."""

    written: str

    @property
    def short(self) -> str:
        """The code without padding."""
        code = self.written
        while len(code) in (9, 12) and code.endswith("000"):
            code = code[:-3]
        return code

    @property
    def city(self) -> str:
        digits = 2 if self.written.startswith(MUNICIPALITIES) else 4
        return self.written[:digits].ljust(6, "0")

    @property
    def county(self) -> str:
        """The county of a township or village. Any other region is returned as it is."""
        return self.written[:6]

    @property
    def township(self) -> str | None:
        """The nine digits of a township, or of a village's township."""
        return self.written[:9] if len(self.short) > 6 else None

    @property
    def parents(self) -> list[str]:
        """The short codes of the regions that contain this one, the province first."""
        code = self.short
        path = dict.fromkeys((f"{code[:2]}0000", f"{code[:4]}00", code[:6], code[:9]))
        return [parent for parent in path if parent != code]

    def part_of(self, area: str | None) -> str:
        """Return the short code of the row in which this region counts in a table of `area`, which contains it.

        The rows of a county are its townships, and those of anything larger are counties. What is the area's own has
        the area's code.
        """
        if area and RegionCode(area).county == self.county:
            return self.township or self.county
        return self.county

    def find_in[T](self, by_code: Mapping[str, T]) -> T | None:
        """Return the value for this region, whichever spelling its key has."""
        for spelling in (self.written, self.short, self.short.ljust(12, "0")):
            if spelling in by_code:
                return by_code[spelling]
        return None


def are_different_townships(one: str | None, other: str | None) -> bool:
    """Compare two values of `RegionCode.township`. A county differs from none of its townships."""
    return one is not None and other is not None and one != other
