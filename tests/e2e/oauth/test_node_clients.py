"""Relying parties in Node: `openid-client` and `oauth4webapi`, which register, sign people in and check our
responses."""

from __future__ import annotations

import os
import secrets
import subprocess
from collections.abc import Callable
from contextlib import closing
from typing import Any

import httpx2
import pytest

from cli.demo.oidc_client import ACCESS_TOKEN, Client, sign_in
from cli.demo.stories import PASSWORD, SECRET
from gateway.styles.node import node
from services.identity.core.clients.domain import SIGNING_ALGORITHMS
from services.identity.demo import PARTICULARS
from tests.harness.variants import long
from tests.node import MODULES
from tests.support.repository import ROOT
from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import SLOW
from tests.support.servers.third_party_clients import REDIRECT_URI, Person, play

EXAMPLE = ROOT / "docs/integrate/sign-in.mjs"

Play = Callable[..., Any]

algorithms = pytest.mark.parametrize(
    "algorithm", [SIGNING_ALGORITHMS[0], *(long(name) for name in SIGNING_ALGORITHMS[1:])]
)


@pytest.fixture
def given(issuer: str, registration_token: str, person: Person) -> Play:
    def run(script: str, scenario: str, **more: Any) -> Any:
        facts = {"issuer": issuer, "registrationToken": registration_token, "redirectUri": REDIRECT_URI} | more
        return play(script, person.open, scenario=scenario, **facts)

    return run


def test_openid_client_registers_signs_in_refreshes_and_revokes(given: Play, issuer: str) -> None:
    result = given("openid_client", "registersAndSignsIn")
    assert result["iss"] == result["claims"]["iss"] == issuer
    assert result["person"]["email"] == "citizen@example.org"
    assert result["person"]["sub"] == result["claims"]["sub"]
    assert result["isRotated"]
    assert result["active"]["active"]
    assert result["active"]["sub"] == result["claims"]["sub"]
    assert result["afterRevocation"] == "invalid_grant"


@algorithms
def test_openid_client_signs_out_and_gets_a_back_channel_logout(
    issuer: str, registration_token: str, person: Person, algorithm: str
) -> None:
    def go(url: str) -> str:
        is_sign_out = url.startswith(f"{issuer}/oauth/logout")
        return str(person.browser.get(url).headers["Location"]) if is_sign_out else person.open(url)

    facts = {"issuer": issuer, "registrationToken": registration_token, "redirectUri": REDIRECT_URI}
    result = play("openid_client", go, **facts, scenario="signsOut", algorithm=algorithm)
    assert result["returned"] == f"{REDIRECT_URI}/out?state=s"
    assert result["payload"]["events"] == {"http://schemas.openid.net/event/backchannel-logout": {}}
    assert {name: result["payload"][name] for name in ("sub", "sid")} == {
        name: result["claims"][name] for name in ("sub", "sid")
    }
    assert "nonce" not in result["payload"]


@algorithms
def test_openid_client_pushes_a_signed_request_and_gets_dpop_tokens(given: Play, issuer: str, algorithm: str) -> None:
    result = given("openid_client", "pushesSignsAndBinds", algorithm=algorithm)
    assert result["iss"] == issuer
    assert result["person"]["sub"] == result["subject"]
    assert result["tokenType"] == result["renewedTokenType"] == "dpop"
    assert result["cases"] == 200
    assert "CHALLENGE" in result["withoutProof"]


def test_openid_client_signs_in_as_an_app_on_any_port(given: Play) -> None:
    result = given("openid_client", "signsInAsApp")
    assert result["subject"]
    assert result["isRotated"]


def test_openid_client_gets_login_required_if_nobody_is_signed_in(given: Play, issuer: str, person: Person) -> None:
    # the browser is new, so nobody is signed in, and the provider sends it back at once
    facts = {"issuer": issuer, "redirectUri": REDIRECT_URI, "scenario": "isToldNo"}
    result = play("openid_client", lambda url: str(person.browser.get(url).headers["Location"]), **facts)
    assert result == "login_required"


def test_openid_client_uses_client_credentials_for_a_department(given: Play) -> None:
    result = given("openid_client", "worksForADepartment", clientId="dept-civil-affairs", clientSecret=SECRET)
    assert result == {"status": 200, "active": True, "clientId": "dept-civil-affairs", "hasRefreshToken": False}


def test_openid_client_completes_the_device_flow(issuer: str, person: Person) -> None:
    def allow(authorization: dict[str, Any]) -> None:
        query = {"client_id": "app", "response_type": "code", "redirect_uri": REDIRECT_URI, "scope": "openid"}
        challenge = {"code_challenge": "a" * 43, "code_challenge_method": "S256"}
        person.open(str(httpx2.URL(f"{issuer}/oauth/authorize", params=query | challenge)))
        page = person.browser.get(authorization["verification_uri_complete"])
        assert authorization["user_code"] in page.text
        form = {"user_code": authorization["user_code"], "decision": "allow"}
        person.browser.post(authorization["verification_uri"], data=form).raise_for_status()

    result = play("openid_client", person.open, allow, issuer=issuer, scenario="waitsForAPhone", interval=0.2)
    assert result["person"]["preferred_username"] == "citizen"
    assert result["again"] == "invalid_grant"


def test_openid_client_exchanges_tokens_at_the_counter(given: Play, issuer: str) -> None:
    clerk = sign_in(issuer, Client("hall", f"{issuer}/hall/callback", SECRET), "clerk", PASSWORD)
    with closing(clerk):
        proof = clerk.post("/api/v1/presence", json={"id_number": PARTICULARS["citizen"].id_number})
        result = given(
            *("openid_client", "actsForSomebody"),
            clientSecret=SECRET,
            presenceToken=proof.raise_for_status().json()["presence_token"],
            actorToken=clerk.token["access_token"],
        )
    assert result["active"]
    assert result["channel"] == "hall"
    assert result["act"]["sub"] != result["sub"]
    assert result["refused"] == result["again"] == "invalid_request"
    assert result["issuedTokenType"] == ACCESS_TOKEN


def test_the_example_of_the_guide_signs_somebody_in(issuer: str, onehall: Callable[..., str]) -> None:
    redirect_uri = f"http://127.0.0.1:{free_port()}/callback"
    name = f"guide-{secrets.token_hex(4)}"
    options = ("--secret", "s+3 cret", "--redirect-uri", redirect_uri, "--scope", "openid profile")
    onehall("client", "add", name, *options)
    yours = {"ISSUER": issuer, "CLIENT_ID": name, "CLIENT_SECRET": "s+3 cret", "REDIRECT_URI": redirect_uri}
    # a script without a file finds its modules in the folder where it is started
    command = [*node(), "--input-type=module", "--eval", EXAMPLE.read_text()]
    with (
        closing(Person(redirect_uri=redirect_uri)) as person,
        subprocess.Popen(command, cwd=MODULES.parent, env=os.environ | yours, stdout=subprocess.PIPE, text=True) as run,
    ):
        assert run.stdout is not None
        opened = run.stdout.readline().removeprefix("Open ").strip()
        try:
            assert httpx2.get(person.open(opened)).text.startswith("Signed in: ")
            assert run.wait(SLOW) == 0
        finally:
            run.kill()


def test_oauth4webapi_finds_no_departure_from_the_standards(given: Play) -> None:
    result = given("oauth4webapi", "holdsUsToTheStandards")
    assert result["person"]["sub"] == result["believed"]["sub"] == result["claims"]["sub"]
    assert result["claims"]["auth_time"]
    assert "cases" in result["believed"]["scope"].split()
    assert result["introspected"]
    assert result["replayed"] == "invalid_grant"


def test_oauth4webapi_discovers_by_rfc_8414_and_proves_its_key(given: Play) -> None:
    result = given("oauth4webapi", "bindsWhatItPushes")
    assert result["tokenType"] == "dpop"
    assert result["believed"]["jkt"] == result["thumbprint"]
