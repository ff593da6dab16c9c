"""A newcomer's first minutes with the demo, in their own language: the README's tour, and the home page's links."""

from __future__ import annotations

import re
from collections.abc import Iterator
from html.parser import HTMLParser
from typing import Any
from urllib.parse import urljoin, urlsplit

import httpx2
import pytest

from chassis.util.chinese_scripts import to_traditional
from onehall.local.platform import Platform
from services.identity import demo
from tests.conftest import PORT, STATE
from tests.support.browsers.page_client import send_password
from tests.support.e2e.pages import base, browser
from tests.support.servers.platforms import fresh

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
        text = text.replace(account.name, "")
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
