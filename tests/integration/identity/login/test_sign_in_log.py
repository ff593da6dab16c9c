"""Staff's sign-ins and failed attempts are in the audit log, where auditors find them."""

from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.util import request_context
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted, SignInRefused
from services.identity.authentication.upstreams.base import Person
from services.identity.core.audit_log import hash_chain, queries, search, sign_ins
from services.identity.login import by_otp, by_password
from services.identity.login.browser_session import Browser
from services.identity.login.rate_limits import limit_sign_in
from services.identity.people.staff import commands
from tests.support.identity.oauth_driver import PASSWORD, race
from tests.support.identity.offices import office  # noqa: F401
from tests.support.identity.sign_in_log import sign_ins_of
from tests.support.identity.two_factor import Owner

AUDITOR = Actor("an-auditor", "web", roles=("auditor",))
OPERATOR = Actor("os:root", "onehall", "command-line")


@pytest.fixture
def officer(driver):
    previous = request_context.client_ip.set(None)
    driver.account = driver.register(roles=("officer",), department="housing")
    yield driver.account
    request_context.client_ip.reset(previous)


def sign_in(driver, name, password=PASSWORD):
    call = driver.as_call()
    limit_sign_in(call, name, password, None, lambda found: by_password.sign_in(call, found, password, Browser("web")))


def fail(driver, name, typed="mistyped"):
    with pytest.raises(SignInRefused):
        sign_in(driver, name, typed)


def find(driver, cursor=None, by=AUDITOR, **filters):
    with driver.as_call(by).transaction() as tx:
        return search.list_page(tx, filters, cursor, 2)


@pytest.mark.parametrize(
    ("address", "stored"), [("192.0.2.7", " ip=192.0.2.7"), ("fe80::1%a attempts=9", " ip=fe80::1"), ("<b>", "")]
)
def test_a_password_is_recorded_with_its_ip_address_and_the_chain_verifies(driver, officer, address, stored):
    request_context.client_ip.set(address)
    fail(driver, officer.username)
    sign_in(driver, officer.username)
    expected = {f"sign-in-failed method=password{stored}": 1, f"sign-in method=password{stored}": 1}
    assert sign_ins_of(driver, officer) == expected
    cipher = driver.keys.cipher(hash_chain.PURPOSE)
    assert hash_chain.chain_new_entries(driver.database, cipher) >= 2
    assert hash_chain.verify(driver.database, cipher).problem is None


def test_citizens_and_unknown_names_leave_nothing(driver):
    def count_rows():
        with driver.database.transaction() as session:
            return session.execute(
                text("SELECT count(*), (SELECT count(*) FROM failed_sign_ins) FROM access_log")
            ).one()

    citizen, before = driver.register(), count_rows()
    fail(driver, "my secret password")
    fail(driver, citizen.username)
    sign_in(driver, citizen.username)
    assert count_rows() == before


def test_second_factors_codes_and_devices_are_told_apart(driver, officer):
    driver.sign_in(officer)
    device = driver.start_device()
    driver.answer_device(device["user_code"], "allow")
    assert driver.poll(device["device_code"]).status == 200
    owner = Owner(driver)
    pending = owner.begin()
    for kind in ("totp", "recovery", "any text"):
        with pytest.raises(SignInRefused):
            owner.answer(pending, kind, "wrong")
    owner.answer(pending, "recovery", owner.recovery_codes[0])
    owner.sign_in()
    with driver.as_call().transaction() as tx:
        by_otp.begin(tx, officer.username, "en", None)
    assert sign_ins_of(driver, officer) == {
        **{f"sign-in method={each}": 1 for each in ("password", "device", "password,recovery", "password,totp")},
        **{f"sign-in-failed method={each}": 1 for each in ("totp", "recovery", "other", "code")},
    }


@pytest.mark.usefixtures("officer")
def test_an_external_login_and_attempts_at_a_disabled_account_are_recorded(driver, office):  # noqa: F811
    account, their_id, _ = office.hire(2)
    with driver.as_call(OPERATOR).transaction() as tx:
        commands.disable(tx, account.username)
    assert office.come_back(Person(their_id, "王芳")) == {"refused": "locked"}
    fail(driver, account.username, PASSWORD)
    assert sign_ins_of(driver, account) == {
        "sign-in method=upstream": 1,
        "sign-in-failed method=upstream": 1,
        "sign-in-failed method=password": 1,
    }


def test_a_flood_is_counted_in_one_entry_and_hides_no_other_method(driver, officer):
    def summarise():
        with driver.database.transaction() as session:
            sign_ins.summarise_failures(session, driver.now)

    for _ in range(4):
        race(*[lambda: fail(driver, officer.username)] * 4)
        summarise()
    sign_ins.commit_failure(driver.as_call(), officer.subject, "totp", "web")
    assert sign_ins_of(driver, officer) == {"sign-in-failed method=password": 5, "sign-in-failed method=totp": 1}
    driver.after(hours=1)
    race(summarise, summarise)
    fail(driver, officer.username)
    assert sign_ins_of(driver, officer) == {
        "sign-in-failed method=password": 6,
        "sign-in-failed method=password attempts=11": 1,
        "sign-in-failed method=totp": 1,
    }


def test_a_failure_that_is_being_recorded_blocks_no_sign_in(driver, officer):
    with driver.as_call().transaction() as tx:
        sign_ins.record_failure(tx, officer.subject, sign_ins.PASSWORD, "web")
        sign_in(driver, officer.username)
        assert sign_ins_of(driver, officer) == {"sign-in method=password": 1}


def test_an_auditor_filters_and_pages(driver, officer):
    began = driver.now
    for attempt in (fail, fail, sign_in):
        attempt(driver, officer.username)
        driver.after(days=1)

    def kinds(**filters):
        return [entry["what"] for entry in find(driver, viewer=officer.username, **filters)["items"]]

    first = find(driver, viewer=officer.username)
    assert [entry["account"] for entry in first["items"]] == [officer.username] * 2
    assert kinds(department="housing") == ["sign-in", "sign-in-failed"]
    assert kinds(cursor=first["next"]) == ["sign-in-failed"]
    assert kinds(what="sign-in-failed") == ["sign-in-failed"] * 2
    assert kinds(department="parks") == []
    assert kinds(since=(began + timedelta(days=2)).isoformat()) == ["sign-in"]
    assert kinds(before=(began + timedelta(days=1)).isoformat()) == ["sign-in-failed"]


def test_people_see_that_an_auditor_searched_for_them_but_no_sign_ins(driver, officer):
    sign_in(driver, officer.username)
    find(driver, account=officer.username)
    with driver.as_call().transaction() as tx:
        own = queries.list_entries(tx, None, number=None, cursor=None, limit=None)
    assert [entry["what"] for entry in own["items"]] == ["access-log"]


def test_a_citizens_user_name_is_not_shown(driver):
    citizen = driver.register()
    find(driver, account=citizen.username)
    assert [entry["account"] for entry in find(driver, account=citizen.username)["items"]] == [citizen.subject]


@pytest.mark.parametrize("filters", [{"account": "nobody"}, {"viewer": "\0"}, {"what": "x"}, {"since": "monday"}])
def test_only_auditors_search_and_a_bad_filter_is_named(driver, filters):
    with pytest.raises(NotPermitted):
        find(driver, by=Actor("an-operator", "web", roles=("operator",)), **filters)
    with pytest.raises(InvalidInput) as raised:
        find(driver, **filters)
    assert [fault["pointer"] for fault in raised.value.faults] == [f"/{name}" for name in filters]
