"""Pictures in ratings, from the citizen's form to the page of the officer, with and without scripts."""

from __future__ import annotations

import io

import pytest
from PIL import Image
from playwright.sync_api import expect

from tests.harness.variants import long, with_scripts
from tests.support.e2e.pages import base, browser, follow, press, sign_in_unseen, translate, visiting, words_of  # noqa: F401 (two are fixtures)

pytestmark = pytest.mark.slow

SIZE = (320, 240)


def photo(colour):
    written = io.BytesIO()
    Image.new("RGB", SIZE, colour).save(written, "PNG")
    return {"name": f"{colour}.png", "mimeType": "image/png", "buffer": written.getvalue()}


def sizes_of_pictures(page, within):
    """Download the pictures that the page shows, in the same session, and return their sizes."""
    urls = [link.get_attribute("href") for link in page.locator(f"{within} .oh-pictures a").all()]
    responses = [page.context.request.get(url) for url in urls]
    return [Image.open(io.BytesIO(response.body())).size for response in responses]


@pytest.mark.parametrize(
    ("score", "rated", "scripts"),
    [
        ("4", "encounters/1/rating", True),
        long("1", "rating", False),
        long("1", "rating", True),
        long("4", "encounters/1/rating", False),
        long("5", "rating", False),
        long("5", "rating", True),
    ],
)
def test_pictures_of_any_rating_reach_the_department(browser, base, people, scripts, score, rated):  # noqa: F811
    number = people.file().json()["number"]
    people.close(number)
    with visiting(browser, base, scripts=scripts) as page:
        sign_in_unseen(page)
        page.goto(f"/cases/{number}/{rated}")
        page.locator("#pictures").set_input_files([photo("red"), photo("blue")])
        press(page, "rating.submit")
        # the score is missing, so the form comes back. The pictures were saved, because a browser does not send them
        # again
        expect(page.locator("input[name=picture]:checked")).to_have_count(2)
        page.get_by_text(translate(f"score.{score}"), exact=True).click()
        press(page, "rating.submit")
        page.goto(f"/cases/{number}/encounters")
        assert sizes_of_pictures(page, "main") == [SIZE, SIZE]
    with visiting(browser, base, scripts=scripts) as page:
        sign_in_unseen(page, "officer")
        page.goto(f"/cases/{number}")
        follow(page.get_by_role("link", name=translate("rating.all-of-case")))
        assert sizes_of_pictures(page, "main") == [SIZE, SIZE]


@with_scripts
def test_one_button_opens_the_file_chooser(browser, base, people, scripts):  # noqa: F811
    number = people.file().json()["number"]
    people.close(number)
    with visiting(browser, base, "zh-Hans", scripts=scripts) as page:
        sign_in_unseen(page)
        for url in (f"/cases/{number}/rating", "/messages/new"):
            page.goto(url)
            # the browser's control says "Choose files" in the language of the device. Without scripts, only it can say
            # what was chosen
            expect(page.locator("#pictures")).to_have_css("opacity", "0" if scripts else "1")
            label = page.get_by_text(words_of(page)("document.choose-picture"))
            expect(label).to_be_visible(visible=scripts)
            with page.expect_file_chooser() as chooser:
                (label if scripts else page.locator("#pictures")).click()
            chooser.value.set_files([photo("red")])
            if scripts:
                expect(page.locator(".oh-chosen__file")).to_have_text("red.png")
                expect(page.locator("#pictures")).to_be_focused()
