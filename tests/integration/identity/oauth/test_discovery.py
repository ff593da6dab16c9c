"""The discovery document is true and complete (OpenID Connect Discovery 1.0; RFC 8414). The tests try everything that
it says."""

from __future__ import annotations

import json

import pytest

from gateway.i18n import LANGUAGES
from gateway.pages.auth import oauth_endpoints
from onehall.contracts.actors import FILE_SCOPE, REPORT_SCOPE
from onehall.contracts.errors import InvalidInput
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.tables import logout_notices
from services.identity.core.clients.domain import AUTH_METHODS, GRANTS, MACHINE_SCOPES, SCOPES
from services.identity.oauth.endpoints.router import ENDPOINTS
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.identity import oauth_driver
from tests.support.identity.oauth_driver import BASE, SECRETS, basic, claims_of, header_of, returned
from tests.support.repository import ROOT, find_files

REPORTS = {"grants": ("authorization_code", "client_credentials"), "department": "civil-affairs"}
"""What a client needs for the scope `cases:report`."""

RELEASED = ROOT / "tests/contract/released"
ALGORITHMS = ("ES256", "RS256", "PS256", "HS256", "none")
KNOWN = {
    "issuer",
    "authorization_endpoint",
    "end_session_endpoint",
    "token_endpoint",
    "revocation_endpoint",
    "introspection_endpoint",
    "userinfo_endpoint",
    "pushed_authorization_request_endpoint",
    "registration_endpoint",
    "device_authorization_endpoint",
    "jwks_uri",
    "scopes_supported",
    "response_types_supported",
    "response_modes_supported",
    "grant_types_supported",
    "subject_types_supported",
    "id_token_signing_alg_values_supported",
    "userinfo_signing_alg_values_supported",
    "dpop_signing_alg_values_supported",
    "token_endpoint_auth_methods_supported",
    "token_endpoint_auth_signing_alg_values_supported",
    "revocation_endpoint_auth_methods_supported",
    "revocation_endpoint_auth_signing_alg_values_supported",
    "introspection_endpoint_auth_methods_supported",
    "introspection_endpoint_auth_signing_alg_values_supported",
    "code_challenge_methods_supported",
    "prompt_values_supported",
    "acr_values_supported",
    "claims_supported",
    "ui_locales_supported",
    "authorization_response_iss_parameter_supported",
    "backchannel_logout_supported",
    "backchannel_logout_session_supported",
    "claims_parameter_supported",
    "request_parameter_supported",
    "request_uri_parameter_supported",
    "require_pushed_authorization_requests",
}
"""All members that the discovery document may have. Whoever adds a member must also add a test that it is true."""


@pytest.fixture
def driver(signed_in):
    return signed_in


@pytest.fixture
def document(driver):
    reply = driver.call("configuration", "", "GET")
    assert (reply.status, reply.headers["Content-Type"]) == (200, "application/json")
    return reply.json


def endpoints_of(document):
    return {name: url for name, url in document.items() if name.endswith(("_endpoint", "jwks_uri"))}


def is_accepted(driver, **changes):
    """Return whether the provider supports an authorization request with these parameters. If not, it must report to
    the client which one it does not support."""
    page = driver.authorize("rp-test", **changes)
    if page["page"] in ("login", "consent"):
        return True
    if page["page"] == "error":
        return False
    return returned(page).get("error") in (None, "consent_required", "login_required")


def test_the_document_has_only_members_that_are_tested_here(document):
    assert document.keys() == KNOWN


@pytest.mark.parametrize("release", sorted(file.parent.name for file in find_files(RELEASED, "discovery.json")))
def test_what_a_release_offered_is_still_there(document, release):
    released = json.loads((RELEASED / release / "discovery.json").read_text())
    assert released.keys() <= document.keys()
    for name, value in released.items():
        if isinstance(value, list):
            assert set(value) <= set(document[name]), name


def test_the_issuer_is_the_base_url(document):
    assert document["issuer"] == BASE


# Endpoints


def test_the_gateway_serves_every_endpoint(document):
    for name, url in endpoints_of(document).items():
        assert url.startswith(f"{BASE}/"), name
        assert is_served(url.removeprefix(BASE)), name


def test_every_endpoint_that_the_gateway_serves_is_advertised(document):
    advertised = {url.removeprefix(BASE) for url in endpoints_of(document).values()}
    served = {route.path for route in oauth_endpoints.router.routes if route.path.startswith("/oauth/")}
    # each client gets this URL when it registers
    assert served - advertised == {"/oauth/register/{client_id}"}


def test_the_document_is_found_by_both_standards():
    assert is_served("/.well-known/openid-configuration")
    assert is_served("/.well-known/oauth-authorization-server")
    assert not is_served("/.well-known/other")


def is_served(path):
    error = {"page": "error", "error": "x", "description": None}
    responses = {"identity.answer_authorization": error, "identity.answer_end_session": error}
    gateway = make_gateway_client(FakeRpc(responses))
    return any(gateway.request(method, path).status_code not in (404, 405) for method in ("GET", "POST"))


@pytest.mark.parametrize("endpoint", ENDPOINTS)
def test_every_endpoint_responds_to_its_methods_and_405_to_others(driver, endpoint):
    for method in ENDPOINTS[endpoint].methods:
        reply = driver.call(endpoint, "", method)
        assert reply.status in (200, 400, 401), reply.text
    reply = driver.call(endpoint, "", "PATCH")
    assert (reply.status, reply.headers["Allow"]) == (405, ", ".join(ENDPOINTS[endpoint].methods))


# Grants and clients


def test_advertised_grant_types_are_the_supported_ones(driver, document):
    client = driver.add_client(grants=("authorization_code", "refresh_token"))
    for grant in {*GRANTS, *document["grant_types_supported"], "password", "implicit"}:
        reply = driver.as_client(client.id, "token", grant_type=grant)
        is_served = reply.json["error"] != "unsupported_grant_type"
        assert is_served == (grant in document["grant_types_supported"]), grant


@pytest.mark.parametrize("name", ["token", "revocation", "introspection"])
def test_advertised_client_auth_methods_are_the_supported_ones(driver, document, name):
    endpoint = {"revocation": "revoke", "introspection": "introspect"}.get(name, name)
    methods = document[f"{name}_endpoint_auth_methods_supported"]
    assert methods
    for method in AUTH_METHODS:
        reply = proved_by(driver, method, endpoint)
        assert (reply.status not in (401, 403)) == (method in methods), f"{method}: {reply.text}"


def proved_by(driver, method, endpoint):
    form = {"grant_type": "refresh_token", "refresh_token": "none", "token": "none"}
    if method == "private_key_jwt":
        client = driver.add_signing_client().id
        return driver.by_assertion(endpoint, driver.assertion(client), **form)
    if method == "none":
        public = driver.add_client(secret_hash=None, auth_methods=("none",)).id
        return driver.call(endpoint, form | {"client_id": public})
    client = driver.add_client(auth_methods=(method,)).id
    if method == "client_secret_basic":
        return driver.call(endpoint, form, authorization=basic(client, SECRETS[client]))
    return driver.call(endpoint, form | {"client_id": client, "client_secret": SECRETS[client]})


# Authorization requests


@pytest.mark.parametrize(
    ("parameter", "metadata_key", "others"),
    [
        ("response_type", "response_types_supported", ["token", "id_token", "code id_token", "none"]),
        ("response_mode", "response_modes_supported", ["fragment", "jwt", "query.jwt", "form_post.jwt"]),
        ("prompt", "prompt_values_supported", ["create", "x"]),
        ("code_challenge_method", "code_challenge_methods_supported", ["plain", "s256"]),
    ],
)
def test_advertised_parameter_values_are_the_supported_ones(driver, document, parameter, metadata_key, others):
    assert document[metadata_key]
    for value in (*document[metadata_key], *others):
        assert is_accepted(driver, **{parameter: value}) == (value in document[metadata_key]), value


def test_response_modes_differ(driver):
    pages = {mode: driver.authorize("web", response_mode=mode)["page"] for mode in ("query", "form_post")}
    assert pages == {"query": "redirect", "form_post": "form_post"}


@pytest.mark.parametrize("parameter", ["request", "request_uri"])
def test_request_objects_are_not_taken(driver, document, parameter):
    assert document[f"{parameter}_parameter_supported"] is is_accepted(driver, **{parameter: "https://rp.example/x"})


def test_every_response_names_the_issuer(driver, document):
    assert document["authorization_response_iss_parameter_supported"]
    # `returned` checks the parameter `iss`
    assert returned(driver.authorize("web"))
    assert returned(driver.authorize("web", scope="root"))


def test_backchannel_logout_notices_carry_the_sid(driver, document):
    assert document["backchannel_logout_supported"]
    assert document["backchannel_logout_session_supported"]
    client = driver.add_client(backchannel_logout_uri="https://rp.example/out")
    sid = claims_of(driver.tokens(client.id)["id_token"])["sid"]
    with driver.database.transaction() as transaction:
        sessions.sign_out(driver.tx(transaction), driver.session)
        (notice,) = transaction.execute(logout_notices.delete().returning(logout_notices)).all()
    assert (notice.client_id, notice.sid) == (client.id, sid)


def test_pushed_authorization_requests_are_optional(driver, document):
    assert document["require_pushed_authorization_requests"] is False
    assert is_accepted(driver)


def test_every_advertised_scope_can_be_granted(driver, document):
    assert sorted(document["scopes_supported"]) == sorted(SCOPES)
    for scope in document["scopes_supported"]:
        if scope in MACHINE_SCOPES:
            # only a partner, which is no department, files cases for others
            owner = {"organisation": "city-bank"} if scope == FILE_SCOPE else {"department": "civil-affairs"}
            owner = {"hall": "east"} if scope == "tickets" else owner
            client = driver.add_client(grants=("client_credentials",), scopes=(scope,), **owner)
            reply = driver.as_client(client.id, "token", grant_type="client_credentials", scope=scope)
            assert reply.json["scope"] == scope
        elif scope == REPORT_SCOPE:
            assert driver.tokens(driver.add_client(scopes=(scope,), **REPORTS).id, scope=scope)["scope"] == scope
            assert driver.tokens("web", scope=f"openid {scope}")["scope"] == "openid"
        elif scope == "records":
            assert driver.tokens(driver.add_client(scopes=(scope,)).id, scope=scope)["scope"] == scope
            assert driver.tokens("web", scope="openid records")["scope"] == "openid"
        else:
            assert driver.tokens("web", scope=scope)["scope"] == scope
    # unknown scopes are ignored (OpenID Connect Core, section 3.1.2.1)
    assert driver.tokens("web", scope="openid root")["scope"] == "openid"


# Claims about a person


def test_advertised_claims_are_the_issued_ones(driver, document):
    scope = " ".join(scope for scope in document["scopes_supported"] if scope not in MACHINE_SCOPES)
    client = driver.add_client(scopes=tuple(scope.split()), userinfo_alg="ES256", **REPORTS)
    tokens = driver.tokens(client.id, scope=scope)
    issued_claims = (
        claims_of(driver.userinfo(tokens["access_token"]).text).keys() | claims_of(tokens["id_token"]).keys()
    )
    assert set(document["claims_supported"]) == issued_claims


def test_the_claims_parameter_is_supported(driver, document):
    assert document["claims_parameter_supported"]
    claims = json.dumps({"userinfo": {"email": None}, "id_token": {"name": None}})
    tokens = driver.tokens("rp-test", scope="openid", claims=claims)
    assert "email" in driver.userinfo(tokens["access_token"]).json
    assert "name" in claims_of(tokens["id_token"])


def test_levels_of_assurance(driver, document):
    stated = claims_of(driver.tokens("rp-test")["id_token"])["acr"]
    assert stated in document["acr_values_supported"]
    demand = json.dumps({"id_token": {"acr": {"essential": True, "values": document["acr_values_supported"]}}})
    assert claims_of(driver.tokens("rp-test", claims=demand)["id_token"])["acr"] in document["acr_values_supported"]


def test_subject_types(driver, document):
    assert document["subject_types_supported"] == ["public", "pairwise"]
    pairwise = driver.add_client(subject_type="pairwise")
    subjects = [claims_of(driver.tokens(client)["id_token"])["sub"] for client in ("rp-test", pairwise.id)]
    assert subjects[0] == driver.account.subject != subjects[1]


@pytest.mark.parametrize("what", ["id_token", "userinfo"])
def test_algorithms_of_signatures(driver, document, what):
    advertised = document[f"{what}_signing_alg_values_supported"]
    for algorithm in ALGORITHMS:
        try:
            client = driver.add_client(**{f"{what}_alg": algorithm})
        except InvalidInput:
            assert algorithm not in advertised
            continue
        tokens = driver.tokens(client.id)
        signed = tokens["id_token"] if what == "id_token" else driver.userinfo(tokens["access_token"]).text
        assert header_of(signed)["alg"] == algorithm
        assert algorithm in advertised


def test_algorithms_of_assertions(driver, document):
    advertised = document["token_endpoint_auth_signing_alg_values_supported"]
    for endpoint in ("revocation", "introspection"):
        assert document[f"{endpoint}_endpoint_auth_signing_alg_values_supported"] == advertised
    keys = {"ES256": oauth_driver.CLIENT_KEY, "RS256": oauth_driver.RSA_KEY, "PS256": oauth_driver.RSA_KEY}
    for algorithm, key in keys.items():
        client = driver.add_signing_client(key).id
        reply = driver.by_assertion("revoke", driver.assertion(client, key, {"alg": algorithm}), token="none")
        assert (reply.status == 200) == (algorithm in advertised), algorithm


def test_the_keys_are_those_of_the_algorithms(driver, document):
    keys = driver.call("jwks", "", "GET").json["keys"]
    assert {key["alg"] for key in keys} == set(document["id_token_signing_alg_values_supported"])


def test_languages_are_those_of_the_pages(document):
    assert sorted(document["ui_locales_supported"]) == sorted(LANGUAGES)
