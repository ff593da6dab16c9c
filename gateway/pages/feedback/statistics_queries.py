"""Loads the public statistics, and the names of the departments, items and so on in them. This takes two RPCs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from chassis.domain.responses.document_figures import DocumentFigures
from gateway.i18n import Catalogue
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, rating
from onehall.contracts.region_code import RegionCode

LISTS: Final[Mapping[str, str]] = {
    "months": "month",
    "departments": "department",
    "districts": "district",
    "regions": "region",
    "items": "item",
    "halls": "hall",
    "channels": "channel",
}
"""The names of the lists of statistics. Each is mapped to the member of its rows that says what the row is about, such
as `department`."""
TABLES: Final = {kind: member for kind, member in LISTS.items() if kind != "regions"}
"""The lists that the page and the PDF show. They have regions with their parts, and the files for spreadsheets both."""
# in the order of the arguments of `cases.get_names`
_NAMED: Final = ("departments", "regions", "items", "halls")


@dataclass(frozen=True, slots=True)
class PublicStatistics:
    """Public statistics about ratings, with the names of the departments, items and so on in them.

    `counted` is the response of `rating.get_figures`. `names` has the name of each code, for each of the `LISTS`.
    """

    counted: dict[str, Any]
    names: dict[str, dict[str, dict[str, str]]]
    documents: DocumentFigures | None = None

    def name(self, kind: str, code: str, translate: Catalogue) -> str:
        """Return the name of a department, item and so on, or of a month. `kind` is the one of `LISTS` that contains
        the `code`."""
        if kind == "months":
            return translate.month(code)
        if kind == "districts":
            name = self.name("regions", code, translate)
            has_parts = any(code in RegionCode(row["district"]).parents for row in self.counted["districts"])
            return translate("public-figures.own", region=name) if has_parts else name
        if kind in self.names and code in self.names[kind]:
            return translate.pick(self.names[kind][code])
        return translate.word(LISTS[kind], code)

    def count(self, value: int | None, translate: Catalogue) -> str:
        if value is None:
            return translate("public-figures.fewer", count=self.counted["smallest_count"])
        return f"{value:,}"


async def load(rpc: Rpc, filters: Mapping[str, str], *, with_documents: bool = False) -> PublicStatistics:
    """Get the public statistics, and the names of everything in them. `filters` may have the filters `department`,
    `region` and `month`. If a filter is invalid, `counted["faults"]` says so."""
    counted = await rpc.call(rating.get_figures, *(filters.get(name) for name in ("department", "region", "month")))
    codes = {kind: {row[LISTS[kind]] for row in counted[kind]} for kind in _NAMED}
    codes["regions"].update(row["district"] for row in counted["districts"])
    for kind in ("departments", "regions"):
        codes[kind].update(counted["known"][kind])
    if with_documents and not counted["faults"]:
        period = {**filters, "since": counted["from"], "until": counted["until"]}
        named = {kind: sorted(codes[kind]) for kind in _NAMED}
        documents = await rpc.call(cases.get_document_figures, period, counted["smallest_count"], named)
        return PublicStatistics(counted, documents["names"], documents)
    names = await rpc.call(cases.get_names, *(sorted(codes[kind]) for kind in _NAMED))
    return PublicStatistics(counted, names)


def share(row: Mapping[str, Any], name: str, translate: Catalogue) -> str:
    """Return a share in percent, with up to four digits."""
    if row[name] is None:
        return "–"
    # with a space at which no line breaks
    percent = f"{row[name] * 100:.4g}\N{NO-BREAK SPACE}%"
    if upper := row["upper_bounds"].get(name):
        return f"{row[name] * 100:.4g}–{upper * 100:.4g}\N{NO-BREAK SPACE}%"
    bound = row["bounds"].get(name)
    return translate(f"public-figures.{bound}", share=percent) if bound else percent
