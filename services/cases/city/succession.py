"""Derives the handovers from the directory, and checks that a change leaves no work with a closed office."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from onehall.contracts.city import Directory, EntryError, Kind, office_code
from onehall.contracts.successors import NO_REGION, Handover, Successors, office_region
from services.cases.catalogue import handovers
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city.directory_validation import error
from services.cases.city.workload import Work


def derive(directory: Directory, moves: Iterable[Handover]) -> Successors:
    found = list(moves)
    of_offices = defaultdict[str, set[str]](set)
    for office in directory["offices"]:
        of_offices[office["department"]].add(office.get("successor", ""))
        if "successor" in office:
            found.append(Handover(office["department"], office["region"], "", office["successor"]))
    for department in directory["departments"]:
        code = department["code"]
        if "successor" in department:
            found.append(Handover(code, "", "", department["successor"]))
        elif len(of_offices[code]) == 1 and (successor := of_offices[code].pop()):
            # no office is left to answer the messages to the whole department
            found.append(Handover(code, NO_REGION, "", successor))
    return Successors(found)


def with_moves(successors: Successors, catalogue: Catalogue, moves: Mapping[str, str]) -> Successors:
    items = map(catalogue.get, moves)
    return handovers.with_moves(successors, [(item.stored or item.description, moves[item.code]) for item in items])


class Closures:
    """Finds the closed entry of a directory that keeps a department from working in a region."""

    def __init__(self, directory: Directory) -> None:
        self._departments = {entry["code"] for entry in directory["departments"] if entry.get("closed")}
        self._offices = {entry["code"] for entry in directory["offices"] if entry.get("closed")}

    def find(self, department: str, region: str) -> tuple[Kind, str] | None:
        if department in self._departments:
            return "departments", department
        office = office_code(department, office_region(region))
        return ("offices", office) if office in self._offices else None

    def list_stranding(self, work: Work, successors: Successors) -> set[tuple[Kind, str]]:
        return set(filter(None, (self.find(department, work.region) for department in work.responsible(successors))))


def check_moves(catalogue: Catalogue, directory: Directory, moves: Mapping[str, str]) -> Iterator[EntryError]:
    names = {department["code"]: department["name"]["zh-Hans"] for department in directory["departments"]}
    closures = Closures(directory)
    for item, department in moves.items():
        if item not in catalogue or catalogue.get(item).code != item:
            yield error("departments", department, "item", "line-item", value=item[:100])
        elif department not in names:
            yield error("departments", department, "successor", "unknown-department", value=department[:100])
        elif closures.find(department, catalogue.get(item).region):
            yield error("departments", department, "successor", "closed", value=names[department])


def check_handovers(directory: Directory, before: Successors, after: Successors) -> Iterator[EntryError]:
    """Refuse a new successor that is closed and has no open successor itself. This also finds circles."""
    closures = Closures(directory)
    for department, region, item, _ in sorted(set(after.handovers) - set(before.handovers)):
        if item or region == NO_REGION or not closures.find(after.current(department, region), region):
            continue
        if region:
            yield error("offices", office_code(department, region), "successor", "successor-closed")
        else:
            yield error("departments", department, "successor", "successor-closed")


def check_stranded(
    workload: Sequence[Work], before: tuple[Directory, Successors], after: tuple[Directory, Successors]
) -> list[EntryError]:
    """Refuse to leave work with a closed entry. Work that is already stranded blocks no other change."""
    closed_before = Closures(before[0])
    closed_after = Closures(after[0])
    stranded = defaultdict[tuple[Kind, str], Counter[str]](Counter)
    for work in workload:
        for entry in closed_after.list_stranding(work, after[1]) - closed_before.list_stranding(work, before[1]):
            stranded[entry].update(services=int(not work.cases), cases=work.cases)
    return [error(kind, code, "successor", "successor-needed", **counts) for (kind, code), counts in stranded.items()]
