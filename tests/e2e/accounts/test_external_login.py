"""People sign in with an external login, from the button to the page that they wanted, and out again."""

from __future__ import annotations

import json
import re
import secrets
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import httpx2
import pytest

from cli.demo.oidc_client import Client, authorize, sign_in
from tests.harness.variants import long
from tests.support.fakes.oauth_provider import Provider
from tests.support.servers import oidc_provider
from tests.support.servers.command_line import call_command
from tests.support.servers.oidc_provider import free_issuer, new_person, running
from tests.support.servers.processes import wait_until
from tests.support.servers.third_party_clients import REDIRECT_URI, play

pytestmark = pytest.mark.replicated("identity")

LABELS = ("--label", "zh-Hans=省网", "--label", "zh-Hant=省網", "--label", "en=the province")


class City:
    """The platform, with an external login that an operator has added."""

    def __init__(self, base: str, onehall: Any, folder: Path) -> None:
        self.base, self.onehall, self._folder = base, onehall, folder
        self.name, self.issuer = f"city-{secrets.token_hex(4)}", free_issuer()
        self.provider = ExitStack()

    def add(self, **settings: str) -> dict[str, str]:
        secret = self._folder / "secret"
        secret.write_text(oidc_provider.SECRET)
        given = {"client_id": "onehall", "client_secret": f"@{secret}", "document_claim": "id_number"} | settings
        options = [part for name, value in given.items() for part in ("--set", f"{name}={value}")]
        added = self.onehall("upstream", "add", self.name, "--issuer", self.issuer, *LABELS, *options)
        return dict(json.loads(added))

    def open(self) -> None:
        self.onehall("upstream", "open", self.name)
        self.wait_for_button()

    def wait_for_button(self) -> None:
        with httpx2.Client() as browser:
            page = self.sign_in_page(browser).url
            # each replica of `identity` learns of it by itself, and they respond in turn
            wait_until("the button", lambda: all(self.name in browser.get(page).text for _ in range(6)))

    def sign_in_page(self, browser: httpx2.Client) -> httpx2.Response:
        return browser.get(f"{self.base}/login/start?next=/cases", follow_redirects=True)

    def button(self, browser: httpx2.Client) -> str:
        return self.base + links(self.sign_in_page(browser).text, f"/login/with/{self.name}")[0]

    def press(self, browser: httpx2.Client) -> httpx2.Response:
        return browser.get(self.button(browser), follow_redirects=True)

    def go_on(self, browser: httpx2.Client, page: httpx2.Response) -> httpx2.Response:
        """Press "continue" on the page that says who has come back."""
        (seen,) = re.findall(r'name="seen" value="(\w+)"', page.text)
        return browser.post(page.url, data={"seen": seen}, follow_redirects=True)


def links(page: str, to: str) -> list[str]:
    return [each.replace("&amp;", "&") for each in re.findall(rf'href="({re.escape(to)}[^"]*)"', page)]


@pytest.fixture
def city(issuer: str, onehall: Any, tmp_path: Path) -> Iterator[City]:
    city = City(issuer, onehall, tmp_path)
    yield city
    onehall("upstream", "remove", city.name, "--yes")


@pytest.fixture(scope="module")
def open_cities(issuer: str, onehall: Any, tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[City]]:
    """One city for each test that takes `open_city`. They are opened together, because the replicas learn of it only
    every few seconds."""
    cities = []
    with ExitStack() as ends:
        for _ in range(4):
            city = City(issuer, onehall, tmp_path_factory.mktemp("city"))
            ends.enter_context(city.provider).enter_context(running(city.issuer, city.base, city.name, new_person()))
            city.add(checked_levels="*")
            ends.callback(onehall, "upstream", "remove", city.name, "--yes")
            onehall("upstream", "open", city.name)
            cities.append(city)
        yield cities


@pytest.fixture
def open_city(open_cities: list[City]) -> City:
    """A city whose external login runs and is offered. Its person has never been here."""
    city = open_cities.pop()
    city.wait_for_button()
    return city


@pytest.fixture
def browser() -> Iterator[httpx2.Client]:
    with httpx2.Client(headers={"accept-language": "en"}) as browser:
        yield browser


@pytest.mark.slow
@pytest.mark.parametrize(("algorithm", "clock"), [("RS256", 600), long("ES256", -600)])
def test_a_first_external_sign_in_takes_two_clicks_and_ends_at_the_requested_page(city, browser, algorithm, clock):
    person = new_person()
    with running(city.issuer, city.base, city.name, person, algorithm, clock):
        urls = city.add(checked_levels="*")
        with httpx2.Client(follow_redirects=True) as operator:
            trial_page = operator.get(urls["try"]).text
        assert person["id_number"] in trial_page
        assert person["sub"] in trial_page
        city.open()
        first = city.press(browser)
        assert first.url.path == "/login/arrived"
        assert "王*明" in first.text
        assert person["id_number"] not in first.text
        offered = city.go_on(browser, first)
        (later,) = links(offered.text, "/oauth/authorize") or links(offered.text, "/login/start")
        assert browser.get(city.base + later, follow_redirects=True).url.path == "/cases"
    # the provider has new keys under the old name, and forgets who is signed in
    with running(city.issuer, city.base, city.name, person, algorithm, clock), httpx2.Client() as phone:
        assert city.press(phone).url.path == "/cases"
        out = phone.post(f"{city.base}/logout", follow_redirects=True)
        assert out.url.path == "/signed-out"
        there = phone.get(f"{city.base}/signed-out/upstream", follow_redirects=True)
        assert there.url.host == "127.0.0.1"
        assert str(there.url).startswith(city.issuer), "the session there ends, too"
        assert phone.get(f"{city.base}/cases").status_code == 303


@pytest.mark.slow
def test_a_third_party_oidc_client_works_with_an_external_login(open_city, browser, registration_token):
    city = open_city
    city.go_on(browser, city.press(browser))

    def go(url: str) -> str:
        with closing(httpx2.Client()) as fresh:
            page = fresh.get(url, follow_redirects=True)
            button = city.base + links(page.text, f"/login/with/{city.name}")[0]
            response = fresh.get(button)
            while response.is_redirect and not response.headers["location"].startswith(REDIRECT_URI):
                response = fresh.get(response.url.join(response.headers["location"]))
            if response.is_redirect:
                return str(response.headers["location"])
            return authorize(fresh, url, REDIRECT_URI, "", "")

    facts = {"issuer": city.base, "registrationToken": registration_token, "redirectUri": REDIRECT_URI}
    result = play("openid_client", go, **facts, scenario="registersAndSignsIn")
    assert result["person"]["sub"] == result["claims"]["sub"]


@pytest.mark.slow
def test_rp_initiated_logout_redirects_through_the_upstream_and_back(open_city, browser, onehall):
    city, out = open_city, "http://127.0.0.1:9557/out"
    name = f"rp-{secrets.token_hex(4)}"
    given = ("--redirect-uri", REDIRECT_URI, "--post-logout-uri", out, "--scope", "openid profile", "--first-party")
    secret = json.loads(onehall("client", "add", name, *given))["client_secret"]
    client = Client(name, REDIRECT_URI, secret, "openid profile")
    city.go_on(browser, city.press(browser))
    with closing(sign_in(city.base, client, "", "", browser)) as signed_in:
        params = {"id_token_hint": signed_in.token["id_token"], "post_logout_redirect_uri": out, "state": "s-1"}
    gone = browser.get(f"{city.base}/oauth/logout", params=params, follow_redirects=True)
    assert gone.headers["refresh"] == "1; url=/signed-out/upstream"
    assert browser.get(f"{city.base}/cases").status_code == 303, "the session here ends first"
    there = browser.get(f"{city.base}/signed-out/upstream", follow_redirects=True)
    action, token = re.findall(r'action="([^"]+)"[^>]*>\s*<input [^>]*value="([^"]+)"', there.text)[0]
    response = browser.post(there.url.join(action), data={"xsrf": token, "logout": "yes"})
    while not (location := response.headers["location"]).startswith(out):
        response = browser.get(response.url.join(location))
    assert location == f"{out}?state=s-1"


@pytest.mark.attack("login CSRF by the response of an external login")
@pytest.mark.slow
def test_login_csrf_a_code_of_another_browser_is_not_used_and_a_reload_is_harmless(open_city, browser):
    city = open_city
    city.go_on(browser, city.press(browser))
    with httpx2.Client() as new:
        response = browser.get(city.button(new))
    while not response.headers.get("location", "").startswith(f"{city.base}/login/from/"):
        response = browser.get(response.url.join(response.headers["location"]))
    callback = response.headers["location"]
    with httpx2.Client() as other:
        page = other.get(callback, follow_redirects=True)
        assert page.url.path == "/login/arrived", "it is asked first, after a sign-in of its own"
        assert "王*明" in page.text
    for _ in range(2):
        assert browser.get(callback, follow_redirects=True).status_code == 200


@pytest.mark.slow
def test_a_failing_upstream_is_reported_and_the_password_form_is_offered(open_city, browser, platform):
    city = open_city
    city.provider.close()
    page = city.press(browser)
    assert (page.status_code, page.url.path) == (200, "/login")
    assert "You can’t sign in with the province now" in page.text
    assert 'name="password"' in page.text
    code, output, _ = call_command(platform.environment, "doctor")
    assert code == 1
    assert f"onehall upstream try {city.name}" in output


def test_a_wrong_issuer_url_is_reported_before_anything_is_saved(onehall, platform):
    provider, name = Provider("onehall", "secret", "token"), f"city-{secrets.token_hex(4)}"
    given = ("--issuer", provider.issuer, "--set", "client_id=onehall", *LABELS)
    with provider.running():
        code, _, output = call_command(platform.environment, "upstream", "add", name, *given)
    assert code == 2
    assert "unreadable (authorization_endpoint)" in output
    assert name not in onehall("upstream", "list")
