"""Requests to act for somebody. Nobody learns whose a phone number is, no phone gets too many messages, and nobody gets
more rights than were agreed."""

import base64
import os
import random
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TooManyAttempts
from services.identity.authentication.otp import commands as codes
from services.identity.authentication.otp import queries as otp_queries
from services.identity.authentication.otp.domain import SMS, Recipient
from services.identity.commands import remove_expired
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.key_derivation import Keys
from services.identity.delegation.mandate_requests import commands, queries
from services.identity.delegation.mandate_requests.store import list_first
from services.identity.delegation.mandates import commands as mandates
from services.identity.delegation.mandates import queries as own_mandates
from services.identity.delegation.mandates.domain import TOKEN_TYPE
from services.identity.people.persons.key_rotation import reencrypt
from tests.support.checks.sql_counter import counting
from tests.support.identity.oauth_driver import COOKIE_KEY, claims_of

ITEM = "elderly-card"
SENDER = Actor("notify", "notify", scopes=("codes",))


def new_phone():
    return f"+8613{random.randrange(10**9):09}"


def confirm_phone(driver, account, phone):
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, Particulars(phone=phone), driver.now)


@pytest.fixture
def family(driver):
    """Register a grown-up child, who is signed in, and a parent with a confirmed phone number. Return the driver, which
    knows both."""
    driver.child, driver.parent, driver.phone = driver.register(), driver.register(), new_phone()
    confirm_phone(driver, driver.parent, driver.phone)
    driver.sign_in(driver.child)
    return driver


def do(driver, command, account, *args, **changes):
    with driver.database.transaction() as session:
        return command(driver.tx(session, Actor(account.subject, "web", scopes=("cases",), **changes)), *args)


def ask(driver, phone=None, item=ITEM, by=None):
    return do(driver, commands.ask, by or driver.child, phone or driver.phone, item, "en")


def pending_messages(driver, phone):
    """Return the messages about requests that wait to be sent to this phone number, by their ids."""
    with driver.database.transaction() as session:
        # other tests have left codes, too, some of them with a later time
        newest = text(
            "SELECT challenge FROM one_time_codes WHERE kind = 'sms' AND issued_at <= :now"
            " ORDER BY issued_at DESC LIMIT 100"
        )
        waiting = list(session.execute(newest, {"now": driver.now}).scalars())
        assert (
            otp_queries.get_codes(driver.tx(session, SENDER), waiting)
            .keys()
            .isdisjoint(otp_queries.list_announced(driver.tx(session, SENDER), waiting))
        )
        found = otp_queries.list_announced(driver.tx(session, SENDER), waiting)
        return {challenge: each for challenge, each in found.items() if each["address"] == phone}


def on_first_page(driver, account):
    with driver.database.transaction() as session:
        return [
            (each["kind"], each["name"])
            for each in list_first(session, account.subject, driver.now)["family"]
            if each["kind"] != "helps"
        ]


def at_counter(driver, account, clerk="clerk-1"):
    return {"channel": "hall", "act": clerk}


def test_a_parent_agrees_and_the_child_acts_about_this_service_alone(family):
    request = ask(family)
    [waiting] = do(family, queries.list_asked, family.parent)["asked"]
    assert (waiting["id"], waiting["name"], waiting["item"]) == (request, "Test Person", ITEM)
    assert on_first_page(family, family.parent) == [("asks", "Test Person")]
    assert on_first_page(family, family.child) == [("asked", f"{family.phone[3:6]}****{family.phone[-4:]}")]
    mandate = do(family, commands.agree, family.parent, request)
    assert on_first_page(family, family.child) == [("acts", "Test Person")]
    assert on_first_page(family, family.parent) == []
    token = family.tokens()["access_token"]
    reply = family.exchange_token(token, mandate, subject_token_type=TOKEN_TYPE, client="web")
    claims = claims_of(reply.json["access_token"])
    assert (claims["sub"], claims["act"]["sub"]) == (family.parent.subject, family.child.subject)
    assert claims["authorization_details"] == [{"type": "urn:onehall:mandate", "item": ITEM}]
    do(family, mandates.end, family.parent, mandate)
    assert on_first_page(family, family.child) == []


@pytest.mark.attack("requests for a mandate, or offers of one, reveal an account or flood a phone")
def test_the_response_is_the_same_whether_the_number_has_an_account(family):
    free = new_phone()
    for phone in (family.phone, free):
        ask(family, phone)
        assert len(pending_messages(family, phone)) == 1
    made = do(family, queries.list_made, family.child)
    assert [each["status"] for each in made] == ["waiting", "waiting"]
    assert {tuple(each) for each in made} == {tuple(made[0])}
    # somebody who registers with this number later finds the request
    late = family.register()
    confirm_phone(family, late, free)
    assert on_first_page(family, late) == [("asks", "Test Person")]


@pytest.mark.attack("requests for a mandate, or offers of one, reveal an account or flood a phone")
def test_messages_to_one_number_are_rate_limited_whoever_asks(family):
    phone = new_phone()
    assert ask(family, phone) == ask(family, phone), "the same request is already waiting"
    assert len(pending_messages(family, phone)) == 1
    for _ in range(4):
        ask(family, phone, by=family.register())
    assert len(pending_messages(family, phone)) == 2
    # these messages do not delay a code for the same phone
    with family.database.transaction() as session:
        codes.issue_code(family.tx(session), Recipient(phone, SMS), "sign-in")


def test_requests_of_one_person_are_rate_limited(family):
    for _ in range(10):
        ask(family, new_phone())
    with pytest.raises(TooManyAttempts):
        ask(family, new_phone())


@pytest.mark.attack("requests for a mandate, or offers of one, reveal an account or flood a phone")
def test_a_person_who_declined_gets_no_further_sms(family):
    do(family, commands.end, family.parent, ask(family))
    assert do(family, queries.list_made, family.child)[0]["status"] == "declined"
    before = len(pending_messages(family, family.phone))
    ask(family)
    assert len(pending_messages(family, family.phone)) == before
    assert on_first_page(family, family.parent) == [("asks", "Test Person")]


def test_nobody_else_sees_or_answers_it(family):
    stranger, request = family.register(), ask(family)
    confirm_phone(family, stranger, new_phone())
    for account in (stranger, family.child):
        with pytest.raises(NotFound):
            do(family, commands.agree, account, request)
    with pytest.raises(NotFound):
        do(family, commands.end, stranger, request)
    with pytest.raises(NotFound):
        do(family, commands.agree, family.parent, "no id")
    assert do(family, queries.list_asked, stranger) == {"asked": [], "given": []}
    with pytest.raises(NotPermitted):
        do(family, commands.agree, family.parent, request, act=family.child.subject)
    do(family, commands.end, family.child, request)
    with pytest.raises(NotFound):
        do(family, commands.agree, family.parent, request)


def test_a_request_expires_after_two_weeks(family):
    request = ask(family)
    family.after(days=15)
    assert on_first_page(family, family.parent) == on_first_page(family, family.child) == []
    with pytest.raises(NotFound):
        do(family, commands.agree, family.parent, request)


@pytest.mark.parametrize("phone", ["", "hello", "123", None])
def test_it_needs_a_phone_number(family, phone):
    with pytest.raises(InvalidInput):
        do(family, commands.ask, family.child, phone, ITEM, "en")


def test_nobody_asks_themselves(family):
    with pytest.raises(InvalidInput):
        ask(family, by=family.parent)


def test_a_requester_who_takes_over_the_number_does_not_get_their_own_request(family):
    phone = new_phone()
    ask(family, phone)
    confirm_phone(family, family.child, phone)
    assert [kind for kind, _ in on_first_page(family, family.child)] == ["asked"]


@pytest.mark.attack("somebody is talked into a mandate for all services")
def test_a_general_mandate_needs_a_clerks_confirmation(family):
    request = ask(family, item=None)
    counter = at_counter(family, family.child)
    with pytest.raises(NotFound):
        # the clerk cannot confirm it before the parent has agreed
        do(family, commands.confirm, family.child, request, **counter)
    assert do(family, commands.agree, family.parent, request) is None
    assert on_first_page(family, family.child)[0][0] == "counter"
    for changes in ({}, {"channel": "hall"}, {"act": "clerk-1"}):
        with pytest.raises(NotPermitted):
            do(family, commands.confirm, family.child, request, **changes)
    with pytest.raises(NotPermitted):
        do(family, commands.confirm, family.child, request, channel="hall", act=family.parent.subject)
    do(family, commands.confirm, family.child, request, **counter)
    [received] = do(family, own_mandates.list_mandates, family.child)["received"]
    assert (received["status"], received["item"], received["number"]) == ("live", None, None)
    with pytest.raises(NotFound):
        do(family, commands.confirm, family.child, request, **counter)


def count_agreement_notices(driver):
    statement = text(
        "SELECT count(*) FROM outbox WHERE routing_key LIKE 'mandate.agreed%'"
        " AND body::json->'data'->>'account' = :account"
    )
    with driver.database.transaction() as session:
        return session.scalar(statement, {"account": driver.child.subject})


def test_the_agent_is_notified_of_each_agreement_that_they_have_not_seen(family):
    do(family, commands.agree, family.parent, ask(family))
    assert count_agreement_notices(family) == 1
    general = ask(family, item=None)
    do(family, commands.agree, family.parent, general)
    do(family, commands.confirm, family.child, general, **at_counter(family, family.child))
    assert count_agreement_notices(family) == 2
    do(family, commands.confirm, family.parent, ask(family, item=None), **at_counter(family, family.parent))
    assert count_agreement_notices(family) == 3


def test_who_is_asked_may_agree_at_the_counter(family):
    request = ask(family, item=None)
    do(family, commands.confirm, family.parent, request, **at_counter(family, family.parent))
    assert on_first_page(family, family.child) == [("acts", "Test Person")]


def test_a_sent_message_leaves_no_number_behind(family):
    phone = new_phone()
    ask(family, phone)
    [challenge] = pending_messages(family, phone)
    with family.database.transaction() as session:
        codes.confirm_sent(family.tx(session, SENDER), [challenge])
    assert pending_messages(family, phone) == {}
    family.after(hours=2)
    assert pending_messages(family, phone) == {}


def test_an_unsent_message_is_discarded_after_an_hour(family):
    phone = new_phone()
    ask(family, phone)
    family.now += timedelta(minutes=61)
    assert pending_messages(family, phone) == {}


def test_many_requests_take_as_many_statements_as_one(family):
    made = []
    for more in (1, 3):
        for _ in range(more):
            agent = family.register()
            ask(family, by=agent)
            ask(family, new_phone())
        with counting(family.database) as statements:
            do(family, queries.list_made, family.child)
            do(family, queries.list_asked, family.parent)
        made.append(len(statements))
    assert made[0] == made[1]


def test_unanswered_and_withdrawn_requests_are_purged(family):
    unanswered, taken_back, declined = ask(family, new_phone()), ask(family, new_phone()), ask(family)
    do(family, commands.end, family.child, taken_back)
    do(family, commands.end, family.parent, declined)
    family.after(days=31)
    remove_expired(family.database, family.now)
    kept = {each["id"] for each in do(family, queries.list_made, family.child)}
    assert kept & {unanswered, taken_back, declined} == {declined}


@pytest.mark.slow
def test_requests_are_found_during_and_after_key_rotation(family):
    new_key = base64.urlsafe_b64encode(os.urandom(32)).decode()
    changing, child = Keys(new_key, COOKIE_KEY), Actor(family.child.subject, "web", scopes=("cases",))
    ask(family)
    with family.database.transaction() as session:
        commands.ask(family.tx(session, child, keys=changing), family.phone, None, "en")
    asked = [("asks", "Test Person")] * 2
    assert on_first_page(family, family.parent) == asked
    reencrypt(family.database, changing.vault)
    try:
        assert on_first_page(family, family.parent) == asked
        [item, _] = do(family, queries.list_asked, family.parent)["asked"]
        do(family, commands.end, family.parent, item["id"])
    finally:
        # other tests use this database with the previous key
        reencrypt(family.database, Keys(COOKIE_KEY, new_key).vault)
    assert on_first_page(family, family.parent) == asked[:1]


def test_many_requests_of_ones_own_hide_no_other_request(family):
    waiting = ask(family)
    for _ in range(51):
        family.now += timedelta(hours=4)
        ask(family, new_phone(), by=family.parent)
    assert [request["id"] for request in do(family, queries.list_asked, family.parent)["asked"]] == [waiting]
    assert len(do(family, queries.list_made, family.parent)) == 51
