"""Applicants read in the mail what is wrong with a document. One filing brings one mail."""

from __future__ import annotations

import re
import uuid

import pytest
from playwright.sync_api import expect

from onehall.contracts.correction_reasons import INCOMPLETE, WORDS
from tests.harness.variants import with_scripts
from tests.support.checks.sent_mails import mails
from tests.support.e2e.casework import decide
from tests.support.e2e.pages import base, browser, open_signed_in, visiting  # noqa: F401 - fixtures
from tests.support.factories.sample_files import picture
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

DOCUMENT, NOTE = "ground-proof", "Please call Mr Zhang about page three."


def mails_about(platform, text):
    return [mail for mail in mails(platform.state) if text in mail.text]


@with_scripts
def test_the_mail_says_what_is_wrong_with_the_document(platform, browser, base, people, scripts):  # noqa: F811
    number = people.file().json()["number"]
    sent = {"file": ("lease.jpg", picture("JPEG"), "image/jpeg")}
    mine = people.sign_in("citizen")
    mine.post(f"/api/v1/cases/{number}/documents?document={DOCUMENT}", files=sent).raise_for_status()
    with visiting(browser, base, scripts=scripts) as officer:
        open_signed_in(officer, f"/cases/{number}", "officer")
        reason = officer.locator(f"[name='reason.{DOCUMENT}'][value={INCOMPLETE}]")
        expect(reason).to_be_hidden()
        officer.locator(f"[name=missing][value={DOCUMENT}]").check()
        reason.check()
        officer.locator("#note").fill(NOTE)
        decide(officer, "request_correction")
    details = people.history(number)[-1]["details"]
    assert {"document": DOCUMENT} in details["missing"]
    assert details["reasons"] == {DOCUMENT: INCOMPLETE}

    language = mine.get("/api/v1/preferences").json().get("locale") or "zh-Hans"
    (mail,) = wait_until(
        "the mail is there",
        lambda: [mail for mail in mails_about(platform, number) if WORDS[INCOMPLETE][language] in mail.text],
    )
    assert NOTE not in mail.text, "an officer's own words are on the page of the case alone"
    with visiting(browser, base, language) as page:
        open_signed_in(page, f"/cases/{number}")
        expect(page.locator("#next")).to_contain_text(WORDS[INCOMPLETE][language])
        expect(page.locator("#next")).to_contain_text(NOTE)


def test_one_birth_brings_one_mail(platform, people):
    key = {"Idempotency-Key": str(uuid.uuid4())}
    body = {"item": "birth", "form": people.example("birth")}
    filed = people.sign_in("citizen").post("/api/v1/joint-cases", json=body, headers=key).raise_for_status().json()
    numbers = {part["item"]: part["number"] for part in filed["parts"] if part["number"]}
    assert len(numbers) > 1, "several departments work on it at once"
    people.act("clerk", numbers["birth-registration"], "accept").raise_for_status()
    people.act("officer3", numbers["newborn-insurance"], "accept").raise_for_status()

    def mail_texts() -> list[str]:
        known = [filed["number"], *numbers.values()]
        return [mail.text for mail in mails(platform.state) if any(number in mail.text for number in known)]

    # what concerns one case arrives in order, so nothing about the filing comes after this
    begun = re.compile("已经开始办理|已經開始辦理|begun work on it")
    wait_until("both parts have begun", lambda: sum(bool(begun.search(text)) for text in mail_texts()) == len(numbers))
    (received,) = [text for text in mail_texts() if not begun.search(text)]
    assert re.search("新生儿出生一件事|新生兒出生一件事|Having a child", received)
    assert filed["number"] in received
