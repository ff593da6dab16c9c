"""Web Push endpoints: who can add one, and when it is removed."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted, SessionEnded
from services.identity.authentication.push_endpoints import commands
from services.identity.authentication.push_endpoints.domain import MAX_ENDPOINTS
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions import push_subscriptions as session_endpoints
from services.identity.authentication.sessions.domain import SESSION_ABSOLUTE, Reason
from services.identity.people.persons import account_closure, contacts
from tests.support.fakes.push_service import new_browser
from tests.support.identity.oauth_driver import PASSWORD
from tests.support.servers.processes import wait_until

NOTIFY = Actor("notify", "notify", scopes=("contacts",))


@pytest.fixture
def driver(signed_in):
    return signed_in


def do(driver, command, *arguments, actor=None):
    with driver.database.transaction() as transaction:
        return command(driver.tx(transaction, actor), *arguments)


def add(driver, url="https://push.example/one", browser="Firefox, Windows"):
    return do(driver, session_endpoints.add_endpoint, driver.session, "push", new_browser(url).subscription, browser)


def push_endpoint_ids(driver, account=None):
    """Return the ids of the browsers that get notices for this person."""
    subject = (account or driver.account).subject
    push = do(driver, contacts.get_contacts, [subject], actor=NOTIFY)[subject]["push"]
    return [each["id"] for each in json.loads(push or "[]")]


def expire(driver):
    driver.now += SESSION_ABSOLUTE + timedelta(minutes=1)
    do(driver, sessions.end_expired)


def test_notify_gets_what_it_needs_to_reach_a_browser(driver):
    browser = new_browser("https://push.example/one")
    endpoint = do(
        driver, session_endpoints.add_endpoint, driver.session, "push", browser.subscription, "Firefox, Windows"
    )
    push_json = do(driver, contacts.get_contacts, [driver.account.subject], actor=NOTIFY)[driver.account.subject][
        "push"
    ]
    keys = browser.subscription["keys"]
    assert json.loads(push_json) == [{"id": endpoint, "endpoint": "https://push.example/one", "keys": keys}]
    [shown] = do(driver, commands.list_endpoints)
    assert (shown["id"], shown["channel"], shown["browser"]) == (endpoint, "push", "Firefox, Windows")
    assert "push.example" not in json.dumps(shown)


def test_endpoints_are_deduplicated_and_limited_per_account(driver):
    add(driver)
    again = add(driver)
    assert push_endpoint_ids(driver) == [again]
    for number in range(MAX_ENDPOINTS):
        driver.now += timedelta(seconds=1)
        add(driver, f"https://push.example/{number}")
    assert len(push_endpoint_ids(driver)) == MAX_ENDPOINTS
    assert again not in push_endpoint_ids(driver)


def test_two_tabs_may_add_a_browser_at_once(driver):
    add(driver)
    waiting = text("SELECT count(*) FROM pg_locks WHERE NOT granted")
    with ThreadPoolExecutor(1) as pool:
        with driver.database.transaction() as session:
            browser = new_browser("https://push.example/two").subscription
            session_endpoints.add_endpoint(driver.tx(session), driver.session, "push", browser, None)
            second = pool.submit(add, driver, "https://push.example/two")
            wait_until("the second tab waits for the first", lambda: session.execute(waiting).scalar_one())
        assert second.result() in push_endpoint_ids(driver)
    assert len(push_endpoint_ids(driver)) == 2


@pytest.mark.parametrize(
    ("change", "pointer"),
    [
        ({"endpoint": "http://push.example/one"}, "/endpoint"),
        ({"endpoint": "https://user@push.example/one"}, "/endpoint"),
        ({"endpoint": None}, "/endpoint"),
        ({"keys": None}, "/keys/p256dh"),
        ({"keys": {"p256dh": "BBBB", "auth": "x"}}, "/keys/p256dh"),
        ({"keys": {"p256dh": "\N{SNOWMAN}", "auth": "x"}}, "/keys/p256dh"),
        ({"keys": new_browser("").subscription["keys"] | {"auth": "c2hvcnQ"}}, "/keys/auth"),
    ],
)
def test_an_invalid_push_subscription_is_refused(driver, change, pointer):
    subscription = new_browser("https://push.example/one").subscription | change
    with pytest.raises(InvalidInput) as refused:
        do(driver, session_endpoints.add_endpoint, driver.session, "push", subscription, None)
    assert refused.value.faults[0]["pointer"] == pointer
    assert push_endpoint_ids(driver) == []


def test_only_the_person_adds_a_browser_and_only_where_they_are_signed_in(driver):
    subscription = new_browser("https://push.example/one").subscription
    clerk = Actor(driver.account.subject, "hall", act="a-clerk")
    with pytest.raises(NotPermitted):
        do(driver, session_endpoints.add_endpoint, driver.session, "push", subscription, None, actor=clerk)
    with pytest.raises(NotPermitted):
        do(driver, commands.list_endpoints, actor=clerk)
    with pytest.raises(SessionEnded):
        do(driver, session_endpoints.add_endpoint, "another", "push", subscription, None)
    with pytest.raises(InvalidInput):
        do(driver, session_endpoints.add_endpoint, driver.session, "pigeon", subscription, None)


def test_an_endpoint_outlives_the_session_and_ends_at_sign_out(driver):
    endpoint = add(driver)
    expire(driver)
    assert push_endpoint_ids(driver) == [endpoint]
    driver.session = None
    driver.sign_in(driver.account)
    assert do(driver, session_endpoints.keep_endpoint, driver.session, endpoint)
    do(driver, sessions.sign_out, driver.session)
    assert push_endpoint_ids(driver) == []


def test_a_browser_whose_session_has_expired_can_be_signed_out_for_good(driver):
    endpoint = add(driver)
    expire(driver)
    do(driver, commands.remove_endpoint, endpoint, actor=Actor("", ""))
    assert push_endpoint_ids(driver) == []


def test_an_endpoint_ends_when_another_person_uses_the_browser(driver):
    owner, endpoint = driver.account, add(driver)
    expire(driver)
    driver.session = None
    driver.account = driver.register()
    driver.sign_in(driver.account)
    assert not do(driver, session_endpoints.keep_endpoint, driver.session, endpoint)
    assert push_endpoint_ids(driver, owner) == push_endpoint_ids(driver) == []


def test_a_new_password_removes_the_endpoints_of_all_other_browsers(driver):
    add(driver)
    expire(driver)
    driver.session = None
    driver.sign_in(driver.account)
    here = add(driver, "https://push.example/here")
    how = {"except_for": driver.session, "reason": Reason.CREDENTIALS_CHANGED}
    with driver.database.transaction() as transaction:
        sessions.end_sessions(driver.tx(transaction), driver.account.subject, **how)
    assert push_endpoint_ids(driver) == [here]


def link_chat(driver):
    do(
        driver,
        session_endpoints.add_endpoint,
        driver.session,
        "wechat",
        {"endpoint": "o6_bmjrPTlm6_2sgVt7hMZOPfL2M"},
        "WeChat",
    )


def chat_of(driver):
    subject = driver.account.subject
    return do(driver, contacts.get_contacts, [subject], actor=NOTIFY)[subject]["wechat"]


@pytest.mark.parametrize("reason", [Reason.ENDED, Reason.CREDENTIALS_CHANGED, Reason.NOT_ME])
def test_a_chat_stays_linked_when_all_sessions_end(driver, reason):
    add(driver)
    link_chat(driver)
    with driver.database.transaction() as transaction:
        sessions.end_sessions(driver.tx(transaction), driver.account.subject, reason=reason)
    assert push_endpoint_ids(driver) == []
    assert chat_of(driver)


def test_many_browsers_do_not_push_a_chat_out_and_the_person_unlinks_it(driver):
    link_chat(driver)
    for number in range(MAX_ENDPOINTS):
        driver.now += timedelta(seconds=1)
        add(driver, f"https://push.example/{number}")
    assert chat_of(driver)
    [chat] = [each["id"] for each in do(driver, commands.list_endpoints) if each["channel"] == "wechat"]
    do(driver, commands.remove_endpoint, chat)
    assert chat_of(driver) == ""


def test_endpoints_are_deleted_with_the_account(driver):
    add(driver)
    link_chat(driver)
    account_closure.close_account(driver.as_call(), PASSWORD)
    assert do(driver, commands.list_endpoints) == []


def test_only_notify_removes_gone_endpoints(driver):
    gone, kept = add(driver), add(driver, "https://push.example/two")
    with pytest.raises(NotPermitted):
        do(driver, commands.remove_gone_endpoints, [gone])
    do(driver, commands.remove_gone_endpoints, [gone, "unknown", "\0"], actor=NOTIFY)
    assert push_endpoint_ids(driver) == [kept]
