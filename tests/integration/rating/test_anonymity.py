"""Nobody can find the author of an anonymous rating after the night in which the rating is separated from its case.

Each test is one deanonymization attempt, with all rights in the database. The ratings are given one by one, as people
do it.
"""

import re
import uuid
from dataclasses import replace
from datetime import timedelta
from types import SimpleNamespace

import pytest
from pydantic import SecretStr
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.runtime.service import ANONYMOUS
from chassis.util import request_context
from onehall.contracts.actors import Actor
from onehall.contracts.errors import CaseAlreadyRated, NotFound, RatingStands
from services.rating import queries
from services.rating.encounters import author_access, invitations
from services.rating.rectifications import anonymous_follow_up
from services.rating.rectifications import commands as rectifications
from services.rating.texts.tables import ANONYMOUS_RATINGS
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.nightly_jobs import NIGHT, pass_night, serve
from tests.support.rating.texts import decrypt_all, reveal
from tests.support.rating.transactions import rating_transaction

SUBMITTED, CORRECTED, CLOSED = 1, 2, 3
WAITING = "waiting_ratings"
PEOPLE = 12
OF_ALL = {"encounters", "ratings", "schedule", "figures", "figure_totals"}
"""The tables whose rows name the department. They have rows for everybody whom it has served, whether they have rated
or not."""


class City:
    """A department that has served some people, who rate it anonymously. Each of them writes something different, so
    that a test can look for their words."""

    def __init__(self, database, people=PEOPLE, **served):
        self.database = database
        self.department = f"department-{uuid.uuid4()}"
        self.officer = Actor("dan", "web", roles=("officer",), department=self.department)
        self.cases = []
        self.serve(people, **served)

    def serve(self, people, **served):
        self.cases += serve(self.database, people, department=self.department, **served)

    def rate(self, case, sequence=CLOSED, score=4, actor=None, **more):
        """Rate a case anonymously. Return the words in the rating, and the response that its author gets."""
        request_context.enter(None, None)
        words = f"words-{uuid.uuid4()}"
        return words, case.rate(sequence, score, actor, comment=words, is_anonymous=True, **more)

    def sleep(self, day=MORNING, **settings):
        """Let the nights pass until ratings of this `day` can no longer be changed and are separated from their
        cases."""
        pass_night(self.database, day + NIGHT, **settings)

    def rows(self, columns="each"):
        """Return every row of the database, each as a pair: its table, and its decrypted content as text."""
        with self.database.transaction() as session:
            tables = "SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename <> 'outbox'"
            contents = decrypt_all(session)
            return [
                (table, reveal(row[0], contents))
                for table in session.execute(text(tables)).scalars()
                for row in session.execute(text(f"SELECT CAST({columns} AS text) FROM {table} AS each"))  # noqa: S608
            ]

    def ratings(self):
        """Return the rows of this department's anonymous ratings, in the order in which they are stored."""
        with self.database.transaction() as session:
            found = "SELECT * FROM anonymous_ratings WHERE department = :department ORDER BY ctid"
            rows = session.execute(text(found), {"department": self.department})
            texts = rating_transaction(session).texts
            return [
                SimpleNamespace(**row._asdict() | {"comment": texts.read(ANONYMOUS_RATINGS, row, "comment")})
                for row in rows
            ]

    def settle(self):
        """Let the department answer a bad anonymous rating, and say that it has put right what was bad. Return the id
        of the rectification."""
        with self.database.transaction() as session:
            found = "SELECT id FROM matters WHERE department = :department AND is_anonymous"
            work = session.execute(text(found), {"department": self.department}).scalar_one()
        for action, note in (
            ("verify", None),
            ("answer", "We are sorry."),
            ("settle", "There is a second window now."),
        ):
            with self.database.transaction() as session:
                rectifications.act(rating_transaction(session, self.officer, MORNING + NIGHT), work, action, note, None)
        return work

    def limit_of(self, work):
        with self.database.transaction() as session:
            return session.execute(text("SELECT due_on FROM matters WHERE id = :id"), {"id": work}).scalar_one()

    def asked(self, now):
        """Send the notices that ask people again whether they are satisfied now. Return the accounts that get one."""

        def send_follow_up(session, due):
            anonymous_follow_up.emit(rating_transaction(session, now=now), due)

        with self.database.transaction() as session:
            last = session.execute(text("SELECT coalesce(max(id), 0) FROM outbox")).scalar_one()
        job_scheduler.run_due(self.database, "rating", anonymous_follow_up.ASK, send_follow_up, now)
        with self.database.transaction() as session:
            found = "SELECT CAST(body AS jsonb) -> 'data' ->> 'account' FROM outbox WHERE id > :last"
            return list(session.execute(text(found), {"last": last}).scalars())

    @property
    def people(self):
        return {each for case in self.cases for each in (case.number, case.citizen.subject)}


@pytest.fixture
def city(rating_database):
    return City(rating_database)


@pytest.mark.attack("an anonymous rating is traced to its author in the database")
@pytest.mark.parametrize("score", [5, 1])
@pytest.mark.parametrize("sequence", [SUBMITTED, CLOSED])
def test_no_row_names_a_person_and_the_rating(city, sequence, score):
    (case, *_) = city.cases
    words, _ = city.rate(case, sequence, score)
    person = (case.number, case.citizen.subject, request_context.correlation_id.get())

    def joining():
        (rating,) = {re.search(r"[0-9a-f]{32}", row)[0] for _, row in city.rows() if words in row and "{" in row}
        return {
            table for table, row in city.rows() if (words in row or rating in row) and any(p in row for p in person)
        }

    assert joining() == {WAITING}
    city.sleep()
    assert joining() == set()


def test_the_rows_of_who_has_rated_are_those_of_who_has_not(city):
    """All rows were last written by the same transaction, too."""
    before = {row for row in city.rows("(xmin, each)") if any(person in row[1] for person in city.people)}
    for case in city.cases[::2]:
        city.rate(case)
    city.sleep()
    assert {row for row in city.rows("(xmin, each)") if any(person in row[1] for person in city.people)} == before


@pytest.mark.attack("an anonymous rating is traced to its author in the database")
def test_neither_transaction_id_nor_row_order_reveals_the_author(city):
    given = [city.rate(case, score=1 + index % 5)[0] for index, case in enumerate(city.cases)]
    city.sleep()
    stored = [rating.comment for rating in city.ratings()]
    assert sorted(stored) == sorted(given)
    # the chance of this order is one in 479,001,600
    assert stored != given
    rows = city.rows("(xmin, each)")
    (written,) = {row[1].split(",")[0] for row in rows if any(words in row[1] for words in given)}
    same_transaction = [row for _, row in rows if row.startswith(f"{written},")]
    assert not [row for row in same_transaction if any(person in row for person in city.people)]


@pytest.mark.attack("an anonymous rating is traced to its author in the database")
def test_rare_item_and_hall_are_suppressed(city):
    """One item was used by only one person, and one hall has served only one person."""
    alone, at_hall = Case(city.database, department=city.department, item="rare-item"), city.cases[0]
    for each in (SUBMITTED, CLOSED):
        alone.hear(each)
    city.rate(alone)
    lone_hall = Case(city.database, department=city.department)
    lone_hall.at_counter = {SUBMITTED}
    city.rate(at_hall)
    city.sleep()
    assert sorted((rating.item or "", rating.hall) for rating in city.ratings()) == [("", None), ("elderly-card", None)]


def test_hall_is_shown_where_enough_people_were_served(city):
    city.rate(city.cases[0], SUBMITTED)
    city.sleep()
    assert [(rating.item, rating.hall) for rating in city.ratings()] == [("elderly-card", "civic-centre")]


def test_a_rating_is_held_back_while_too_few_people_were_served(rating_database):
    city = City(rating_database, 4)
    city.rate(city.cases[0])
    city.sleep()
    assert city.ratings() == []
    city.serve(1)
    city.sleep()
    assert len(city.ratings()) == 1


def test_people_served_later_join_the_anonymity_set_a_day_later(rating_database):
    """Ratings of people who were served later come a day later. So everybody who gets this rating would know that
    somebody else has given it."""
    city = City(rating_database, 4)
    city.rate(city.cases[0])
    city.serve(4, now=MORNING + NIGHT - timedelta(hours=12))
    city.sleep()
    assert city.ratings() == []
    city.sleep(MORNING + timedelta(days=1))
    assert len(city.ratings()) == 1


def test_the_channel_is_known_where_enough_people_use_it(city):
    city.rate(city.cases[0], score=1)
    city.rate(city.cases[1], score=1, actor=replace(city.cases[1].citizen, channel="app"))
    city.sleep()
    with city.database.transaction() as session:
        found = "SELECT channel FROM matters WHERE department = :department ORDER BY channel"
        assert list(session.execute(text(found), {"department": city.department}).scalars()) == ["", "web"]


@pytest.mark.attack("an anonymous rating is traced to its author in the database")
def test_what_is_held_back_names_nobody_and_no_department(rating_database):
    """The department has served so few people that its name alone would reveal who has rated."""
    city = City(rating_database, 1)
    (case,) = city.cases
    words, given = city.rate(case)
    city.sleep()
    names = (words, city.department, *city.people)
    found = {table for table, row in city.rows() if any(name in row for name in names)}
    # everybody who was served is in these tables
    assert {table for table in found if not table.startswith("outbox_")} == OF_ALL
    with pytest.raises(CaseAlreadyRated):
        case.rate(CLOSED)
    city.serve(4)
    # with another secret, nobody can read the rating, and it is still held back
    city.sleep(rpc_secret=SecretStr("another secret"))
    assert city.ratings() == []
    with city.database.transaction() as session:
        assert author_access.get_rating_by_code(rating_transaction(session), given["code"])["comment"] == words
    city.sleep()
    assert [rating.comment for rating in city.ratings()] == [words]
    with city.database.transaction() as session:
        assert author_access.get_rating_by_code(rating_transaction(session), given["code"])["comment"] == words


def test_anonymity_set_is_per_department(rating_database):
    """The author of a rating may be anybody who was served by the same department in the week before the rating, or
    since then."""
    small, large = City(rating_database, 1), City(rating_database, 4)
    small.rate(small.cases[0])
    small.sleep()
    later = MORNING + timedelta(days=20)
    large.serve(1, now=later)
    large.rate(large.cases[-1])
    large.sleep(later)
    assert large.ratings() == []
    large.serve(4, now=later)
    large.sleep(later)
    assert len(large.ratings()) == 1


def test_what_was_held_back_belongs_to_the_month_in_which_the_department_gets_it(rating_database):
    """Only one person was served in the month of the rating, so that month would name the author."""
    city = City(rating_database, 1)
    city.rate(city.cases[0], score=1)
    city.sleep()
    may = MORNING + timedelta(days=70)
    city.serve(4, now=may)
    city.sleep(may)
    stored_rows = [row for table, row in city.rows() if table in ("anonymous_ratings", "next_figures", "matters")]
    of_it = [row for row in stored_rows if city.department in row]
    assert len(of_it) == 3
    assert not [row for row in of_it if "2026-05-01" not in row]


ONE_CLOSED = (4, {"entries": (SUBMITTED,)}), (1, {})
ONE_AT_A_COUNTER = (4, {"entries": (CORRECTED, CLOSED)}), (1, {"entries": (SUBMITTED,)})


@pytest.mark.attack("an anonymous rating is traced to its author in the database")
@pytest.mark.parametrize(
    ("served", "sequence", "ticked"),
    [
        (ONE_CLOSED, CLOSED, {"score": 1, "reasons": ["decision-not-explained"]}),
        (ONE_CLOSED, CLOSED, {"score": 3, "reasons": ["too-slow", "well-informed"]}),
        (ONE_AT_A_COUNTER, SUBMITTED, {"score": 5, "reasons": ["friendly"]}),
    ],
)
def test_reasons_are_shown_only_with_a_large_enough_anonymity_set(rating_database, served, sequence, ticked):
    """If only one case was closed, its officer would know who says that the decision was not explained."""
    city = City(rating_database, 0)
    for people, entries in served:
        city.serve(people, **entries)
    city.rate(city.cases[-1], sequence, **ticked)
    city.sleep()
    (rating,) = city.ratings()
    assert (rating.item, rating.reasons) == ("elderly-card", [])
    assert not [row for _, row in city.rows() if city.department in row and ticked["reasons"][0] in row]
    city.serve(4)
    city.rate(city.cases[-1], sequence, **ticked)
    city.sleep()
    assert sorted(rating.reasons for rating in city.ratings()) == [[], ticked["reasons"]]


def test_rating_subject_is_shown_only_with_a_large_enough_anonymity_set(rating_database):
    city = City(rating_database, 4, entries=(CORRECTED,))
    city.serve(1, entries=(SUBMITTED,))
    city.rate(city.cases[-1], SUBMITTED, about="window")
    city.rate(city.cases[0], CORRECTED, about="service")
    city.sleep()
    assert [rating.about for rating in city.ratings()] == ["service", "service"]
    city.serve(4, entries=(SUBMITTED,))
    city.rate(city.cases[-1], SUBMITTED, about="window")
    city.sleep()
    assert sorted(rating.about for rating in city.ratings()) == ["service", "service", "window"]


@pytest.mark.attack("an anonymous rating is traced to its author in the database")
def test_planner_statistics_contain_no_names(city):
    for case in city.cases:
        city.rate(case)
    with city.database.transaction() as session:
        session.execute(text(f"ANALYZE {WAITING}"))
        for view in ("pg_stats", "pg_stats_ext"):
            count_query = f"SELECT count(*) FROM {view} WHERE tablename = :table"  # noqa: S608
            assert session.execute(text(count_query), {"table": WAITING}).scalar_one() == 0


def test_named_raters_do_not_count_toward_the_anonymity_set(rating_database):
    city = City(rating_database)
    for case in city.cases[4:]:
        for sequence in (SUBMITTED, CORRECTED, CLOSED):
            case.rate(sequence)
    city.rate(city.cases[0])
    city.sleep()
    assert city.ratings() == []


def test_anonymous_rating_and_its_answer_publish_no_event(city):
    def events():
        return {row for table, row in city.rows() if table.startswith("outbox_")}

    before = events()
    _, given = city.rate(city.cases[0], score=1)
    city.sleep()
    city.settle()
    assert events() == before
    with city.database.transaction() as session:
        response = author_access.get_rating_by_code(rating_transaction(session, ANONYMOUS), given["code"])
    assert response["answers"] == ["We are sorry.", "There is a second window now."]
    assert response["actions"] == ["satisfied", "dissatisfied"]


@pytest.mark.attack("a follow-up message reveals who gave an anonymous rating")
def test_whoever_was_invited_is_asked_again_on_the_same_day(city):
    """Nobody can distinguish people who have rated, with or without their name, from people who have not."""
    city.rate(city.cases[0], score=1)
    city.cases[1].rate(CLOSED, 2)
    city.sleep()
    work = city.settle()
    assert city.limit_of(work) is None
    first = MORNING.replace(month=4, day=1)
    pass_night(city.database, first, asked="2026-03")
    people = [case.citizen.subject for case in city.cases]
    assert sorted(each for each in city.asked(first) if each in people) == sorted(people)
    assert city.limit_of(work) is not None
    pass_night(city.database, first + timedelta(days=1))
    assert city.asked(first + timedelta(days=1)) == []


def test_who_has_rated_a_counter_is_asked_again_though_the_case_goes_on(rating_database):
    city = City(rating_database, PEOPLE, entries=(SUBMITTED,))
    city.rate(city.cases[0], SUBMITTED, score=1)
    city.sleep()
    city.settle()
    first = MORNING.replace(month=4, day=1)
    pass_night(city.database, first, asked="2026-03")
    assert city.cases[0].citizen.subject in city.asked(first)


def test_whose_rating_was_held_back_is_asked_again(rating_database):
    """A person whose rating was held back is asked again, even though other people were served when the department got
    the rating."""
    long_ago, city = MORNING - timedelta(days=100), City(rating_database, 3, now=MORNING - timedelta(days=200))
    city.serve(1, now=long_ago)
    rater = city.cases[-1]
    city.rate(rater, score=1)
    city.sleep(long_ago)
    city.serve(PEOPLE)
    city.sleep()
    city.settle()
    first = MORNING.replace(month=4, day=1)
    pass_night(city.database, first, asked="2026-03")
    assert rater.citizen.subject in city.asked(first)


def test_who_has_rated_is_reminded_like_who_has_not(city):
    rater, other = city.cases[:2]
    city.rate(rater)
    with city.database.transaction() as session:
        planned = session.execute(text("SELECT key FROM schedule WHERE name = :name"), {"name": invitations.REMINDER})
        assert {rater.number, other.number} <= set(planned.scalars())


def test_nobody_is_shown_it_with_its_case(city):
    (case, *_) = city.cases
    words, rating = city.rate(case)
    assert case.number not in str(rating)
    for actor in (case.citizen, city.officer, Actor("eva", "web", roles=("auditor",)), ANONYMOUS):
        with city.database.transaction() as session, pytest.raises(NotFound):
            queries.get_rating(rating_transaction(session, actor), case.number)
        for is_by_code in (False, True):
            assert words not in str(case.listed(actor, is_by_code=is_by_code))
    with city.database.transaction() as session:
        assert queries.list_own_ratings(rating_transaction(session, case.citizen), [case.number]) == {}


@pytest.mark.parametrize("is_detached", [False, True])
def test_only_its_author_learns_that_there_is_one(city, is_detached):
    (case, *_) = city.cases
    city.rate(case)
    if is_detached:
        city.sleep()

    def is_rated(actor, *, is_by_code=False):
        return case.listed(actor, is_by_code=is_by_code)[CLOSED - 1]["is_rated"]

    assert (is_rated(case.citizen), is_rated(city.officer)) == (True, False)
    # somebody who has the code could rate, so they learn that the code is used
    assert is_rated(ANONYMOUS, is_by_code=True)
    for is_anonymous in (True, False):
        with pytest.raises(CaseAlreadyRated):
            case.rate(CLOSED, is_anonymous=is_anonymous)


def test_author_can_change_the_rating_for_a_day(city):
    (case, *_) = city.cases
    words, given = city.rate(case, SUBMITTED, 1)
    changed = case.change(SUBMITTED, 4, comment="better")
    assert (changed["score"], changed["is_anonymous"]) == (4, True)
    assert not [row for _, row in city.rows() if words in row]
    city.sleep()
    (rating,) = city.ratings()
    assert (rating.score, rating.comment) == (4, "better")
    # the auditor learns that a rating was raised, but not whose
    (mark,) = [row for table, row in city.rows() if table == "rating_marks" and city.department in row]
    assert "raised" in mark
    assert case.number not in mark
    with pytest.raises(RatingStands):
        case.change(SUBMITTED, 5)
    with city.database.transaction() as session:
        assert author_access.get_rating_by_code(rating_transaction(session), given["code"])["comment"] == "better"


def test_whoever_has_the_code_of_the_case_leaves_no_account(city):
    (case, *_) = city.cases
    city.rate(case, actor=ANONYMOUS, is_by_code=True)
    assert not [row for table, row in city.rows() if table == WAITING and case.citizen.subject in row]
    case.now += timedelta(minutes=1)
    with pytest.raises(RatingStands):
        case.change(CLOSED, 5)
