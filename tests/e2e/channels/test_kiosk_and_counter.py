"""A citizen at the kiosk and at the counter, in browsers without scripts, and these pages in every language."""

import html

import httpx2
import pytest
from playwright.sync_api import expect

from cli.demo.stories import ITEM
from services.identity.demo import PARTICULARS
from tests.harness.variants import languages
from tests.support.browsers.page_client import browsing, send_password
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import (  # noqa: F401 (two are fixtures)
    answer,
    base,
    browser,
    expect_history,
    follow,
    open_signed_in,
    press,
    sign_in,
    translate,
    visiting,
)
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow


def test_a_phone_signs_a_citizen_in_at_the_kiosk(browser, base):  # noqa: F811
    with visiting(browser, base, scripts=False) as kiosk, visiting(browser, base, scripts=False) as phone:
        kiosk.goto("/kiosk/?place=Hall%20A")
        follow(kiosk.get_by_role("link", name=translate("kiosk-choice.cases")))
        press(kiosk, "kiosk.by-qr")
        code = kiosk.locator(".oh-user-code").inner_text()
        phone.goto(f"/device?user_code={code}")
        sign_in(phone)
        expect(phone.locator("main")).to_contain_text("Hall A")
        press(phone, "device.allow")
        expect(phone.locator("h1")).to_have_text(translate("device-title.approved"))
        # the kiosk polls for the approval, and shows the chosen page
        kiosk.wait_for_url("**/kiosk/cases")
        expect(kiosk.locator("h1")).to_have_text(translate("cases.title"))
        press(kiosk, "kiosk.end")
        kiosk.goto("/kiosk/cases")
        expect(kiosk.locator("h1")).to_have_text(translate("kiosk.sign-in-title"))


def test_a_clerk_files_for_the_citizen_at_the_counter(browser, base, people):  # noqa: F811
    with visiting(browser, base, scripts=False) as page:
        open_signed_in(page, "/hall/", "clerk")
        page.locator("#id_number").fill(str(PARTICULARS["citizen"].id_number))
        follow(page.locator("form[action='/hall/visits'] button"))
        page.goto(f"/hall/visit/items/{ITEM}/apply")
        expect(page.locator(".oh-on-behalf")).to_contain_text("陈*明")
        follow(page.locator("button[name=begin]"))
        answer(page, people.example(ITEM))
        # the clerk ticks the originals that are on the table while filing, so the acceptance does not ask for them
        # again
        for original in page.locator("[name=seen]").all():
            original.check()
        press(page, "apply.submit")
        expect_history(page, "case.submitted")
        number = page.locator(".oh-number").first.inner_text()
        press(page, "hall.end")
        page.goto("/hall/visit/cases")
        expect(page.locator("h1")).to_have_text(translate("hall.title"))
    (entry,) = people.history(number)
    assert (entry["event"], entry["channel"], entry["actor"]) == ("case.submitted", "hall", "clerk")
    people.act("clerk", number, "accept", seen=[]).raise_for_status()

    def is_logged():
        entries = people.sign_in("citizen").get("/api/v1/access-log").json()["items"]
        return any(entry["what"] == "identity" and entry["channel"] == "hall" for entry in entries)

    wait_until("the citizen reads in the access log who spoke for them", is_logged)


@pytest.mark.no_retry
def test_the_counter_responds_403_to_anybody_but_a_clerk(base):  # noqa: F811
    with browsing(base) as citizen:
        refused = send_password(citizen, "/hall/", "citizen2")
    assert refused.status_code == httpx2.codes.FORBIDDEN
    assert translate("problem.not-permitted.title") in html.unescape(refused.text)


@languages
def test_the_kiosk_and_counter_pages_are_accessible(browser, base, language):  # noqa: F811
    with visiting(browser, base, language) as kiosk, visiting(browser, base, language) as hall:
        kiosk.goto("/kiosk/sign-in")
        press(kiosk, "kiosk.by-qr")
        # the page loads itself again after five seconds, which would end the check. With this response it stays
        kiosk.route("**/kiosk/wait", lambda route: route.fulfill(status=204))
        require_for_everybody(kiosk, language)
        code = kiosk.locator(".oh-user-code").inner_text()
        open_signed_in(hall, "/hall/", "clerk")
        require_for_everybody(hall, language)
        hall.goto("/device")
        require_for_everybody(hall, language)
        hall.goto(f"/device?user_code={code}")
        require_for_everybody(hall, language)
