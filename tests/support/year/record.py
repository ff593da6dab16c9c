"""Generates what happens in a city in one year. This module imports nothing of the product."""

from __future__ import annotations

import random
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta, timezone
from itertools import cycle, islice

CHINA = timezone(timedelta(hours=8))
FIRST_DAY = date(2025, 1, 1)
LAST_NIGHT = datetime(2025, 12, 31, 4, tzinfo=CHINA)
TODAY = LAST_NIGHT + timedelta(hours=8)
MONTHS = [f"2025-{month:02}" for month in range(1, 13)]

CITY, NORTH, SOUTH = "511600", "511602", "511603"
# lists write the code of a township with or without padding
HILL, RIVER, LAKE = "511602201", "511602202000", "511603101"
DEPARTMENTS = {
    "ageing": "老龄事业局",
    "welfare": "社会事务局",
    "housing": "住房保障局",
    "transport": "交通运输局",
    "oversight": "政务督查局",
}
REVIEWER = "oversight"
ID_CARD = "申请人身份证"
BY_OFFICER, AUTOMATIC, OFFERED = "by officer", "automatic", "offered"


@dataclass(frozen=True)
class Service:
    """Limits are in working days. Each service requires the applicant's ID card, and some a proof of income."""

    code: str
    department: str
    region: str
    promised_days: int = 3
    statutory_days: int = 10
    approval: str = BY_OFFICER
    kind: str = "public-service"
    handling: str | None = None

    @property
    def documents(self) -> list[str]:
        return [ID_CARD, "收入证明"] if self.approval == BY_OFFICER else [ID_CARD]


SERVICES = (
    Service("year-meals", "ageing", NORTH, handling="online"),
    Service("year-visits-hill", "ageing", HILL, 5, 5),
    Service("year-visits-river", "ageing", RIVER, 1, 20),
    Service("year-parking", "housing", NORTH, 2, 6, kind="licence"),
    Service("year-rent", "housing", SOUTH),
    Service("year-repairs", "welfare", LAKE),
    Service("year-freight", "transport", CITY, 10, 20, kind="licence"),
    Service("year-bus-pass", "ageing", SOUTH, 0, approval=AUTOMATIC, handling="online"),
    Service("year-heating", "ageing", HILL, approval=OFFERED),
)
ON_OTHER_SITE = Service("year-tax", "transport", HILL, 0, 1)


@dataclass(frozen=True)
class Handover:
    """A merger, or with an `item` the move of one service."""

    at: datetime
    giver: str
    successor: str
    item: str | None = None


@dataclass(frozen=True)
class Step:
    """`lapse` is never a step, because nobody does it: a correction that nobody sends is simply missing."""

    at: datetime
    action: str


@dataclass
class Rating:
    """`encounter` is the index of the rated one among those of its case. `steps` are those of its rectification."""

    at: datetime
    encounter: int
    score: int
    channel: str
    is_anonymous: bool
    first_score: int | None = None
    """What was said ten minutes before, if the rating was changed."""
    steps: list[Step] = field(default_factory=list)


@dataclass
class Case:
    service: Service
    channel: str
    is_verified: bool
    """A clerk has once seen the applicant's ID card, so that it is not asked for."""
    steps: list[Step]
    ratings: list[Rating] = field(default_factory=list)


@dataclass(frozen=True)
class ExternalCase:
    """An application for `ON_OTHER_SITE`. Its site reports it when it is approved, and the applicant rates it."""

    submitted_at: datetime
    approved_at: datetime
    score: int


@dataclass
class Year:
    handovers: list[Handover]
    nights: list[datetime]
    cases: list[Case] = field(default_factory=list)
    external_cases: list[ExternalCase] = field(default_factory=list)

    def find_responsible(self, service: Service, at: datetime) -> str:
        department = service.department
        for handover in self.handovers:
            if handover.at <= at and handover.giver == department and handover.item in (None, service.code):
                department = handover.successor
        return department


_COURSES = (
    "accept approve",
    "accept refuse reopen approve",
    "request_correction correct accept approve",
    "not_accept reopen accept approve",
    "accept",
    "accept request_correction correct refuse",
    "request_correction",
    "accept approve reopen refuse",
    "accept withdraw",
    "not_accept",
    "accept refuse reopen",
    "request_correction reopen accept approve",
    "accept refuse",
)
_RECTIFICATIONS = (
    "verify answer settle satisfied",
    "verify answer",
    "verify appeal uphold",
    "verify answer settle dissatisfied",
    "",
    "verify appeal refuse answer settle",
    "verify answer settle",
)
ENCOUNTERS = ("file", "correct", "approve", "refuse", "approve_automatically")
_DAYS_OF_STAFF = (0, 0, 1, 1, 2, 3, 6, 9, 16, 31)
_DAYS_OF_CITIZENS = (0, 1, 4, 9)
"""Ten working days, after which a case lapses and a question ends, never pass in so few days."""
_DAYS_BEYOND_LAPSE = (25, 40)
_DAYS_TO_SETTLE = (1, 2, 3, 6, 9, 21, 22, 25, 31, 40)


def generate(seed: int, cases: int, days_between_nights: int) -> Year:
    """Return a year with so many cases. It ends while work goes on, so what would come later is left out."""
    return _Generator(seed).generate(cases, days_between_nights)


class _Generator:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.rectifications = cycle(_RECTIFICATIONS)

    def generate(self, cases: int, days_between_nights: int) -> Year:
        # the service moves to a department that is merged later, so it is handed over twice
        move = Handover(self._moment(self.random.randrange(90, 150)), "housing", "ageing", "year-parking")
        merger = Handover(self._moment(self.random.randrange(200, 270)), "ageing", "welfare")
        nights = [LAST_NIGHT - timedelta(days=days) for days in range(0, 364, days_between_nights)]
        year = Year([move, merger], sorted(nights))
        for service, course in islice(zip(cycle(SERVICES), cycle(_COURSES)), cases):
            ends = [handover.at for handover in year.handovers if handover.item in (None, service.code)]
            year.cases.append(self._case(service, course, self._filing_time([*ends, LAST_NIGHT])))
        for _ in range(cases // 6):
            at = self._moment(self.random.randrange(1, 330))
            approved_at = self._after(at, _DAYS_OF_STAFF)
            year.external_cases.append(ExternalCase(at, approved_at, self.random.randint(3, 5)))
        return year

    def _filing_time(self, ends: list[datetime]) -> datetime:
        """Half of the cases come shortly before a handover or the end of the year, so that these find open work."""
        if self.random.random() < 0.5:
            return self._moment(self.random.randrange(1, 363))
        end = (self.random.choice(ends).date() - FIRST_DAY).days
        return self._moment(end - self.random.randrange(1, 12))

    def _moment(self, day: int) -> datetime:
        """Before eight, it is still the day before in UTC."""
        at = time(self.random.choice((0, 7, 9, 15, 22)), self.random.randrange(1, 60), self.random.randrange(60))
        return datetime.combine(FIRST_DAY + timedelta(days=day), at, CHINA)

    def _after(self, at: datetime, days: tuple[int, ...]) -> datetime:
        day = (at.date() - FIRST_DAY).days + self.random.choice(days)
        return max(self._moment(day), at + timedelta(seconds=1))

    def _steps(self, at: datetime, actions: str) -> list[Step]:
        steps = []
        for action in actions.split():
            days = _DAYS_OF_CITIZENS if action in ("correct", "satisfied", "dissatisfied") else _DAYS_OF_STAFF
            if action == "settle":
                days = _DAYS_TO_SETTLE
            if action == "reopen" and steps and steps[-1].action == "request_correction":
                days = _DAYS_BEYOND_LAPSE
            at = self._after(at, days)
            steps.append(Step(at, action))
        return [step for step in steps if step.at < LAST_NIGHT - timedelta(hours=1)]

    def _case(self, service: Service, course: str, at: datetime) -> Case:
        if service.approval == BY_OFFICER:
            channel = self.random.choice(("web", "app", "hall", "kiosk"))
            case = Case(service, channel, self.random.random() < 0.5, [Step(at, "file"), *self._steps(at, course)])
        else:
            channel = self.random.choice(("web", "app"))
            later = self._steps(at, self.random.choice(("", "", "reopen refuse")))
            case = Case(service, channel, True, [Step(at, "file"), Step(at, "approve_automatically"), *later])
        encounters = [step for step in case.steps if step.action in ENCOUNTERS]
        for index, step in enumerate(encounters):
            rated_at = self._after(step.at + timedelta(minutes=15), _DAYS_OF_CITIZENS)
            if self.random.random() < 0.5 and rated_at < LAST_NIGHT - timedelta(hours=1):
                case.ratings.append(self._rating(rated_at, index))
        return case

    def _rating(self, at: datetime, encounter: int) -> Rating:
        score = self.random.choice((1, 2, 2, 3, 4, 5, 5))
        rating = Rating(at, encounter, score, self.random.choice(("web", "app")), self.random.random() < 0.15)
        if not rating.is_anonymous and at.minute > 10 and self.random.random() < 0.2:
            rating.first_score = 4 if score < 3 else 1
        if not rating.is_anonymous and score < 3:
            rating.steps = self._steps(at, next(self.rectifications))
        return rating
