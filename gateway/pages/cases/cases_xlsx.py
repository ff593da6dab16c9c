"""Excel export (XLSX) of a list of cases, with the labels that staff read on the pages."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any, Final
from zoneinfo import ZoneInfo

from chassis.formats.xlsx.workbooks import Row, long_workbook
from gateway import city
from gateway.i18n import Catalogue
from gateway.pages.documents.attachments import OPEN
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases
from gateway.usecases import cases_csv
from gateway.web.outcome_words import name_outcome

COLUMNS: Final = (
    *("number", "item", "status", "submitted", "decided", "due", "due-on", "statutory-due-on", "answer-by"),
    *("department", "handled-by", "region", "channel", "kind", "updated", "item-code"),
)


async def stream(rpc: Rpc, pages: cases_csv.Pages, translate: Catalogue, zone: ZoneInfo) -> AsyncIterator[bytes]:
    """Yield the workbook in one piece. This is still an iterator, so that cancelling the download stops the work."""
    names = _Names(rpc, translate)

    async def parts() -> AsyncIterator[list[Row]]:
        async for rows in pages:
            await names.add(rows)
            yield await asyncio.to_thread(list, (cells(row, names, zone) for row in rows))

    headings = [translate(f"case-column.{name}") for name in COLUMNS]
    yield await long_workbook(headings, parts(), translate("sheet-name.cases"))


@dataclass(frozen=True, slots=True)
class _Names:
    """The names of the regions in the list. Its rows have only their codes."""

    rpc: Rpc
    translate: Catalogue
    regions: dict[str, str] = field(default_factory=dict)

    async def add(self, rows: Sequence[Mapping[str, Any]]) -> None:
        """Get the names that a page needs and no earlier page has needed. Those of regions outside the directory are in
        the national list, which `cases` has."""
        regions = {row["region"] for row in rows} - self.regions.keys()
        outside = sorted(code for code in regions if city.current().region(code) is None)
        found = (await self.rpc.call(cases.get_names, [], outside))["regions"] if outside else {}
        self.regions.update(
            {code: self.translate.pick(found.get(code)) or self.translate.word("region", code) for code in regions}
        )


def _describe_time_limit(row: Mapping[str, Any], translate: Catalogue) -> str:
    # the clock of an ended case stands, too, but nobody has paused it
    if row["due"] == "stopped" and row["status"] not in OPEN:
        return ""
    return translate.word("due-filter", row["due"])


def cells(row: Mapping[str, Any], names: _Names, zone: ZoneInfo) -> Row:
    """Return the cells of a case, in the order of `COLUMNS`."""
    translate = names.translate
    decided = _local(row["decided_at"], zone)
    return [
        row["number"],
        translate.pick(row["item_name"]),
        translate.office_word("status", name_outcome(row)),
        _local(row["submitted_at"], zone),
        decided and decided.date(),
        _describe_time_limit(row, translate),
        *(_day(row[name]) for name in ("due_on", "statutory_due_on", "answer_by")),
        translate.word("department", row["department"]),
        translate.word("department", row["handled_by"]),
        names.regions[row["region"]],
        translate.word("channel", row["channel"]),
        translate.word("kind", row["kind"]),
        _local(row["updated_at"], zone),
        row["item"],
    ]


def _local(iso: str | None, zone: ZoneInfo) -> datetime | None:
    return datetime.fromisoformat(iso).astimezone(zone) if iso else None


def _day(iso: str | None) -> date | None:
    return date.fromisoformat(iso) if iso else None
