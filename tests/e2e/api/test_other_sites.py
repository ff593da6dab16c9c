"""A site reports its cases through the API, for people who have consented. The site is the demo's library."""

from __future__ import annotations

import re
import uuid
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from html import unescape
from typing import Any

import httpx2
import pytest

from cli.demo.library_card import ITEM
from cli.demo.oidc_client import Client, sign_in
from cli.local.platform import Platform
from onehall import Api, ClientCredentials
from onehall.departments.errors import Problem
from services.identity.demo import CLIENT_SECRET, LIBRARY, PASSWORD


class Site:
    def __init__(self, platform: Platform) -> None:
        self.base = platform.environment["ONEHALL_BASE_URL"]
        self.url = platform.environment["ONEHALL_DEMO_LIBRARY_URL"]
        self.api = Api(ClientCredentials(self.base, LIBRARY, CLIENT_SECRET))
        self.now = datetime.now(UTC).isoformat()

    def sign_in(self, username: str, scope: str = "openid cases:report") -> Any:
        client = Client(LIBRARY, f"{self.url}/callback", CLIENT_SECRET, scope)
        return closing(sign_in(self.base, client, username, PASSWORD))

    def find_sub(self, username: str, scope: str = "openid cases:report") -> str:
        with self.sign_in(username, scope) as person:
            return str(person.get("/oauth/userinfo").json()["sub"])

    def describe(self, sub: str, *statuses: str, **changes: Any) -> Any:
        steps = [{"status": status, "at": self.now} for status in ("submitted", *statuses)]
        return {"item": ITEM, "sub": sub, "version": len(steps), "url": f"{self.url}/", "steps": steps} | changes

    def refuse(self, reference: str, case: Any) -> Problem:
        with pytest.raises(Problem) as refused:
            self.api.report_external_case(reference, case)
        return refused.value


@pytest.fixture
def site(platform: Platform) -> Site:
    return Site(platform)


@pytest.fixture
def reference() -> str:
    return f"借/{uuid.uuid4().hex[:8]} A"


@pytest.fixture
def browser(site: Site) -> Iterator[httpx2.Client]:
    headers = {"Accept": "text/html", "Accept-Language": "en"}
    with httpx2.Client(base_url=site.base, follow_redirects=True, headers=headers) as browser:
        login = browser.get("/login/start")
        browser.post(login.url, data={"username": "citizen", "password": PASSWORD}).raise_for_status()
        yield browser


def find_link(page: httpx2.Response, start: str) -> str:
    return unescape(re.findall(rf'href="({re.escape(start)}[^"]*)"', page.text)[0])


def test_a_person_goes_from_the_service_to_the_site_and_finds_the_case_in_their_history(site, browser):
    consent = browser.get(find_link(browser.get(f"/items/{ITEM}"), f"{site.url}/?iss="))
    assert "in your history here" in consent.text
    assert "陈晓明" in browser.post(consent.url, data={"decision": "allow"}).text
    browser.post(f"{site.url}/apply").raise_for_status()
    issued = browser.post(f"{site.url}/issue").raise_for_status()
    case = browser.get(find_link(issued, f"{site.base}/cases/")).raise_for_status()
    assert "City library" in case.text
    assert case.url.path.removesuffix("/external") in browser.get("/cases").text
    assert browser.get(find_link(case, f"{site.url}/?iss=")).url == issued.url
    elsewhere = {"iss": site.base, "target_link_uri": f"{site.base}/help"}
    assert browser.get(site.url, params=elsewhere).url == f"{site.url}/"


def test_a_person_who_refuses_the_reports_still_gets_the_service(site):
    headers = {"Accept": "text/html", "Accept-Language": "en"}
    with httpx2.Client(base_url=site.base, follow_redirects=True, headers=headers) as browser:
        login = browser.get("/login/start")
        browser.post(login.url, data={"username": "citizen2", "password": PASSWORD}).raise_for_status()
        consent = browser.get(find_link(browser.get(f"/items/{ITEM}"), f"{site.url}/?iss="))
        refused = browser.post(consent.url, data={"decision": "deny"})
        assert 'action="/sign-in-only"' in refused.text

        consent = browser.post(f"{site.url}/sign-in-only")
        assert "in your history here" not in consent.text
        assert 'action="/apply"' in browser.post(consent.url, data={"decision": "allow"}).text
        browser.post(f"{site.url}/apply").raise_for_status()
        assert "has been issued" in browser.post(f"{site.url}/issue").raise_for_status().text
        assert "City library" not in browser.get("/cases/external").text.partition("</main>")[0]


def test_the_site_still_issues_a_card_whose_case_the_person_has_removed(site, browser):
    consent = browser.post(f"{site.url}/sign-in").raise_for_status()
    if consent.url.path == "/oauth/authorize":
        browser.post(consent.url, data={"decision": "allow"}).raise_for_status()
    case_url = find_link(browser.post(f"{site.url}/apply"), f"{site.base}/cases/")
    browser.post(f"{case_url}/external/remove", data={"sure": "yes"}).raise_for_status()
    issued = browser.post(f"{site.url}/issue").raise_for_status()
    assert "has been issued" in issued.text
    assert case_url not in issued.text


def test_reports_in_any_order_give_the_newest_version(site, reference):
    sub = site.find_sub("citizen")
    first, second, third = site.describe(sub), site.describe(sub, "accepted"), site.describe(sub, "accepted", "lapsed")
    receipts = [site.api.report_external_case(reference, case) for case in (third, first, second, third)]
    assert [receipt["outcome"] for receipt in receipts] == ["created", "unchanged", "unchanged", "unchanged"]
    assert {(receipt["version"], receipt["status"]) for receipt in receipts} == {(3, "lapsed")}
    assert site.refuse(reference, second | {"version": 3}).status == 409

    site.api.delete_external_case(reference)
    site.api.delete_external_case(reference)
    assert site.refuse(reference, third | {"version": 4}).status == 410


def test_an_invented_person_and_one_without_consent_get_the_same_response(site, reference):
    invented = site.refuse(reference, site.describe(str(uuid.uuid4())))
    unwilling = site.refuse(reference, site.describe(site.find_sub("citizen2", "openid")))
    assert invented.type.endswith("consent-needed")
    assert invented.members == unwilling.members


def test_after_a_withdrawal_only_known_cases_are_updated(site, reference, browser):
    sub = site.find_sub("citizen")
    site.api.report_external_case(reference, site.describe(sub))
    browser.post("/account/sessions/end", data={"what": "app", "id": LIBRARY, "sure": "yes"}).raise_for_status()
    assert site.api.report_external_case(reference, site.describe(sub, "accepted"))["outcome"] == "updated"
    assert site.refuse(f"{reference}2", site.describe(sub)).type.endswith("consent-needed")


def test_a_persons_token_reports_and_removes_nothing(site):
    sub, reference = site.find_sub("citizen"), uuid.uuid4().hex[:8]
    site.api.report_external_case(reference, site.describe(sub))
    with site.sign_in("citizen") as person:
        path = f"/api/v1/external-cases/{reference}"
        refused = person.put(path, json=site.describe(sub, "withdrawn"))
        assert refused.status_code == 403
        assert "client_credentials" in refused.json()["detail"]
        assert person.delete(path).status_code == 403
    assert site.api.report_external_case(reference, site.describe(sub))["status"] == "submitted"


def test_a_site_reaches_only_its_own_service(site, reference):
    sub = site.find_sub("citizen")
    for item in ("sole-trader", "elderly-card"):
        assert site.refuse(reference, site.describe(sub, item=item)).status == 403
    with pytest.raises(Problem) as refused:
        list(site.api.list_cases())
    assert refused.value.status == 403


@pytest.mark.parametrize(
    ("changes", "pointer"),
    [
        ({"version": 0}, "/version"),
        ({"version": "2"}, "/version"),
        ({"steps": []}, "/steps"),
        ({"steps": [{"status": "submitted", "at": "2026-01-08T09:30:00Z"}] * 51}, "/steps"),
        ({"steps": [{"status": "done", "at": "2026-01-08T09:30:00Z"}]}, "/steps/0/status"),
        ({"steps": [{"status": "submitted", "at": "2026-01-08T09:30:00"}]}, "/steps/0/at"),
        ({"steps": [{"status": "closed", "at": "2026-01-08T09:30:00Z"}]}, "/steps/0/decision"),
        ({"url": "https://other.example/"}, "/url"),
        ({"note": "free text"}, "/note"),
    ],
)
def test_a_bad_report_names_its_mistake_and_changes_nothing(site, reference, changes, pointer):
    sub = site.find_sub("citizen")
    refused = site.refuse(reference, site.describe(sub, **changes))
    assert (refused.status, [error["pointer"] for error in refused.errors]) == (422, [pointer])
    assert site.api.report_external_case(reference, site.describe(sub))["outcome"] == "created"
