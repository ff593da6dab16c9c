"""The halls on the site: where they are, whether they are open, and the ways to their pages."""

from __future__ import annotations

import re
from datetime import datetime
from typing import Any

import pytest

from chassis.domain import calendars
from chassis.domain.opening_hours import parse
from chassis.util import clock
from onehall.contracts.errors import ServiceUnavailable
from services.cases.catalogue import listing
from services.cases.catalogue.in_memory import Catalogue, Filter
from tests.support.gateway.city import named, set_city
from tests.support.gateway.fakes import ITEM, FakeRpc, make_gateway_client

CALENDARS = calendars.Published()
EAST: dict[str, Any] = {
    "code": "east",
    "region": "511602",
    "name": named("城东<b>政务大厅"),
    "address": named("人民路1号"),
    "phone": "0826-5550100",
    "opening": parse("工作日 9:00-12:00，13:30-17:00；周六 9:00-11:00；2026年10月9日暂停办理").opening,
}
WEST = {
    "code": "west",
    "region": "511603",
    "name": named("城西便民中心"),
    "hours": named("逢集日上午"),
    "departments": ["medical-insurance"],
}
OLD = EAST | {"code": "old", "name": named("老大厅"), "closed": True}
OFFICE = {"code": "civil-affairs.511602", "department": "civil-affairs", "region": "511602", "phone": "0826-5550110"}


class Site:
    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.city = set_city(halls=[EAST, WEST, OLD], offices=[OFFICE])
        self.now = "2026-09-30 12:30"
        monkeypatch.setattr(clock, "now", lambda: datetime.fromisoformat(f"{self.now}+08:00"))
        self.rpc = FakeRpc({"cases.get_calendars": self._calendars, "cases.get_item": ITEM})
        self.client = make_gateway_client(self.rpc)

    def _calendars(self, provinces: list[str]) -> dict[str, Any]:
        return {each: calendars.coming_days(CALENDARS, each) for each in provinces}

    def html(self, url: str) -> str:
        response = self.client.get(url)
        assert response.status_code == 200
        return response.text

    def text(self, url: str) -> str:
        return " ".join(re.sub("<[^>]+>", " ", self.html(url)).split())


@pytest.fixture
def site(monkeypatch: pytest.MonkeyPatch) -> Site:
    return Site(monkeypatch)


def test_list_has_the_open_halls_by_district_with_one_call(site: Site) -> None:
    text = site.text("/halls")
    assert (
        "广安区 城东&lt;b&gt;政务大厅 休息中 今天 13:30 开门 工作日 9:00–12:00、13:30–17:00 周六 9:00–11:00 "
        "暂停办理：2026年10月9日 人民路1号 四川省广安市前锋区 城西便民中心 逢集日上午" in text
    )
    assert "老大厅" not in text
    assert [name for name, _, _ in site.rpc.calls] == ["cases.get_calendars"]
    site.rpc.answers["cases.get_item"] = lambda code: ITEM | {"department": code}
    for narrowed in ("q=前锋", "item=medical-insurance"):
        assert re.findall('href="/halls/(.+?)"', site.html(f"/halls?{narrowed}")) == ["west"]
    assert re.findall('href="/halls/(.+?)"', site.html("/halls?item=in-no-hall")) == ["east", "west"]


def test_page_names_holidays_make_up_days_and_closed_days(site: Site) -> None:
    site.now = "2026-09-30 17:00"
    text = site.text("/halls/east")
    assert "现在不办公 10月8日 周四 9:00 开门" in text
    assert "明天 · 10月1日 周四 国庆节 休息" in text
    assert "10月3日 周六 国庆节 休息" in text
    assert "10月9日 周五 暂停办理 休息 10月10日 周六 调休上班 9:00–12:00 13:30–17:00" in text
    assert "10月17日 周六 9:00–11:00" in text
    site.now = "2026-10-10 16:00"
    assert "Open now Closes today at 17:00" in site.text("/halls/east?lang=en")


def test_page_says_that_a_year_is_not_announced(site: Site) -> None:
    site.now = "2060-03-03 10:00"
    text = site.text("/halls/east")
    assert "（预计）" in text
    assert "2060年的放假和调休安排" in text


def test_page_links_to_map_phones_and_services_except_at_a_kiosk(site: Site) -> None:
    html = site.html("/app/halls/east")
    for link in (
        "https://uri.amap.com/search?callnative=1&amp;keyword=%E5%9B%9B",
        "tel:0826-5550100",
        "tel:0826-5550110",
    ):
        assert f'href="{link}' in html
    assert 'href="/app/?department=civil-affairs"' in html
    at_kiosk = site.html("/kiosk/halls/east")
    assert "0826-5550110" in at_kiosk
    assert re.findall('<a [^>]*href="(?!/kiosk/|[?#])', at_kiosk + site.html("/kiosk/halls")) == []


def test_no_status_is_claimed_without_data(site: Site) -> None:
    site.rpc.answers["cases.get_calendars"] = ServiceUnavailable("cases")
    for url, shown in (("/halls/west", "逢集日上午"), ("/halls/old", "已经关闭"), ("/halls/east", "周六 9:00–11:00")):
        assert shown in site.html(url)
        assert "govuk-tag" not in site.html(url)
    assert site.client.get("/halls/nowhere").status_code == 404
    set_city(halls=[])
    assert "还没有公布大厅" in site.html("/halls")


def test_home_help_services_and_search_lead_to_the_halls(site: Site) -> None:
    for url, link in (
        ("/", "/halls"),
        ("/help", "/halls"),
        ("/app/", "/app/halls"),
        ("/kiosk/", "/kiosk/halls"),
        (f"/items/{ITEM['code']}", f"/halls?item={ITEM['code']}"),
    ):
        assert f'href="{link}"' in site.html(url).partition("</main>")[0], url
    site.rpc.answers["cases.list_items"] = lambda q, *_: listing.list_items(
        Catalogue([]), q, Filter(), None, None, directory=site.city["directory"]
    )
    assert 'href="/halls/west"' in site.html("/?q=城西便民中心几点开门")


def test_api_has_the_halls_with_their_status(site: Site) -> None:
    east, west = site.client.get("/api/v1/halls").json()["items"]
    assert (east["status"]["opens_at"], east["departments"]) == ("2026-09-30T13:30:00+08:00", ["civil-affairs"])
    assert (west["status"], west["hours"]["en"]) == (None, "逢集日上午")
    assert site.client.get("/api/v1/halls/old").json()["is_closed"] is True


@pytest.mark.parametrize(("region", "is_there"), [("511600", True), ("511602001", True), ("511603", False)])
def test_halls_of_a_city_and_a_township_have_the_departments_of_their_counties(
    site: Site, region: str, is_there: bool
) -> None:
    closed = OFFICE | {"code": "human-resources.511602", "department": "human-resources", "closed": True}
    set_city(halls=[EAST | {"region": region}], offices=[OFFICE, closed])
    assert re.findall(r'\?department=(.+?)"', site.html("/halls/east")) == (["civil-affairs"] if is_there else [])
