"""People who do not know what the city calls things, who act for their mother, or who come from abroad."""

from __future__ import annotations

import pytest
from playwright.sync_api import expect

from gateway.i18n import CATALOGUES
from services.identity.demo import PARTICULARS
from tests.support.checks.accessibility import PHONE
from tests.support.checks.sent_mails import mails
from tests.support.e2e.pages import base, begin, browser, follow, press, sign_in, sign_in_unseen, submit, visiting  # noqa: F401 (two are fixtures)
from tests.support.e2e.registration import begin as register
from tests.support.e2e.registration import give_codes
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow
translate, chinese = CATALOGUES["en"], CATALOGUES["zh-Hans"]

CHILD, MOTHER = "citizen", "citizen2"
ITEM = "elderly-card"


def test_a_search_that_is_not_sure_leads_to_a_question_with_its_words(browser, base):  # noqa: F811
    with visiting(browser, base, "zh-Hans", scripts=False) as page:
        page.set_viewport_size(PHONE)
        page.goto("/")
        page.locator("#q").fill("银行卡丢了")
        press(page, "home.search-button")
        expect(page.locator("#uncertain")).to_have_text(chinese("search.uncertain"))
        follow(page.get_by_role("button", name=chinese("search.ask"), exact=True))
        sign_in(page)
        expect(page.locator("#text")).to_have_value("银行卡丢了")
        press(page, "message.send")
        expect(page.locator("main")).to_contain_text(chinese("message.received"))


def test_a_mother_learns_which_child_has_applied_for_her(browser, base, platform, people):  # noqa: F811
    with visiting(browser, base, scripts=False) as mother, visiting(browser, base, scripts=False) as child:
        for page, username in ((mother, MOTHER), (child, CHILD)):
            sign_in_unseen(page, username)
        mother.goto("/account/mandates/new")
        mother.locator("#agent").fill(CHILD)
        mother.locator("#about").select_option(f"item:{ITEM}")
        press(mother, "mandates.grant")
        child.goto("/account/mandates")
        follow(child.locator("form[action$='/accept'] button").first)
        follow(child.locator("form[action$='/act'] button").first)
        begin(child, ITEM)
        example = people.example(ITEM)
        submit(
            child, {name: str(value).lower() if isinstance(value, bool) else value for name, value in example.items()}
        )
        number = child.locator(".oh-number").first.inner_text()
        sentence = "陈晓明 submitted this application for you."

        def read_inbox():
            mother.goto("/inbox")
            thread = mother.locator("article", has=mother.locator(f'a[href="/cases/{number}"]'))
            # while the service with the names is busy, the message names nobody
            return thread.count() and sentence in thread.inner_text()

        wait_until("the inbox tells who has applied", read_inbox)
        email = PARTICULARS[MOTHER].email
        sent = wait_until(
            "the mail is there", lambda: [m for m in mails(platform.state) if m.to == email and number in m.text]
        )
        assert "陈晓明" in sent[0].text


def test_who_registers_with_a_passport_is_led_to_the_counter(browser, base, platform):  # noqa: F811
    with visiting(browser, base, scripts=False) as page:
        page.goto("/register")
        give_codes(page, platform, register(page, "phone"))
        page.locator("[name=document]").first.select_option("passport")
        details = {"name": "Anna Schmidt", "id_number": "DEU C01X00T47", "password": "a long password of mine"}
        for field, value in details.items():
            page.locator(f"#{field}").fill(value)
        follow(page.locator("form[action^='/register/details'] button"))
        expect(page.locator("main")).to_contain_text(translate("identity.passport"))
        follow(page.get_by_role("button", name=translate("register.continue"), exact=True))
        page.wait_for_url("**/register/done")
        page.goto("/items/residence-permit")
        expect(page.locator("main").get_by_role("link", name="12367").first).to_have_attribute("href", "tel:12367")
