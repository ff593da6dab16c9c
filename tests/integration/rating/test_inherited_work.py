"""Whoever gets open messages or bad ratings without any action on them is notified once."""

import json
import uuid
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.domain import city_replica, staff_posts
from chassis.domain.places import Places
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.city import empty_directory
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import StaffLeft
from onehall.contracts.successors import Successors
from services.rating.feedback_tickets import inherited_work, staff_departure
from services.rating.messages import actions, submission
from services.rating.rectifications import review_reassignment
from tests.support.rating.encounters import Case
from tests.support.rating.rectifications import Office

REGION = "511602"
MESSAGES, RATINGS, REVIEWS = ("message.waiting", "-"), ("to-take-over", "-"), ("to-review", "-")


class City(Office):
    def __init__(self, database):
        super().__init__(database)
        self.successor = f"successor-{uuid.uuid4()}"
        self.edition = 0

    def write(self, *steps):
        case = Case(self.database, department=self.rated)
        sent = {"kind": "complaint", "text": "Nobody was there."}
        writer = Actor(case.citizen.subject, "web")
        message = self.within(writer, lambda tx: submission.write_message(tx, sent, None, case.facts, None))["id"]
        for step in steps:
            self.within(self.officer, lambda tx, step=step: actions.act_on_message(tx, message, step, "Done.", None))

    def announce(self, *handovers):
        """Each part of the announcement arrives twice."""
        self.edition += 1
        site = {"name": {"en": "x" * city_replica.PART_CHARACTERS}}
        content = city_replica.content_of({"directory": empty_directory(), "site": site, "handovers": handovers})
        for event in city_replica.events_of(content, self.edition) * 2:
            with self.database.transaction() as session:
                inherited_work.schedule_comparison(session, self.now)
                city_replica.save(session, event)

    def take_notices(self):
        """Run the jobs, and return the notices since the last call, by department."""
        jobs = {
            inherited_work.COMPARE: inherited_work.notify_successors,
            inherited_work.ANNOUNCE: inherited_work.announce,
        }
        for name, handler in jobs.items():
            self.now += timedelta(minutes=1)
            job_scheduler.run_due(self.database, "rating", name, partial(self._run, handler), self.now)
        with self.database.transaction() as session:
            bodies = session.execute(text("DELETE FROM outbox WHERE body LIKE '%.waiting%' RETURNING body")).scalars()
            events = [json.loads(body) for body in bodies]
        notices = {}
        for event in events:
            data = event["data"]
            if data["department"] in (self.rated, self.reviewing, self.successor):
                assert data["region"] == REGION
                notice = (data.get("task", event["type"]), data.get("rectification") or data["message"])
                notices[data["department"]] = sorted([*notices.get(data["department"], ()), notice])
        return notices

    def _run(self, handler, session, due):
        handler(self.transaction(session), due)


@pytest.fixture
def city(rating_database):
    city = City(rating_database)
    city.announce()
    yield city
    with rating_database.transaction() as session:
        session.execute(text("DELETE FROM city_copy"))


def test_a_merger_and_a_reopening_notify_whoever_has_the_open_work(city):
    for _ in range(2):
        city.write()
        city.rate(city.opinion())
    city.take_notices()
    city.announce((city.rated, "", "", city.successor))
    assert city.take_notices() == {city.successor: [MESSAGES, RATINGS]}
    city.announce((city.rated, "", "", city.successor))
    assert city.take_notices() == {}
    city.announce()
    assert city.take_notices() == {city.rated: [MESSAGES, RATINGS]}


def test_nobody_is_notified_of_work_that_waits_for_somebody_else(city):
    city.write("claim", "answer")
    city.go(city.rate(city.opinion()), "verify", "answer", "settle")
    city.go(city.rate(city.opinion()), "verify", "appeal")
    city.take_notices()
    city.announce((city.rated, "", "", city.successor))
    assert city.take_notices() == {}
    city.announce((city.reviewing, "", "", city.successor))
    assert city.take_notices() == {city.successor: [REVIEWS]}


def test_a_review_that_the_rated_department_inherits_is_announced_to_the_second_reviewer(city):
    city.settings["second_reviewing_department"] = city.successor
    city.go(city.rate(city.opinion()), "verify", "appeal")
    city.take_notices()
    handover = (city.reviewing, "", "", city.rated)
    city.announce(handover)
    places = Places(successors=Successors([handover]))
    city.within(SYSTEM, lambda tx: review_reassignment.reassign_reviews(replace(tx, places=places)))
    assert city.take_notices() == {city.successor: [REVIEWS]}


def test_colleagues_are_notified_of_the_work_of_an_officer_who_has_left(city):
    for _ in range(2):
        city.write("claim")
        city.go(city.rate(city.opinion()), "verify")
    city.go(city.rate(city.opinion()), "verify", "appeal")
    city.take_notices()
    left = StaffLeft(str(uuid.uuid4()), city.officer.subject, "-", "-", "-")
    with city.database.transaction() as session:
        staff_posts.take(session, Envelope(str(uuid.uuid4()), 1, city.now, "web", "operator", left))
    for expected in ({city.rated: [MESSAGES, RATINGS]}, {}):
        city.within(SYSTEM, lambda tx: staff_departure.release_tickets(tx, city.officer.subject))
        assert city.take_notices() == expected
