"""Answers over the bus have the same effect as those over the API. A client whose answer is refused is notified, and
nobody else learns anything."""

import json
import uuid
from datetime import UTC, datetime, timedelta, timezone

import pytest
from sqlalchemy import text

from contracts.envelope import Envelope
from contracts.events import EvidenceAnswered
from departments.answers import sealed
from services.cases.evidence import bus_answers, metrics
from services.cases.evidence.answer_keys import AnswerKeys
from tests.support.cases.evidence import CATALOGUE, DOCUMENT, FIELDS, NOW, Hall
from tests.support.cases.transactions import transaction
from tests.support.factories.encryption_keys import KEY

ANSWER_KEYS = AnswerKeys(KEY)
PROVIDED = {"result": "provided", "fields": FIELDS}


class Program:
    """A client of a department that was asked for evidence. It has read the request over the API, and answers it over
    the bus."""

    department = "civil-affairs"

    def __init__(self, hall):
        self.hall = hall
        self.number, self.known = hall.asked()
        self.request = hall.request(self.known)
        self.key = ANSWER_KEYS.public_key(self.known)

    def answer(self, said=PROVIDED, *, department=department, **more):
        whole = {"number": self.number, "asked_at": self.request["asked_at"], **said, **more}
        told = EvidenceAnswered(self.known, department, sealed(whole, self.key))
        return self.send(Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "web", "program", told))

    def send(self, envelope, at=NOW):
        with self.hall.database.transaction() as session:
            # as JSON, because the event crosses the bus
            read = Envelope.from_json(envelope.to_json())
            bus_answers.receive_answer(transaction(session, catalogue=CATALOGUE, now=at), ANSWER_KEYS, read)
        return envelope

    def hears(self):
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
def program(hall):
    return Program(hall)


def strange():
    return metrics.evidence_answers_strange.labels("market-regulation")._value.get()


def test_an_answer_over_the_bus_is_what_one_at_the_api_is(hall, program):
    program.answer(valid_until="2027-03-01")
    seen = hall.seen(program.number)
    assert (seen["status"], seen["fields"], seen["valid_until"]) == ("provided", FIELDS, "2027-03-01")
    assert hall.told(program.number)[-1][0] == "case.evidence-answered"
    assert program.hears() == []


@pytest.mark.parametrize("precision", ["microseconds", "milliseconds"])
def test_a_program_may_write_the_time_of_its_request_as_its_language_does(program, precision):
    at = datetime.fromisoformat(program.request["asked_at"]).astimezone(timezone(timedelta(hours=8)))
    program.answer(asked_at=at.isoformat(timespec=precision))
    assert program.status() == "provided"


def test_an_answer_that_comes_again_has_one_effect_whatever_became_of_it(hall, program):
    sent = program.answer()
    hall.decide(program.number, "decline")
    told = hall.told(program.number)
    program.send(sent, NOW + timedelta(days=3))
    assert (program.status(), hall.told(program.number), program.hears()) == ("declined", told, [])
    refused = program.answer()
    program.send(refused)
    assert [event["data"]["answer"] for event in program.hears()] == [refused.id]


@pytest.mark.bad_input("any of these over the bus")
@pytest.mark.parametrize(
    ("said", "faults"),
    [
        ({"number": "202603020000999"}, "/number:evidence.other-case"),
        ({"asked_at": "2026-01-01T00:00:00Z"}, "/asked_at:evidence.asked-anew"),
        ({"asked_at": None}, "/asked_at:required"),
        ({"valid_until": "2020-01-01"}, "/valid_until:future"),
        ({"fields": FIELDS | {"lived_here_since": "刘建国"}}, "/fields/lived_here_since:format"),
        ({"fields": FIELDS | {"刘建国": "x"}}, "/fields:additionalProperties"),
    ],
)
def test_a_source_is_told_what_is_wrong_by_places_and_never_by_values(program, said, faults):
    sent = program.answer(**said)
    [event] = program.hears()
    assert (event["type"], event["sequence"]) == ("evidence.answer-refused", 2)
    told = event["data"]
    assert (told["answer"], told["reason"], told["faults"]) == (sent.id, "invalid-input", faults)
    assert "刘建国" not in json.dumps(event, ensure_ascii=False)
    assert program.status() == "asked"
    program.answer()
    assert program.status() == "provided"


def test_an_answer_that_nobody_waits_for_any_more_is_refused(hall, program):
    hall.decide(program.number, "withdraw")
    program.answer()
    assert [event["type"] for event in program.hears()] == ["evidence.withdrawn", "evidence.answer-refused"]
    assert program.hears()[-1]["data"]["reason"] == "action-not-allowed"
    assert program.status() == "wanted"


@pytest.mark.parametrize("key", [AnswerKeys(KEY).public_key(str(uuid.uuid4())), AnswerKeys("B" * 43).public_key("x")])
def test_what_is_sealed_for_another_request_or_with_a_key_that_is_gone_is_refused(program, key):
    program.key = key
    program.answer()
    assert program.hears()[0]["data"]["faults"] == "/sealed:evidence.sealed-otherwise"
    assert program.status() == "asked"


def test_whoever_is_not_asked_changes_nothing_and_learns_nothing(hall, program):
    before = strange()
    program.answer(department="market-regulation")
    program.known = str(uuid.uuid4())
    program.answer(department="market-regulation")
    program.known = "no id"
    program.answer(department="market-regulation")
    assert strange() == before + 3
    assert program.status() == "asked"
    query = text("SELECT count(*) FROM outbox WHERE routing_key LIKE 'evidence.answer-refused.market-regulation.%'")
    with hall.database.transaction() as session:
        assert session.execute(query).scalar_one() == 0


@pytest.mark.attack("a source causes refusals without end")
def test_of_one_request_so_many_refusals_are_told_and_a_right_answer_is_taken_still(program):
    for _ in range(bus_answers.MOST_REFUSALS + 2):
        program.answer(valid_until="2020-01-01")
    assert len(program.hears()) == bus_answers.MOST_REFUSALS
    program.answer()
    assert program.status() == "provided"


@pytest.mark.attack("a source fills the database with wrong answers")
def test_only_an_answer_that_counts_is_remembered(hall, program):
    def remembered():
        with hall.database.transaction() as session:
            return session.execute(text("SELECT count(*) FROM recently")).scalar_one()

    before = remembered()
    program.answer(department="market-regulation")
    assert remembered() == before
    program.answer()
    assert remembered() == before + 1


def test_what_the_citizen_is_to_do_reaches_them(hall, program):
    program.answer({"result": "needs-citizen", "reason": "请携带户口簿到窗口"})
    assert (program.status(), hall.seen(program.number)["reason"]) == ("needs-citizen", "请携带户口簿到窗口")
    assert hall.consent(program.number, DOCUMENT)["status"] == "asked"
