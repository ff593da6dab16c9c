"""The totals that reports on the whole city read are always the sums of their sources."""

from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.domain.working_days import day_of
from onehall.contracts.actors import Actor
from services.cases.reports.leaders.queries import get_report
from tests.support.cases.external_cases import SiteDriver
from tests.support.cases.statistics import CountedDepartment
from tests.support.cases.transactions import transaction

OPERATOR = Actor(subject="olga", client="web", roles=("operator",))
ROWS_READ = text(
    "SELECT sum(seq_tup_read + idx_tup_fetch + pg_stat_get_xact_tuples_returned(indexrelid))"
    " FROM pg_stat_xact_user_tables JOIN pg_index ON indrelid = relid"
    " WHERE relname IN ('event_counts', 'decision_counts', 'document_figures', 'external_cases')"
)


@pytest.fixture
def session(cases_database):
    with cases_database.transaction() as session:
        yield session
        session.rollback()


@pytest.mark.parametrize(
    ("source", "totals", "columns", "values"),
    [
        ("event_counts", "event_totals", "event, channel", "'web', 'case.submitted'"),
        ("decision_counts", "decision_totals", "days, kept", "3, 0"),
        ("document_figures", "document_totals", "outcome", "'photo', 'spared'"),
    ],
)
def test_totals_follow_every_change_of_the_counts(session, source, totals, columns, values):
    own = {"event_counts": "channel, event", "document_figures": "document, outcome"}.get(source, columns)
    add = (
        f"INSERT INTO {source} AS known (department, month, region, item, {own}, count)"  # noqa: S608
        f" SELECT 'office-' || n % 2, '1999-01-01', '511602', 'item-' || n, {values}, n"
        " FROM generate_series(1, {}) AS n"
        f" ON CONFLICT (department, month, region, item, {own}) DO UPDATE SET count = known.count + excluded.count"
    )
    summed = text(f"SELECT department, count FROM {totals} WHERE month = '1999-01-01' AND count <> 0")  # noqa: S608

    def change(statement):
        session.execute(text(statement))
        return dict(map(tuple, session.execute(summed)))

    assert change(add.format(3)) == {"office-0": 2, "office-1": 4, "": 6}
    assert change(add.format(4)) == {"office-0": 8, "office-1": 8, "": 16}
    moved = f"UPDATE {source} SET department = 'office-1' WHERE department = 'office-0'"  # noqa: S608
    assert change(moved) == {"office-1": 16, "": 16}
    assert change(f"DELETE FROM {source} WHERE month = '1999-01-01'") == {}  # noqa: S608


def test_an_external_case_counts_once_in_the_month_of_its_first_step_until_it_is_removed(cases_database):
    site = SiteDriver(cases_database)
    earlier = site.now - timedelta(days=day_of(site.now).day + 1)

    def count():
        total = site.call("get_case_report", f"{day_of(site.now):%Y-%m}", actor=OPERATOR)["total"]
        return total["previous"]["external"], total["current"]["external"]

    previous, current = count()
    site.report()
    site.report(2, "submitted", "accepted")
    assert count() == (previous, current + 1)
    site.report(3, steps=[{"status": "submitted", "at": earlier.isoformat(), "decision": None}])
    assert count() == (previous + 1, current)
    site.delete()
    assert count() == (previous, current)


def test_the_report_reads_no_counts_of_single_services(session):
    office = CountedDepartment(session)
    decided = office.file()
    office.act(decided, "accept")
    office.act(decided, "approve")
    office.publish()
    office.count()
    before = session.execute(ROWS_READ).scalar_one()
    report = get_report(transaction(session, OPERATOR), "2026-03")
    assert session.execute(ROWS_READ).scalar_one() == before
    (row,) = (row for row in report["departments"] if row["department"] == office.name)
    assert (row["current"]["filed"], row["current"]["decided"]) == (1, 1)
