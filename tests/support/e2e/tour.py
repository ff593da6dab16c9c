"""Plays the tour as a newcomer with an English browser, who does only what its bar says."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager

from playwright.sync_api import Browser, Locator, Page, ViewportSize, expect

from tests.support.checks.accessibility import require_no_violations
from tests.support.checks.untranslated import untranslated_in_page
from tests.support.e2e.pages import QUICK, translate
from tests.support.servers.processes import SLOW, wait_until

LAPTOP = ViewportSize(width=1366, height=650)
MAX_PRESSES = 21
SUBSCRIBER = "dept.civil-affairs.demo"


class Newcomer:
    def __init__(self, tab: Page) -> None:
        self.tab = tab
        self.bar = tab.locator("#tour-bar")
        self.presses = 0
        """Without those on the bar."""
        self.other_tabs: list[Page] = []
        self.untranslated: dict[str, str] = {}
        """The Chinese texts that they have met, each with its URL."""
        tab.context.on("page", lambda page: self.other_tabs.append(page))

    @property
    def command(self) -> str:
        return self.bar.locator("code").inner_text()

    def jump_to(self, stop: str) -> None:
        self.tab.goto("/tour")
        self.follow(self.tab.locator(f".oh-tour-topics [value={stop}]"))

    def go_on(self, stop: str) -> None:
        self.follow(self.bar.get_by_role("button", name="Next"))
        expect(self.bar).to_have_attribute("data-stop", stop)
        expect(self.bar).to_be_in_viewport()

    @contextmanager
    def at_other_site(self) -> Iterator[Page]:
        with self.tab.context.expect_page() as opened:
            self.bar.locator("[target=_blank]").click()
        with closing(opened.value) as site:
            site.locator("main").wait_for()
            yield site
            self.read(site)

    def choose(self, words: str) -> None:
        self._count(words)
        self.expect_marked(words)
        self.tab.get_by_label(words, exact=True).and_(self.tab.locator("input")).check()

    def press(self, words: str, page: Page | None = None) -> None:
        self._count(words)
        self.follow(page.get_by_role("button", name=words).first if page else self.expect_marked(words))

    def expect_marked(self, words: str) -> Locator:
        marked = self.tab.locator(".oh-tour-target")
        expect(marked).to_contain_text(words)
        expect(marked).to_be_in_viewport(ratio=0.9)
        expect(self.bar).to_be_in_viewport()
        return marked

    def expect_done(self) -> None:
        expect(self.bar.locator(".oh-tour-bar__done")).to_be_visible()

    def follow(self, control: Locator) -> None:
        # A draft's first page changes its URL when it saves, which is no new page.
        with control.page.expect_event("load"):
            control.click()
        self.read(control.page)

    def read(self, page: Page) -> None:
        expect(page.locator("html")).to_have_attribute("lang", "en")
        self.untranslated |= dict.fromkeys(untranslated_in_page(page.content(), "en"), page.url)

    def _count(self, words: str) -> None:
        expect(self.bar).to_contain_text(f"“{words}”")
        self.presses += 1


@contextmanager
def taking_tour(browser: Browser, base: str) -> Iterator[Newcomer]:
    """Go from the home page to the tour, in a browser in which nobody has chosen a language."""
    with closing(browser.new_context(base_url=base, viewport=LAPTOP, locale="en-GB", user_agent=QUICK)) as context:
        context.set_default_timeout(SLOW * 1000)
        newcomer = Newcomer(context.new_page())
        newcomer.tab.goto("/")
        require_no_violations(newcomer.tab, "en")
        newcomer.follow(newcomer.tab.get_by_role("link", name="Take the tour"))
        newcomer.presses += 1
        yield newcomer


def play_tour(newcomer: Newcomer, run_command: Callable[[str], object] = lambda _: None) -> str:
    """Play the whole tour from its overview, and return its case's number. The demo must be filled, and send text
    messages at night, too. Without `run_command`, the broker keeps running."""
    newcomer.follow(newcomer.tab.get_by_role("button", name="Start the tour"))
    newcomer.presses += 1
    number = _apply_and_correct(newcomer)
    _approve_and_follow(newcomer, number)
    _read_messages(newcomer, number)
    _rate_badly(newcomer, number)
    _read_history(newcomer)

    newcomer.go_on("library")
    with newcomer.at_other_site() as library:
        newcomer.press("Allow", library)
        expect(library.get_by_text("Hello, 陈晓明")).to_be_visible()

    newcomer.go_on("record")
    newcomer.press("Social insurance")
    newcomer.press("Get a sealed proof")
    newcomer.expect_done()

    newcomer.go_on("withdraw")
    newcomer.press("Agree and get it")
    newcomer.expect_done()
    expect(newcomer.tab.get_by_text("Filled in from your")).to_be_visible()

    newcomer.go_on("stop")
    with filing_during_outage(newcomer, run_command):
        expect(newcomer.tab.get_by_role("heading", level=1)).to_have_text("Platform")
    newcomer.follow(newcomer.bar.get_by_role("button", name="Finish"))
    expect(newcomer.bar).to_have_count(0)

    assert newcomer.presses <= MAX_PRESSES
    assert len(newcomer.other_tabs) == 2, "the messages and the library"
    return number


def play_side_trip(newcomer: Newcomer) -> None:
    """Get a reader's card at the library, and find it in the history. `play_tour` has given the consent."""
    tab = newcomer.tab
    newcomer.jump_to("card")
    newcomer.follow(newcomer.expect_marked("City library"))
    for words in ("Apply for a reader's card", "Issue it"):
        newcomer.follow(tab.get_by_role("button", name=words))
    newcomer.follow(tab.get_by_role("link", name="See the application"))
    newcomer.expect_done()
    expect(tab.locator("main")).to_contain_text("reported by City library")
    newcomer.go_on("card-history")
    expect(tab.locator("main")).to_contain_text("Library reader's card")
    newcomer.follow(newcomer.bar.get_by_role("button", name="Finish"))


@contextmanager
def filing_during_outage(newcomer: Newcomer, run_command: Callable[[str], object]) -> Iterator[str]:
    """Play the stops from `stop` on. Yield the new case's number on the Platform page, before the broker starts."""
    start = newcomer.command.replace("stop broker", "start broker")
    try:
        run_command(newcomer.command)
        newcomer.go_on("file")
        newcomer.choose("Myself")
        newcomer.press("Continue")
        newcomer.press("Submit application")
        expect(newcomer.tab.get_by_text(translate("automatic.decided"))).to_be_visible()
        newcomer.expect_done()
        number = re.findall(r"/cases/(\d+)", newcomer.tab.url)[0]
        newcomer.go_on("start")
        assert newcomer.command == start
        yield number
    finally:
        run_command(start)


def _reload_until(*wanted: Locator) -> None:
    """Events take a moment, and these pages do not change by themselves."""

    def is_shown() -> bool:
        wanted[0].page.reload()
        return all(locator.count() for locator in wanted)

    wait_until(f"the page shows {wanted}", is_shown)


def _apply_and_correct(newcomer: Newcomer) -> str:
    newcomer.press("Begin")
    newcomer.press("Elderly concession card")
    newcomer.choose("The applicant")
    newcomer.choose("Collect it at the hall")
    newcomer.press("Submit only")
    newcomer.expect_done()
    number = newcomer.tab.locator(".oh-receipt__number").first.inner_text()

    newcomer.go_on("ask")
    expect(newcomer.tab).to_have_url(re.compile(number))
    newcomer.press("Request a correction")
    newcomer.expect_done()
    expect(newcomer.tab).to_have_url(re.compile(f"/cases/{number}"))

    newcomer.go_on("correct")
    require_no_violations(newcomer.tab, "en")
    newcomer.press("Add information")
    newcomer.expect_marked("Attach the specimens").click()
    for document in ("identity", "photo"):
        newcomer.tab.locator(f"#document-{document} a[download]").wait_for()
    newcomer.press("Send")
    newcomer.expect_done()
    return number


def _approve_and_follow(newcomer: Newcomer, number: str) -> None:
    newcomer.go_on("approve")
    newcomer.press("Accept and approve")
    newcomer.expect_done()
    newcomer.go_on("certificate")
    expect(newcomer.tab).to_have_url(re.compile(f"/cases/{number}/result"))

    def has_reached_all() -> bool:
        newcomer.tab.goto(f"/operator/platform/case/rating?number={number}")
        way = newcomer.tab.locator(".oh-trace__way", has_text="case.approved").inner_text()
        return all(re.search(rf"{name}\s+(handled|has left)", way) for name in ("notify", "rating", SUBSCRIBER))

    newcomer.go_on("follow")
    expect(newcomer.bar).to_contain_text(SUBSCRIBER)
    wait_until("the approval has reached everybody", has_reached_all)


def _read_messages(newcomer: Newcomer, number: str) -> None:
    newcomer.go_on("messages")
    with newcomer.at_other_site() as sent:
        news = sent.locator("#texts details", has_text=f"ending in {number[-4:]} has been decided")
        _reload_until(
            news,
            sent.locator("#emails details", has_text=number).locator("summary", has_text="approved"),
            sent.locator("#events summary", has_text=number).filter(has_text="case.approved"),
        )
        expect(news).to_have_count(1)
        expect(sent.locator("#emails summary", has_text="new browser")).to_have_count(0)


def _rate_badly(newcomer: Newcomer, number: str) -> None:
    newcomer.go_on("rate")
    newcomer.choose("Dissatisfied")
    newcomer.choose("Too slow")
    newcomer.press("Submit the rating")
    newcomer.expect_done()
    newcomer.go_on("rectify")
    expect(newcomer.tab.locator("main li", has_text=number)).to_contain_text("Due by")


def _read_history(newcomer: Newcomer) -> None:
    newcomer.go_on("history")
    expect(newcomer.tab.locator("#history-title")).to_be_in_viewport()
    _reload_until(newcomer.tab.get_by_text(translate("happened.case.rectification-opened")))
    newcomer.read(newcomer.tab)
    channels = newcomer.tab.locator("#history [data-channel] .oh-history__channel")
    expect(channels).to_have_text(["at a kiosk", "in the app", "at the counter"])
