"""Mandates are given, accepted, used and ended. They reveal to nobody who has an account, and give nobody more rights
than intended."""

from datetime import timedelta
from secrets import randbelow

import pytest
from sqlalchemy import func, select, text

from onehall.contracts import access
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, SignInRefused
from services.identity.authentication.otp.store import codes
from services.identity.core.audit_log import store as access_log
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.delegation.mandate_requests.commands import ask
from services.identity.delegation.mandate_requests.store import list_first
from services.identity.delegation.mandates import commands, domain, queries
from services.identity.delegation.mandates.domain import TOKEN_TYPE
from services.identity.oauth.web_sessions.commands import save_web_session
from services.identity.oauth.web_sessions.delegation import act_for
from services.identity.people.account_recovery.leftover_access import list_leftovers
from services.identity.people.persons import contacts
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.counter import record_guardian
from tests.support.identity.oauth_driver import claims_of

ITEM, NUMBER = "elderly-card", "202611240000000012"


def born(driver, years, days=0):
    return (driver.now - timedelta(days=365.25 * years + days)).date()


@pytest.fixture
def people(driver):
    """The driver, with two people: a principal who gives mandates, and an agent who is signed in with the driver's
    browser."""
    driver.principal, driver.agent = driver.register(), driver.register()
    driver.sign_in(driver.agent)
    return driver


def as_person(account, **changes):
    return Actor(account.subject, **{"client": "web", "scopes": ("cases",)} | changes)


def grant(driver, agent=None, by=None, **changes):
    params = {"item": ITEM, "number": None, "until": f"{driver.now + timedelta(days=30):%Y-%m-%d}"} | changes
    named = driver.agent.username if agent is None else agent
    with driver.database.transaction() as session:
        actor = by or as_person(driver.principal)
        return commands.grant(driver.tx(session, actor), named, **params)


def change(driver, command, account, mandate):
    with driver.database.transaction() as session:
        command(driver.tx(session, as_person(account)), mandate["id"])


def listed(driver, account):
    with driver.database.transaction() as session:
        return queries.list_mandates(driver.tx(session, as_person(account)))


def exchange(driver, mandate, token=None, client="web"):
    token = token or driver.tokens(client)["access_token"]
    return driver.exchange_token(token, mandate["id"], subject_token_type=TOKEN_TYPE, client=client)


@pytest.fixture
def accepted(people):
    mandate = grant(people)
    change(people, commands.accept, people.agent, mandate)
    return mandate


def refused(reply):
    assert (reply.status, reply.json["error"]) == (400, "invalid_request"), reply.text


# An authorisation


@pytest.mark.parametrize(
    ("scope", "detail"),
    [({}, {"item": ITEM}), ({"item": None, "number": NUMBER}, {"case": NUMBER})],
    ids=["item", "case"],
)
def test_an_agent_acts_for_the_principal_within_the_mandates_scope(people, scope, detail):
    mandate = grant(people, **scope)
    change(people, commands.accept, people.agent, mandate)
    reply = exchange(people, mandate)
    assert reply.status == 200, reply.text
    assert reply.json["expires_in"] <= 300
    claims = claims_of(reply.json["access_token"])
    assert (claims["sub"], claims["act"]) == (people.principal.subject, {"sub": people.agent.subject})
    assert claims["authorization_details"] == [{"type": "urn:onehall:mandate"} | detail]
    assert (claims["roles"], claims["scope"]) == ([], "cases")


def test_an_unaccepted_or_declined_mandate_gives_no_token(people):
    mandate = grant(people)
    refused(exchange(people, mandate))
    change(people, commands.end, people.agent, mandate)
    refused(exchange(people, mandate))
    with pytest.raises(NotFound):
        change(people, commands.accept, people.agent, mandate)


@pytest.mark.parametrize("side", ["principal", "agent"])
def test_either_side_ends_it_at_once(people, accepted, side):
    change(people, commands.end, getattr(people, side), accepted)
    refused(exchange(people, accepted))
    [given] = listed(people, people.principal)["given"]
    assert (given["status"], given["ended_by"]) == ("ended", side)


def test_it_ends_after_its_last_day(people):
    mandate = grant(people, until=f"{people.now + timedelta(days=1):%Y-%m-%d}")
    change(people, commands.accept, people.agent, mandate)
    people.after(days=3)
    people.sign_in(people.agent)
    refused(exchange(people, mandate))


def test_an_agent_holds_only_accepted_mandates_that_have_not_ended(people, accepted):
    def held(account):
        with people.database.transaction() as session:
            family = list_first(session, account.subject, people.now)["family"]
        return [(entry["id"], entry["account"]) for entry in family if entry["kind"] == "acts"]

    grant(people, item="residence-permit")
    assert held(people.agent) == [(accepted["id"], people.principal.subject)]
    assert held(people.principal) == []
    change(people, commands.end, people.principal, accepted)
    assert held(people.agent) == []


def test_the_session_of_an_agent_for_twelve_people_has_all_their_mandates(people):
    principals = [people.register() for _ in range(12)]
    for principal in principals:
        change(people, commands.accept, people.agent, grant(people, by=as_person(principal)))
    with people.database.transaction() as session:
        family = list_first(session, people.agent.subject, people.now)["family"]
    assert {entry["account"] for entry in family} == {principal.subject for principal in principals}


def test_an_offer_expires_after_two_weeks(people):
    mandate = grant(people)
    people.after(days=15)
    assert listed(people, people.agent)["received"] == []
    with pytest.raises(NotFound):
        change(people, commands.accept, people.agent, mandate)


def test_nobody_else_accepts_ends_or_uses_it(people, accepted):
    stranger = people.register()
    offered = grant(people, item="residence-permit")
    for command, account, mandate in (
        (commands.accept, stranger, offered),
        (commands.accept, people.principal, offered),
        (commands.end, stranger, accepted),
    ):
        with pytest.raises(NotFound):
            change(people, command, account, mandate)
    people.sign_in(stranger)
    refused(exchange(people, accepted))


def test_a_mandate_cannot_be_delegated_further(people, accepted):
    acting = as_person(people.principal, act=people.agent.subject)
    with pytest.raises(NotPermitted):
        grant(people, by=acting)
    with people.database.transaction() as session, pytest.raises(NotPermitted):
        queries.list_mandates(people.tx(session, acting))
    first = exchange(people, accepted).json["access_token"]
    refused(exchange(people, accepted, token=first))


def test_clients_and_anonymous_callers_cannot_grant_mandates(people):
    for actor in (Actor("", ""), Actor("dept", "dept", scopes=("cases",))):
        with pytest.raises(NotPermitted):
            grant(people, by=actor)


@pytest.mark.parametrize("mandate", ["", "x", "0", "00000000-0000-0000-0000-000000000000"])
def test_an_unknown_mandate_gives_no_token(people, mandate):
    reply = exchange(people, {"id": mandate or " "})
    assert reply.status == 400


def test_at_the_counter_a_clerk_is_a_clerk_and_no_agent(people, accepted):
    refused(exchange(people, accepted, client="hall"))


def test_each_use_is_in_the_principals_access_log(people, accepted):
    exchange(people, accepted)
    exchange(people, accepted)
    with people.database.transaction() as session:
        rows = access_log.list_of(session, people.principal.subject, None, None, 10)
    assert [(row.viewer, row.role, row.what, row.purpose, row.agent_name) for row in rows] == [
        (people.agent.subject, access.AGENT, access.IDENTITY, access.ON_BEHALF, people.agent.name)
    ]


def test_the_lower_assurance_level_of_the_two_applies(people, accepted):
    """When an agent acts for somebody, the lower level of the two people counts. Otherwise a person whose identity was
    checked could lend this level to somebody whose identity was not."""
    with people.database.transaction() as session:
        raise_assurance = text("UPDATE accounts SET assurance = 3 WHERE subject = :subject")
        session.execute(raise_assurance, {"subject": people.agent.subject})
    people.sign_in(people.agent)
    assert claims_of(exchange(people, accepted).json["access_token"])["acr"] == "1"
    with people.database.transaction() as session:
        session.execute(raise_assurance, {"subject": people.principal.subject})
    people.sign_in(people.agent)
    assert claims_of(exchange(people, accepted).json["access_token"])["acr"] == "3"


def test_the_web_channels_session_exchanges_it_for_itself(people, accepted):
    tokens = people.tokens("web")
    with people.database.transaction() as session:
        secret = save_web_session(people.provider(session), "web", tokens)
        provider = people.provider(session)
        found = act_for(provider, secret, accepted["id"])
        assert (found["name"], found["item"], found["number"]) == (people.principal.name, ITEM, None)
        assert claims_of(found["access_token"])["act"] == {"sub": people.agent.subject}
        assert act_for(provider, "nothing", accepted["id"]) is None
        commands.end(people.tx(session, as_person(people.principal)), accepted["id"])
        for mandate in (accepted["id"], "nothing"):
            with pytest.raises(NotFound):
                act_for(provider, secret, mandate)


# What a mandate reveals


def test_granting_does_not_reveal_whether_an_account_exists(people):
    there = grant(people, people.agent.username)
    nobody = grant(people, "nobody-of-this-name")
    assert there.keys() == nobody.keys()
    changing = ("id", "name")
    assert {k: v for k, v in there.items() if k not in changing} == {
        k: v for k, v in nobody.items() if k not in changing
    }
    assert there["name"] == people.agent.username[:2] + "***"
    given = listed(people, people.principal)["given"]
    assert {mandate["status"] for mandate in given} == {"offered"}


def test_the_agents_name_is_shown_once_they_accept(people, accepted):
    assert listed(people, people.principal)["given"][0]["name"] == people.agent.name
    assert listed(people, people.agent)["received"][0]["name"] == people.principal.name


def test_somebody_is_found_by_a_confirmed_number_only(people):
    number = new_id_number(born(people, 40))
    with people.database.transaction() as session:
        persons.save(session, people.vault, people.agent.subject, Particulars(id_number=number))
    grant(people, number)
    assert listed(people, people.agent)["received"] == []
    with people.database.transaction() as session:
        persons.save(session, people.vault, people.agent.subject, Particulars(id_number=number), people.now)
    mandate = grant(people, number)
    assert mandate["id"] in [offer["id"] for offer in listed(people, people.agent)["received"]]
    assert number not in str(listed(people, people.principal))


def confirm_phone(driver, account, phone):
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, Particulars(phone=phone), driver.now)


def new_phone():
    return f"+86139{randbelow(10**8):08}"


def offers_at_home(driver, account):
    with driver.database.transaction() as session:
        family = list_first(session, account.subject, driver.now)["family"]
    return [entry["id"] for entry in family if entry["kind"] == "offers"]


def count_offer_texts(driver):
    with driver.database.transaction() as session:
        return session.scalar(select(func.count()).where(codes.c.purpose == "mandate-offer"))


def offer_channels(driver, account):
    statement = text(
        "SELECT body::json->'data'->>'channels' FROM outbox WHERE routing_key LIKE 'mandate.offered%'"
        " AND body::json->'data'->>'account' = :account ORDER BY id"
    )
    with driver.database.transaction() as session:
        return session.scalars(statement, {"account": account.subject}).all()


def test_an_offer_is_sent_and_on_the_home_page_but_not_sent_again_after_a_refusal(people):
    mandate = grant(people)
    assert offers_at_home(people, people.agent) == [mandate["id"]]
    change(people, commands.end, people.agent, mandate)
    assert offers_at_home(people, people.agent) == []
    grant(people)
    assert offer_channels(people, people.agent) == ["all", "inbox"]


def test_an_offer_to_a_phone_without_an_account_waits_for_whoever_confirms_it(people):
    phone, before = new_phone(), count_offer_texts(people)
    mandate = grant(people, phone)
    assert count_offer_texts(people) == before + 1
    unseen = listed(people, people.principal)
    with pytest.raises(NotFound):
        change(people, commands.accept, people.agent, mandate)
    people.after(days=13)
    confirm_phone(people, people.agent, phone)
    assert listed(people, people.principal) == unseen
    assert offers_at_home(people, people.agent) == [mandate["id"]]
    change(people, commands.accept, people.agent, mandate)
    assert [(given["status"], given["name"]) for given in listed(people, people.principal)["given"]] == [
        ("live", people.agent.name)
    ]


def test_a_recovery_names_an_agent_only_after_they_have_accepted(people):
    def list_names():
        with people.database.transaction() as session:
            found = list_leftovers(people.tx(session), people.principal.subject, (), keeps_factors=False)
        return [leftover["name"] for leftover in found if leftover["kind"] == "mandate"]

    mandate = grant(people)
    assert list_names() == [mandate["name"]]
    change(people, commands.accept, people.agent, mandate)
    assert list_names() == [people.agent.name]


def test_an_offer_to_a_phone_expires_after_two_weeks(people):
    phone = new_phone()
    mandate = grant(people, phone)
    people.after(days=15)
    confirm_phone(people, people.agent, phone)
    assert (listed(people, people.agent)["received"], offers_at_home(people, people.agent)) == ([], [])
    with pytest.raises(NotFound):
        change(people, commands.accept, people.agent, mandate)


def test_offers_and_requests_share_the_limit_of_a_phone(people):
    phone, before = new_phone(), count_offer_texts(people)
    with people.database.transaction() as session:
        ask(people.tx(session, as_person(people.agent)), phone, ITEM, "en")
    statuses = [grant(people, phone)["status"] for _ in range(2)]
    assert (statuses, count_offer_texts(people)) == (["offered", "offered"], before + 1)


def test_grants_are_limited_per_day(people):
    for _ in range(domain.MAX_PER_DAY):
        grant(people, "nobody-of-this-name")
    with pytest.raises(InvalidInput) as refusal:
        grant(people, "nobody-of-this-name")
    assert refusal.value.faults[0]["rule"] == "maxADay"


@pytest.mark.parametrize(
    "changes",
    [
        {"item": None},
        {"number": NUMBER},
        {"item": "a.b"},
        {"item": None, "number": "1"},
        {"item": None, "number": "१" * 18},
        {"until": "2020-01-01"},
        {"until": "tomorrow"},
        {"until": "9999-12-31"},
        {"agent": ""},
        {"agent": "x" * 301},
        {"agent": "\ud800"},
        {"agent": 5},
    ],
    ids=str,
)
def test_a_wrong_request_is_refused_and_changes_nothing(people, changes):
    with pytest.raises(InvalidInput):
        grant(people, **changes)
    assert listed(people, people.principal)["given"] == []


def test_nobody_authorises_themselves(people):
    with pytest.raises(InvalidInput):
        grant(people, people.principal.username)


# Guardians


@pytest.fixture
def guardian(people):
    """The agent, who has a confirmed ID number and can become somebody's guardian. The driver has this number as
    `guardian_number`, and also a clerk who confirms guardianships."""
    people.guardian_number = new_id_number(born(people, 35))
    with people.database.transaction() as session:
        particulars = Particulars(id_number=people.guardian_number)
        persons.save(session, people.vault, people.agent.subject, particulars, people.now)
    people.clerk = people.register(roles=("clerk",))
    return people.agent


def at_counter(driver, **changes):
    return as_person(driver.clerk, **{"client": "hall", "channel": "hall", "roles": ("clerk",)} | changes)


def confirm(driver, ward_number, actor=None, until="", guardian_number=None):
    guardian_number = guardian_number or driver.guardian_number
    return record_guardian(driver, actor or at_counter(driver), guardian_number, ward_number, "A Child", until=until)


def test_a_guardian_acts_for_a_child_in_everything_until_it_comes_of_age(people, guardian):
    child = new_id_number(born(people, 17, 360))
    mandate = confirm(people, child)
    claims = claims_of(exchange(people, mandate).json["access_token"])
    assert claims["act"] == {"sub": guardian.subject}
    assert "authorization_details" not in claims
    with people.database.transaction() as session:
        assert persons.find(session, people.vault, "id_number", child) == claims["sub"]
    people.after(days=10)
    people.sign_in(people.agent)
    refused(exchange(people, mandate))


def test_nobody_signs_in_to_a_wards_account(people, guardian):
    confirm(people, new_id_number(born(people, 5)))
    [ward] = listed(people, guardian)["received"]
    with people.database.transaction() as session:
        principal = commands.store.load(session, ward["id"]).principal
        account = commands.identity_store.get_account(session, principal)
    with pytest.raises(SignInRefused):
        people.sign_in(account)


def test_a_guardian_gets_a_childs_notifications_until_the_guardianship_ends(people, guardian):
    mandate = confirm(people, new_id_number(born(people, 5)))
    notify = Actor("notify", "notify", scopes=("contacts",))

    def reached():
        with people.database.transaction() as session:
            child = commands.store.load(session, mandate["id"]).principal
            found = contacts.get_contacts(people.tx(session, notify), [child, guardian.subject])
        return found[child], found[guardian.subject]

    child, own = reached()
    assert own["email"]
    assert (child["email"], child["locale"], child["name"]) == (own["email"], own["locale"], "A Child")
    change(people, commands.end, guardian, mandate)
    assert reached()[0]["email"] == ""


def test_a_reconfirmed_guardianship_replaces_the_old_one(people, guardian):
    child = new_id_number(born(people, 5))
    first = confirm(people, child)
    second = confirm(people, child, until=f"{people.now + timedelta(days=300):%Y-%m-%d}")
    refused(exchange(people, first))
    assert exchange(people, second).status == 200


def test_a_grown_up_ward_needs_an_end_within_a_year(people, guardian):
    ward = new_id_number(born(people, 50))
    for until in ("", f"{people.now + timedelta(days=400):%Y-%m-%d}"):
        with pytest.raises(InvalidInput):
            confirm(people, ward, until=until)
    waiting = confirm(people, ward, until=f"{people.now + timedelta(days=300):%Y-%m-%d}")
    refused(exchange(people, waiting))


def test_the_guardian_ends_it_and_the_ward_does_not(people, guardian):
    mandate = confirm(people, new_id_number(born(people, 5)))
    with people.database.transaction() as session:
        ward = commands.identity_store.get_account(session, commands.store.load(session, mandate["id"]).principal)
    with pytest.raises(NotPermitted):
        change(people, commands.end, ward, mandate)
    change(people, commands.end, guardian, mandate)
    refused(exchange(people, mandate))


@pytest.mark.parametrize(
    "changes",
    [{"channel": "web"}, {"roles": ()}, {"roles": ("officer",)}, {"act": "somebody"}],
    ids=["not at the hall", "citizen", "officer", "for another"],
)
def test_only_a_clerk_at_the_hall_confirms(people, guardian, changes):
    with pytest.raises(NotPermitted):
        confirm(people, new_id_number(born(people, 5)), at_counter(people, **changes))


def test_a_clerk_confirms_nothing_for_themselves(people, guardian):
    with pytest.raises(NotFound):
        confirm(people, new_id_number(born(people, 5)), as_clerk(guardian))


def as_clerk(account):
    return as_person(account, client="hall", channel="hall", roles=("clerk",))


@pytest.mark.parametrize(
    ("ward", "guardian_number", "error"),
    [
        ("1", None, InvalidInput),
        (None, "110101", InvalidInput),
        (None, "same", NotFound),
        (None, "unknown", NotFound),
    ],
    ids=["no ward", "no guardian", "oneself", "unknown guardian"],
)
def test_an_invalid_guardianship_is_refused(people, guardian, ward, guardian_number, error):
    child = ward or new_id_number(born(people, 5))
    number = {"same": child, "unknown": new_id_number(born(people, 60))}.get(guardian_number, guardian_number)
    with pytest.raises(error):
        confirm(people, child, guardian_number=number)


def test_a_child_is_nobodys_guardian(people, guardian):
    young = people.register()
    number = new_id_number(born(people, 15))
    with people.database.transaction() as session:
        persons.save(session, people.vault, young.subject, Particulars(id_number=number), people.now)
    with pytest.raises(InvalidInput):
        confirm(people, new_id_number(born(people, 5)), guardian_number=number)


def test_the_clerk_is_in_the_wards_access_log(people, guardian):
    mandate = confirm(people, new_id_number(born(people, 5)))
    with people.database.transaction() as session:
        ward = commands.store.load(session, mandate["id"]).principal
        rows = access_log.list_of(session, ward, None, None, 10)
    assert [(row.viewer, row.role, row.what) for row in rows] == [(people.clerk.subject, "clerk", access.MANDATE)]


def test_a_staff_token_names_the_people_for_whom_its_holder_acts(people):
    def represented():
        return claims_of(people.tokens()["access_token"]).get("represents")

    change(people, commands.accept, people.agent, grant(people))
    assert represented() is None, "only staff need it"
    people.agent = people.register(roles=("officer",), department="civil-affairs")
    people.sign_in(people.agent)
    mandate = grant(people)
    assert represented() is None, "otherwise anybody could exclude an officer by an offer"
    change(people, commands.accept, people.agent, mandate)
    assert represented() == [people.principal.subject]
    change(people, commands.end, people.principal, mandate)
    assert represented() is None
