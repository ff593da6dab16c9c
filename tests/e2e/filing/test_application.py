"""Applying in the real browser: the platform does not ask for what it knows, and a double click files one case."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from PIL import Image, ImageFilter
from playwright.sync_api import Browser, Locator, Page, expect

from cli.demo.stories import ITEM
from gateway.i18n import CATALOGUES
from services.identity.demo import PARTICULARS
from tests.harness.variants import browser_variants, long, without_scripts
from tests.support.browsers.click_counter import InteractionCounter
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.filing import photo_of
from tests.support.e2e.pages import (  # noqa: F401 - fixtures
    MAX_PAGES,
    MYSELF,
    QUICK,
    answer,
    base,
    browser,
    choose_myself,
    follow,
    open_signed_in,
    press,
    send,
    sign_in_unseen,
    speak,
    translate,
    visiting,
)
from tests.support.servers.processes import SLOW

pytestmark = pytest.mark.slow

MAX_TYPED = 3
"""The most fields that a known person may have to fill in: where they come from, since when they are here, and who
employs them."""

NEW_HERE = "citizen2"
"""The user name of a citizen about whom the platform knows nothing except their account."""

EMPTY = "#application :is(input[type=text], input[type=date], textarea):visible"


@contextmanager
def on_a_phone(browser: Browser, base: str, language: str, *, scripts: bool = True) -> Iterator[Page]:  # noqa: F811
    context = browser.new_context(
        base_url=base,
        viewport=PHONE,
        has_touch=True,
        is_mobile=True,
        locale=language,
        java_script_enabled=scripts,
        user_agent=QUICK,
    )
    context.set_default_timeout(SLOW * 1000)
    speak(context, base, language)
    yield context.new_page()
    context.close()


def type_what_is_not_known(page: Page, form: dict[str, str]) -> int:
    """Go through the pages of an application to the last one, and type only into fields that are empty. Return how many
    there were."""
    typed = 0
    choose_myself(page)
    for _ in range(MAX_PAGES):
        if "/check" in page.url:
            return typed
        if choice := page.locator(f'[name="ground"][value="{form["ground"]}"]').all():
            choice[0].check()
        for control in page.locator(EMPTY).all():
            if not control.input_value():
                control.fill(form[control.get_attribute("name") or ""])
                typed += 1
        press(page, "filing.continue")
    raise AssertionError(page.url)


@pytest.fixture
def known_citizen(people) -> str:
    """The user name of a citizen who has already applied for something else, so that the platform knows more about
    them."""
    own = {"full_name": "陈晓明", "id_number": PARTICULARS["citizen"].id_number, "birth_date": "1990-01-01"}
    people.file("citizen", "elderly-card", form=people.example("elderly-card") | own).raise_for_status()
    return "citizen"


@browser_variants
@pytest.mark.no_retry
def test_known_answers_are_not_typed_and_a_double_click_files_once(
    browser,  # noqa: F811
    base,  # noqa: F811
    people,
    known_citizen,
    language,
    scripts,
):
    with visiting(browser, base, language, scripts=scripts) as page:
        page.set_viewport_size(PHONE)
        open_signed_in(page, f"/items/{ITEM}/apply?anew=1", known_citizen)
        expect(page.get_by_text(CATALOGUES[language]("filing.known"))).to_be_visible()
        assert type_what_is_not_known(page, people.example(ITEM)) <= MAX_TYPED
        mine = people.sign_in(known_citizen)
        before = {case["number"] for case in mine.get("/api/v1/cases?limit=100").json()["items"]}
        draft = page.url.partition("/drafts/")[2].partition("/")[0]
        # the second click interrupts the page that the first click was loading
        page.locator("#send button").dblclick()
        expect(page).to_have_url(re.compile("/cases/[0-9]"))
        after = {case["number"] for case in mine.get("/api/v1/cases?limit=100").json()["items"]}
        assert len(after - before) == 1
        expect(page.locator(".oh-number").first).to_have_text((after - before).pop())
        assert mine.get(f"/api/v1/drafts/{draft}").status_code == 404
        page.go_back()
        expect(page).to_have_url(re.compile(f"/cases/{(after - before).pop()}$"))


@pytest.mark.long
def test_two_tabs_fill_in_one_draft(browser, base, people):  # noqa: F811
    with visiting(browser, base, scripts=False) as one:
        sign_in_unseen(one)
        made = people.sign_in("citizen").post("/api/v1/drafts", json={"item": ITEM, "form": {}}).raise_for_status()
        draft, two = f"/drafts/{made.json()['id']}", one.context.new_page()
        one.goto(f"{draft}/questions/all")
        two.goto(f"{draft}/questions/all")
        two.locator("#registered_address").fill("四川省南充市顺庆区人民中路1号")
        press(two, "draft.save")
        one.locator("#current_address").fill("四川省广安市广安区思源大道2号")
        press(one, "draft.save")
        one.goto(f"{draft}/questions/all")
        expect(one.locator("#registered_address")).to_have_value("四川省南充市顺庆区人民中路1号")
        answer(one, people.example(ITEM))
        two.goto(f"{draft}/check")
        one.goto(f"{draft}/questions/all")
        one.locator("#current_address").fill("四川省广安市广安区思源大道3号")
        press(one, "filing.continue")
        # the other tab shows an outdated form
        send(two)
        expect(two.get_by_role("alert").first).to_contain_text(translate("filing.changed-meanwhile"))
        expect(two.locator("form#application")).to_contain_text("思源大道3号")
        send(two)
        expect(two.get_by_role("status")).to_contain_text(translate("case.submitted-banner"))


def choose(page: Page, document: str) -> Locator:
    """Return the field that takes a photo of a document. Without scripts, it is the field for choosing a file, where a
    phone also offers its camera."""
    camera = page.locator(f"#camera-{document}")
    return (
        camera
        if camera.is_enabled() and page.locator(".oh-camera").first.is_visible()
        else page.locator(f"#file-{document}")
    )


WRITTEN = {
    "lived_here_since": "2025-03-01",
    "registered_address": "四川省南充市顺庆区人民中路1号",
    "current_address": "四川省广安市广安区思源大道2号",
}


@browser_variants
def test_a_residence_permit_with_three_photos_is_five_pages_nine_taps_and_four_fields(
    browser,  # noqa: F811
    base,  # noqa: F811
    tmp_path,
    language,
    scripts,
):
    photo = photo_of(tmp_path, "photo")
    with on_a_phone(browser, base, language, scripts=scripts) as page:
        sign_in_unseen(page, NEW_HERE)
        page.goto("/")
        journey = InteractionCounter(page)
        journey.follow(page.locator(f'a[href="/items/{ITEM}"]').first)
        journey.follow(page.locator(f'a[href="/items/{ITEM}/apply"]').first)
        journey.click(page.locator(MYSELF))
        for name, text in WRITTEN.items():
            if page.locator(f"#{name}").is_visible():
                journey.type(page.locator(f"#{name}"), text)
        journey.click(page.locator('[name="ground"][value="employment"]'))
        if not scripts:
            # without scripts, the dependent question comes on the next page
            journey.follow(page.locator("form#application > button.govuk-button"))
        if page.locator("#employer_or_school").is_visible():
            journey.type(page.locator("#employer_or_school"), "广安区实验食品有限公司")
        journey.follow(page.locator("form#application > button.govuk-button"))
        for document in ("identity-card", "photo", "ground-proof"):
            journey.attach(choose(page, document), photo)
            if scripts:
                expect(page.locator(f"#document-{document} .govuk-tag--green")).to_be_visible()
        journey.follow(page.locator("#send button"))
        expect(page.get_by_role("status").first).to_contain_text(CATALOGUES[language]("case.submitted-banner"))
        pages, taps, fields = journey.cost
        # the first page counts, too
        assert (1 + pages, taps) == ((5, 9) if scripts else (6, 10))
        assert fields <= len(WRITTEN) + 1


@pytest.mark.parametrize(
    ("changed", "remark"),
    [
        long(Image.Image.copy, None),
        (lambda taken: taken.filter(ImageFilter.GaussianBlur(8)), "photo.blurred"),
        (lambda taken: taken.point(lambda shade: shade // 6), "photo.dark"),
        (lambda taken: taken.crop((0, 0, 1000, 1200)), "photo.cut-off"),
    ],
    ids=["good", "blurred", "dark", "cut off"],
)
def test_a_poor_photo_gets_a_warning_before_upload_and_may_be_kept(
    browser,  # noqa: F811
    base,  # noqa: F811
    people,
    tmp_path,
    changed,
    remark,
):
    made = people.sign_in("citizen").post("/api/v1/drafts", json={"item": ITEM, "form": people.example(ITEM)})
    with on_a_phone(browser, base, "en") as page:
        open_signed_in(page, f"/drafts/{made.raise_for_status().json()['id']}/check")
        box = page.locator("#document-identity-card")
        page.locator("#camera-identity-card").set_input_files(photo_of(tmp_path, "card", changed))
        if remark:
            expect(box.get_by_role("status")).to_have_text(translate(remark))
            box.get_by_role("button", name=translate("photo.keep")).click()
        expect(box.locator("a[download]")).to_have_text("card.jpg")
        expect(box.locator(".oh-files img")).to_be_visible()


@without_scripts
def test_a_document_of_an_earlier_case_is_reused_with_one_tap(browser, base, people, tmp_path, scripts):  # noqa: F811
    citizen, number = people.sign_in("citizen"), people.file().raise_for_status().json()["number"]
    upload = {"file": ("card.jpg", photo_of(tmp_path, "card").read_bytes(), "image/jpeg")}
    citizen.post(
        f"/api/v1/cases/{number}/documents", data={"document": "identity-card"}, files=upload
    ).raise_for_status()
    made = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": people.example(ITEM)}).raise_for_status().json()
    with on_a_phone(browser, base, "en", scripts=scripts) as page:
        open_signed_in(page, f"/drafts/{made['id']}/check")
        box = page.locator("#document-identity-card")
        follow(box.locator("[name=_earlier]"))
        expect(box.locator("a[download]")).to_have_text("card.jpg")
        expect(box.locator(".govuk-tag--green")).to_have_text(translate("document.there"))


def test_choosing_a_child_empties_and_retitles_the_parents_answers_at_once(browser, base, people):  # noqa: F811
    with visiting(browser, base) as page:
        open_signed_in(page, f"/items/{ITEM}/apply?anew=1", "citizen2")
        expect(page.get_by_label("A child or ward")).to_be_hidden()
        page.get_by_label("Somebody else").check()
        page.get_by_label("A child or ward").check()
        name = page.get_by_role("textbox", name="Full name (child or ward)")
        expect(name).to_have_value("")
        name.fill("林小雨")
        page.locator(MYSELF).check()
        expect(page.get_by_role("textbox", name="Full name", exact=True)).to_have_value("林雨桐")
        draft = page.locator("#application").get_attribute("data-draft")
    people.sign_in("citizen2").delete(f"/api/v1{draft}").raise_for_status()
