"""A newcomer's first minutes with the demo, in their own language: the tour, and the home page's links."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any
from urllib.parse import urljoin, urlsplit

import httpx2
import pytest
from playwright.sync_api import Browser, expect

from cli.demo import mailbox
from cli.local.demo_activity import DemoActivity
from cli.local.platform import Platform
from cli.local.status import run_summary
from tests.conftest import PORT, STATE
from tests.support.browsers.page_client import send_password
from tests.support.checks.accessibility import require_no_violations
from tests.support.checks.untranslated import Reading, is_untranslated, untranslated_in_page
from tests.support.e2e.pages import base, browser, translate, visiting
from tests.support.e2e.tour import Newcomer, play_side_trip, play_tour, taking_tour
from tests.support.servers.platforms import fresh

pytestmark = pytest.mark.long

__all__ = ("base", "browser")

SAME_PAGE = re.compile(r"[?&](lang|text-size)=")


@pytest.fixture(scope="module")
def platform() -> Iterator[Platform]:
    """A demo as `make run` starts it. On the shared platform, other tests publish services that have no translation."""
    with pytest.MonkeyPatch.context() as settings:
        settings.setenv("ONEHALL_NIGHT_HOURS", "never")
        with fresh(STATE / "test-newcomer", PORT + 84, poll_scale=0.2) as platform:
            platform.up()
            yield platform


@pytest.fixture(scope="module", autouse=True)
def new_citizens() -> None:
    """Keep the demo's own accounts."""


def untranslated_in_item(value: Any, language: str) -> Iterator[str]:
    if isinstance(value, list):
        for part in value:
            yield from untranslated_in_item(part, language)
    elif isinstance(value, dict) and isinstance(value.get("zh-Hans"), str):
        text = value.get(language, value["zh-Hans"])
        if is_untranslated(text, language):
            yield text
    elif isinstance(value, dict):
        yield from untranslated_in_item(list(value.values()), language)


def follow_links(client: httpx2.Client) -> Iterator[httpx2.Response]:
    """Yield the home page, the pages that it links to, and the services, halls and bulletins that these lead to."""
    paths = ["/"]
    for path in paths:
        page = client.get(path).raise_for_status()
        if "text/html" not in page.headers["content-type"]:
            continue
        yield page
        for href in Reading(page.text).links:
            link = urlsplit(urljoin(str(page.url), href))
            target = link._replace(scheme="", netloc="", fragment="").geturl()
            is_wanted = path == "/" or re.fullmatch(r"/(items|halls|bulletins)/[\w-]+|/\?q=&cursor=.*", target)
            is_ours = link.netloc == page.url.netloc.decode() and not SAME_PAGE.search(target)
            if is_wanted and is_ours and target not in paths:
                paths.append(target)


@pytest.mark.parametrize("language", ["en", "zh-Hant"])
def test_all_that_the_home_page_links_to_is_translated(base: str, language: str) -> None:
    headers = {"Accept": "text/html", "Accept-Language": language, "Origin": base}
    found: dict[str, str] = {}
    with httpx2.Client(base_url=base, headers=headers, follow_redirects=True) as client:
        send_password(client, "/login/start", "citizen2").raise_for_status()
        paths = set()
        for page in follow_links(client):
            assert page.headers["content-language"] == language, page.url
            found |= dict.fromkeys(untranslated_in_page(page.text, language), str(page.url))
            paths.add(page.url.path)
        assert {"/items/limited-company", "/items/birth", "/halls/civic-centre", "/bulletins/"} <= paths
        services = sorted(path for path in paths if re.fullmatch(r"/items/[\w-]+", path))
        assert len(services) > 25
        # A service's questions and results are on pages that no link leads to.
        for path in services:
            item = client.get(f"/api/v1{path}", headers={"Accept": "application/json"}).raise_for_status().json()
            found |= dict.fromkeys(untranslated_in_item(item, language), path)
    assert found == {}


def delete_emails_of_other_tests(platform: Platform) -> None:
    """`citizen2` has signed in from two browsers above, and was warned before the fill set the language of emails."""
    for subfolder in mailbox.SUBFOLDERS:
        for path in platform.state.mail.glob(f"{subfolder}/*"):
            if "林雨桐" in mailbox.read(path).text:
                path.unlink()


def verify_certificate(newcomer: Newcomer) -> None:
    newcomer.jump_to("certificate")
    web = newcomer.tab
    before, after = map(re.escape, translate("result.qr-alt", code="|").split("|"))
    code = re.findall(f'aria-label="{before}([^"]+){after}"', web.content())[0]
    web.goto("/verify")
    web.get_by_label(translate("result.code")).fill(code)
    newcomer.follow(web.get_by_role("button", name="Check").first)
    expect(web.get_by_text(translate("verify.is-valid"))).to_be_visible()


@pytest.mark.slow
@pytest.mark.timeout(600)
def test_the_tour_works_and_stays_in_english(browser: Browser, base: str, platform: Platform) -> None:
    """The broker keeps running here: `tests/chaos/test_platform_page.py` plays the outage."""
    assert run_summary(platform).endswith(f"{base}/tour")
    assert len(platform.stopwatch.seconds) + len(run_summary(platform).splitlines()) < 30
    with DemoActivity(platform) as activity, taking_tour(browser, base) as newcomer:
        require_no_violations(newcomer.tab, "en")
        activity.wait()
        delete_emails_of_other_tests(platform)
        newcomer.jump_to("ask")
        expect(newcomer.tab.get_by_text(translate("tour.no-case"))).to_be_visible()

        newcomer.tab.goto("/tour")
        play_tour(newcomer)
        verify_certificate(newcomer)
        play_side_trip(newcomer)

    assert newcomer.untranslated == {}


def test_the_home_page_leads_into_each_channel_and_each_fits_a_laptop(browser: Browser, base: str) -> None:
    def enter(channel: str, path: str) -> None:
        page.goto("/")
        page.get_by_role("button", name=channel, exact=True).click()
        page.wait_for_url(base + path)

    with visiting(browser, base) as page:
        enter("Counter", "/hall/")
        expect(page.get_by_label("Read the ID card")).to_be_visible()

        enter("App", "/app/")
        expect(page.locator("main")).to_have_css("width", "420px")
        expect(page.locator(".oh-tabs")).to_have_css("position", "fixed")

        enter("Kiosk", "/kiosk/")
        expect(page.locator(".oh-kiosk__person")).to_be_visible()
        page.context.clear_cookies()
        for width, height in ((1366, 768), (1280, 1024)):
            page.set_viewport_size({"width": width, "height": height})
            for path in ("/kiosk/", "/kiosk/progress", "/kiosk/sign-in?next=/kiosk/cases"):
                page.goto(path)
                assert page.evaluate("document.documentElement.scrollHeight") <= height, path
        page.get_by_role("button", name=translate("kiosk.as-demo-citizen")).click()
        page.wait_for_url(f"{base}/kiosk/cases")

        page.set_viewport_size({"width": 360, "height": 640})
        enter("App", "/app/")
