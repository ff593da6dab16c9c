"""The OAuth and OIDC endpoints: responses of `identity` are forwarded unchanged, or rendered as pages on which people
decide."""

from __future__ import annotations

from typing import Any
from urllib.parse import parse_qs, quote

import pytest

from gateway.i18n import LANGUAGES
from gateway.pages.auth.oauth_client_flow import challenge_of
from gateway.web.redirects import local_path
from gateway.web.templates import static_url
from onehall.contracts.errors import SessionEnded, SignInRefused, TooManyAttempts
from services.identity.oauth.claims import CLAIMS
from tests.support.gateway.fakes import BASE, FakeRpc, make_gateway_client, web_session
from tests.support.gateway.oauth import answer_token, sign_in

QUERY = "client_id=rp&redirect_uri=http%3A%2F%2F127.0.0.1%3A9555%2Fcallback&scope=a%20b&state=%22%3E%3Cb%3E"
CALLBACK = "http://127.0.0.1:9555/callback"
CONSENT = {
    "page": "consent",
    "client": "<b>Library</b>",
    "scopes": ["openid", "odd.scope"],
    "roles": [],
    "may_let_act": True,
    "username": "citizen",
    "redirect_uri": CALLBACK,
}


@pytest.mark.parametrize(
    ("address", "endpoint"),
    [
        ("/oauth/jwks", "jwks"),
        ("/.well-known/openid-configuration", "configuration"),
        ("/.well-known/oauth-authorization-server", "configuration"),
    ],
)
def test_public_metadata_is_cached_for_all_callers(address: str, endpoint: str) -> None:
    reply = {"status": 200, "headers": [["Content-Type", "application/json"], ["X-Own", "1"]], "body": "{}"}
    rpc = FakeRpc({"identity.answer_protocol": reply})
    gateway = make_gateway_client(rpc)
    for query in ("", "?a=1", "?a=2"):
        response = gateway.get(f"{address}{query}", headers={"Authorization": "Basic abc"})
        assert (response.text, response.headers["x-own"]) == ("{}", "1")
        assert response.headers["access-control-allow-origin"] == "*"
    # the next caller's request contains nothing of this one
    assert rpc.of("identity.answer_protocol") == [(endpoint, "GET", f"{BASE}{address}", {}, "")]


@pytest.mark.parametrize(
    ("method", "address", "endpoint"),
    [
        ("POST", "/oauth/token", "token"),
        ("POST", "/oauth/revoke", "revoke"),
        ("POST", "/oauth/par", "par"),
        ("POST", "/oauth/device_authorization", "device_authorization"),
        ("POST", "/oauth/register", "register"),
        ("GET", "/oauth/register/dyn-1", "registration"),
        ("PUT", "/oauth/register/dyn-1", "registration"),
        ("DELETE", "/oauth/register/dyn-1", "registration"),
        ("GET", "/oauth/userinfo", "userinfo"),
        ("POST", "/oauth/userinfo", "userinfo"),
    ],
)
def test_a_protocol_request_is_forwarded_as_it_is(method: str, address: str, endpoint: str) -> None:
    reply = {"status": 418, "headers": [["Content-Type", "application/json"], ["X-Own", "1"]], "body": "{}"}
    rpc = FakeRpc({"identity.answer_protocol": reply})
    response = make_gateway_client(rpc).request(
        method,
        f"{address}?a=%20b",
        content="grant_type=x&code=%2B",
        headers={
            "Authorization": "Basic abc",
            "Content-Type": "application/x-www-form-urlencoded",
            "Origin": "https://spa.example",
            "Cookie": "onehall_session=s",
        },
    )
    ((requested, sent_method, url, headers, body),) = rpc.of("identity.answer_protocol")
    assert (requested, sent_method, url) == (endpoint, method, f"{BASE}{address}?a=%20b")
    assert body == "grant_type=x&code=%2B"
    assert headers["Authorization"] == "Basic abc"
    assert "Cookie" not in headers
    assert (response.status_code, response.text, response.headers["x-own"]) == (418, "{}", "1")
    assert response.headers["access-control-allow-origin"] == "*"
    assert "access-control-allow-credentials" not in response.headers


def test_cors_preflight_is_allowed() -> None:
    headers = {"Origin": "https://spa.example", "Access-Control-Request-Method": "POST"}
    response = make_gateway_client(FakeRpc()).request("OPTIONS", "/oauth/token", headers=headers)
    assert response.status_code == 204
    assert "Authorization" in response.headers["access-control-allow-headers"]


def test_anonymous_user_signs_in_and_returns_to_the_authorization_request() -> None:
    rpc = FakeRpc({"identity.answer_authorization": {"page": "login"}})
    gateway = make_gateway_client(rpc)
    to_login = gateway.get(f"/oauth/authorize?{QUERY}")
    assert to_login.status_code == 303
    rpc.answers["identity.sign_in"] = {"session": "s-1", "subject": "sub-1", "max_age": 60}
    back = gateway.post(to_login.headers["location"], data={"username": "citizen", "password": "pw"})
    assert (back.status_code, back.headers["location"]) == (303, f"/oauth/authorize?{QUERY}")
    rpc.answers["identity.answer_authorization"] = {"page": "redirect", "location": "onehall://callback?code=1"}
    to_client = gateway.get(back.headers["location"])
    assert (to_client.status_code, to_client.headers["location"]) == (302, "onehall://callback?code=1")
    assert rpc.of("identity.answer_authorization")[-1] == (f"{BASE}/oauth/authorize?{QUERY}", "s-1", None)
    assert rpc.of("identity.sign_in") == [("citizen", "pw", "web", f"/oauth/authorize?{QUERY}", None, None, None)]


def test_sign_in_is_bound_to_the_url_as_the_browser_will_request_it() -> None:
    rpc = FakeRpc({"identity.sign_in": {"session": "s-2", "subject": "sub-1", "max_age": 60}})
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_session", "s-1")
    target = "/oauth/authorize?state=a|b"
    back = gateway.post(f"/login?next={quote(target, safe='')}", data={"username": "a", "password": "b"})
    assert rpc.of("identity.sign_in") == [("a", "b", "web", back.headers["location"], "s-1", None, None)]


def test_a_browser_that_signed_in_is_known_the_next_time() -> None:
    rpc = FakeRpc({"identity.sign_in": {"session": "s-2", "subject": "sub-1", "max_age": 60, "device": "d-1"}})
    gateway = make_gateway_client(rpc)
    response = gateway.post("/login", data={"username": "a", "password": "b"})
    (cookie,) = [each for each in response.headers.get_list("set-cookie") if each.startswith("onehall_device=")]
    assert "d-1" in cookie
    assert "HttpOnly" in cookie
    assert "Max-Age=34560000" in cookie
    gateway.post("/login", data={"username": "a", "password": "b"})
    assert rpc.of("identity.sign_in")[-1][-1] == "d-1"


def test_rate_limited_sign_in_shows_a_429_page() -> None:
    gateway = make_gateway_client(FakeRpc({"identity.sign_in": TooManyAttempts(15)}))
    response = gateway.post("/login", data={"username": "a", "password": "b"}, headers={"Accept": "text/html"})
    assert (response.status_code, response.headers["retry-after"]) == (429, "15")
    assert "<h1" in response.text


@pytest.mark.parametrize(
    ("target", "answer", "source"),
    [
        (
            f"/oauth/authorize?{QUERY}",
            {"page": "login", "redirect_uri": "https://rp.example/cb"},
            " https://rp.example",
        ),
        (f"/oauth/authorize?{QUERY}", {"page": "login", "redirect_uri": "onehall://callback"}, " onehall:"),
        (f"/oauth/authorize?{QUERY}", {"page": "error", "error": "invalid_client", "description": ""}, ""),
        (f"/oauth/authorize?{QUERY}", {"page": "redirect", "location": "http://127.0.0.1:9555/callback"}, ""),
        (f"/items/x?{QUERY}", {"page": "login", "redirect_uri": "https://rp.example/cb"}, ""),
        (f"/login/start?{QUERY}", {"page": "login", "redirect_uri": "https://rp.example/cb"}, ""),
    ],
)
def test_the_sign_in_form_leads_only_where_identity_has_checked(
    target: str, answer: dict[str, Any], source: str
) -> None:
    rpc = FakeRpc({"identity.answer_authorization": answer, "identity.sign_in": SignInRefused()})
    gateway = make_gateway_client(rpc)
    login = f"/login?next={quote(target, safe='')}"
    for page in (gateway.get(login), gateway.post(login, data={"username": "a", "password": "b"})):
        assert f"form-action 'self'{source};" in page.headers["content-security-policy"]
    requested = rpc.of("identity.answer_authorization")
    assert requested == ([(f"{BASE}{target}", None, None)] * 2 if target.startswith("/oauth") else [])


@pytest.mark.attack("the text or timing of a failed sign-in reveals an account")
def test_all_failed_sign_ins_get_the_same_page() -> None:
    rpc = FakeRpc({"identity.sign_in": SignInRefused()})
    gateway = make_gateway_client(rpc)
    pages = [
        gateway.post(f"/login?next={quote('/cases')}", data=fields)
        for fields in (
            {"username": "a", "password": "b"},
            {"username": "a", "password": "b" * 9_999},
            {"username": "a"},
        )
    ]
    assert {page.status_code for page in pages} == {401}
    assert len({page.text for page in pages}) == 1
    assert "set-cookie" not in pages[0].headers


LOGIN = {"page": "login", "redirect_uri": CALLBACK, "login_hint": '"><b>anna', "ui_locales": "fr zh-Hant en"}


def test_sign_in_page_uses_login_hint_and_ui_locales() -> None:
    rpc = FakeRpc({"identity.answer_authorization": LOGIN, "identity.sign_in": SignInRefused()})
    gateway = make_gateway_client(rpc)
    path = gateway.get(f"/oauth/authorize?{QUERY}").headers["location"]
    page = gateway.get(path, headers={"Accept-Language": "en"})
    assert page.headers["content-language"] == "zh-Hant"
    assert 'value="&#34;&gt;&lt;b&gt;anna"' in page.text
    refused = gateway.post(path, data={"username": "berta", "password": "pw"}, headers={"Accept-Language": "en"})
    assert (refused.status_code, refused.headers["content-language"]) == (401, "zh-Hant")
    assert 'value="berta"' in refused.text


def test_a_persons_own_choice_of_language_is_stronger_than_the_clients() -> None:
    gateway = make_gateway_client(FakeRpc({"identity.answer_authorization": LOGIN}))
    path = gateway.get(f"/oauth/authorize?{QUERY}").headers["location"]
    assert gateway.get(f"{path}&lang=en").headers["content-language"] == "en"
    assert gateway.get(path).headers["content-language"] == "en"


@pytest.mark.parametrize("ui_locales", [None, "", "fr", "x" * 200])
def test_unsupported_ui_locales_are_ignored(ui_locales: str | None) -> None:
    page = CONSENT | ({"ui_locales": ui_locales} if ui_locales is not None else {})
    gateway = make_gateway_client(FakeRpc({"identity.answer_authorization": page}))
    response = gateway.get(f"/oauth/authorize?{QUERY}", headers={"Accept-Language": "en"})
    assert response.headers["content-language"] == "en"


@pytest.mark.parametrize("ui_locales", ["zh-CN", "fr_FR zh_CN en_US"])
def test_the_consent_page_speaks_the_language_that_the_client_asks_for(ui_locales: str) -> None:
    gateway = make_gateway_client(FakeRpc({"identity.answer_authorization": CONSENT | {"ui_locales": ui_locales}}))
    response = gateway.get(f"/oauth/authorize?{QUERY}", headers={"Accept-Language": "en"})
    assert response.headers["content-language"] == "zh-Hans"


PROFILE = {
    "name": {"en": "your name", "zh-Hans": "姓名", "zh-Hant": "姓名"},
    "preferred_username": {"en": "user name", "zh-Hans": "用户名", "zh-Hant": "用戶名稱"},
    "locale": {"en": "language", "zh-Hans": "和语言", "zh-Hant": "和語言"},
}


@pytest.mark.parametrize("language", LANGUAGES)
def test_consent_page_lists_all_profile_claims(language: str) -> None:
    assert PROFILE.keys() == set(CLAIMS["profile"])
    gateway = make_gateway_client(
        FakeRpc({"identity.answer_authorization": CONSENT | {"scopes": ["openid", "profile"]}})
    )
    page = gateway.get(f"/oauth/authorize?{QUERY}", headers={"Accept-Language": language})
    assert all(words[language] in page.text for words in PROFILE.values())


def test_consent_to_a_pushed_request_shows_the_redirect_host() -> None:
    gateway = make_gateway_client(FakeRpc({"identity.answer_authorization": CONSENT}))
    page = gateway.get("/oauth/authorize?client_id=rp&request_uri=urn%3Ax", headers={"Accept-Language": "en"})
    assert "127.0.0.1:9555" in page.text
    assert "form-action 'self' http://127.0.0.1:9555;" in page.headers["content-security-policy"]


def test_consent_page_hides_a_custom_scheme_redirect_uri() -> None:
    page = CONSENT | {"redirect_uri": "com.example.app://callback"}
    gateway = make_gateway_client(FakeRpc({"identity.answer_authorization": page}))
    response = gateway.get(f"/oauth/authorize?{QUERY}", headers={"Accept-Language": "en"})
    assert "you will go to" not in response.text
    assert "form-action 'self' com.example.app:;" in response.headers["content-security-policy"]


def test_form_post_response_works_with_and_without_scripts() -> None:
    fields = [["code", "c-1"], ["state", '"><script>alert(1)</script>'], ["iss", BASE]]
    reply = {"page": "form_post", "action": "https://rp.example/cb?a=b&c", "fields": fields}
    page = make_gateway_client(FakeRpc({"identity.answer_authorization": reply})).get(f"/oauth/authorize?{QUERY}")
    assert page.status_code == 200
    assert 'method="post" action="https://rp.example/cb?a=b&amp;c"' in page.text
    assert '<input type="hidden" name="code" value="c-1">' in page.text
    assert "<script>" not in page.text
    assert f'<script src="{static_url("form-post.js")}"></script>' in page.text
    assert '<button class="govuk-button">' in page.text
    policy = page.headers["content-security-policy"]
    assert "form-action 'self' https://rp.example;" in policy
    assert "script-src 'self';" in policy
    assert "unsafe-inline" not in policy
    assert page.headers["cache-control"] == "no-store"
    assert make_gateway_client(FakeRpc()).get(static_url("form-post.js")).status_code == 200


def test_consent_is_asked_and_answered() -> None:
    rpc = FakeRpc({"identity.answer_authorization": CONSENT})
    gateway = make_gateway_client(rpc)
    page = gateway.get(f"/oauth/authorize?{QUERY}", headers={"Accept-Language": "en"})
    assert page.status_code == 200
    assert "&lt;b&gt;Library" in page.text
    assert "<b>Library" not in page.text
    assert 'name="decision" value="allow"' in page.text
    assert "form-action 'self' http://127.0.0.1:9555;" in page.headers["content-security-policy"]
    assert f'action="/oauth/authorize?{QUERY.replace("&", "&amp;")}"' in page.text
    rpc.answers["identity.answer_authorization"] = {"page": "redirect", "location": "http://127.0.0.1:9555/callback"}
    for decision, passed in (("allow", "allow"), ("deny", "deny"), ("perhaps", None)):
        response = gateway.post(f"/oauth/authorize?{QUERY}", data={"decision": decision})
        assert response.status_code == 303
        assert rpc.of("identity.answer_authorization")[-1][2] == passed


@pytest.mark.attack('CSRF on the pages for sign-in, consent or "This was not me"')
@pytest.mark.parametrize("headers", [{"Sec-Fetch-Site": "cross-site"}, {"Origin": "https://evil.example"}])
def test_cross_site_consent_is_rejected_as_csrf(headers: dict[str, str]) -> None:
    rpc = FakeRpc()
    response = make_gateway_client(rpc).post(f"/oauth/authorize?{QUERY}", data={"decision": "allow"}, headers=headers)
    assert response.status_code == 403
    assert not rpc.calls


def test_a_client_may_post_its_request() -> None:
    rpc = FakeRpc()
    posted = {"client_id": "rp", "scope": "openid a&b"}
    response = make_gateway_client(rpc).post("/oauth/authorize", data=posted, headers={"Sec-Fetch-Site": "cross-site"})
    assert response.status_code == 303
    assert response.headers["location"] == "/oauth/authorize?client_id=rp&scope=openid+a%26b"
    assert not rpc.calls


def test_large_posted_request_returns_414_instead_of_a_redirect() -> None:
    response = make_gateway_client(FakeRpc()).post("/oauth/authorize", data={"state": "s" * 9_000})
    assert response.status_code == 414
    assert response.json()["type"] == "urn:onehall:problem:address-too-long"
    assert "location" not in response.headers


def test_a_wrong_request_is_never_redirected() -> None:
    error = {"page": "error", "error": "invalid_client", "description": "<script>"}
    page = make_gateway_client(FakeRpc({"identity.answer_authorization": error})).get(f"/oauth/authorize?{QUERY}")
    assert page.status_code == 400
    assert "invalid_client" in page.text
    assert "<script>" not in page.text
    assert "location" not in page.headers


@pytest.mark.attack("open redirect")
@pytest.mark.parametrize(
    "address",
    [
        "https://evil.example",
        "//evil.example",
        "/\\evil.example",
        "/cases\\@evil.example",
        "javascript:alert(1)",
        "/logout",
        "/cases\r\nSet-Cookie: a=b",
        "cases",
        "",
        None,
    ],
)
def test_local_path_prevents_open_redirects(address: str | None) -> None:
    assert local_path(address) == "/"


@pytest.mark.parametrize("address", ["/cases", "/cases/OH-1?a=b", "/items/x/apply", "/oauth/authorize?a=b", "/agree"])
def test_local_path_accepts_our_own_pages(address: str) -> None:
    assert local_path(address) == address


def test_the_web_channel_is_a_client_like_any_other() -> None:
    rpc = FakeRpc(
        {
            "identity.answer_protocol": answer_token,
            "identity.save_web_session": "w-1",
            "identity.get_web_session": web_session(),
            "cases.list_cases": {"items": [], "next": None},
        }
    )
    gateway = make_gateway_client(rpc)
    requested = sign_in(rpc, gateway)
    assert (requested["client_id"], requested["code_challenge_method"]) == ("web", "S256")
    done = gateway.get(f"/callback?code=c-1&state={requested['state']}&iss={BASE}")
    assert (done.status_code, done.headers["location"]) == (303, "/cases")
    _, _, _, headers, body = rpc.of("identity.answer_protocol")[-1]
    sent = {name: values[0] for name, values in parse_qs(body).items()}
    assert headers["Authorization"].startswith("Basic ")
    assert (sent["code"], sent["redirect_uri"]) == ("c-1", f"{BASE}/callback")
    assert challenge_of(sent["code_verifier"]) == requested["code_challenge"]
    assert rpc.of("identity.save_web_session") == [("web", {"access_token": "t", "refresh_token": "r"}, None)]
    page = gateway.get("/cases")
    assert page.status_code == 200
    assert "张三" in page.text


@pytest.mark.parametrize(("acting", "first"), [(None, "/work"), ("m-1", "/")])
def test_officers_begin_at_their_work_unless_they_act_for_somebody(acting: str | None, first: str) -> None:
    answers = {
        "identity.answer_protocol": answer_token,
        "identity.save_web_session": "w-1",
        "identity.get_web_session": web_session(roles=["officer"], department="civil-affairs"),
    }
    rpc = FakeRpc(answers)
    gateway = make_gateway_client(rpc)
    if acting:
        gateway.cookies.set("onehall_acting", acting)
    requested = sign_in(rpc, gateway, "/")
    assert gateway.get(f"/callback?code=c-1&state={requested['state']}&iss={BASE}").headers["location"] == first


def test_signing_in_again_ends_the_previous_session() -> None:
    def answer_session(secret: str) -> dict[str, Any]:
        return web_session() | {"name": {"w-1": "张三", "w-2": "李四"}[secret]}

    rpc = FakeRpc(
        {
            "identity.answer_protocol": answer_token,
            "identity.save_web_session": "w-2",
            "identity.get_web_session": answer_session,
            "cases.list_cases": {"items": [], "next": None},
        }
    )
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1", domain="127.0.0.1", path="/")
    assert "张三" in gateway.get("/cases").text
    requested = sign_in(rpc, gateway)
    gateway.get(f"/callback?code=c-1&state={requested['state']}&iss={BASE}")
    assert rpc.of("identity.save_web_session")[0][2] == "w-1"
    assert "李四" in gateway.get("/cases").text
    # this replica does not remember the old session either
    rpc.answers["identity.get_web_session"] = SessionEnded()
    gateway.cookies.clear()
    gateway.cookies.set("onehall_web", "w-1")
    assert gateway.get("/cases").status_code == 303


@pytest.mark.attack("login CSRF by a planted code")
@pytest.mark.attack("issuers are mixed up")
@pytest.mark.parametrize(
    "query",
    [
        f"code=c&state=other&iss={BASE}",
        f"code=c&iss={BASE}",
        f"state={{state}}&iss={BASE}",
        f"error=access_denied&state={{state}}&iss={BASE}",
        "code=c&state={state}",
        "code=c&state={state}&iss=https://other.example",
        f"code=c&state={{state}}&iss={BASE}/",
    ],
)
def test_callback_without_valid_state_issuer_and_code_is_rejected(query: str) -> None:
    rpc = FakeRpc({"identity.answer_protocol": answer_token})
    gateway = make_gateway_client(rpc)
    requested = sign_in(rpc, gateway)
    assert gateway.get(f"/callback?{query.format(state=requested['state'])}").status_code == 400
    assert not rpc.of("identity.answer_protocol")


def test_a_code_that_is_refused_signs_nobody_in() -> None:
    refusal = {"status": 400, "headers": [], "body": '{"error": "invalid_grant"}'}
    rpc = FakeRpc({"identity.answer_protocol": refusal})
    gateway = make_gateway_client(rpc)
    requested = sign_in(rpc, gateway)
    response = gateway.get(f"/callback?code=c&state={requested['state']}&iss={BASE}")
    assert response.status_code == 400
    assert "onehall_web" not in response.headers.get("set-cookie", "")


def test_signing_out_ends_both_sessions() -> None:
    rpc = FakeRpc(
        {
            "identity.get_web_session": web_session(),
            "identity.end_web_session": None,
            "identity.sign_out": None,
        }
    )
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_session", "s-1")
    response = gateway.post("/logout")
    assert (response.status_code, response.headers["location"]) == (303, "/signed-out")
    assert rpc.of("identity.end_web_session") == [("w-1",)]
    assert rpc.of("identity.sign_out") == [("s-1",)]
    ended = response.headers.get_list("set-cookie")
    assert len(ended) == 2
    assert all('=""; ' in cookie and "Max-Age=0" in cookie for cookie in ended)
