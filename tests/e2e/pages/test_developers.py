"""A developer who has only the platform's address tries the API in the browser, and pastes the page's examples."""

import json
import os
import re
import subprocess
import sys
from html import unescape

import httpx2
import pytest
from playwright.sync_api import expect

from cli.demo.oidc_client import authorize
from cli.local.health_check import accepts
from gateway.pages.auth.demo_accounts import ACCOUNTS
from gateway.pages.developers.demo_tokens import PROGRAMS
from services.identity.demo import CLIENT_SECRET, PASSWORD
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, visiting
from tests.support.factories.demo_users import department
from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import SLOW, kill, wait_until

__all__ = ("base", "browser")

RECORD_VIOLATIONS = """
window.violations = [];
document.addEventListener("securitypolicyviolation", (event) => {
  violations.push([event.violatedDirective, event.blockedURI]);
});
"""


def press_role(page, name, username):
    page.get_by_role("button", name=name, exact=True).click()
    expect(page.locator("#roles [role=status]")).to_have_text(f"Signed in: {username}", timeout=SLOW * 1000)


def read_snippets(base):
    html = httpx2.get(f"{base}/developers", trust_env=False).text
    return [unescape(re.sub("<[^>]+>", "", found)) for found in re.findall("<pre.*?</pre>", html, re.DOTALL)]


def send(page):
    with page.expect_response("**/api/v1/drafts") as sent:
        page.get_by_role("button", name="Send").first.click()
    return sent.value


def test_the_reference_sends_an_example_in_a_role_under_our_policy(browser, base):
    with visiting(browser, base) as page:
        requested = []
        page.on("request", lambda request: requested.append(request.url))
        page.add_init_script(RECORD_VIOLATIONS)
        page.goto("/developers/api#tag/drafts/POST/api/v1/drafts")
        press_role(page, "Business", "owner")
        page.get_by_role("button", name="Test Request (post /api/v1/drafts)").click()
        first = send(page)
        assert (first.status, first.json()["item"]) == (201, "residence-permit")

        # the token has expired
        page.evaluate("() => { const now = Date.now; Date.now = () => now() + 3600000; }")
        second = send(page)
        assert second.status == 201
        assert second.request.headers["authorization"] != first.request.headers["authorization"]

        assert page.evaluate("violations") == []
        assert [url for url in requested if not url.startswith((base, f"blob:{base}"))] == []
        for sent in (first, second):
            token = {"Authorization": sent.request.headers["authorization"]}
            page.request.delete(f"/api/v1/drafts/{sent.json()['id']}", headers=token)


@pytest.mark.long
def test_without_the_demos_roles_the_reference_has_no_try_it(browser, base):
    def remove_roles(route):
        response = route.fetch()
        route.fulfill(response=response, body=re.sub("<section.*</section>", "", response.text(), flags=re.DOTALL))

    with visiting(browser, base) as page:
        page.route("**/developers/api", remove_roles)
        page.goto("/developers/api#tag/services/GET/api/v1/items")
        page.get_by_role("heading", name="List items").wait_for()
        expect(page.get_by_role("button", name="Test Request")).to_have_count(0)


def test_each_role_and_program_gets_a_token(base):
    one_of_each_role = {account.role: account.username for account in reversed(ACCOUNTS)}
    with httpx2.Client(base_url=base, headers={"Origin": base}, trust_env=False, timeout=SLOW) as client:
        for name in (*one_of_each_role.values(), *PROGRAMS):
            assert client.post("/developers/api/token", data={"demo": name}).json()["access_token"], name
        assert not client.cookies.get("onehall_session")


@pytest.mark.long
def test_the_overview_and_the_events_are_accessible(browser, base):
    with visiting(browser, base) as page:
        for path in ("/developers", "/developers/events"):
            page.goto(path)
            require_for_everybody(page, "en")


def test_whoever_pastes_the_examples_receives_an_event(platform, base, tmp_path):
    def run(commands):
        return subprocess.run(["sh", "-ec", commands], capture_output=True, text=True, timeout=SLOW, check=True).stdout

    port = free_port()
    first, token, subscribe, receiver, test_event, *_ = (
        text.replace("9999", str(port)) for text in read_snippets(base)
    )
    assert json.loads(run(first))["items"]
    secret = re.search('whsec_[^"]+', run(token + subscribe))[0]
    (tmp_path / "receive.py").write_text(receiver)
    with (tmp_path / "received").open("wb") as output:
        process = subprocess.Popen([sys.executable, tmp_path / "receive.py", secret], stdout=output)
    try:
        wait_until("it listens", lambda: accepts(port))
        run(token + test_event)
        wait_until("it has printed the event", lambda: "onehall.test" in (tmp_path / "received").read_text())
    finally:
        kill(process)
        with department(platform, "civil-affairs") as client:
            client.delete("/api/v1/subscriptions/my-system").raise_for_status()


@pytest.mark.long
def test_the_example_of_a_site_signs_a_person_in(base, tmp_path):
    site = "http://127.0.0.1:9555"  # where the demo's client `rp-test` is registered
    (tmp_path / "clinic.py").write_text(next(text for text in read_snippets(base) if "Flask" in text))
    environment = os.environ | {"CLIENT_ID": "rp-test", "CLIENT_SECRET": CLIENT_SECRET, "no_proxy": "127.0.0.1"}
    command = [sys.executable, "-m", "flask", "--app", "clinic", "run", "--port", "9555"]
    process = subprocess.Popen(command, cwd=tmp_path, env=environment)
    try:
        wait_until("it listens", lambda: accepts(9555))
        with httpx2.Client(trust_env=False, timeout=SLOW) as person:
            callback = authorize(person, site, f"{site}/callback", "citizen", PASSWORD)
            assert person.get(callback).json()["name"] == "陈晓明"
    finally:
        kill(process)
