"""An agent can do for the principal what the mandate allows, and nothing else. The history names the agent."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import OWN_CASE, InvalidInput, NotFound, NotPermitted
from services.cases.casework import case_actions, case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.handling import assignable_officers
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.lists import next_case, worklist
from services.cases.lists import queries as lists
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import transaction

CATALOGUE = shipped()
NOW = datetime(2026, 3, 2, 23, 30, tzinfo=UTC)
OFFICER = Actor("officer-1", "web", roles=("officer",), department="civil-affairs", scopes=("cases",))


@pytest.fixture
def citizen():
    return Actor(subject=str(uuid.uuid4()), client="web", scopes=("cases",))


@pytest.fixture
def agent(citizen):
    def acting(**limits):
        mandate = Mandate(**limits) if limits else None
        return replace(citizen, act="the-agent", mandate=mandate)

    return acting


@pytest.fixture
def submit(cases_database, citizen):
    def submit_case(item, actor=None):
        form = CATALOGUE.get(item).description["example"]
        filing = application_checks.prepare_filing(CATALOGUE, actor or citizen, Application(item, form))
        with cases_database.transaction() as session:
            return submission.submit_case(transaction(session, now=NOW), filing)["number"]

    return submit_case


@pytest.fixture
def seen(cases_database):
    """A function that returns two lists of case numbers for an actor: the cases in their list, and those of `numbers`
    that they can open."""

    def see(actor, *numbers):
        with cases_database.transaction() as session:
            listed = [case["number"] for case in lists.list_cases(transaction(session, actor), None, 100)["items"]]
            opened = [number for number in numbers if opens(session, actor, number)]
        return sorted(listed), sorted(opened)

    return see


def opens(session, actor, number):
    for read in (
        lambda: case_file.get_case(transaction(session, actor), number),
        lambda: case_file.get_case_file(transaction(session, actor), number),
        lambda: case_file.get_history(transaction(session, actor), number),
    ):
        try:
            read()
        except NotFound:
            return False
    return True


def test_an_agent_for_an_item_files_it_and_sees_the_cases_of_it_only(submit, agent, seen):
    card, permit = submit("elderly-card"), submit("residence-permit")
    acting = agent(item="elderly-card")
    filed = submit("elderly-card", acting)
    assert seen(acting, card, permit, filed) == (sorted([card, filed]), sorted([card, filed]))
    with pytest.raises(NotPermitted):
        submit("residence-permit", acting)


def test_an_agent_for_a_case_sees_that_one_and_files_nothing(submit, agent, seen):
    mine, other = submit("elderly-card"), submit("elderly-card")
    acting = agent(case=mine)
    assert seen(acting, mine, other) == ([mine], [mine])
    with pytest.raises(NotPermitted):
        submit("elderly-card", acting)


def test_a_mandate_for_somebody_elses_case_opens_nothing(submit, agent, seen, citizen):
    foreign = submit("elderly-card", replace(citizen, subject=str(uuid.uuid4())))
    assert seen(agent(case=foreign), foreign) == ([], [])


def test_a_guardian_sees_all(submit, agent, seen):
    numbers = sorted([submit("elderly-card"), submit("residence-permit")])
    assert seen(agent(), *numbers) == (numbers, numbers)


def test_an_agent_acts_on_no_other_case(submit, agent, cases_database):
    mine, other = submit("elderly-card"), submit("elderly-card")
    with cases_database.transaction() as session, pytest.raises(NotFound):
        case_actions.act_on_case(transaction(session, agent(case=mine), now=NOW), other, "withdraw")


def test_the_history_shows_that_an_agent_acted_and_stores_who(submit, agent, cases_database, citizen):
    number = submit("elderly-card", agent(item="elderly-card"))
    with cases_database.transaction() as session:
        case_actions.act_on_case(transaction(session, agent(case=number), now=NOW), number, "withdraw")
        history = case_file.get_history(transaction(session, citizen), number)["items"]
        stored = session.execute(
            text("SELECT actor_subject FROM case_history WHERE number = :n"), {"n": number}
        ).scalars()
    assert [entry["actor"] for entry in history] == ["agent", "agent"]
    assert set(stored) == {"the-agent"}


def test_an_agents_access_is_in_the_principals_access_log(submit, agent, seen, cases_database):
    number = submit("elderly-card")
    seen(agent(case=number), number)
    with cases_database.transaction() as session:
        found = text("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :number")
        bodies = list(session.execute(found, {"number": f"%{number}%"}).scalars())
    assert len(bodies) == 2
    assert all('"role":"agent"' in body and '"viewer":"the-agent"' in body for body in bodies)


def test_only_the_applicants_side_learns_who_acted(cases_database, submit, agent, citizen):
    number = submit("elderly-card", agent(item="elderly-card"))
    with cases_database.transaction() as session:
        for reader, expected in ((citizen, "the-agent"), (agent(item="elderly-card"), "the-agent"), (OFFICER, None)):
            entry = case_file.get_case_file(transaction(session, reader), number)["history"][0]
            assert (entry["actor"], entry.get("agent")) == ("agent", expected)
        entry = case_file.get_history(transaction(session, citizen), number)["items"][0]
        assert "agent" not in entry


@pytest.mark.attack("an officer decides the case of somebody for whom they act")
@pytest.mark.parametrize("known_from", ["token", "filing", "later act"])
def test_the_case_of_a_principal_counts_as_the_officers_own(cases_database, citizen, submit, known_from):
    def do(actor, command, *arguments, **more):
        with cases_database.transaction() as session:
            return command(transaction(session, actor, NOW), *arguments, **more)

    def offered(actor):
        numbers = [""]
        while (following := do(actor, next_case.get_next_work, numbers[-1])) not in (None, *numbers):
            numbers.append(following)
        return numbers

    represents = (citizen.subject,) if known_from == "token" else ()
    officer = replace(OFFICER, subject=str(uuid.uuid4()), roles=("clerk", "officer"), represents=represents)
    as_agent = replace(citizen, act=officer.subject)
    do(officer, assignable_officers.remember)
    number = submit("elderly-card", as_agent if known_from == "filing" else None)
    if known_from == "later act":
        do(OFFICER, act_as_staff, number, "request_correction", note="sign it")
        do(as_agent, case_actions.act_on_case, number, "correct")
    for action in ("accept", "accept_and_approve", "claim"):
        with pytest.raises(NotPermitted) as refused:
            do(officer, act_as_staff, number, action, versions="*")
        assert OWN_CASE in refused.value.args
    with pytest.raises(NotPermitted) as refused:
        do(officer, case_file.get_case_file, number, tells=True)
    assert refused.value.args == ("get_case_file", OWN_CASE)
    assert number in offered(OFFICER)
    assert number not in offered(officer)
    with pytest.raises(InvalidInput):
        do(OFFICER, case_actions.act_on_case, number, "assign", details={"to": officer.subject}, versions="*")
    if known_from == "token":
        # their last request was before the mandate began
        do(replace(officer, represents=()), assignable_officers.remember)
        do(OFFICER, case_actions.act_on_case, number, "assign", details={"to": officer.subject}, versions="*")
        assert do(officer, worklist.list_work, shown="mine", cursor=None, limit=None, name=None)["counts"]["mine"] == 0
    assert do(as_agent, case_file.get_case_file, number)["case"]["number"] == number
    assert do(OFFICER, act_as_staff, number, "accept")["status"] == "accepted"
