"""How many statements and events an action causes. A change that makes an action more expensive has to change its
number here, and its commit gives the reason."""

import uuid
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from chassis.messaging import inbox
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseSubmitted
from services.cases.core.handling import assignable_officers
from services.cases.filing.drafts import commands as drafts
from services.notify.handlers.applicants import notify_applicant
from services.rating.encounters.commands import save_encounter
from tests.support.cases.driver import CLERK, OFFICER, Driver
from tests.support.checks.sql_counter import counting
from tests.support.rating.transactions import rating_transaction

NOW = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
ITEM = "residence-permit"
ACCOUNT = {"name": "周小梅", "documents": [], "verification": None}
ANSWERS = {
    "accept": {"seen": ["identity-card", "ground-proof"]},
    "request_correction": {"confirmed": ["nothing-listed"]},
    "approve": {"confirmed": ["unverified"]},
}


class Counter(Driver):
    now = NOW
    assurance = 0
    account = ACCOUNT
    note = None

    def events(self, number):
        with self.database.transaction() as session:
            count = text("SELECT count(*) FROM outbox WHERE subject = :number")
            return session.execute(count, {"number": number}).scalar_one()


@pytest.fixture
def counter(cases_database):
    return Counter(cases_database)


@pytest.mark.parametrize(
    ("has_key", "has_draft", "query_count", "trips"), [(False, False, 6, 2), (True, False, 7, 2), (True, True, 12, 6)]
)
def test_query_count_of_a_filing(counter, has_key, has_draft, query_count, trips):
    key = str(uuid.uuid4()) if has_key else None
    if has_draft:
        counter.do(drafts.save_draft, key, ITEM, {"full_name": "Li"}, 0)
    with counting(counter.database) as statements:
        number = counter.file(key=key)
    assert (len(statements), statements.trips, counter.events(number)) == (query_count, trips, 1)


@pytest.mark.parametrize(
    ("before", "actor", "action", "query_count", "events"),
    [
        ((), CLERK, "accept", 10, 1),
        ((), OFFICER, "request_correction", 11, 1),
        (("accept",), OFFICER, "approve", 29, 2),
        (("accept",), OFFICER, "refuse", 15, 2),
    ],
)
def test_query_count_of_a_staff_action(counter, before, actor, action, query_count, events):
    number = counter.file()
    counter.upload({"number": number}, "photo", media_type="image/jpeg")
    for each in before:
        counter.act(number, each, CLERK)
    events_before = counter.events(number)
    # an officer who works here is written down once in a while
    counter.do(assignable_officers.remember, actor=actor)
    with counting(counter.database) as statements:
        counter.act(number, action, actor, note="The lease is missing.", **ANSWERS.get(action, {}))
    assert (len(statements), counter.events(number) - events_before) == (query_count, events)


@pytest.mark.parametrize("filings", [1, 30])
def test_query_count_of_the_consumers_of_filings(notify_database, rating_database, filings):
    """Each filing costs one statement. The round trips are those of the transaction, however many filings share it."""
    envelopes = []
    for _ in range(filings):
        facts = {"number": str(uuid.uuid4()), "item": ITEM, "department": "civil-affairs", "region": "511602"}
        submitted = CaseSubmitted(**facts, kind="public-service", applicant=str(uuid.uuid4()))
        envelopes.append(Envelope(str(uuid.uuid4()), 1, NOW, "web", "citizen", submitted))

    def count(database, handler):
        with counting(database) as statements, database.transaction() as session:
            firsts = inbox.begin_subjects(session, envelopes)
            for envelope in envelopes:
                inbox.receive(session, envelope, handler, firsts)
        return len(statements), statements.trips

    def on_served(session, envelope):
        save_encounter(rating_transaction(session), envelope)

    assert count(notify_database, notify_applicant) == (filings + 2, 3)
    assert count(rating_database, on_served) == (filings + 1, 2)
