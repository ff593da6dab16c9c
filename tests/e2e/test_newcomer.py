"""A newcomer's first minutes with the demo, in their own language: the README's tour, and the home page's links."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import closing, contextmanager
from html.parser import HTMLParser
from pathlib import Path
from typing import Any
from urllib.parse import urljoin, urlsplit

import httpx2
import pytest
from playwright.sync_api import Browser, Page, expect

from chassis.util.chinese_scripts import to_traditional
from cli.local.platform import Platform
from gateway.i18n import LANGUAGES
from services.identity import demo
from tests.conftest import PORT, STATE
from tests.support.browsers.page_client import send_password
from tests.support.checks.accessibility import WIDE
from tests.support.e2e.filing import photo_of
from tests.support.e2e.pages import QUICK, base, browser, follow, send, translate
from tests.support.repository import ROOT
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import SLOW

__all__ = ("base", "browser")

CHINESE = re.compile("[\u3001-\u303f\u3400-\u9fff\uff01-\uff5e]+")
SWITCH = re.compile(r'<ul class="oh-languages">.*?</ul>', re.DOTALL)
SAME_PAGE = re.compile(r"[?&](lang|text-size)=")


@pytest.fixture(scope="module")
def platform() -> Iterator[Platform]:
    """A demo as `make run` starts it. On the shared platform, other tests publish services that have no translation."""
    with fresh(STATE / "test-newcomer", PORT + 136, poll_scale=0.2) as platform:
        platform.up()
        yield platform


@pytest.fixture(scope="module", autouse=True)
def new_citizens() -> None:
    """Keep the demo's own accounts."""


class Reading(HTMLParser):
    """What people see or hear of a page, without the switch of languages, and where its links lead."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.texts: list[str] = []
        self.links: list[str] = []
        self.feed(SWITCH.sub("", html))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        attributes = {name: value or "" for name, value in attrs}
        self.texts += [attributes.get(name, "") for name in ("placeholder", "aria-label", "alt", "title")]
        if attributes.get("type") == "search":
            self.texts.append(attributes.get("value", ""))
        if tag == "a" and "href" in attributes:
            self.links.append(attributes["href"])

    def handle_data(self, data: str) -> None:
        self.texts.append(data.strip())


def is_untranslated(text: str, language: str) -> bool:
    for account in demo.ACCOUNTS:
        text = text.replace(account.name, "").replace(f"{account.name[0]}**", "")
    # A result can be downloaded in each language, which is named as in the switch.
    for name in LANGUAGES.values():
        text = text.replace(name, "")
    if language == "en":
        return bool(CHINESE.search(text))
    return to_traditional(text) != text


def untranslated_in_page(html: str, language: str) -> list[str]:
    return [text for text in Reading(html).texts if is_untranslated(text, language)]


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
            is_ours = link.hostname == page.url.host and not SAME_PAGE.search(target)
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


@contextmanager
def english_window(browser: Browser, base: str) -> Iterator[Page]:
    """Open a private window of an English browser, in which nobody has chosen a language."""
    with closing(browser.new_context(base_url=base, viewport=WIDE, locale="en-GB", user_agent=QUICK)) as context:
        context.set_default_timeout(SLOW * 1000)
        yield context.new_page()


def require_english(page: Page) -> None:
    expect(page.locator("html")).to_have_attribute("lang", "en")
    assert untranslated_in_page(page.content(), "en") == [], page.url


def press(page: Page, words: str) -> None:
    """Press a button or a link that begins with these words, and read the next page."""
    name = re.compile(rf"^\s*{re.escape(words)}\b")
    control = page.get_by_role("button", name=name).or_(page.get_by_role("link", name=name))
    # A draft's first page changes its URL when it saves, which is no new page.
    with page.expect_event("load"):
        control.first.click()
    require_english(page)


@pytest.mark.slow
def test_the_readmes_tour_stays_in_english(browser: Browser, base: str, tmp_path: Path) -> None:
    tour = (ROOT / "README.md").read_text("utf-8").split("## Two minutes with it")[1].split("\n## ")[0]
    first_page, sign_in_page, automatic_page, form_page = re.findall(r"<http://127\.0\.0\.1:8000(/[^>]*)>", tour)
    apply, as_citizen, as_officer, approve, as_operator = re.findall('"([^"]+)"', " ".join(tour.split()))

    with english_window(browser, base) as citizen, english_window(browser, base) as officer:
        citizen.goto(first_page)
        require_english(citizen)
        service = citizen.get_by_role("heading", level=1).inner_text()
        press(citizen, apply)
        press(citizen, as_citizen)
        citizen.get_by_label("Current address").fill("5 Xingfu Road")
        citizen.get_by_label("Collect it at the hall").check()
        press(citizen, "Continue")
        for document in ("identity", "photo"):
            box = citizen.locator(f"#document-{document}")
            box.locator("[type=file]").first.set_input_files(photo_of(tmp_path, document))
            expect(box.locator("a[download]")).to_be_visible()
        require_english(citizen)
        send(citizen)
        require_english(citizen)
        application = urlsplit(citizen.url).path

        officer.goto(sign_in_page)
        require_english(officer)
        press(officer, as_officer)
        follow(officer.locator(f'main a[href^="{application}"]').first)
        require_english(officer)
        press(officer, approve)

        citizen.goto("/cases")
        require_english(citizen)
        follow(citizen.locator(f'main a[href^="{application}"]').first)
        require_english(citizen)
        expect(citizen.get_by_role("heading", level=1)).to_contain_text(service)
        history = citizen.locator(".oh-timeline__event")
        for event in ("case.submitted", "case.accepted"):
            expect(history.filter(has_text=translate.word("happened", event))).to_be_visible()
        press(citizen, "See your certificate")
        before, after = map(re.escape, translate("result.qr-alt", code="|").split("|"))
        code = re.findall(f'aria-label="{before}([^"]+){after}"', citizen.content())[0]

        citizen.goto(automatic_page)
        press(citizen, apply)
        press(citizen, "Continue")
        send(citizen)
        require_english(citizen)
        expect(citizen.get_by_text(translate("automatic.decided"))).to_be_visible()

        citizen.goto(form_page)
        require_english(citizen)
        press(citizen, apply)
        expect(citizen.locator("[type=file]")).to_have_count(0)

    with english_window(browser, base) as anybody:
        anybody.goto("/verify")
        anybody.get_by_label(translate("result.code")).fill(code)
        press(anybody, "Check")
        expect(anybody.get_by_text(translate("verify.is-valid"))).to_be_visible()

    with english_window(browser, base) as operator:
        operator.goto(sign_in_page)
        press(operator, as_operator)
        expect(operator.get_by_role("heading", level=1)).to_have_text("Platform")
        require_english(operator)
