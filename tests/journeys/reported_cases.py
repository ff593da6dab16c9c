"""A person applies on another site. They follow the case in every channel, rate it badly, and at last remove it."""

from __future__ import annotations

import time
from urllib.parse import parse_qs, urlsplit

from tests.journeys.browser import Browser, Page
from tests.journeys.channels import sign_in_at_kiosk
from tests.journeys.city import DEPARTMENT, PASSWORD, REGION, City
from tests.journeys.findings import require, require_soon
from tests.journeys.model import Person
from tests.journeys.one_outcome import check_words
from tests.journeys.possible import Attempt, Entry, check_attempt, check_possible, follow_link, reach_form
from tests.journeys.told import Duty, check_told, open_own_browser
from tests.support.e2e.reporting_site import NAME, ORIGIN, ReportingSite

_COMMENT = "等了两个星期，没有人说为什么。"


class ReportedCase:
    def __init__(self, city: City) -> None:
        city.reset_rate_limits()
        self._city = city
        self._site = ReportingSite(city.site.base, city.run, DEPARTMENT, REGION)
        self._person = Person.new()
        self._officer = Person.new(role="officer")
        self._number = ""
        city.register(self._person)
        city.register(self._officer)

    def apply(self) -> None:
        city, person = self._city, self._person
        self._site.sign_in(city.browser(person).http, person.username, PASSWORD)
        self._number = self._site.report("submitted").raise_for_status().json()["number"]
        self._check_channels("已提交")
        desk = open_own_browser(city, self._officer)
        assert desk.get(f"/cases/{self._number}").status == 404
        lists = {path: desk.open(path).html for path in ("/work", "/cases")}
        require(check_words(lists, never=self._number))

    def be_asked_for_more(self) -> None:
        duty = Duty(self._person, self._number, "补", self._number, time.time(), own_list="/cases")
        self._site.report("correction_requested").raise_for_status()
        require_soon(lambda: check_told(self._city, duty))
        _, page = follow_link(self._city, duty)
        (link,) = [url for url in page.links if url.startswith(ORIGIN)]
        assert parse_qs(urlsplit(link).query)["target_link_uri"] == [self._site.case_url]
        self._check_channels("需要补充")

    def get_result_and_rate(self) -> None:
        city, number = self._city, self._number
        self._site.report("closed", decision="refused").raise_for_status()
        self._check_channels("没有批准")
        city.settle()

        rated_at = time.time()
        browser = open_own_browser(city, self._person)
        form = reach_form(browser, browser.open(f"/cases/{number}"), f"{number}/(encounters/.*/)?rating", "/rating")
        rating = Entry({"score": "1", "comment": _COMMENT})
        require(check_attempt(browser, form, Attempt("/rating", rating, mistake=Entry({"score": ""}))))
        page = browser.open(f"/cases/{number}")
        require(check_words({"case": page.text}, says=_COMMENT, never="去评价"))
        (link,) = [url for url in page.links if "/rectification" in url]
        browser.open(link)

        rectification = parse_qs(urlsplit(link).query)["id"][0]
        duty = Duty(
            self._officer, self._site.item_name, "请核实", rectification, rated_at, own_list="/work/rectifications"
        )
        require_soon(lambda: check_told(city, duty))
        require(check_possible(city, duty, Attempt(rectification, Entry({"action": "verify"}))))
        desk = open_own_browser(city, self._officer)
        require_soon(lambda: check_words({"desk": desk.get(f"/cases/{number}").text}, says=NAME))

    def remove(self) -> None:
        browser = open_own_browser(self._city, self._person)
        page = reach_form(browser, browser.open(f"/cases/{self._number}"), "/remove", "/remove")
        browser.submit(page.form("/remove"), {"sure": "yes"}).require_ok()
        assert self._site.report("accepted").status_code == 410
        require(check_words({"list": browser.open("/cases").html}, never=self._number))

    def _check_channels(self, status: str) -> None:
        """List and page agree on the status in each channel, and name the site."""
        city, person = self._city, self._person
        own = open_own_browser(city, person)
        own.open("/app/login?next=/app/cases")
        city.counter.post("/hall/visits", {"id_number": person.id_number}).require_ok()
        browsers = {"": own, "/app": own, "/kiosk": sign_in_at_kiosk(city, person), "/hall/visit": city.counter}
        for base, browser in browsers.items():
            listed = browser.open(f"{base}/cases")
            page = self._open_case(browser, listed)
            texts = {listed.path: listed.text, page.path: page.text}
            require([*check_words(texts, says=status), *check_words(texts, says=f"信息由{NAME}")])
            assert (ORIGIN in page.html) is (browser is own), page
        (row,) = city.own_api(person).read("/external-cases")["items"]
        assert row["number"] == self._number

    def _open_case(self, browser: Browser, listed: Page) -> Page:
        (link,) = [url for url in listed.links if self._number in url]
        return browser.open(link)
