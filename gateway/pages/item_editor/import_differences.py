"""The differences of an imported list in words, and as a workbook. The page and the command share both."""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Iterator

from chassis.domain.responses.guide_import import ServiceDifference, WordedChange, WordedDifference, name_department
from chassis.formats.xlsx import workbooks
from gateway.i18n import Catalogue
from gateway.pages.item_editor.diff import Description, list_changes


def describe_differences(services: Iterable[ServiceDifference], translate: Catalogue) -> list[WordedDifference]:
    described: list[WordedDifference] = []
    for service in services:
        worded = service.copy()
        worded["changes"] = [*service["changes"], *_word_changes(service, translate)]
        described.append(worded)
    return described


def _word_changes(service: ServiceDifference, translate: Catalogue) -> Iterator[WordedChange]:
    if versions := service.get("versions"):
        before, after = _as_listed(versions["before"]), _as_listed(versions["after"])
        for change in list_changes(before, after, versions["names"], translate):
            if not change.is_translation:
                yield WordedChange(label=change.label, before=change.before, after=change.after)
    if bookings := service.get("bookings"):
        yield WordedChange(label=translate("booking.after-withdrawal"), before=str(bookings), after="0")


def _as_listed(item: Description) -> Description:
    """A list has no steps: they follow from `handling`."""
    return {**item, "steps": [], "department": name_department(item)}


async def write_workbook(services: Iterable[ServiceDifference], translate: Catalogue) -> bytes:
    rows = []
    for difference in await asyncio.to_thread(describe_differences, services, translate):
        kind = translate(f"import-kind.{difference['kind']}")
        state = translate.word("item-value", difference["is_open"])
        service = [kind, difference["name"], difference["code"], difference["department"], difference["region"], state]
        changes = [[change["label"], change["before"], change["after"]] for change in difference["changes"]]
        rows += [service + change for change in changes or [["", "", ""]]]
    headings = translate("guide-import.headings").split(",")
    return await workbooks.workbook(workbooks.Sheet(headings, rows, translate("guide-import.differences")))
