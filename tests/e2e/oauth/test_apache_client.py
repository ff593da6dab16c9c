"""`mod_auth_openidc`: a department's web server lets in whom the platform signs in, without a line of code."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from urllib.parse import quote

import httpx2
import pytest

from cli.demo.stories import SECRET
from tests.support.servers.apache import Apache, guarding, require_installed
from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import wait_until
from tests.support.servers.third_party_clients import Person


@pytest.fixture(scope="module")
def apache(issuer: str, onehall: Callable[..., str]) -> Iterator[Apache]:
    require_installed()
    port = free_port()
    url = f"http://127.0.0.1:{port}"
    relying_party = json.loads(
        onehall(
            *("client", "add", f"apache-{port}", "--name", "Apache", "--scope", "openid profile email"),
            *("--redirect-uri", f"{url}/callback", "--post-logout-uri", f"{url}/out"),
            *("--backchannel-logout-uri", f"{url}/callback?logout=backchannel"),
        )
    )
    resource_server = json.loads(
        onehall("client", "add", f"api-{port}", "--grant", "client_credentials", "--scope", "introspect")
    )
    with guarding(port, issuer, relying_party, resource_server) as apache:
        yield apache


@pytest.fixture
def person(apache: Apache) -> Iterator[Person]:
    person = Person("citizen2", apache.redirect_uri)
    yield person
    person.close()


def sign_in(person: Person, apache: Apache) -> httpx2.Response:
    """Open a page that needs a sign-in, and sign in. The response comes from Apache, to which the provider has sent the
    browser back."""
    redirect = person.browser.get(f"{apache.url}/index.html")
    assert redirect.status_code == 302, apache.log.read_text()
    return person.browser.get(person.open(redirect.headers["Location"]), follow_redirects=True)


def test_apache_signs_people_in(apache: Apache, person: Person) -> None:
    page = sign_in(person, apache)
    assert page.status_code == 200, apache.log.read_text()
    assert page.url.path == "/index.html"
    assert page.headers["Person"] == "citizen2"
    assert person.browser.get(page.url).status_code == 200, "the person stays signed in"


def test_apache_honours_back_channel_logout(apache: Apache, person: Person, issuer: str) -> None:
    page = sign_in(person, apache)
    assert person.browser.post(f"{issuer}/logout").status_code == 303
    wait_until("Apache asks to sign in", lambda: person.browser.get(page.url).status_code == 302)


def test_apache_signs_people_out_everywhere(apache: Apache, person: Person, issuer: str) -> None:
    sign_in(person, apache)
    out = person.browser.get(
        f"{apache.redirect_uri}?logout={quote(f'{apache.url}/out', safe='')}", follow_redirects=True
    )
    # Apache sends the ID token along, so nobody has to confirm. Then the browser returns to the page that Apache wants
    assert (out.status_code, str(out.url)) == (200, f"{apache.url}/out"), apache.log.read_text()
    assert person.browser.get(f"{issuer}/account/").status_code == 303


def test_apache_rejects_a_callback_from_another_browser(apache: Apache, person: Person) -> None:
    redirect = person.browser.get(f"{apache.url}/index.html")
    callback_url = person.open(redirect.headers["Location"])
    with httpx2.Client() as other:
        assert other.get(callback_url, follow_redirects=True).status_code != 200


def test_apache_authorizes_api_clients_by_introspection(apache: Apache, issuer: str) -> None:
    grant = {"grant_type": "client_credentials"}
    response = httpx2.post(f"{issuer}/oauth/token", auth=("dept-civil-affairs", SECRET), data=grant)
    token = response.raise_for_status().json()["access_token"]

    def status_with(token: str) -> int:
        return httpx2.get(f"{apache.url}/programs", headers={"Authorization": f"Bearer {token}"}).status_code

    assert status_with(token) == 200, apache.log.read_text()
    assert status_with(token[:-8] + "AAAAAAAA") == 401
