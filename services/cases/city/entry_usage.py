"""Finds what depends on an entry of the directory. Such an entry cannot be deleted, only closed."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from chassis.domain.places import Places
from onehall.contracts.city import (
    KINDS,
    Directory,
    EntryDifference,
    EntryError,
    InUse,
    Kind,
    PostCount,
    Text,
    Usage,
    office_code,
)
from onehall.contracts.successors import office_region
from services.cases.catalogue import handovers
from services.cases.city import directory, directory_validation, store
from services.cases.city.edit_context import Editing
from services.cases.city.workload import Work


@dataclass(frozen=True, slots=True)
class Dependants:
    """Everything that can depend on an entry. `bookings` are counted by hall and item."""

    places: Places
    workload: Sequence[Work]
    bookings: Mapping[tuple[str, str | None], int]
    posts: Sequence[PostCount] | None

    def count(self, kind: Kind | Literal["items"], code: str, name: Text, successor_name: Text | None) -> Usage:
        """Return what depends on an entry or a service. The workbook, the pages and the commands all show this."""
        work = [work for work in self.workload if code in self._list_entries_of_work(work)[kind]]
        items = {part.item for part in work}
        posts = [post for post in self.posts or () if self._is_post_of(kind, code, post)]
        return Usage(
            kind=kind,
            code=code,
            name=name,
            successor_name=successor_name,
            services=sum(not part.cases for part in work),
            cases=sum(part.cases for part in work),
            staff=None if self.posts is None else sum(post["staff"] for post in posts),
            clients=None if self.posts is None else sum(post["clients"] for post in posts),
            bookings=sum(
                count
                for (hall, item), count in self.bookings.items()
                if item in items or self._has_hall(kind, code, hall)
            ),
        )

    def _list_entries_of_work(self, work: Work) -> Mapping[str, Collection[str]]:
        departments = {
            code
            for department in work.departments
            for code in self.places.successors.list_competent(department, work.region, work.item)
        }
        return {
            "items": [work.item],
            "regions": [work.region, office_region(work.region)],
            "departments": departments,
            "offices": [office_code(department, office_region(work.region)) for department in departments],
            "halls": [],
        }

    def _is_post_of(self, kind: str, code: str, post: PostCount) -> bool:
        if kind == "departments":
            return post["department"] == code
        if kind == "offices":
            department, _, region = code.rpartition(".")
            at = self.places.region_of(post["hall"])
            # without a hall, somebody works for all offices of their department
            return post["department"] == department and (at is None or office_region(at) == region)
        return self._has_hall(kind, code, post["hall"])

    def _has_hall(self, kind: str, code: str, hall: str | None) -> bool:
        return (kind, code) in (("halls", hall), ("regions", self.places.region_of(hall)))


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
    """Refuse to delete a hall that has bookings, because the messages to their holders need its name."""
    remaining = {hall["code"] for hall in after["halls"]}
    ended = {(hall, line) for hall, line in _open_lines(before) if hall not in remaining}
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
    for handover in handovers.load(editing.session).successors.handovers:
        if kind == "departments":
            yield from ((code, "handovers") for code in (handover.department, handover.successor))
        elif kind == "offices":
            yield office_code(handover.department, handover.region), "handovers"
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
