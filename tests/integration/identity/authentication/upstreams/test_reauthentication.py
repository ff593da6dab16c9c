"""Reauthentication when the external login never reports the time of the sign-in, as with 浙里办."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pyotp
import pytest

from onehall.contracts.errors import InvalidInput, SessionEnded, SignInRefused, SignInTooOld
from services.identity.authentication.auth_factors import enrolment
from services.identity.authentication.auth_factors import store as factors
from services.identity.authentication.auth_factors.reauthentication import require_fresh_owner
from services.identity.authentication.otp.queries import get_codes
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.upstreams import commands
from services.identity.login import by_otp, by_upstream, required_two_factor, two_factor
from services.identity.login.browser_session import Browser
from services.identity.people.account_recovery import dispute_change
from services.identity.people.persons import password_change, security_overview
from services.identity.people.staff import commands as staff
from tests.support.identity.citizens import new_phone
from tests.support.identity.external_login import upstream
from tests.support.identity.oauth_driver import BASE, claims_of, returned
from tests.support.identity.otp import NOTIFY
from tests.support.identity.two_factor import sent_code

__all__ = ("upstream",)

NEW_PASSWORD = "blauer Regenschirm am Montag"
MONTH = 30 * 24 * 3600


@pytest.fixture
def person(upstream):
    """Somebody who is signed in to an account with a phone number and no password."""
    person = upstream.person(signed_in_at=None, phone=new_phone())
    upstream.sign_in(person)
    return person


def call(d, function, *args, actor=None, environment="local", **kwargs):
    with d.database.transaction() as session:
        return function(d.tx(session, actor, environment=environment), *args, **kwargs)


def come_back(upstream, person, url=None, *, needs_fresh=False, **limit):
    """Come back from the upstream for the authorization request `url`."""
    d = upstream.driver
    here = Browser("web", url and url.removeprefix(BASE), d.session)
    how = {"is_expected": True, "needs_fresh": needs_fresh} | limit
    opened = call(d, by_upstream.sign_in, upstream.answer(person), here, "/", **how)
    d.session = opened.get("session", d.session)
    return opened


def submit_factor(d, pending, kind, given, **configuration):
    opened = two_factor.verify(d.as_call(**configuration), pending, kind, given, previous=d.session)
    d.session = opened.get("session", d.session)
    return opened


def enter_code(d, pending, **configuration):
    d.after(minutes=1)
    call(d, two_factor.send_code, pending, "sms")
    return submit_factor(d, pending, "sms", sent_code(d), **configuration)


def confirm(upstream, person):
    return enter_code(upstream.driver, come_back(upstream, person, needs_fresh=True)["pending"])


def is_fresh(d):
    shown = call(d, security_overview.get_security, d.session)["is_fresh"]
    try:
        call(d, require_fresh_owner, d.session)
    except SignInTooOld:
        assert not shown
        return False
    assert shown
    return True


def add_app(d):
    offer = call(d, enrolment.begin_totp, d.session)
    app = pyotp.TOTP(offer["secret"])
    call(d, enrolment.finish_totp, d.session, offer["sealed"], app.at(d.now))
    return app


def make_officer(d):
    call(d, staff.grant, d.account.username, ["officer"], department="civil-affairs", actor=NOTIFY)


# A fresh proof


def test_login_plus_sms_code_is_fresh_for_15_minutes(upstream, person):
    d = upstream.driver
    assert not is_fresh(d)
    confirm(upstream, person)
    assert is_fresh(d)
    assert claims_of(d.tokens()["id_token"])["amr"] == ["fed", "otp", "sms"], "the phone is no chosen second factor"
    d.after(minutes=16)
    assert not is_fresh(d)


@pytest.mark.attack("somebody uses a browser that is still signed in at an external login to take over an account")
def test_nothing_replaces_the_code_to_the_phone(upstream, person):
    d = upstream.driver
    confirm(upstream, person)
    app = add_app(d)
    with d.database.transaction() as session:
        factors.save_code_factor(session, d.account.subject, "mail", d.now)
    d.after(minutes=20)
    pending = come_back(upstream, person, needs_fresh=True)["pending"]
    assert call(d, two_factor.get_pending, pending)["kinds"] == ["sms"]
    with pytest.raises(InvalidInput):
        call(d, two_factor.send_code, pending, "mail")
    with pytest.raises(SignInRefused):
        call(d, two_factor.complete, call(d, two_factor.require_pending, pending), Browser("web"), "passkey")
    call(d, two_factor.send_code, pending, "sms")
    right = sent_code(d)
    wrong = [("sms", f"{(int(right) + 1) % 10**6:06}"), ("totp", app.at(d.now)), ("known", person.document[1][-6:])]
    for kind, given in (*wrong, ("mail", right), ("recovery", right)):
        with pytest.raises(SignInRefused):
            submit_factor(d, pending, kind, given)
    with pytest.raises(SessionEnded):
        submit_factor(d, pending, "sms", right)
    assert not is_fresh(d)


@pytest.mark.attack("somebody uses a browser that is still signed in at an external login to take over an account")
def test_the_code_replaces_no_other_second_factor(upstream, person):
    d = upstream.driver
    confirm(upstream, person)
    with d.database.transaction() as session:
        factors.save_code_factor(session, d.account.subject, "sms", d.now)
    assert "session" in confirm(upstream, person), "one code is enough if the phone is the only factor"
    app = add_app(d)
    d.after(minutes=20)
    pending = confirm(upstream, person)["pending"]
    assert call(d, two_factor.get_pending, pending)["kinds"] == ["totp", "recovery"]
    assert not is_fresh(d)
    submit_factor(d, pending, "totp", app.at(d.now))
    assert is_fresh(d)


@pytest.mark.attack("somebody uses a browser that is still signed in at an external login to take over an account")
def test_staff_set_up_their_second_factor_after_the_code_and_not_instead(upstream, person):
    d = upstream.driver
    make_officer(d)
    pending = come_back(upstream, person, needs_fresh=True, environment="production")["pending"]
    with pytest.raises(SessionEnded):
        call(d, required_two_factor.begin_required_totp, pending)
    assert "session" not in enter_code(d, pending, environment="production")
    assert call(d, required_two_factor.begin_required_totp, pending)["secret"]


@pytest.mark.attack("somebody uses a browser that is still signed in at an external login to take over an account")
def test_the_code_replaces_no_password(upstream, person):
    d = upstream.driver
    confirm(upstream, person)
    password_change.change_password(d.as_call(), d.session, "", NEW_PASSWORD)
    assert come_back(upstream, person, needs_fresh=True) == {"refused": "not-fresh"}
    owner = d.authorize("web", prompt="login")["owner"]
    assert (owner["has_password"], owner["upstreams"]) == (True, []), "so its button is not offered"
    come_back(upstream, replace(person, signed_in_at=d.now))
    assert d.authorize("web", prompt="login")["owner"]["upstreams"] == [upstream.name]


def test_passwordless_users_are_offered_a_working_reauthentication_method(upstream, person):
    d, name = upstream.driver, upstream.name

    def offered_methods():
        owner = d.authorize("web", prompt="login")["owner"]
        return owner["upstreams"], owner["add_phone_with"], owner["help"]

    assert offered_methods() == ([name], None, ["recovery", "counter"])
    upstream.sign_in(upstream.person(signed_in_at=None, email=f"{new_phone()}@example.org"))
    assert offered_methods() == ([], None, ["recovery", "counter"])
    assert not call(d, security_overview.get_security, d.session)["may_change_address"]
    upstream.sign_in(upstream.person(signed_in_at=None, document=None))
    assert offered_methods() == ([], name, [])
    assert call(d, security_overview.get_security, d.session)["may_change_address"]
    make_officer(d)
    call(d, commands.set_open, name, is_open=False)
    assert offered_methods() == ([], None, ["operator"])


def test_staff_without_a_second_factor_here_can_remove_a_link(upstream, person):
    d = upstream.driver
    confirm(upstream, person)
    password_change.change_password(d.as_call(), d.session, "", NEW_PASSWORD)
    make_officer(d)
    call(d, enrolment.remove_factor, d.session, "upstream", upstream.name, environment="production")
    assert upstream.account_of(person) is None


# What clients demand


def test_max_age_of_a_month_needs_no_sms_code(upstream, person):
    d = upstream.driver
    d.session, url = None, d.url("web", max_age=str(MONTH))
    page = d.open(url)
    assert (page["needs_fresh"], page["max_age"]) == (False, MONTH)
    come_back(upstream, person, url, max_age=MONTH)
    assert returned(d.open(url))["code"]


@pytest.mark.parametrize(
    ("demand", "how"), [({"max_age": "86400"}, {"max_age": 86400}), ({"prompt": "login"}, {"needs_fresh": True})]
)
def test_client_that_requires_a_recent_sign_in_gets_tokens_after_the_sms_code(upstream, demand, how):
    d, person = upstream.driver, upstream.person(signed_in_at=None, phone=new_phone())
    url = d.url("web", **demand)
    pending = upstream.go_on(come_back(upstream, person, url, **how)["arrival"])["pending"]
    d.account = replace(d.register(), subject=upstream.account_of(person))
    enter_code(d, pending)
    tokens = d.exchange("web", returned(d.open(url))["code"]).json
    assert claims_of(tokens["id_token"])["auth_time"] == int(d.now.timestamp())


def test_upstream_auth_time_is_checked_against_max_age(upstream, person):
    d = upstream.driver
    earlier = replace(person, signed_in_at=d.now - timedelta(hours=2))
    assert come_back(upstream, earlier, max_age=3600) == {"refused": "too-old"}
    assert "session" in come_back(upstream, earlier, max_age=3 * 3600)


@pytest.mark.attack("the browser drops a client's `max_age` on its way to an external login")
@pytest.mark.parametrize("demand", [{"max_age": "3600"}, {"prompt": "login"}])
def test_browser_cannot_weaken_max_age_or_prompt_login(upstream, person, demand):
    url = upstream.driver.url("web", **demand)
    assert "session" in come_back(upstream, person, url, max_age=MONTH)
    assert upstream.driver.open(url)["page"] == "login"


def test_id_token_hint_needs_no_fresh_sign_in(upstream, person):
    d = upstream.driver
    url = d.url("web", id_token_hint=d.tokens()["id_token"])
    upstream.sign_in(upstream.person())
    assert d.open(url)["needs_fresh"], "somebody else is signed in, probably at the login, too"
    d.session = None
    assert not d.open(url)["needs_fresh"]
    come_back(upstream, person, url)
    assert returned(d.open(url))["code"]


# A text message in place of the login


def ask_for_code(d, person):
    """Return the challenge of a sign-in by text message, and the code if one was sent."""
    d.after(minutes=1)
    challenge = call(d, by_otp.begin, person.phone, "en", None)
    return challenge, call(d, get_codes, [challenge], actor=NOTIFY).get(challenge, {}).get("code")


@pytest.mark.attack("somebody who finds a phone takes over its owner's account")
def test_a_text_message_signs_them_in_during_an_outage_and_changes_nothing(upstream, person):
    d = upstream.driver
    call(d, commands.set_open, upstream.name, is_open=False)
    pending = by_otp.prove(d.as_call(), *ask_for_code(d, person), Browser("web"))["pending"]
    assert submit_factor(d, pending, "known", person.document[1][-6:])["subject"] == d.account.subject
    assert not call(d, security_overview.get_security, d.session)["may_change_address"]
    with pytest.raises(SignInTooOld):
        password_change.change_password(d.as_call(), d.session, "", NEW_PASSWORD)


@pytest.mark.attack("somebody who finds a phone takes over its owner's account")
def test_staff_get_no_code(upstream, person):
    make_officer(upstream.driver)
    assert ask_for_code(upstream.driver, person)[1] is None


@pytest.mark.attack("somebody who finds a phone takes over its owner's account")
def test_this_was_not_me_ends_all_codes(upstream, person):
    d = upstream.driver
    confirm(upstream, person)
    under_way, earlier = come_back(upstream, person, needs_fresh=True)["pending"], ask_for_code(d, person)
    call(d, dispute_change.refuse_own, d.session, call(d, notify_change, d.account.subject, "new-device"))
    with pytest.raises(SignInRefused):
        by_otp.prove(d.as_call(), *earlier, Browser("web"))
    with pytest.raises(SessionEnded):
        enter_code(d, under_way)
    assert ask_for_code(d, person)[1] is None
