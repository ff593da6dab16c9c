"""Account merge: two accounts of one person are joined. Everything that a service has stored for the merged account
then belongs to the other one."""

import re
import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest
from sqlalchemy import text
from sqlalchemy.event import listen

from chassis.db import job_scheduler
from chassis.db.personal_data import MOVE
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import AccountsJoined, ApplicantJoined
from services.cases import account_merge, personal_data_export
from services.cases.casework.reminders import commands as reminders
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.store import load_case
from services.cases.filing import application_checks
from services.cases.filing import submission as case_submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import queries as draft_queries
from services.cases.filing.drafts.domain import TTL
from services.notify import store as notify_store
from services.notify.handlers.accounts import join_recipient
from services.notify.queries import list_inbox
from services.rating.encounters import commands as encounter_commands
from services.rating.messages import submission
from services.rating.messages.queries import list_own_messages
from tests.support.cases.driver import Driver
from tests.support.cases.transactions import opened
from tests.support.checks.personal_data import OWNED
from tests.support.rating.encounters import Case
from tests.support.rating.messages import Hall

CATALOGUE = shipped()
ITEM = "elderly-card"


@pytest.fixture
def duplicate():
    return Actor(str(uuid.uuid4()), "hall", "hall", act="carol")


@pytest.fixture
def person():
    return Actor(str(uuid.uuid4()), "web")


def envelope_of(event):
    return Envelope(str(uuid.uuid4()), 1, datetime.now(UTC), "hall", "system", event)


def joined(duplicate, person):
    return envelope_of(AccountsJoined(str(uuid.uuid4()), duplicate.subject, person.subject))


def test_cases_and_drafts_move_to_the_remaining_account(cases_database, duplicate, person):
    form = dict(CATALOGUE.get(ITEM).description["example"])
    filing = application_checks.prepare_filing(CATALOGUE, duplicate, Application(ITEM, form))
    draft = str(uuid.uuid4())
    with opened(cases_database, actor=duplicate) as tx:
        number = case_submission.submit_case(tx, filing)["number"]
        drafts.save_draft(tx, draft, ITEM, {"full_name": "陈秀英"}, 0)
    with cases_database.transaction() as session:
        account_merge.merge_accounts(session, joined(duplicate, person))
        # the event may come twice
        account_merge.merge_accounts(session, joined(duplicate, person))
    with opened(cases_database, actor=person) as tx:
        assert [each["number"] for each in personal_data_export.list_own_cases(tx, None, None)["items"]] == [number]
        assert draft_queries.get_draft(tx, draft)["draft"]["form"] == {"full_name": "陈秀英"}
        events = "SELECT body::json->'data' FROM outbox WHERE body::json->>'type' = 'applicant.joined'"
        data = [each for each in tx.session.execute(text(events)).scalars() if each["number"] == number]
    assert [(each["former"], each["applicant"]) for each in data] == [(duplicate.subject, person.subject)]
    with opened(cases_database, now=datetime.now(UTC) + TTL) as tx:
        due = text("SELECT data FROM schedule WHERE key LIKE :draft ORDER BY due_at")
        planned = tx.session.execute(due, {"draft": f"{draft}%"}).scalars().all()
    assert person.subject in "".join(planned), "the draft is still deleted at its time"


def test_an_agent_stays_an_agent_of_their_cases(cases_database, duplicate, person):
    parent = Actor(str(uuid.uuid4()), "web")
    form = dict(CATALOGUE.get(ITEM).description["example"])
    filing = application_checks.prepare_filing(CATALOGUE, parent, Application(ITEM, form))
    with opened(cases_database, actor=parent) as tx:
        number = case_submission.submit_case(tx, replace(filing, agents=f"sister {duplicate.subject}"))["number"]
    with cases_database.transaction() as session:
        account_merge.merge_accounts(session, joined(duplicate, person))
        assert load_case(session, number).agents == f"sister {person.subject}"


def test_reminders_move_to_the_remaining_account(cases_database, duplicate, person):
    days = [(datetime.now(UTC) + timedelta(days=each)).date().isoformat() for each in (20, 30)]
    with opened(cases_database, actor=duplicate) as tx:
        for day in days:
            reminders.plan_applying(tx, ITEM, day)
    with opened(cases_database, actor=person) as tx:
        reminders.plan_applying(tx, ITEM, days[0])
    with cases_database.transaction() as session:
        account_merge.merge_accounts(session, joined(duplicate, person))
        found = text("SELECT key, data::jsonb ->> 'applicant' FROM schedule WHERE starts_with(key, :key || ' ')")
        stored = session.execute(found, {"key": person.subject}).all()
        left = session.execute(found, {"key": duplicate.subject}).all()
    assert sorted(stored) == [(f"{person.subject} {ITEM} {day}", person.subject) for day in days]
    assert left == []


def test_a_case_filed_during_the_merge_moves_later(cases_database, duplicate, person):
    driver = Driver(cases_database).given(now=None)
    file = partial(driver.file, ITEM, key="the key of a program")
    own, first = file(person), file(duplicate)
    with cases_database.transaction() as session:
        account_merge.merge_accounts(session, joined(duplicate, person))
    late = file(duplicate)
    with cases_database.transaction() as session:
        due = job_scheduler.hold(session, account_merge.RECHECK, duplicate.subject)
        account_merge.merge_again(session, due)
    with opened(cases_database, actor=person) as tx:
        listed = [each["number"] for each in personal_data_export.list_own_cases(tx, None, None)["items"]]
        events = "SELECT body::json->'data'->>'number' FROM outbox WHERE body::json->>'type' = 'applicant.joined'"
        emitted = [number for number in tx.session.execute(text(events)).scalars() if number in (own, first, late)]
    assert sorted(listed) == sorted([own, first, late])
    assert sorted(emitted) == sorted([first, first, late]), (
        "the event is repeated, because consumers may have handled older events after the first one"
    )


def test_the_merge_updates_every_column_that_is_declared_to_move(cases_database, duplicate, person):
    """This also covers the tables that no journey fills. Events from `identity` replace the copy of a company."""
    statements = []
    with cases_database.transaction() as session:
        listen(session, "before_cursor_execute", lambda statement, **_: statements.append(statement), named=True)
        account_merge.merge_accounts(session, joined(duplicate, person))
    moving = [entry for entry in OWNED if entry.service == "cases" and entry.declared.merge is MOVE]
    declared = {(entry.table, entry.declared.owner.split()[0]) for entry in moving}
    assert declared - set(re.findall(r"UPDATE (\w+) SET (\w+) ?=", "\n".join(statements))) == {("companies", "members")}


def test_inbox_notifications_move_to_the_remaining_account(notify_database, duplicate, person):
    number = f"2026{uuid.uuid4().int % 10**14:014}"
    notice = notify_store.Notice(str(uuid.uuid4()), "case.accepted", duplicate.subject, datetime.now(UTC), number, ITEM)
    with notify_database.transaction() as session:
        notify_store.add_notification(session, notice, ["inbox", "mail"])
        event = ApplicantJoined(str(uuid.uuid4()), number, ITEM, duplicate.subject, person.subject)
        for envelope in (joined(duplicate, person), envelope_of(event)):
            join_recipient(session, envelope)
        assert [row.number for row in list_inbox(session, person.subject, None, 20).rows] == [number]
        assert list_inbox(session, duplicate.subject, None, 20).rows == []
        # a replay sends all events again
        notify_store.add_notification(session, notice, ["inbox", "mail"])
        join_recipient(session, envelope_of(event))
        assert [row.number for row in list_inbox(session, person.subject, None, 20).rows] == [number]
        assert list_inbox(session, duplicate.subject, None, 20).rows == []


def test_messages_to_departments_move_to_the_remaining_account(rating_database, person):
    hall = Hall(rating_database)
    (duplicate, message), (stranger, _) = hall.write(), hall.write()
    with rating_database.transaction() as session:
        submission.join_writer(session, joined(duplicate, person))
    assert [each["id"] for each in hall.call(person, list_own_messages, None, None)["items"]] == [message["id"]]
    assert len(hall.call(stranger, list_own_messages, None, None)["items"]) == 1


def test_the_person_rates_what_was_done_at_the_counter(rating_database, person):
    case = Case(rating_database)
    case.hear(1)
    with rating_database.transaction() as session:
        event = ApplicantJoined(str(uuid.uuid4()), case.number, ITEM, case.citizen.subject, person.subject)
        encounter_commands.join_applicant(session, envelope_of(event))
    case.citizen = replace(case.citizen, subject=person.subject)
    case.facts |= {"applicant": person.subject}
    case.rate(1, 5)
    assert case.listed()[0]["is_rated"]
