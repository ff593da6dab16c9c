"""The counts of opinions and rectifications equal a new count over a real PostgreSQL, whatever is changed or
repeated."""

import random
import uuid
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest
from sqlalchemy import text

from chassis.migrate import migrate
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import CaseAlreadyRated
from onehall.contracts.events import CaseClosed
from services.rating.encounters import invitations
from services.rating.encounters.commands import save_encounter
from services.rating.feedback_tickets.domain import RECTIFICATION, Ticket
from services.rating.rating_record import Opinion
from services.rating.statistics import counters
from services.rating.statistics.counters import FACTS, SCORES
from tests.harness.variants import long
from tests.support.rating.encounters import rate_closing
from tests.support.rating.nightly_jobs import COUNTED, NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction
from tests.support.servers.old_schemas import stored_before

NOW = datetime(2026, 3, 31, 16, 30, tzinfo=UTC)
"""The time of these tests. In China it is already April, while it is still March in UTC."""
AT_ONCE = 5_000


@pytest.fixture
def department():
    return f"department-{uuid.uuid4()}"


@pytest.fixture
def old_database(servers, monkeypatch, tmp_path):
    """A database of `rating` from before the version that counts statistics. `migrate("rating")` brings it up to
    date."""
    yield from stored_before("0007", servers, monkeypatch, tmp_path)


@pytest.fixture
def counted(rating_database, department):
    """A function that returns the sums of everything that is counted for the department. Sums of zero are left out.
    With `columns`, there are separate sums for each of their values."""

    def count_of(*columns):
        pass_night(rating_database, NOW + NIGHT)
        listed = "".join(f"{column}, " for column in columns)
        sums = ", ".join(f"sum({fact}) AS {fact}" for fact in FACTS)
        grouped = f" GROUP BY {', '.join(columns)}" if columns else ""
        with rating_database.transaction() as session:
            rows = session.execute(
                text(f"SELECT {listed}{sums} FROM {COUNTED} WHERE department = :department{grouped}"),  # noqa: S608
                {"department": department},
            )
            found = {tuple(row[: len(columns)]): _facts(row[len(columns) :]) for row in rows}
        return found if columns else found[()]

    return count_of


def _facts(sums):
    return {fact: int(count) for fact, count in zip(FACTS, sums, strict=True) if count}


def opinion_of(department, score, **fields):
    return replace(
        Opinion(str(uuid.uuid4()), score, department, "511602", date(2026, 3, 1), "web", is_anonymous=False), **fields
    )


def case_of(department):
    citizen = Actor(subject=str(uuid.uuid4()), client="web", channel="app")
    case = {
        "number": f"case-{uuid.uuid4()}",
        "item": "elderly-card",
        "department": department,
        "region": "511602",
        "kind": "public-service",
        "applicant": citizen.subject,
    }
    return citizen, case


@pytest.mark.slow
@pytest.mark.parametrize("ratings", [10_000, long(100_000)])
def test_counts_equal_a_recount_of_many_ratings_with_changes_and_repeated_deliveries(
    rating_database, department, counted, ratings
):
    rng = random.Random(20260302)
    months = [date(2026, month, 1) for month in range(1, 7)]
    stored = {}
    for begin in range(0, ratings, AT_ONCE):
        changes = []
        for number in range(begin, begin + AT_ONCE):
            # one in ten changes an earlier opinion
            which = rng.randrange(number) if number and rng.random() < 0.1 else number
            before = stored.get(which)
            stored[which] = opinion = Opinion(
                id=str(which),
                score=rng.choice((1, 2, 3, 4, 4, 5, 5, 5)),
                department=department,
                region="511602",
                month=rng.choice(months),
                channel=rng.choice(("hall", "web", "app", "kiosk")),
                is_anonymous=rng.random() < 0.4,
            )
            changes += counters.changes_of(opinion, before)
            if rng.random() < 0.05:
                # the same opinion comes twice, and replaces itself
                changes += counters.changes_of(opinion, opinion)
        with rating_database.transaction() as session:
            counters.count(session, changes)

    recount = Counter((each.month, each.channel, SCORES[each.score - 1]) for each in stored.values())
    found = counted("month", "channel")
    assert {(*key, fact): count for key, facts in found.items() for fact, count in facts.items()} == recount
    assert sum(recount.values()) == len(stored) > ratings * 0.8


def test_concurrent_updates_lose_no_counts(rating_database, department, counted):
    def change_opinion(number):
        before, opinion = opinion_of(department, 1 + number % 5), opinion_of(department, 5 - number % 5, channel="app")
        for arguments in ((before,), (opinion, before)):
            with rating_database.transaction() as session:
                counters.count_opinion(rating_transaction(session), *arguments)

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(change_opinion, range(100)))
    assert counted("channel")["app",] == dict.fromkeys(SCORES, 20)
    assert counted("channel")["web",] == {}


def test_counting_a_case_and_its_rating_is_idempotent(rating_database, department, counted):
    citizen, case = case_of(department)
    closed = Envelope(
        id="e", sequence=4, time=NOW, channel="web", actor="x", data=CaseClosed(**case, decision="approved")
    )
    for _ in range(2):
        with rating_database.transaction() as session:
            tx = rating_transaction(session, now=NOW)
            invitations.invite_to_rate(tx, closed)
            save_encounter(tx, closed)
    for score in (2, 5):
        try:
            with rating_database.transaction() as session:
                tx = rating_transaction(session, citizen, NOW)
                rate_closing(tx, case, score, None)
        except CaseAlreadyRated:
            assert score == 5
    found = counted("month", "item", "channel")
    assert found[date(2026, 4, 1), "elderly-card", ""] == {"served": 1}
    assert found[date(2026, 4, 1), "elderly-card", "app"].items() >= {"score_2": 1}.items()
    assert "score_5" not in counted()


def test_a_rating_that_is_changed_elsewhere_counts_where_it_was_given(rating_database, department, counted):
    citizen, case = case_of(department)
    with rating_database.transaction() as session:
        rate_closing(rating_transaction(session, citizen, NOW), case, 3, None)
    later = {"number": case["number"], "item": case["item"], "encounter": 9, "month": date(2026, 5, 1), "hall": "north"}
    with rating_database.transaction() as session:
        before, opinion = (opinion_of(department, score, **later) for score in (3, 5))
        counters.count_opinion(rating_transaction(session), opinion, before)
    april = date(2026, 4, 1)
    assert counted("month", "hall", "channel") == {(april, "", ""): {"served": 1}, (april, "", "app"): {"score_5": 1}}


def test_the_migration_counts_what_is_stored(old_database):
    stored = """
        INSERT INTO ratings (number, item, department, region, kind, applicant, invited_at, score, channel, rated_at,
            sequence)
        SELECT n, 'elderly-card', 'civil-affairs', '511602', 'licence', 'x', '2026-01-31 15:59Z',
            CASE WHEN n % 3 = 0 THEN 1 + n % 5 END, CASE WHEN n % 3 = 0 THEN 'web' END,
            CASE WHEN n % 3 = 0 THEN CAST('2026-01-31 16:00Z' AS timestamptz) END, 1
        FROM generate_series(1, 300) AS n
    """
    with old_database.transaction() as session:
        session.execute(text(stored))
    migrate("rating")
    with old_database.transaction() as session:
        rows = session.execute(text(f"SELECT month, channel, {', '.join(FACTS)} FROM figures ORDER BY month"))  # noqa: S608
        found = {tuple(row[:2]): _facts(row[2:]) for row in rows}
    assert found == {
        (date(2026, 1, 1), ""): {"served": 300},
        (date(2026, 2, 1), "web"): dict.fromkeys(SCORES, 20),
    }


def test_steps_of_a_rectification_are_counted_where_it_began(rating_database, department, counted):
    ticket = Ticket("m", RECTIFICATION, "speed", "open", "511602", NOW, NOW, department, hall="north", window="3",
                    channel="hall", is_anonymous=True)  # fmt: skip
    with rating_database.transaction() as session:
        tx = rating_transaction(session)
        for fact in ("opened", "answered", "unfounded", "settled"):
            counters.count_step(tx, ticket, fact)
        counters.count_step(tx, ticket, "unfounded", -1)
        with pytest.raises(ValueError, match="score_5"):
            counters.count_step(tx, ticket, "score_5")
    key = (date(2026, 4, 1), "north", "3", "hall")
    assert counted("month", "hall", '"window"', "channel") == {
        key: {"opened": 1, "answered": 1, "settled": 1},
    }
