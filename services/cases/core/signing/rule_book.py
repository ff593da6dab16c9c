"""Works out what a decision requires, from all versions of all offices' rules.

A case needs the highest level that has applied to it since its filing. So raising a level takes effect at once, and
lowering it affects only later cases, without a write to any case and without a race against filings.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from onehall.contracts import regions
from onehall.contracts.successors import Successors
from services.cases.core.signing.rule import Level, Named, Requirement, Rule, Work


@dataclass(frozen=True, slots=True)
class _Period:
    """The rules that applied to some work, until the next version (`ended_by`) was saved."""

    rules: Sequence[Rule]
    level: Level
    ended_by: Rule | None


class RuleBook:
    def __init__(self, versions: Iterable[Rule] = ()) -> None:
        """`versions` has the oldest first."""
        self.versions = tuple(versions)
        self._by_department: dict[str, list[Rule]] = defaultdict(list)
        for version in self.versions:
            self._by_department[version.department].append(version)

    @property
    def next_serial(self) -> int:
        return self.versions[-1].serial + 1 if self.versions else 1

    def list_versions(self, department: str) -> Sequence[Rule]:
        return self._by_department.get(department, ())

    def list_in_force(self, work: Work, successors: Successors) -> Sequence[Rule]:
        """Return the rules for a case that is filed now. There are several only after a merger."""
        return self._list_periods(work, successors, None)[-1].rules

    def find_requirement(
        self, work: Work, successors: Successors, filed_at: datetime | None = None, floor: Level = Level.ALONE
    ) -> Requirement:
        """Return what a case requires that was filed at this time, or else one that is filed from now on. `floor` is
        the level that it had before a transfer."""
        periods = self._list_periods(work, successors, filed_at)
        level = max(floor, *(period.level for period in periods))
        if level is Level.ALONE:
            return Requirement()
        signers = _list_accounts(periods, Level.SIGNED, floor)
        if level is Level.SIGNED:
            return Requirement(level, signers=signers)
        return Requirement(level, _list_accounts(periods, Level.REVIEWED, floor), signers)

    def _list_periods(self, work: Work, successors: Successors, since: datetime | None) -> list[_Period]:
        """Return the periods since that time, the present one last."""
        periods = []
        newest: dict[str, dict[str, Rule]] = defaultdict(dict)
        for version in (*self._list_relevant(work, successors), None):
            if version is None or (since is not None and version.saved_at >= since):
                rules = _select_rules(newest.values(), work)
                periods.append(_Period(rules, find_level(rules, work), version))
            if version is not None:
                newest[version.department][version.region] = version
        return periods

    def _list_relevant(self, work: Work, successors: Successors) -> list[Rule]:
        """Return the versions of the department that has the work today, and of those from which it has inherited."""
        current = successors.current(work.department, work.region, work.item)
        versions: list[Rule] = []
        for department in successors.with_predecessors([current]):
            if department == current or successors.current(department, work.region, work.item) == current:
                versions.extend(self.list_versions(department))
        return sorted(versions, key=lambda version: version.serial)


def find_level(rules: Iterable[Rule], work: Work) -> Level:
    return max((rule.level_for(work.item, work.has_stake) for rule in rules), default=Level.ALONE)


def _select_rules(departments: Iterable[dict[str, Rule]], work: Work) -> list[Rule]:
    """Return each department's rule for the nearest region, unless a successor has chosen since."""
    nearest = []
    for by_region in departments:
        region = regions.nearest(by_region, work.region)
        if region is not None:
            nearest.append(by_region[region])
    return [rule for rule in nearest if not _is_replaced(rule, nearest, work)]


def _is_replaced(rule: Rule, others: Iterable[Rule], work: Work) -> bool:
    return any(other.replaces(rule, work) for other in others)


def _list_accounts(periods: Sequence[_Period], step: Level, floor: Level) -> tuple[str, ...]:
    """Return who may act at this step. If today's rule names nobody, older cases keep those who were named last."""
    named: list[Named] = []
    for period in reversed(periods):
        for rule in period.rules:
            named.extend(rule.list_named(step))
        if named:
            break
    accounts = []
    for person in named:
        if person.account not in accounts and not _is_barred(person, periods, step, floor):
            accounts.append(person.account)
    return tuple(accounts)


def _is_barred(person: Named, periods: Sequence[_Period], step: Level, floor: Level) -> bool:
    """People who name themselves get no say in a case that needed this step already."""
    if person.self_named_in is None:
        return False
    for period in periods:
        is_before_naming = period.ended_by is not None and period.ended_by.serial <= person.self_named_in
        if is_before_naming and max(floor, period.level) >= step:
            return True
    return False
