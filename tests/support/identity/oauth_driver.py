"""A browser, OAuth clients and a clock for tests of the OAuth provider. They call the functions of `identity` over a
real database, without HTTP."""

from __future__ import annotations

import base64
import hashlib
import json
import secrets
import threading
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any
from urllib.parse import parse_qs, urlencode, urlsplit

from joserfc import jws, jwt
from joserfc.jwk import ECKey, RSAKey

from chassis.db.database import Database
from onehall.contracts.actors import Actor
from services.identity import commands, demo
from services.identity.authentication.counter_presence import commands as presence
from services.identity.authentication.counter_presence.domain import TOKEN_TYPE
from services.identity.authentication.sessions.domain import BrowserSession
from services.identity.authentication.sessions.store import use_browser_session
from services.identity.core import account_creation
from services.identity.core.accounts.domain import Account
from services.identity.core.clients.domain import (
    DEVICE_CODE,
    KEY_AUTH_METHODS,
    SECRET_AUTH_METHODS,
    TOKEN_EXCHANGE,
    Client,
)
from services.identity.core.encryption import hash_secret
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.identifiers.vault import Vault
from services.identity.core.key_derivation import Keys, LimitKeys
from services.identity.core.transaction import Call, Configuration, Transaction
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.oauth.clients import client_assertion
from services.identity.oauth.clients.rate_limits import ClientLimits
from services.identity.oauth.delegation import ACCESS_TOKEN
from services.identity.oauth.endpoints import authorization, end_session, router
from services.identity.oauth.endpoints import device_approval as approval
from services.identity.oauth.http import HttpRequest
from services.identity.oauth.pairwise_subjects import Subjects
from services.identity.oauth.server import Provider
from services.identity.oauth.signing_keys import load_keys
from services.identity.oauth.tokens import Issuer
from tests.support.servers.processes import SLOW

BASE = "http://127.0.0.1:8000"
COOKIE_KEY = base64.urlsafe_b64encode(b"k" * 32).decode()
PASSWORD = "correct horse"
VERIFIER = "v" * 43
CHALLENGE = base64.urlsafe_b64encode(hashlib.sha256(VERIFIER.encode()).digest()).rstrip(b"=").decode()
REDIRECTS = {
    "web": f"{BASE}/callback",
    "hall": f"{BASE}/hall/callback",
    "app": "http://127.0.0.1:40123/callback",
    "rp-test": "http://127.0.0.1:9555/callback",
}
SECRETS = {"web": demo.CLIENT_SECRET, "hall": demo.CLIENT_SECRET, "rp-test": demo.CLIENT_SECRET}
SCOPE = "openid profile email offline_access cases"
CLIENT_KEY = ECKey.generate_key("P-256", {"kid": "one"})
RSA_KEY = RSAKey.generate_key(2048, {"kid": "rsa"})
PERSONAL_SCOPES = tuple(SCOPE.split())


def at_once(function: Any, *arguments: Any) -> Any:
    return function(*arguments)


@dataclass
class Reply:
    status: int
    headers: dict[str, str]
    text: str

    @property
    def json(self) -> Any:
        return json.loads(self.text)


@dataclass
class Driver:
    """The browser of one person, with the clients to which they sign in. `session` is the secret of its session, and
    `account` the person who is signed in, if any. `now` is the time for all calls."""

    database: Database
    session: str | None = None
    cookie_key: str = COOKIE_KEY
    now: datetime = field(default_factory=lambda: datetime.now(UTC))
    account: Account | None = None
    limit_keys: LimitKeys | None = None
    two_factors_for_staff: bool = False

    @property
    def keys(self) -> Keys:
        return Keys(self.cookie_key)

    @property
    def vault(self) -> Vault:
        return self.keys.vault

    def as_call(
        self,
        actor: Actor | None = None,
        *,
        now: datetime | None = None,
        offload: Any = None,
        keys: Keys | None = None,
        **configuration: Any,
    ) -> Call:
        """Return a `Call`: the object that the functions of `identity` need. Unless the test names another `actor`, the
        caller is `account`, if there is one."""
        caller = actor or (self.actor if self.account else Actor("", ""))
        settings = Configuration(**{"environment": "local", "base_url": BASE} | configuration)
        return Call(caller, now or self.now, settings, lambda: keys or self.keys, self.database, offload or at_once)

    def tx(self, transaction: Any, actor: Actor | None = None, **how: Any) -> Transaction:
        """Return a `Transaction`: the object that the functions of `identity` need within a database transaction."""
        return self.as_call(actor, **how).within(transaction)

    def use_session(self, transaction: Any, secret: str) -> BrowserSession | None:
        """Return the browser session with this secret, or None if it has ended."""
        return use_browser_session(transaction, hash_secret(secret), self.now)

    def provider(self, transaction: Any) -> Provider:
        tx = self.tx(transaction)
        return Provider(tx, lambda _: self.issuer(transaction), ClientLimits(tx) if self.limit_keys else None)

    def after(self, **time: float) -> None:
        self.now += timedelta(**time)

    def register(self, **fields: Any) -> Account:
        username = f"test-{secrets.token_hex(6)}"
        account = Account("", username, "Test Person", **fields)
        particulars = Particulars(email=mail_of(account))
        return account_creation.register_account(self.as_call(), account, particulars, PASSWORD)

    def sign_in(self, account: Account, channel: str = "web", request: str | None = None) -> None:
        """Sign the person in with their password. `request` is the URL of the authorization request for which they sign
        in."""
        local = request.removeprefix(BASE) if request else None
        here = Browser(channel, local, self.session)
        signed_in = by_password.sign_in(self.as_call(), account.username, PASSWORD, here)
        self.session = signed_in["session"]

    def begin_sign_in(self, account: Account, environment: str = "local", channel: str = "web") -> str:
        """Enter only the password of an account that needs a second factor. Return the secret of this sign-in, which
        then waits for the second factor."""
        here = Browser(channel, previous=self.session)
        begun = by_password.sign_in(self.as_call(environment=environment), account.username, PASSWORD, here)
        assert "session" not in begun
        return str(begun["pending"])

    @property
    def actor(self) -> Actor:
        """The actor with which the web channel calls services for the person who is signed in."""
        assert self.account is not None
        return Actor(self.account.subject, "web")

    def add_client(self, **fields: Any) -> Client:
        """Add a confidential client that belongs to somebody else. Its secret is `demo.CLIENT_SECRET` unless the test
        gives another one."""
        own = {"secret_hash": hash_secret(demo.CLIENT_SECRET), "auth_methods": SECRET_AUTH_METHODS}
        named = {"name": "A stranger's", "redirect_uris": ("https://rp.example/callback",), "scopes": PERSONAL_SCOPES}
        client = Client(f"rp-{secrets.token_hex(6)}", **own | named | fields)
        with self.database.transaction() as transaction:
            commands.add_client(transaction, client)
        REDIRECTS[client.id] = client.redirect_uris[0]
        if client.secret_hash is not None:
            SECRETS[client.id] = demo.CLIENT_SECRET
        return client

    def add_signing_client(self, key: ECKey | RSAKey = CLIENT_KEY, **fields: Any) -> Client:
        """Add a client that identifies itself by `private_key_jwt`."""
        jwks = {"keys": [key.as_dict(private=False)]}
        return self.add_client(**{"secret_hash": None, "auth_methods": KEY_AUTH_METHODS, "jwks": jwks} | fields)

    def issuer(self, transaction: Any) -> Issuer:
        keys = load_keys(transaction, self.keys.cipher("signing-keys"), self.now)
        subjects = Subjects(transaction, self.keys.cipher("pairwise-subjects"))
        return Issuer(BASE, keys, subjects, two_factors_for_staff=self.two_factors_for_staff)

    # The authorization endpoint

    def parameters(self, client: str, **changes: str | None) -> dict[str, str]:
        """Return the parameters of a valid authorization request, with these `changes`. A parameter that is `None` is
        left out."""
        parameters = {
            "response_type": "code",
            "client_id": client,
            "redirect_uri": REDIRECTS.get(client),
            "scope": SCOPE,
            "state": "s t&ate",
            "nonce": secrets.token_urlsafe(8),
            "code_challenge": CHALLENGE,
            "code_challenge_method": "S256",
        } | changes
        return {name: value for name, value in parameters.items() if value is not None}

    def url(self, client: str, **changes: str | None) -> str:
        return f"{BASE}/oauth/authorize?{urlencode(self.parameters(client, **changes))}"

    def open(self, url: str, decision: str | None = None) -> dict[str, Any]:
        with self.database.transaction() as transaction:
            return authorization.answer_authorization(self.provider(transaction), url, self.session, decision)

    def authorize(self, client: str, decision: str | None = None, **changes: str | None) -> dict[str, Any]:
        return self.open(self.url(client, **changes), decision)

    def refused(self, client: str, **changes: str | None) -> dict[str, str]:
        """Send an authorization request that must be refused. Return the parameters of the error that the client
        gets."""
        params = returned(self.authorize(client, **changes))
        assert "code" not in params
        return params

    def code(self, client: str = "web", **changes: str | None) -> str:
        return returned(self.authorize(client, decision="allow", **changes))["code"]

    # The protocol's endpoints

    def call(
        self, endpoint: str, form: dict[str, str] | str, method: str = "POST", path: str | None = None, **headers: str
    ) -> Reply:
        body = form if isinstance(form, str) else urlencode(form)
        headers.setdefault("content-type", "application/x-www-form-urlencoded")
        request = HttpRequest.of(
            method, f"{BASE}/oauth/{path or endpoint}", [list(pair) for pair in headers.items()], body
        )
        with self.database.transaction() as transaction:
            response = router.dispatch(self.provider(transaction), endpoint, request)
        by_name = dict(response["headers"])
        assert len(by_name) == len(response["headers"]), f"a header is repeated: {response['headers']}"
        return Reply(response["status"], by_name, response["body"])

    def as_client(self, client: str, endpoint: str, **form: str) -> Reply:
        """Call one of the provider's endpoints as a client, which identifies itself by its secret if it has one."""
        if client in SECRETS:
            return self.call(endpoint, form, authorization=basic(client, SECRETS[client]))
        return self.call(endpoint, form | {"client_id": client})

    def by_assertion(self, endpoint: str, assertion: str, **form: str) -> Reply:
        proof = {"client_assertion": assertion, "client_assertion_type": client_assertion.TYPE}
        return self.call(endpoint, form | proof)

    def assertion(self, client: str, key: Any = CLIENT_KEY, header: Any = None, **claims: Any) -> str:
        """Return a JWT with which a client identifies itself by its key (an assertion). A claim or header that is
        `None` is left out."""
        now = int(self.now.timestamp())
        defaults = {"iss": client, "sub": client, "aud": BASE, "exp": now + 60, "iat": now, "jti": secrets.token_hex(8)}
        head = {"alg": "ES256"} | (header or {})
        payload = {name: value for name, value in (defaults | claims).items() if value is not None}
        return jwt.encode(head, payload, key, [head["alg"]])

    def push(self, client: str, **changes: str | None) -> Reply:
        return self.as_client(client, "par", **self.parameters(client, **changes))

    def pushed_url(self, client: str, **changes: str | None) -> str:
        reply = self.push(client, **changes)
        assert reply.status == 201, reply.text
        return f"{BASE}/oauth/authorize?{urlencode({'client_id': client, 'request_uri': reply.json['request_uri']})}"

    def exchange(self, client: str, code: str, **changes: str) -> Reply:
        form = {"grant_type": "authorization_code", "code": code, "redirect_uri": REDIRECTS[client]}
        return self.as_client(client, "token", **form | {"code_verifier": VERIFIER} | changes)

    def tokens(self, client: str = "web", **changes: str | None) -> dict[str, Any]:
        reply = self.exchange(client, self.code(client, **changes))
        assert reply.status == 200, reply.text
        return dict(reply.json)

    def refresh(self, client: str, refresh_token: str, **more: str) -> Reply:
        return self.as_client(client, "token", grant_type="refresh_token", refresh_token=refresh_token, **more)

    # A device without a keyboard (RFC 8628)

    def start_device(self, client: str = "kiosk", **form: str) -> dict[str, Any]:
        reply = self.as_client(client, "device_authorization", **{"scope": SCOPE} | form)
        assert reply.status == 200, reply.text
        return dict(reply.json)

    def poll(self, device_code: str, client: str = "kiosk") -> Reply:
        return self.as_client(client, "token", grant_type=DEVICE_CODE, device_code=device_code)

    def answer_device(self, user_code: str | None, decision: str | None = None) -> dict[str, Any]:
        """Enter the code of a kiosk or another device on a phone, or take the `decision` about it there. This browser
        is that of the phone."""
        with self.database.transaction() as transaction:
            return approval.answer_device(self.provider(transaction), self.session, user_code, decision)

    # A clerk, and the person at the counter (RFC 8693)

    def read_card(self, clerk: Account, id_number: str, **changes: Any) -> dict[str, Any]:
        fields = {"client": "hall", "channel": "hall", "roles": clerk.roles, "scopes": ("cases",)} | changes
        actor = Actor(clerk.subject, **fields)
        return presence.prove_by_id_number(self.as_call(actor), id_number)

    def exchange_token(self, actor_token: str | None, subject_token: str | None, **changes: str | None) -> Reply:
        form = {
            "grant_type": TOKEN_EXCHANGE,
            "subject_token": subject_token,
            "subject_token_type": TOKEN_TYPE,
            "actor_token": actor_token,
            "actor_token_type": ACCESS_TOKEN,
        } | changes
        client = form.pop("client", None) or "hall"
        return self.as_client(client, "token", **{name: value for name, value in form.items() if value is not None})

    def end_session(self, decision: str | None = None, **parameters: str) -> dict[str, Any]:
        """Send the request with which a client signs out the person in this browser. Return the response."""
        with self.database.transaction() as transaction:
            provider = self.provider(transaction)
            return end_session.answer_end_session(provider, urlencode(parameters), self.session, decision)

    def userinfo(self, access_token: str) -> Reply:
        return self.call("userinfo", "", "GET", authorization=f"Bearer {access_token}")


def mail_of(account: Account) -> str:
    return f"{account.username}@example.org"


def login_page(client: str) -> dict[str, str]:
    """Return the response that leads to the sign-in page. It names the redirect URI of the client, which was checked,
    because the sign-in leads back there."""
    return {"page": "login", "redirect_uri": REDIRECTS[client]}


def basic(client: str, secret: str) -> str:
    return "Basic " + base64.b64encode(f"{client}:{secret}".encode()).decode()


def returned(page: dict[str, Any]) -> dict[str, str]:
    """Return the parameters that the client gets by a redirect or a posted form. Check that they name the issuer (RFC
    9207)."""
    assert page["page"] in ("redirect", "form_post"), page
    if page["page"] == "form_post":
        params = dict(page["fields"])
    else:
        params = {name: values[0] for name, values in parse_qs(urlsplit(page["location"]).query).items()}
    assert params.pop("iss") == BASE
    return params


def claims_of(token: str) -> dict[str, Any]:
    return dict(json.loads(jws.extract_compact(token.encode()).payload))


def header_of(token: str) -> dict[str, Any]:
    return dict(jws.extract_compact(token.encode()).headers())


def race(*calls):
    """Make all these calls at the same time, each in a thread, and return their results."""
    start, replies = threading.Barrier(len(calls)), []

    def run(call):
        start.wait(SLOW)
        replies.append(call())

    threads = [threading.Thread(target=run, args=(call,)) for call in calls]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(SLOW)
    return replies


def seed(database: Database) -> None:
    commands.seed_demo(Driver(database).as_call(), "notify-secret")
