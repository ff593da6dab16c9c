"""What a stored case requires, by the rule of its office."""

from datetime import timedelta

import pytest

from services.cases.core import store
from services.cases.core.signing.people import list_able
from services.cases.core.signing.requirement import find_requirement
from services.cases.core.signing.rule import Level, Requirement
from tests.support.cases.driver import NOW, OFFICER, SUPERVISOR, Driver
from tests.support.cases.places import read_places
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401

HOUR = timedelta(hours=1)


@pytest.fixture
def driver(cases_database):
    return Driver(cases_database)


def read_requirement(driver, number):
    with driver.transaction(OFFICER) as tx:
        return find_requirement(tx, store.lock_case(tx.session, number))


def test_another_departments_rule_costs_no_statement(driver):
    set_rule(driver.database, signers=["head"], department="market-regulation")
    number = driver.file()
    with driver.transaction(OFFICER) as tx:
        case = store.lock_case(tx.session, number)

    assert find_requirement(None, case) == Requirement()


def test_a_raised_level_holds_at_once_and_a_lowered_one_for_later_cases(driver):
    earlier = driver.file()
    set_rule(driver.database, signers=["head"], at=NOW + HOUR)
    assert read_requirement(driver, earlier) == Requirement(Level.SIGNED, (), ("head",))

    set_rule(driver.database, Level.ALONE, at=NOW + 2 * HOUR)
    later = Driver(driver.database).file(at=NOW + 3 * HOUR)

    assert read_requirement(driver, earlier) == Requirement(Level.SIGNED, (), ("head",))
    assert read_requirement(driver, later) == Requirement()


def test_a_transfer_keeps_the_level_and_takes_the_other_offices_people(driver):
    set_rule(driver.database, Level.REVIEWED, signers=["head"], reviewers=["deputy"])
    number = driver.file()

    driver.given(places=read_places()).act(number, "transfer", details={"to": "market-regulation"}, versions="*")
    assert read_requirement(driver, number) == Requirement(Level.REVIEWED)

    set_rule(driver.database, Level.ALONE, signers=["chief"], reviewers=["aide"], department="market-regulation")
    assert read_requirement(driver, number) == Requirement(Level.REVIEWED, ("aide",), ("chief",))


def test_the_applicant_and_people_who_have_left_cannot_act(driver):
    number = driver.file()
    left = Driver(driver.database).citizen.subject
    driver.sql("INSERT INTO staff_posts (account, roles, changed_at) VALUES (:left, '{}', now())", left=left)
    with driver.transaction(OFFICER) as tx:
        case = store.lock_case(tx.session, number)

        assert list_able(tx, case, [left, case.applicant, SUPERVISOR.subject]) == [SUPERVISOR.subject]
