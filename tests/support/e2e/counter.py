"""Steps for browser tests of the counter clerk's pages."""

from __future__ import annotations

from contextlib import contextmanager

from playwright.sync_api import expect

from services.cases.catalogue.yaml_loader import shipped
from services.identity.demo import PARTICULARS
from tests.support.e2e.pages import follow, open_signed_in, visiting, words_of
from tests.support.factories.sample_files import picture

CARD = str(PARTICULARS["citizen2"].id_number)
HOME, ITEM = "residence-permit", shipped().get("elderly-card")
AS_FAST_AS_A_READER = """() => {
    let at = new Event("").timeStamp;
    window.addEventListener("keydown", () => { at += 10; }, true);
    Object.defineProperty(KeyboardEvent.prototype, "timeStamp", { get: () => at, configurable: true });
}"""
"""Gives the keys on this page the times of a card reader. The page knows a reader by its speed, and on a busy machine a
test types more slowly."""


class Work:
    """A clerk at a counter. It counts the pages, clicks and typed fields that the clerk needs for one person: from
    reading a card to reading the next one."""

    def __init__(self, page):
        self.page = page
        self.pages = self.clicks = self.typed = 0
        page.on("framenavigated", lambda _: self._count_page())

    def _count_page(self):
        self.pages += 1

    @property
    def counted(self):
        return self.pages, self.clicks, self.typed

    def read(self, reading):
        """Read a citizen's card. A card reader types the number like a keyboard, and then presses Enter."""
        waiting = self.page.locator("#card #id_number")
        if waiting.count():
            # a busy browser needs a moment to put the cursor there
            expect(waiting).to_be_focused()
        self.page.evaluate(AS_FAST_AS_A_READER)
        self.page.keyboard.type(reading)
        with self.page.expect_navigation():
            self.page.keyboard.press("Enter")
        self.page.wait_for_load_state()

    def click(self, control):
        self.clicks += 1
        control.click()

    def press(self, key, **named):
        self.clicks += 1
        follow(self.page.get_by_role("button", name=words_of(self.page)(key, **named)))

    def open_form(self):
        self.clicks += 1
        name = ITEM.description["name"][self.page.locator("html").get_attribute("lang")]
        follow(self.page.locator(".oh-counter-service", has_text=name))

    def take_photo(self):
        """Choose the photo that the certificate shows. With a camera at the counter, this takes as many clicks."""
        self.clicks += 1
        photo = {"name": "me.jpg", "mimeType": "image/jpeg", "buffer": picture("JPEG", (300, 400))}
        self.page.locator("#file-photo").set_input_files(photo)

    def type(self, selector, text):
        self.typed += 1
        self.page.locator(selector).fill(text)


@contextmanager
def at_counter(browser, base, language="en", **options):
    with visiting(browser, base, language, **options) as page:
        open_signed_in(page, "/hall/", "clerk")
        page.wait_for_load_state()
        yield Work(page)


def history(people, number, username="citizen2"):
    entries = people.sign_in(username).get(f"/api/v1/cases/{number}/history").raise_for_status().json()["items"]
    return [(each["event"], each["channel"], each["actor"]) for each in entries]
