"""Skips the numbers of cases, results and queue tickets after a restore, because people still hold those that were
issued after the backup. All other numbers that people hold are random.

It runs before the migrations, so it must work on the schema of every release.
"""
# ruff: noqa: S608 - the names of the tables are our own

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from typing import Final

from psycopg2.extensions import connection as Connection  # noqa: N812 (it is a class)
from pydantic import BaseModel, ConfigDict, NonNegativeInt

from chassis.util import clock
from services.cases.rules.case_number import filing_day
from services.cases.rules.series_floor import TICKET_BLOCK, TICKET_FLOORS, floor_name, ticket_floor_name

DEFAULT_SKIP: Final = 100_000
MAX_SKIP: Final = 10_000_000
"""A case number has room for a hundred such gaps."""

_SAVE: Final = """
    INSERT INTO {table} (series, last) SELECT * FROM unnest(%s::text[], %s::bigint[])
    ON CONFLICT (series) DO UPDATE SET last = excluded.last
"""
_TABLE: Final = "result_numbers"
_INTERIM_TABLE: Final = "skipped_numbers"
"""Releases up to 0.3 lack `_TABLE`. The migration that creates it takes over the rows of this one."""
# a local restore connects as the administrator, but the owner migrates
_CREATE_INTERIM_TABLE: Final = f"""
    CREATE TABLE IF NOT EXISTS {_INTERIM_TABLE} (series text PRIMARY KEY, last bigint NOT NULL);
    DO $$ BEGIN
        EXECUTE 'ALTER TABLE {_INTERIM_TABLE} OWNER TO '
            || (SELECT relowner::regrole FROM pg_class WHERE oid = 'case_serial'::regclass);
    END $$
"""


class HighWaterMarks(BaseModel):
    """The last number of every series. Keep them outside the database, or the next restore forgets this one's gap."""

    model_config = ConfigDict(frozen=True)

    cases: NonNegativeInt
    results: dict[str, NonNegativeInt]
    has_result_series: bool
    """False if the database is from a release that did not number results. Release 0.9 requires it in the marks."""

    def last_result(self, series: str) -> int:
        """A series that is not listed may have begun afterwards, at the floor."""
        return self.results.get(series, self.results.get(floor_name(None), 0))

    def to_json(self) -> str:
        return self.model_dump_json()

    @classmethod
    def from_json(cls, text: str) -> HighWaterMarks:
        """Raise `ValueError` if the text is damaged."""
        return cls.model_validate_json(text)


def skip_numbers(
    connection: Connection, count: int = DEFAULT_SKIP, earlier: Iterable[HighWaterMarks] = ()
) -> HighWaterMarks:
    """Make every series continue `count` numbers after the highest one known, commit, and return the new marks.

    `connection` is to the database of `cases`, and `earlier` has the marks of previous restores. The platform must be
    stopped.
    """
    if not 1 <= count <= MAX_SKIP:
        raise ValueError(f"skip between 1 and {MAX_SKIP:,} numbers")
    with connection.cursor() as cursor:
        cursor.execute("SELECT last_value, to_regclass(%s) IS NOT NULL FROM case_serial", [_TABLE])
        [(last_case, has_result_series)] = cursor.fetchall()
        table = _TABLE
        if not has_result_series:
            cursor.execute(_CREATE_INTERIM_TABLE)
            table = _INTERIM_TABLE
        cursor.execute(f"SELECT series, last FROM {table}")
        restored = HighWaterMarks(cases=last_case, results=dict(cursor.fetchall()), has_result_series=has_result_series)
        marks = _add_gaps([restored, *earlier], count, filing_day(clock.now()))
        cursor.execute("SELECT setval('case_serial', %s)", [marks.cases])
        cursor.execute(_SAVE.format(table=table), [list(marks.results), list(marks.results.values())])
    connection.commit()
    return marks


def _add_gaps(known: Sequence[HighWaterMarks], count: int, today: date) -> HighWaterMarks:
    """The first of `known` is that of the restored database."""
    names = {floor_name(None), floor_name(today.year)}
    for marks in known:
        names.update(name for name in marks.results if not name.startswith(TICKET_FLOORS))
    results = {}
    for series in sorted(names):
        results[series] = max(marks.last_result(series) for marks in known) + count
    # tickets begin anew each day, and their numbers must stay short
    tickets = ticket_floor_name(today)
    results[tickets] = max(marks.results.get(tickets, 0) for marks in known) + TICKET_BLOCK
    cases = max(marks.cases for marks in known) + count
    return HighWaterMarks(cases=cases, results=results, has_result_series=known[0].has_result_series)
