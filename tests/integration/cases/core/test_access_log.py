"""If anybody but the applicant reads a case, the access log gets an entry. The event for it is saved in the transaction
that reads the case."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.casework import case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core import access_log, store
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.lists import queries as lists
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
NOW = datetime(2026, 3, 2, 23, 30, tzinfo=UTC)
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
API_CLIENT = Actor(subject="dept", client="dept", department="civil-affairs", scopes=("cases",))


@pytest.fixture
def citizen():
    return Actor(subject=str(uuid.uuid4()), client="web")


@pytest.fixture
def number(cases_database, citizen):
    form = CATALOGUE.get("elderly-card").description["example"]
    filing = application_checks.prepare_filing(CATALOGUE, citizen, Application("elderly-card", form))
    with cases_database.transaction() as session:
        return submission.submit_case(transaction(session, now=NOW), filing)["number"]


@pytest.fixture
def read(cases_database, number):
    def get_case_file(actor, purpose=None):
        with cases_database.transaction() as session:
            return case_file.get_case_file(transaction(session, actor), number, purpose)

    return get_case_file


@pytest.fixture
def accesses(cases_database, number):
    def list_accesses():
        found = text("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :number ORDER BY id")
        with cases_database.transaction() as session:
            bodies = session.execute(found, {"number": f"%{number}%"}).scalars()
            return [Envelope.from_json(body) for body in bodies]

    return list_accesses


def test_an_officers_access_is_logged_with_viewer_object_and_purpose(read, accesses, citizen, number):
    read(OFFICER)
    [access] = accesses()
    data = access.data
    assert (data.account, data.viewer, data.role, data.department) == (
        citizen.subject,
        "dan",
        "officer",
        "civil-affairs",
    )
    assert (data.what, data.number, data.purpose, access.channel) == ("case", number, "handling", "web")
    assert access.sequence == 1


@pytest.mark.parametrize(
    ("actor", "role", "purpose"),
    [(CLERK, "clerk", "counter"), (OFFICER, "officer", "handling"), (API_CLIENT, "program", "automatic")],
    ids=["clerk", "officer", "program"],
)
def test_each_role_is_logged_with_its_default_purpose(read, accesses, actor, role, purpose):
    read(actor)
    assert [(access.data.role, access.data.purpose) for access in accesses()] == [(role, purpose)]


def test_staff_may_give_a_purpose(read, accesses):
    read(OFFICER, "complaint")
    assert [access.data.purpose for access in accesses()] == ["complaint"]


@pytest.mark.parametrize("purpose", ["", "audit", "because", "x" * 1000])
def test_an_invalid_purpose_is_refused_and_nothing_is_logged(read, accesses, purpose):
    with pytest.raises(InvalidInput):
        read(OFFICER, purpose)
    assert accesses() == []


def test_a_citizens_own_access_is_not_logged(read, accesses, citizen):
    read(citizen)
    read(replace(citizen, client="app", channel="app"))
    assert accesses() == []


def test_a_third_party_client_that_reads_with_the_citizens_token_is_logged(read, accesses, citizen):
    read(replace(citizen, client="rp-test"))
    assert [(access.data.viewer, access.data.role, access.data.purpose) for access in accesses()] == [
        ("rp-test", "client", "consented")
    ]


def test_repeated_reads_are_deduplicated_and_a_later_one_is_logged_again(cases_database, number, accesses):
    with cases_database.transaction() as session:
        case = store.load_case(session, number)
        for minutes in (0, 9, 11):
            access_log.log_access(transaction(session, OFFICER, NOW + timedelta(minutes=minutes)), case, "case")
        access_log.log_access(transaction(session, OFFICER, NOW), case, "history")
    assert [access.data.what for access in accesses()] == ["case", "case", "history"]


def test_a_refused_read_is_not_logged(read, accesses):
    with pytest.raises(NotFound):
        read(replace(OFFICER, department="market-regulation"))
    assert accesses() == []


def test_listing_cases_is_not_logged(cases_database, accesses):
    with cases_database.transaction() as session:
        lists.list_cases(transaction(session, OFFICER), None, 100)
    assert accesses() == []
