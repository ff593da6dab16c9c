"""The invented city of 云川 on a platform without the demo: its staff, its API clients and its registers."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import cache, cached_property
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlencode, urlsplit

from authlib.common.security import generate_token
from authlib.oauth2.rfc7636 import create_s256_code_challenge
from sqlalchemy import text

from chassis.db.database import Database
from chassis.domain.working_days import day_of, end_of
from cli.demo.oidc_client import ACCESS_TOKEN, TOKEN_EXCHANGE, authorize
from cli.local.fakes import evidence_registries, sms_provider
from cli.local.platform import Platform
from onehall.contracts.actors import LEADER, Actor
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Link, Target
from services.identity.authentication.counter_presence.commands import make_proof
from services.identity.authentication.counter_presence.domain import CODE
from services.identity.core.account_creation import register_account
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import CHECKED, REGISTRY
from services.identity.core.identifiers import lookup
from services.identity.core.identifiers import store as identifiers
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.key_derivation import Keys
from services.identity.core.password_hashing import hash_password
from services.identity.core.transaction import Call, Configuration, Transaction
from services.identity.delegation.companies.domain import Licence
from services.identity.people.persons import company_registry_checks
from services.identity.people.persons.registry_client import Outcome
from tests.journeys.browser import Api, Browser, DeadEnd, Site
from tests.journeys.model import OFFICE, OTHER_OFFICE, Agent, Company, Person
from tests.support.checks.ledger import Ledger
from tests.support.factories.city_workbooks import SHEETS, workbook
from tests.support.servers.command_line import run_command
from tests.support.servers.processes import wait_until

REGION = "330102"
DEPARTMENT = "market-regulation"
OTHER_DEPARTMENT = "urban-management"
HALL = "linjiang"
TOWNSHIP = "330102001"
NEIGHBOUR_HALL = "xihe"
PARTNER = "yunchuan-bank"
PASSWORD = "qing shan lv shui 88"
SECRET = "the secret of every client of the journeys"
CALLBACK = "http://127.0.0.1:9777/callback"
TOKEN_TYPE = "urn:onehall:params:oauth:token-type:"
SESSION_SECONDS = 120
"""How long a token or a session is used again. The shortest ones last five minutes."""

LINKED_MATERIALS = {"申请企业营业执照副本": "company-licence", "申请人社会保障卡": "social-security-card"}
"""A company's account replaces the first, and the province's library has the second."""

SETTINGS = {
    "ONEHALL_EVIDENCE_SECRETS": evidence_registries.SECRETS,
    "ONEHALL_NIGHT_HOURS": "never",
    sms_provider.PAUSE_VARIABLE: "0",
}
"""The platform's settings. No message waits for the morning, so the journeys are the same at every hour. A person gets
the text messages of several days within seconds, so the provider makes no pause between them."""

_UNSENT = "SELECT count(*) FROM deliveries WHERE status = 'pending' AND next_attempt_at <= now() AND halls IS NULL"


def found_city(platform: Platform, folder: Path) -> None:
    """Set up the empty platform as its first operator does."""
    with closing(City(platform, folder)) as city:
        offices = [["部门名称", "所在区划", "部门代码"], [OFFICE, "临江区", DEPARTMENT]]
        offices.append([OTHER_OFFICE, "临江区", OTHER_DEPARTMENT])
        halls = [["大厅名称", "所在区划", "大厅代码"], ["临江区政务服务中心", "临江区", HALL]]
        halls.append(["西河镇便民服务中心", "西河镇", NEIGHBOUR_HALL])
        regions = [*SHEETS["区划"], ["东山镇", TOWNSHIP], ["西河镇", "330102002"]]
        (folder / "city.xlsx").write_bytes(workbook(区划=regions, 部门=offices, 大厅=halls))
        city.run("city", "import", str(folder / "city.xlsx"), "--yes")

        city.link_materials()

        for client, channel in (("business", "web"), ("counter", "hall")):
            grants = ("--grant", "authorization_code", "--grant", TOKEN_EXCHANGE)
            options = ("--first-party", "--redirect-uri", CALLBACK, "--scope", "openid cases", "--channel", channel)
            city.run("client", "add", client, "--secret", SECRET, *grants, *options)
        partner = ("--organisation", PARTNER, "--grant", "client_credentials", "--scope", "cases:file")
        city.run("client", "add", PARTNER, "--secret", SECRET, *partner)

        for person in (city.officer, city.clerk, city.stranger):
            city.register(person)
        city.register(city.neighbour, hall=NEIGHBOUR_HALL)
        operator = Browser(city.site)
        account = {"name": "王丽", "username": city.operator.username, "password": PASSWORD, "again": PASSWORD}
        operator.post(str(platform.first_operator_link), account).require_ok()
        _open_line(operator)


def _open_line(operator: Browser) -> None:
    """The line has the same hours on every day, so it can be booked whatever the date is."""
    url = f"/operator/city/halls/{HALL}/lines"
    form = next(form for form in operator.open(url).forms if "letter" in form.fields)
    line = {"letter": "A", "zh-Hans": "综合窗口", "places": "99", "bookable": "60", "opening": "每天 9:00-17:00"}
    operator.submit(form, line).require_ok()


class City:
    def __init__(self, platform: Platform, folder: Path) -> None:
        self.platform = platform
        self.folder = folder
        self.environment = platform.environment
        self.site = Site(self.environment["ONEHALL_BASE_URL"])
        self.ledger = Ledger(platform, {})
        self.usual_officer = Person.new(username="chen.jing", role="officer")
        self.officer = self.usual_officer
        self._desks: set[Person] = set()
        self.clerk = Person.new(username="lin.tao", role="clerk")
        self.operator = Person.new(username="wang.li", role="operator")
        self.stranger = Person.new(username="lu.ren")
        self.neighbour = Person.new(username="he.xi", role="officer")
        """An officer of the same department, in the township beside `TOWNSHIP`."""
        self.items: dict[object, Any] = {}
        """The items that journeys share, by their value of the dimension `service`."""
        self._identity = Database(self.environment["ONEHALL_IDENTITY_DATABASE_URL"], 1)
        self._cases = Database(self.environment["ONEHALL_CASES_DATABASE_URL"], 1)
        self._keys = Keys(self.environment["ONEHALL_COOKIE_KEY"])
        self._browsers: dict[Person, Browser] = {}
        self._sessions: dict[object, tuple[float, Any]] = {}

    def close(self) -> None:
        self._identity.dispose()
        self._cases.dispose()
        self.site.close()

    def run(self, *arguments: str) -> str:
        return run_command(self.environment, *arguments)

    def link_materials(self) -> None:
        links = {Target(name): Link((code,), "applicant") for name, code in LINKED_MATERIALS.items()}
        with self._cases.transaction() as session:
            link_store.save(session, links, "operator", datetime.now(UTC))
        library = (
            "--library",
            "--owner",
            "province",
            "--url",
            f"{self.environment['ONEHALL_REGISTRY_URL']}/library",
        )
        self.run("registry", "add", "library", *library, "--kind", "social-security-card")

    # People and companies

    def register(
        self, person: Person, department: str = DEPARTMENT, hall: str | None = HALL, level: int = CHECKED
    ) -> None:
        """Open an account with which the person signs in. The addresses that they have are confirmed."""

        def confirm(tx: Transaction, subject: str) -> None:
            id_number = person.id_number if person.is_verified else None
            phone = f"+86{person.phone}" if person.has_mobile else None
            confirmed = Particulars(id_number=id_number, phone=phone, email=person.email if person.has_email else None)
            identifiers.save(tx.session, tx.keys.vault, subject, confirmed, confirmed_at=tx.now)
            if person.is_verified:
                identifiers.raise_level(tx.session, subject, level, REGISTRY, None, tx.now)

        workplace: dict[str, Any] = {}
        if person.role == LEADER:
            workplace = {"roles": (LEADER,), "region": REGION}
        elif person.role == "auditor":
            workplace = {"roles": (person.role,)}
        elif person.role:
            workplace = {"roles": tuple(person.role.split()), "department": department, "hall": hall}
        account = Account("", person.username, person.name, **workplace)
        stated = Particulars(id_number=person.id_number)
        call = self.call(datetime.now(UTC))
        person.subjects.append(register_account(call, account, stated, PASSWORD, confirm=confirm).subject)
        person.can_sign_in = True

    def register_at_counter(self, person: Person) -> None:
        person.has_email = False
        self.counter_api.send("/presence/accounts", {"id_number": person.id_number, "name": person.name})

    def check_phone_code(self, person: Person) -> None:
        """Save what the clerk's check of a code from the person's phone proves."""
        with self.call(datetime.now(UTC)).transaction() as tx:
            clerk = Actor(str(lookup.find(tx.session, tx.keys.vault, self.clerk.username)), "counter")
            make_proof(replace(tx, actor=clerk), person.subjects[-1], person.name, CODE)

    def confirm_company(self, company: Company, representative: Person) -> Agent:
        licence = {"credit_code": company.code, "name": company.name, "address": company.address}
        confirmed = self.api_at_counter(representative).send("/companies/confirmations", licence)
        return Agent(representative, company, confirmed["membership"])

    def invite(self, by: Agent, person: Person, role: str, items: tuple[str, ...] = ()) -> Agent:
        invitation = {"person": person.id_number, "role": role, "items": items}
        membership = self.own_api(by.person).send(f"/memberships/{by.grant}/invitations", invitation)["id"]
        self.own_api(person).send(f"/memberships/{membership}/accept")
        return Agent(person, by.principal, membership, items)

    def check_register(self, company: Company) -> None:
        """Run the coming night's check of this company, with a register that knows it as the model does."""
        night = end_of(day_of(datetime.now(UTC))) + timedelta(hours=1)
        # The platform's own check finds nothing to do with these dates, also if the test runs at night.
        schedule = text("UPDATE companies SET checked_at = CASE credit_code WHEN :code THEN now() ELSE :later END")
        with self._identity.transaction() as session:
            session.execute(schedule, {"code": company.code, "later": night + timedelta(days=7)})
        company_registry_checks.check_nightly(self.call(night), _Register(company))

    def call(self, now: datetime) -> Call:
        configuration = Configuration("local", self.site.base)
        return Call(Actor("", ""), now, configuration, lambda: self._keys, self._identity, _offload)

    # Sessions and tokens

    def browser(self, person: Person) -> Browser:
        """Return the browser in which the person is signed in, and acts for nobody else."""
        if person not in self._browsers:
            self._browsers[person] = Browser(self.site)
            self.own_api(person)
        return self._browsers[person]

    def sign_in_afresh(self, person: Person) -> Browser:
        """Return a new browser in which the person has just signed in."""
        browser = Browser(self.site)
        browser.post(browser.open("/login/start").url, {"username": person.username, "password": PASSWORD}).require_ok()
        return browser

    def own_api(self, person: Person) -> Api:
        return self._remember_token(person, lambda: self._sign_in(person, "business"))

    def api(self, agent: Agent) -> Api:
        if not agent.grant:
            return self.own_api(agent.person)
        return self._remember_token(agent, lambda: self.exchange(agent))

    def exchange(self, agent: Agent) -> str:
        kind = "membership" if agent.company else "mandate"
        return self._exchange("business", kind, agent.grant, self.own_api(agent.person))

    def api_at_counter(self, person: Person, clerk: Person | None = None) -> Api:
        counter = self.counter_api_of(clerk or self.clerk)
        proof = counter.send("/presence", {"id_number": person.id_number})["presence_token"]
        return Api(self.site, self._exchange("counter", "presence", proof, counter))

    @property
    def counter_api(self) -> Api:
        return self.counter_api_of(self.clerk)

    def counter_api_of(self, clerk: Person) -> Api:
        return self._remember_token(("counter", clerk), lambda: self._sign_in(clerk, "counter"))

    @property
    def partner_api(self) -> Api:
        return self._remember_token(PARTNER, lambda: self._grant(PARTNER, grant_type="client_credentials"))

    @property
    def staff_api(self) -> Api:
        return self.own_api(self.officer)

    @property
    def desk(self) -> Browser:
        browser = self.browser(self.officer)
        if self.officer not in self._desks:
            browser.open("/login/start?next=/department/letters")
            self._desks.add(self.officer)
        return browser

    @cached_property
    def other_officer(self) -> Person:
        officer = Person.new(role="officer")
        self.register(officer, department=OTHER_DEPARTMENT)
        return officer

    @cached_property
    def supervisor(self) -> Person:
        supervisor = Person.new(role="officer supervisor")
        self.register(supervisor)
        return supervisor

    @cached_property
    def editor(self) -> Browser:
        editor = Person.new(role="officer editor")
        self.register(editor)
        browser = self.browser(editor)
        browser.open("/login/start?next=/department/offers")
        return browser

    @cached_property
    def counter(self) -> Browser:
        browser = self.browser(self.clerk)
        browser.open("/hall/")
        return browser

    def remember[T](self, key: object, sign_in: Callable[[], T]) -> T:
        """Return the session or client of this key, and sign in again before it can expire."""
        if key not in self._sessions or time.monotonic() > self._sessions[key][0]:
            self._sessions[key] = (time.monotonic() + SESSION_SECONDS, sign_in())
        return self._sessions[key][1]

    def forget(self, person: Person) -> None:
        del self._sessions[person]

    def _remember_token(self, key: object, get_token: Callable[[], str]) -> Api:
        return self.remember(key, lambda: Api(self.site, get_token()))

    def _sign_in(self, person: Person, client: str) -> str:
        browser = self._browsers.setdefault(person, Browser(self.site))
        verifier = generate_token(48)
        request = {"client_id": client, "response_type": "code", "redirect_uri": CALLBACK, "scope": "openid cases"}
        request |= {"code_challenge": create_s256_code_challenge(verifier), "code_challenge_method": "S256"}
        url = authorize(browser.http, f"/oauth/authorize?{urlencode(request)}", CALLBACK, person.username, PASSWORD)
        code = parse_qs(urlsplit(url).query)["code"][0]
        return self._grant(
            client, grant_type="authorization_code", code=code, redirect_uri=CALLBACK, code_verifier=verifier
        )

    def _exchange(self, client: str, kind: str, proof: str, actor: Api) -> str:
        subject = {"subject_token": proof, "subject_token_type": TOKEN_TYPE + kind}
        acting = {"actor_token": actor.token, "actor_token_type": ACCESS_TOKEN}
        return self._grant(client, grant_type=TOKEN_EXCHANGE, scope="cases", **subject, **acting)

    def _grant(self, client: str, **form: str) -> str:
        response = self.site.client({}).post("/oauth/token", auth=(client, SECRET), data=form)
        if not response.is_success:
            raise DeadEnd(f"{response.status_code} from the token endpoint: {response.text}")
        return str(response.json()["access_token"])

    # The platform

    def reset_rate_limits(self) -> None:
        """All journeys share an IP address, a clerk and an officer."""
        for database in (self._identity, self._cases):
            with database.transaction() as session:
                session.execute(text("DELETE FROM rate_limits"))

    def settle(self) -> None:
        """Wait until every event is handled, and every message that is due is sent."""
        wait_until("the queues are empty", self.ledger.is_quiet)
        wait_until("the messages are sent", lambda: self.ledger.query("notify", _UNSENT) == [(0,)])


class _Register:
    def __init__(self, company: Company) -> None:
        self._company = company

    def check_company(self, credit_code: str, _person: object) -> tuple[Outcome, Licence | None]:
        company = self._company
        if credit_code != company.code:
            return Outcome.NO_MATCH, None
        return Outcome.MATCH, Licence(company.code, company.name, company.address, company.is_deregistered)


_hash_once = cache(hash_password)


def _offload(function: Callable[..., Any], *arguments: Any) -> Any:
    """Everybody has the same password, so it is hashed once."""
    if function is hash_password:
        return _hash_once(*arguments)
    return function(*arguments)
