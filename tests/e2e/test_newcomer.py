"""A newcomer's first minutes with the demo, in their own language: the tour, and the home page's links."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urljoin, urlsplit

import httpx2
import pytest
from playwright.sync_api import Browser, Locator, expect

from cli.demo import mailbox
from cli.local.demo_activity import DemoActivity
from cli.local.platform import Platform
from cli.local.status import startup_summary
from gateway.pages.tour.stops import STOPS
from tests.conftest import PORT, STATE
from tests.support.browsers.page_client import send_password
from tests.support.checks.accessibility import require_no_violations
from tests.support.checks.untranslated import Reading, is_untranslated, untranslated_in_page
from tests.support.e2e.filing import photo_of
from tests.support.e2e.pages import base, browser, translate
from tests.support.e2e.tour import Newcomer, taking_tour
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import SLOW, wait_until

__all__ = ("base", "browser")

SUBSCRIBER = "dept.civil-affairs.demo"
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


def reload_until(newcomer: Newcomer, *wanted: Locator) -> None:
    """Events take a moment, and these pages do not change by themselves."""

    def is_shown() -> bool:
        newcomer.tab.reload()
        return all(locator.count() for locator in wanted)

    wait_until(f"the page shows {wanted}", is_shown)
    newcomer.read()


def apply_and_correct(newcomer: Newcomer, folder: Path) -> str:
    counter = newcomer.open("counter")
    counter.get_by_label("Read the ID card").fill(newcomer.copy("counter"))
    newcomer.follow(counter.get_by_role("button", name="Begin"))
    newcomer.press("Elderly concession card")
    newcomer.choose("The applicant")
    counter.get_by_label("Current address").fill("5 Xingfu Road")
    newcomer.choose("Collect it at the hall")
    newcomer.press("Submit only")
    number = counter.locator(".oh-receipt__number").first.inner_text()

    newcomer.open("ask")
    newcomer.press("Request a correction, next")

    app = newcomer.open("correct")
    newcomer.press("Add information")
    for document in ("identity", "photo"):
        box = app.locator(f"#document-{document}")
        box.locator("[type=file]").first.set_input_files(photo_of(folder, document))
        expect(box.locator("a[download]")).to_be_visible()
    newcomer.press("Send")
    return number


def approve_and_follow(newcomer: Newcomer, number: str) -> None:
    newcomer.open("approve")
    newcomer.press("Accept and approve, next")

    sent = newcomer.open("messages")
    reload_until(
        newcomer,
        sent.locator("#emails details", has_text=number).locator("summary", has_text="approved"),
        sent.locator("#texts details", has_text="something you applied for"),
        sent.locator("#events summary", has_text=number).filter(has_text="case.approved"),
    )
    expect(sent.locator("#emails summary", has_text="new browser")).to_have_count(0)

    trace = newcomer.open("follow")

    def has_reached_all() -> bool:
        trace.goto(STOPS["follow"].path.format(number=number))
        way = trace.locator(".oh-trace__way", has_text="case.approved").inner_text()
        return all(re.search(rf"{name}\s+(handled|has left)", way) for name in ("notify", "rating", SUBSCRIBER))

    expect(newcomer.tour.locator("#stop-follow")).to_contain_text(SUBSCRIBER)
    wait_until("the approval has reached everybody", has_reached_all)


def rate_badly(newcomer: Newcomer, number: str) -> None:
    kiosk = newcomer.open("rate")
    newcomer.choose("Dissatisfied")
    kiosk.get_by_role("checkbox", name="Too slow").check()
    newcomer.press("Submit the rating")
    expect(newcomer.open("rectify").locator("main li", has_text=number)).to_contain_text("Due by")


def read_history_and_verify(newcomer: Newcomer) -> None:
    web = newcomer.open("history")
    expect(web.locator("#history-title")).to_be_in_viewport()
    reload_until(newcomer, web.get_by_text(translate("happened.case.rectification-opened")))
    channels = web.locator("#history [data-channel] .oh-history__channel")
    expect(channels).to_have_text(["at a kiosk", "in the app", "at the counter"])

    newcomer.follow(web.get_by_role("button", name="See your certificate"))
    before, after = map(re.escape, translate("result.qr-alt", code="|").split("|"))
    code = re.findall(f'aria-label="{before}([^"]+){after}"', web.content())[0]
    web.goto("/verify")
    web.get_by_label(translate("result.code")).fill(code)
    newcomer.follow(web.get_by_role("button", name="Check").first)
    expect(web.get_by_text(translate("verify.is-valid"))).to_be_visible()


@pytest.mark.slow
def test_the_tour_works_and_stays_in_english(browser: Browser, base: str, platform: Platform, tmp_path: Path) -> None:
    """The broker keeps running here: `tests/chaos/test_platform_page.py` takes step 6 with the outage."""
    assert startup_summary(platform).rstrip().endswith(f"{base}/tour")
    with DemoActivity(platform) as activity, taking_tour(browser, base) as newcomer:
        require_no_violations(newcomer.tour, "en")
        activity.wait()
        delete_emails_of_other_tests(platform)
        expect(newcomer.open("ask").get_by_text(translate("tour.no-case"))).to_be_visible()

        number = apply_and_correct(newcomer, tmp_path)
        approve_and_follow(newcomer, number)
        rate_badly(newcomer, number)
        read_history_and_verify(newcomer)

        library = newcomer.open("library")
        newcomer.press("Sign in")
        expect(library.get_by_text("Hello, 陈晓明")).to_be_visible()

        web = newcomer.open("file")
        newcomer.choose("Myself")
        newcomer.press("Continue")
        newcomer.press("Submit application")
        expect(web.get_by_text(translate("automatic.decided"))).to_be_visible()
        expect(newcomer.open("platform").get_by_role("heading", level=1)).to_have_text("Platform")

    # the officer's next case is a sample, whose applicant has given the example's addresses
    answers = httpx2.get(f"{base}/api/v1/items/residence-permit", timeout=SLOW).json()["example"].values()
    assert {text: url for text, url in newcomer.untranslated.items() if text not in answers} == {}
