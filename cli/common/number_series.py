"""Skips case numbers and result numbers after a restore, because people still hold those that were issued after the
backup. It runs before the migrations, so it must work on the schema of every release."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Final

from psycopg2.extensions import connection as Connection  # noqa: N812 (it is a class)
from pydantic import BaseModel, ConfigDict, NonNegativeInt

from chassis.util import clock
from services.cases.rules.case_number import filing_day
from services.cases.rules.series_floor import floor_name

DEFAULT_SKIP: Final = 100_000
MAX_SKIP: Final = 10_000_000
"""A case number has room for a hundred such gaps."""

_SAVE: Final = """
    INSERT INTO result_numbers (series, last) SELECT * FROM unnest(%s::text[], %s::bigint[])
    ON CONFLICT (series) DO UPDATE SET last = excluded.last
"""


class HighWaterMarks(BaseModel):
    """The last number of every series. Keep them outside the database, or the next restore forgets this one's gap."""

    model_config = ConfigDict(frozen=True)

    cases: NonNegativeInt
    results: dict[str, NonNegativeInt]
    has_result_series: bool
    """False if the database is from a release that did not number results."""

    def last_result(self, series: str) -> int:
        """A series that is not listed may have begun afterwards, at the floor."""
        return self.results.get(series, self.results.get(floor_name(None), 0))

    def to_json(self) -> str:
        return self.model_dump_json()

    @classmethod
    def from_json(cls, text: str) -> HighWaterMarks:
        """Raise `ValueError` if the text is damaged."""
        return cls.model_validate_json(text)


def read_marks(connection: Connection) -> HighWaterMarks:
    """`connection` is to the database of `cases`."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT last_value, to_regclass('result_numbers') IS NOT NULL FROM case_serial")
        [(cases, has_result_series)] = cursor.fetchall()
        results = {}
        if has_result_series:
            cursor.execute("SELECT series, last FROM result_numbers")
            results = dict(cursor.fetchall())
    return HighWaterMarks(cases=cases, results=results, has_result_series=has_result_series)


def skip_numbers(
    connection: Connection, count: int = DEFAULT_SKIP, earlier: Iterable[HighWaterMarks] = ()
) -> HighWaterMarks:
    """Make every series continue `count` numbers after the highest one known, commit, and return the new marks.

    `earlier` has the marks of previous restores. The platform must be stopped.
    """
    if not 1 <= count <= MAX_SKIP:
        raise ValueError(f"skip between 1 and {MAX_SKIP:,} numbers")
    restored = read_marks(connection)
    known = [restored, *earlier]
    cases = max(marks.cases for marks in known) + count
    names = {floor_name(None), floor_name(filing_day(clock.now()).year)}
    for marks in known:
        names.update(marks.results)
    results = {}
    for series in sorted(names):
        results[series] = max(marks.last_result(series) for marks in known) + count
    with connection.cursor() as cursor:
        cursor.execute("SELECT setval('case_serial', %s)", [cases])
        if restored.has_result_series:
            cursor.execute(_SAVE, [list(results), list(results.values())])
    connection.commit()
    return HighWaterMarks(cases=cases, results=results, has_result_series=restored.has_result_series)
