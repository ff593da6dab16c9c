"""What the services read about the way of a case's events, for the operators' page and for `onehall case show`."""

import json
import uuid
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest
from sqlalchemy import text

from chassis.messaging import inbox
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.integrations.case_trace import load_case_events
from services.notify import delivery_tracking
from services.notify.handlers.applicants import notify_applicant
from services.rating import queries
from tests.support.cases.driver import Driver
from tests.support.cases.joint import Birth
from tests.support.servers.command_line import call_command

OPERATOR = Actor(subject="operator", client="web", roles=("operator",))
OFFICER = Actor(subject="officer", client="web", roles=("officer",), department="civil-affairs")


@pytest.fixture
def driver(cases_database):
    return Driver(cases_database)


@pytest.fixture
def number(driver):
    """A case with the events `case.submitted` and `case.accepted`, which count as published during the test."""
    number = driver.file()
    driver.act(number, "accept")
    driver.sql("UPDATE outbox SET position = 9000000 + sequence WHERE subject = :number", number=number)
    yield number
    driver.sql("UPDATE outbox SET position = NULL WHERE subject = :number", number=number)


@pytest.fixture
def session(cases_database, number):
    """A transaction that is rolled back, so that no other test meets these subscriptions."""
    with cases_database.transaction() as session:
        yield session
        session.rollback()


def subscribe(session, name, pattern="#", start="beginning", ended_at=None):
    statement = text(
        "INSERT INTO subscriptions (owner, name, filter, patterns, delivery, start, created_at, created_by, ended_at,"
        " end_reason) VALUES ('traced', :name, '{}', :patterns, 'amqp', :start, now(), 'test', :ended_at, :reason)"
        " RETURNING id"
    )
    values = {"name": name, "patterns": [pattern], "start": start, "ended_at": ended_at, "reason": ended_at and "owner"}
    return session.execute(statement, values).scalar_one()


def list_subscribers(session, number):
    """Return the names of this test's subscriptions that get each event."""
    prefix = "dept.traced."
    return [
        {queue.removeprefix(prefix) for queue in event["subscribers"] if queue.startswith(prefix)}
        for event in load_case_events(session, number)["events"]
    ]


def test_an_event_has_the_subscribers_that_it_was_meant_for(session, number):
    subscribe(session, "all")
    subscribe(session, "accepted", "case.accepted.#")
    subscribe(session, "later", start="now")
    subscribe(session, "ended", ended_at=datetime.now(UTC))
    subscribe(session, "changed", "case.closed.#")
    session.execute(
        text("INSERT INTO former_filters (queue, patterns, until) VALUES ('dept.traced.changed', '{#}', 9000001)")
    )
    subscribe(session, "changing", "case.closed.#")
    session.execute(text("INSERT INTO former_filters (queue, patterns) VALUES ('dept.traced.changing', '{#}')"))
    assert list_subscribers(session, number) == [{"all", "changed", "changing"}, {"all", "accepted", "changing"}]


def test_a_delivered_event_stays_delivered_while_its_replay_waits(session, number):
    values = {"id": subscribe(session, "hook"), "event": load_case_events(session, number)["events"][0]["id"]}
    session.execute(text("INSERT INTO webhooks (subscription, url, secret) VALUES (:id, '', '')"), values)
    deliveries = text(
        "INSERT INTO webhook_deliveries (subscription, event_id, replay, type, subject, sequence, body, created_at,"
        " status, attempts, finished_at) VALUES (:id, :event, '', '', '', 1, '', now(), 'delivered', 2, now()),"
        " (:id, :event, 'again', '', '', 1, '', now(), 'pending', 0, NULL)"
    )
    session.execute(deliveries, values)
    first, second = (event["subscribers"]["dept.traced.hook"] for event in load_case_events(session, number)["events"])
    assert (first["status"], first["attempts"], second) == ("delivered", 2, None)


def test_a_watermark_with_exceptions_proves_nothing(session, number):
    subscribe(session, "all")
    for statement in (
        "INSERT INTO queue_positions VALUES ('dept.traced.all', 9000002, 4, now(), 5, 0)",
        "INSERT INTO queue_dead_letters VALUES ('dept.traced.all', 9000002, 3, '{7}')",
        "INSERT INTO replays (queue, position, reason) VALUES ('dept.traced.all', 6, 'lost queue')",
    ):
        session.execute(text(statement))
    queue = load_case_events(session, number)["queues"]["dept.traced.all"]
    assert (queue["handled_until"], queue["dead"], queue["replaying_after"]) == (5, [7], 6)
    assert not queue["is_oldest_known"]


def test_the_newest_events_are_within_the_limit_and_the_others_are_counted(session, number):
    found = load_case_events(session, number, limit=1)
    assert ([event["type"] for event in found["events"]], found["omitted"]) == (["case.accepted"], 1)


def test_a_joint_case_names_its_parts(cases_database):
    birth = Birth(cases_database)
    joint = birth.file()["number"]
    parts = birth.call("get_case_events", joint, actor=OPERATOR)["parts"]
    assert parts
    for part in parts:
        assert birth.call("get_case_events", part, actor=OPERATOR)["events"][0]["type"] == "case.submitted"


def test_each_service_refuses_everybody_but_operators(driver, number):
    for actor in (driver.citizen, OFFICER):
        with pytest.raises(NotPermitted):
            driver.call("get_case_events", number, actor=actor)
        with pytest.raises(NotPermitted):
            delivery_tracking.get_case_messages(None, actor, number)
        with pytest.raises(NotPermitted):
            queries.get_case_progress(SimpleNamespace(actor=actor), number)
    with pytest.raises(NotFound):
        driver.call("get_case_events", "202612230000000099", actor=OPERATOR)


def test_page_and_command_read_the_same_and_name_nobody(
    servers, driver, number, session, notify_database, rating_database
):
    bodies = session.execute(text("SELECT body FROM outbox WHERE subject = :n ORDER BY sequence"), {"n": number})
    submitted, accepted = map(Envelope.from_json, bodies.scalars())
    with rating_database.transaction() as of_rating:
        inbox.receive(of_rating, accepted, lambda *_: None)
        progress = queries.get_case_progress(SimpleNamespace(actor=OPERATOR, session=of_rating), number)
    with notify_database.transaction() as of_notify:
        inbox.receive(of_notify, submitted, notify_applicant)
        of_notify.execute(
            text(
                "INSERT INTO messages (id, event_id, event, recipient, number, at)"
                " VALUES (:id, :id, 'rating.reminded', :recipient, :number, now())"
            ),
            {"id": str(uuid.uuid4()), "recipient": driver.citizen.subject, "number": number},
        )
        sent = delivery_tracking.get_case_messages(of_notify, OPERATOR, number)
    code, out, _ = call_command(servers.environment, "case", "show", number, "--json")
    with rating_database.transaction() as of_rating:
        inbox.unpark(of_rating, accepted)

    assert (progress, sent["progress"]) == ({"done": 0, "parked": [2]}, {"done": 1, "parked": []})
    assert {(message["event_id"], message["channel"]) for message in sent["messages"]} == {
        (submitted.id, "inbox"),
        (submitted.id, "mail"),
    }
    assert driver.citizen.subject not in json.dumps([sent, driver.call("get_case_events", number, actor=OPERATOR)])
    lines = {line["what"]: line for line in json.loads(out)["lines"]}
    assert code == 1
    assert lines["1 case.submitted"]["says"].startswith("notify: done; rating: waiting")
    assert lines["2 case.accepted"]["says"].startswith("notify: waiting; rating: parked")
    assert lines["by mail"]["says"] == "case.submitted: pending"
