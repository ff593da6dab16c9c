"""Recounts the published figures from the record of a year. This module imports nothing of the product.

The definitions are those that the pages show, and the rules for limits those of `docs/staff/time-limits.md`. Working
days come from the library that has the official calendar.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from fractions import Fraction

import holidays

from tests.support.year.record import CHINA, ENCOUNTERS, ON_OTHER_SITE, TODAY, Case, Rating, Service, Year

_CALENDAR = holidays.country_holidays("CN")
_DAY = timedelta(days=1)
_ACCEPTANCE_DAYS = 5
_CORRECTION_DAYS = 10
_SETTLING_DAYS = 15
_ENDINGS = {"approve": "approved", "refuse": "refused", "not_accept": "not_accepted", "withdraw": "withdrawn"}
EVENTS = (
    *("filed", "approved", "refused", "not_accepted", "withdrawn", "lapsed"),
    *("corrections", "overdue", "late_cases", "reopened"),
)


@dataclass(frozen=True)
class Fact:
    """One thing that a figure counts. `value` is the days of a decision, or the score of a rating."""

    kind: str
    month: str
    department: str
    region: str
    item: str
    channel: str
    value: int = 0


class Facts(tuple[Fact, ...]):
    __slots__ = ()

    def where(self, region: str | None = None, **fields: str | None) -> Facts:
        """A `region` includes its parts. None is no filter."""
        area = (region or "").removesuffix("00")
        given = {name: value for name, value in fields.items() if value is not None}
        inside = (fact for fact in self if fact.region.startswith(area))
        return Facts(fact for fact in inside if all(getattr(fact, name) == given[name] for name in given))

    def only(self, kinds: Iterable[str]) -> Facts:
        return Facts(fact for fact in self if fact.kind in kinds)

    def group(self, key: Callable[[Fact], str]) -> dict[str, Facts]:
        groups = defaultdict(list)
        for fact in self:
            groups[key(fact)].append(fact)
        return {code: Facts(facts) for code, facts in groups.items()}

    def tally(self) -> Counter[str]:
        return Counter(fact.kind for fact in self)


def list_facts(year: Year, smallest_count: int) -> Facts:
    facts = [fact for case in year.cases for fact in _Course(year, case, smallest_count).list_facts()]
    place = (ON_OTHER_SITE.department, ON_OTHER_SITE.region, ON_OTHER_SITE.code)
    # neither their decisions nor their ratings count anywhere
    facts += [Fact("external", f"{case.submitted_at:%Y-%m}", *place, channel="") for case in year.external_cases]
    return Facts(facts)


def find_row(fact: Fact, area: str | None) -> str:
    """A city's table has a row for each district, and a district's for each township."""
    return fact.region[:6] if area is None or area.endswith("00") else fact.region[:9]


def count_events(facts: Facts) -> dict:
    tally = facts.tally()
    return {kind: tally[kind] for kind in EVENTS}


def count_decisions(facts: Facts) -> dict:
    tally = facts.tally()
    days = sorted(fact.value for fact in facts.only(["approved", "refused"]))
    return {
        "decided": len(days),
        "within_promised": _share(tally["kept_promise"], len(days), 4),
        "within_statutory": _share(tally["kept_statute"], len(days), 4),
        "median_days": _days_within(days, Fraction(1, 2)),
        "p90_days": _days_within(days, Fraction(9, 10)),
    }


def count_for_leaders(facts: Facts) -> dict:
    tally = facts.tally()
    decisions = count_decisions(facts)
    online = sum(fact.channel in ("web", "app") for fact in facts.only(["filed"]))
    return {
        "filed": tally["filed"],
        "filed_online": online,
        "online_share": _share(online, tally["filed"], 4),
        "decided": decisions["decided"],
        "on_time": tally["kept_promise"],
        "on_time_share": decisions["within_promised"],
        "median_days": decisions["median_days"],
        "late": tally["late_cases"],
        "corrections": tally["corrections"],
        "documents_needed": tally["needed"],
        "documents_spared": tally["spared"],
        "external": tally["external"],
    }


def count_services(offered: Iterable[Service], area: str) -> dict:
    services = [service for service in offered if service.region.startswith(area.removesuffix("00"))]
    online = sum(service.handling == "online" for service in services)
    silent = sum(service.handling is None for service in services)
    at_once = sum(service.promised_days == 0 for service in services)
    total = len(services)
    online_share = _share(online, total, 4) if silent < total else None
    return {
        "wholly_online": {"services": total, "count": online, "unknown": silent, "share": online_share},
        "immediate": {"services": total, "count": at_once, "unknown": 0, "share": _share(at_once, total, 4)},
    }


def count_ratings(facts: Facts) -> dict:
    """Return the public figures as they are where nothing is hidden or rounded."""
    tally = facts.tally()
    scores = Counter(fact.value for fact in facts.only(["rated"]))
    bad = scores[1] + scores[2]
    return {
        "rated": tally["rated"],
        "bad": bad,
        "scores": {str(score): scores[score] for score in range(1, 6)},
        "good_rate": _share(tally["rated"] - bad, tally["rated"], 2),
        # a rating may be given in the month after its encounter
        "response_rate": _share(min(tally["rated"], tally["served"]), tally["served"], 2),
        "answered_rate": _share(tally["answered"], tally["to_answer"], 2),
        "settled_rate": _share(tally["settled"], tally["to_answer"] - tally["unfounded"], 2),
        "in_time_rate": _share(tally["settled_in_time"], tally["settled"], 2),
        "satisfied_rate": _share(tally["satisfied"], tally["satisfied"] + tally["dissatisfied"], 2),
    }


@dataclass(frozen=True)
class Share:
    """Equals a published share that is this one, rounded to so many `digits`. A half may go either way."""

    exact: Fraction
    digits: int

    def __eq__(self, other: object) -> bool:
        return other is not None and abs(Fraction(str(other)) - self.exact) <= Fraction(1, 2 * 10**self.digits)

    def __hash__(self) -> int:
        return self.digits


def _share(part: int, whole: int, digits: int) -> Share | None:
    return Share(Fraction(part, whole), digits) if whole else None


def _days_within(days: list[int], share: Fraction) -> int | None:
    return next((limit for limit in days if sum(day <= limit for day in days) >= share * len(days)), None)


def _add_working_days(day: date, count: int) -> date:
    while count:
        day += _DAY
        count -= _CALENDAR.is_working_day(day)
    return day


def _midnight_after(day: date) -> datetime:
    return datetime.combine(day + _DAY, time.min, CHINA)


class _Course:
    """Follows one case from step to step, with the limits that run."""

    def __init__(self, year: Year, case: Case, smallest_count: int) -> None:
        self.year = year
        self.smallest_count = smallest_count
        self.case = case
        self.facts: list[Fact] = []
        self.ending: list[Fact] = []
        """What counts because of how the case has ended. A reopening revokes it."""
        self.last_days: dict[str, date] = {}
        self.days_left: dict[str, int] = {}
        self.lapses_at: datetime | None = None
        self.begun_at = case.steps[0].at
        self.received_on: date | None = self.begun_at.date()
        """From when the five days for the acceptance count. None while a timely request waits for its answer."""
        self.passed: set[str] = set()
        self.is_accepted = False
        self.has_broken_statute = False

    def list_facts(self) -> list[Fact]:
        for step in self.case.steps:
            self._pass_time(step.at)
            self._take(step.action, step.at)
            if step.action in ENCOUNTERS:
                self.facts.append(replace(self._fact("served", step.at), channel=""))
        self._pass_time(TODAY)
        if not self.ending:
            self.facts.append(self._fact("open", TODAY))
            if "promised" in self.passed:
                self.facts.append(self._fact("open_overdue", TODAY))
        for rating in self.case.ratings:
            self.facts += self._list_rating_facts(rating)
        return self.facts + self.ending

    def _fact(self, kind: str, at: datetime, value: int = 0) -> Fact:
        service = self.case.service
        department = self.year.find_responsible(service, at)
        return Fact(kind, f"{at:%Y-%m}", department, service.region, service.code, self.case.channel, value)

    def _take(self, action: str, at: datetime) -> None:
        if action == "file":
            self.facts.append(self._fact("filed", at))
            self._start_limits(at)
        elif action == "accept":
            self.is_accepted = True
            self._start_limits(at)
            self._count_from_receipt(at.date())
        elif action == "request_correction":
            self.facts.append(self._fact("corrections", at))
            self._stop_limits(at.date())
            if not self._is_late(at.date()):
                self.received_on = None
        elif action == "correct":
            self.received_on = self.received_on or at.date()
            self.lapses_at = None
            self.last_days = {name: _add_working_days(at.date(), days) for name, days in self.days_left.items()}
        elif action == "reopen":
            self.facts.append(self._fact("reopened", at))
            self.ending = []
            self.begun_at = at
            self.received_on = at.date()
            self.has_broken_statute = False
            self._start_limits(at)
        elif action == "approve_automatically":
            self.is_accepted = True
            self._end("approved", at)
        else:
            self._end(_ENDINGS[action], at)

    def _start_limits(self, at: datetime) -> None:
        service = self.case.service
        limits = {"promised": _ACCEPTANCE_DAYS, "statutory": _ACCEPTANCE_DAYS}
        if self.is_accepted:
            # staff always have one whole working day
            limits = {"promised": max(service.promised_days, 1), "statutory": service.statutory_days}
        self.last_days = {name: _add_working_days(at.date(), days) for name, days in limits.items()}
        self.passed = set()

    def _is_late(self, today: date) -> bool:
        return self.received_on is not None and today > _add_working_days(self.received_on, _ACCEPTANCE_DAYS)

    def _count_from_receipt(self, today: date) -> None:
        """A licence that is accepted late gains no days, except one for the promised limit."""
        service = self.case.service
        if service.kind == "licence" and self.received_on and self._is_late(today):
            promised = _add_working_days(self.received_on, service.promised_days)
            self.last_days["promised"] = max(promised, _add_working_days(today, 1))
            self.last_days["statutory"] = _add_working_days(self.received_on, service.statutory_days)
            if self.last_days["statutory"] < today:
                del self.last_days["statutory"]

    def _stop_limits(self, today: date) -> None:
        self.days_left = {}
        for name, last_day in self.last_days.items():
            coming = (today + days * _DAY for days in range(1, (last_day - today).days + 1))
            self.days_left[name] = max(1, sum(map(_CALENDAR.is_working_day, coming)))
        self.last_days = {}
        self.lapses_at = _midnight_after(_add_working_days(today, _CORRECTION_DAYS))

    def _pass_time(self, until: datetime) -> None:
        for name, last_day in list(self.last_days.items()):
            at = _midnight_after(last_day)
            if at <= until:
                if not any(fact.kind == "late_cases" for fact in self.facts):
                    self.facts.append(self._fact("late_cases", at))
                self.facts.append(self._fact("overdue", at))
                self.passed.add(name)
                self.has_broken_statute |= name == "statutory"
                del self.last_days[name]
        if self.lapses_at and self.lapses_at <= until:
            self._end("lapsed", self.lapses_at)

    def _end(self, kind: str, at: datetime) -> None:
        self.last_days = {}
        self.lapses_at = None
        self.ending = [self._fact(kind, at, (at.date() - self.begun_at.date()).days)]
        if kind in ("approved", "refused"):
            kinds = ["needed"] * len(self.case.service.documents)
            kinds += ["spared"] * self.case.is_verified
            kinds += ["kept_promise"] * ("promised" not in self.passed)
            kinds += ["kept_statute"] * (not self.has_broken_statute)
            self.ending += [self._fact(name, at) for name in kinds]

    def _list_rating_facts(self, rating: Rating) -> list[Fact]:
        served_at = [step.at for step in self.case.steps if step.action in ENCOUNTERS][rating.encounter]
        counted_at = rating.at
        department = self.year.find_responsible(self.case.service, served_at)
        if rating.is_anonymous:
            release = self._find_release(rating, department)
            if release is None:
                return []
            counted_at, department = release
        given = {"month": f"{counted_at:%Y-%m}", "channel": rating.channel}
        facts = [replace(self._fact("rated", served_at, rating.score), department=department, **given)]
        if rating.score < 3:
            taken = {step.action: step.at for step in rating.steps}
            finished_at = taken.get("settle") or taken.get("uphold") or TODAY
            facts += [replace(self._fact(kind, finished_at), **given) for kind in _list_rectification(taken)]
        return facts

    def _find_release(self, rating: Rating, department: str) -> tuple[datetime, str] | None:
        """Return the night from which an anonymous rating counts, and for whom. It waits while it can be changed, and
        until enough people could have given it. If only a successor has served so many, it counts for no department."""
        mergers = [handover for handover in self.year.handovers if handover.giver == department and not handover.item]
        for night in self.year.nights:
            if night < rating.at + _DAY:
                continue
            if self.smallest_count == 1 or self._is_author_hidden(rating, department, night):
                return night, department
            if any(self._is_author_hidden(rating, merger.successor, night) for merger in mergers if merger.at <= night):
                return night, ""
        return None

    def _is_author_hidden(self, rating: Rating, department: str, night: datetime) -> bool:
        """Each case has an applicant of its own."""

        def could_be_author(case: Case) -> bool:
            named = {given.encounter for given in case.ratings if not given.is_anonymous and given.at <= night}
            served = (step.at for step in case.steps if step.action in ENCOUNTERS)
            return any(
                self.year.find_responsible(case.service, at) == department
                for index, at in enumerate(served)
                if index not in named and rating.at - 7 * _DAY < at <= night - _DAY
            )

        in_region = (case for case in self.year.cases if case.service.region == self.case.service.region)
        return sum(map(could_be_author, in_region)) >= self.smallest_count


def _list_rectification(taken: dict[str, datetime]) -> list[str]:
    names = {"answer": "answered", "settle": "settled", "uphold": "unfounded"}
    names |= {"satisfied": "satisfied", "dissatisfied": "dissatisfied"}
    kinds = ["to_answer", *(kind for action, kind in names.items() if action in taken)]
    if "settle" in taken and taken["settle"].date() <= _add_working_days(taken["answer"].date(), _SETTLING_DAYS):
        kinds.append("settled_in_time")
    return kinds
