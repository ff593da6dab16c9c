"""The differences of an imported list in words, and as a workbook. The page and the command share both."""

from __future__ import annotations

from collections.abc import Iterable

from gateway.files.xlsx import workbooks
from gateway.i18n import Catalogue
from gateway.pages.item_editor.diff import Description, list_changes
from onehall.contracts.responses.guide_import import Kind, WordedChange, WordedDifference


def describe_difference(
    kind: Kind, before: Description, after: Description, names: Description, translate: Catalogue, bookings: int = 0
) -> WordedDifference:
    item = after or before
    changes = []
    if before and after:
        changes = [
            WordedChange(label=change.label, before=change.before, after=change.after)
            for change in list_changes(_as_listed(before), _as_listed(after), names, translate)
            if not change.is_translation
        ]
    if bookings:
        changes.append(WordedChange(label=translate("booking.after-withdrawal"), before=str(bookings), after="0"))
    return {
        "kind": kind,
        "code": item["code"],
        "name": item["name"]["zh-Hans"],
        "department": _name_department(item),
        "region": item["region"],
        "is_open": item["online"],
        "changes": changes,
    }


def _as_listed(item: Description) -> Description:
    """A list has no steps: they follow from `handling`. And the code of a new department has no translation yet."""
    return {**item, "steps": [], "department": _name_department(item)}


def _name_department(item: Description) -> str:
    return str(item.get("department_name", {}).get("zh-Hans", item["department"]))


async def write_workbook(differences: Iterable[WordedDifference], translate: Catalogue) -> bytes:
    rows = []
    for difference in differences:
        kind = translate(f"import-kind.{difference['kind']}")
        state = translate.word("item-value", difference["is_open"])
        service = [kind, difference["name"], difference["code"], difference["department"], difference["region"], state]
        changes = [[change["label"], change["before"], change["after"]] for change in difference["changes"]]
        rows += [service + change for change in changes or [["", "", ""]]]
    headings = translate("guide-import.headings").split(",")
    return await workbooks.workbook(workbooks.Sheet(headings, rows, translate("guide-import.differences")))
