"""Whatever ends access takes effect at once in the gateway that did it, and with the next poll in every other."""

from __future__ import annotations

import asyncio
import json
import uuid
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from joserfc.jwk import ECKey

from chassis.db import access_notices
from chassis.domain.access_keys import find_family_id
from chassis.runtime.rpc_over_http import reply_to_caller
from chassis.runtime.service import ANONYMOUS
from gateway.rpc.broker import Broker
from gateway.rpc.calls import Call
from gateway.rpc.client import Rpc
from gateway.rpc.methods import identity
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, ServiceError, ServiceUnavailable
from services.identity import commands
from services.identity.authentication.sessions import commands as sessions
from services.identity.core.clients.domain import CLIENT_CREDENTIALS
from services.identity.delegation.companies import store as companies
from services.identity.delegation.mandates import store as mandates
from services.identity.delegation.mandates.domain import AUTHORISATION, GUARDIANSHIP, Mandate
from services.identity.oauth import access_changes
from services.identity.oauth import store as oauth_store
from services.identity.oauth.web_sessions import counter_visits
from services.identity.oauth.web_sessions.commands import save_web_session
from services.identity.oauth.web_sessions.delegation import act_for
from services.identity.people.persons import account_closure, account_merge, password_change
from services.identity.people.staff import commands as staff
from services.identity.service import IdentityService
from services.identity.settings import IdentitySettings
from tests.support.factories.dpop_proofs import make_proof
from tests.support.gateway.fakes import make_gateway_client
from tests.support.identity.companies import new_owner, new_person
from tests.support.identity.oauth_driver import (
    BASE,
    COOKIE_KEY,
    PASSWORD,
    REDIRECTS,
    SECRETS,
    VERIFIER,
    Driver,
    at_once,
    claims_of,
)
from tests.support.identity.token_exchange import citizen, clerk, presence  # noqa: F401 (fixtures)

OPERATOR = Actor("an-operator", "web", roles=("operator",))
CASE = "/api/v1/cases/202611010000000010"
NO_BROKER = "amqp://nobody@127.0.0.1:1//"


class Gateway:
    """A gateway with the real `identity`. Other services find nothing, so 404 means that the caller was let in."""

    def __init__(self, driver: Driver) -> None:
        self._database = driver.database
        self.is_identity_down = False
        self.calls: list[str] = []
        self.actor: Actor | None = None
        self.rpc = Rpc(Broker(NO_BROKER), self)
        self.client = make_gateway_client(self.rpc)

    async def call(self, call: Call) -> dict[str, Any]:
        self.calls.append(call.name)
        if call.service != "identity":
            self.actor = call.actor
            raise NotFound("case")
        if self.is_identity_down:
            raise ServiceUnavailable("identity")
        # a real worker has a context of its own, and this one has inherited the test's
        access_notices.take_has_changed()
        service = IdentityService()
        service.database = self._database
        service.actor = call.actor or ANONYMOUS
        service.offload = at_once
        service.settings = IdentitySettings(
            environment="local",
            base_url=BASE,
            AMQP_URI=NO_BROKER,
            broker_management_url="http://nobody@127.0.0.1:1",
            rpc_secret=COOKIE_KEY,
            cookie_key=COOKIE_KEY,
        )
        try:
            reply = reply_to_caller(getattr(service, call.method)(*call.args, **call.kwargs), None)
        except ServiceError as error:
            reply = reply_to_caller(None, (type(error), error, None))
        return json.loads(json.dumps(reply))

    def poll(self) -> None:
        assert asyncio.run(self.client.state.tokens.access_changes.refresh())

    def accepts(self, token: str) -> bool:
        status = self.client.get(CASE, headers={"Authorization": f"Bearer {token}"}).status_code
        assert status in (401, 404)
        return status == 404

    def find_page_actor(self, cookies: dict[str, str], base: str = "") -> Actor | None:
        """Return in whose name a browser with these cookies opens a case, or None if it does not."""
        self.actor = None
        self.client.cookies.clear()
        self.client.cookies.update(cookies)
        self.client.get(base + CASE.removeprefix("/api/v1") + "/news")
        return self.actor


class Browser:
    """A person who is signed in on the web. `token` is that of another client in the same session."""

    def __init__(self, driver: Driver, account: Any = None, **fields: Any) -> None:
        self.account = account or driver.register(**fields)
        self.driver = replace(driver, session=None, account=self.account)
        self.driver.sign_in(self.account)
        self.secret = self.run(save_web_session, "web", self.driver.tokens())
        self.cookies = {"onehall_web": self.secret}
        self.token = self.driver.tokens(scope="openid cases")["access_token"]

    def run(self, function: Any, *arguments: Any) -> Any:
        with self.driver.database.transaction() as session:
            return function(self.driver.provider(session), *arguments)

    def do(self, command: Any, *arguments: Any, actor: Actor = OPERATOR) -> Any:
        with self.driver.database.transaction() as session:
            return command(self.driver.tx(session, actor), *arguments)


@pytest.fixture
def gateway(driver: Driver) -> Gateway:
    return Gateway(driver)


@pytest.fixture
def officer(driver: Driver) -> Browser:
    return Browser(driver, roles=("officer", "supervisor"), department="civil-affairs")


def change_password_elsewhere(person: Browser) -> None:
    other = Browser(person.driver, person.account).driver
    password_change.change_password(other.as_call(), other.session, PASSWORD, "blue-river-4471")


ENDINGS = {
    "sign-out": lambda person: person.do(sessions.sign_out, person.driver.session),
    "password change": change_password_elsewhere,
    "disabling": lambda person: person.do(staff.disable, person.account.username),
    "revoked consent": lambda person: person.do(sessions.end_app, person.account.subject, "web"),
    "closure": lambda person: account_closure.close_account(person.driver.as_call(), PASSWORD, person.driver.session),
    "merge": lambda person: person.do(account_merge.merge, person.account.subject, person.driver.register()),
}


@pytest.mark.parametrize("end", ENDINGS.values(), ids=ENDINGS)
def test_an_end_reaches_pages_and_tokens_with_the_next_poll(driver, gateway, end):
    person = Browser(driver)
    bystander = Browser(driver)
    assert gateway.accepts(person.token)
    assert gateway.find_page_actor(person.cookies)
    end(person)
    gateway.poll()
    assert not gateway.accepts(person.token)
    assert gateway.find_page_actor(person.cookies) is None
    assert gateway.accepts(bystander.token)
    assert not Gateway(driver).accepts(person.token), "a starting gateway loads the list first"


def test_the_gateway_that_ends_access_needs_no_poll(gateway, officer):
    assert gateway.accepts(officer.token)
    asyncio.run(gateway.rpc.call(identity.end_web_session, officer.secret))
    assert gateway.calls[-1] == "identity.list_access_changes"
    revocation = {"token": officer.token}
    credentials = ("web", SECRETS["web"])
    assert gateway.client.post("/oauth/revoke", data=revocation, auth=credentials).status_code == 200
    assert not gateway.accepts(officer.token)


def test_an_ordinary_request_makes_no_further_call(driver, gateway, officer):
    assert gateway.accepts(officer.token)
    other = Browser(driver)
    other.do(staff.disable, other.account.username)
    gateway.poll()
    gateway.calls.clear()
    assert gateway.accepts(officer.token)
    asyncio.run(gateway.rpc.call(identity.use_proof, uuid.uuid4().hex, driver.now.timestamp()))
    assert gateway.calls == ["cases.get_case", "identity.use_proof"]


def test_offline_access_survives_a_sign_out_but_not_a_disabling(gateway, officer):
    offline = officer.driver.tokens("app")["access_token"]
    officer.do(sessions.sign_out, officer.driver.session)
    assert gateway.accepts(offline)
    officer.do(staff.disable, officer.account.username)
    gateway.poll()
    assert not gateway.accepts(offline)


def test_a_sign_in_in_the_same_second_is_not_taken_for_the_ended_one(driver, gateway, officer):
    officer.do(staff.disable, officer.account.username)
    officer.do(staff.enable, officer.account.username)
    again = Browser(driver, officer.account)
    assert claims_of(again.token)["iat"] == claims_of(officer.token)["iat"]
    assert gateway.accepts(again.token)
    assert not gateway.accepts(officer.token)


def test_a_page_goes_on_without_a_removed_role_and_its_token_ends(gateway, officer):
    assert gateway.find_page_actor(officer.cookies).has_role("supervisor")
    officer.do(staff.revoke, officer.account.username, ["supervisor"])
    gateway.poll()
    assert gateway.find_page_actor(officer.cookies).roles == ("officer",)
    assert not gateway.accepts(officer.token)
    gateway.calls.clear()
    assert not gateway.accepts(officer.token)
    assert gateway.find_page_actor(officer.cookies)
    assert gateway.calls == ["cases.get_version"], "`identity` judges each token once"


def test_a_token_that_is_bound_to_a_key_ends_too(gateway, officer):
    key = ECKey.generate_key("P-256")
    grant = {"grant_type": "authorization_code", "client_id": "app", "code": officer.driver.code("app")}
    grant |= {"redirect_uri": REDIRECTS["app"], "code_verifier": VERIFIER}
    token = officer.driver.call("token", grant, dpop=make_proof(key, "POST", f"{BASE}/oauth/token")).json[
        "access_token"
    ]

    def get_status() -> int:
        proof = make_proof(key, "GET", BASE + CASE, access_token=token)
        return gateway.client.get(CASE, headers={"Authorization": f"DPoP {token}", "DPoP": proof}).status_code

    assert get_status() == 404
    officer.do(staff.disable, officer.account.username)
    gateway.poll()
    assert get_status() == 401


def disable_and_enable(session: Any, client: str, now: Any) -> None:
    commands.disable_client(session, client)
    commands.enable_client(session, client, None, now)


CLIENT_ENDINGS = {
    "disabled": lambda session, client, _: commands.disable_client(session, client),
    "enabled again": disable_and_enable,
    "secret replaced": lambda *arguments: commands.rotate_client_secret(*arguments, immediately=True),
}


@pytest.mark.parametrize("end", CLIENT_ENDINGS.values(), ids=CLIENT_ENDINGS)
def test_a_machine_clients_token_ends(driver, gateway, end):
    client = driver.add_client(grants=(CLIENT_CREDENTIALS,), scopes=("cases",), department="civil-affairs")
    token = driver.as_client(client.id, "token", grant_type=CLIENT_CREDENTIALS).json["access_token"]
    assert gateway.accepts(token)
    with driver.database.transaction() as session:
        end(session, client.id, driver.now)
    gateway.poll()
    assert not gateway.accepts(token)


def test_a_client_that_is_enabled_again_gets_tokens_that_work(driver, gateway):
    client = driver.add_client(grants=(CLIENT_CREDENTIALS,), scopes=("cases",), department="civil-affairs")
    with driver.database.transaction() as session:
        disable_and_enable(session, client.id, driver.now)
    assert gateway.accepts(driver.as_client(client.id, "token", grant_type=CLIENT_CREDENTIALS).json["access_token"])


def test_a_disabled_client_loses_the_tokens_of_people(driver, gateway):
    client = driver.add_client()
    token = Browser(driver).driver.tokens(client.id)["access_token"]
    assert gateway.accepts(token)
    with driver.database.transaction() as session:
        commands.disable_client(session, client.id)
    gateway.poll()
    assert not gateway.accepts(token)


def add_mandate(agent: Browser, kind: str = AUTHORISATION, lasts: timedelta = timedelta(days=1)) -> Mandate:
    now = agent.driver.now
    number = "202611010000000010" if kind == AUTHORISATION else None
    principal = agent.driver.register().subject
    mandate = Mandate(
        str(uuid.uuid4()), kind, principal, agent.account.subject, None, None, number, now, now + lasts, now
    )
    if kind == GUARDIANSHIP:
        mandate = replace(mandate, confirmed_by="a-clerk")
    with agent.driver.database.transaction() as session:
        mandates.add(session, mandate)
    return mandate


@pytest.mark.parametrize("kind", [AUTHORISATION, GUARDIANSHIP])
def test_an_ended_mandate_opens_nothing_and_the_agent_stays_signed_in(driver, gateway, kind):
    agent = Browser(driver)
    mandate = add_mandate(agent, kind)
    acting = agent.cookies | {"onehall_acting": mandate.id}
    token = agent.run(act_for, agent.secret, mandate.id)["access_token"]
    assert gateway.find_page_actor(acting).subject == mandate.principal
    assert gateway.accepts(token)
    with driver.database.transaction() as session:
        mandates.end(session, mandate.id, "principal", driver.now)
    gateway.poll()
    assert gateway.find_page_actor(acting) is None
    assert not gateway.accepts(token)
    assert gateway.find_page_actor(agent.cookies).subject == agent.account.subject


def test_a_token_does_not_outlast_its_mandate(driver):
    agent = Browser(driver)
    mandate = add_mandate(agent, lasts=timedelta(seconds=40))
    claims = claims_of(agent.run(act_for, agent.secret, mandate.id)["access_token"])
    assert claims["exp"] - claims["iat"] == 40


def test_a_membership_narrows_and_ends(driver, gateway):
    member = new_owner(driver).add(person=new_person(driver, account=driver.register()))
    browser = Browser(driver, member.account)
    acting = browser.cookies | {"onehall_acting": member.id}
    token = browser.run(act_for, browser.secret, member.id)["access_token"]
    assert gateway.find_page_actor(acting).mandate is None
    with driver.database.transaction() as session:
        companies.update_member(session, member.id, items=("sole-trader",))
    gateway.poll()
    assert gateway.find_page_actor(acting).mandate.items == ("sole-trader",)
    assert not gateway.accepts(token)
    with driver.database.transaction() as session:
        companies.update_member(session, member.id, ended_at=driver.now)
    gateway.poll()
    assert gateway.find_page_actor(acting) is None


def test_an_ended_visit_opens_nothing(driver, gateway, presence):  # noqa: F811
    with driver.database.transaction() as session:
        visit = counter_visits.open_visit(driver.provider(session), driver.token, presence)
        token = counter_visits.get_visit(driver.provider(session), visit)["access_token"]
    assert gateway.find_page_actor({"onehall_visit": visit}, "/hall/visit")
    assert gateway.accepts(token)
    with driver.database.transaction() as session:
        counter_visits.end_visit(session, visit)
    gateway.poll()
    assert gateway.find_page_actor({"onehall_visit": visit}, "/hall/visit") is None
    assert not gateway.accepts(token)


def test_a_transaction_that_commits_late_is_not_missed(driver, gateway):
    slow = Browser(driver).token
    quick = Browser(driver).token
    assert gateway.accepts(slow)
    with driver.database.transaction() as open_for_long:
        oauth_store.revoke_family(open_for_long, find_family_id(claims_of(slow)), driver.now)
        with driver.database.transaction() as session:
            oauth_store.revoke_family(session, find_family_id(claims_of(quick)), driver.now)
        gateway.poll()
        assert (gateway.accepts(slow), gateway.accepts(quick)) == (True, False)
    gateway.poll()
    assert not gateway.accepts(slow)


def test_a_long_list_comes_in_pages_and_each_change_once(driver, gateway, monkeypatch):
    gateway.poll()
    monkeypatch.setattr(access_changes, "PAGE_SIZE", 2)
    tokens = [Browser(driver).token for _ in range(3)]
    for token in tokens:
        assert driver.as_client("web", "revoke", token=token).status == 200
    gateway.poll()
    assert not any(map(gateway.accepts, tokens))
    version = gateway.client.state.tokens.access_changes.version
    gateway.poll()
    assert gateway.client.state.tokens.access_changes.version == version


def test_a_cursor_from_before_a_failover_gets_everything(officer):
    officer.do(staff.disable, officer.account.username)
    page = officer.do(access_changes.list_access_changes, "another-server/900000000:900000000:")
    assert f"account:{officer.account.subject}" in page["keys"]


def test_while_identity_is_down_what_is_known_stays_and_staff_change_nothing(driver, gateway, officer, monkeypatch):
    applicant = Browser(driver)
    gone = Browser(driver)
    gone.do(sessions.sign_out, gone.driver.session)
    assert gateway.find_page_actor(officer.cookies)
    gateway.is_identity_down = True
    monkeypatch.setattr("gateway.auth.access_changes.CURRENT_SECONDS", 0)

    def act(token: str) -> int:
        headers = {"Authorization": f"Bearer {token}", "If-Match": "*"}
        return gateway.client.post(f"{CASE}/actions", json={"action": "withdraw"}, headers=headers).status_code

    assert gateway.client.post(CASE.removeprefix("/api/v1") + "/actions", data={"action": "accept"}).status_code == 503
    assert (act(officer.token), act(applicant.token), act(gone.token)) == (503, 404, 401)
    assert gateway.accepts(officer.token)
    gateway.is_identity_down = False
    assert act(officer.token) == 404
