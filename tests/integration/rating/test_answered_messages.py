"""After its answer, staff still find a message, learn whether the answer has helped, and can correct it."""

import uuid
from contextlib import contextmanager
from importlib import import_module
from types import SimpleNamespace

import pytest
from sqlalchemy import text

from chassis.domain import masking
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.rating.messages import name_review, queries
from tests.support.rating.messages import DAY, Hall
from tests.support.rating.transactions import rating_transaction

NOBODY = Actor("", "web")


@pytest.fixture
def hall(rating_database):
    return Hall(rating_database)


def answer(hall, **written):
    hall.now += DAY
    writer, message = hall.write(**written)
    hall.act(hall.officer, message, "answer", "It costs 20 yuan.")
    return writer, message


def publish(hall, **written):
    writer, message = answer(hall, public=True, **written)
    hall.act(hall.officer, message, "publish")
    return writer, message


def list_ids(hall, shown, officer=None):
    found, cursor = [], None
    while True:
        listed = hall.call(officer or hall.officer, queries.list_work, shown, cursor, 1)
        found += [message["id"] for message in listed["items"]]
        cursor = listed["next"]
        if cursor is None:
            return found


def read_public(hall, message):
    return [entry["text"] for entry in hall.call(NOBODY, queries.get_published, message["id"])["entries"]]


def test_every_answered_message_is_in_a_list_of_its_department(hall):
    _, waiting = answer(hall, public=True)
    closed = []
    for is_public, solved, score in ((True, True, 4), (False, False, 3), (False, True, 2)):
        writer, message = answer(hall, public=is_public)
        hall.act(writer, message, "close", solved=solved, score=score)
        closed.insert(0, message["id"])
    writer, withdrawn = hall.write(public=True)
    hall.now += DAY
    hall.act(writer, withdrawn, "withdraw")
    assert list_ids(hall, "all") == [waiting["id"]]
    assert list_ids(hall, "closed") == [withdrawn["id"], *closed]
    assert list_ids(hall, "dissatisfied") == closed[:2]
    assert list_ids(hall, "to-publish") == [closed[2], waiting["id"]]
    for shown in queries.SHOWN:
        assert list_ids(hall, shown, hall.other) == []
        with pytest.raises(NotPermitted):
            list_ids(hall, shown, writer)


def test_only_its_department_finds_a_message_by_a_typed_number(hall):
    writer, message = answer(hall)
    number = message["id"]
    for typed in (number, number.upper().replace("-", " "), f"留言 {number}。"):
        assert hall.call(hall.officer, queries.get_message_number, typed) == number
    for actor, typed in ((hall.other, number), (writer, number), (hall.officer, "\x00"), (hall.officer, "")):
        assert hall.call(actor, queries.get_message_number, typed) is None


@pytest.mark.parametrize(("solved", "score", "is_reported"), [(False, 4, True), (True, 2, True), (True, 3, False)])
def test_staff_are_notified_of_an_answer_that_has_not_helped(hall, solved, score, is_reported):
    writer, message = answer(hall)
    hall.act(writer, message, "close", solved=solved, score=score)
    types, bodies = hall.events(message)
    assert ("message.dissatisfied" in types) == (hall.officer.subject in bodies) == is_reported


def test_a_correction_replaces_the_published_answer_and_reaches_the_writer(hall):
    writer, message = publish(hall)
    hall.act(writer, message, "close", solved=True, score=5)
    hall.now += DAY
    corrected = hall.act(hall.officer, message, "correct", "It is free.")
    assert (corrected["outcome"], corrected["score"]) == ("solved", 5)
    assert read_public(hall, message) == ["Where is the park?", "It is free."]
    assert hall.call(NOBODY, queries.get_published, message["id"])["entries"][-1]["corrected_on"] == "2026-03-04"
    assert hall.call(NOBODY, queries.list_published, "yuan", None, hall.parks, None, None)["items"] == []
    assert hall.events(message)[0][-1] == "message.corrected"
    assert hall.call(writer, queries.list_answers, [message["id"]])[message["id"]]["text"] == "It is free."


def test_a_correction_publishes_nothing_that_nobody_has_checked(hall, monkeypatch):
    writer, message = publish(hall)
    for note, checked in (("Call 13800138000.", False), ("It is 11010519491231002X.", True)):
        with pytest.raises(InvalidInput):
            hall.act(hall.officer, message, "correct", note, checked=checked)

    @contextmanager
    def transaction():
        with hall.database.transaction() as session:
            yield rating_transaction(session, hall.officer, hall.now)

    monkeypatch.setattr(masking, "find_names", lambda *_, **__: [["Wang Fang"]])
    with pytest.raises(InvalidInput):
        name_review.require_checked(transaction, message["id"], {}, f"Ask Wang Fang {uuid.uuid4()}")
    hall.act(writer, message, "ask", "My name is Wang Fang")
    hall.act(writer, message, "withdraw")
    hall.act(hall.officer, message, "correct", "It is free.")
    assert read_public(hall, message) == ["Where is the park?", "It is free."]


def test_only_an_answer_can_be_corrected_and_a_private_one_stays_private(hall):
    writer, message = hall.write()
    hall.act(writer, message, "withdraw")
    with pytest.raises(ActionNotAllowed):
        hall.act(hall.officer, message, "correct", "It is free.")
    writer, message = answer(hall)
    for actor in (writer, hall.other):
        with pytest.raises(NotPermitted):
            hall.act(actor, message, "correct", "It is free.")
    hall.act(hall.officer, message, "correct", "It is free.")
    with pytest.raises(NotFound):
        read_public(hall, message)


def test_the_public_never_reads_an_answer_that_a_further_one_has_overtaken(hall):
    writer, message = publish(hall)
    hall.act(writer, message, "ask", "Really?")
    hall.act(hall.officer, message, "answer", "It is free.")
    with pytest.raises(NotFound):
        read_public(hall, message)
    assert list_ids(hall, "to-publish") == [message["id"]]
    hall.act(hall.officer, message, "publish")
    assert read_public(hall, message)[-2:] == ["Really?", "It is free."]


def test_the_upgrade_takes_only_overtaken_answers_off_the_public_pages(hall, monkeypatch):
    _, current = publish(hall)
    _, overtaken = publish(hall)
    migration = import_module("services.rating.migrations.versions.0043_outdated_answers")
    with hall.database.transaction() as session:
        later = text("UPDATE matter_entries SET at = at + interval '1 day' WHERE matter = :id AND action = 'answer'")
        session.execute(later, {"id": overtaken["id"]})
        monkeypatch.setattr(migration, "op", SimpleNamespace(execute=lambda sql: session.execute(text(sql))))
        migration.upgrade()
    assert read_public(hall, current)
    assert list_ids(hall, "to-publish") == [overtaken["id"]]


@pytest.mark.parametrize(
    ("query", "is_found"),
    [
        ("优待证补办", True),
        ("優待證補辦", True),
        ("怎么补办优待证？", True),
        ("残疾证补办", False),
        ("优待证 护照", False),
    ],
)
def test_a_published_question_is_found_by_words_that_stand_apart(hall, query, is_found):
    publish(hall, text="老年优待证丢了怎么补办")
    assert bool(hall.call(NOBODY, queries.list_published, query, None, hall.parks, None, None)["items"]) == is_found


def test_the_reason_for_a_rating_reaches_the_department_but_not_the_public(hall):
    writer, message = publish(hall)
    hall.act(writer, message, "close", "Nobody came.", solved=False, score=1)
    corrected = hall.act(hall.officer, message, "correct", "It is free.")
    assert "Nobody came." in [entry["text"] for entry in corrected["history"]]
    assert read_public(hall, message) == ["Where is the park?", "It is free."]
