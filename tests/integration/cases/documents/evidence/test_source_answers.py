"""Answers over the bus have the same effect as those over the API. A client whose answer is refused is notified, and
nobody else learns anything."""

import json
import uuid
from datetime import UTC, datetime, timedelta, timezone

import pytest
from sqlalchemy import text

from onehall.contracts.envelope import Envelope
from onehall.contracts.events import EvidenceAnswered
from onehall.departments.answers import sealed
from services.cases.documents.evidence import bus_answers, metrics
from services.cases.documents.evidence.bus_encryption_keys import AnswerKeys
from tests.support.cases.driver import NOW
from tests.support.cases.evidence import CATALOGUE, DOCUMENT, FIELDS, Hall
from tests.support.cases.transactions import transaction
from tests.support.factories.encryption_keys import KEY

ANSWER_KEYS = AnswerKeys(KEY)
PROVIDED = {"result": "provided", "fields": FIELDS}


class SourceClient:
    """A client of a department that was asked for evidence. It has read the request over the API, and answers it over
    the bus."""

    department = "civil-affairs"

    def __init__(self, hall):
        self.hall = hall
        self.number, self.known = hall.asked()
        self.request = hall.request(self.known)
        self.key = ANSWER_KEYS.public_key(self.known)

    def answer(self, payload=PROVIDED, *, department=department, **more):
        whole = {"number": self.number, "asked_at": self.request["asked_at"], **payload, **more}
        event = EvidenceAnswered(self.known, department, sealed(whole, self.key))
        return self.send(Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "program", event))

    def send(self, envelope, at=NOW):
        with self.hall.database.transaction() as session:
            # as JSON, because the event crosses the bus
            read = Envelope.from_json(envelope.to_json())
            bus_answers.receive_answer(transaction(session, catalogue=CATALOGUE, now=at), ANSWER_KEYS, read)
        return envelope

    def received_events(self):
        """Return the events about its request that the client has received. The first one, which is the request itself,
        is left out."""
        query = text("SELECT body FROM outbox WHERE subject = :id AND sequence > 1 ORDER BY id")
        with self.hall.database.transaction() as session:
            return [json.loads(body) for body in session.execute(query, {"id": self.known}).scalars()]

    def status(self):
        return self.hall.seen(self.number)["status"]


@pytest.fixture
def hall(cases_database):
    return Hall(cases_database)


@pytest.fixture
def source_client(hall):
    return SourceClient(hall)


def unexpected_answers():
    return metrics.evidence_answers_strange.labels("market-regulation")._value.get()


def test_an_answer_over_the_bus_has_the_same_effect_as_over_the_api(hall, source_client):
    source_client.answer(valid_until="2027-03-01")
    seen = hall.seen(source_client.number)
    assert (seen["status"], seen["fields"], seen["valid_until"]) == ("provided", FIELDS, "2027-03-01")
    assert hall.events(source_client.number)[-1][0] == "case.evidence-answered"
    assert source_client.received_events() == []


@pytest.mark.parametrize("precision", ["microseconds", "milliseconds"])
def test_the_request_time_may_have_another_offset_and_precision(source_client, precision):
    at = datetime.fromisoformat(source_client.request["asked_at"]).astimezone(timezone(timedelta(hours=8)))
    source_client.answer(asked_at=at.isoformat(timespec=precision))
    assert source_client.status() == "provided"


def test_a_redelivered_answer_is_deduplicated_whether_accepted_or_refused(hall, source_client):
    sent = source_client.answer()
    hall.decide(source_client.number, "decline")
    events = hall.events(source_client.number)
    source_client.send(sent, NOW + timedelta(days=3))
    assert (source_client.status(), hall.events(source_client.number), source_client.received_events()) == (
        "declined",
        events,
        [],
    )
    refused = source_client.answer()
    source_client.send(refused)
    assert [event["data"]["answer"] for event in source_client.received_events()] == [refused.id]


@pytest.mark.bad_input("an invalid answer that is sent through the message broker")
@pytest.mark.parametrize(
    ("payload", "errors"),
    [
        ({"number": "202603020000999"}, "/number:evidence.other-case"),
        ({"asked_at": "2026-01-01T00:00:00Z"}, "/asked_at:evidence.asked-anew"),
        ({"asked_at": None}, "/asked_at:required"),
        ({"valid_until": "2020-01-01"}, "/valid_until:future"),
        ({"fields": FIELDS | {"lived_here_since": "刘建国"}}, "/fields/lived_here_since:format"),
        ({"fields": FIELDS | {"刘建国": "x"}}, "/fields:additionalProperties"),
    ],
)
def test_a_refusal_has_json_pointers_and_never_values(source_client, payload, errors):
    sent = source_client.answer(**payload)
    [event] = source_client.received_events()
    assert (event["type"], event["sequence"]) == ("evidence.answer-refused", 2)
    data = event["data"]
    assert (data["answer"], data["reason"], data["faults"]) == (sent.id, "invalid-input", errors)
    assert "刘建国" not in json.dumps(event, ensure_ascii=False)
    assert source_client.status() == "asked"
    source_client.answer()
    assert source_client.status() == "provided"


def test_an_answer_that_nobody_waits_for_any_more_is_refused(hall, source_client):
    hall.decide(source_client.number, "withdraw")
    source_client.answer()
    assert [event["type"] for event in source_client.received_events()] == [
        "evidence.withdrawn",
        "evidence.answer-refused",
    ]
    assert source_client.received_events()[-1]["data"]["reason"] == "action-not-allowed"
    assert source_client.status() == "wanted"


@pytest.mark.parametrize("key", [AnswerKeys(KEY).public_key(str(uuid.uuid4())), AnswerKeys("B" * 43).public_key("x")])
def test_an_answer_encrypted_for_another_request_or_with_an_unknown_key_is_refused(source_client, key):
    source_client.key = key
    source_client.answer()
    assert source_client.received_events()[0]["data"]["faults"] == "/sealed:evidence.sealed-otherwise"
    assert source_client.status() == "asked"


def test_whoever_is_not_asked_changes_nothing_and_learns_nothing(hall, source_client):
    before = unexpected_answers()
    source_client.answer(department="market-regulation")
    source_client.known = str(uuid.uuid4())
    source_client.answer(department="market-regulation")
    source_client.known = "no id"
    source_client.answer(department="market-regulation")
    assert unexpected_answers() == before + 3
    assert source_client.status() == "asked"
    query = text("SELECT count(*) FROM outbox WHERE routing_key LIKE 'evidence.answer-refused.market-regulation.%'")
    with hall.database.transaction() as session:
        assert session.execute(query).scalar_one() == 0


@pytest.mark.attack("a source floods OneHall with invalid responses")
def test_refusal_events_per_request_are_limited_and_a_valid_answer_is_still_accepted(source_client):
    for _ in range(bus_answers.MAX_REFUSALS + 2):
        source_client.answer(valid_until="2020-01-01")
    assert len(source_client.received_events()) == bus_answers.MAX_REFUSALS
    source_client.answer()
    assert source_client.status() == "provided"


@pytest.mark.attack("a source floods OneHall with invalid responses")
def test_an_answer_of_another_department_leaves_no_deduplication_key(hall, source_client):
    def remembered():
        with hall.database.transaction() as session:
            return session.execute(text("SELECT count(*) FROM recently")).scalar_one()

    before = remembered()
    source_client.answer(department="market-regulation")
    assert remembered() == before
    source_client.answer()
    assert remembered() == before + 1


def test_what_the_citizen_is_to_do_reaches_them(hall, source_client):
    source_client.answer({"result": "needs-citizen", "reason": "请携带户口簿到窗口"})
    assert (source_client.status(), hall.seen(source_client.number)["reason"]) == (
        "needs-citizen",
        "请携带户口簿到窗口",
    )
    assert hall.consent(source_client.number, DOCUMENT)["status"] == "asked"
