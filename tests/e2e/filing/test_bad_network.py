"""The network fails at the worst moment, on the web and in the app. Nothing that was typed is lost or sent twice, and
no form stays blocked."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Browser, Page, Route, expect

from tests.harness.variants import long
from tests.support.browsers.kiosks import at_kiosk
from tests.support.e2e.filing import expect_draft_status
from tests.support.e2e.installed_app import TYPED_HERE, come_online, drafts_of, open_item, phone
from tests.support.e2e.kiosk_filing import draft, paper, scan
from tests.support.e2e.pages import base, browser, expect_history, follow, open_signed_in, press, translate, visiting
from tests.support.factories.demo_users import People
from tests.support.factories.sample_files import PDF
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser", "draft", "paper", "phone")

pytestmark = [pytest.mark.slow, pytest.mark.long]

CARD = "#document-identity-card"
TYPED = "建安北路28号"
MESSAGE = "/messages/new"


def page_to_correct(people: People, **missing: str) -> str:
    """File an application for which something is missing. Return the path of the page on which citizen2 corrects it."""
    number = people.file("citizen2").json()["number"]
    people.act("officer", number, "request_correction", note="?", missing=[missing]).raise_for_status()
    return f"/cases/{number}/correct"


def lose(page: Page, pattern: str, method: str, *, after: int = 0, times: int = 1, hangs: bool = False) -> list[str]:
    """Let requests fail, beginning `after` the first ones. If `hangs` is true, they never get a response. Return a list
    that grows with each request that matches `pattern`."""
    seen: list[str] = []

    def pass_on(route: Route) -> None:
        if route.request.method != method:
            route.continue_()
            return
        seen.append(route.request.url)
        if not after < len(seen) <= after + times:
            route.continue_()
        elif not hangs:
            route.abort("internetdisconnected")

    page.context.route(pattern, pass_on)
    return seen


@pytest.mark.parametrize(
    ("place", "hangs"),
    [
        pytest.param("", False, id="lost-web"),
        pytest.param("/app", True, id="never answered-app"),
        long("/app", False, id="lost-app"),
        long("", True, id="never answered-web"),
    ],
)
def test_a_lost_status_request_after_an_upload_blocks_no_form(
    browser: Browser, base: str, people: People, place: str, hangs: bool
) -> None:
    with visiting(browser, base) as page:
        page.clock.install()
        open_signed_in(page, place + page_to_correct(people, document="identity-card"), "citizen2")
        requests = lose(page, "**/uploads/*", "GET", hangs=hangs)
        page.locator(f"{CARD} input[type=file]:not([capture])").set_input_files(
            {"name": "card.pdf", "mimeType": "", "buffer": PDF}
        )
        wait_until("the question is lost", lambda: page.evaluate("1") and requests)
        page.clock.run_for(60_000)
        expect(page.locator(f"{CARD} a[download]")).to_have_text("card.pdf")
        press(page, "correct.submit")
        expect_history(page, "case.corrected", "case.correction-requested", "case.submitted")


def test_a_form_submitted_offline_keeps_its_input_for_a_retry(phone: Page, people: People) -> None:
    open_signed_in(phone, f"/app{page_to_correct(people, field='current_address')}", "citizen2")
    phone.evaluate("navigator.serviceWorker.ready")
    phone.reload()
    phone.locator("#current_address").fill(TYPED)
    phone.context.set_offline(True)
    button = phone.get_by_role("button", name=translate("correct.submit"), exact=True)
    # somebody is impatient, and tries again too early
    for _ in range(2):
        button.click()
        expect(phone.get_by_role("alert")).to_have_text(translate("app.not-sent"))
    # the phone closes the app, and opens the page again later
    phone.reload()
    expect(phone.get_by_role("heading", level=1)).to_have_text(translate("app.offline"))
    come_online(phone)
    expect(phone.locator("#current_address")).to_have_value(TYPED)
    press(phone, "correct.submit")
    expect_history(phone, "case.corrected", "case.correction-requested", "case.submitted")


def test_a_text_that_never_left_is_there_when_its_page_is_opened_again(browser: Browser, base: str) -> None:
    with visiting(browser, base) as page:
        open_signed_in(page, MESSAGE)
        page.locator("#text").fill(TYPED)
        page.locator("#kind-report").check()
        lose(page, f"**{MESSAGE}", "POST")
        page.locator("main form button.govuk-button").last.click()
        page.wait_for_url("chrome-error://**")
        page.goto(MESSAGE)
        expect(page.locator("#text")).to_have_value(TYPED)
        follow(page.locator("main form button.govuk-button").last)
        expect(page.locator("main")).to_contain_text(TYPED)
        page.goto(MESSAGE)
        expect(page.locator("#text")).to_have_value("")


def test_a_form_begun_offline_stays_one_draft_after_a_reload(phone: Page, people: People) -> None:
    open_item(phone, "citizen2")
    before = drafts_of(people, "citizen2")
    phone.context.set_offline(True)
    phone.goto("/app/cases")
    follow(phone.locator("[data-forms] a").first)
    phone.locator("#current_address").fill(TYPED)
    expect(phone.locator("#kept")).to_have_text(translate("app.kept"))
    phone.reload()
    expect(phone.locator("#current_address")).to_have_value(TYPED)
    phone.locator("#current_address").fill(f"{TYPED} A")
    wait_until("it is kept", lambda: phone.evaluate(TYPED_HERE) == [f"{TYPED} A"])
    # the next time that the phone loads the page, there is a network
    come_online(phone)
    phone.wait_for_url("**/app/drafts/**")
    expect(phone.locator("#current_address")).to_have_value(f"{TYPED} A")
    assert sorted(drafts_of(people, "citizen2")) == sorted([*before, f"{TYPED} A"])


def test_the_phone_confirms_photos_only_when_all_have_reached_the_kiosk(
    browser: Browser, base: str, draft: str, paper: Path
) -> None:
    with at_kiosk(browser, base, "citizen2") as kiosk:
        kiosk.goto(f"{draft}/check")
        phone = scan(browser, base, kiosk)
        sent = lose(phone, "**/bring/papers/*", "POST", after=1)
        phone.evaluate(
            """() => {
                const papers = document.getElementById("papers");
                window.told = [];
                new MutationObserver(() => window.told.push(papers.querySelector("[role=status]").textContent))
                    .observe(papers, {childList: true, subtree: true, characterData: true});
            }"""
        )
        phone.locator("#pictures-identity").set_input_files([paper, paper])
        expect(phone.locator("#papers [role=status]").first).to_have_text(translate("bring.failed"))
        assert len(sent) == 2
        assert translate("bring.seen-there") not in phone.evaluate("window.told")
        expect(phone.locator("#paper-identity + .govuk-tag")).to_contain_text("1")
        phone.locator("#pictures-identity").set_input_files([paper])
        expect(phone.locator("#papers [role=status]").first).to_have_text(translate("bring.seen-there"))
        expect(phone.locator("#paper-identity + .govuk-tag")).to_contain_text("2")
        phone.close()


def test_a_save_whose_response_is_lost_causes_no_conflict(browser: Browser, base: str, people: People) -> None:
    citizen = people.sign_in("citizen2")
    made = citizen.post("/api/v1/drafts", json={"item": "residence-permit", "form": {}}).raise_for_status().json()["id"]
    lost: list[str] = []

    def save_and_drop_response(route: Route) -> None:
        if route.request.method == "POST" and not lost:
            lost.append(route.fetch().text())
            route.abort("internetdisconnected")
        else:
            route.continue_()

    with visiting(browser, base) as page:
        open_signed_in(page, f"/drafts/{made}/questions/all", "citizen2")
        page.context.route(f"**/drafts/{made}", save_and_drop_response)
        page.locator("#current_address").fill(TYPED)
        wait_until("the answer is lost", lambda: page.evaluate("1") and lost)
        page.locator("#current_address").fill(f"{TYPED} A")
        # conflicts are shown together with this
        expect_draft_status(page, "draft.saved-at")
        assert citizen.get(f"/api/v1/drafts/{made}").json()["form"]["current_address"] == f"{TYPED} A"
        expect(page.locator("#draft-conflicts button")).to_have_count(0)
    citizen.delete(f"/api/v1/drafts/{made}")


OPEN_PICTURES = """() => {
    window.most = 0;
    const made = [], Original = window.Image;
    window.Image = function () {
        const image = new Original();
        made.push(image);
        image.addEventListener("load", () => {
            const open = made.filter(({ complete, naturalWidth }) => complete && naturalWidth > 500);
            window.most = Math.max(window.most, open.length);
        });
        return image;
    };
}"""
"""Counts how many large pictures are open at the same time. A browser keeps each of them decoded."""


def test_photos_are_decoded_one_at_a_time(browser: Browser, base: str, tmp_path: Path) -> None:
    photos = [tmp_path / f"{number}.jpg" for number in range(4)]
    for each in photos:
        Image.new("RGB", (900, 1200), "skyblue").save(each)
    with visiting(browser, base) as page:
        open_signed_in(page, MESSAGE, "citizen2")
        page.evaluate(OPEN_PICTURES)
        page.locator("#pictures").set_input_files(photos[:3])
        expect(page.locator(".oh-chosen__picture")).to_have_count(3)
        for shown in page.locator(".oh-chosen__picture").all():
            expect(shown).to_have_js_property("complete", True)
            assert shown.evaluate("each => each.decode().then(() => each.naturalWidth)") < 500
        assert page.evaluate("window.most") == 1


STATIC_PREFIX = re.compile(r"/static/v-\w+/")


def test_the_app_caches_no_page_of_the_previous_release(phone: Page) -> None:
    responses = []

    def respond_as_previous_release(route: Route) -> None:
        response = route.fetch()
        responses.append(response)
        route.fulfill(response=response, body=STATIC_PREFIX.sub("/static/v-former/", response.text()))

    phone.context.route("**/app/offline", respond_as_previous_release)
    phone.goto("/app/")
    wait_until("the former gateway has answered", lambda: phone.evaluate("1") and responses)
    # while a service worker is being installed, Chromium does not start again for another page
    is_over = "navigator.serviceWorker.getRegistration().then((found) => !found?.installing)"
    wait_until("the installation is over", lambda: phone.evaluate(is_over))
    phone.context.unroute_all(behavior="ignoreErrors")
    phone.goto("/app/")
    phone.evaluate("navigator.serviceWorker.ready")
    phone.context.set_offline(True)
    phone.goto("/app/cases")
    expect(phone.get_by_role("heading", level=1)).to_have_text(translate("app.offline"))
    files = "() => Promise.all([...document.scripts].map(({ src }) => fetch(src).then(({ ok }) => ok, () => false)))"
    assert set(phone.evaluate(files)) == {True}


def test_the_error_summary_gets_focus_and_space_activates_link_buttons(browser: Browser, base: str) -> None:
    with visiting(browser, base) as page:
        page.goto("/verify")
        follow(page.locator("main form button").first)
        expect(page.locator(".govuk-error-summary")).to_be_focused()
        page.goto("/items/residence-permit")
        button = page.locator('main a[role="button"]').first
        button.focus()
        with page.expect_navigation():
            page.keyboard.press("Space")
