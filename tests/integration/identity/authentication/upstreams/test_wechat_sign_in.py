"""The sign-in inside WeChat. Anybody may hold the unlocked phone, so its session can do less than any other."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.errors import InvalidInput, SignInRefused, SignInTooOld
from services.identity.authentication.auth_factors import enrolment
from services.identity.authentication.auth_factors.sign_in_methods import get_reauthentication_methods
from services.identity.authentication.push_endpoints.commands import addresses_of
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.sessions.push_subscriptions import add_endpoint
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.delegation.companies import members
from services.identity.delegation.companies import postal_address as company_address
from services.identity.delegation.companies import queries as company_queries
from services.identity.delegation.mandate_requests import commands as mandate_requests
from services.identity.delegation.mandate_requests import queries as request_queries
from services.identity.delegation.mandates import commands as mandates
from services.identity.delegation.mandates import queries as mandate_queries
from services.identity.delegation.postal_addresses import commands as postal_addresses
from services.identity.demo_external_logins import WECHAT_APP_ID
from services.identity.diagnostics.external_logins import find_other_wechat_account
from services.identity.login import upstream_accounts
from services.identity.oauth.delegation import MANDATE_TOKEN
from services.identity.people.account_recovery import dispute_change
from services.identity.people.persons import assurance_levels, contact_change
from services.identity.people.persons.personal_data_export import get_personal_data
from services.identity.people.persons.prefill_facts import get_known_facts
from services.identity.people.persons.security_overview import get_security
from tests.support.identity.citizens import Citizen
from tests.support.identity.external_login import remove
from tests.support.identity.oauth_driver import claims_of, returned
from tests.support.identity.otp import Phone
from tests.support.identity.wechat import LOGIN, new_phone_owner, wechat

__all__ = ("wechat",)

pytestmark = pytest.mark.no_retry

LEVEL_3 = json.dumps({"id_token": {"acr": {"essential": True, "values": ["3"]}}})


def call(d, function, *args, actor=None, **kwargs):
    with d.database.transaction() as session:
        return function(d.tx(session, actor), *args, **kwargs)


def change_account(d, assignment):
    with d.database.transaction() as session:
        statement = text(f"UPDATE accounts SET {assignment} WHERE subject = :subject")  # noqa: S608
        session.execute(statement, {"subject": d.account.subject})


def arrive(wechat, **account):
    """Come from WeChat for the first time, and sign in to a new account with its password."""
    d, person = wechat.driver, new_phone_owner()
    arrival = wechat.come_back(person)["arrival"]
    d.account = d.register(**account)
    d.sign_in(d.account)
    return person, arrival


@pytest.fixture
def person(wechat):
    """Somebody of level 3 who has connected WeChat, and is now signed in with it."""
    person, arrival = arrive(wechat)
    wechat.connect(arrival)
    change_account(wechat.driver, "assurance = 3")
    wechat.driver.session = None
    wechat.sign_in(person)
    return person


def offered(page):
    assert page["page"] == "login"
    return [button["name"] for button in page.get("upstreams", ())]


def test_wechat_alone_makes_no_account(wechat):
    arrival = wechat.come_back(new_phone_owner())["arrival"]
    assert wechat.why(arrival) == "nameless"
    assert "session" not in wechat.go_on(arrival)


def test_a_connected_chat_is_no_login(wechat):
    person, _ = arrive(wechat)
    call(wechat.driver, add_endpoint, wechat.driver.session, "wechat", {"endpoint": person.subject}, "WeChat")
    assert "session" not in wechat.come_back(person)


def test_a_disputed_link_signs_nobody_in(wechat):
    d = wechat.driver
    person, arrival = arrive(wechat)
    wechat.connect(arrival)
    call(d, dispute_change.refuse_own, d.session, call(d, notify_change, d.account.subject, "upstream-added"))
    assert "session" not in wechat.come_back(person)


@pytest.mark.parametrize("client", ["web", "app", "rp-test"])
@pytest.mark.attack("somebody holds an unlocked phone, and signs in with its WeChat")
def test_all_tokens_have_level_2_at_most_also_when_refreshed(driver, person, client):
    tokens = driver.tokens(client)
    refreshed = driver.refresh(client, tokens["refresh_token"]).json
    for token in (tokens["access_token"], tokens["id_token"], refreshed["access_token"]):
        assert (claims_of(token)["acr"], claims_of(token)["amr"]) == ("2", ["fed", "silent"])


def test_it_does_not_raise_a_lower_level(driver, person):
    change_account(driver, "assurance = 1")
    assert claims_of(driver.tokens()["access_token"])["acr"] == "1"


def test_a_later_password_does_not_raise_the_earlier_tokens(driver, person):
    earlier = driver.tokens("rp-test")
    driver.sign_in(driver.account)
    assert claims_of(driver.tokens()["access_token"])["acr"] == "3"
    assert claims_of(driver.refresh("rp-test", earlier["refresh_token"]).json["access_token"])["acr"] == "2"


def test_a_kiosk_needs_no_password_and_gets_level_2(driver, person):
    device = driver.start_device()
    assert driver.answer_device(device["user_code"], "allow")["decision"] == "approved"
    claims = claims_of(driver.poll(device["device_code"]).json["access_token"])
    assert (claims["acr"], claims["amr"]) == ("2", ["fed", "silent"])


def test_a_token_for_a_mandate_keeps_the_limits(driver, person):
    principal = replace(driver.actor, subject=driver.register(assurance=3).subject)
    until = f"{driver.now + timedelta(days=30):%Y-%m-%d}"
    mandate = call(driver, mandates.grant, driver.account.username, "elderly-card", None, until, actor=principal)
    call(driver, mandates.accept, mandate["id"])
    own = driver.tokens()["access_token"]
    reply = driver.exchange_token(own, mandate["id"], client="web", subject_token_type=MANDATE_TOKEN)
    claims = claims_of(reply.json["access_token"])
    assert int(claims["acr"]) <= 2
    assert claims["amr"] == ["silent"]


def test_level_3_asks_for_the_usual_sign_in_and_not_for_a_counter(driver, person):
    page = driver.authorize("web", claims=LEVEL_3)
    assert (offered(page), page["was_silent"]) == ([], True)
    assert driver.refused("web", claims=LEVEL_3, prompt="none")["error"] == "login_required"
    assert "code" in returned(driver.authorize("web", acr_values="3", prompt="none"))
    change_account(driver, "assurance = 2")
    assert driver.authorize("web", claims=LEVEL_3)["page"] == "step_up"


def test_the_code_of_a_kiosk_offers_the_button(driver, wechat):
    assert driver.answer_device(None)["upstreams"] == driver.authorize("web")["upstreams"]


def test_the_button_is_offered_only_where_it_can_succeed(driver, wechat):
    assert driver.authorize("web")["upstreams"] == [{"name": "wechat", "label": LOGIN.label, "only_in_wechat": True}]
    for demand in ({"prompt": "login"}, {"max_age": "600"}, {"claims": LEVEL_3}):
        assert offered(driver.authorize("web", **demand)) == []
    assert offered(driver.authorize("hall")) == []


def test_it_is_never_fresh_even_without_a_password(driver, wechat, person):
    with driver.database.transaction() as session:
        identity_store.set_password(session, driver.account.subject, password_hashing.DUMMY_HASH)
    assert wechat.come_back(person, needs_fresh=True) == {"refused": "not-fresh"}
    assert offered(driver.authorize("web", max_age="600")) == []
    methods = call(driver, get_reauthentication_methods, driver.account)
    assert (methods["upstreams"], methods["add_phone_with"]) == ([], None)


def connect_to(wechat, phone):
    arrival = wechat.come_back(new_phone_owner())["arrival"]
    wechat.driver.account = phone.citizen.account
    wechat.driver.sign_in(phone.citizen.account)
    wechat.connect(arrival)


def test_a_code_and_the_id_number_that_it_shows_replace_no_password(driver, wechat):
    phone = Phone(Citizen(driver))
    earlier = phone.begin()
    code = phone.read(earlier)["code"]
    connect_to(wechat, phone)
    with pytest.raises(SignInRefused):
        phone.prove(earlier, code)
    driver.after(minutes=1)
    assert phone.read(phone.begin()) == {}
    remove(driver, "upstream", "wechat")
    phone.sign_in()


def test_a_code_still_begins_a_sign_in_that_needs_a_second_factor(driver, wechat):
    phone = Phone(Citizen(driver))
    connect_to(wechat, phone)
    phone.add_factors("mail")
    pending = phone.answer(phone.proved(), "known", phone.number[-6:])["pending"]
    assert phone.kinds(pending) == ["mail"]


def test_it_changes_no_sign_in_method(driver, wechat, person):
    with pytest.raises(SignInTooOld):
        call(driver, enrolment.begin_totp, driver.session)
    with pytest.raises(SignInTooOld):
        remove(driver, "upstream", "wechat")
    with pytest.raises(SignInTooOld):
        wechat.connect(wechat.come_back(new_phone_owner())["arrival"])


def test_a_first_address_needs_the_usual_sign_in(driver, person, monkeypatch):
    monkeypatch.setattr(contact_change, "may_add_first_address", lambda *_: True)
    with pytest.raises(SignInTooOld):
        call(driver, contact_change.begin, driver.session, "phone", "13912345678")


def test_it_connects_its_own_chat_and_no_other(driver, person):
    assert call(driver, add_endpoint, driver.session, "wechat", {"endpoint": person.subject}, "WeChat")
    with pytest.raises(SignInTooOld):
        call(driver, add_endpoint, driver.session, "wechat", {"endpoint": new_phone_owner().subject}, "WeChat")


@pytest.mark.parametrize(
    ("command", "arguments"),
    [
        (mandates.grant, ("somebody", "elderly-card", None, "2099-01-01")),
        (mandates.accept, ("id",)),
        (mandates.end, ("id",)),
        (mandate_queries.list_mandates, ()),
        (request_queries.list_made, ()),
        (request_queries.list_asked, ()),
        (mandate_requests.end, ("id",)),
        (company_queries.get_company, ("id",)),
        (company_address.get_address, ("id",)),
        (postal_addresses.get_address, ()),
        (mandate_requests.agree, ("id",)),
        (members.invite, ("id", "somebody", "handler")),
        (members.accept, ("id",)),
        (members.end, ("id",)),
        (postal_addresses.set_address, ({},)),
        (get_personal_data, ()),
        (assurance_levels.begin_check, ("11010519491231002X", "李四")),
    ],
)
def test_mandates_letters_the_name_and_the_data_export_need_the_usual_sign_in(driver, command, arguments):
    driver.account = driver.register()
    with pytest.raises(SignInTooOld):
        call(driver, command, *arguments, actor=replace(driver.actor, is_silent=True, acr=2))


def test_the_postal_address_is_not_filled_into_its_forms(driver):
    driver.account = driver.register()
    address = {"addressee": "陈晓明", "region": "广安市", "street": "幸福路8号", "postal_code": "638000"}
    call(driver, postal_addresses.set_address, address, actor=driver.actor)
    assert call(driver, get_known_facts, actor=driver.actor)["postal_address"]
    assert call(driver, get_known_facts, actor=replace(driver.actor, is_silent=True))["postal_address"] is None


@pytest.mark.parametrize("role", ["clerk", "officer", "operator", "auditor"])
def test_staff_cannot_connect_it(wechat, role):
    person, arrival = arrive(wechat, roles=(role,), department="civil-affairs" if role == "officer" else None)
    with pytest.raises(InvalidInput):
        wechat.connect(arrival)
    assert wechat.account_of(person) is None


def test_a_role_that_comes_later_reaches_no_token_and_ends_this_sign_in(driver, wechat, person):
    earlier = driver.tokens()
    change_account(driver, "roles = '{clerk}'")
    assert claims_of(driver.refresh("web", earlier["refresh_token"]).json["access_token"])["roles"] == []
    assert claims_of(driver.tokens()["access_token"])["roles"] == []
    assert offered(driver.authorize("hall")) == []
    assert wechat.come_back(person) == {"refused": "needs-password"}


# Notifications


def chat_of(d):
    return call(d, addresses_of, [d.account.subject])[1].get(d.account.subject)


@pytest.mark.parametrize("is_ticked", [True, False])
def test_only_the_tick_sends_notifications_to_the_same_openid(driver, wechat, is_ticked):
    person, arrival = arrive(wechat)
    assert wechat.page(arrival)["wechat_app_id"] == WECHAT_APP_ID
    call(driver, upstream_accounts.connect, driver.session, arrival, is_ticked)
    assert chat_of(driver) == (person.subject if is_ticked else None)
    assert call(driver, get_security, driver.session)["upstreams"][0]["has_chat"] == is_ticked


@pytest.mark.parametrize("stops", [True, False])
def test_removing_the_login_stops_only_its_own_chat_and_only_if_asked(driver, wechat, stops):
    person, arrival = arrive(wechat)
    relative = new_phone_owner().subject
    call(driver, add_endpoint, driver.session, "wechat", {"endpoint": relative}, "WeChat")
    driver.after(seconds=1)
    call(driver, upstream_accounts.connect, driver.session, arrival, True)
    call(driver, enrolment.remove_factor, driver.session, "upstream", "wechat", stops)
    assert wechat.account_of(person) is None
    assert chat_of(driver) == (relative if stops else person.subject)


@pytest.mark.parametrize(("app_id", "codes"), [(WECHAT_APP_ID, []), ("", []), ("wx2", ["wechat-accounts-differ"])])
def test_doctor_reports_a_login_of_another_account(driver, wechat, app_id, codes):
    with driver.database.transaction() as session:
        lines = [finding.to_line("en") for finding in find_other_wechat_account(app_id, session)]
    assert [line.code for line in lines] == codes
