"""Single sign-on: after a sign-in, a second client asks for no password. Third-party clients ask for consent."""

from contextlib import closing

import httpx2
import pytest

from cli.demo.oidc_client import Client, authorize, sign_in
from tests.support.e2e.library import is_signed_in_at_library
from tests.support.e2e.oidc import RP_TEST, authorization_url


@pytest.fixture
def base(platform):
    return platform.environment["ONEHALL_BASE_URL"]


def test_the_second_client_asks_no_password(base):
    app = Client("app", "http://127.0.0.1:9777/callback")
    web = Client("web", f"{base}/callback")
    with httpx2.Client() as browser:
        authorize(browser, authorization_url(base, app), app.redirect_uri, "citizen", "onehall-demo")
        response = browser.get(authorization_url(base, web))
    assert response.headers["Location"].startswith(web.redirect_uri)
    assert "code=" in response.headers["Location"]


def test_the_demo_links_to_a_second_site_that_signs_in_and_out_without_a_password(base, platform):
    library = platform.environment["ONEHALL_DEMO_LIBRARY_URL"]
    with httpx2.Client(base_url=base, follow_redirects=True) as browser:
        login = browser.get("/login/start")
        assert f'href="{library}/"' in login.text
        browser.post(login.url, data={"username": "citizen2", "password": "onehall-demo"})
        assert f'href="{library}/"' in browser.get("/").text
        consent = browser.post(f"{library}/sign-in")
        assert "林雨桐" in browser.post(consent.url, data={"decision": "allow"}).text
        assert browser.get(f"{library}/callback", params={"code": "x", "state": "y", "iss": base}).status_code == 400
        assert browser.post(f"{library}/backchannel-logout", data={"logout_token": "x"}).status_code == 400
        assert browser.post(f"{library}/sign-out").url == f"{library}/"
        assert not is_signed_in_at_library(browser, library)
        assert browser.get("/account/security").url.path == "/login"


def test_prompt_login_forces_a_new_sign_in_each_time(base):
    app = Client("app", "http://127.0.0.1:9777/callback")
    with httpx2.Client() as browser:
        authorize(browser, authorization_url(base, app), app.redirect_uri, "citizen", "onehall-demo")
        url = authorization_url(base, app, prompt="login", state="one")
        assert "/login" in browser.get(url).headers["Location"], "the existing session is not enough"
        assert "code=" in authorize(browser, url, app.redirect_uri, "citizen", "onehall-demo")
        assert "/login" in browser.get(url).headers["Location"], (
            "the sign-in for an earlier answer is not enough either"
        )


def test_a_third_party_client_needs_consent_and_a_denial_gives_access_denied(base):
    with httpx2.Client() as browser:
        page = browser.get(
            authorization_url(base, RP_TEST, scope="openid email", prompt="consent"), follow_redirects=True
        )
        signed_in = browser.post(page.url, data={"username": "citizen2", "password": "onehall-demo"})
        consent = browser.get(httpx2.URL(base).join(signed_in.headers["Location"]))
        assert 'name="decision"' in consent.text
        refused = browser.post(consent.url, data={"decision": "deny"})
    assert refused.headers["Location"].startswith(RP_TEST.redirect_uri)
    assert "error=access_denied" in refused.headers["Location"]


def test_a_third_party_client_signs_in_refreshes_reads_userinfo_and_revokes(base):
    endpoints = httpx2.get(f"{base}/.well-known/openid-configuration").json()
    with closing(sign_in(base, RP_TEST, "citizen", "onehall-demo")) as session:
        person = session.get(endpoints["userinfo_endpoint"]).json()
        assert person["email"] == "citizen@example.org"
        first = session.token
        renewed = session.refresh_token(endpoints["token_endpoint"])
        assert renewed["refresh_token"] != first["refresh_token"]
        assert session.get(endpoints["userinfo_endpoint"]).json()["sub"] == person["sub"]
        session.revoke_token(endpoints["revocation_endpoint"], renewed["refresh_token"], "refresh_token")
    response = httpx2.post(
        endpoints["token_endpoint"],
        data={"grant_type": "refresh_token", "refresh_token": renewed["refresh_token"]},
        auth=(RP_TEST.client_id, RP_TEST.secret),
    )
    assert response.json()["error"] == "invalid_grant"


def test_a_client_refreshes_an_expired_access_token(base):
    with closing(sign_in(base, Client("app", "http://127.0.0.1:9777/callback"), "citizen", "onehall-demo")) as client:
        client.token["expires_at"] = 1
        assert client.get("/api/v1/cases").status_code == 200


def test_a_department_gets_a_token_for_itself(base):
    endpoints = httpx2.get(f"{base}/.well-known/openid-configuration").json()
    response = httpx2.post(
        endpoints["token_endpoint"],
        data={"grant_type": "client_credentials"},
        auth=("dept-civil-affairs", "onehall-demo-secret"),
    )
    assert response.status_code == httpx2.codes.OK
    assert "refresh_token" not in response.json()


def test_the_issuer_is_the_base_url(base):
    assert httpx2.get(f"{base}/.well-known/openid-configuration").json()["issuer"] == base
