"""The invariant that everybody who says which documents an application needs says the same, after every step."""

from __future__ import annotations

import re
from collections.abc import Iterable

from services.cases.rules.workflow.states import ENDED
from tests.journeys.browser import Browser, Page, translate
from tests.journeys.channels import WEB
from tests.journeys.invariants import after
from tests.journeys.model import CORRECTION, Journey, Person
from tests.support.checks.case_packages import open_package

_COUNT = re.compile(translate("work.lacking", papers=r"(\d+)"))
_WORKLISTS: dict[tuple[Person, str], dict[str, str]] = {}


class Readers:
    """Compares each reader with what staff get from the API."""

    def __init__(self, journey: Journey) -> None:
        staff = journey.city.staff_api
        self.journey = journey
        self.path = f"/cases/{journey.number}"
        self.case = staff.read(self.path)
        self.documents = staff.read(f"{self.path}/documents")
        item = staff.read(f"/items/{self.case['item']}", version=self.case["item_version"])
        self.names = {document["code"]: document["name"]["zh-Hans"] for document in item["documents"]}
        self.missing = {*self.documents["missing"], *self.documents["may_follow"]}
        # while staff wait for a correction, the pages name what was requested
        self.is_with_staff = self.case["status"] not in ENDED and journey.pending != CORRECTION

    def compare(self, reader: str, codes: Iterable[str], seen: object) -> None:
        self.journey.record(f"checklist.{reader}", set(codes) == self.missing, f"{self.missing} are missing: {seen}")

    def find(self, text: str, pattern: str = "{name}") -> set[str]:
        """Return the codes of the documents that the text names in this way."""
        return {code for code, name in self.names.items() if pattern.format(name=name) in text}

    def check_staff(self) -> None:
        desk = self.journey.city.desk
        page = desk.open(self.path)
        self.compare("staff-page", self.find(page.text, translate("staff-case.missing") + " {name}"), page)
        row = _find_row(self.journey)
        count = _COUNT.search(row)
        lacking = int(count[1]) if count else 0
        self.journey.record("checklist.worklist", row and lacking == len(self.missing), row or "it has no row")

    def check_partner(self) -> None:
        (case,) = self.journey.city.partner_api.read("/cases", reference=self.journey.reference)["items"]
        self.compare("partner", (thing["document"] for thing in case["missing"]), case)

    def check_applicant(self, browser: Browser) -> None:
        own = self.journey.city.api(self.journey.responder).read(f"{self.path}/documents")
        self.compare("own-api", [*own["missing"], *own["may_follow"]], own)
        page = browser.open(self.path)
        if self.journey.joint:
            # a bundle's documents are on its own page, and its booking is for no single case
            return
        needed = self.find(page.text, "{name} " + translate("document.needed"))
        if form := page.find_form("/confirmations"):
            needed.update(form.fields["_confirm"])
        self.compare("own-page", needed, page)
        if self.journey.booking and self.journey.responder == self.journey.filer:
            self._check_booking(browser.open(f"/bookings/{self.journey.booking}"), page)

    def _check_booking(self, booking: Page, case: Page) -> None:
        """People bring what is missing. For a visit in person, they bring the originals that the case names."""
        headings = (
            translate(f"booking.documents-{status}") for status in ("if-needed", "provided", "fetched", "spared")
        )
        listed = booking.text.partition(translate("booking.documents-bring"))[2]
        # everybody is told to bring an ID, whatever the application needs
        listed = listed.replace(translate("booking.bring-card"), "")
        to_bring = self.find(re.split("|".join(headings), listed)[0])
        expected = self.missing
        if self.journey.combination.service.needs_visit:
            originals = case.text.partition(translate("in-person.come"))[2].partition(translate("document.title"))[0]
            expected = self.find(originals)
        self.journey.record("checklist.booking", to_bring == expected, f"{expected} are to be brought: {booking}")

    def check_case_file(self) -> None:
        text = open_package(self.journey.city.staff_api.get(f"{self.path}/package")).text
        lacking = self.find(text, "{name}" + translate("archive.required-lacking"))
        self.compare("case-file", lacking | self.find(text, "{name}" + translate("archive.required-again")), text)


def _find_row(journey: Journey) -> str:
    """All journeys of a batch have taken the step, so they share one reading of an officer's worklist."""
    key = (journey.city.officer, journey.step)
    if journey.number not in _WORKLISTS.get(key, {}):
        _WORKLISTS[key] = _read_worklist(journey.city.desk)
    return _WORKLISTS[key].get(journey.number, "")


def _read_worklist(desk: Browser) -> dict[str, str]:
    """Return the HTML of each row by its case's number."""
    rows = {}
    url: str | None = "/work"
    while url:
        page = desk.open(url)
        for row in page.html.split("<tr")[1:]:
            if link := re.search(r'href="/cases/([^"?/]+)', row):
                rows[link[1]] = row.partition("</tr>")[0]
        url = next((link for link in page.links if "cursor=" in link), None)
    return rows


@after("file", "act", "change", "respond", "decide", "follow-up", is_eventual=True)
def all_readers_of_the_checklist_agree(journey: Journey) -> None:
    readers = Readers(journey)
    combination = journey.combination
    if journey.step == "file":
        # a clerk sees every original
        left_out = () if combination.channel.name == "counter" else combination.service.left_out
        readers.compare("model", left_out, "the applicant has left out other documents")
    if readers.case["status"] in ENDED and journey.step == "decide":
        readers.check_case_file()
    if not readers.is_with_staff:
        return
    readers.check_staff()
    if combination.channel.name == "partner":
        readers.check_partner()
    agent = journey.responder
    if agent and agent.person.can_sign_in:
        readers.check_applicant(WEB.browser(journey, agent))
