"""The figures of the report, and how each is read from the responses of `cases` and `rating`. The gateway computes none
of them, so they agree with the statistics and with `/figures`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final, Literal, cast

from chassis.domain.responses.case_report import CaseFigures
from chassis.domain.responses.rating_report import RatingFigures

_BOUND_SIGNS: Final = {"at_least": "≥", "at_most": "≤"}


@dataclass(frozen=True, slots=True)
class Figure:
    """`name` is the field of the response, and `definition` the key of its text. `better` is the sign of an
    improvement: more or fewer cases are neither good nor bad."""

    name: str
    definition: str
    unit: Literal["count", "share", "days"] = "count"
    better: int = 0

    @property
    def label(self) -> str:
        return f"report-figure.{self.name}"


FILED: Final = Figure("filed", "figure-definition.filed")
DECIDED: Final = Figure("decided", "figure-definition.decided")
ON_TIME: Final = Figure("on_time_share", "figure-definition.within-promised", "share", 1)
ONLINE: Final = Figure("online_share", "figure-definition.online_share", "share", 1)
SPARED: Final = Figure("documents_spared", "document-figures.about")
RATED: Final = Figure("rated", "figure-definition.rated")
GOOD_RATE: Final = Figure("good_rate", "figure-definition.good_rate", "share", 1)
# The month before has had a month longer to put things right, so a lower share is no worsening.
SETTLED: Final = Figure("settled_rate", "figure-definition.settled_rate", "share")
LATE: Final = Figure("late", "figure-definition.late_cases")
BAD: Final = Figure("bad", "figure-definition.bad")
EXTERNAL: Final = Figure("external", "figure-definition.external")

SHOWN: Final = (
    FILED,
    DECIDED,
    ON_TIME,
    Figure("median_days", "figure-definition.median", "days", -1),
    Figure("corrections", "figure-definition.corrections"),
    ONLINE,
    SPARED,
    RATED,
    GOOD_RATE,
    SETTLED,
)
"""The columns that the tables always have."""
KEY: Final = (FILED, ON_TIME, ONLINE, SPARED, GOOD_RATE)
"""The figures that come first, each with its trend."""
ALL: Final = (*SHOWN, LATE, BAD)


@dataclass(frozen=True, slots=True)
class Span:
    low: float
    high: float

    @property
    def middle(self) -> float:
        return (self.low + self.high) / 2

    def overlaps(self, other: Span) -> bool:
        return self.low <= other.high and other.low <= self.high


@dataclass(frozen=True, slots=True)
class Value:
    """`number` is None if it is unknown. With a `sign`, it is only a limit, because the exact one could reveal who
    has rated. `placeholder` is shown for an unknown number. With `upper`, it is the beginning of a range."""

    number: float | None = None
    sign: str = ""
    placeholder: str = "–"
    upper: float | None = None

    @property
    def exact(self) -> float | None:
        return None if self.sign else self.number

    @property
    def span(self) -> Span | None:
        """Where the real value lies. A mere limit has none."""
        if self.number is None or (self.sign and self.upper is None):
            return None
        return Span(self.number, self.upper or self.number)

    def format(self, figure: Figure) -> str:
        if self.number is None:
            return self.placeholder
        if self.upper is not None:
            return f"{round(self.number * 100, 1):g}–{round(self.upper * 100, 1):g}%"
        if figure.unit != "share":
            return f"{self.sign}{self.number:,}"
        percent = round(self.number * 100, 1)
        # one late case among thousands must not read as none
        if 0 < self.number < 1:
            percent = min(max(percent, 0.1), 99.9)
        return f"{self.sign}{percent:g}%"


@dataclass(frozen=True, slots=True)
class MonthFigures:
    """The figures of one row in one month. `smallest_count` is that of the public ratings. While these are
    incomplete, `pending_label` stands for a hidden count, which may then be of any size."""

    cases: CaseFigures
    ratings: RatingFigures | None
    smallest_count: int
    pending_label: str | None
    is_total: bool = False

    @property
    def decided_late(self) -> int:
        return self.cases["decided"] - self.cases["on_time"]

    @property
    def has_cases(self) -> bool:
        return bool(self.cases["filed"] or self.cases["decided"])

    @property
    def _lacks_documents(self) -> bool:
        """Nobody has counted the documents of decisions that are older than the statistics of documents. A single
        department may really need none."""
        return self.is_total and self.cases["decided"] > 0 and not self.cases["documents_needed"]

    def format(self, figure: Figure) -> str:
        return self.read(figure).format(figure)

    def read(self, figure: Figure) -> Value:
        if figure is SPARED and self._lacks_documents:
            return Value()
        if figure.name in self.cases:
            return Value(cast("float | None", self.cases.get(figure.name)))
        if self.ratings is None:
            return Value()
        number = cast("float | None", self.ratings.get(figure.name))
        if number is None and figure.unit == "count":
            if self.pending_label:
                return Value(placeholder=self.pending_label)
            return Value(self.smallest_count, "<")
        sign = _BOUND_SIGNS.get(self.ratings["bounds"].get(figure.name, ""), "")
        return Value(number, sign, upper=self.ratings["upper_bounds"].get(figure.name))
