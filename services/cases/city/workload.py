"""The open services and cases of each office, and those of them on which no officer can work."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass

from chassis.db.database import Session
from chassis.domain.actor_region import with_region
from chassis.domain.places import Places
from onehall.contracts.actors import Actor
from onehall.contracts.city import PostCount, Unstaffed
from onehall.contracts.region_code import RegionCode, are_different_townships
from onehall.contracts.regions import is_competent
from onehall.contracts.successors import Successors
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.service_item import ServiceItem
from services.cases.city import store
from services.cases.rules.workflow.states import OFFICER


@dataclass(frozen=True, slots=True)
class Work:
    """Some open `cases` of an item, or without any the open service itself. `departments` are the stored codes of those
    that have to work on it."""

    departments: frozenset[str]
    region: str
    item: str
    cases: int = 0

    def responsible(self, successors: Successors) -> set[str]:
        return {successors.current(department, self.region, self.item) for department in self.departments}


def load(session: Session, items: Iterable[ServiceItem]) -> list[Work]:
    work = [
        Work(frozenset((department, handler)), region, item, count)
        for department, handler, region, item, count in store.count_open_cases(session)
    ]
    for item in sliced(items):
        # the work of a bundle is that of its parts
        if item.is_online and not item.is_joint:
            stored = item.stored or item.description
            of_steps = (step["department"] for step in stored.get("steps", ()) if step.get("department"))
            work.append(Work(frozenset((stored["department"], *of_steps)), item.region, item.code))
    return work


def list_unstaffed(
    workload: Iterable[Work], places: Places, posts: Iterable[PostCount], with_system: Collection[str]
) -> list[Unstaffed]:
    """`with_system` are the items whose cases go to a department's own system, and so need no officer."""
    officers = _list_officers(places, posts)
    found = defaultdict[tuple[str, str], Counter[str]](Counter)
    for work in sliced(workload):
        if work.item in with_system:
            continue
        for department in work.responsible(places.successors):
            if not any(_serves(officer, work.region) for officer in officers[department]):
                found[department, work.region][work.item] += work.cases
    return [
        Unstaffed(department=department, region=region, items=sorted(cases), cases=cases.total())
        for (department, region), cases in sorted(found.items())
    ]


def list_staffed(
    workload: Sequence[Work], places: Places, posts: Iterable[PostCount], with_system: Collection[str]
) -> list[Work]:
    """Return the work that has an officer or a system, so that a preview blames a change only for what it strands."""
    unstaffed: set[tuple[str, str]] = set()
    for office in list_unstaffed(workload, places, posts, with_system):
        unstaffed.update((item, office["region"]) for item in office["items"])
    return [work for work in workload if (work.item, work.region) not in unstaffed]


def _serves(officer: Actor, region: str) -> bool:
    if are_different_townships(officer.township, RegionCode(region).township):
        return False
    return is_competent(officer, officer.department, region)


def _list_officers(places: Places, posts: Iterable[PostCount]) -> defaultdict[str | None, list[Actor]]:
    """Return an actor for each post that an officer has, by department."""
    counts = Counter[tuple[str | None, str | None]]()
    for post in posts:
        counts[post["department"], post["hall"]] += post["officers"]
    officers = defaultdict[str | None, list[Actor]](list)
    for department, hall in +counts:
        officer = Actor(OFFICER, "", roles=(OFFICER,), department=department, hall=hall)
        if hall is None:
            officers[department].append(officer)
        elif hall in places.halls:
            officers[department].append(with_region(officer, places))
    return officers
