"""A citizen's visit at the counter, and a session at a kiosk. Both end by themselves."""

from __future__ import annotations

import pytest
from sqlalchemy import insert

from chassis.domain.access_keys import find_family_id
from onehall.contracts.actors import Actor
from onehall.contracts.errors import SessionEnded
from services.identity.authentication.counter_presence.commands import make_proof
from services.identity.authentication.counter_presence.domain import CODE
from services.identity.authentication.counter_presence.store import has_given_code, is_served
from services.identity.core.identifiers.tables import assurance_changes
from services.identity.oauth import access_token_validation
from services.identity.oauth import store as oauth_store
from services.identity.oauth.web_sessions import counter_visits
from services.identity.oauth.web_sessions.commands import save_web_session, use_web_session
from tests.support.identity.oauth_driver import claims_of
from tests.support.identity.token_exchange import citizen, clerk, presence  # noqa: F401 (fixtures)


@pytest.fixture
def act(driver):
    def act(function, *arguments):
        with driver.database.transaction() as transaction:
            return function(driver.provider(transaction), *arguments)

    return act


@pytest.fixture
def visit(driver, presence, act):  # noqa: F811
    return act(counter_visits.open_visit, driver.token, presence)


def test_a_visit_has_short_tokens_for_the_citizen_and_a_masked_name(driver, citizen, clerk, visit, act):  # noqa: F811
    shown = act(counter_visits.get_visit, visit)
    claims = claims_of(shown["access_token"])
    assert (claims["sub"], claims["act"]) == (citizen.subject, {"sub": clerk.subject})
    assert claims["exp"] - claims["iat"] <= 300
    assert shown["name"] != citizen.name
    assert shown["clerk"] == {"name": clerk.name, "roles": ["clerk"]}
    assert driver.as_client("hall", "introspect", token=shown["access_token"]).json["active"]


def test_visit_tokens_name_the_identity_checks(driver, citizen, clerk, act):  # noqa: F811
    raised = {"subject": citizen.subject, "level": 2, "method": "registry", "at": driver.now}
    with driver.database.transaction() as transaction:
        transaction.execute(insert(assurance_changes).values(raised))
        transaction.execute(insert(assurance_changes).values(raised | {"method": "demo"}))
    proof = driver.read_card(clerk, driver.id_number)["presence_token"]
    visit = act(counter_visits.open_visit, driver.token, proof)
    assert claims_of(act(counter_visits.get_visit, visit)["access_token"])["checks"] == ["id-number", "registry"]
    assert "checks" not in claims_of(driver.token), "nobody checked the clerk's identity"


def test_a_visit_ends_by_itself(driver, visit, act):
    driver.after(minutes=19)
    assert act(counter_visits.get_visit, visit)
    driver.after(minutes=1)
    with pytest.raises(SessionEnded):
        act(counter_visits.get_visit, visit)


def test_a_visit_ends_with_the_clerks_session(driver, visit, act):
    with driver.database.transaction() as transaction:
        oauth_store.revoke_family(transaction, find_family_id(claims_of(driver.token)), driver.now)
    with pytest.raises(SessionEnded):
        act(counter_visits.get_visit, visit)


def test_a_phone_code_counts_no_longer_than_its_visit(driver, citizen, clerk, act):  # noqa: F811
    with driver.database.transaction() as transaction:
        at_counter = driver.tx(transaction, Actor(clerk.subject, "hall", "hall", roles=("clerk",)))
        proof = make_proof(at_counter, citizen.subject, citizen.name, CODE)["presence_token"]
    visit = act(counter_visits.open_visit, driver.token, proof)
    with driver.database.transaction() as transaction:
        assert has_given_code(transaction, clerk.subject, citizen.subject, driver.now)
        counter_visits.end_visit(transaction, visit)
        assert not has_given_code(transaction, clerk.subject, citizen.subject, driver.now)
        assert not is_served(transaction, clerk.subject, citizen.subject, driver.now)


def test_ending_a_visit_revokes_its_tokens_at_once(driver, visit, act):
    token, again = (act(counter_visits.get_visit, visit)["access_token"] for _ in range(2))
    assert act(access_token_validation.get_subject, token) == claims_of(token)["sub"]
    with driver.database.transaction() as transaction:
        counter_visits.end_visit(transaction, visit)
    with pytest.raises(SessionEnded):
        act(counter_visits.get_visit, visit)
    for ended in (token, again):
        assert not driver.as_client("hall", "introspect", token=ended).json["active"], (
            "the token ends at once, not when it expires"
        )
        assert driver.userinfo(ended).status == 401
        with pytest.raises(SessionEnded):
            act(access_token_validation.get_subject, ended)


def test_ending_one_visit_does_not_affect_another(driver, visit, presence, act):  # noqa: F811
    token = act(counter_visits.get_visit, visit)["access_token"]
    with driver.database.transaction() as transaction:
        counter_visits.end_visit(transaction, "another")
    assert driver.as_client("hall", "introspect", token=token).json["active"]
    assert driver.as_client("hall", "introspect", token=driver.token).json["active"], (
        "the clerk's own token stays valid"
    )


def test_without_a_good_proof_there_is_no_visit(driver, presence, visit, act):  # noqa: F811
    assert act(counter_visits.open_visit, driver.token, presence) is None
    assert act(counter_visits.open_visit, "x", "y") is None


def test_a_clerk_who_signs_in_again_goes_on_with_the_citizen_and_another_does_not(driver, citizen, clerk, act):  # noqa: F811
    def save(tokens, previous=None):
        with driver.database.transaction() as transaction:
            return save_web_session(driver.provider(transaction), "hall", tokens, previous)

    tokens = driver.tokens("hall")
    first = save(tokens)
    visit = act(
        counter_visits.open_visit, tokens["access_token"], driver.read_card(clerk, driver.id_number)["presence_token"]
    )
    second = save(driver.tokens("hall"), first)
    assert claims_of(act(counter_visits.get_visit, visit)["access_token"])["act"] == {"sub": clerk.subject}
    driver.sign_in(driver.register(roles=("clerk",)), "hall")
    save(driver.tokens("hall"), second)
    with pytest.raises(SessionEnded):
        act(counter_visits.get_visit, visit)


def test_a_kiosk_session_expires_after_half_an_hour_despite_use(driver, citizen):  # noqa: F811
    driver.sign_in(citizen)
    device = driver.start_device()
    driver.answer_device(device["user_code"], "allow")
    tokens = driver.poll(device["device_code"]).json
    with driver.database.transaction() as transaction:
        secret = save_web_session(driver.provider(transaction), "kiosk", tokens)
    for _ in range(5):
        driver.after(minutes=5)
        assert use(driver, secret) is not None
    driver.after(minutes=5)
    assert use(driver, secret) is None, "the session of a kiosk ends after half an hour, however much it is used"


def use(driver, secret):
    with driver.database.transaction() as transaction:
        return use_web_session(driver.provider(transaction), secret)
