"""What people see of their sessions and apps, and what ends when they end one of them."""

from __future__ import annotations

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted, SessionEnded
from services.identity.authentication.sessions import own_sessions
from services.identity.authentication.sessions.domain import SESSION_IDLE
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.oauth.web_sessions.commands import save_web_session, use_web_session
from tests.support.identity.oauth_driver import PASSWORD, Driver, claims_of

ONLINE = "openid cases"


@pytest.fixture
def driver(signed_in):
    return signed_in


def actor_of(driver, **more):
    return Actor(driver.account.subject, client="web", channel="web", **more)


def own_sessions_of(driver, actor=None):
    with driver.database.transaction() as transaction:
        return own_sessions.list_sessions(driver.tx(transaction, actor or actor_of(driver)), driver.session or "")


def do(driver, function, *arguments, actor=None):
    with driver.database.transaction() as transaction:
        function(driver.tx(transaction, actor or actor_of(driver)), driver.session or "", *arguments)


def elsewhere(driver, browser="Safari, iPhone"):
    """Sign the same person in with another browser, and return the driver of that browser."""
    other = Driver(driver.database, now=driver.now, account=driver.account)
    here = Browser("web", name=browser)
    other.session = by_password.sign_in(other.as_call(), driver.account.username, PASSWORD, here)["session"]
    return other


def apps(driver):
    return {app["client"]: app for app in own_sessions_of(driver)["apps"]}


def iso(moment):
    return moment.isoformat().replace("+00:00", "Z")


def is_signed_in(driver):
    return "code=" in str(driver.authorize("web", prompt="none"))


def works(driver, tokens):
    return driver.userinfo(tokens["access_token"]).status == 200


def page_session(driver):
    tokens = driver.tokens("web")
    with driver.database.transaction() as transaction:
        return save_web_session(driver.provider(transaction), "web", tokens)


def is_page_live(driver, secret):
    with driver.database.transaction() as transaction:
        return use_web_session(driver.provider(transaction), secret) is not None


# What the page lists


def test_every_browser_is_there_and_this_one_is_marked(driver):
    began = driver.now
    driver.after(minutes=5)
    other = elsewhere(driver)
    driver.after(seconds=1)
    here, there = own_sessions_of(driver)["sessions"]
    assert (here["is_this"], there["is_this"]) == (True, False)
    assert (here["browser"], there["browser"]) == (None, "Safari, iPhone")
    assert here["signed_in_at"] == iso(began)
    # the id is a name for the session, not its secret
    assert there["id"] == claims_of(other.tokens("web")["id_token"])["sid"]
    assert other.session not in str(own_sessions_of(driver))


def test_expired_sessions_are_not_listed(driver):
    elsewhere(driver)
    driver.after(seconds=SESSION_IDLE.total_seconds() / 2)
    assert is_signed_in(driver)
    driver.after(seconds=SESSION_IDLE.total_seconds() / 2 + 1)
    assert [session["is_this"] for session in own_sessions_of(driver)["sessions"]] == [True]


def test_an_app_is_listed_with_its_scopes_and_first_use(driver):
    began = driver.now
    driver.tokens("rp-test", scope="openid profile offline_access")
    driver.after(minutes=3)
    driver.tokens("rp-test", scope="openid offline_access")
    (app,) = own_sessions_of(driver)["apps"]
    assert (app["name"], app["is_lasting"]) == ("示例应用", True)
    assert app["since"] == iso(began)
    assert app["scopes"] == ["openid", "profile", "offline_access"]


def test_a_first_party_app_without_consent_is_listed_too(driver):
    driver.tokens("app")
    assert apps(driver)["app"]["is_lasting"]


def test_our_own_pages_are_no_app(driver):
    page_session(driver)
    assert own_sessions_of(driver)["apps"] == []


def test_a_kiosk_is_an_app_of_its_own(driver):
    device = driver.start_device()
    driver.answer_device(device["user_code"], "allow")
    driver.poll(device["device_code"])
    assert "kiosk" in apps(driver)


def test_an_app_without_offline_access_ends_with_the_session(driver):
    client = driver.add_client(first_party=True).id
    driver.tokens(client, scope=ONLINE)
    assert not apps(driver)[client]["is_lasting"]
    other = elsewhere(driver)
    do(other, own_sessions.end_other_sessions)
    assert client not in apps(other)


def test_other_peoples_sessions_and_apps_are_not_listed(driver):
    driver.tokens("rp-test")
    stranger = Driver(driver.database, now=driver.now)
    stranger.account = stranger.register()
    stranger.sign_in(stranger.account)
    shown = own_sessions_of(stranger)
    assert ([session["is_this"] for session in shown["sessions"]], shown["apps"]) == ([True], [])


# Who can see and end sessions


def everything(driver, actor):
    yield lambda: own_sessions_of(driver, actor)
    yield lambda: do(driver, own_sessions.end_session, "sid", actor=actor)
    yield lambda: do(driver, own_sessions.end_other_sessions, actor=actor)
    yield lambda: do(driver, own_sessions.end_app, "rp-test", actor=actor)


@pytest.mark.attack("somebody else ends a person's sessions, or revokes their apps")
def test_managing_sessions_requires_the_browser_session(driver):
    """People need the browser's session to see and end their sessions and apps. An app may have a token, or lose it,
    and the token is not enough."""
    driver.session = "stolen-token-only"
    for attempt in everything(driver, None):
        with pytest.raises(SessionEnded):
            attempt()


@pytest.mark.attack("somebody else ends a person's sessions, or revokes their apps")
def test_a_session_of_somebody_else_is_no_way_in(driver):
    stranger = driver.register()
    for attempt in everything(driver, Actor(stranger.subject, client="web", channel="web")):
        with pytest.raises(SessionEnded):
            attempt()


@pytest.mark.attack("somebody else ends a person's sessions, or revokes their apps")
def test_an_agent_cannot_manage_the_persons_sessions(driver):
    for attempt in everything(driver, actor_of(driver, act="somebody")):
        with pytest.raises(NotPermitted):
            attempt()


# What ends together


def test_a_browser_that_is_ended_is_signed_out_everywhere(driver):
    other = elsewhere(driver)
    secret, online = page_session(other), other.tokens("rp-test", scope=ONLINE)
    mine = driver.tokens("rp-test", scope=ONLINE)
    (there,) = (session for session in own_sessions_of(driver)["sessions"] if not session["is_this"])
    do(driver, own_sessions.end_session, there["id"])
    assert not is_signed_in(other)
    assert not is_page_live(other, secret)
    assert not works(other, online)
    assert driver.as_client("rp-test", "introspect", token=online["access_token"]).json == {"active": False}
    assert is_signed_in(driver)
    assert works(driver, mine)


def test_all_others_end_and_this_one_stays(driver):
    others = [elsewhere(driver) for _ in range(3)]
    do(driver, own_sessions.end_other_sessions)
    assert not any(is_signed_in(other) for other in others)
    assert is_signed_in(driver)
    assert len(own_sessions_of(driver)["sessions"]) == 1


def test_an_app_that_is_ended_is_gone_and_asks_again(driver):
    lasting = driver.tokens("rp-test")
    do(driver, own_sessions.end_app, "rp-test")
    assert "rp-test" not in apps(driver)
    assert driver.refresh("rp-test", lasting["refresh_token"]).json["error"] == "invalid_grant"
    assert driver.as_client("rp-test", "introspect", token=lasting["access_token"]).json == {"active": False}
    assert driver.authorize("rp-test")["page"] == "consent"
    assert is_signed_in(driver)


def test_ending_an_app_cancels_its_approved_device_authorization(driver):
    device = driver.start_device()
    driver.answer_device(device["user_code"], "allow")
    do(driver, own_sessions.end_app, "rp-test")
    do(driver, own_sessions.end_app, "kiosk")
    assert driver.poll(device["device_code"]).status == 400


@pytest.mark.parametrize("function", [own_sessions.end_session, own_sessions.end_app])
def test_an_unknown_session_or_app_ends_nothing(driver, function):
    other = elsewhere(driver)
    do(driver, function, "nothing")
    assert is_signed_in(driver)
    assert is_signed_in(other)
