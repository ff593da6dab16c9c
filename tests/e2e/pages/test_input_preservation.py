"""What somebody has typed stays until it is sent, even if they reload the page, change the language, or go back."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from gateway.i18n import LANGUAGES
from tests.harness.variants import with_and_without_scripts, with_scripts
from tests.support.e2e.pages import base, browser, follow, open_signed_in, press, sign_in, translate, visiting  # noqa: F401 (two are fixtures)
from tests.support.factories.sample_files import picture

pytestmark = pytest.mark.slow

WORDS = "Die Brücke hat ein Loch 桥上有洞"
MESSAGE = "/messages/new"
ITEM = "residence-permit"


@pytest.fixture
def draft(people):
    """Make a draft, and yield its path. It is deleted after the test."""
    citizen = people.sign_in("citizen")
    filled = {"item": ITEM, "form": people.example(ITEM)}
    made = citizen.post("/api/v1/drafts", json=filled).raise_for_status().json()["id"]
    yield f"/drafts/{made}"
    citizen.delete(f"/api/v1/drafts/{made}")


def send(page: Page) -> None:
    page.locator("#kind-report").check()
    follow(page.locator("main form button.govuk-button").last)
    expect(page).not_to_have_url(MESSAGE)


def switch_language(page: Page) -> None:
    """Show the page in another language, with the link on the page."""
    tag = page.locator("html").get_attribute("lang") or ""
    others = [each for each in LANGUAGES if each != tag]
    follow(page.get_by_role("link", name=LANGUAGES[others[0]]))
    expect(page.locator("html")).to_have_attribute("lang", others[0])


@with_and_without_scripts
def test_another_language_keeps_what_was_typed(browser, base, scripts):  # noqa: F811
    with visiting(browser, base, scripts=scripts) as page:
        open_signed_in(page, MESSAGE)
        page.locator("#text").fill(WORDS)
        page.locator("#kind-report").check()
        switch_language(page)
        expect(page.locator("#text")).to_have_value(WORDS)
        expect(page.locator("#kind-report")).to_be_checked()
        switch_language(page)
        expect(page.locator("#text")).to_have_value(WORDS)


def test_another_language_after_an_error_on_the_first_page_stays_in_the_draft(browser, base, people):  # noqa: F811
    with visiting(browser, base, scripts=False) as page:
        open_signed_in(page, f"/items/{ITEM}/apply?anew=1")
        press(page, "filing.continue")
        expect(page.locator(".govuk-error-summary")).to_be_visible()
        draft = page.locator("#application").get_attribute("data-draft")
        switch_language(page)
        assert f'data-draft="{draft}"' in page.content()
    people.sign_in("citizen").delete(f"/api/v1{draft}").raise_for_status()


@pytest.mark.attack("the next user of a device reads what the previous user typed")
def test_input_survives_a_reload_until_it_is_sent_or_the_person_signs_out(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        open_signed_in(page, MESSAGE)
        page.locator("#text").fill(WORDS)
        page.reload()
        expect(page.locator("#text")).to_have_value(WORDS)
        switch_language(page)
        page.reload()
        expect(page.locator("#text")).to_have_value(WORDS)
        send(page)
        expect(page.locator("main")).to_contain_text(WORDS)
        page.goto(MESSAGE)
        expect(page.locator("#text")).to_have_value("")
        page.locator("#text").fill(WORDS)
        press(page, "sign-out.button")
        page.goto(MESSAGE)
        sign_in(page)
        expect(page.locator("#text")).to_have_value("")


def test_a_browser_without_submit_event_submitter_loses_no_input(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        # Safari before 15.4 and Chromium 80 lack this property
        page.context.add_init_script("delete SubmitEvent.prototype.submitter")
        open_signed_in(page, MESSAGE)
        page.locator("#text").fill(WORDS)
        switch_language(page)
        expect(page.locator("#text")).to_have_value(WORDS)
        page.reload()
        expect(page.locator("#text")).to_have_value(WORDS)


def test_who_does_not_wait_until_a_form_is_sent_finds_it_again(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        open_signed_in(page, MESSAGE)
        page.locator("#text").fill(WORDS)
        page.locator("#kind-report").check()
        # the browser stays on the page, as long as there is no response
        page.route(f"**{MESSAGE}", lambda route: route.fulfill(status=204))
        with page.expect_response(f"**{MESSAGE}"):
            page.locator("main form button.govuk-button").last.click(no_wait_after=True)
        page.get_by_role("link", name=translate("cases.title")).first.click(no_wait_after=True)
        expect(page).to_have_url(re.compile("/cases$"))
        page.unroute_all(behavior="ignoreErrors")
        page.goto(MESSAGE)
        expect(page.locator("#text")).to_have_value(WORDS)
        expect(page.locator("main form")).to_contain_text(translate("unsent.perhaps-sent"))


@pytest.mark.attack("the next user of a device reads what the previous user typed")
def test_another_account_does_not_see_the_saved_input(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        open_signed_in(page, MESSAGE)
        page.locator("#text").fill(WORDS)
        # the session expires, so nobody has signed out on purpose
        page.context.clear_cookies()
        page.goto(MESSAGE)
        sign_in(page, "citizen2")
        expect(page.locator("#text")).to_have_value("")
        assert WORDS not in page.evaluate("JSON.stringify(sessionStorage)")


def test_a_colleagues_concurrent_edit_is_shown_and_not_overwritten(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        open_signed_in(page, "/department/bulletins/new", "officer")
        for name, text in (("title", "Hours"), ("text", "From 9 to 5")):
            page.locator(f"#{name}-en").fill(text)
        page.locator("#kind").select_option("news")
        save = page.locator("main form button.govuk-button").last
        follow(save)
        draft = f"{page.url}/edit"
        page.goto(draft)
        page.locator("#title-en").fill(WORDS)
        colleague = page.context.new_page()
        colleague.goto(draft)
        colleague.locator("#title-en").fill("Opening hours")
        follow(colleague.locator("main form button.govuk-button").last)
        page.reload()
        expect(page.locator("#title-en")).to_have_value(WORDS)
        follow(save)
        expect(page.locator("#title-en-theirs")).to_contain_text("Opening hours")
        expect(page.locator("#title-en")).to_have_value(WORDS)


def test_no_input_of_the_sign_in_form_is_stored(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        page.goto("/cases")
        page.locator("#username").fill("anna")
        page.locator("#password").fill("correct horse battery")
        page.reload()
        expect(page.locator("#password")).to_have_value("")
        assert page.evaluate("sessionStorage.length") == 0


@pytest.mark.attack("the next user of a device reads what the previous user typed")
def test_the_next_person_finds_nothing_that_was_typed_without_an_account(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        page.goto("/register")
        page.locator("#email").fill("anna@example.org")
        page.goto("/")
        page.go_back()
        expect(page.locator("#email")).to_have_value("anna@example.org")
        page.goto("/")
        page.goto("/register")
        expect(page.locator("#email")).to_have_value("")
        assert "anna" not in page.evaluate("JSON.stringify(sessionStorage)")


def test_a_form_that_asks_for_a_code_keeps_the_rest_in_another_language(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        page.goto("/progress?older=1")
        page.locator("#number").fill("2026")
        switch_language(page)
        expect(page.locator("#number")).to_have_value("2026")
        page.goto("/progress?older=1")
        expect(page.locator("#number")).to_have_value("")


def test_a_wrong_password_leaves_no_name_for_the_next_person(browser, base):  # noqa: F811
    with visiting(browser, base) as page:
        page.goto("/cases")
        page.locator("#username").fill("anna")
        page.locator("#password").fill("wrong horse battery")
        follow(page.locator("main form button.govuk-button").first)
        page.goto("/cases")
        expect(page.locator("#username")).to_have_value("")
        assert "anna" not in page.evaluate("JSON.stringify(sessionStorage)")


@with_scripts
def test_whoever_goes_back_and_on_again_changes_nothing(browser, base, draft, people, scripts):  # noqa: F811
    name = "#full_name"
    with visiting(browser, base, scripts=scripts) as page:
        first = f"{draft}/questions/all"
        open_signed_in(page, first)
        page.locator(name).fill("Erste")
        press(page, "filing.continue")
        page.goto(first)
        page.locator(name).fill("Zweite")
        press(page, "filing.continue")
        for _ in range(3):
            page.go_back()
            if page.url.endswith(first):
                break
        expect(page.locator(name)).to_have_value("Zweite")
        press(page, "filing.continue")
        saved = people.sign_in("citizen").get(f"/api/v1{draft}").raise_for_status().json()
        assert saved["form"]["full_name"] == "Zweite"


def test_a_form_without_a_file_is_sent_like_any_other(browser, base):  # noqa: F811
    """Safari sometimes loses the content of forms for files. If it does, nothing that was typed is lost."""
    with visiting(browser, base) as page:
        open_signed_in(page, MESSAGE)
        page.locator("#text").fill(WORDS)
        page.locator("#kind-report").check()
        button = page.locator("main form button.govuk-button").last

        def pressed() -> str:
            with page.expect_request(lambda request: request.method == "POST") as sent:
                follow(button)
            return sent.value.headers["content-type"].partition(";")[0]

        def lose_content(route):
            route.continue_(post_data="")

        hole = {"name": "hole.png", "mimeType": "image/png", "buffer": picture()}
        page.locator("#pictures").set_input_files(hole)
        page.route(f"**{MESSAGE}", lose_content)
        assert pressed() == "multipart/form-data"
        page.unroute(f"**{MESSAGE}")
        expect(page.get_by_role("heading", level=1)).to_have_text(translate("problem.empty-form.title"))
        follow(page.get_by_role("button", name=translate("unsent.back")))
        expect(page.locator("#text")).to_have_value(WORDS)
        page.locator("#pictures").set_input_files([])
        assert pressed() == "application/x-www-form-urlencoded"
        expect(page.locator("main")).to_contain_text(WORDS)


def test_photos_are_taken_one_after_the_other(browser, base):  # noqa: F811
    photo = {"mimeType": "image/png", "buffer": picture()}
    with visiting(browser, base) as page:
        open_signed_in(page, MESSAGE)
        page.locator("#text").fill(WORDS)
        for name in ("one.png", "two.png", "three.png"):
            page.locator("#pictures").set_input_files([photo | {"name": name}])
        page.get_by_role("button", name=f"{translate('document.remove')}: two.png").click()
        send(page)
        expect(page.locator(".oh-pictures img")).to_have_count(2)


def test_files_that_exceed_the_total_size_get_a_warning_before_upload(browser, base, tmp_path):  # noqa: F811
    files = [tmp_path / f"{number}.pdf" for number in range(13)]
    for file in files:
        with file.open("wb") as empty:
            empty.truncate(20 * 2**20)
    with visiting(browser, base) as page:
        open_signed_in(page, "/department/bulletins/new", "officer")
        page.locator("#title-en").fill("Files")
        page.locator("#text-en").fill("Many")
        page.locator("#kind").select_option("news")
        follow(page.locator("main form button.govuk-button").last)
        page.locator("#file").set_input_files(files[:7])
        warning = page.get_by_role("status").filter(has_text=translate("bulletins-staff.too-much"))
        expect(page.locator(".oh-chosen__file")).to_have_count(7)
        expect(warning).to_have_count(0)
        page.locator("#file").set_input_files(files[7:])
        expect(warning).to_be_visible()
        page.locator(".oh-chosen button").first.click()
        expect(warning).to_have_count(0)


def test_a_document_takes_several_files_at_once(browser, base, draft):  # noqa: F811
    scan = {"mimeType": "image/png", "buffer": picture()}
    with visiting(browser, base) as page:
        open_signed_in(page, f"{draft}/check")
        box = page.locator("#document-ground-proof")
        box.locator("input[multiple]").first.set_input_files([scan | {"name": name} for name in ("a.png", "b.png")])
        expect(box.locator("a[download]")).to_have_text(["a.png", "b.png"])


@pytest.mark.parametrize(("length", "is_multipart"), [(10, False), (1_200_000, True)])
def test_a_form_that_carries_a_large_file_in_a_field_stays_multipart(browser, base, length, is_multipart):  # noqa: F811
    """The previews of workbooks and lists do that, and the gateway reads no other form of this size."""
    add_form = """(length) => document.querySelector("main").insertAdjacentHTML("beforeend",
        `<form method="post" action="/held" enctype="multipart/form-data">
         <input type="hidden" name="sealed" value="${"x".repeat(length)}"><button id="send">.</button></form>`)"""
    with visiting(browser, base) as page:
        page.goto("/help")
        page.route("**/held", lambda route: route.fulfill(status=204))
        page.evaluate(add_form, length)
        with page.expect_request("**/held") as sent:
            page.locator("#send").click()
        assert sent.value.headers["content-type"].startswith("multipart/") is is_multipart
