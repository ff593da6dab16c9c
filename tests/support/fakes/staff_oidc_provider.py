"""An office whose login is an OpenID provider, for tests. It has no list of staff, and rotates refresh tokens."""

from __future__ import annotations

import secrets
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

import pytest
from joserfc import jwt
from joserfc.jwk import ECKey

from services.identity.authentication.upstreams import commands, login_buttons, store
from services.identity.authentication.upstreams.base import Person
from services.identity.authentication.upstreams.providers.registry import KINDS
from tests.support.fakes.json_server import JsonServer
from tests.support.identity.external_login import LABEL
from tests.support.identity.oauth_driver import BASE, COOKIE_KEY, Driver, claims_of
from tests.support.identity.offices import Office
from tests.support.servers.command_line import call_command

KEY = ECKey.generate_key("P-256", {"kid": "one"})
SETTINGS = {
    "client_id": "onehall",
    "client_secret": "s3cret",
    "scope": "openid offline_access",
    "groups_claim": "groups",
}


@dataclass
class Staffer:
    account: Any
    their_id: str
    session: str


@dataclass
class OpenIdOffice(Office):
    """`claims` has everybody whom the provider knows, and `errors` what it returns for a person or at a path instead.
    `tokens` are the refresh tokens and codes that it accepts, and `refreshed` lists whose were used."""

    url: str = ""
    claims: dict[str, dict[str, Any]] = field(default_factory=dict)
    errors: dict[str, tuple[int, Any]] = field(default_factory=dict)
    tokens: dict[str, str] = field(default_factory=dict)
    refreshed: list[str] = field(default_factory=list)
    id_tokens: list[str] = field(default_factory=list)
    gives_refresh_tokens: bool = True

    def respond(self, path: str, form: Any) -> tuple[int, Any]:
        if path in self.errors:
            return self.errors[path]
        if path == "/keys":
            return 200, {"keys": [KEY.as_dict(private=False)]}
        if path != "/token":
            paths = {"authorization": "auth", "token": "token", "end_session": "out"}
            endpoints = {f"{name}_endpoint": f"{self.url}/{at}" for name, at in paths.items()}
            return 200, endpoints | {"issuer": self.url, "jwks_uri": f"{self.url}/keys"}
        token = form.get("refresh_token") or form["code"]
        who = self.tokens.get(token, "")
        self.refreshed += [who] if "refresh_token" in form else []
        if who in self.errors or who not in self.claims:
            return self.errors.get(who, (400, {"error": "invalid_grant"}))
        del self.tokens[token]
        now = int(time.time())
        about = {"iss": self.url, "aud": "onehall", "sub": who, "iat": now, "exp": now + 60, "auth_time": now}
        id_token = jwt.encode({"alg": "ES256", "kid": "one"}, about | self.claims[who], KEY, ["ES256"])
        self.id_tokens.append(id_token)
        return 200, {"id_token": id_token} | ({"refresh_token": self.issue(who)} if self.gives_refresh_tokens else {})

    def issue(self, who: str) -> str:
        token = secrets.token_hex(8)
        self.tokens[token] = who
        return token

    def employ(self, group: str = "2", *, has_token: bool = True, account: Any = None) -> Staffer:
        """Let somebody with a password here work there, and sign in with the provider."""
        person = Staffer(account or self.driver.register(), f"p-{secrets.token_hex(4)}", "")
        self.claims[person.their_id] = {"name": "王芳", "groups": [group]}
        self.link(person)
        self.arrive(person, has_token=has_token)
        return person

    def link(self, person: Staffer) -> None:
        with self.driver.database.transaction() as session:
            store.add_link(session, self.name, person.their_id, person.account.subject, self.driver.now)

    def unlink(self, person: Staffer) -> None:
        with self.driver.database.transaction() as session:
            store.remove_links(session, person.account.subject, self.name)

    def arrive(self, person: Staffer, *, has_token: bool = True, **changes: Any) -> None:
        token, groups = self.issue(person.their_id) if has_token else None, self.claims[person.their_id].get("groups")
        about = {"groups": tuple(groups or ()), "renewal": token} | changes
        self.driver.session = None
        person.session = self.come_back(Person(person.their_id, "王芳", **about))["session"]

    def roles_by_password(self, person: Staffer) -> list[str]:
        """Return the roles in the access token that the person gets with their password here."""
        self.driver.session = None
        self.driver.sign_in(person.account)
        return list(claims_of(self.driver.tokens("web")["access_token"])["roles"])


@pytest.fixture
def provider(driver: Driver) -> Iterator[OpenIdOffice]:
    office = OpenIdOffice(driver, f"office-{secrets.token_hex(4)}")
    server = JsonServer(office.respond)
    office.url = server.url
    with driver.database.transaction() as session:
        commands.add_upstream(
            driver.tx(session), KINDS["openid"], office.name, LABEL, SETTINGS | {"issuer": server.url}
        )
        commands.set_open(driver.tx(session), office.name, is_open=True)
        login_buttons.read(session)
    office.save(has_list=False)
    yield office
    server.stop()
    with driver.database.transaction() as session:
        store.remove(session, office.name)
        login_buttons.read(session)


@pytest.fixture
def command(identity_database_url: str) -> Any:
    """A function that runs `onehall` for the database of `driver`, and returns its exit code, output and errors."""
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": BASE,
        "ONEHALL_IDENTITY_DATABASE_URL": identity_database_url,
        "ONEHALL_COOKIE_KEY": COOKIE_KEY,
    }
    return lambda *arguments: call_command(environment, *arguments)
