"""The invented year of the demo: exactly the planted problems stand out in its last month, and nothing in a month
without problems."""

import uuid
from dataclasses import replace
from datetime import UTC, date, datetime
from itertools import pairwise

import pytest
from sqlalchemy import text

from cli.demo import sample_help_desks, sample_messages
from cli.demo.sample_applications import PHOTO, Person
from cli.demo.sample_cases import DEPARTMENT, Casework, Staff
from cli.demo.sample_stories import Year
from cli.demo.sample_worklist import CARD, PERMIT
from cli.demo.sample_year import begin_casework, count, have_written, last_month
from gateway.i18n import CATALOGUES
from gateway.printing.specimens import draw_portrait
from gateway.usecases.monthly_findings import list_findings, top_findings
from onehall.contracts.actors import Actor
from onehall.contracts.id_numbers import with_check_digit
from services.cases.reports.findings import aggregation
from services.cases.reports.findings.queries import get_findings
from services.cases.rules.workflow.states import STATUSES
from services.identity.demo import DEPARTMENTS
from services.rating.statistics.report import get_rating_report
from services.rating.statistics.snapshots import make_snapshot
from services.rating.topics import store as topic_store
from services.rating.topics.grouping import group
from services.rating.topics.queries import get_said
from tests.support.cases.transactions import opened, transaction
from tests.support.rating.transactions import rating_transaction

LAST = date(2026, 3, 1)
LATER = datetime(2026, 4, 30, 2, tzinfo=UTC)
STAFF = Staff(
    Actor("carol", "hall", "hall", ("clerk",)),
    {code: Actor(f"dan-{code}", "web", roles=("officer",), department=code) for code in DEPARTMENTS},
)
SUPERVISOR = Actor("sue", "web", roles=("officer", "supervisor"), department=DEPARTMENT)
PEOPLE = [Person(str(uuid.uuid4()), f"王秀{n}", with_check_digit(f"11010118900103{n:03}")) for n in range(80)]


FILES = {}


@pytest.fixture(scope="module")
def session(cases_database):
    """The database of `cases` with the invented year, as it is when everything was published and counted."""
    with begin_casework(lambda: opened(cases_database, now=LATER), STAFF) as tx:
        session = tx.session
        start = session.execute(text("SELECT coalesce(max(position), 0) + 1000000 FROM outbox")).scalar_one()
        session.execute(text("UPDATE findings_counted SET position = :start, older = ''"), {"start": start})
        work = Casework(transaction(session), PEOPLE, STAFF, lambda file, _, content: FILES.update({file: content}))
        numbers = Year(work, LATER.date()).play()
        session.execute(
            text(
                "UPDATE outbox SET position = :start + place FROM (SELECT id, row_number() OVER (ORDER BY id) AS place"
                " FROM outbox WHERE subject = ANY (:numbers)) AS placed WHERE outbox.id = placed.id"
            ),
            {"start": start, "numbers": numbers},
        )
        while aggregation.count_batch(transaction(session)):
            pass
        yield session
        session.rollback()


@pytest.fixture
def rating_session(rating_database):
    """The database of `rating` with the invented messages, as it is after the night."""
    with rating_database.transaction() as session:
        sample_messages.write(rating_transaction(session), PEOPLE, STAFF, LAST)
        tx = rating_transaction(session)
        topic_store.save(tx, LAST, LATER.date(), group(topic_store.list_feedback(tx, LAST)))
        yield session
        session.rollback()


def test_exactly_the_planted_problems_are_reported(session, rating_session):
    def named(month):
        found = get_findings(transaction(session, SUPERVISOR, now=LATER), month)
        topics = get_said(rating_transaction(rating_session, SUPERVISOR, LATER), month)
        return [
            (each.kind, each.facts.get("said"), each.people, each.month_before, each.year_before)
            for each in top_findings(list_findings(found, topics, CATALOGUES["en"], may_read=True))
        ]

    assert named("2026-03") == [
        ("slow-staff", None, 14, 4, 2),
        ("not-accepted", None, 13, 3, 1),
        ("said-messages", "parking", 12, None, None),
    ]
    assert named("2026-02") == []
    assert list(FILES.values()).count(draw_portrait(blur=30)) == 19


def test_there_is_a_case_in_every_status_and_from_every_channel(session):
    filed = text(
        "SELECT cases.status, h.channel, updated_at FROM cases JOIN case_history AS h USING (number)"
        " WHERE h.sequence = 1 AND applicant = ANY (:people)"
    )
    cases = session.execute(filed, {"people": [person.account for person in PEOPLE]}).all()
    assert {case.status for case in cases} == set(STATUSES)
    assert {case.channel for case in cases} == {"web", "app", "kiosk", "hall"}
    assert max(case.updated_at for case in cases).date() < LATER.date()


def test_each_month_has_enough_cases_for_a_trend(session):
    filed = text(
        "SELECT count(*) FROM cases WHERE applicant = ANY (:people)"
        " GROUP BY date_trunc('month', submitted_at) ORDER BY date_trunc('month', submitted_at)"
    )
    counts = session.execute(filed, {"people": [person.account for person in PEOPLE]}).scalars().all()
    assert len(counts) == 14
    assert min(counts) >= 4
    assert len(set(counts)) >= 8
    assert all(later < 2 * earlier for earlier, later in pairwise(counts)), counts


def test_each_month_has_an_exact_share_of_good_ratings_also_after_a_second_run(rating_session):
    tx = rating_transaction(rating_session, now=LATER)
    # no other test rates in these years
    last = date(2019, 12, 1)
    for _ in range(2):
        sample_help_desks.add(tx, STAFF.officers, last)
    make_snapshot(tx)
    history = get_rating_report(tx, "2019-12", "511600")["history"]
    assert history["2019-12"]["rated"] == 185
    assert [month for month, total in history.items() if "good_rate" not in total["upper_bounds"]] == []


def test_an_interrupted_year_resumes_where_it_ended(session, rating_session):
    strangers = [replace(person, account=str(uuid.uuid4())) for person in PEOPLE]
    assert (last_month(session, PEOPLE), last_month(session, strangers)) == (LAST, None)
    assert (have_written(rating_session, PEOPLE), have_written(rating_session, strangers)) == (True, False)


def test_the_command_counts_what_the_platform_has_not_counted_yet(session):
    position = text("SELECT position FROM findings_counted")
    counted = session.execute(position).scalar_one()
    session.execute(text("UPDATE findings_counted SET position = position - 1000"))
    count(transaction(session))
    assert session.execute(position).scalar_one() == counted


def test_event_timestamps_match_the_case_history(session):
    wrong = text(
        "SELECT count(*) FROM outbox JOIN case_history AS h ON h.number = subject AND h.sequence = outbox.sequence"
        " WHERE outbox.created_at <> h.at AND subject IN"
        " (SELECT number FROM cases WHERE applicant = ANY (:people))"
    )
    assert session.execute(wrong, {"people": [person.account for person in PEOPLE]}).scalar_one() == 0


@pytest.mark.parametrize("item", [CARD, PERMIT, "sole-trader"])
def test_a_visitor_works_as_the_same_staff_while_the_year_is_not_committed(session, cases_database, item):
    visitors = [Person(str(uuid.uuid4()), "陈明", with_check_digit(f"11010118900104{n:03}")) for n in range(2)]
    with opened(cases_database, now=LATER) as tx:
        work = Casework(tx, visitors, STAFF, lambda *_: None)
        incomplete = work.file(CARD, "hall", forgotten=[PHOTO])
        work.act(incomplete.officer, incomplete, "request_correction", missing=[{"document": PHOTO}])
        case = work.file(item, "hall")
        work.act(STAFF.clerk, case, "accept", seen=case.documents)
        work.approve(case)
        decision = text("SELECT decision FROM cases WHERE number = :number")
        assert tx.session.execute(decision, {"number": case.number}).scalar_one() == "approved"
        tx.session.rollback()
