"""Somebody uses a kiosk in a noisy hall: the keys are large, the pages few, and nothing about the person stays
there."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any

import pytest
from playwright.sync_api import Browser, Locator, Page, Route, ViewportSize, expect

from tests.harness.variants import languages, long, with_and_without_scripts, with_scripts
from tests.support.browsers.click_counter import InteractionCounter
from tests.support.browsers.kiosks import UPRIGHT, WIDE, require_accessible
from tests.support.e2e.kiosk import Person, person
from tests.support.e2e.pages import QUICK, base, browser, follow, press, speak, translate  # noqa: F401 (two are fixtures)
from tests.support.servers.processes import SLOW, wait_until

__all__ = ("person",)

pytestmark = pytest.mark.slow

NO_CONTENT = 204

MEASURED = """() => {
    const seen = (each) => each.getClientRects().length && getComputedStyle(each).visibility === "visible"
        && !each.closest(".govuk-visually-hidden, .govuk-skip-link");
    const box = (each) => each.getBoundingClientRect();
    const texts = [...document.querySelectorAll("body *")].filter((each) => seen(each)
        && [...each.childNodes].some((node) => node.nodeType === 3 && node.data.trim()));
    const touched = [...document.querySelectorAll("a, button, input:not([type=hidden]), summary")].filter(seen);
    return {
        small: texts.filter((each) => parseFloat(getComputedStyle(each).fontSize) < 24).map((each) => each.outerHTML),
        narrow: touched.filter((each) => box(each).height < 88 || box(each).width < 88).map((each) => each.outerHTML),
        beyond: texts.concat(touched).filter((each) => box(each).left < 32 || box(each).right > innerWidth - 32)
            .map((each) => each.outerHTML),
        width: document.documentElement.scrollWidth,
    };
}"""

OUT_OF_REACH = """() => [...document.querySelectorAll("a:not(.govuk-skip-link), button")].filter((each) => {
    const box = each.getBoundingClientRect();
    return box.height && (box.top < innerHeight / 2 || box.bottom > innerHeight);
}).map((each) => each.outerHTML)"""


@contextmanager
def kiosk_page(
    browser: Browser,  # noqa: F811
    base: str,  # noqa: F811
    screen: ViewportSize,
    language: str = "en",
    *,
    scripts: bool = True,
) -> Iterator[Page]:
    """Open a browser that has the size of a kiosk's screen, and yield a page."""
    how: dict[str, Any] = {"viewport": screen, "locale": language, "java_script_enabled": scripts, "has_touch": True}
    context = browser.new_context(base_url=base, user_agent=QUICK, **how)
    context.set_default_timeout(SLOW * 1000)
    speak(context, base, language)
    yield context.new_page()
    context.close()


def code_for(platform: Any, phone: str) -> str:
    """Return the code from the message that has reached the phone."""

    def read() -> str | None:
        sent = [json.loads(path.read_text()) for path in platform.state.sms.glob("[!.]*.json")]
        texts = [message["text"] for message in sent if message["to"] == phone]
        return next((found[0] for text in texts if (found := re.search(r"(?<!\d)\d{6}(?!\d)", text))), None)

    return wait_until("the code has come", read)


def key(page: Page, character: str) -> Locator:
    return page.locator(f'[data-keypad]:not([hidden]) [data-key="{character}"]')


def fill(journey: InteractionCounter, page: Page, name: str, text: str, *, scripts: bool) -> None:
    """Fill in a field with the keys that the kiosk's page shows. Without scripts, type into the field as on any
    page."""
    if scripts:
        journey.tap(partial(key, page), text)
    else:
        journey.type(page.locator(f"#{name}"), text)


def tap(page: Page, text: str) -> None:
    for character in text:
        key(page, character).tap()


@pytest.mark.parametrize("screen", [pytest.param(UPRIGHT, id="upright"), long(WIDE, id="wide")])
@with_scripts
def test_sign_in_by_phone_number_code_and_the_end_of_the_id_number(
    browser: Browser,  # noqa: F811
    base: str,  # noqa: F811
    platform: Any,
    person: Person,
    screen: ViewportSize,
    scripts: bool,
) -> None:
    with kiosk_page(browser, base, screen, scripts=scripts) as page:
        page.goto("/kiosk/")
        follow(page.get_by_role("link", name=translate("kiosk-choice.cases")))
        expect(page).to_have_url(re.compile("/kiosk/sign-in"))
        journey = InteractionCounter(page)
        fill(journey, page, "phone", person.phone.removeprefix("+86"), scripts=scripts)
        journey.follow(page.get_by_role("button", name=translate("kiosk.send-code")))
        fill(journey, page, "code", code_for(platform, person.phone), scripts=scripts)
        fill(journey, page, "secret", person.id_number[-6:], scripts=scripts)
        journey.follow(page.get_by_role("button", name=translate("kiosk.sign-in"), exact=True))
        assert journey.cost == (2, 2, 3)
        expect(page.locator("h1")).to_have_text(translate("cases.title"))
        expect(page.locator(".oh-kiosk__person")).to_have_text("陈*明")
        press(page, "kiosk.end")
        page.goto("/kiosk/cases")
        expect(page.locator("h1")).to_have_text(translate("kiosk.sign-in-title"))
        cookies = {cookie["name"] for cookie in page.context.cookies()}
        assert cookies <= {"onehall_kiosk_name", "onehall_kiosk_counts"}


def test_idle_time_counts_from_the_last_touch_and_what_was_typed_stays(
    browser: Browser,  # noqa: F811
    base: str,  # noqa: F811
) -> None:
    with kiosk_page(browser, base, UPRIGHT) as page:
        page.clock.install()
        # otherwise the time that the test itself takes counts, too
        page.clock.pause_at(datetime.now(UTC) + timedelta(minutes=1))
        page.goto("/kiosk/sign-in")
        tap(page, "138")
        page.clock.run_for(80_000)
        tap(page, "1")
        page.clock.run_for(80_000)
        expect(page.locator("#idle")).to_be_hidden()
        page.clock.run_for(15_000)
        expect(page.locator("#idle")).to_be_visible()
        expect(page.locator("#idle-left")).to_have_text(re.compile(r"^2\d$"))
        page.locator("#idle-go-on").tap()
        expect(page.locator("#idle")).to_be_hidden()
        expect(page.locator("#phone")).to_have_value("138 1")
        page.clock.run_for(91_000)
        expect(page.locator("#idle")).to_be_visible()
        page.clock.run_for(31_000)
        page.wait_for_url("**/kiosk/")


@with_and_without_scripts
def test_the_refresh_header_times_out_a_page_only_without_scripts(
    browser: Browser,  # noqa: F811
    base: str,  # noqa: F811
    scripts: bool,
) -> None:
    def sooner(route: Route) -> None:
        response = route.fetch()
        headers = response.headers | {"refresh": re.sub(r"^\d+", "1", response.headers["refresh"])}
        route.fulfill(response=response, headers=headers)

    with kiosk_page(browser, base, UPRIGHT, scripts=scripts) as page:
        page.route("**/kiosk/sign-in", sooner)
        with page.expect_response("**/kiosk/timeout") as response:
            page.goto("/kiosk/sign-in")
            # without scripts, the page is gone after a second
            if scripts:
                page.locator("#phone").fill("138")
        if scripts:
            # the browser stays on the page, with what was typed
            assert response.value.status == NO_CONTENT
            expect(page.locator("#phone")).to_have_value("138")
        else:
            page.wait_for_url("**/kiosk/")


@languages
def test_every_kiosk_page_is_large_and_accessible(
    browser: Browser,  # noqa: F811
    base: str,  # noqa: F811
    platform: Any,
    person: Person,
    people: Any,
    language: str,
) -> None:
    with kiosk_page(browser, base, UPRIGHT, language) as page:
        # the gateway asks whether somebody is still there only if no script has said by a cookie that it counts
        page.add_init_script("Object.defineProperty(document, 'cookie', { get: () => '', set: () => {} })")
        for path in ("/kiosk/", "/kiosk/progress", "/kiosk/nothing", "/kiosk/sign-in?next=/kiosk/cases"):
            page.goto(path)
            require_large(page, language)
        tap(page, person.phone.removeprefix("+86"))
        press(page, "kiosk.send-code")
        require_large(page, language)
        tap(page, code_for(platform, person.phone))
        # file only now. After the message about a filing, the provider sends no code to this phone for half a minute
        number = people.file(person.username).json()["number"]
        tap(page, person.id_number[-6:])
        press(page, "kiosk.sign-in")
        require_large(page, language)
        for path in ("/kiosk/", f"/kiosk/cases/{number}", "/kiosk/idle"):
            page.goto(path)
            require_large(page, language)
        for path in ("/kiosk/", "/kiosk/apply", "/kiosk/apply/by-theme"):
            page.goto(path)
            assert page.evaluate(OUT_OF_REACH) == [], "somebody in a wheelchair reaches only the lower half"


def require_large(page: Page, language: str) -> None:
    for screen in (WIDE, UPRIGHT):
        require_accessible(page, language, screen)
        found = page.evaluate(MEASURED)
        assert found == {"small": [], "narrow": [], "beyond": [], "width": screen["width"]}, page.url
