"""Token exchange at the hall (RFC 8693): a clerk can act for the citizen at the counter, and for nobody else."""

from __future__ import annotations

import secrets
from dataclasses import replace

import pytest
from sqlalchemy import select, text

from chassis.domain.access_keys import find_family_id
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TooManyAttempts
from onehall.contracts.id_numbers import with_check_digit
from services.identity import commands
from services.identity.authentication.counter_presence import commands as presence_commands
from services.identity.authentication.counter_presence import tables
from services.identity.authentication.counter_presence.domain import MAX_UNKNOWN, mask_name
from services.identity.authentication.otp.queries import get_codes
from services.identity.core.clients.domain import TOKEN_EXCHANGE
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.oauth import store as oauth_store
from services.identity.oauth.delegation import ACCESS_TOKEN
from tests.support.identity.counter import show_card
from tests.support.identity.oauth_driver import claims_of, race
from tests.support.identity.token_exchange import citizen, clerk, presence

__all__ = ("citizen", "clerk", "presence")

STRANGER = with_check_digit("11010118900101999")


def refused(reply, error="invalid_request"):
    assert (reply.status, reply.json["error"]) == (400, error), reply.text
    assert "access_token" not in reply.json


def introspected(driver, token):
    return driver.as_client("hall", "introspect", token=token).json


def test_a_clerk_acts_for_the_citizen_whose_card_was_read(driver, citizen, clerk, presence):
    reply = driver.exchange_token(driver.token, presence)
    assert reply.status == 200, reply.text
    response = reply.json
    assert (response["issued_token_type"], response["token_type"], response["scope"]) == (
        ACCESS_TOKEN,
        "Bearer",
        "cases",
    )
    assert response["expires_in"] <= 300
    assert not response.keys() & {"refresh_token", "id_token"}
    claims = claims_of(response["access_token"])
    assert (claims["sub"], claims["act"]) == (citizen.subject, {"sub": clerk.subject})
    assert (claims["channel"], claims["client_id"]) == ("hall", "hall")
    assert (claims["roles"], claims["department"], claims["acr"]) == ([], None, "3")


def test_introspection_shows_who_acts(driver, citizen, clerk, presence):
    introspection = introspected(driver, driver.exchange_token(driver.token, presence).json["access_token"])
    assert (introspection["active"], introspection["sub"], introspection["act"]) == (
        True,
        citizen.subject,
        {"sub": clerk.subject},
    )


def test_an_exchanged_token_ends_with_the_clerks_session(driver, presence):
    token = driver.exchange_token(driver.token, presence).json["access_token"]
    with driver.database.transaction() as transaction:
        oauth_store.revoke_family(transaction, find_family_id(claims_of(driver.token)), driver.now)
    assert introspected(driver, token) == {"active": False}


def test_an_exchanged_token_can_be_revoked_alone(driver, presence):
    token = driver.exchange_token(driver.token, presence).json["access_token"]
    assert driver.as_client("hall", "revoke", token=token).status == 200
    assert introspected(driver, token) == {"active": False}
    assert introspected(driver, driver.token)["active"]


def test_an_exchanged_token_expires_after_five_minutes(driver, presence):
    token = driver.exchange_token(driver.token, presence).json["access_token"]
    driver.after(minutes=5)
    assert introspected(driver, token) == {"active": False}


def test_the_citizen_reads_in_their_log_who_spoke_for_them(driver, citizen, clerk, presence):
    driver.exchange_token(driver.token, presence)
    with driver.database.transaction() as transaction:
        row = text("SELECT viewer, role, what, purpose, channel FROM access_log WHERE account = :s ORDER BY what")
        noted = [tuple(entry) for entry in transaction.execute(row, {"s": citizen.subject})]
    assert noted == [
        (clerk.subject, "clerk", "identity", "counter", "hall"),
        (clerk.subject, "clerk", "look-up", "counter", "hall"),
    ]


def test_the_name_is_masked_and_the_secret_hashed(driver, citizen, clerk):
    proof = driver.read_card(clerk, driver.id_number)
    assert proof["name"] == mask_name(citizen.name) != citizen.name
    with driver.database.transaction() as transaction:
        assert proof["presence_token"] not in str(transaction.execute(select(tables.presences)).all())


@pytest.mark.parametrize(
    ("name", "masked"), [("陈晓明", "陈*明"), ("林雨", "林*"), ("王", "王*"), ("Anna Lee", "A***e")]
)
def test_masked_names(name, masked):
    assert mask_name(name) == masked


def test_expired_proofs_of_presence_are_removed(driver, presence):
    driver.after(minutes=3)
    commands.remove_expired(driver.database, driver.now)
    with driver.database.transaction() as transaction:
        assert transaction.execute(select(tables.presences)).first() is None


# Attacks


@pytest.mark.attack("a refresh or a token exchange asks for more rights")
def test_without_an_actor_there_is_no_token(driver, presence):
    for changes in ({"actor_token": None}, {"actor_token": ""}, {"actor_token_type": None}):
        refused(driver.exchange_token(**{"actor_token": driver.token, "subject_token": presence} | changes))
    refused(driver.exchange_token(None, presence, actor_token_type=None))
    # the proof can still be used after these errors
    assert driver.exchange_token(driver.token, presence).status == 200


@pytest.mark.attack("a refresh or a token exchange asks for more rights")
def test_an_invalid_actor_token_is_refused(driver, presence):
    header, payload, signature = driver.token.split(".")
    forged = f"{header}.{payload}.{signature[:-8]}{'A' * 8}"
    for token in ("x", forged, presence):
        refused(driver.exchange_token(token, presence))


def test_an_expired_actor_token_is_refused(driver, clerk, presence):
    driver.after(minutes=11)
    proof = driver.read_card(clerk, driver.id_number)["presence_token"]
    refused(driver.exchange_token(driver.token, proof))


def test_a_revoked_actor_token_is_refused(driver, presence):
    driver.as_client("hall", "revoke", token=driver.token)
    refused(driver.exchange_token(driver.token, presence))


def test_a_citizen_is_no_actor(driver, citizen, presence):
    driver.sign_in(citizen, "hall")
    refused(driver.exchange_token(driver.tokens("hall")["access_token"], presence))


def test_an_actor_who_lost_the_clerk_role_is_refused(driver, clerk, presence):
    with driver.database.transaction() as transaction:
        transaction.execute(text("UPDATE accounts SET roles = '{}' WHERE subject = :s"), {"s": clerk.subject})
    refused(driver.exchange_token(driver.token, presence))


def test_a_token_of_another_client_is_no_actor(driver, presence):
    refused(driver.exchange_token(driver.tokens("web")["access_token"], presence))


def test_an_id_token_is_no_actor(driver, presence):
    refused(driver.exchange_token(driver.tokens("hall")["id_token"], presence))


def test_a_client_credentials_token_is_no_actor(driver, presence):
    client = driver.add_client(grants=("client_credentials", TOKEN_EXCHANGE), scopes=("cases",))
    token = driver.as_client(client.id, "token", grant_type="client_credentials").json["access_token"]
    refused(driver.exchange_token(token, presence, client=client.id))


def test_an_exchanged_token_cannot_be_exchanged_again(driver, clerk, presence):
    acting = driver.exchange_token(driver.token, presence).json["access_token"]
    proof = driver.read_card(clerk, driver.id_number)["presence_token"]
    refused(driver.exchange_token(acting, proof))
    refused(driver.exchange_token(driver.token, acting))
    refused(driver.exchange_token(driver.token, acting, subject_token_type=ACCESS_TOKEN))


def test_a_citizens_token_is_no_presence(driver, citizen, clerk):
    token = driver.token
    driver.sign_in(citizen)
    own = driver.tokens("web")["access_token"]
    for kind in ("urn:onehall:params:oauth:token-type:presence", ACCESS_TOKEN, "urn:ietf:params:oauth:token-type:jwt"):
        refused(driver.exchange_token(token, own, subject_token_type=kind))


def test_a_proof_works_once(driver, presence):
    assert driver.exchange_token(driver.token, presence).status == 200
    refused(driver.exchange_token(driver.token, presence))


@pytest.mark.attack("the proof that a citizen is at a counter is reused")
def test_of_two_exchanges_at_once_one_wins(driver, presence):
    replies = race(*[lambda: driver.exchange_token(driver.token, presence)] * 4)
    assert sorted(reply.status for reply in replies) == [200, 400, 400, 400]


def test_a_proof_expires(driver, presence):
    driver.after(minutes=2)
    refused(driver.exchange_token(driver.token, presence))


@pytest.mark.attack("the proof that a citizen is at a counter is reused")
def test_another_clerk_cannot_use_it(driver, presence):
    driver.sign_in(driver.register(roles=("clerk",)), "hall")
    refused(driver.exchange_token(driver.tokens("hall")["access_token"], presence))
    assert driver.exchange_token(driver.token, presence).status == 200


@pytest.mark.attack("a refresh or a token exchange asks for more rights")
@pytest.mark.parametrize("scope", ["openid", "cases profile", "cases events", "root", "cases offline_access"])
def test_the_scope_never_widens(driver, presence, scope):
    refused(driver.exchange_token(driver.token, presence, scope=scope), "invalid_scope")
    assert driver.exchange_token(driver.token, presence).json["scope"] == "cases"


@pytest.mark.attack("a refresh or a token exchange asks for more rights")
def test_the_scope_is_within_the_actors(driver, presence):
    refused(driver.exchange_token(driver.tokens("hall", scope="openid")["access_token"], presence), "invalid_scope")


@pytest.mark.parametrize(
    "changes",
    [{"audience": "rabbitmq"}, {"audience": "web"}, {"resource": "urn:onehall:rabbitmq"}, {"resource": "urn:other"}],
)
def test_another_audience_is_refused(driver, presence, changes):
    refused(driver.exchange_token(driver.token, presence, **changes), "invalid_target")


def test_another_kind_of_token_is_not_issued(driver, presence):
    kind = "urn:ietf:params:oauth:token-type:refresh_token"
    refused(driver.exchange_token(driver.token, presence, requested_token_type=kind))


def test_other_clients_cannot_exchange(driver, presence):
    other = driver.add_client()
    token = driver.tokens(other.id)["access_token"]
    refused(driver.exchange_token(token, presence, client=other.id), "unauthorized_client")
    # clients that may exchange tokens, but do not belong to the hall
    refused(driver.exchange_token(driver.tokens("web")["access_token"], presence, client="web"))
    other = driver.add_client(grants=("authorization_code", TOKEN_EXCHANGE))
    refused(driver.exchange_token(driver.tokens(other.id)["access_token"], presence, client=other.id))
    assert driver.call("token", {"grant_type": TOKEN_EXCHANGE, "client_id": "hall"}).status == 401


def test_a_public_or_pairwise_client_cannot_be_given_the_grant(driver):
    for changes in ({"secret_hash": None, "auth_methods": ("none",)}, {"subject_type": "pairwise"}):
        with pytest.raises(InvalidInput):
            driver.add_client(grants=("authorization_code", TOKEN_EXCHANGE), **changes)


# Reading a card


@pytest.mark.parametrize(
    "changes",
    [
        {"roles": ()},
        {"roles": ("officer",)},
        {"roles": ("operator", "auditor")},
        {"channel": "web"},
        {"channel": "kiosk"},
        {"act": "somebody"},
    ],
)
def test_only_a_clerk_at_the_hall_proves_presence(driver, clerk, changes):
    with pytest.raises(NotPermitted):
        driver.read_card(clerk, driver.id_number, **changes)


@pytest.mark.parametrize("number", ["", "110101", STRANGER[:-1] + "?", "1" * 500, None, 7, "' OR 1=1"])
def test_an_invalid_id_number_is_refused(driver, clerk, number):
    with pytest.raises(InvalidInput):
        driver.read_card(clerk, number)


def test_an_unconfirmed_id_number_finds_nobody(driver, clerk):
    somebody = driver.register()
    with driver.database.transaction() as transaction:
        persons.save(transaction, driver.vault, somebody.subject, Particulars(id_number=STRANGER))
    with pytest.raises(NotFound):
        driver.read_card(clerk, STRANGER)


def test_nobody_serves_themselves(driver, citizen):
    with driver.database.transaction() as transaction:
        roles = text("UPDATE accounts SET roles = '{clerk}' WHERE subject = :s")
        transaction.execute(roles, {"s": citizen.subject})
    with pytest.raises(NotFound):
        driver.read_card(citizen, driver.id_number, roles=("clerk",))


@pytest.mark.attack("a clerk tries out ID numbers")
def test_id_number_guesses_are_rate_limited(driver, clerk):
    def read():
        try:
            return driver.read_card(clerk, STRANGER)
        except (NotFound, TooManyAttempts) as error:
            return type(error)

    results = race(*[read] * (MAX_UNKNOWN + 2))
    assert results.count(NotFound) == MAX_UNKNOWN
    with pytest.raises(TooManyAttempts):
        driver.read_card(clerk, driver.id_number)
    driver.after(minutes=10)
    assert driver.read_card(clerk, driver.id_number)["presence_token"]


# A code from the phone


@pytest.fixture
def phone(driver, citizen):
    number = f"139{secrets.randbelow(10**8):08}"
    with driver.database.transaction() as transaction:
        persons.save(transaction, driver.vault, citizen.subject, Particulars(phone=f"+86{number}"), driver.now)
    return number


@pytest.fixture
def counter(driver, clerk):
    return Counter(driver, clerk)


class Counter:
    """The client of a clerk at the counter. It sends a code to a citizen's phone, and checks the code that the citizen
    reads out."""

    def __init__(self, driver, clerk):
        self.driver = driver
        self.actor = Actor(clerk.subject, "hall", "hall", clerk.roles)

    def send(self, phone):
        """Send a code to a phone. Return the id of the challenge, and the code, or `None` if no code was sent."""
        driver, sender = self.driver, Actor("notify", "notify", scopes=("codes",))
        with driver.database.transaction() as session:
            challenge = presence_commands.send_code(driver.tx(session, self.actor), phone)["challenge"]
            sent = get_codes(driver.tx(session, sender), [challenge])
        return challenge, sent[challenge]["code"] if sent else None

    def prove(self, challenge, code, actor=None):
        driver, by = self.driver, actor or self.actor
        return presence_commands.prove_by_code(driver.as_call(by), challenge, code)


def test_a_clerk_acts_for_the_citizen_who_reads_out_the_code(driver, citizen, counter, phone):
    proof = counter.prove(*counter.send(phone))
    token = driver.exchange_token(driver.token, proof["presence_token"]).json["access_token"]
    assert claims_of(token)["sub"] == citizen.subject


@pytest.mark.parametrize(("minutes", "level"), [(1, 3), (3, 2)])
def test_after_the_exchange_the_code_still_counts_for_level_3(driver, citizen, counter, phone, minutes, level):
    proof = counter.prove(*counter.send(phone))["presence_token"]
    assert driver.exchange_token(driver.token, proof).status == 200
    refused(driver.exchange_token(driver.token, proof))
    driver.after(minutes=minutes)
    assert show_card(driver, counter.actor, citizen, driver.id_number)["level"] == level


def test_a_code_proves_presence_once_and_to_one_clerk(driver, counter, phone):
    challenge, code = counter.send(phone)
    other = replace(counter.actor, subject=driver.register(roles=("clerk",)).subject)
    with pytest.raises(InvalidInput):
        counter.prove(challenge, code, other)
    assert counter.prove(challenge, code)
    with pytest.raises(InvalidInput):
        counter.prove(challenge, code)


def test_guesses_of_a_code_are_counted(counter, phone):
    challenge, code = counter.send(phone)
    for guess in range(5):
        with pytest.raises(InvalidInput):
            counter.prove(challenge, f"{(int(code) + 1 + guess) % 10**6:06}")
    with pytest.raises(InvalidInput):
        counter.prove(challenge, code)


def test_an_unknown_phone_gets_a_decoy_challenge(counter):
    challenge, code = counter.send(f"138{secrets.randbelow(10**8):08}")
    assert challenge
    assert code is None


def test_only_a_clerk_has_codes_sent(counter, phone):
    counter.actor = replace(counter.actor, roles=())
    with pytest.raises(NotPermitted):
        counter.send(phone)
    with pytest.raises(NotPermitted):
        counter.prove("x", "123456")
