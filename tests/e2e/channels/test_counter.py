"""A clerk serves one person after the other: how many pages, clicks and typed fields that takes."""

import re
from io import BytesIO

import pytest
from playwright.sync_api import expect
from pypdf import PdfReader

from cli.demo.oidc_client import Client, exchange
from cli.demo.oidc_client import sign_in as sign_in_client
from cli.demo.stories import SECRET
from services.identity.demo import ACCOUNTS, PARTICULARS
from tests.harness.variants import browser_variants, languages
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.counter import CARD, HOME, at_counter, history
from tests.support.e2e.pages import (  # noqa: F401 - fixtures
    MYSELF,
    base,
    browser,
    choose_myself,
    follow,
    open_signed_in,
    translate,
    visiting,
    words_of,
)
from tests.support.e2e.registration import new_number
from tests.support.servers.processes import SLOW

pytestmark = pytest.mark.slow

NEXT_CARD = str(PARTICULARS["citizen"].id_number)
TABLETS = ({"width": 768, "height": 1024}, {"width": 1024, "height": 768})
FINGER = 44
SMALL = """finger => [...document.querySelectorAll("a[href], button, input:not([type=hidden]), select, summary")]
    .filter(each => each.checkVisibility() && !each.closest(".govuk-visually-hidden, .govuk-skip-link, .oh-footer"))
    .map(each => [each, each.type === "radio" || each.type === "checkbox" ? each.closest("div") : each])
    .filter(([, target]) => Math.round(target.getBoundingClientRect().height) < finger)
    .map(([each]) => each.outerHTML.slice(0, 120))"""


@pytest.fixture(scope="module")
def known_home(people):
    """Let the citizen file a case with their address, so that the platform knows it from then on."""
    name = next(account.name for account in ACCOUNTS if account.username == "citizen2")
    phone = PARTICULARS["citizen2"].phone.removeprefix("+86")
    form = people.example(HOME) | {"full_name": name, "id_number": CARD, "telephone": phone}
    people.file("citizen2", HOME, form=form).raise_for_status()


@browser_variants
def test_to_file_and_accept_takes_three_pages_five_clicks_a_photo_and_no_typing(
    browser,  # noqa: F811
    base,  # noqa: F811
    people,
    known_home,
    language,
    scripts,
):
    with at_counter(browser, base, language, scripts=scripts) as clerk:
        page = clerk.page
        clerk.read(CARD)
        clerk.open_form()
        clerk.click(page.locator(MYSELF))
        clerk.click(page.locator("[name=delivery][value=hall]"))
        clerk.click(page.locator("#file-identity"))
        clerk.take_photo()
        clerk.press("counter.submit-and-accept")
        assert clerk.counted == (3, 6, 0)
        number = page.locator(".oh-receipt__number").first.inner_text()
        receipt = page.locator(".oh-receipt")
        code = people.sign_in("citizen2").get(f"/api/v1/cases/{number}").json()["progress_code"]
        expect(receipt).to_contain_text(code)
        expect(receipt.locator("li")).to_have_count(2)
        # the receipt is printed on one sheet, with one click and on the same page
        if scripts:
            page.evaluate("window.print = () => { window.printed = true; }")
            clerk.click(page.get_by_role("button", name=words_of(page)("counter.print")))
            assert page.evaluate("window.printed")
            assert clerk.counted == (3, 7, 0)
        assert len(PdfReader(BytesIO(page.pdf(format="A4"))).pages) == 1
        # the next card ends the visit. No URL in the browser has revealed whose visit it was
        clerk.read(NEXT_CARD)
        expect(page.locator(".oh-on-behalf")).to_contain_text("陈*明")
    assert history(people, number) == [("case.submitted", "hall", "clerk"), ("case.accepted", "hall", "clerk")]


def test_a_card_is_read_in_any_field_and_an_unsent_form_asks_for_confirmation(browser, base, known_home):  # noqa: F811
    with at_counter(browser, base) as clerk:
        page = clerk.page
        clerk.read(f";ID={CARD}?")
        expect(page.locator(".oh-on-behalf")).to_contain_text("林*桐")
        clerk.open_form()
        address = page.locator("#address")
        before = address.input_value()
        address.focus()
        clerk.read(NEXT_CARD)
        expect(page.locator("h1")).to_have_text(words_of(page)("counter.unsent"))
        assert NEXT_CARD not in page.content()
        follow(page.get_by_role("button", name=words_of(page)("counter.back")))
        expect(page.locator("#address")).to_have_value(before)
        clerk.read(NEXT_CARD)
        clerk.press("counter.next-anyway")
        expect(page.locator(".oh-on-behalf")).to_contain_text("陈*明")
        expect(page).to_have_url(re.compile(r"/hall/visit/(\?|$)"))


def test_a_card_read_right_after_the_page_opened_stays_in_no_field(browser, base, known_home):  # noqa: F811
    with at_counter(browser, base) as clerk:
        page = clerk.page
        clerk.read(CARD)
        # a page measures time from when it was opened
        page.add_init_script("Object.defineProperty(Event.prototype, 'timeStamp', { get: () => 1 });")
        clerk.open_form()
        before = page.locator("#address").input_value()
        page.locator("#address").focus()
        clerk.read(NEXT_CARD)
        follow(page.get_by_role("button", name=words_of(page)("counter.back")))
        expect(page.locator("#address")).to_have_value(before)


def test_enter_in_a_field_files_nothing_and_unseen_documents_are_asked_for(browser, base, people, known_home):  # noqa: F811
    with at_counter(browser, base, scripts=False) as clerk:
        page = clerk.page
        clerk.read(CARD)
        clerk.open_form()
        choose_myself(page)
        page.locator("#emergency_contact").fill("李明")
        with page.expect_navigation():
            page.locator("#emergency_contact").press("Enter")
        expect(page).to_have_url(re.compile("/form$"))
        expect(page.locator("#emergency_contact")).to_have_value("李明")
        page.locator("[name=delivery][value=hall]").check()
        clerk.press("counter.submit-and-accept")
        expect(page.locator(".govuk-error-summary a")).to_have_count(2)
        clerk.press("counter.only-submit")
        number = page.locator(".oh-receipt__number").first.inner_text()
        expect(page.locator(".oh-receipt")).to_contain_text(translate("counter.not-accepted"))
    assert history(people, number) == [("case.submitted", "hall", "clerk")]


@pytest.mark.long
def test_a_clerk_files_no_older_answer_over_a_newer_one(browser, base, people, known_home):  # noqa: F811
    citizen, moved = people.sign_in("citizen2"), "四川省广安市广安区建安北路8号"
    with at_counter(browser, base, scripts=False) as clerk:
        page = clerk.page
        clerk.read(CARD)
        clerk.open_form()
        draft = f"/api/v1/drafts/{page.url.split('/')[-2]}"
        at_home = {"base": citizen.get(draft).json()["revision"], "changes": {"address": moved}}
        citizen.patch(draft, json=at_home).raise_for_status()
        choose_myself(page)
        page.locator("[name=delivery][value=hall]").click()
        clerk.press("counter.only-submit")
        expect(page.locator(".govuk-error-summary")).to_contain_text(translate("counter.changed-meanwhile"))
        expect(page.locator("[name=address]")).to_have_value(moved)
        clerk.press("counter.only-submit")
        number = page.locator(".oh-receipt__number").first.inner_text()
    assert citizen.get(f"/api/v1/cases/{number}").json()["form"]["address"] == moved


def test_each_open_case_has_its_next_act_as_one_button(browser, base, people):  # noqa: F811
    ready, awaited, submitted = (people.file_with_photo("citizen2") for _ in range(3))
    people.close(ready)
    missing = [{"document": "identity-card"}]
    people.act("officer", awaited, "request_correction", note="Blurred.", missing=missing).raise_for_status()
    with at_counter(browser, base, scripts=False) as clerk:
        clerk.read(CARD)
        for number, event in ((ready, "case.delivered"), (awaited, "case.corrected"), (submitted, "case.accepted")):
            follow(clerk.page.locator(f"form[action$='/cases/{number}/next'] button"))
            assert history(people, number)[-1] == (event, "hall", "clerk")
            clerk.page.goto("/hall/visit/")


@browser_variants
def test_who_has_no_account_gets_one_from_card_and_name(browser, base, language, scripts):  # noqa: F811
    with at_counter(browser, base, language, scripts=scripts) as clerk:
        clerk.read(new_number(1891))
        clerk.type("#name", "陈晓明")
        clerk.press("counter.make-account")
        expect(clerk.page.locator(".oh-on-behalf")).to_contain_text("陈*明")
        # one page, one click and one field more than with an account
        assert clerk.counted == (2, 1, 1)


@languages
def test_the_counter_pages_are_accessible_and_have_large_touch_targets(browser, base, known_home, language):  # noqa: F811
    with at_counter(browser, base, language) as clerk:
        page = clerk.page
        require_for_everybody(page, language)
        clerk.read(CARD)
        require_for_everybody(page, language)
        clerk.open_form()
        require_for_everybody(page, language)
        choose_myself(page)
        page.locator("[name=delivery][value=hall]").check()
        page.locator("#file-identity").check()
        clerk.take_photo()
        clerk.press("counter.submit-and-accept")
        require_for_everybody(page, language)
        urls = ["/hall/visit/", page.url]
        context = browser.new_context(
            base_url=base, viewport=TABLETS[0], has_touch=True, storage_state=page.context.storage_state()
        )
        context.set_default_timeout(SLOW * 1000)
        tablet = context.new_page()
        for url in urls:
            tablet.goto(url)
            for size in TABLETS:
                tablet.set_viewport_size(size)
                assert tablet.evaluate(SMALL, FINGER) == []
        context.close()


def test_a_halls_own_client_files_and_accepts_in_two_requests(base, people):  # noqa: F811
    hall = Client("hall", f"{base}/hall/callback", SECRET)
    clerk = sign_in_client(base, hall, "clerk", "onehall-demo")
    proof = clerk.post("/api/v1/presence", json={"id_number": CARD}).raise_for_status().json()
    person = exchange(base, hall, clerk, proof["presence_token"])
    body = {"item": HOME, "form": people.example(HOME)}
    number = person.post("/api/v1/cases", json=body).raise_for_status().json()["number"]
    seen = ["identity-card", "photo", "ground-proof"]
    accepted = clerk.post(f"/api/v1/cases/{number}/actions", json={"action": "accept", "seen": seen})
    assert accepted.raise_for_status().json()["status"] == "accepted"
    for client in (person, clerk):
        client.close()
    assert history(people, number) == [("case.submitted", "hall", "clerk"), ("case.accepted", "hall", "clerk")]
