"""Messages over a real PostgreSQL: from the question to the answer, which is published if the writer wants it."""

import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.domain import masking, staff_posts
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import (
    ActionNotAllowed,
    IdempotencyKeyReused,
    InvalidInput,
    NotFound,
    NotPermitted,
    ServiceUnavailable,
    StepUpRequired,
    TextChanged,
    TooManyAttempts,
)
from onehall.contracts.events import StaffAppointed, StaffLeft
from services.rating.messages import actions, name_review, queries, store, submission
from services.rating.queries import get_picture
from services.rating.topics import source_texts
from services.rating.topics.grouping import MESSAGES
from tests.support.checks.replicated_commits import awaits_replication
from tests.support.checks.sql_counter import counting
from tests.support.rating.messages import DAY, MONDAY, Hall
from tests.support.rating.transactions import rating_transaction


@pytest.fixture
def hall(rating_database):
    return Hall(rating_database)


def test_a_question_gets_its_answer_and_the_writer_says_whether_it_helped(hall):
    writer, message = hall.write()
    assert (message["status"], message["due_on"], message["department"]) == ("open", "2026-03-11", hall.parks)
    answered = hall.act(hall.officer, message, "answer", "Behind the hall.")
    assert (answered["status"], answered["closes_on"]) == ("answered", "2026-03-16")
    with pytest.raises(InvalidInput):
        hall.act(writer, message, "close", solved=True)
    closed = hall.act(writer, message, "close", solved=True, score=5)
    assert (closed["status"], closed["outcome"], closed["score"]) == ("closed", "solved", 5)
    types, bodies = hall.events(message)
    assert types == ["message.waiting", "message.received", "message.answered"]
    assert "park?" not in bodies
    assert "Behind" not in bodies


def test_a_department_is_notified_whenever_a_message_begins_to_wait_for_it(hall):
    def count_notices():
        return hall.events(message)[0].count("message.waiting")

    writer, message = hall.write()
    hall.act(writer, message, "ask", "And when?")
    assert count_notices() == 1
    hall.act(hall.officer, message, "hand_on", "It is a road", to={"department": hall.roads})
    assert count_notices() == 2
    hall.act(hall.other, message, "answer", "Tomorrow.")
    hall.act(writer, message, "ask", "At what time?")
    assert count_notices() == 3


def test_who_adds_something_on_the_last_evening_leaves_the_department_a_whole_working_day(hall):
    writer, message = hall.write()
    hall.now = datetime(2026, 3, 11, 15, 59, tzinfo=UTC)
    assert hall.act(writer, message, "ask", "And when?")["due_on"] == "2026-03-12"
    hall.now = datetime(2026, 3, 13, 2, tzinfo=UTC)
    assert hall.act(writer, message, "ask", "Hello?")["due_on"] == "2026-03-12", "it is late already"


@pytest.mark.bad_input("one idempotency key for two messages")
def test_idempotency_key_prevents_a_duplicate_message(hall):
    writer, first = hall.write(key="k")
    assert hall.write(writer, key="k")[1]["id"] == first["id"]
    assert hall.write(key="k")[1]["id"] != first["id"], "another person may use the same key"
    with pytest.raises(IdempotencyKeyReused):
        hall.write(writer, key="k", text="Something else")
    assert len(hall.call(writer, queries.list_own_messages, None, None)["items"]) == 1


@pytest.mark.bad_input("too many messages in an hour")
def test_messages_are_rate_limited_per_hour(hall):
    writer = Actor(str(uuid.uuid4()), "web")
    for _ in range(10):
        hall.write(writer)
    with pytest.raises(TooManyAttempts):
        hall.write(writer)
    hall.now += timedelta(minutes=7)
    hall.write(writer)
    assert len(hall.call(writer, queries.list_own_messages, None, None)["items"]) == 11


def test_a_message_to_nobody_goes_to_a_front_office_which_the_setting_may_name(hall):
    message, writer = {"kind": "question", "text": "?"}, Actor(str(uuid.uuid4()), "web")
    office = {"department": hall.parks, "region": "511602"}
    with hall.database.transaction() as session:
        tx = rating_transaction(session, writer, MONDAY)
        front = office | {"is_front_office": True}
        assert submission.write_message(tx, message, front, None, None)["department"] == hall.parks
        tx = rating_transaction(session, writer, MONDAY, message_department="desk")
        for nobody in (None, front):
            assert submission.write_message(tx, message, nobody, None, None)["department"] == "desk"
        assert submission.write_message(tx, message, office, None, None)["department"] == hall.parks


def test_where_no_service_is_offered_a_department_is_chosen(hall):
    with pytest.raises(InvalidInput) as refused:
        hall.write(competent=False)
    assert refused.value.faults[0]["pointer"] == "/department"


def test_a_case_gives_the_department_and_must_be_ones_own(hall):
    writer = Actor(str(uuid.uuid4()), "web")
    case = {"number": "N-1", "applicant": writer.subject, "department": hall.roads, "region": "511602"}
    _, message = hall.write(writer, case=case)
    assert (message["case"], message["department"]) == ("N-1", hall.roads)
    with pytest.raises(NotFound):
        hall.write(case=case)


@pytest.mark.bad_input("an answer to a message by the wrong department")
def test_it_is_handed_on_once_and_only_the_right_department_answers(hall):
    writer, message = hall.write()
    with pytest.raises(NotPermitted):
        hall.act(hall.other, message, "answer", "Not mine")
    with pytest.raises(InvalidInput):
        hall.act(hall.officer, message, "hand_on", to={"department": hall.roads})
    with pytest.raises(InvalidInput):
        hall.act(hall.officer, message, "hand_on", "To ourselves", to={"department": hall.parks})
    handed = hall.act(hall.officer, message, "hand_on", "It is a road", to={"department": hall.roads})
    assert (handed["department"], handed["due_on"], handed["actions"]) == (hall.roads, message["due_on"], [])
    with pytest.raises(NotPermitted):
        hall.see(hall.officer, message)
    with pytest.raises(ActionNotAllowed):
        hall.act(hall.other, message, "hand_on", "Back", to={"department": hall.parks})
    assert hall.act(hall.other, message, "answer", "Yes")["status"] == "answered"
    assert "It is a road" in str(hall.see(writer, message)["history"])
    with pytest.raises(NotFound):
        hall.see(Actor(str(uuid.uuid4()), "web"), message)


def test_deadline_is_extended_once_from_its_last_day(hall):
    _, message = hall.write()
    prolonged = hall.act(hall.officer, message, "prolong", "We wait for the roads")
    assert prolonged["due_on"] == "2026-03-25"
    with pytest.raises(ActionNotAllowed) as refused:
        hall.act(hall.officer, message, "prolong", "And again")
    assert refused.value.args == ("prolong", "open", prolonged["actions"])
    assert hall.events(message)[0] == ["message.waiting", "message.received", "message.prolonged"]


def test_follow_up_question_reopens_with_a_new_deadline(hall):
    writer, message = hall.write()
    hall.now += DAY
    assert hall.act(writer, message, "ask", "And when?")["due_on"] == message["due_on"], (
        "the limit stays, because there was no answer yet"
    )
    hall.act(hall.officer, message, "answer", "Now.")
    reopened = hall.act(writer, message, "ask", "And the gate?")
    assert (reopened["status"], reopened["due_on"]) == ("open", "2026-03-12")
    hall.pass_time(20)
    assert hall.see(writer, message)["status"] == "open", (
        "the new question has stopped the closing that followed the first answer"
    )


def test_unconfirmed_answer_closes_automatically_and_is_counted_separately(hall):
    writer, silent = hall.write()
    _, spoken = hall.write(writer)
    for message in (silent, spoken):
        hall.act(hall.officer, message, "answer", "There.")
    hall.act(writer, spoken, "close", solved=False, score=2)
    hall.pass_time(14)
    assert hall.see(writer, silent)["status"] == "answered"
    hall.pass_time(1)
    assert hall.see(writer, silent)["outcome"] == "silence"
    closed = hall.call(hall.officer, queries.list_department_messages, None, None, None)["closed"]
    assert closed == {"solved": 0, "unsolved": 1, "silence": 1, "referred": 0, "withdrawn": 0}
    assert hall.events(silent)[0][-1] == "message.closed"
    assert hall.act(writer, silent, "ask", "Still there?")["status"] == "open"


def test_overdue_message_escalates_to_each_level(hall):
    _, message = hall.write()
    hall.pass_time(9)
    assert hall.see(hall.officer, message)["due_state"] == "due_soon"
    hall.pass_time(10)
    assert hall.see(hall.officer, message)["due_state"] == "escalated"
    types, bodies = hall.events(message)
    assert types == ["message.waiting", "message.received", "message.escalated", "message.escalated"]
    assert bodies.index('"supervisor"') < bodies.index('"operator"')


def test_only_the_notify_client_reads_message_statuses(hall):
    (_, waiting), (_, answered) = hall.write(), hall.write()
    hall.act(hall.officer, answered, "answer", "It is there.")
    ids = [waiting["id"], answered["id"], "unknown", "\0"]
    notify = Actor("notify", "notify", scopes=("contacts",))
    assert hall.call(notify, queries.list_statuses, ids) == {
        waiting["id"]: {"status": "open", "handled_by": hall.parks},
        answered["id"]: {"status": "answered", "handled_by": hall.parks},
    }
    for actor in (hall.officer, Actor("olga", "web", roles=("operator",), scopes=("contacts",))):
        with pytest.raises(NotPermitted):
            hall.call(actor, queries.list_statuses, ids)


def test_everybody_in_a_merged_message_gets_the_answer(hall):
    people = [hall.write() for _ in range(3)]
    (_, first), (_, second), (third_writer, third) = people
    hall.act(hall.officer, third, "merge", into=second["id"])
    merged = hall.act(hall.officer, second, "merge", into=first["id"])
    assert (merged["status"], merged["due_on"]) == ("merged", None)
    assert hall.see(hall.officer, first)["merged"] == 2
    for wrong in (first["id"], second["id"], "none", None):
        with pytest.raises(InvalidInput):
            hall.act(hall.officer, first, "merge", into=wrong)
    assert "merged_into" not in hall.see(third_writer, third)
    hall.act(hall.officer, first, "answer", "It is repaired.")
    for writer, message in people:
        seen = hall.see(writer, message)
        assert (seen["status"], seen["history"][-1]["text"]) == ("answered", "It is repaired.")
        assert hall.events(message)[0][-1] == "message.answered"
    hall.act(third_writer, third, "ask", "Not here!")
    assert [hall.see(writer, message)["status"] for writer, message in people] == ["answered", "answered", "open"]


def test_an_objection_is_neither_merged_nor_published(hall):
    _, objection = hall.write(is_objection=True, public=True)
    _, other = hall.write()
    with pytest.raises(InvalidInput):
        hall.act(hall.officer, other, "merge", into=objection["id"])
    with pytest.raises(ActionNotAllowed):
        hall.act(hall.officer, objection, "merge", into=other["id"])
    hall.act(hall.officer, objection, "answer", "It is corrected.")
    with pytest.raises(ActionNotAllowed):
        hall.act(hall.officer, objection, "publish")


@pytest.mark.parametrize(
    ("session", "refusal"), [({"acr": 2}, StepUpRequired), ({"client": "some-app"}, NotPermitted)], ids=["level", "app"]
)
def test_an_objection_to_a_record_is_read_only_by_a_session_that_may_read_the_record(hall, session, refusal):
    writer = replace(hall.officer_of(hall.parks), acr=3)
    other_session = replace(writer, **session)
    _, plain = hall.write(writer, is_objection=True, text="The name is misspelt")
    _, message = hall.write(writer, key="k", is_objection=True, is_restricted=True, text="secret number")
    ids = [plain["id"], message["id"]]
    hall.act(hall.officer, message, "answer", "secret answer")
    hall.act(writer, message, "ask", "secret question")
    hall.act(hall.officer, message, "refer", competent="secret office")

    for query, *arguments in (
        (queries.list_own_messages, None, None),
        (queries.list_written, None, None),
        (queries.list_answers, ids),
        (source_texts.read, MESSAGES, ids),
    ):
        assert "secret" in str(hall.call(writer, query, *arguments))
        assert "secret" not in str(hall.call(other_session, query, *arguments))
    listed = hall.call(other_session, queries.list_written, None, None)["items"]
    assert {each["id"]: each["is_withheld"] for each in listed} == {plain["id"]: False, message["id"]: True}
    assert "misspelt" in str(hall.see(other_session, plain))
    assert "secret" not in hall.events(message)[1]

    for attempt in (
        lambda: hall.see(other_session, message),
        lambda: hall.act(other_session, message, "ask", "What was it?"),
        lambda: hall.write(other_session, key="k", text="secret number"),
        lambda: hall.call(other_session, get_picture, message["id"], str(uuid.uuid4())),
    ):
        with pytest.raises(refusal):
            attempt()


def test_merged_messages_go_with_the_one_that_is_answered(hall):
    (_, first), (writer, second) = hall.write(), hall.write()
    hall.act(hall.officer, second, "merge", into=first["id"])
    hall.act(hall.officer, first, "prolong", "We look for it")
    hall.act(hall.officer, first, "hand_on", "It is a road", to={"department": hall.roads})
    seen = hall.see(writer, second)
    assert (seen["status"], seen["department"], seen["due_on"]) == ("merged", hall.roads, None)
    hall.act(hall.other, first, "refer", competent="The district court")
    seen = hall.see(writer, second)
    assert (seen["outcome"], seen["competent"]) == ("referred", "The district court")
    steps = ["waiting", "received", "merged", "prolonged", "handed-on", "referred"]
    assert hall.events(second)[0] == [f"message.{what}" for what in steps]


def test_a_message_that_others_wait_for_still_becomes_overdue(hall):
    (_, first), (_, second) = hall.write(), hall.write()
    hall.act(hall.officer, second, "merge", into=first["id"])
    hall.pass_time(12)
    assert hall.see(hall.officer, first)["due_state"] == "escalated"


def test_merging_keeps_the_earliest_deadline(hall):
    writer, late = hall.write()
    hall.pass_time(10)
    _, new = hall.write()
    assert hall.see(hall.officer, late)["due_state"] == "overdue"
    hall.act(hall.officer, late, "merge", into=new["id"])
    seen = hall.see(hall.officer, new)
    assert (seen["due_on"], seen["due_state"]) == ("2026-03-11", "overdue")
    hall.pass_time(7)
    assert hall.see(hall.officer, new)["due_state"] == "escalated"
    assert "message.escalated" in hall.events(new)[0]
    own = hall.act(writer, late, "ask", "That is not my question.")
    assert (own["status"], own["due_on"], own["due_state"]) == ("open", "2026-03-11", "overdue")
    hall.pass_time(1)
    assert hall.see(hall.officer, late)["due_state"] == "escalated"


@pytest.mark.parametrize("action", ["ask", "withdraw"])
def test_unmerged_message_takes_its_deadline_with_it(hall, action):
    first_writer, first = hall.write()
    hall.pass_time(1)
    second_writer, second = hall.write()
    hall.pass_time(10)
    _, new = hall.write()
    for late in (first, second):
        hall.act(hall.officer, late, "merge", into=new["id"])

    def limit_without(writer, message):
        hall.act(writer, message, action, "That is not my question.")
        hall.pass_time(0)
        seen = hall.see(hall.officer, new)
        return seen["due_on"], seen["due_state"]

    assert limit_without(first_writer, first) == (second["due_on"], "overdue")
    assert limit_without(second_writer, second) == (new["due_on"], new["due_state"])
    hall.pass_time(12)
    assert hall.see(hall.officer, new)["due_state"] == "overdue"


def test_merge_target_keeps_its_own_deadline_when_merged_again(hall):
    _, late = hall.write()
    hall.pass_time(10)
    (writer, middle), (_, new) = hall.write(), hall.write()
    hall.act(hall.officer, late, "merge", into=middle["id"])
    hall.act(hall.officer, middle, "merge", into=new["id"])
    own = hall.act(writer, middle, "ask", "That is not my question.")
    assert (own["due_on"], own["due_state"]) == (middle["due_on"], middle["due_state"])
    hall.pass_time(0)
    assert hall.see(hall.officer, new)["due_on"] == late["due_on"]


def test_merging_allows_no_second_deadline_extension(hall):
    (_, first), (writer, second) = hall.write(), hall.write()
    hall.act(hall.officer, second, "prolong", "We look for it")
    hall.act(hall.officer, second, "merge", into=first["id"])
    assert "prolong" not in hall.see(hall.officer, first)["actions"]
    assert hall.see(hall.officer, first)["due_on"] == first["due_on"]
    assert hall.act(writer, second, "ask", "And where?")["due_on"] == "2026-03-25"


def test_concurrent_follow_up_is_not_closed_by_the_merged_answer(hall, monkeypatch):
    (_, first), (writer, second) = hall.write(), hall.write()
    hall.act(hall.officer, second, "merge", into=first["id"])
    listed = store.list_merged

    def ask_on(session, message_id):
        found = listed(session, message_id)
        monkeypatch.setattr(store, "list_merged", listed)
        hall.act(writer, second, "ask", "Another question")
        return found

    monkeypatch.setattr(store, "list_merged", ask_on)
    hall.act(hall.officer, first, "answer", "It is repaired.")
    seen = hall.see(writer, second)
    assert (seen["status"], seen["history"][-1]["text"]) == ("open", "Another question")


def test_misrouted_front_office_message_can_be_forwarded_again(hall):
    found = {"department": hall.parks, "region": "511602", "is_front_office": True}
    writer, water = Actor(str(uuid.uuid4()), "web"), f"water-{uuid.uuid4()}"
    message = hall.call(writer, submission.write_message, {"kind": "question", "text": "?"}, found, None, None)
    hall.act(hall.officer, message, "hand_on", "It may be a road", to={"department": hall.roads})
    hall.act(hall.other, message, "hand_on", "It is no road", to={"department": hall.parks})
    hall.act(hall.officer, message, "hand_on", "It may be water", to={"department": water})
    hall.act(hall.officer_of(water), message, "hand_on", "It is a road", to={"department": hall.roads})
    with pytest.raises(ActionNotAllowed):
        hall.act(hall.other, message, "hand_on", "No", to={"department": hall.parks})


def test_a_department_may_give_a_message_to_the_front_office_which_passes_it_on(hall):
    _, message = hall.write()
    note, setting = "I do not know whose this is", {"message_department": hall.roads}
    details = {"to": {"department": hall.roads}}
    hall.call(hall.officer, actions.act_on_message, message["id"], "hand_on", note, details, **setting)
    handed = hall.act(hall.other, message, "hand_on", "It is water", to={"department": "water"})
    assert handed["department"] == "water"


@pytest.mark.parametrize("has_left", [True, False])
def test_a_question_asked_again_waits_for_nobody_who_has_left(hall, has_left):
    writer, message = hall.write()
    hall.act(hall.officer, message, "claim")
    hall.act(hall.officer, message, "answer", "There.")
    hall.act(writer, message, "close", solved=True, score=5)
    kind, post = (StaffLeft, ("-", "-")) if has_left else (StaffAppointed, ("officer", hall.parks))
    event = kind(str(uuid.uuid4()), hall.officer.subject, *post, "-")
    with hall.database.transaction() as session:
        staff_posts.take(session, Envelope(str(uuid.uuid4()), 1, hall.now, "web", "operator", event))
    hall.act(writer, message, "ask", "And the gate?")
    with hall.database.transaction() as session:
        handler = session.execute(text("SELECT handler FROM matters WHERE id = :id"), message).scalar_one()
    assert handler == (None if has_left else hall.officer.subject)


def test_two_messages_are_never_merged_into_each_other(hall):
    messages = [hall.write()[1] for _ in range(2)]
    start = threading.Barrier(2)

    def merge(index):
        start.wait()
        try:
            hall.act(hall.officer, messages[index], "merge", into=messages[1 - index]["id"])
        except InvalidInput:
            return "refused"
        return "merged"

    with ThreadPoolExecutor(2) as pool:
        assert sorted(pool.map(merge, range(2))) == ["merged", "refused"]


def test_those_who_wait_for_a_message_that_is_withdrawn_are_answered_on_their_own(hall):
    (writer, first), (other_writer, second) = hall.write(), hall.write()
    hall.act(hall.officer, second, "merge", into=first["id"])
    assert hall.act(writer, first, "withdraw")["outcome"] == "withdrawn"
    seen = hall.see(other_writer, second)
    assert (seen["status"], seen["due_on"]) == ("open", "2026-03-11")


def test_referral_names_the_competent_body(hall):
    writer, message = hall.write(text="My neighbour sues me")
    with pytest.raises(InvalidInput):
        hall.act(hall.officer, message, "refer")
    hall.act(hall.officer, message, "refer", competent="The district court")
    seen = hall.see(writer, message)
    assert (seen["outcome"], seen["competent"]) == ("referred", "The district court")


def test_a_public_message_is_published_word_for_word_without_its_writer(hall):
    # only letters, because many digits look like a number that identifies somebody
    word = uuid.uuid4().hex.translate(str.maketrans("0123456789", "ghijklmnop"))
    writer, message = hall.write(text=f"<b>{word}</b> is where?", public=True)
    assert "publish" not in hall.see(hall.officer, message)["actions"], "there is no answer yet"
    hall.now += DAY
    hall.act(hall.officer, message, "answer", "Ask 0826-1234567.")
    assert hall.see(hall.officer, message)["identifying"] == [{"looks_like": "number", "words": "0826-1234567"}]
    with pytest.raises(InvalidInput):
        hall.act(hall.officer, message, "publish")
    assert hall.act(hall.officer, message, "publish", checked=True)["publication"] == "published"
    hall.act(writer, message, "ask", "My name is Wang Fang")

    nobody = Actor("", "web")
    found = hall.call(nobody, queries.list_published, f"WHERE? {word}", "question", hall.parks, None, None)
    [shown] = found["items"]
    assert (shown["received_on"], shown["answered_on"]) == ("2026-03-02", "2026-03-03")
    assert [entry["text"] for entry in shown["entries"]] == [f"<b>{word}</b> is where?", "Ask 0826-1234567."]
    assert writer.subject not in str(shown)
    assert hall.call(nobody, queries.list_published, word, "praise", None, None, None)["items"] == []

    assert hall.act(writer, message, "keep_private")["publication"] == "private"
    with pytest.raises(NotFound):
        hall.call(nobody, queries.get_published, message["id"])


def test_names_are_checked_before_they_are_published(hall, monkeypatch):
    @contextmanager
    def by_officer():
        with hall.database.transaction() as session:
            yield rating_transaction(session, hall.officer, hall.now)

    def answered(text):
        message = hall.write(text=text, public=True)[1]
        hall.act(hall.officer, message, "answer", "已经修好了。")
        return message

    def names(message):
        shown = name_review.with_names(by_officer, hall.see(hall.officer, message))
        return [each["words"] for each in shown["identifying"] if each["looks_like"] == "name"]

    named = answered("我叫张三丰，公园的路灯坏了")
    assert names(named) == ["张三丰"]
    with pytest.raises(InvalidInput):
        name_review.require_checked(by_officer, named["id"], None)
    name_review.require_checked(by_officer, named["id"], {"checked": True})
    nameless = answered("公园的路灯坏了")
    assert names(nameless) == []
    name_review.require_checked(by_officer, nameless["id"], None)

    # if nobody can look for names, the officer checks every text
    def fail(texts, seconds):
        raise ServiceUnavailable("masking")

    monkeypatch.setattr(masking, "find_names", fail)
    unknown = answered("公园的长椅坏了")
    assert names(unknown) == ["公园的长椅坏了", "已经修好了。"]
    hall.act(hall.officer, unknown, "publish", checked=True)
    assert names(unknown) == []


def test_an_id_number_is_never_published_and_a_refusal_has_its_reason(hall):
    writer, message = hall.write(text="I am 11010519491231002X", public=True)
    hall.act(hall.officer, message, "answer", "Thank you.")
    with pytest.raises(InvalidInput):
        hall.act(hall.officer, message, "publish", checked=True)
    with pytest.raises(InvalidInput):
        hall.act(hall.officer, message, "refuse_publication")
    hall.act(hall.officer, message, "refuse_publication", "It has your number")
    seen = hall.see(writer, message)
    assert (seen["publication"], seen["status"]) == ("refused", "answered")
    assert seen["history"][-1]["text"] == "It has your number"


def test_a_closed_message_stays_closed_when_it_is_published(hall):
    writer, message = hall.write(public=True)
    hall.act(hall.officer, message, "answer", "There.")
    closed = hall.act(writer, message, "close", solved=True, score=4)
    hall.now += DAY
    published = hall.act(hall.officer, message, "publish")
    assert (published["status"], published["closed_at"]) == ("closed", closed["closed_at"])


def test_lists_are_paginated_and_the_data_export_has_the_texts(hall):
    writer = Actor(str(uuid.uuid4()), "web")
    for number in range(3):
        hall.now += DAY
        hall.write(writer, text=f"Question {number}")
    first = hall.call(writer, queries.list_written, None, 2)
    assert [each["history"][0]["text"] for each in first["items"]] == ["Question 2", "Question 1"]
    second = hall.call(writer, queries.list_written, first["next"], 2)
    assert ([each["beginning"] for each in second["items"]], second["next"]) == (["Question 0"], None)
    work = hall.call(hall.officer, queries.list_department_messages, "all", None, 2)
    assert [each["beginning"] for each in work["items"]] == ["Question 0", "Question 1"]
    hall.act(hall.officer, second["items"][0], "claim")
    mine = hall.call(hall.officer, queries.list_department_messages, "mine", None, None)
    assert [each["beginning"] for each in mine["items"]] == ["Question 0"]
    with pytest.raises(NotPermitted):
        hall.call(writer, queries.list_department_messages, None, None, None)


@pytest.mark.bad_input("two people edit the same notification template, bulletin or answer at once")
def test_answer_to_a_stale_revision_is_refused(hall):
    writer, message = hall.write()
    read = hall.see(hall.officer, message)["history"][-1]["sequence"]
    hall.act(writer, message, "ask", "I mean the one with the lake.")
    with pytest.raises(TextChanged) as refused:
        hall.act(hall.officer, message, "answer", "In the east.", revision=read)
    assert refused.value.args == ("message", message["id"], read + 1)
    seen = hall.see(hall.officer, message)
    assert seen["status"] == "open"
    # an officer who claims a message has changed no text
    hall.act(hall.officer, message, "claim")
    hall.act(hall.officer, message, "answer", "In the west.", revision=seen["history"][-1]["sequence"])
    hall.act(writer, message, "ask", "And when?")
    # clients of released versions do not name an entry
    hall.act(hall.officer, message, "answer", "Always.")


@pytest.mark.parametrize("revision", ["1", True, 1.5])
def test_non_integer_revision_is_refused(hall, revision):
    _, message = hall.write()
    with pytest.raises(InvalidInput) as refused:
        hall.act(hall.officer, message, "answer", "Here.", revision=revision)
    assert refused.value.faults[0]["pointer"] == "/revision"


@pytest.mark.bad_input("the same correction, withdrawal, note or answer, sent twice")
def test_double_submit_is_written_once(hall):
    citizen, message = hall.write()
    for read, entries in ((1, 2), (1, 2), (2, 3)):
        hall.act(citizen, message, "ask", "Any news?", read=read)
        assert len(hall.see(citizen, message)["history"]) == entries
    for _ in range(2):
        answered = hall.act(hall.officer, message, "answer", "Behind the station.", revision=3)
        assert len(answered["history"]) == 4
    with pytest.raises(ActionNotAllowed):
        hall.act(hall.officer, message, "answer", "In the east.", revision=3)


def test_forwarding_is_idempotent(hall):
    _, message = hall.write()
    for _ in range(2):
        hall.act(hall.officer, message, "hand_on", "Yours", revision=1, to={"department": hall.roads})


def test_the_inbox_of_the_writer_alone_shows_the_last_answer(hall):
    writer, message = hall.write()
    _, without = hall.write(writer)
    hall.act(hall.officer, message, "answer", "Behind the hall.")
    hall.act(writer, message, "ask", "Which hall?")
    hall.act(hall.officer, message, "answer", "The old one.")
    ids = [message["id"], without["id"], "x\0"]
    assert hall.call(writer, queries.list_answers, ids) == {
        message["id"]: {"department": hall.parks, "text": "The old one."}
    }
    assert hall.call(Actor(str(uuid.uuid4()), "web"), queries.list_answers, ids) == {}
    with pytest.raises(NotPermitted):
        hall.call(Actor(writer.subject, "hall", act="carol"), queries.list_answers, ids)


def test_the_answers_to_many_messages_take_one_statement(hall):
    citizen = Actor(str(uuid.uuid4()), "web")
    messages = [hall.write(citizen)[1]["id"] for _ in range(3)]
    with counting(hall.database) as statements:
        hall.call(citizen, queries.list_answers, messages)
    assert len(statements) == 1


def test_a_clerk_types_a_complaint_and_never_reads_the_answer(hall):
    writer, clerk = Actor(str(uuid.uuid4()), "web"), str(uuid.uuid4())
    at_counter = Actor(writer.subject, "hall", "hall", act=clerk, acr=3)
    payload, found = {"kind": "complaint", "text": "Three hours!"}, {"department": hall.parks, "region": "511602"}
    sent = hall.call(at_counter, submission.write_at_counter, payload, found, None, "key")
    assert hall.call(at_counter, submission.write_at_counter, payload, found, None, "key") == sent
    assert sorted(sent) == ["created_at", "department", "due_on", "id"]
    assert hall.see(writer, sent)["history"][0] | {"at": 0, "pictures": 0} == {
        "sequence": 1,
        "at": 0,
        "action": "begin",
        "role": "citizen",
        "department": None,
        "text": "Three hours!",
        "pictures": 0,
        "typed_by": "clerk",
    }
    hall.act(hall.officer, sent, "answer", "We are sorry.")
    for reader in (at_counter, Actor(clerk, "hall", "hall", roles=("clerk",))):
        with pytest.raises(NotFound):
            hall.see(reader, sent)
    absent = Actor(writer.subject, "hall", "hall", act=clerk, acr=2)
    for other in (writer, absent, Actor(writer.subject, "web", act=clerk)):
        with pytest.raises(NotPermitted):
            hall.call(other, submission.write_at_counter, payload, found, None, None)


def test_a_members_message_is_not_marked_as_typed_by_a_clerk(hall):
    member = Actor(f"company:{uuid.uuid4()}", "web", act=str(uuid.uuid4()))
    _, sent = hall.write(member)
    assert "typed_by" not in hall.see(member, sent)["history"][0]


def test_a_repeated_message_awaits_replication(hall):
    writer, _ = hall.write(key="k")
    with awaits_replication():
        hall.write(writer, key="k")
