"""Lists of ratings, venues and marks take as many queries for many rows as for one."""

import uuid
from datetime import date

from onehall.contracts.actors import Actor
from services.rating.encounters import queries, venues
from services.rating.encounters.coercion_flags import Origin
from services.rating.rectifications.queries import list_rectifications
from services.rating.topics import queries as topic_queries
from services.rating.topics import store
from services.rating.topics.grouping import group
from tests.support.checks.query_cost import require_same_cost
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.nightly_jobs import NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction

NAME = dict.fromkeys(("zh-Hans", "zh-Hant", "en"), "Desk")


def officer_of_a_new_department():
    return Actor("dan", "web", roles=("officer",), department=f"department-{uuid.uuid4()}")


def test_encounters(rating_database):
    case = Case(rating_database)
    case.events = ()

    def add():
        case.events = (*case.events, "case.corrected")
        case.rate(len(case.events))

    require_same_cost(rating_database, add, case.listed)


def test_venues(rating_database):
    officer = officer_of_a_new_department()

    def call(function, *arguments):
        with rating_database.transaction() as session:
            return function(rating_transaction(session, officer), *arguments)

    require_same_cost(
        rating_database,
        lambda: call(venues.add_place, NAME, "511602", None),
        lambda: call(venues.list_places, None, 20)["items"],
    )


def test_anonymous_ratings(rating_database):
    officer = officer_of_a_new_department()

    def read():
        with rating_database.transaction() as session:
            return queries.list_anonymous_ratings(rating_transaction(session, officer), None, 20)["items"]

    def add():
        Case(rating_database, department=officer.department).rate(1, is_anonymous=True)
        pass_night(rating_database, MORNING + NIGHT, figures_smallest_count=1)

    require_same_cost(rating_database, add, read)


def test_marks(rating_database):
    auditor, department = Actor("eva", "web", roles=("auditor",)), f"department-{uuid.uuid4()}"

    def read():
        with rating_database.transaction() as session:
            marks = queries.list_rating_marks(rating_transaction(session, auditor), None, 100)["items"]
        return [mark for mark in marks if mark["department"] == department]

    def add():
        case = Case(rating_database, department=department)
        # later than the marks of all other tests, so that these marks are on the first page
        case.now = case.now.replace(year=2090)
        case.rate(1, origin=Origin(is_clerks=True))

    require_same_cost(rating_database, add, read)


def test_rectifications(rating_database):
    officer = officer_of_a_new_department()

    def read():
        with rating_database.transaction() as session:
            return list_rectifications(rating_transaction(session, officer), None, None, None)["items"]

    require_same_cost(rating_database, lambda: Case(rating_database, department=officer.department).rate(1, 2), read)


def test_topic_texts(rating_database):
    officer, month = officer_of_a_new_department(), date(2026, 3, 1)

    def read():
        with rating_database.transaction() as session:
            listed = topic_queries.list_said(
                rating_transaction(session, officer), "ratings.long-wait", "2026-03", None, 20
            )
        return listed["items"]

    def add():
        Case(rating_database, department=officer.department).rate(1, 1, reasons=["long-wait"])
        with rating_database.transaction() as session:
            tx = rating_transaction(session)
            store.save(tx, month, month, group(store.list_feedback(tx, month), 1))

    require_same_cost(rating_database, add, read)
