"""Three people decide cases with the pages, in the demo's office that has a rule. Two of them use a phone."""

import pytest
from playwright.sync_api import Page, expect

from cli.demo.signing import ITEM
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, follow, press, read_draft, sign_in_unseen, visiting, words_of  # noqa: F401 - fixtures

pytestmark = pytest.mark.slow

PHONE = {"width": 375, "height": 700}
CITIZENS = {"citizen": ("陈晓明", "110101189001010016"), "citizen2": ("林雨桐", "110101189001010024")}
TREES = "人民路门前香樟两棵"


def file_case(people, username: str) -> str:
    client = people.sign_in(username)
    name, id_number = CITIZENS[username]
    form = client.get(f"/api/v1/items/{ITEM}").json()["example"]
    form |= {"full_name": name, "id_number": id_number, "trees": TREES}
    return client.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status().json()["number"]


def propose(officer: Page, number: str) -> None:
    officer.goto(f"/cases/{number}")
    read_draft(officer)
    follow(officer.locator("button[name=next][value=accept_and_approve]"))
    expect(officer.locator(".oh-done")).to_contain_text(words_of(officer)("proposal-done.propose"))


def open_from_list(page: Page, number: str) -> None:
    page.set_viewport_size(PHONE)
    page.goto("/work?shown=to-confirm")
    follow(page.locator(f"a[href^='/cases/{number}/proposal']"))
    expect(page.locator(".oh-proposed")).to_contain_text(TREES)


def test_a_decision_is_proposed_sent_back_passed_and_signed(browser, base, people):  # noqa: F811
    numbers = {username: file_case(people, username) for username in CITIZENS}
    first = numbers["citizen"]
    with (
        visiting(browser, base) as officer,
        visiting(browser, base) as reviewer,
        visiting(browser, base, "zh-Hans") as signer,
    ):
        for page, username in ((officer, "officer6"), (reviewer, "reviewer"), (signer, "signer")):
            sign_in_unseen(page, username)
        propose(officer, first)
        open_from_list(reviewer, first)
        require_for_everybody(reviewer, "en")
        reviewer.locator("#opinion").fill("Check the site first.")
        press(reviewer, "signing-desk.send-back")
        officer.goto(f"/cases/{first}")
        expect(officer.locator("#proposal")).to_contain_text("Check the site first.")
        require_for_everybody(officer, "en")

        for number in numbers.values():
            propose(officer, number)
            open_from_list(reviewer, number)
            press(reviewer, "signing-desk.pass")
        assert people.sign_in("citizen").get(f"/api/v1/cases/{first}").json()["status"] == "accepted"

        signer.set_viewport_size(PHONE)
        signer.goto("/work?shown=to-confirm")
        follow(signer.locator("main a[href='/work/signing']"))
        require_for_everybody(signer, "zh-Hans")
        expect(signer.locator(".oh-proposed").first).to_contain_text(CITIZENS["citizen"][0])
        signer.get_by_label(first).check()
        press(signer, "signing-desk.sign-ticked")
        expect(signer.locator("#outcome-signed")).to_contain_text(first)

        open_from_list(signer, numbers["citizen2"])
        press(signer, "signing-desk.sign")
        expect(signer.locator(".oh-done")).to_contain_text(words_of(signer)("proposal-done.sign"))
    for username, number in numbers.items():
        assert people.sign_in(username).get(f"/api/v1/cases/{number}").json()["decision"] == "approved"
