"""A new platform gets its first operator by a link that works once, and tells them what is still to do."""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from threading import Barrier

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.catalogue import publishing, yaml_loader
from services.cases.diagnostics import initial_setup
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.domain import Particulars
from services.identity.diagnostics.checks import find_missing_operator
from services.identity.people.initial_setup import commands, queries, store
from tests.support.diagnostics import find_in
from tests.support.identity.commands import run  # noqa: F401 - a fixture
from tests.support.identity.oauth_driver import BASE, Driver

PASSWORD = "a quiet river at dawn"


@pytest.fixture
def driver(identity_database):
    """A platform without the demo, and without staff."""
    with identity_database.transaction() as session:
        session.execute(text("UPDATE accounts SET roles = '{}', department = NULL"))
    return Driver(identity_database)


def issue(driver):
    with driver.as_call().transaction() as tx:
        return commands.issue_link(tx)


def create(driver, code, username, name="王丽", password=PASSWORD):
    commands.create_operator(driver.as_call(), code, name, username, password, "zh-Hans")


def operators(driver):
    with driver.database.transaction() as session:
        return list(session.execute(text("SELECT username FROM accounts WHERE 'operator' = ANY (roles)")).scalars())


def test_the_printed_link_creates_one_operator_and_survives_a_mistake(driver, run):  # noqa: F811
    _, printed, _ = run("init", web_client_secret="web-secret")
    start, _, code = printed.strip().rpartition("/")
    assert start == f"{BASE}/first-operator"
    with pytest.raises(InvalidInput) as refused:
        create(driver, code, "wang.li", name=" ", password="12345678")
    assert {each["pointer"] for each in refused.value.faults} == {"/name", "/password"}
    create(driver, code, "wang.li")
    with pytest.raises(NotFound):
        create(driver, code, "second")
    assert operators(driver) == ["wang.li"]
    status, printed, stderr = run("init")
    assert (status, printed, "has an operator already" in stderr) == (0, "", True)
    with driver.database.transaction() as session:
        assert "web" in set(session.execute(text("SELECT id FROM clients")).scalars())


@pytest.mark.parametrize("why", ["wrong", "replaced", "expired", "operator added", "operator added and gone"])
def test_a_link_ends(driver, why):
    code = issue(driver)
    if why == "wrong":
        code = code[:-1]
    elif why == "replaced":
        issue(driver)
    elif why == "expired":
        driver.now += timedelta(hours=commands.LINK_HOURS)
    else:
        driver.register(roles=("operator",))
    if why == "operator added and gone":
        with driver.database.transaction() as session:
            store.remove_expired(session, driver.now)
            session.execute(text("UPDATE accounts SET roles = '{}'"))
    with pytest.raises(NotFound):
        create(driver, code, "late")


@pytest.mark.no_retry
def test_of_two_people_who_use_the_link_at_once_one_becomes_the_operator(driver, monkeypatch):
    code, both, lock = issue(driver), Barrier(2), store.lock_links
    # both have passed the first check, and have added their accounts
    monkeypatch.setattr(store, "lock_links", lambda session: (both.wait(), lock(session)))
    with ThreadPoolExecutor(2) as pool:
        attempts = [pool.submit(create, driver, code, username) for username in ("at.once1", "at.once2")]
    assert sorted(type(each.exception()).__name__ for each in attempts) == ["NoneType", "NotFound"]
    assert len(operators(driver)) == 1


def test_the_checklist_counts_staff_and_an_email_address_that_an_operator_has_confirmed(driver):
    operator = Actor(driver.register(roles=("operator",)).subject, "web", roles=("operator",))
    driver.register(roles=("officer",), department="housing")
    driver.register(roles=("clerk",), hall="east")
    with driver.database.transaction() as session:
        tx = driver.tx(session, operator)
        assert queries.get_readiness(tx) == {"people": 2, "officers": {"housing": 1}, "email_confirmed_at": None}
        address = Particulars(email="operator@city.example")
        identifiers.save(session, tx.keys.vault, operator.subject, address, confirmed_at=tx.now)
        assert datetime.fromisoformat(queries.get_readiness(tx)["email_confirmed_at"]) == tx.now
        with pytest.raises(NotPermitted):
            queries.get_readiness(replace(tx, actor=replace(operator, roles=("officer",))))


def test_doctor_says_what_a_new_platform_lacks_and_names_the_items_of_the_demo(driver, cases_database, monkeypatch):
    def find():
        return find_in(driver.database, find_missing_operator) + find_in(cases_database, initial_setup.find)

    assert find() == [], "the demo lacks nothing"
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    assert [each.code for each in find()] == ["no-operator", "no-items"]
    driver.register(roles=("operator",))
    with cases_database.transaction() as session:
        # as release 0.4 does at its start
        publishing.seed(session, yaml_loader.read_shipped(), datetime.now(UTC))
    (line,) = (each.to_line() for each in find())
    assert ("elderly-card" in line.says, line.next) == (True, "onehall catalogue withdraw --demo")
