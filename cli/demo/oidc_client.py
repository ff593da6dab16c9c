"""A small OpenID Connect client for the demo and the tests. It signs in like the clients of the four channels.

It can sign a person in as a browser would, sign a kiosk in with the person's phone, and get a token with which a clerk
acts for a citizen.
"""

from __future__ import annotations

from dataclasses import dataclass
from html.parser import HTMLParser
from typing import Any
from urllib.parse import parse_qs, urljoin, urlsplit

import httpx2
from authlib.common.security import generate_token
from authlib.integrations.base_client import MissingTokenError
from authlib.integrations.httpx_client import OAuth2Client

from chassis.net.ca_bundle import authorities

_MAX_STEPS = 10
DEVICE_CODE = "urn:ietf:params:oauth:grant-type:device_code"
TOKEN_EXCHANGE = "urn:ietf:params:oauth:grant-type:token-exchange"  # noqa: S105 (the name of a grant)
ACCESS_TOKEN = "urn:ietf:params:oauth:token-type:access_token"  # noqa: S105 (the name of a kind)
PRESENCE = "urn:onehall:params:oauth:token-type:presence"


@dataclass(frozen=True, slots=True)
class Client:
    """An OAuth client that is registered with the platform. If it has no secret, it is a public client."""

    client_id: str
    redirect_uri: str | None = None
    secret: str | None = None
    scope: str = "openid profile offline_access cases"


class SignInFailed(Exception):
    """The sign-in did not end with an authorization code. The argument says what the platform responded instead."""


def sign_in(
    base: str, client: Client, username: str, password: str, browser: httpx2.Client | None = None
) -> OAuth2Client:
    """Sign a person in with the authorization code flow and PKCE (S256), and return an HTTP client for `base` that
    sends the access token.

    `browser` is an HTTP client with the cookies of the person's browser. Without it, a new one is used.
    """
    if client.redirect_uri is None:
        raise ValueError(f"the client {client.client_id} has no redirect URI")
    if browser is None:
        with httpx2.Client(timeout=30, trust_env=False, verify=authorities()) as own:
            return sign_in(base, client, username, password, own)
    endpoints = _discover(base)
    session = _session(base, client, endpoints)
    verifier = generate_token(48)
    url, _ = session.create_authorization_url(endpoints["authorization_endpoint"], code_verifier=verifier)
    callback_url = authorize(browser, url, client.redirect_uri, username, password)
    # RFC 9207, section 2.4: refuse a response that another server than the platform has sent
    if parse_qs(urlsplit(callback_url).query).get("iss") != [endpoints["issuer"]]:
        raise SignInFailed("the answer is of another issuer")
    session.fetch_token(endpoints["token_endpoint"], authorization_response=callback_url, code_verifier=verifier)
    return session


def sign_in_device(base: str, client: Client, name: str, phone: httpx2.Client) -> OAuth2Client:
    """Sign a person in on a device without a keyboard, such as a kiosk (RFC 8628). Return an HTTP client that sends the
    access token.

    The device shows a code, and the person confirms the sign-in in the browser of their phone, where they must have
    signed in before. `name` is the device's name, which the phone shows.
    """
    endpoints = _discover(base)
    form = {"client_id": client.client_id, "scope": client.scope, "device_name": name}
    started = _request_json("POST", endpoints["device_authorization_endpoint"], data=form)
    # the device shows this URL as a QR code, and the phone opens it
    page = phone.get(started["verification_uri_complete"])
    if page.status_code != httpx2.codes.OK or name not in page.text:
        raise SignInFailed("the phone was not asked about the device")
    _submit(phone, page, {"decision": "allow"}).raise_for_status()
    session = _session(base, client, endpoints)
    session.fetch_token(endpoints["token_endpoint"], grant_type=DEVICE_CODE, device_code=started["device_code"])
    return session


def exchange(base: str, client: Client, clerk: OAuth2Client, presence_token: str) -> OAuth2Client:
    """Return an HTTP client with which the clerk acts for the citizen at the counter, by token exchange (RFC 8693). The
    clerk must be signed in. `presence_token` proves that the citizen is there."""
    endpoints = _discover(base)
    session = _session(base, client, endpoints)
    session.fetch_token(
        endpoints["token_endpoint"],
        grant_type=TOKEN_EXCHANGE,
        subject_token=presence_token,
        subject_token_type=PRESENCE,
        actor_token=get_access_token(clerk),
        actor_token_type=ACCESS_TOKEN,
        scope="cases",
    )
    return session


def introspect(base: str, client: Client, token: str) -> dict[str, Any]:
    """Token introspection: ask the platform whether a token of this client is valid and what it contains (RFC 7662),
    and return the response."""
    endpoint, credentials = _discover(base)["introspection_endpoint"], (client.client_id, client.secret or "")
    return _request_json("POST", endpoint, auth=credentials, data={"token": token})


def get_access_token(person: OAuth2Client) -> str:
    if person.token is None:
        raise MissingTokenError
    return str(person.token["access_token"])


def get_name(base: str, person: OAuth2Client) -> str:
    """Return the name of the person who is signed in, as the platform knows it."""
    return str(person.get(_discover(base)["userinfo_endpoint"]).raise_for_status().json()["name"])


def _session(base: str, client: Client, endpoints: dict[str, Any]) -> OAuth2Client:
    """Return an HTTP client that can get tokens for this OAuth client. If it gets a refresh token, it renews its access
    token by itself."""
    return OAuth2Client(
        client.client_id,
        client.secret,
        redirect_uri=client.redirect_uri,
        scope=client.scope,
        code_challenge_method="S256",
        token_endpoint_auth_method="client_secret_basic" if client.secret else "none",
        base_url=base,
        token_endpoint=endpoints["token_endpoint"],
        timeout=30,
        trust_env=False,
        verify=authorities(),
    )


def _discover(base: str) -> dict[str, Any]:
    return _request_json("GET", f"{base}/.well-known/openid-configuration")


def _request_json(method: str, url: str, **kwargs: Any) -> dict[str, Any]:
    # `trust_env=False` ignores a proxy for the internet that the environment may name, because the platform is reached
    # directly
    response = httpx2.request(method, url, timeout=30, trust_env=False, verify=authorities(), **kwargs)
    return dict(response.raise_for_status().json())


def authorize(browser: httpx2.Client, url: str, redirect_uri: str, username: str, password: str) -> str:
    """Do what a browser does in a sign-in: follow the redirects from the authorization endpoint to the client's
    redirect URI. On the way, fill in the pages that ask for a password or for consent. Return the last URL, which has
    the code."""
    response = browser.get(url)
    for _ in range(_MAX_STEPS):
        if response.has_redirect_location:
            location = urljoin(str(response.url), response.headers["Location"])
            if location.startswith(redirect_uri):
                return _require_code(location)
            response = browser.get(location)
        elif response.status_code == httpx2.codes.OK:
            response = _submit(browser, response, {"username": username, "password": password, "decision": "allow"})
        else:
            break
    raise SignInFailed(f"{response.status_code} from {urlsplit(str(response.url)).path}")


def _require_code(location: str) -> str:
    query = parse_qs(urlsplit(location).query)
    if "code" not in query:
        raise SignInFailed(query.get("error", ["no code"])[0])
    return location


def _submit(browser: httpx2.Client, page: httpx2.Response, known: dict[str, str]) -> httpx2.Response:
    form = _Form(page.text)
    fields = form.hidden | {name: value for name, value in known.items() if name in form.names}
    return browser.post(urljoin(str(page.url), form.action), data=fields)


class _Form(HTMLParser):
    """The form on a page that asks for a password or a decision: its action URL, its hidden fields, and the names of
    all fields."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.action, self.hidden, self.names = "", dict[str, str](), set[str]()
        self._done = False
        self.feed(html)

    def handle_starttag(self, tag: str, attributes: list[tuple[str, str | None]]) -> None:
        given = dict(attributes)
        if tag == "form" and not self._done:
            self.action, self.hidden, self.names = given.get("action") or "", {}, set()
        elif tag in ("input", "button") and given.get("name") and not self._done:
            self.names.add(str(given["name"]))
            if given.get("type") == "hidden":
                self.hidden[str(given["name"])] = given.get("value") or ""

    def handle_endtag(self, tag: str) -> None:
        self._done = self._done or (tag == "form" and bool({"password", "decision"} & self.names))
