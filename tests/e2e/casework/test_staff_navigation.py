"""Staff begin with their work, and the navigation leads to everything else. The tests count the clicks."""

import re
import sys
import uuid

import httpx2
import pytest
from playwright.sync_api import expect

from cli.demo.mailbox import Mailbox
from cli.demo.stories import PASSWORD
from gateway.i18n import CATALOGUES
from tests.harness.variants import browser_variants
from tests.support.browsers.page_client import browsing
from tests.support.e2e.pages import base, browser, follow, sign_in, visiting  # noqa: F401 - fixtures
from tests.support.servers.command_line import standard_input
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

START_PAGES = {
    "officer": "/work",
    "supervisor": "/work",
    "clerk": "/hall/",
    "operator": "/operator/platform",
    "auditor": "/auditor/",
}


def navigation_of(response: httpx2.Response) -> dict[str, bool]:
    """Map each link of a page's navigation to whether it is marked as the current page."""
    navigation = response.text.partition("oh-sidebar")[2].partition("</nav>")[0]
    links = re.findall(r'<a [^>]*href="([^"]+)"([^>]*)>', navigation)
    return {path: 'aria-current="page"' in rest for path, rest in links}


def begin(page, username):
    """Sign in with two clicks: the link on the first page, and the button below the password."""
    page.goto("/")
    follow(page.locator("header a[href='/login/start']"))
    sign_in(page, username)


@pytest.fixture(scope="module")
def clerk_and_officer(onehall):
    username = f"both-{uuid.uuid4().hex[:8]}"
    roles = ("--role", "clerk", "--role", "officer", "--department", "civil-affairs", "--hall", "civic-centre")
    with pytest.MonkeyPatch.context() as here:
        here.setattr(sys, "stdin", standard_input(f"{PASSWORD}\n"))
        onehall("user", "add", username, "--password-stdin", *roles)
    return username


def test_an_invited_officer_gets_from_the_email_to_the_worklist_with_one_form(base, platform, onehall):  # noqa: F811
    username = f"new-{uuid.uuid4().hex[:8]}"
    post = ("--role", "officer", "--department", "civil-affairs")
    mailbox = Mailbox(platform.state.mail, only_new=True)
    onehall("user", "add", username, "--invite", "--email", f"{username}@example.org", *post)
    (mail,) = wait_until("the invitation arrives", lambda: [each for each in mailbox.read() if username in each.text])
    (link,) = re.findall(r"http\S+/join/\S+", mail.text)
    with browsing(base) as client:
        form = dict(re.findall(r'name="(code|username)"[^>]* value="([^"]*)"', client.get(link).text))
        response = client.post("/recover/link/password", data=form | {"password": PASSWORD, "again": PASSWORD})
        assert response.url.path == "/work"
        assert client.get(link).status_code == 404


@pytest.mark.parametrize("username", START_PAGES)
def test_two_clicks_lead_to_work_and_one_more_to_each_page_of_the_navigation(base, username):  # noqa: F811
    with httpx2.Client(base_url=base, headers={"Accept": "text/html"}, follow_redirects=True) as client:
        assert 'href="/login/start"' in client.get("/").text
        response = client.post(client.get("/login/start").url, data={"username": username, "password": PASSWORD})
        assert response.url.path == START_PAGES[username]
        paths = list(navigation_of(response))
        assert START_PAGES[username] in paths
        assert paths.pop() == "/"
        assert f'href="{START_PAGES[username]}"' in client.get("/").text, "the citizens' pages lead back"
        for path in paths:
            response = client.get(path)
            # the page is neither refused, nor does it ask for a password
            assert (response.status_code, response.url.path) == (httpx2.codes.OK, path)
            assert [each for each, is_current in navigation_of(response).items() if is_current] == [path]


@pytest.mark.parametrize("username", ["officer", "supervisor"])
def test_each_page_of_the_set_up_opens_and_marks_the_set_up_in_the_navigation(base, username):  # noqa: F811
    with httpx2.Client(base_url=base, headers={"Accept": "text/html"}, follow_redirects=True) as client:
        client.post(client.get("/login/start").url, data={"username": username, "password": PASSWORD})
        paths = re.findall(r'<li><a href="([^"]+)".*"oh-meta"', client.get("/department/setup").text)
        assert "/department/offers" in paths
        for path in paths:
            response = client.get(path)
            assert (response.status_code, response.url.path) == (httpx2.codes.OK, path)
            assert '<a href="/department/setup" aria-current="true"' in response.text, path


@browser_variants
def test_a_clerk_who_is_also_an_officer_switches_between_roles_with_one_click(
    browser,  # noqa: F811
    base,  # noqa: F811
    clerk_and_officer,
    language,
    scripts,
):
    translate = CATALOGUES[language]
    with visiting(browser, base, language, scripts=scripts) as page:
        begin(page, clerk_and_officer)
        expect(page).to_have_url(f"{base}/work")
        for key, path in (("navigation.counter", "/hall/"), ("navigation.own", "/"), ("workplace.title", "/work")):
            follow(page.get_by_role("link", name=translate(key), exact=True))
            expect(page).to_have_url(base + path)
