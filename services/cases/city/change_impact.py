"""Works out what a change of the directory hands over and what it would strand, before it is saved."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from chassis.domain.places import Places
from chassis.util import clock
from onehall.contracts.city import (
    KINDS,
    ChangeResult,
    Directory,
    EntryDifference,
    EntryError,
    InUse,
    Kind,
    PostCount,
    Unstaffed,
    Usage,
)
from onehall.contracts.successors import Successors
from services.cases.catalogue import handovers
from services.cases.city import directory, directory_diff, store, succession, workload
from services.cases.city.booking_impact import BookingImpact
from services.cases.city.cross_region import city_directory
from services.cases.city.edit_context import Editing
from services.cases.city.entry_usage import Dependants


@dataclass(frozen=True)
class Impact:
    """The impact of a change whose entries and `moves` are valid. One that only edits texts reads no cases."""

    editing: Editing
    before: Directory
    after: Directory
    differences: Sequence[EntryDifference]
    moves: Mapping[str, str]
    in_use: InUse

    @cached_property
    def successors(self) -> Successors:
        derived = succession.derive(self.after, self._successors_before.moves)
        return succession.with_moves(derived, self.editing.catalogue, self.moves)

    @property
    def hands_over(self) -> bool:
        return self.successors != self._successors_before

    def preview(self, revision: int) -> ChangeResult:
        result = ChangeResult(revision=revision, differences=list(self.differences), errors=self._list_errors())
        if usage := list(self._list_usage()):
            result["usage"] = usage
        if returning := list(self._list_returning()):
            result["returning"] = returning
        if unstaffed := self._list_unstaffed():
            result["unstaffed"] = unstaffed
        if not result["errors"] and self.on_bookings and (bookings := self.on_bookings.preview()):
            result["bookings"] = bookings
        return result

    @cached_property
    def on_bookings(self) -> BookingImpact | None:
        """None if the change cannot affect a booking."""
        changes_halls = any(difference["kind"] in ("halls", "regions") for difference in self.differences)
        if not ((changes_halls or self.hands_over) and any(hall.get("lines") for hall in self.before["halls"])):
            return None
        before = city_directory.Places.of(directory.for_readers(self.before), self._successors_before)
        after = city_directory.Places.of(directory.for_readers(self.after), self.successors)
        return BookingImpact(self.editing, before, after, clock.now())

    def _list_errors(self) -> list[EntryError]:
        if not (self._closed or self.hands_over):
            return []
        errors = list(succession.check_handovers(self.after, self._successors_before, self.successors))
        before = self.before, self._successors_before
        return errors or succession.check_stranded(self._workload, before, (self.after, self.successors))

    def _list_usage(self) -> Iterator[Usage]:
        if not (self._closed or self.moves):
            return
        bookings = store.count_bookings_by_item(self.editing.session)
        dependants = Dependants(self._places_before, self._workload, bookings, self._posts_after)
        names = {department["code"]: department["name"] for department in self.after["departments"]}
        for difference, successor in self._closed:
            usage = dependants.count(difference["kind"], difference["code"], difference["name"], names.get(successor))
            if difference["change"] == "changed" or usage["services"] or usage["cases"]:
                yield usage
        for item, department in self.moves.items():
            yield dependants.count("items", item, self.editing.catalogue.get(item).name, names[department])

    def _list_returning(self) -> Iterator[Usage]:
        """Yield each reopened department and office that had a successor, with the work that it takes back."""
        if not self.hands_over:
            return
        moving = [work for work in self._workload if self._is_handed_over(work)]
        dependants = Dependants(self._places_before, moving, {}, None)
        departments = directory_diff.by_code(self.before, "departments")
        entries = {"departments": departments, "offices": directory_diff.by_code(self.before, "offices")}
        closed = {(difference["kind"], difference["code"]) for difference, _ in self._closed}
        for difference in self.differences:
            kind, code = difference["kind"], difference["code"]
            successor = entries.get(kind, {}).get(code, {}).get("successor")
            if successor and "closed" in difference["fields"] and (kind, code) not in closed:
                yield dependants.count(kind, code, difference["name"], departments[successor]["name"])

    def _list_unstaffed(self) -> list[Unstaffed]:
        """Return the services that have an officer now, and none after the change."""
        moves_hall = any("region" in difference["fields"] for difference in self.differences)
        if self._posts_after is None or not (self.hands_over or moves_hall or self.in_use.get("post_changes")):
            return []
        systems = self.editing.catalogue.systems
        staffed = workload.list_staffed(self._workload, self._places_before, self.in_use["posts"], systems)
        # a department's system does not follow its services to the successor
        moved = {work.item for work in staffed if self._is_handed_over(work)}
        places = Places.of(self.after, self.successors)
        return workload.list_unstaffed(staffed, places, self._posts_after, systems.keys() - moved)

    def _is_handed_over(self, work: workload.Work) -> bool:
        return work.responsible(self.successors) != work.responsible(self._successors_before)

    @cached_property
    def _closed(self) -> list[tuple[EntryDifference, str]]:
        """The entries that are closed or get another successor, each with its successor."""
        entries: dict[Kind, directory_diff.Entries] = {
            kind: directory_diff.by_code(self.after, kind) for kind in KINDS if kind != "referrals"
        }
        found = []
        for difference in self.differences:
            entry = entries.get(difference["kind"], {}).get(difference["code"], {})
            is_new = difference["change"] == "added" or not {"closed", "successor"}.isdisjoint(difference["fields"])
            if entry.get("closed") and is_new:
                department = entries["departments"].get(entry.get("department", ""), {})
                found.append((difference, entry.get("successor") or department.get("successor", "")))
        return found

    @cached_property
    def _successors_before(self) -> Successors:
        return handovers.load(self.editing.session).successors

    @cached_property
    def _places_before(self) -> Places:
        return Places.of(self.before, self._successors_before)

    @cached_property
    def _workload(self) -> list[workload.Work]:
        return workload.load(self.editing.session, self.editing.catalogue.all())

    @cached_property
    def _posts_after(self) -> list[PostCount] | None:
        if "posts" not in self.in_use:
            return None
        return [*self.in_use["posts"], *self.in_use.get("post_changes", ())]
