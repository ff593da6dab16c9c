"""What goes wrong at a counter: a result entered for the wrong case, a document that was never there, a file under the
wrong document, an angry citizen, and a messenger with the applications of others."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from onehall.contracts.id_numbers import as_typed
from tests.harness.variants import browser_variants, variants_without_scripts
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.counter import CARD, at_counter, history
from tests.support.e2e.pages import base, browser, follow, sign_in_unseen, visiting, words_of  # noqa: F401 - fixtures
from tests.support.e2e.registration import new_number
from tests.support.factories.sample_files import PDF
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow


def undo(page) -> None:
    follow(page.get_by_role("button", name=words_of(page)("undo.button")))


@browser_variants
def test_a_result_is_entered_undone_and_handed_over_with_a_receipt(browser, base, people, language, scripts):  # noqa: F811
    number = people.file_with_photo("citizen2")
    people.close(number)
    deliver = f"form[action$='/cases/{number}/next'] button"
    with at_counter(browser, base, language, scripts=scripts) as clerk:
        page = clerk.page
        clerk.read(CARD)
        follow(page.locator(deliver))
        undo(page)
        expect(page.locator("[role=status]", has_text=words_of(page)("counter-done.undo"))).to_be_visible()
        follow(page.locator(deliver))
        follow(page.get_by_role("link", name=words_of(page)("counter.print"), exact=True))
        receipt = page.locator(".oh-receipt")
        expect(receipt).to_contain_text(number)
        expect(receipt.locator("h1")).to_have_text(words_of(page)("receipt.handed-over"))
        if scripts:
            require_for_everybody(page, language)
    done = [event for event, _, _ in history(people, number)]
    assert done[-3:] == ["case.delivered", "work.delivery-undone", "case.delivered"]
    citizen = people.sign_in("citizen2")
    assert citizen.get(f"/api/v1/cases/{number}").json()["decision"] == "approved"

    def inbox_events():
        items = citizen.get("/api/v1/inbox").json()["items"]
        return [each["event"] for each in items if each["number"] == number]

    wait_until(
        "the citizen is told",
        lambda: inbox_events().count("case.delivered") == 2 and "work.delivery-undone" in inbox_events(),
    )


def test_a_document_recorded_by_mistake_is_requested_again_after_undo(browser, base, people):  # noqa: F811
    number = people.file_with_photo("citizen2")
    missing = [{"document": "identity-card"}]
    people.act("officer", number, "request_correction", note="Blurred.", missing=missing).raise_for_status()
    with at_counter(browser, base, scripts=False) as clerk:
        page = clerk.page
        clerk.read(CARD)
        follow(page.locator(f"form[action$='/cases/{number}/next'] button"))
        follow(page.get_by_role("link", name=words_of(page)("counter.print"), exact=True))
        expect(page.locator(".oh-receipt li")).to_have_count(1)
        page.go_back()
        undo(page)
    case = people.sign_in("citizen2").get(f"/api/v1/cases/{number}").json()
    assert (case["status"], history(people, number)[-2][0]) == ("correction_requested", "work.documents-undone")


def test_a_chosen_photo_stays_in_the_draft_when_the_next_card_is_read(browser, base):  # noqa: F811
    with at_counter(browser, base) as clerk:
        clerk.read(new_number(1892))
        clerk.type("#name", "陈晓明")
        clerk.press("counter.make-account")
        clerk.open_form()
        clerk.take_photo()
        clerk.read(CARD)
        clerk.press("counter.back")
        expect(clerk.page.locator("#draft-files")).to_contain_text("me.jpg")


@variants_without_scripts
def test_a_file_moves_to_the_right_document(browser, base, people, language, scripts):  # noqa: F811
    citizen = people.sign_in("citizen")
    number = people.file(item="residence-permit").json()["number"]
    sent = {"data": {"document": "identity-card"}, "files": {"file": ("contract.pdf", PDF)}}
    file = citizen.post(f"/api/v1/cases/{number}/documents", **sent).raise_for_status().json()["id"]
    with visiting(browser, base, language, scripts=scripts) as page:
        sign_in_unseen(page, "officer")
        page.goto(f"/cases/{number}")
        page.locator("#document-identity-card .oh-move summary").click()
        follow(page.locator(f"button[name=_move][value='{file} ground-proof']"))
        expect(page.locator("#document-ground-proof")).to_contain_text("contract.pdf")
        # a photo must be a picture
        page.locator("#document-ground-proof .oh-move summary").click()
        follow(page.locator(f"button[name=_move][value='{file} photo']"))
        expect(page.locator("#document-ground-proof")).to_contain_text("contract.pdf")


@browser_variants
def test_a_complaint_is_typed_read_and_sent(browser, base, people, language, scripts):  # noqa: F811
    complaint = "排队三小时，没有人理我。" if language != "en" else "I waited for three hours."
    with at_counter(browser, base, language, scripts=scripts) as clerk:
        page = clerk.page
        clerk.read(CARD)
        follow(page.get_by_role("link", name=words_of(page)("counter-message.title")))
        page.locator("#text").fill(complaint)
        follow(page.get_by_role("button", name=words_of(page)("counter-message.check")))
        expect(page.locator(".oh-receipt")).to_contain_text(complaint)
        if scripts:
            require_for_everybody(page, language)
        follow(page.get_by_role("button", name=words_of(page)("counter-message.send")))
        number = page.locator(".oh-receipt__number").inner_text()
        # neither in the visit nor in the clerk's own name
        for path in (f"/hall/visit/messages/{number}", f"/messages/{number}"):
            assert page.goto(path).status == 404
    written = people.sign_in("citizen2").get(f"/api/v1/messages/{number}").raise_for_status().json()
    assert (written["history"][0]["text"], written["history"][0]["typed_by"]) == (complaint, "clerk")


@browser_variants
def test_a_messenger_files_for_others_in_their_own_names(browser, base, people, language, scripts):  # noqa: F811
    applicant = new_number(1990)
    with at_counter(browser, base, language, scripts=scripts) as clerk:
        page = clerk.page
        clerk.read(CARD)
        follow(page.get_by_role("link", name=words_of(page)("authority.title")))
        page.locator("#id_number").fill(applicant)
        page.locator("#name").fill("赵小川")
        page.locator("#seen").check()
        follow(page.get_by_role("button", name=words_of(page)("authority.begin")))
        expect(page.locator(".oh-on-behalf")).to_contain_text("赵*川")
        expect(page.locator(".oh-on-behalf")).to_contain_text(words_of(page)("authority.absent"))
        clerk.open_form()
        expect(page.locator("#id_number, [name=id_number]").first).to_have_value(as_typed(applicant))
        follow(page.locator(".govuk-back-link"))
        follow(page.get_by_role("link", name=words_of(page)("authority.next")))
        if scripts:
            require_for_everybody(page, language)
        # the messenger's own number is no authority
        page.locator("#id_number").fill(CARD)
        page.locator("#name").fill("林雨桐")
        page.locator("#seen").check()
        follow(page.get_by_role("button", name=words_of(page)("authority.begin")))
        expect(page.locator(".govuk-error-summary")).to_contain_text(words_of(page)("authority.own"))
