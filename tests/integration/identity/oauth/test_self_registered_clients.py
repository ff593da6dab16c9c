"""What a self-registered client may do for a person who works for the platform: no more than for a citizen, however it
gets its token."""

from __future__ import annotations

from datetime import timedelta

import pytest
from sqlalchemy import select, text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.identity import commands
from services.identity.authentication.security_notices.tables import security_notices
from services.identity.core.clients.domain import Client
from services.identity.delegation.mandate_requests import commands as requests
from services.identity.delegation.mandates import commands as mandates
from services.identity.delegation.mandates import granted_via_apps, queries
from services.identity.people.staff import commands as staff
from tests.support.identity.client_registration import CALLBACK, registered
from tests.support.identity.oauth_driver import BASE, REDIRECTS, SCOPE, SECRETS, claims_of, returned

WORK = {"clerk": None, "officer": "civil-affairs", "operator": None, "auditor": None}


@pytest.fixture
def stranger(driver):
    """A client that has registered itself for everything that it may ask for."""
    client = registered(driver, scope=SCOPE, grant_types=["authorization_code", "refresh_token"])
    REDIRECTS[client["client_id"]], SECRETS[client["client_id"]] = CALLBACK, client["client_secret"]
    return client["client_id"]


def work_in(tokens):
    claims = claims_of(tokens["access_token"])
    return claims["roles"], claims["department"], claims.get("hall")


@pytest.mark.attack("a self-registered client decides cases, or creates mandates")
@pytest.mark.parametrize("role", WORK)
def test_a_self_registered_client_gets_no_staff_roles(driver, stranger, role):
    hall = {"hall": "civic-centre"} if role in ("clerk", "officer") else {}
    driver.sign_in(driver.register(roles=(role,), department=WORK[role], **hall))
    tokens = driver.tokens(stranger)
    assert work_in(tokens) == ([], None, None)
    assert work_in(driver.refresh(stranger, tokens["refresh_token"]).json) == ([], None, None)
    pushed = returned(driver.open(driver.pushed_url(stranger), "allow"))["code"]
    assert work_in(driver.exchange(stranger, pushed).json) == ([], None, None)
    for claims in (driver.userinfo(tokens["access_token"]).json, claims_of(tokens["id_token"])):
        assert not {"roles", "department", "hall"} & set(claims)


def test_an_operator_registered_client_gets_the_roles(driver):
    driver.sign_in(driver.register(roles=("officer",), department="civil-affairs", hall="civic-centre"))
    tokens = driver.tokens(driver.add_client().id)
    assert work_in(tokens) == (["officer"], "civil-affairs", "civic-centre")


def test_the_consent_page_shows_the_roles_that_a_client_gets(driver, stranger):
    known = driver.add_client().id
    driver.sign_in(driver.register(roles=("officer",), department="civil-affairs"))
    opened = [{name: driver.authorize(each)[name] for name in ("roles", "may_let_act")} for each in (known, stranger)]
    assert opened == [{"roles": ["officer"], "may_let_act": True}, {"roles": [], "may_let_act": False}]


@pytest.mark.attack("a citizen's app gains staff rights when the citizen becomes an officer")
def test_a_client_gets_a_new_role_only_after_new_consent(driver, stranger):
    known, person = driver.add_client().id, driver.register()
    driver.sign_in(person)
    tokens = {client: driver.tokens(client)["refresh_token"] for client in (known, stranger, "web")}
    operator = Actor("os:root", "onehall")
    with driver.database.transaction() as session:
        staff.grant(driver.tx(session, operator), person.username, ["officer"], department="civil-affairs")
    assert driver.refresh(known, tokens[known]).status == 400
    assert driver.authorize(known)["page"] == "consent"
    assert work_in(driver.tokens(known))[0] == ["officer"]
    for client, roles in ((stranger, []), ("web", ["officer"])):
        assert work_in(driver.refresh(client, tokens[client]).json)[0] == roles


def test_an_operator_cannot_register_a_client_with_a_dynamic_id(driver, stranger):
    with pytest.raises(InvalidInput), driver.database.transaction() as session:
        commands.add_client(session, Client("dyn-" + "0" * 24, "Clinic", redirect_uris=(f"{BASE}/x",)))


@pytest.mark.attack("a self-registered client decides cases, or creates mandates")
def test_a_self_registered_client_neither_grants_nor_accepts_mandates(driver, stranger):
    principal, agent = driver.register(), driver.register()
    until = f"{driver.now + timedelta(days=30):%Y-%m-%d}"

    def grant(client):
        with driver.database.transaction() as session:
            tx = driver.tx(session, Actor(principal.subject, client, scopes=("cases",)))
            return mandates.grant(tx, agent.username, item="elderly-card", number=None, until=until)

    def accept(client, mandate):
        with driver.database.transaction() as session:
            mandates.accept(driver.tx(session, Actor(agent.subject, client, scopes=("cases",))), mandate["id"])

    with pytest.raises(NotPermitted):
        grant(stranger)
    known = driver.add_client().id
    offered = grant(known)
    with pytest.raises(NotPermitted):
        accept(stranger, offered)
    accept(known, offered)
    for command, more in ((requests.ask, ("13900000000", None, "en")), (requests.agree, ("x",))):
        with pytest.raises(NotPermitted), driver.database.transaction() as session:
            command(driver.tx(session, Actor(principal.subject, stranger, scopes=("cases",))), *more)


@pytest.mark.attack("a mandate that was given through a client outlives that client's access")
def test_mandates_granted_through_a_client_end_with_its_access(driver):
    known, other, agent = driver.add_client().id, driver.add_client().id, driver.register()
    driver.account = driver.register()
    driver.sign_in(driver.account)
    driver.tokens(known)

    def do(command, *more, client="web", **named):
        with driver.database.transaction() as session:
            return command(driver.tx(session, Actor(driver.account.subject, client)), *more, **named)

    def give(client):
        scope = {"item": "elderly-card", "number": None, "until": f"{driver.now + timedelta(days=30):%Y-%m-%d}"}
        return do(mandates.grant, agent.username, client=client, **scope)["id"]

    mine, theirs, legacy = give(known), give(other), give("web")
    with driver.database.transaction() as session:
        session.execute(text("UPDATE mandates SET client = NULL WHERE id = :id"), {"id": legacy})
    listed = do(granted_via_apps.get_app, driver.session, known)["mandates"]
    assert {each["id"]: each["is_certain"] for each in listed} == {mine: True, legacy: False}

    do(granted_via_apps.end_app, driver.session, known, [mine, "x"])
    assert driver.authorize(known)["page"] == "consent"
    given = {each["id"]: each["status"] for each in do(queries.list_mandates)["given"]}
    assert given == {mine: "ended", theirs: "offered", legacy: "offered"}


def test_nobody_ends_what_somebody_else_has_given(driver):
    known, principal, agent = driver.add_client().id, driver.register(), driver.register()
    with driver.database.transaction() as session:
        tx = driver.tx(session, Actor(principal.subject, known))
        scope = {"item": "elderly-card", "number": None, "until": f"{driver.now + timedelta(days=30):%Y-%m-%d}"}
        given = mandates.grant(tx, agent.username, **scope)["id"]
    driver.account = agent
    driver.sign_in(agent)
    with driver.database.transaction() as session:
        granted_via_apps.end_app(driver.tx(session), driver.session, known, [given])
    with driver.database.transaction() as session:
        [found] = queries.list_mandates(driver.tx(session, Actor(principal.subject, "web")))["given"]
    assert found["status"] == "offered"


@pytest.mark.attack("an intruder or a client silently lets somebody act for the owner")
def test_granting_a_mandate_notifies_the_principal(driver):
    principal, agent = driver.register(), driver.register()
    with driver.database.transaction() as session:
        tx = driver.tx(session, Actor(principal.subject, "web"))
        mandates.grant(
            tx, agent.username, item="elderly-card", number=None, until=f"{driver.now + timedelta(days=30):%Y-%m-%d}"
        )
        notices = select(security_notices.c.change).where(security_notices.c.subject == principal.subject)
        assert list(session.execute(notices).scalars()) == ["mandate-given"]
