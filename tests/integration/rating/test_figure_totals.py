"""The totals that the leaders' report reads are always the sums of the public statistics."""

from datetime import date

import pytest
from sqlalchemy import text

from services.rating.statistics import counters, store
from services.rating.statistics.counters import BY_DEFAULT, FACTS, POOLED, Dimensions
from services.rating.statistics.region_rows import sum_districts
from services.rating.statistics.report import get_rating_report
from tests.support.rating.transactions import rating_transaction

MONTH = date(2009, 1, 1)
REGION = "511600"
SCANS = text("SELECT seq_scan + idx_scan FROM pg_stat_xact_user_tables WHERE relname = 'figures'")
GROUPS = (
    Dimensions(MONTH, "office-1", "511602", "item-1", "hall-1", "3", "hall"),
    Dimensions(MONTH, "office-1", "511602", "item-2", channel="web"),
    Dimensions(MONTH, "office-1", "511602"),
    Dimensions(MONTH, "office-2", "511603", "item-1"),
    Dimensions(MONTH, "office-2", REGION, "item-1"),
    Dimensions(MONTH, "", REGION, "-", POOLED),
)


@pytest.fixture
def session(rating_database):
    with rating_database.transaction() as session:
        yield session
        session.rollback()


def publish(session, groups):
    changes = []
    for index, group in enumerate(groups, 1):
        changes += [(group, fact, 10 * index + number) for number, fact in enumerate(FACTS)]
    counters.publish(session, changes)


def summarize(groups):
    rows = {"total": groups[store.TOTAL][0]}
    rows |= {row["department"]: row for row in groups["departments"]}
    rows |= {row["district"]: row for row in sum_districts(groups[store.REGION_HALLS], REGION)}
    sums = {}
    for name, row in rows.items():
        sums |= {(name, fact): row[fact] for fact in store.SUMS if row[fact] and fact != BY_DEFAULT}
    return sums


def compare(session):
    sums = summarize(store.load_month(session, MONTH, REGION))
    assert sums == summarize(store.load_statistics(session, MONTH, MONTH, {"region": REGION}))
    return sums


def test_totals_follow_every_change_of_the_counts(session):
    publish(session, GROUPS[:3])
    assert compare(session)["total", "served"] == 60
    publish(session, GROUPS)
    assert compare(session)["total", "served"] == 270
    session.execute(text("UPDATE figures SET department = 'office-1' WHERE department = 'office-2'"))
    assert ("office-2", "served") not in compare(session)
    session.execute(text("DELETE FROM figures WHERE month = :month"), {"month": MONTH})
    assert compare(session) == {}


def test_a_default_rating_writes_no_total(session):
    counters.publish(session, [(GROUPS[0], BY_DEFAULT, 1)])
    assert not session.execute(text("SELECT FROM figure_totals WHERE month = :month"), {"month": MONTH}).all()


def test_the_report_reads_no_counts_of_single_services(session):
    publish(session, GROUPS)
    before = session.execute(SCANS).scalar_one()
    report = get_rating_report(rating_transaction(session), f"{MONTH:%Y-%m}", REGION)
    assert report["history"]["2009-01"]["rated"] == 1140
    assert session.execute(SCANS).scalar_one() == before
