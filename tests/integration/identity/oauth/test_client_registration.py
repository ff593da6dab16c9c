"""Dynamic registration: who may register, as what, and who may change it (RFC 7591, RFC 7592)."""

from __future__ import annotations

import json

import pytest
from joserfc.jwk import ECKey, OctKey, OKPKey, RSAKey

from services.identity import commands
from services.identity.core import store
from tests.support.identity.client_registration import CALLBACK, MINIMAL, register, registered, send, token_for
from tests.support.identity.oauth_driver import CLIENT_KEY, REDIRECTS, SECRETS, basic, race


def manage(driver, client, method, document="", token=None):
    path = client["registration_client_uri"].partition("/oauth/")[2]
    return send(driver, "registration", document, token or client["registration_access_token"], method, path)


def stored(driver, client):
    with driver.database.transaction() as transaction:
        return store.get_client(transaction, client["client_id"])


# Registering


def test_a_stranger_registers_and_gets_the_defaults(driver):
    reply = register(driver)
    assert (reply.status, reply.headers["Cache-Control"]) == (201, "no-store")
    client = reply.json
    assert client["registration_client_uri"].endswith(f"/oauth/register/{client['client_id']}")
    assert client["client_secret_expires_at"] == 0
    assert len(client["client_secret"]) >= 43
    expected = {
        "redirect_uris": [CALLBACK],
        "token_endpoint_auth_method": "client_secret_basic",
        "grant_types": ["authorization_code"],
        "response_types": ["code"],
        "scope": "openid profile email",
        "id_token_signed_response_alg": "RS256",
        "subject_type": "public",
        "require_pushed_authorization_requests": False,
    }
    assert {name: client[name] for name in expected} == expected


def test_a_registered_client_is_a_client(driver):
    client = registered(
        driver, scope="openid email offline_access", grant_types=["authorization_code", "refresh_token"]
    )
    REDIRECTS[client["client_id"]], SECRETS[client["client_id"]] = CALLBACK, client["client_secret"]
    driver.sign_in(driver.register())
    params = {"scope": "openid email offline_access"}
    assert driver.authorize(client["client_id"], **params)["page"] == "consent"
    assert driver.tokens(client["client_id"], **params)["refresh_token"]


def test_a_stranger_is_never_first_party(driver):
    client = registered(driver, first_party=True, channel="hall", department="civil-affairs", organisation="x")
    known = stored(driver, client)
    assert (known.first_party, known.channel, known.department, known.organisation) == (False, "web", None, None)


def test_what_is_unknown_is_ignored_and_null_is_nothing(driver):
    client = registered(
        driver, tos_uri="https://rp.example/tos", contacts=["a@rp.example"], scope=None, client_name=None
    )
    assert client["scope"] == "openid profile email"
    assert client["client_name"] == client["client_id"]
    assert "tos_uri" not in client


def test_without_an_auth_method_the_secret_is_accepted_by_basic_or_post(driver):
    client = registered(driver)
    name, secret = client["client_id"], client["client_secret"]
    form = {"token": "none"}
    assert driver.call("revoke", form, authorization=basic(name, secret)).status == 200
    assert driver.call("revoke", form | {"client_id": name, "client_secret": secret}).status == 200
    explicit = registered(driver, token_endpoint_auth_method="client_secret_basic")
    name, secret = explicit["client_id"], explicit["client_secret"]
    assert driver.call("revoke", form | {"client_id": name, "client_secret": secret}).status == 401


@pytest.mark.parametrize(
    ("metadata", "has_secret"),
    [
        ({"token_endpoint_auth_method": "none"}, False),
        ({"token_endpoint_auth_method": "client_secret_post"}, True),
        (
            {"token_endpoint_auth_method": "private_key_jwt", "jwks": {"keys": [CLIENT_KEY.as_dict(private=False)]}},
            False,
        ),
    ],
)
def test_a_client_chooses_its_auth_method(driver, metadata, has_secret):
    client = registered(driver, **metadata)
    assert ("client_secret" in client) is has_secret
    assert client["token_endpoint_auth_method"] == metadata["token_endpoint_auth_method"]
    assert stored(driver, client).auth_methods == (metadata["token_endpoint_auth_method"],)


@pytest.mark.parametrize(
    "uri", ["https://rp.example/logout?x=y", "http://127.0.0.1:9000/out", "https://rp.example:8443/"]
)
def test_a_client_registers_a_backchannel_logout_uri(driver, uri):
    client = registered(driver, backchannel_logout_uri=uri)
    assert client["backchannel_logout_uri"] == uri
    # every logout token names the session, even if the client has not asked for this
    assert client["backchannel_logout_session_required"] is True
    assert stored(driver, client).backchannel_logout_uri == uri


def test_a_client_asks_for_more_safety(driver):
    params = {
        "require_pushed_authorization_requests": True,
        "dpop_bound_access_tokens": True,
        "subject_type": "pairwise",
        "id_token_signed_response_alg": "RS256",
        "userinfo_signed_response_alg": "ES256",
    }
    client, known = registered(driver, **params), None
    known = stored(driver, client)
    assert {name: client[name] for name in params} == params
    assert (known.require_par, known.requires_dpop, known.subject_type) == (True, True, "pairwise")
    assert (known.id_token_alg, known.userinfo_alg) == ("RS256", "ES256")


@pytest.mark.parametrize(
    "uris",
    [
        ["http://127.0.0.1/callback"],
        ["http://[::1]:8000/callback"],
        ["http://localhost:3000/callback"],
        ["com.example.app:/callback"],
        [CALLBACK, "https://rp.example/other?a=b"],
    ],
)
def test_allowed_redirect_uris_are_registered(driver, uris):
    assert registered(driver, redirect_uris=uris)["redirect_uris"] == uris


@pytest.mark.parametrize(
    "uris",
    [
        [],
        None,
        CALLBACK,
        [5],
        ["http://rp.example/callback"],
        ["http://127.0.0.1.evil.example/callback"],
        ["http://localhost.evil.example/"],
        ["onehall://callback"],
        ["javascript:alert(1)"],
        ["data:text/html,x"],
        ["https://rp.example/callback#fragment"],
        ["https://user@rp.example/callback"],
        ["https://*.rp.example/callback"],
        ["/callback"],
        ["https://rp.example/" + "x" * 2_000],
        [f"https://rp.example/{n}" for n in range(11)],
    ],
)
def test_forbidden_redirect_uris_are_refused(driver, uris):
    reply = register(driver, redirect_uris=uris)
    assert (reply.status, reply.json["error"]) == (400, "invalid_redirect_uri")
    assert reply.json["error_description"]


@pytest.mark.parametrize(
    "metadata",
    [
        {"scope": "openid contacts"},
        {"scope": "events"},
        {"scope": "introspect"},
        {"scope": "root"},
        {"scope": ["openid"]},
        {"grant_types": ["client_credentials"]},
        {"grant_types": ["authorization_code", "urn:ietf:params:oauth:grant-type:device_code"]},
        {"grant_types": ["refresh_token"]},
        {"grant_types": ["implicit"]},
        {"grant_types": "authorization_code"},
        {"response_types": ["token"]},
        {"response_types": ["code", "code id_token"]},
        {"token_endpoint_auth_method": "tls_client_auth"},
        {"token_endpoint_auth_method": ["none"]},
        {"token_endpoint_auth_method": "private_key_jwt"},
        {"id_token_signed_response_alg": "none"},
        {"id_token_signed_response_alg": "HS256"},
        {"userinfo_signed_response_alg": "none"},
        {"subject_type": "secret"},
        {"subject_type": "pairwise", "redirect_uris": [CALLBACK, "https://other.example/"]},
        {"application_type": "service"},
        {"client_name": "x" * 101},
        {"client_name": "bell\x07"},
        {"client_name": 5},
        {"require_pushed_authorization_requests": "yes"},
        {"dpop_bound_access_tokens": 1},
        {"post_logout_redirect_uris": ["http://rp.example/"]},
        {"post_logout_redirect_uris": ["https://rp.example/#out"]},
        {"post_logout_redirect_uris": ["https://rp.example@evil.example/"]},
        {"post_logout_redirect_uris": ["javascript:alert(1)"]},
        {"post_logout_redirect_uris": "https://rp.example/"},
        {"sector_identifier_uri": "https://rp.example/sector"},
        {"backchannel_logout_uri": "http://rp.example/logout"},
        {"backchannel_logout_uri": "http://localhost/logout"},
        {"backchannel_logout_uri": "https://rp.example/logout#x"},
        {"backchannel_logout_uri": "https://rp.example@evil.example/logout"},
        {"backchannel_logout_uri": "https://rp.example:22/logout"},
        {"backchannel_logout_uri": "onehall://logout"},
        {"backchannel_logout_uri": f"https://rp.example/{'x' * 2_000}"},
        {"backchannel_logout_uri": ["https://rp.example/logout"]},
        {"backchannel_logout_uri": "https://rp.example/logout", "backchannel_logout_session_required": "yes"},
        {"id_token_encrypted_response_alg": "RSA-OAEP"},
        {"software_statement": "e30.e30."},
        {"jwks": []},
        {"jwks": {"keys": []}},
        {"jwks": {"keys": [CLIENT_KEY.as_dict(private=True)]}},
        {"jwks": {"keys": [OctKey.generate_key(256).as_dict(private=True)]}},
        {"jwks": {"keys": [ECKey.generate_key("P-521").as_dict(private=False)]}},
        {"jwks": {"keys": [CLIENT_KEY.as_dict(private=False) | {"kid": "a\0"}]}},
        {"jwks": {"keys": [CLIENT_KEY.as_dict(private=False)] * 2}},
    ],
)
def test_invalid_metadata_is_refused_with_a_description(driver, metadata):
    token = token_for(driver)
    reply = send(driver, "register", MINIMAL | metadata, token)
    assert (reply.status, reply.json["error"]) == (400, "invalid_client_metadata")
    assert reply.json["error_description"]
    assert "client_id" not in reply.json
    # a refused registration does not use up the token
    assert send(driver, "register", MINIMAL, token).status == 201


@pytest.mark.parametrize("body", ["", "{", "[]", "5", "\0", '"x"', "[" * 50_000, json.dumps({"x": "y" * 65_000})])
def test_a_malformed_body_is_refused(driver, body):
    reply = send(driver, "register", body, token_for(driver))
    assert (reply.status, reply.json["error"]) == (400, "invalid_client_metadata")


def test_short_rsa_keys_are_refused(driver):
    keys = {"kty": "RSA", "e": "AQAB", "n": "u" * 170 + "8"}
    reply = register(driver, jwks={"keys": [keys]})
    assert "bits" in reply.json["error_description"]


def test_keys_that_are_for_no_signature_are_left_out(driver):
    signing = CLIENT_KEY.as_dict(private=False)
    encryption = [
        RSAKey.generate_key(2048).as_dict(private=False) | {"use": "enc", "kid": "one"},
        RSAKey.generate_key(2048).as_dict(private=False) | {"alg": "RSA-OAEP-256"},
        ECKey.generate_key("P-384").as_dict(private=False) | {"use": "enc"},
        OKPKey.generate_key("X25519").as_dict(private=False),
        {"kty": "AKP", "alg": "ML-DSA-44", "pub": "x"},
    ]
    other = ECKey.generate_key("P-384").as_dict(private=False) | {"alg": "ES384", "use": "sig"}
    by_key = {"token_endpoint_auth_method": "private_key_jwt"}
    client = registered(driver, jwks={"keys": [*encryption, signing, other]}, **by_key)
    assert client["jwks"] == {"keys": [signing]}
    assertion = driver.assertion(client["client_id"])
    assert driver.by_assertion("revoke", assertion, token="x").status == 200
    # a client with a secret needs no key for signatures
    assert "jwks" not in registered(driver, jwks={"keys": encryption})
    refused = register(driver, jwks={"keys": encryption}, **by_key)
    assert "with a key for signatures" in refused.json["error_description"]
    private = RSAKey.generate_key(2048).as_dict(private=True) | {"use": "enc"}
    assert "private" in register(driver, jwks={"keys": [signing, private]}).json["error_description"]


def test_a_document_may_begin_with_a_byte_order_mark(driver):
    assert send(driver, "register", "\ufeff" + json.dumps(MINIMAL), token_for(driver)).status == 201


@pytest.mark.parametrize("method", ["client_secret_basic", "client_secret_post", "none", None])
def test_jwks_uri_is_ignored_where_no_keys_are_needed(driver, method):
    # no server listens at this URL, and the provider does not fetch it
    client = registered(driver, jwks_uri="https://rp.example/jwks", token_endpoint_auth_method=method)
    assert "jwks_uri" not in client


def test_private_key_jwt_requires_inline_jwks(driver):
    by_key = {"token_endpoint_auth_method": "private_key_jwt", "jwks_uri": "https://rp.example/jwks"}
    assert "Send the keys as jwks" in register(driver, **by_key).json["error_description"]


def test_the_signing_algorithm_is_checked_only_for_private_key_jwt(driver):
    algorithms = {"token_endpoint_auth_signing_alg": "PS256", "request_object_signing_alg": "RS256"}
    assert registered(driver, **algorithms)["client_id"]
    by_key = {"token_endpoint_auth_method": "private_key_jwt", "jwks": {"keys": [CLIENT_KEY.as_dict(private=False)]}}
    assert "token_endpoint_auth_signing_alg" in register(driver, **algorithms, **by_key).json["error_description"]


def test_a_wrong_scope_is_named(driver):
    refused = register(driver, scope="openid emial contacts").json
    assert refused["error_description"].endswith("wrong is: emial contacts.")


def test_scopes_of_openid_connect_that_we_have_no_claims_for_are_left_out(driver):
    assert registered(driver, scope="openid email address phone")["scope"] == "openid email"
    assert registered(driver, scope="")["scope"] == "openid profile email"


def test_a_client_name_may_be_given_in_one_language_only(driver):
    assert registered(driver, **{"client_name#zh-Hans": "图书馆"})["client_name"] == "图书馆"
    both = {"client_name#zh-Hans": "图书馆", "client_name": "Library", "tos_uri#en": "https://rp.example/"}
    assert registered(driver, **both)["client_name"] == "Library"


def test_an_update_without_an_algorithm_keeps_the_registered_one(driver):
    client = registered(driver, id_token_signed_response_alg="ES256")
    change = MINIMAL | {"client_id": client["client_id"]}
    changed = manage(driver, client, "PUT", change).json
    assert changed["id_token_signed_response_alg"] == "ES256"
    changed = manage(driver, changed, "PUT", change | {"id_token_signed_response_alg": "RS256"}).json
    assert stored(driver, changed).id_token_alg == "RS256"


def test_only_known_parts_of_a_key_are_kept(driver):
    key = CLIENT_KEY.as_dict(private=False) | {"x5c": ["\0"], "note": "x"}
    client = registered(driver, jwks={"keys": [key], "more": 1})
    assert client["jwks"] == {"keys": [{"kty": "EC", "crv": "P-256", "x": key["x"], "y": key["y"], "kid": "one"}]}


def test_rsa_keys_are_taken(driver):
    key = RSAKey.generate_key(2048).as_dict(private=False)
    assert registered(driver, jwks={"keys": [key]})["jwks"]["keys"][0]["n"] == key["n"]


# The initial access token


@pytest.mark.parametrize("token", [None, "", "wrong", "é"])
def test_nobody_registers_without_a_token(driver, token):
    reply = send(driver, "register", MINIMAL, token)
    assert reply.status == 401
    assert reply.headers["WWW-Authenticate"].startswith("Bearer")


def test_an_initial_access_token_has_limited_uses(driver):
    token = token_for(driver, uses=2)
    replies = [send(driver, "register", MINIMAL, token) for _ in range(3)]
    assert [reply.status for reply in replies] == [201, 201, 401]
    assert replies[0].json["client_id"] != replies[1].json["client_id"]


def test_concurrent_registrations_do_not_exceed_the_tokens_uses(driver):
    token = token_for(driver, uses=2)
    replies = race(*(lambda: send(driver, "register", MINIMAL, token) for _ in range(4)))
    assert sorted(reply.status for reply in replies) == [201, 201, 401, 401]


def test_an_initial_access_token_expires(driver):
    token = token_for(driver, hours=1)
    driver.after(hours=1)
    assert send(driver, "register", MINIMAL, token).status == 401


def test_tokens_are_stored_as_hashes(driver):
    token = token_for(driver)
    client = registered(driver)
    with driver.database.transaction() as transaction:
        stored_tokens = transaction.exec_driver_sql(
            "SELECT string_agg(i::text, ' ') FROM initial_access_tokens i"
        ).scalar()
        row = transaction.exec_driver_sql("SELECT string_agg(c::text, ' ') FROM clients c").scalar()
    assert token not in stored_tokens
    assert not any(client[name] in row for name in ("registration_access_token", "client_secret"))


# Managing


def test_a_client_reads_what_it_registered(driver):
    client = registered(driver, client_name="Library")
    reply = manage(driver, client, "GET")
    assert reply.status == 200
    assert reply.json == {k: v for k, v in client.items() if not k.startswith("client_secret")}


def test_a_change_replaces_everything_and_gives_a_new_token(driver):
    client = registered(driver, client_name="Library", scope="openid email")
    change = {"client_id": client["client_id"], "redirect_uris": ["https://rp.example/new"]}
    reply = manage(driver, client, "PUT", change)
    changed = reply.json
    assert reply.status == 200, reply.text
    assert (changed["redirect_uris"], changed["scope"]) == (["https://rp.example/new"], "openid profile email")
    assert changed["registration_access_token"] != client["registration_access_token"]
    assert manage(driver, client, "GET").status == 401
    assert manage(driver, changed, "GET").status == 200
    # the secret stays the same, and is not shown again
    assert "client_secret" not in changed
    SECRETS[client["client_id"]] = client["client_secret"]
    assert driver.as_client(client["client_id"], "revoke", token="x").status == 200


def test_a_client_may_change_its_auth_method(driver):
    client = registered(driver)
    change = MINIMAL | {"client_id": client["client_id"]}
    public = manage(driver, client, "PUT", change | {"token_endpoint_auth_method": "none"}).json
    assert "client_secret" not in public
    assert stored(driver, client).is_public
    secret = manage(driver, public, "PUT", change).json["client_secret"]
    assert secret != client["client_secret"]


@pytest.mark.parametrize(
    ("change", "error"),
    [
        ({"client_id": "web"}, "invalid_client_metadata"),
        ({"client_id": None}, "invalid_client_metadata"),
        ({"client_secret": "mine"}, "invalid_client_metadata"),
        ({"registration_access_token": "mine"}, "invalid_client_metadata"),
        ({"client_id_issued_at": 1}, "invalid_client_metadata"),
        ({"scope": "contacts"}, "invalid_client_metadata"),
        ({"redirect_uris": ["http://evil.example"]}, "invalid_redirect_uri"),
    ],
)
def test_a_change_that_is_refused_changes_nothing(driver, change, error):
    client = registered(driver)
    reply = manage(driver, client, "PUT", MINIMAL | {"client_id": client["client_id"]} | change)
    assert (reply.status, reply.json["error"]) == (400, error)
    assert manage(driver, client, "GET").json["redirect_uris"] == [CALLBACK]


def test_of_two_changes_with_one_token_one_is_made(driver):
    client = registered(driver)
    change = MINIMAL | {"client_id": client["client_id"]}
    replies = race(*(lambda: manage(driver, client, "PUT", change) for _ in range(3)))
    assert sorted(reply.status for reply in replies) == [200, 401, 401]


def test_a_change_makes_nobody_first_party(driver):
    client = registered(driver)
    change = MINIMAL | {"client_id": client["client_id"], "first_party": True, "scope": "openid cases"}
    assert manage(driver, client, "PUT", change).status == 200
    assert not stored(driver, client).first_party


def test_deleting_a_client_revokes_its_tokens(driver):
    client = registered(driver, scope="openid offline_access", grant_types=["authorization_code", "refresh_token"])
    REDIRECTS[client["client_id"]], SECRETS[client["client_id"]] = CALLBACK, client["client_secret"]
    driver.sign_in(driver.register())
    tokens = driver.tokens(client["client_id"], scope="openid offline_access")
    reply = manage(driver, client, "DELETE")
    assert (reply.status, reply.text) == (204, "")
    assert manage(driver, client, "GET").status == 401
    assert driver.authorize(client["client_id"])["page"] == "error"
    assert driver.refresh(client["client_id"], tokens["refresh_token"]).status == 401
    assert driver.userinfo(tokens["access_token"]).status == 401
    assert stored(driver, client).secret_hash is None


@pytest.mark.parametrize("method", ["GET", "PUT", "DELETE"])
def test_a_client_manages_itself_only(driver, method):
    mine, other = registered(driver), registered(driver)
    change = MINIMAL | {"client_id": mine["client_id"]}
    for token in (other["registration_access_token"], token_for(driver), "wrong", mine["client_secret"]):
        assert manage(driver, mine, method, change, token).status == 401
    for name in ("web", "nobody", "%00", ""):
        foreign = mine | {"registration_client_uri": f"x/oauth/register/{name}"}
        assert manage(driver, foreign, method, change).status == 401
    assert manage(driver, mine, "GET").status == 200


def test_a_client_that_an_operator_disabled_manages_nothing(driver):
    client = registered(driver)
    with driver.database.transaction() as transaction:
        commands.disable_client(transaction, client["client_id"])
    assert manage(driver, client, "GET").status == 401
