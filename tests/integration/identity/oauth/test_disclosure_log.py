"""If a third-party client reads a person's profile, the access log has one entry for each session, and another one if
the profile has changed."""

from __future__ import annotations

import json

import pytest
from sqlalchemy import text

REQUESTED_CLAIMS = json.dumps({"id_token": {"name": None, "email": None}})


@pytest.fixture
def logged_clients(signed_in):
    """A function that returns the clients that have read the profile of the person who is signed in, according to the
    access log."""

    def profile_readers():
        found = text("SELECT client FROM access_log WHERE account = :a AND what = 'profile' ORDER BY at")
        with signed_in.database.transaction() as transaction:
            return list(transaction.execute(found, {"a": signed_in.account.subject}).scalars())

    return profile_readers


def rename(driver, name):
    with driver.database.transaction() as transaction:
        named = text("UPDATE accounts SET name = :name WHERE subject = :s")
        transaction.execute(named, {"s": driver.account.subject, "name": name})


def test_id_token_claims_are_logged_once_a_session_and_again_when_they_change(signed_in, logged_clients):
    tokens = signed_in.tokens("rp-test", claims=REQUESTED_CLAIMS)
    for _ in range(2):
        tokens = signed_in.refresh("rp-test", tokens["refresh_token"]).json
    # the same client asks again in the same session
    signed_in.tokens("rp-test", claims=REQUESTED_CLAIMS)
    assert logged_clients() == ["rp-test"]
    rename(signed_in, "Another Name")
    for _ in range(2):
        tokens = signed_in.refresh("rp-test", tokens["refresh_token"]).json
    assert logged_clients() == ["rp-test"] * 2


def test_repeated_userinfo_requests_are_logged_once(signed_in, logged_clients):
    tokens = signed_in.tokens("rp-test")
    for _ in range(3):
        assert signed_in.userinfo(tokens["access_token"]).json["name"]
    assert logged_clients() == ["rp-test"]


def test_another_session_and_another_client_are_logged_separately(signed_in, logged_clients):
    signed_in.tokens("rp-test", claims=REQUESTED_CLAIMS)
    other = signed_in.add_client()
    signed_in.tokens(other.id, claims=REQUESTED_CLAIMS)
    signed_in.session = None
    signed_in.sign_in(signed_in.account)
    signed_in.tokens("rp-test", claims=REQUESTED_CLAIMS)
    assert sorted(logged_clients()) == sorted(["rp-test", "rp-test", other.id])


def test_id_tokens_without_profile_claims_and_first_party_clients_are_not_logged(signed_in, logged_clients):
    signed_in.tokens("rp-test")
    signed_in.tokens("web", claims=REQUESTED_CLAIMS)
    assert logged_clients() == []


def test_disclosed_claims_are_stored_as_digests(signed_in):
    signed_in.tokens("rp-test", claims=REQUESTED_CLAIMS)
    with signed_in.database.transaction() as transaction:
        [digests] = transaction.execute(
            text("SELECT told FROM token_families WHERE subject = :s"), {"s": signed_in.account.subject}
        ).scalars()
    assert [len(digest) for digest in digests] == [32]
