"""Officers leave, move and come back. Their work is given to others, once."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.domain import staff_posts
from chassis.domain.places import Hall
from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, NotPermitted
from onehall.contracts.events import StaffAppointed, StaffLeft
from services.cases.casework import case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION, Places
from services.cases.core.handling import assignable_officers, staff_departure
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets import staff_departure as ticket_departure
from services.rating.feedback_tickets import store as ticket_store
from services.rating.feedback_tickets.domain import DEPARTMENT, MESSAGE, Step, Ticket
from tests.support.cases.driver import NOW, Driver
from tests.support.cases.transactions import opened
from tests.support.checks.sql_counter import counting
from tests.support.rating.transactions import rating_transaction

CATALOGUE = shipped()
HOUR = timedelta(hours=1)
DEPARTMENT_CODE = "civil-affairs"


def post(account, event=StaffLeft, at=NOW, roles="-", department="-", hall="-"):
    payload = event(notice=str(uuid.uuid4()), account=account, roles=roles, department=department, hall=hall)
    return Envelope(str(uuid.uuid4()), 1, at, "web", "operator", payload)


def appointed(account, at, **where):
    return post(account, StaffAppointed, at, **{"roles": "officer", "department": DEPARTMENT_CODE} | where)


@pytest.fixture
def officer():
    return Actor(str(uuid.uuid4()), client="web", roles=("officer",), department=DEPARTMENT_CODE)


@pytest.fixture
def office(cases_database):
    return DepartureDriver(cases_database)


class DepartureDriver(Driver):
    """An office with officers and cases that are assigned to them. Its methods also pass on the events of `identity`
    about staff who leave or move."""

    assurance = 0
    note = None

    def claimed(self, officer, at=NOW - HOUR):
        number = self.file("elderly-card", at=at)
        self.act(number, "claim", officer, at)
        return number

    def hear(self, *envelopes):
        for envelope in envelopes:
            with self.database.transaction() as session:
                staff_posts.take(session, envelope)

    def give_back(self, officer, places=EVERYWHERE_ONE_REGION):
        with opened(self.database, now=NOW + HOUR, places=places) as tx:
            staff_departure.release_cases(tx, officer.subject)

    def assignee(self, number):
        with self.database.transaction() as session:
            return session.execute(text("SELECT assignee FROM cases WHERE number = :n"), {"n": number}).scalar_one()

    def events(self, number):
        return [(each["event"], each["actor"]) for each in self.history(number)]


def test_releasing_the_cases_of_a_departed_officer_is_idempotent(office, officer):
    number, other = office.claimed(officer), office.claimed(replace(officer, subject="colleague"))
    left = post(officer.subject)
    for _ in range(2):
        office.hear(left)
        office.give_back(officer)
    assert (office.assignee(number), office.assignee(other)) == (None, "colleague")
    assert office.events(number).count(("case.released", "system")) == 1


def test_a_returning_officer_keeps_new_claims_whatever_the_event_order(office, officer):
    before = office.claimed(officer)
    after = office.claimed(officer, NOW + HOUR / 2)
    office.hear(appointed(officer.subject, NOW + HOUR / 4), post(officer.subject))
    office.give_back(officer)
    assert (office.assignee(before), office.assignee(after)) == (None, officer.subject)


def test_a_departed_officer_can_neither_claim_nor_be_assigned(office, officer):
    colleague = replace(officer, subject=str(uuid.uuid4()))
    with opened(office.database, actor=colleague, now=NOW) as tx:
        assignable_officers.remember(tx)
    office.hear(post(colleague.subject))
    number = office.claimed(officer)
    office.act(number, "release", officer, versions="*")
    with pytest.raises(NotPermitted):
        office.act(number, "claim", colleague)
    with pytest.raises(InvalidInput):
        office.act(number, "assign", officer, details={"to": colleague.subject}, versions="*")
    office.hear(appointed(colleague.subject, NOW + HOUR))
    assert office.act(number, "claim", colleague)["number"] == number


@pytest.mark.parametrize("action", ["accept", "release", "not_accept"])
def test_a_departed_officer_takes_no_action_even_on_their_own_case(office, officer, action):
    number = office.claimed(officer)
    with office.database.transaction() as session:
        staff_posts.take(session, post(officer.subject))
    with pytest.raises(NotPermitted):
        office.act(number, action, officer, versions="*")


def test_cases_that_an_officer_keeps_are_not_locked(office, officer):
    kept = [office.claimed(officer) for _ in range(3)]
    office.hear(appointed(officer.subject, NOW, roles="officer supervisor"))
    with counting(office.database) as statements:
        office.give_back(officer)
    assert [each for each in statements if "FOR NO KEY UPDATE" in each] == []
    assert {office.assignee(number) for number in kept} == {officer.subject}


def test_an_officer_keeps_cases_only_at_a_hall_of_their_region(office, officer):
    number = office.claimed(officer)
    names = dict.fromkeys(("zh-Hans", "zh-Hant", "en"), "Hall")
    with opened(office.database) as tx:
        region = case_file.get_case(replace(tx, actor=office.citizen), number)["region"]
    places = Places({code: Hall(code, where, names) for code, where in (("here", region), ("there", "810000"))})
    office.hear(appointed(officer.subject, NOW, hall="here"))
    office.give_back(officer, places)
    assert office.assignee(number) == officer.subject
    office.hear(appointed(officer.subject, NOW + HOUR, hall="there"))
    office.give_back(officer, places)
    assert office.assignee(number) is None


def test_messages_of_a_departed_officer_are_released(rating_database, officer):
    begun, claim = Step((), "open", (), days="message_days"), Step(("open",), "open", (DEPARTMENT,), keeps_limit=True)
    writer = Actor(str(uuid.uuid4()), "web")
    ticket = Ticket(tickets.new_id(), MESSAGE, "question", "", "511602", NOW, NOW, department=DEPARTMENT_CODE,
                    asker=writer.subject)  # fmt: skip
    with rating_database.transaction() as session:
        tickets.begin(rating_transaction(session, writer, NOW - HOUR), ticket, begun, role="citizen")
    with rating_database.transaction() as session:
        tx = rating_transaction(session, officer, NOW - HOUR)
        locked = tickets.lock(tx, MESSAGE, ticket.id)
        tickets.take(tx, locked, "claim", claim, role="officer", handler=officer.subject)
    with rating_database.transaction() as session:
        staff_posts.take(session, post(officer.subject))
        tx = rating_transaction(session, now=NOW + HOUR)
        ticket_departure.release_tickets(tx, officer.subject)
        assert ticket_store.load(session, ticket.id).handler is None
        with pytest.raises(NotPermitted):
            ticket_departure.require_at_work(replace(tx, actor=officer), "claim")
