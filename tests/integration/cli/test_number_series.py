"""After a restore, no number of a case, a result or a queue ticket is issued a second time."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from datetime import date, timedelta

import psycopg2
import pytest

from chassis.db.database import Database
from chassis.migrate import migrate
from chassis.util import clock
from cli.common.number_series import MAX_SKIP, HighWaterMarks, skip_numbers
from cli.local import database
from cli.local.platform import Platform
from services.cases.documents.results import numbering
from services.cases.hall_queue import store as queue_store
from services.cases.hall_queue import tickets
from services.cases.rules.case_number import filing_day, parts_of
from tests.released.release_data import restore
from tests.support.cases.transactions import transaction
from tests.support.repository import ROOT
from tests.support.servers.old_schemas import empty_database, new_database

OLD, NEW, YEARLESS = "A{year}-{count:6}", "B{year}-{count:6}", "C-{count}"


class Series:
    def __init__(self, url: str) -> None:
        self.database = Database(url, pool_size=1)

    def load_backup(self) -> None:
        """The backup has seven cases, and one result of the series `OLD`."""
        with self.database.transaction() as session:
            session.exec_driver_sql("DELETE FROM result_numbers; SELECT setval('case_serial', 7)")
        self.next_result(OLD)

    def skip(self, count: int, *earlier: HighWaterMarks) -> HighWaterMarks:
        with closing(psycopg2.connect(self.database.url)) as connection:
            return HighWaterMarks.from_json(skip_numbers(connection, count, earlier).to_json())

    def next_result(self, pattern: str, years_later: int = 0) -> int:
        day = date(filing_day(clock.now()).year + years_later, 6, 1)
        with self.database.transaction() as session:
            number = numbering.numbers_of(transaction(session), {"number": pattern}, day)["number"]
        return int(number.partition("-")[2])

    def next_of_all(self) -> list[int]:
        with closing(psycopg2.connect(self.database.url)) as connection, connection.cursor() as cursor:
            cursor.execute("SELECT next_case_number(current_date)")
            _, case = parts_of(cursor.fetchall()[0][0])
        return [case, *map(self.next_result, (OLD, NEW, YEARLESS))]


@pytest.fixture(scope="module")
def url(servers: Platform) -> Iterator[str]:
    with new_database(servers, "cases") as created:
        yield created


@pytest.fixture
def series(url: str) -> Iterator[Series]:
    restored = Series(url)
    restored.load_backup()
    yield restored
    restored.database.dispose()


def test_every_series_skips_also_one_that_began_after_the_backup(series: Series) -> None:
    assert series.next_of_all() == [8, 2, 1, 1]
    series.load_backup()
    series.skip(500)
    assert series.next_of_all() == [508, 502, 501, 501]
    assert series.next_of_all() == [509, 503, 502, 502]
    assert series.next_result(OLD, years_later=1) == 1


def test_a_second_restore_of_the_same_backup_skips_further(series: Series) -> None:
    first = series.skip(500)
    series.load_backup()
    series.skip(100, first)
    assert series.next_of_all() == [608, 602, 601, 601]


def test_a_backup_from_after_a_restore_needs_no_marks(series: Series) -> None:
    series.skip(500)
    series.skip(100)
    assert series.next_of_all() == [608, 602, 601, 601]


def test_a_series_that_only_one_of_two_backups_knows_skips_further(series: Series) -> None:
    series.next_result(NEW)
    first = series.skip(500)
    series.load_backup()
    series.next_result(YEARLESS)
    series.skip(100, first)
    assert series.next_of_all() == [608, 602, 602, 601]


def test_a_number_from_a_department_does_not_start_a_series_in_the_gap(series: Series) -> None:
    series.skip(500)
    with series.database.transaction() as session:
        numbering.numbers_of(transaction(session), {"number": YEARLESS}, date(2027, 1, 1), {"number": "C-3"})
    assert series.next_result(YEARLESS) == 501


@pytest.mark.parametrize("count", [-1, 0, MAX_SKIP + 1])
def test_a_count_out_of_range_changes_nothing(series: Series, count: int) -> None:
    with pytest.raises(ValueError, match="between"):
        series.skip(count)
    assert series.next_of_all() == [8, 2, 1, 1]


def test_todays_tickets_continue_in_a_new_thousand_after_each_restore(series: Series) -> None:
    today = filing_day(clock.now())

    def next_ticket(day: date) -> str:
        with series.database.transaction() as session:
            return tickets._next_number(transaction(session), queue_store.lock_day(session, "hall", day), "A")

    assert next_ticket(today) == "A001"
    first = series.skip(500)
    assert next_ticket(today) == "A1002"
    series.load_backup()
    series.skip(500, first)
    assert next_ticket(today) == "A2003"
    assert next_ticket(today + timedelta(days=1)) == "A001"


def test_the_gap_in_a_backup_without_result_numbers_outlasts_the_migrations(
    servers: Platform, monkeypatch: pytest.MonkeyPatch
) -> None:
    with empty_database(servers) as url:
        restore(url, ROOT / "tests/released/0.3/cases.sql.xz")
        administration = (servers.ports["database"], servers.secret["database"], url.rpartition("/")[2])
        with closing(database.connect(*administration)) as connection:
            skip_numbers(connection, 500)
            last_case = skip_numbers(connection, 100).cases
        monkeypatch.setenv("ONEHALL_CASES_DATABASE_URL", url)
        migrate("cases")
        assert last_case > 600
        assert Series(url).next_of_all() == [last_case + 1, 601, 601, 601]
