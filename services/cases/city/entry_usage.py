"""Finds what still uses an entry of the directory. Such an entry cannot be deleted, only closed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from onehall.contracts.city import KINDS, Directory, EntryDifference, EntryError, InUse, Kind, office_code
from services.cases.city import directory, directory_validation, store
from services.cases.city.edit_context import Editing


def errors_of_deletions(
    editing: Editing, after: Directory, differences: Sequence[EntryDifference], in_use: InUse
) -> list[EntryError]:
    errors = []
    for kind in KINDS:
        deleted = [each["code"] for each in differences if (each["kind"], each["change"]) == (kind, "deleted")]
        if not deleted:
            continue
        users = dict(_uses(editing, kind, after, in_use))
        users |= store.find_uses(editing.session, kind, [code for code in deleted if code not in users])
        errors += [
            directory_validation.error(kind, code, "code", f"used-by-{users[code]}")
            for code in deleted
            if code in users
        ]
    return errors


def errors_of_bookings(editing: Editing, before: Directory, after: Directory) -> list[EntryError]:
    """Refuse to end a line that has bookings, also by closing or deleting its hall: their holders would still come."""
    ended = _open_lines(before) - _open_lines(after)
    booked = store.count_bookings(editing.session, {hall for hall, _ in ended}) if ended else {}
    return [
        directory_validation.error("halls", hall, "lines", "line-booked", value=line, count=str(booked[hall, line]))
        for hall, line in sorted(ended & booked.keys())
    ]


def _open_lines(entries: Directory) -> set[tuple[str, str]]:
    halls = [hall for hall in entries["halls"] if not hall.get("closed")]
    return {(hall["code"], line["letter"]) for hall in halls for line in hall.get("lines", ())}


def _uses(editing: Editing, kind: Kind, after: Directory, in_use: InUse) -> Iterator[tuple[str, str]]:
    """Yield codes with what uses them. The last user of a code is named: the one that is hardest to change."""
    # an entry that has errors may lack fields
    items = editing.catalogue.all()
    if kind == "regions":
        yield from ((each.get("region", ""), "offices") for each in after["offices"])
        yield from ((each.get("region", ""), "halls") for each in after["halls"])
        yield from ((code, "items") for item in items for code in (item.region, item.region[:6]))
    elif kind == "departments":
        yield editing.front_office, "settings"
        yield from ((each.get("department", ""), "offices") for each in after["offices"])
        yield from ((code, "halls") for each in after["halls"] for code in each.get("departments", ()))
        yield from ((code, "staff") for code in in_use["departments"])
        yield from ((code, "items") for code in directory.departments_of(editing.catalogue))
    elif kind == "offices":
        for item in items:
            yield from ((office_code(code, item.region[:6]), "items") for code in (item.department, item.authority))
    elif kind == "halls":
        yield from ((code, "staff") for code in in_use["halls"])
