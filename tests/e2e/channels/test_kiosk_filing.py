"""Filing at a kiosk: one question on each page, documents with the phone's camera, and printing. The tests count pages,
clicks and fields."""

from datetime import UTC, datetime, timedelta
from io import BytesIO

import pytest
from playwright.sync_api import expect
from pypdf import PdfReader

from gateway.i18n import CATALOGUES
from services.cases.filing.drafts.domain import MAX_DRAFTS
from tests.harness.variants import languages, variants_with_and_without_scripts
from tests.support.browsers.click_counter import InteractionCounter
from tests.support.browsers.kiosks import UPRIGHT, WIDE, at_kiosk, require_accessible
from tests.support.checks import accessibility
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.kiosk import person  # noqa: F401 - fixture
from tests.support.e2e.kiosk_filing import ITEM, draft, paper, scan
from tests.support.e2e.pages import (  # noqa: F401 - fixtures
    AS_PAGE,
    MYSELF,
    base,
    browser,
    choose_myself,
    follow,
    sign_in_unseen,
    visiting,
    words_of,
)
from tests.support.factories.sample_files import PDF

__all__ = ("draft", "paper")

pytestmark = pytest.mark.slow

ADDRESS = "四川省广安市广安区北街5号"
A4 = (595, 842)
REFRESH = '<meta http-equiv="refresh" content="{}; '


def history_of(people, username, number):
    return people.sign_in(username).get(f"/api/v1/cases/{number}/history").raise_for_status().json()["items"]


@variants_with_and_without_scripts
def test_applying_takes_three_pages_five_clicks_and_one_field(browser, base, people, person, language, scripts):  # noqa: F811
    username = person.username
    with at_kiosk(browser, base, username, language, scripts=scripts) as kiosk:
        translate = CATALOGUES[language]
        kiosk.goto("/kiosk/apply")
        journey = InteractionCounter(kiosk)
        journey.follow(kiosk.locator(f"a[href='/kiosk/apply/{ITEM}']"))
        (journey.click if scripts else journey.follow)(kiosk.locator(MYSELF))
        expect(kiosk.locator("#address")).to_be_visible()
        journey.type(kiosk.locator("#address"), ADDRESS)
        sending = kiosk.get_by_role("button", name=translate("kiosk-filing.next"))
        (journey.click if scripts else journey.follow)(sending)
        choice = kiosk.locator("button[name=delivery][value=hall]")
        # the script changes the URL when it shows this question, and `follow` would take that for the next page
        expect(choice).to_be_visible()
        journey.follow(choice)
        expect(kiosk.locator(".oh-known")).to_contain_text(ADDRESS)
        journey.follow(kiosk.locator("#send button"))
        # without scripts the second question is a page of its own
        assert journey.cost == (3 if scripts else 5, 5, 1)
        number = kiosk.locator(".oh-number").inner_text()
    (entry,) = history_of(people, username, number)
    assert (entry["event"], entry["channel"], entry["actor"]) == ("case.submitted", "kiosk", "citizen")


def test_a_choice_works_in_a_browser_without_submit_event_submitter(browser, base, person):  # noqa: F811
    with at_kiosk(browser, base, person.username) as kiosk:
        # Safari before 15.4 lacks this property, and gives no focus to a button
        kiosk.add_init_script("delete SubmitEvent.prototype.submitter")
        kiosk.add_init_script("addEventListener('mousedown', event => event.preventDefault(), true)")
        kiosk.goto(f"/kiosk/apply/{ITEM}")
        choose_myself(kiosk)
        kiosk.locator("#address").fill(ADDRESS)
        kiosk.get_by_role("button", name=CATALOGUES["en"]("kiosk-filing.next")).click()
        kiosk.locator("button[name=delivery][value=hall]").click()
        expect(kiosk.locator("#send")).to_be_visible()


def test_the_button_that_files_needs_no_scrolling_on_a_wide_screen(browser, base, draft):  # noqa: F811
    with at_kiosk(browser, base, "citizen2") as kiosk:
        kiosk.set_viewport_size(WIDE)
        kiosk.goto(f"{draft}/check")
        button = kiosk.locator("#send button").bounding_box()
        assert button["y"] + button["height"] <= kiosk.locator("footer").bounding_box()["y"]


def test_switching_the_language_does_not_submit_the_question(browser, base, person):  # noqa: F811
    with at_kiosk(browser, base, person.username) as kiosk:
        kiosk.goto(f"/kiosk/apply/{ITEM}")
        choose_myself(kiosk)
        kiosk.locator("#address").fill("Half of it")
        follow(kiosk.locator(".oh-languages [lang=zh-Hans]"))
        expect(kiosk.locator("html")).to_have_attribute("lang", "zh-Hans")
        expect(kiosk.locator("#address")).to_have_value("Half of it")
        kiosk.locator("#address").fill(ADDRESS)
        kiosk.get_by_role("button", name=CATALOGUES["zh-Hans"]("kiosk-filing.next")).click()
        expect(kiosk.locator("button[name=delivery]").first).to_be_visible()
        follow(kiosk.locator(".oh-languages [lang=en]"))
        expect(kiosk.locator("html")).to_have_attribute("lang", "en")
        expect(kiosk.locator("button[name=delivery]").first).to_be_visible()


def test_too_many_drafts_show_an_error(browser, base, people, person):  # noqa: F811
    username = person.username
    citizen, begun = people.sign_in(username), {"item": "residence-permit", "form": {}}
    for _ in range(MAX_DRAFTS):
        citizen.post("/api/v1/drafts", json=begun).raise_for_status()
    with at_kiosk(browser, base, username) as kiosk:
        kiosk.goto(f"/kiosk/apply/{ITEM}")
        follow(kiosk.locator(MYSELF))
        expect(kiosk.get_by_role("alert")).to_have_text(CATALOGUES["en"]("draft.too-many"))


def test_a_document_takes_one_touch_on_the_phone_and_appears_at_the_kiosk(browser, base, draft, paper):  # noqa: F811
    with at_kiosk(browser, base, "citizen2") as kiosk:
        kiosk.goto(f"{draft}/check")
        kiosk_journey = InteractionCounter(kiosk)
        phone = scan(browser, base, kiosk)
        journey = InteractionCounter(phone)
        for count in (1, 2):
            journey.attach(phone.locator("#camera-identity"), paper)
            expect(phone.locator("#paper-identity + .govuk-tag")).to_contain_text(str(count))
            expect(kiosk.locator("#document-identity img")).to_have_count(count)
        assert journey.cost == (0, 2, 0)
        assert kiosk_journey.cost == (0, 0, 0)
        assert kiosk.locator("#document-identity img").first.evaluate(
            "each => each.decode().then(() => each.naturalWidth)"
        )
        expect(kiosk.locator("input[type=file]")).to_have_count(0)

        follow(kiosk.locator("#document-identity button").first)
        expect(kiosk.locator("#document-identity img")).to_have_count(1)
        follow(kiosk.locator("form[action='/kiosk/end'] button").first)
        phone.locator("#camera-photo").set_input_files(paper)
        expect(phone.get_by_text(CATALOGUES["en"]("bring.over"))).to_be_visible()
        phone.close()


def test_the_idle_timeout_leaves_time_to_photograph_documents(browser, base, people, paper):  # noqa: F811
    number = people.file("citizen2", ITEM).json()["number"]
    with at_kiosk(browser, base, "citizen2") as kiosk:
        kiosk.clock.install()
        # otherwise the time that the phone takes counts, too
        kiosk.clock.pause_at(datetime.now(UTC) + timedelta(minutes=1))
        kiosk.goto(f"/kiosk/sent/{number}")
        phone = scan(browser, base, kiosk)
        kiosk.clock.run_for(230_000)
        expect(kiosk.locator("#idle")).to_be_hidden()
        kiosk.clock.run_for(15_000)
        expect(kiosk.locator("#idle")).to_be_visible()
        phone.locator("#camera-photo").set_input_files(paper)
        expect(phone.locator("#paper-photo + .govuk-tag")).to_be_visible()
        kiosk.clock.resume()
        expect(kiosk.locator("#document-photo img")).to_be_visible()
        expect(kiosk.locator("#idle")).to_be_hidden()
        phone.close()


def test_without_scripts_the_kiosk_polls_for_pictures(browser, base, draft, paper):  # noqa: F811
    with at_kiosk(browser, base, "citizen2", scripts=False) as kiosk:
        without_pictures = kiosk.request.get(f"{draft}/check", headers=AS_PAGE)
        assert REFRESH.format(10) in without_pictures.text()

        def show_page_that_reloads_after(seconds: int) -> None:
            body = without_pictures.text().replace(REFRESH.format(10), REFRESH.format(seconds))
            kiosk.route(f"**{draft}/check", lambda route: route.fulfill(response=without_pictures, body=body), times=1)
            kiosk.goto(f"{draft}/check", wait_until="commit")

        show_page_that_reloads_after(3_600)
        phone = scan(browser, base, kiosk)
        phone.locator("#camera-identity").set_input_files(paper)
        expect(phone.locator("#paper-identity + .govuk-tag")).to_contain_text("1")
        expect(kiosk.locator("#document-identity img")).to_have_count(0)
        show_page_that_reloads_after(0)
        expect(kiosk.locator("#document-identity img")).to_be_visible()
        phone.close()


@pytest.mark.attack("a stranger copies a kiosk's QR code for uploads")
def test_a_phone_hands_in_pictures_and_nothing_else(browser, base, draft, tmp_path):  # noqa: F811
    scan_of_it = tmp_path / "scan.pdf"
    scan_of_it.write_bytes(PDF)
    with at_kiosk(browser, base, "citizen2") as kiosk:
        kiosk.goto(f"{draft}/check")
        phone = scan(browser, base, kiosk)
        phone.locator("#camera-identity").set_input_files(scan_of_it)
        expect(phone.locator("[role=alert]")).to_be_visible()
        kiosk.reload()
        expect(kiosk.locator("#document-identity figure")).to_have_count(0)
        phone.close()


def test_documents_of_a_correction_come_from_the_phone_too(browser, base, people, paper):  # noqa: F811
    number = people.file("citizen2", ITEM).json()["number"]
    missing = {"note": "A photo, please", "missing": [{"document": "photo"}]}
    people.act("clerk", number, "request_correction", **missing).raise_for_status()
    with at_kiosk(browser, base, "citizen2") as kiosk:
        kiosk.goto(f"/kiosk/cases/{number}/correct")
        phone = scan(browser, base, kiosk)
        phone.locator("#camera-photo").set_input_files(paper)
        expect(kiosk.locator("#document-photo img")).to_be_visible()
        phone.close()
        # each answer can be changed on a page of its own, and the others stay
        kiosk.locator("summary").click()
        follow(kiosk.locator("button[name=_change][value=address]"))
        kiosk.locator("#address").fill(ADDRESS)
        follow(kiosk.get_by_role("button", name=words_of(kiosk)("kiosk-filing.next")))
        expect(kiosk.locator("#correction")).to_contain_text(ADDRESS)
        follow(kiosk.get_by_role("button", name=words_of(kiosk)("correct.submit")))
    assert history_of(people, "citizen2", number)[-1]["event"] == "case.corrected"


@pytest.fixture(scope="module")
def granted(people):
    """The numbers of two cases of `citizen2`. The first one was approved and has a certificate, and the second one is
    open."""
    closed, under_way = (people.file("citizen2", ITEM).json()["number"] for _ in range(2))
    people.act("clerk", closed, "accept").raise_for_status()
    people.act("officer", closed, "approve").raise_for_status()
    return closed, under_way


@pytest.mark.parametrize("kind", ["results", "receipts"])
def test_one_touch_prints_on_one_sheet(browser, base, granted, kind):  # noqa: F811
    with at_kiosk(browser, base, "citizen2") as kiosk:
        kiosk.add_init_script("window.print = () => { document.documentElement.dataset.printed = 'yes'; }")
        kiosk.goto("/kiosk/print")
        expect(kiosk.locator("main")).not_to_contain_text("林雨桐")
        journey = InteractionCounter(kiosk)
        number = granted[kind == "receipts"]
        journey.follow(kiosk.locator(f"form[action='/kiosk/print/{kind}/{number}'] button"))
        assert journey.cost == (1, 1, 0)
        expect(kiosk.locator("html")).to_have_attribute("data-printed", "yes")
        (sheet,) = PdfReader(BytesIO(kiosk.pdf(prefer_css_page_size=True))).pages
        assert (round(sheet.mediabox.width), round(sheet.mediabox.height)) == A4
        assert [(each.image.width > 1_500, len(sheet.images)) for each in sheet.images] == [(True, 1)]
        assert sheet.extract_text().strip() == ""


@languages
def test_the_kiosk_filing_pages_are_accessible(browser, base, draft, granted, language):  # noqa: F811
    with at_kiosk(browser, base, "citizen2", language) as kiosk:
        for path in (
            *("/kiosk/apply", "/kiosk/apply/by-theme", "/kiosk/apply/by-letters?typed=L", "/kiosk/print"),
            *(
                f"{draft}/questions/{name}"
                for name in ("address", "delivery", "birth-date", "id-number", "lives-alone")
            ),
            *(f"{draft}/check", f"/kiosk/sent/{granted[1]}", "/kiosk/apply/birth-registration"),
        ):
            kiosk.goto(path)
            if accessibility.is_full:
                require_for_everybody(kiosk, language)
            for screen in (WIDE, UPRIGHT):
                require_accessible(kiosk, language, screen)
        kiosk.goto(f"{draft}/check")
        phone = scan(browser, base, kiosk, language)
        require_for_everybody(phone, language)
        phone.close()


def test_a_question_is_answered_with_a_photo_from_the_phone(browser, base, people, paper):  # noqa: F811
    number = people.file("citizen2", ITEM).json()["number"]
    people.act("clerk", number, "accept", seen=["identity", "photo"]).raise_for_status()
    with visiting(browser, base) as officer:
        sign_in_unseen(officer, "officer")
        officer.goto(f"/cases/{number}")
        officer.locator("#note").fill("2 or 12?")
        follow(officer.locator("[name=_ask]"))
        with at_kiosk(browser, base, "citizen2") as kiosk:
            kiosk.goto(f"/kiosk/cases/{number}")
            phone = scan(browser, base, kiosk)
            phone.locator("#camera-_answer").set_input_files(paper)
            expect(kiosk.locator("#document-_answer img")).to_be_visible()
            phone.close()
            follow(kiosk.locator("#answer button"))
        officer.reload()
        expect(officer.locator("#questions img")).to_have_count(1)
