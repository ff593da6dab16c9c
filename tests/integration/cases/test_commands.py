"""Cases over a real PostgreSQL: what is saved, what is sent, and what races do."""

import copy
import json
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import text
from sqlalchemy.exc import DBAPIError
from stdnum import luhn

from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import (
    ActionNotAllowed,
    IdempotencyKeyReused,
    InvalidInput,
    ItemVersionOutdated,
    NotFound,
    NotPermitted,
    StepUpRequired,
)
from onehall.contracts.events import RatingGiven, RectificationOpened
from services.cases.casework import case_file, rating_event_handler, rectification_event_handler
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.filing import application_checks, idempotency
from services.cases.filing.application_payload import Application
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import CLERK, OFFICER, Driver
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
NOW = datetime(2026, 3, 2, 23, 30, tzinfo=UTC)


@pytest.fixture
def citizen():
    return Actor(subject=str(uuid.uuid4()), client="web")


@pytest.fixture
def driver(cases_database, citizen):
    return Driver(cases_database, citizen).given(item="elderly-card", now=NOW, note=None)


@pytest.fixture
def submit(driver):
    return driver.submit_form


@pytest.fixture
def act(driver):
    return driver.given(supplies=EVERYTHING).act


@pytest.fixture
def history(driver):
    return driver.history


@pytest.fixture
def events(cases_database):
    def get_events(number):
        with cases_database.transaction() as session:
            rows = session.execute(
                text("SELECT body FROM outbox WHERE subject = :number ORDER BY id"), {"number": number}
            )
            return [Envelope.from_json(body) for (body,) in rows]

    return get_events


def example(item="elderly-card"):
    return dict(CATALOGUE.get(item).description["example"])


def form_of(database, citizen, number):
    with database.transaction() as session:
        return case_file.get_case(transaction(session, citizen), number, None)["form"]


@pytest.mark.bad_input("an answer with extra spaces, dashes, full-width digits or invisible characters")
def test_answers_are_normalized_before_they_are_stored(submit, act, cases_database, citizen):
    right = example() | {"full_name": "\u4dae", "id_number": "11010519491231002X", "birth_date": "1949-12-31"}
    typed = right | {"full_name": " \ue863\u200b", "id_number": "110105-19491231-002x", "birth_date": "1949年12月31日"}
    key = str(uuid.uuid4())
    case = submit(form=typed, key=key)
    assert form_of(cases_database, citizen, case["number"]) == right
    assert submit(form=right, key=key)["number"] == case["number"], (
        "the same answers in another spelling are the same request"
    )

    act(case["number"], "request_correction", OFFICER, note="the name")
    act(case["number"], "correct", citizen, form=typed | {"full_name": "\ufeff王芳"})
    assert form_of(cases_database, citizen, case["number"]) == right | {"full_name": "王芳"}


@pytest.mark.bad_input("null for an optional field or an optional answer")
def test_null_is_no_answer(submit, cases_database, citizen):
    """Many clients write null for a question that they leave out."""
    right, key = example("sole-trader"), str(uuid.uuid4())
    right.pop("email", None)
    case = submit("sole-trader", form=right | {"email": None}, key=key)
    assert form_of(cases_database, citizen, case["number"]) == right
    assert submit("sole-trader", form=right, key=key)["number"] == case["number"]
    with pytest.raises(InvalidInput) as refused:
        submit(form=example() | {"full_name": None})
    assert [(error["pointer"], error["rule"]) for error in refused.value.faults] == [("/form/full_name", "required")]


@pytest.mark.bad_input("`@` as an email address, or a date in the year 49")
@pytest.mark.parametrize(
    ("item", "field", "answer"),
    [
        ("sole-trader", "email", "@"),
        ("sole-trader", "email", "chen 888@example.org"),
        ("elderly-card", "birth_date", "0051-02-03"),
        ("elderly-card", "birth_date", "1951-02-30"),
    ],
)
def test_an_invalid_answer_is_refused_at_its_field(submit, item, field, answer):
    with pytest.raises(InvalidInput) as refused:
        submit(item, form=example(item) | {field: answer})
    assert {error["pointer"] for error in refused.value.faults} == {f"/form/{field}"}


def test_submit_case(submit, citizen, history, events):
    case = submit()
    assert {name: case[name] for name in ("item", "department", "region", "kind", "status", "decision", "channel")} == {
        "item": "elderly-card",
        "department": "civil-affairs",
        "region": "511602",
        "kind": "public-service",
        "status": "submitted",
        "decision": None,
        "channel": "web",
    }
    assert case["submitted_at"] == case["updated_at"] == "2026-03-02T23:30:00Z"
    assert case["item_name"]["en"] == "Elderly concession card"
    assert history(case["number"]) == [
        {
            "sequence": 1,
            "at": "2026-03-02T23:30:00Z",
            "event": "case.submitted",
            "channel": "web",
            "actor": "citizen",
            "note": None,
        }
    ]
    (event,) = events(case["number"])
    assert (event.type, event.sequence, event.channel, event.actor) == ("case.submitted", 1, "web", "citizen")
    assert (event.data.item, event.data.applicant) == ("elderly-card", citizen.subject)


def test_a_clerk_files_for_the_citizen(submit, act, history, events, citizen, cases_database):
    for_them = replace(citizen, client="hall", channel="hall", act="clerk-1", hall="civic-centre")
    number = submit(actor=for_them)["number"]
    act(number, "request_correction", OFFICER, note="Please sign.")
    act(number, "correct", for_them)
    act(number, "withdraw", for_them)
    done = [(entry["event"], entry["actor"], entry["channel"]) for entry in history(number)]
    assert done[0] == ("case.submitted", "clerk", "hall")
    assert done[2:] == [("case.corrected", "clerk", "hall"), ("case.withdrawn", "clerk", "hall")]
    emitted = [(event.actor, event.hall) for event in events(number)]
    at_counter = ("clerk", "civic-centre")
    assert emitted == [at_counter, ("officer", None), at_counter, at_counter]
    with cases_database.transaction() as session:
        stored = session.execute(text("SELECT applicant FROM cases WHERE number = :n"), {"n": number}).scalar()
        actor_subjects = session.execute(
            text("SELECT actor_subject FROM case_history WHERE number = :n ORDER BY 1"), {"n": number}
        )
        assert stored == citizen.subject
        assert list(actor_subjects.scalars()) == ["clerk-1"] * 3 + [OFFICER.subject]


@pytest.mark.parametrize("action", ["accept", "approve", "refuse", "request_correction"])
def test_who_acts_for_the_applicant_decides_nothing(submit, act, citizen, action):
    number = submit()["number"]
    with pytest.raises(NotPermitted):
        act(number, action, replace(citizen, client="hall", channel="hall", act=OFFICER.subject), note="note")


def test_case_numbers_carry_the_local_day_and_a_check_digit(submit):
    numbers = [submit()["number"] for _ in range(12)]
    assert all(number.startswith("20260303") and len(number) == 18 and luhn.is_valid(number) for number in numbers)
    assert numbers == sorted(set(numbers))


def test_case_numbers_do_not_collide(submit):
    with ThreadPoolExecutor(4) as pool:
        numbers = list(pool.map(lambda _: submit()["number"], range(60)))
    assert len(set(numbers)) == 60


def test_the_same_idempotency_key_files_one_case(submit, act, events):
    case = submit(key="k1")
    act(case["number"], "accept", CLERK)
    again = submit(key="k1", form=dict(reversed(example().items())))
    assert (again["number"], again["status"]) == (case["number"], "accepted")
    assert [event.type for event in events(case["number"])] == ["case.submitted", "case.accepted"]
    assert submit(key="k2")["number"] != case["number"]
    assert submit()["number"] != submit()["number"]


def test_an_idempotency_key_reused_for_another_request_is_refused(submit):
    submit(key="k1")
    with pytest.raises(IdempotencyKeyReused) as refusal:
        submit(key="k1", form=example() | {"address": "四川省广安市广安区南街6号"})
    assert refusal.value.args == ("k1",)
    with pytest.raises(IdempotencyKeyReused):
        submit(key="k1", item="residence-permit")


@pytest.mark.bad_input("a filing is retried with its idempotency key after the service item has changed")
def test_a_retry_after_the_item_has_changed_finds_the_filed_case(submit, citizen, cases_database):
    """The first response may have been lost. The case was filed, even if the new form would refuse it."""
    number = submit(key="k-7")["number"]
    newer = copy.deepcopy(CATALOGUE.get("elderly-card").description) | {"version": 99}
    newer["form"]["required"].append("nickname")
    newer["form"]["properties"]["nickname"] = {"type": "string", "maxLength": 9}
    catalogue = Catalogue([ServiceItem(newer)])

    def again(actor=citizen, key="k-7", form=None, **more):
        with pytest.raises((InvalidInput, ItemVersionOutdated)):
            application_checks.prepare_filing(
                catalogue, actor, Application("elderly-card", form or example(), key, item_version=1)
            )
        with cases_database.transaction() as session:
            application = Application("elderly-card", form or example(), key, **more)
            return idempotency.find_filed(transaction(session, actor), application)

    assert again()["number"] == number
    assert again(form=example() | {"full_name": "李明"}) is None
    assert again(documents=[]) is None
    assert again(key="k-8") is None
    assert again(key=None) is None
    assert again(actor=replace(citizen, subject=str(uuid.uuid4()))) is None


@pytest.mark.parametrize("key", ["", " ", "\t\n", "\xa0", "\u3000", "a\0", "k" * 256])
def test_a_blank_or_invalid_idempotency_key_is_refused(submit, key):
    with pytest.raises(InvalidInput) as refused:
        submit(key=key)
    assert [error["pointer"] for error in refused.value.faults] == ["/idempotency_key"]


def test_idempotency_keys_are_scoped_to_the_applicant(submit, citizen):
    other = Actor(subject=str(uuid.uuid4()), client="web")
    assert submit(key="k1")["number"] != submit(key="k1", actor=other)["number"]


def test_a_race_on_one_idempotency_key_files_one_case(submit, events):
    start = threading.Barrier(6)

    def race(_):
        start.wait()
        return submit(key="raced")["number"]

    with ThreadPoolExecutor(6) as pool:
        numbers = set(pool.map(race, range(6)))
    assert len(numbers) == 1
    assert len(events(numbers.pop())) == 1


def test_a_bad_form_is_refused_before_the_transaction(citizen):
    with pytest.raises(InvalidInput):
        application_checks.prepare_filing(CATALOGUE, citizen, Application("elderly-card", {}))
    with pytest.raises(InvalidInput):
        application_checks.prepare_filing(CATALOGUE, citizen, Application("elderly-card", example(), "k" * 256))
    with pytest.raises(NotFound):
        application_checks.prepare_filing(CATALOGUE, citizen, Application("dog-licence", {}))
    with pytest.raises(NotPermitted):
        application_checks.prepare_filing(
            CATALOGUE, Actor(subject="p", client="p"), Application("elderly-card", example())
        )


def test_the_life_of_a_case(submit, act, history, events, citizen):
    number = submit()["number"]
    act(number, "accept", CLERK, note="  ")
    act(number, "request_correction", OFFICER, note="the address is missing a number")
    corrected = act(number, "correct", citizen, form=example() | {"address": "四川省广安市广安区南街6号"})
    assert corrected["status"] == "accepted"
    closed = act(number, "approve", OFFICER, note="welcome")
    assert (closed["status"], closed["decision"], closed["sequence"]) == ("closed", "approved", 6)
    assert [(entry["sequence"], entry["event"], entry["channel"], entry["actor"]) for entry in history(number)] == [
        (1, "case.submitted", "web", "citizen"),
        (2, "case.accepted", "hall", "clerk"),
        (3, "case.correction-requested", "web", "officer"),
        (4, "case.corrected", "web", "citizen"),
        (5, "case.approved", "web", "officer"),
        (6, "case.closed", "web", "officer"),
    ]
    notes = [entry["note"] for entry in history(number)]
    assert notes == [None, None, "the address is missing a number", None, "welcome", None]
    sent = events(number)
    assert [(event.sequence, event.type) for event in sent] == [
        (entry["sequence"], entry["event"]) for entry in history(number)
    ]
    assert [(event.channel, event.actor) for event in sent] == [
        (entry["channel"], entry["actor"]) for entry in history(number)
    ]
    assert sent[-1].data.decision == "approved"


def test_notes_and_forms_stay_out_of_events(submit, act, events):
    case = submit()
    act(case["number"], "request_correction", OFFICER, note="a private word")
    payload = json.dumps([event.to_dict() for event in events(case["number"])], ensure_ascii=False)
    assert "private" not in payload
    assert not any(str(value) in payload for value in example().values() if isinstance(value, str) and len(value) > 4)


def test_a_refused_action_writes_no_history_or_events(submit, act, history, events, citizen):
    number = submit()["number"]
    refused = [
        (ActionNotAllowed, OFFICER, "approve", {}),
        (NotPermitted, citizen, "accept", {}),
        (NotFound, Actor(subject="bob", client="web"), "withdraw", {}),
        (InvalidInput, OFFICER, "request_correction", {}),
        (InvalidInput, OFFICER, "accept", {"note": "x" * 2001}),
        (InvalidInput, OFFICER, "accept", {"note": "a\0"}),
    ]
    for error, actor, action, words in refused:
        with pytest.raises(error):
            act(number, action, actor, **words)
    assert len(history(number)) == len(events(number)) == 1


def test_a_correction_is_checked_against_the_form(submit, act, history, citizen):
    number = submit()["number"]
    act(number, "request_correction", CLERK, note="please")
    with pytest.raises(InvalidInput) as refusal:
        act(number, "correct", citizen, form={})
    assert "/form/full_name" in [error["pointer"] for error in refusal.value.faults]
    assert len(history(number)) == 2


def test_a_correction_without_a_form_leaves_it_as_it_was(submit, act, cases_database, citizen):
    number = submit()["number"]
    act(number, "request_correction", CLERK, note="please hand in the lease")
    assert act(number, "correct", citizen, note="handed in at the counter")["status"] == "submitted"
    with cases_database.transaction() as session:
        assert case_file.get_case(transaction(session, citizen), number)["form"] == example()


def test_acting_on_an_unknown_case_raises_not_found(act):
    for number in ("202603030000000000", "202603039999999990", "x", "", None, "1" * 18 + "\0"):
        with pytest.raises(NotFound):
            act(number, "accept", CLERK)


@pytest.mark.bad_input("two officers who decide at once")
def test_only_one_of_concurrent_decisions_wins(submit, act, events):
    number = submit()["number"]
    act(number, "accept", CLERK)
    start = threading.Barrier(4)

    def decide(action):
        start.wait()
        try:
            return act(number, action, OFFICER, note="decided")["decision"]
        except ActionNotAllowed:
            return None

    with ThreadPoolExecutor(4) as pool:
        decisions = [each for each in pool.map(decide, ["approve", "refuse", "approve", "refuse"]) if each]
    assert len(decisions) == 1
    assert [event.sequence for event in events(number)] == [1, 2, 3, 4]
    assert events(number)[-1].data.decision == decisions[0]


def rated(number, citizen, score=2):
    data = RatingGiven(number, "elderly-card", "civil-affairs", "511602", "public-service", citizen.subject, score)
    return Envelope(id="e", sequence=2, time=NOW, channel="kiosk", actor="citizen", data=data)


def test_a_rating_precedes_its_rectification_whichever_event_arrives_first(
    submit, act, history, citizen, cases_database
):
    about = "elderly-card", "civil-affairs", "511602", citizen.subject
    for is_late in (False, True):
        number = submit()["number"]
        act(number, "accept", CLERK)
        act(number, "approve", OFFICER)
        opened = replace(rated(number, citizen), data=RectificationOpened(f"r{is_late}", number, *about, score=2))
        steps = [
            (rating_event_handler.handle_rating, rated(number, citizen)),
            (rectification_event_handler.handle_rectification, opened),
        ]
        for take_over, envelope in reversed(steps) if is_late else steps:
            with cases_database.transaction() as session:
                take_over(transaction(session, now=NOW), envelope)
        assert [entry["event"] for entry in history(number)[4:]] == ["case.rated", "case.rectification-opened"]


def test_a_rating_joins_the_shared_history(submit, act, history, events, citizen, cases_database):
    number = submit()["number"]
    act(number, "accept", CLERK)
    act(number, "approve", OFFICER)
    with cases_database.transaction() as session:
        rating_event_handler.handle_rating(transaction(session, now=NOW), rated(number, citizen))
    assert history(number)[-1] == {
        "sequence": 5,
        "at": "2026-03-02T23:30:00Z",
        "event": "case.rated",
        "channel": "kiosk",
        "actor": "citizen",
        "note": None,
    }
    last = events(number)[-1]
    assert (last.type, last.source, last.sequence, last.channel, last.actor) == (
        "case.rated",
        "cases",
        5,
        "kiosk",
        "citizen",
    )
    assert last.data.score == 2


@pytest.mark.parametrize("change", ["UPDATE case_history SET note = 'x'", "DELETE FROM case_history"])
def test_the_history_is_append_only(submit, cases_database, change):
    submit()
    with pytest.raises(DBAPIError, match="append-only"), cases_database.transaction() as session:
        session.execute(text(change))


# Assurance


def test_an_item_requires_its_assurance_level(submit, citizen):
    for acr in (0, 1):
        with pytest.raises(StepUpRequired) as refused:
            submit("medical-reimbursement", actor=replace(citizen, acr=acr))
        assert refused.value.args == (2,)
    for acr in (2, 3):
        assert submit("medical-reimbursement", actor=replace(citizen, acr=acr))["status"] == "submitted"
    assert submit("elderly-card", actor=replace(citizen, acr=0))["status"] == "submitted"
