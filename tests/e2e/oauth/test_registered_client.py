"""A third-party client uses dynamic registration, pushed authorization requests (PAR), `private_key_jwt` and the
response mode `form_post`. Everything runs over HTTP and in a real browser, which applies the content security policy of
the pages."""

from __future__ import annotations

import secrets
import threading
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs

import httpx2
import pytest
from authlib.common.security import generate_token
from authlib.oauth2.rfc7636 import create_s256_code_challenge
from joserfc import jwt
from joserfc.jwk import ECKey
from playwright.sync_api import Page, expect

from cli.demo.stories import PASSWORD
from gateway.i18n import CATALOGUES
from services.identity.oauth.clients.client_assertion import TYPE
from tests.harness.variants import languages, with_and_without_scripts
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import browser, visiting  # noqa: F401 - a fixture
from tests.support.servers.processes import wait_until


class Callback:
    """The server of a client to which browsers return after the sign-in. `responses` are the forms that they have
    posted to it."""

    def __init__(self) -> None:
        self.responses: list[dict[str, str]] = []
        callback = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["content-length"])).decode()
                callback.responses.append({name: values[0] for name, values in parse_qs(body).items()})
                self.send_response(200)
                self.end_headers()
                self.wfile.write(b"signed in")

            def log_message(self, *_: Any) -> None:
                """Stay silent."""

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self._server.server_address[1]}/callback"
        threading.Thread(target=self._server.serve_forever, args=(0.05,), daemon=True).start()

    def close(self) -> None:
        self._server.shutdown()
        self._server.server_close()


class RelyingParty:
    """An application that has registered itself as an OpenID Connect client of the platform."""

    def __init__(self, base: str, registration_token: str, callback: Callback) -> None:
        self.key = ECKey.generate_key("P-256")
        self.callback = callback
        self.endpoints = httpx2.get(f"{base}/.well-known/openid-configuration").raise_for_status().json()
        metadata = {
            "client_name": "Library of the people",
            "redirect_uris": [callback.url],
            "token_endpoint_auth_method": "private_key_jwt",
            "jwks": {"keys": [self.key.as_dict(private=False)]},
            "require_pushed_authorization_requests": True,
            "scope": "openid profile email",
        }
        headers = {"Authorization": f"Bearer {registration_token}"}
        response = httpx2.post(self.endpoints["registration_endpoint"], json=metadata, headers=headers)
        assert response.status_code == 201, response.text
        self.registered = response.json()
        self.id = self.registered["client_id"]

    def post(self, endpoint: str, **form: str) -> httpx2.Response:
        now = int(time.time())
        claims = {"iss": self.id, "sub": self.id, "aud": self.endpoints["issuer"], "exp": now + 60, "iat": now}
        assertion = jwt.encode({"alg": "ES256"}, claims | {"jti": secrets.token_hex(16)}, self.key)
        proof = {"client_id": self.id, "client_assertion_type": TYPE, "client_assertion": assertion}
        return httpx2.post(self.endpoints[f"{endpoint}_endpoint"], data=form | proof)

    def push(self, verifier: str, **more: str) -> str:
        """Send an authorization request to the provider in advance (a pushed request). Return the URL at which the
        person then signs in."""
        request = {
            "response_type": "code",
            "redirect_uri": self.callback.url,
            "scope": "openid profile",
            "response_mode": "form_post",
            "state": "a b&c",
            "code_challenge": create_s256_code_challenge(verifier),
            "code_challenge_method": "S256",
        }
        pushed = self.post("pushed_authorization_request", **request | more)
        assert pushed.status_code == 201, pushed.text
        query = {"client_id": self.id, "request_uri": pushed.json()["request_uri"]}
        return str(httpx2.URL(self.endpoints["authorization_endpoint"], params=query))


@pytest.fixture(scope="module")
def base(platform):
    return platform.environment["ONEHALL_BASE_URL"]


@pytest.fixture(scope="module")
def callback() -> Iterator[Callback]:
    callback = Callback()
    yield callback
    callback.close()


@pytest.fixture(scope="module")
def relying_party(base, callback, registration_token) -> RelyingParty:
    return RelyingParty(base, registration_token, callback)


def sign_in(page: Page, url: str) -> None:
    """Sign in on the page to which the client has sent the person, and allow the client to read their data. The page is
    in the language that the client has asked for, and the client has also sent the user name."""
    translate = CATALOGUES["zh-Hant"]
    page.context.clear_cookies()
    page.goto(url)
    expect(page.locator("html")).to_have_attribute("lang", "zh-Hant")
    expect(page.locator("#username")).to_have_value("citizen2")
    page.locator("#password").fill(PASSWORD)
    page.locator("form:has(#password) button").click()
    page.get_by_role("heading", name=translate("consent.title", client="Library of the people")).wait_for()
    page.locator("button[name=decision][value=allow]").click()


HINTS = {"login_hint": "citizen2", "ui_locales": "fr zh-TW en", "prompt": "consent"}


@pytest.mark.slow
@with_and_without_scripts
def test_a_person_signs_in_to_a_dynamically_registered_client(browser, base, relying_party, scripts):  # noqa: F811
    verifier, before = generate_token(48), len(relying_party.callback.responses)
    with visiting(browser, base, scripts=scripts) as page:
        sign_in(page, relying_party.push(verifier, **HINTS))
        if not scripts:
            page.get_by_role("button", name=CATALOGUES["zh-Hant"]("form-post.button"), exact=True).click()
        page.wait_for_url(relying_party.callback.url)
    wait_until("the program has its answer", lambda: len(relying_party.callback.responses) == before + 1)
    response = relying_party.callback.responses[-1]
    assert (response["state"], response["iss"]) == ("a b&c", base)
    form = {"grant_type": "authorization_code", "code": response["code"], "redirect_uri": relying_party.callback.url}
    tokens = relying_party.post("token", **form, code_verifier=verifier)
    assert tokens.status_code == 200, tokens.text
    headers = {"Authorization": f"Bearer {tokens.json()['access_token']}"}
    person = httpx2.get(relying_party.endpoints["userinfo_endpoint"], headers=headers).json()
    assert person["preferred_username"] == "citizen2"


def test_a_client_that_requires_pushed_requests_gets_invalid_request_without_one(base, relying_party):
    query = {
        "client_id": relying_party.id,
        "redirect_uri": relying_party.callback.url,
        "response_type": "code",
        "scope": "openid",
    }
    challenge = {"code_challenge": create_s256_code_challenge(generate_token(48)), "code_challenge_method": "S256"}
    response = httpx2.get(relying_party.endpoints["authorization_endpoint"], params=query | challenge)
    assert "error=invalid_request" in response.headers["Location"]
    assert f"iss={httpx2.QueryParams({'iss': base})}".removeprefix("iss=") in response.headers["Location"]


@pytest.mark.slow
@languages
def test_the_form_post_page_is_accessible(browser, base, relying_party, language):  # noqa: F811
    hints = {"ui_locales": language, "prompt": "consent"}
    with visiting(browser, base, language) as page:
        # without this script, the page stays open until the test has checked it
        page.route("**/form-post.js", lambda route: route.abort())
        page.goto(relying_party.push(generate_token(48), **hints))
        page.locator("#username").fill("citizen2")
        page.locator("#password").fill(PASSWORD)
        page.locator("form:has(#password) button").click()
        page.locator("button[name=decision][value=allow]").click()
        page.locator("#form-post button").wait_for()
        # the button may be there before the styles
        page.wait_for_load_state()
        require_for_everybody(page, language)


def test_a_client_reads_and_deletes_its_registration(base, relying_party):
    registered = relying_party.registered
    headers = {"Authorization": f"Bearer {registered['registration_access_token']}"}
    assert httpx2.get(registered["registration_client_uri"], headers=headers).json()["client_name"]
    assert httpx2.delete(registered["registration_client_uri"], headers=headers).status_code == 204
    assert relying_party.post("token", grant_type="authorization_code", code="x").status_code == 401
