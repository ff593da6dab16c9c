"""Autosave: a form in the real browser is saved while somebody types. Nothing is lost, even if the connection
breaks."""

from __future__ import annotations

from contextlib import contextmanager
from datetime import UTC, datetime, timedelta

import pytest
from playwright.sync_api import Page, Route, expect

from tests.support.e2e.filing import (
    draft,  # noqa: F401 - fixture
    expect_draft_status,
)
from tests.support.e2e.pages import base, browser, follow, open_signed_in, translate, visiting  # noqa: F401 - fixtures
from tests.support.servers.processes import wait_until

PAUSE, RETRY_DELAY, MAX_HOLD = 1_200, 10_000, 3_000
"""The times after which the page's script saves, in milliseconds. In these tests, time only passes when a test says
so."""


def saved(people, draft: str) -> dict[str, object]:  # noqa: F811
    form: dict[str, object] = people.sign_in("citizen").get(f"/api/v1{draft}").raise_for_status().json()["form"]
    return form


def save_on_other_device(people, draft: str, **changes: str) -> None:  # noqa: F811
    citizen = people.sign_in("citizen")
    body = {"base": citizen.get(f"/api/v1{draft}").json()["revision"], "changes": changes}
    citizen.patch(f"/api/v1{draft}", json=body).raise_for_status()


class Saves:
    """Holds back each request with which the page saves the draft, until the test lets it continue."""

    def __init__(self, page: Page, draft: str) -> None:  # noqa: F811
        self._page = page
        self._held: list[Route] = []
        page.route(f"**{draft}", self._hold)

    def _hold(self, route: Route) -> None:
        if route.request.method == "POST":
            self._held.append(route)
        else:
            route.continue_()

    def after(self, milliseconds: int) -> Route:
        """Let this much time pass on the page. Return the request that it sends in that time to save the draft. What
        the page says afterwards is about this save."""
        known = len(self._held)
        self._page.locator("#draft-status").evaluate("status => { status.textContent = ''; }")
        with self._page.expect_request(lambda request: request.method == "POST"):
            self._page.clock.run_for(milliseconds)
        wait_until("the request is held", lambda: self._page.evaluate("1") and len(self._held) > known)
        return self._held[-1]

    def none_after(self, milliseconds: int) -> bool:
        known = len(self._held)
        self._page.clock.run_for(milliseconds)
        self._page.evaluate("fetch('/health/live')")
        return len(self._held) == known


@contextmanager
def typing(browser, base, draft):  # noqa: F811
    with visiting(browser, base) as page:
        page.clock.install()
        open_signed_in(page, f"{draft}/questions/all")
        page.clock.pause_at(datetime.now(UTC) + timedelta(minutes=1))
        yield page, Saves(page, draft)


@pytest.mark.slow
def test_input_during_a_pending_save_is_autosaved_afterwards(browser, base, draft, people):  # noqa: F811
    with typing(browser, base, draft) as (page, saves):
        page.locator("#full_name").fill("张晓兰")
        first = saves.after(PAUSE)
        page.locator("#telephone").fill("13800000001")
        assert saves.none_after(PAUSE), "the next save waits for the first"
        first.continue_()
        expect_draft_status(page, "draft.saved-at")
        save_on_other_device(people, draft, current_address="建安北路8号")
        saves.after(PAUSE).continue_()
        expect(page.locator("#current_address")).to_have_value("建安北路8号")
        typed = {"full_name": "张晓兰", "telephone": "13800000001", "current_address": "建安北路8号"}
        assert saved(people, draft) == typed


@pytest.mark.slow
def test_what_was_just_typed_is_there_when_a_link_was_pressed(browser, base, draft):  # noqa: F811
    with visiting(browser, base) as page:
        open_signed_in(page, f"{draft}/questions/all")
        page.locator("#full_name").fill("张晓兰")
        follow(page.get_by_role("link", name=translate("cases.title")))
        page.goto(f"{draft}/questions/all")
        expect(page.locator("#full_name")).to_have_value("张晓兰")
        page.locator("#telephone").fill("13800000001")
        follow(page.get_by_role("link", name="繁體中文"))
        expect(page.locator("#telephone")).to_have_value("13800000001")


def test_a_save_that_hangs_does_not_block_navigation(browser, base, draft):  # noqa: F811
    with typing(browser, base, draft) as (page, _):
        page.locator("#full_name").fill("张晓兰")
        with page.expect_navigation():
            page.get_by_role("link", name="繁體中文").click()
            page.clock.run_for(MAX_HOLD)


def test_a_concurrently_deleted_draft_links_to_the_cases_and_stops_autosave(browser, base, draft, people):  # noqa: F811
    with typing(browser, base, draft) as (page, saves):
        page.locator("#full_name").fill("张晓兰")
        saves.after(PAUSE).continue_()
        expect(page.locator('[name="base"]')).not_to_have_value("0")
        people.sign_in("citizen").delete(f"/api/v1{draft}").raise_for_status()
        page.locator("#telephone").fill("13800000001")
        saves.after(PAUSE).continue_()
        expect_draft_status(page, "draft.gone-detail")
        expect(page.locator("#draft-status a")).to_have_attribute("href", "/cases")
        assert saves.none_after(RETRY_DELAY), "another save would be refused, too"


def test_own_answers_are_no_conflict_after_two_lost_saves(browser, base, draft, people):  # noqa: F811
    with typing(browser, base, draft) as (page, saves):
        page.locator("#full_name").fill("张晓")
        first = saves.after(PAUSE)
        first.fetch()
        first.abort("connectionreset")
        expect_draft_status(page, "draft.not-saved")
        page.locator("#full_name").fill("张晓兰")
        saves.after(PAUSE).abort("connectionreset")
        expect_draft_status(page, "draft.not-saved")
        saves.after(RETRY_DELAY).continue_()
        expect_draft_status(page, "draft.saved-at")
        expect(page.locator("#draft-conflicts button")).to_have_count(0)
        wait_until("it is saved", lambda: page.evaluate("1") and saved(people, draft)["full_name"] == "张晓兰")


@pytest.mark.bad_input("a draft's answer is saved, the response is lost, and the answer is changed back")
@pytest.mark.slow
def test_a_typo_that_is_undone_after_a_lost_response_does_not_come_back(browser, base, draft, people):  # noqa: F811
    with typing(browser, base, draft) as (page, saves):
        page.locator("#full_name").fill("张晓兰")
        saves.after(PAUSE).continue_()
        expect_draft_status(page, "draft.saved-at")
        page.locator("#full_name").fill("张小兰")
        lost = saves.after(PAUSE)
        lost.fetch()
        lost.abort("connectionreset")
        expect_draft_status(page, "draft.not-saved")
        assert saved(people, draft) == {"full_name": "张小兰"}
        page.locator("#full_name").fill("张晓兰")
        saves.after(PAUSE).continue_()
        expect_draft_status(page, "draft.saved-at")
        assert saved(people, draft) == {"full_name": "张晓兰"}
        expect(page.locator("#draft-conflicts button")).to_have_count(0)


@pytest.mark.slow
def test_without_scripts_a_typo_that_is_undone_does_not_come_back_either(browser, base, draft, people):  # noqa: F811
    save_on_other_device(people, draft, full_name="张晓兰")
    lost: list[str] = []

    def save_and_drop_response(route: Route) -> None:
        if route.request.method == "POST" and not lost:
            lost.append(route.fetch(max_redirects=0).text())
            # with this response the page stays as it is, like one to which somebody has gone back
            route.fulfill(status=204)
        else:
            route.continue_()

    with visiting(browser, base, scripts=False) as page:
        open_signed_in(page, f"{draft}/questions/all")
        page.route("**/questions/all", save_and_drop_response)
        page.locator("#full_name").fill("张小兰")
        button = page.locator("form#application button.govuk-button").first
        with page.expect_response(lambda response: response.status == 204):
            button.click()
        assert saved(people, draft)["full_name"] == "张小兰"
        page.locator("#full_name").fill("张晓兰")
        follow(button)
        assert saved(people, draft)["full_name"] == "张晓兰"


def test_a_failed_autosave_is_shown_and_retried(browser, base, draft, people):  # noqa: F811
    with typing(browser, base, draft) as (page, saves):
        page.locator("#full_name").fill("张晓兰")
        saves.after(PAUSE).abort("connectionreset")
        expect_draft_status(page, "draft.not-saved")
        saves.after(RETRY_DELAY).continue_()
        expect_draft_status(page, "draft.saved-at")
        assert saved(people, draft) == {"full_name": "张晓兰"}
