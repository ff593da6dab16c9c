"""Tickets of all kinds over a real PostgreSQL: their deadlines, histories and worklists."""

import uuid
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from chassis.db import job_scheduler
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.rating.feedback_tickets import commands, queries, staff_names, store
from services.rating.feedback_tickets.domain import (
    ASKER,
    DEPARTMENT,
    MESSAGE,
    RECTIFICATION,
    REVIEWER,
    Step,
    Ticket,
    parties_of,
    require_step,
)
from tests.support.rating.transactions import rating_transaction

MONDAY = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
DAY = timedelta(days=1)
STEPS = {
    "begin": Step((), "open", (), days="rating_reminder_days"),
    "take": Step(("open",), "open", (DEPARTMENT,), keeps_limit=True),
    "answer": Step(("open",), "answered", (DEPARTMENT,), needs_text=True),
    "close": Step(("answered",), "closed", (ASKER,)),
}


@pytest.fixture
def department():
    return f"department-{uuid.uuid4()}"


@pytest.fixture
def officer(department):
    return Actor(str(uuid.uuid4()), "hall", roles=("officer",), department=department)


@pytest.fixture
def citizen():
    return Actor(str(uuid.uuid4()), "web")


@pytest.fixture
def begin(rating_database, citizen, department):
    def begin_ticket(days=3, kind=MESSAGE):
        ticket = Ticket(commands.new_id(), kind, "question", "", "511602", MONDAY, MONDAY, department=department,
                        asker=citizen.subject)  # fmt: skip
        with rating_database.transaction() as session:
            tx = rating_transaction(session, citizen, MONDAY, rating_reminder_days=days)
            return commands.begin(tx, ticket, STEPS["begin"], role="citizen", text="Where?")

    return begin_ticket


@pytest.fixture
def act(rating_database):
    def take_action(actor, ticket, action, at=MONDAY, **changes):
        with rating_database.transaction() as session:
            tx = rating_transaction(session, actor, at)
            locked = commands.lock(tx, ticket.kind, ticket.id)
            step = require_step(STEPS, locked, action, parties_of(actor, locked))
            return commands.take(tx, locked, action, step, role=actor.role, **changes)

    return take_action


@pytest.fixture
def pass_time(rating_database):
    def reach_limits(ticket, until):
        def reach(session, due):
            if due.key == ticket.id:
                commands.reach_limit(rating_transaction(session, now=until), due)

        job_scheduler.run_due(rating_database, "rating", commands.limit_of(ticket.kind), reach, until)
        with rating_database.transaction() as session:
            return store.load(session, ticket.id).due_stage

    return reach_limits


def test_deadline_is_counted_in_working_days_from_the_next_day(begin):
    assert [begin(days).due_on for days in (1, 3, 5)] == [date(2026, 3, 3), date(2026, 3, 5), date(2026, 3, 9)]


def test_deadline_is_due_soon_then_overdue_then_escalated(begin, pass_time):
    ticket = begin(3)
    assert [pass_time(ticket, MONDAY + n * DAY) for n in range(9)] == [0, 1, 1, 1, 2, 3, 3, 3, 3]


def test_one_day_deadline_is_not_due_soon_on_its_first_day(begin, pass_time):
    assert pass_time(begin(1), MONDAY + timedelta(hours=1)) == 0


def test_a_step_may_keep_the_deadline_and_another_ends_it(begin, act, officer, pass_time):
    ticket = begin(3)
    taken = act(officer, ticket, "take", handler=officer.subject)
    assert (taken.due_on, taken.handler) == (ticket.due_on, officer.subject)
    assert act(officer, ticket, "answer", text="Here.").due_on is None
    assert pass_time(ticket, MONDAY + 30 * DAY) == 0


def test_only_the_right_party_acts_and_only_at_the_right_time(begin, act, officer, citizen):
    ticket = begin()
    stranger = Actor(str(uuid.uuid4()), "hall", roles=("officer",), department="elsewhere")
    for actor in (stranger, citizen):
        with pytest.raises(NotPermitted):
            act(actor, ticket, "answer")
    with pytest.raises(ActionNotAllowed):
        act(citizen, ticket, "close")
    with pytest.raises(InvalidInput):
        act(officer, ticket, "nothing")
    with pytest.raises(NotFound):
        act(officer, Ticket("no-such-one", MESSAGE, "", "", "", MONDAY, MONDAY), "answer")


def test_staff_cannot_handle_their_own_tickets(officer, department):
    own = Ticket("a", MESSAGE, "", "open", "", MONDAY, MONDAY, department=department, asker=officer.subject)
    assert parties_of(officer, own) == {ASKER}


def test_another_department_reviews_by_a_supervisor_only(officer, department):
    reviewed = Ticket("a", MESSAGE, "", "open", "", MONDAY, MONDAY, department="rated", reviewer=department)
    supervisor = Actor("s", "hall", roles=("officer", "supervisor"), department=department)
    assert (parties_of(officer, reviewed), parties_of(supervisor, reviewed)) == (set(), {REVIEWER})


def test_history_names_the_department_and_not_the_person(rating_database, begin, act, officer, citizen):
    ticket = begin()
    act(officer, ticket, "answer", text="Here.")
    act(citizen, ticket, "close", outcome="solved")
    with rating_database.transaction() as session:
        tx = rating_transaction(session, citizen)
        shown = queries.described(tx, store.load(session, ticket.id), STEPS)
    assert [(entry["action"], entry["department"], entry["text"]) for entry in shown["history"]] == [
        ("begin", None, "Where?"),
        ("answer", officer.department, "Here."),
        ("close", None, None),
    ]
    assert officer.subject not in str(shown)
    assert citizen.subject not in str(shown)


def test_worklist_is_paginated_by_due_date(rating_database, begin, act, officer):
    tickets = [begin(days) for days in (5, 2, 9, 4)]
    begin(1, RECTIFICATION)
    act(officer, tickets[2], "answer")  # a ticket without a deadline comes last

    def pages(shown=None):
        cursor, found = None, []
        with rating_database.transaction() as session:
            while True:
                page = queries.list_work(rating_transaction(session, officer), MESSAGE, shown, cursor, 2)
                found += [each["id"] for each in page["items"]]
                if (cursor := page["next"]) is None:
                    return found

    assert pages() == [tickets[n].id for n in (1, 3, 0, 2)]
    assert pages("mine") == []
    act(officer, tickets[0], "take", handler=officer.subject)
    assert pages("mine") == [tickets[0].id]


def test_colleagues_of_a_department_read_each_others_names(rating_database, begin, act, officer):
    taken, free = begin(1), begin(2)
    colleague = replace(officer, subject=str(uuid.uuid4()))
    stranger = replace(officer, subject=str(uuid.uuid4()), department="elsewhere")
    act(officer, taken, "take", handler=officer.subject)
    with rating_database.transaction() as session:
        for name in ("Dan", "Dan Li"):
            staff_names.save_name(rating_transaction(session, officer), name)
        tickets = [store.load(session, ticket.id) for ticket in (taken, free)]
        read = [
            staff_names.names_of(rating_transaction(session, each), tickets) for each in (colleague, officer, stranger)
        ]
    assert read == [{officer.subject: "Dan Li"}, {}, {}]


def test_a_worklist_is_for_officers(rating_database, citizen):
    with rating_database.transaction() as session, pytest.raises(NotPermitted):
        queries.list_work(rating_transaction(session, citizen), MESSAGE, None, None, None)
