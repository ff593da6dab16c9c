"""A place has no case, so it has its own story: from a bureau's list to a resident's rating and the public page."""

from __future__ import annotations

import io
import re

from openpyxl import load_workbook

from tests.journeys.browser import Browser, translate
from tests.journeys.city import REGION, City
from tests.support.rating.nightly_jobs import let_night_come

HOME = "临江社会福利院"
_LIST = f"序号,养老机构名称,机构类型\n1,{HOME},福利院\n"
_COMMENT = "饭是凉的。"


def check_care_home(city: City) -> None:
    desk, resident = city.desk, Browser(city.site)
    _import(desk)
    (place,) = re.findall(r"/rate/places/([\w-]+)", desk.open("/department/place-posters").text)
    form = resident.open(f"/rate/places/{place}").form(place)
    resident.submit(form, {"score": "1", "complaint": "not-clean", "comment": _COMMENT}).require_ok()
    let_night_come(city.platform)

    figures = desk.open("/department/place-ratings")
    (link,) = [link for link in figures.links if "/work/rectifications/" in link]
    rectification = desk.open(link).text
    for shown in (HOME, _COMMENT, translate("rectification.protect-rater")):
        assert shown in rectification
    assert HOME in desk.open("/work/rectifications").text
    sheet = load_workbook(io.BytesIO(desk.http.get("/work/rectifications.xlsx").content)).worksheets[0]
    assert any(HOME in row for row in sheet.values)
    assert city.staff_api.read(f"/rectifications/{link.rpartition('/')[2]}")["place_name"]["zh-Hans"] == HOME

    assert HOME not in resident.open("/figures/places").text
    desk.submit(figures.form("/place-ratings"), {"published": place}).require_ok()
    public = resident.open("/figures/places")
    assert f"{HOME} {translate('published-places.too-few')}" in public.text
    assert place not in public.html
    assert _COMMENT not in public.html


def _import(desk: Browser) -> None:
    asked = desk.post("/department/place-import", files={"file": ("list.csv", _LIST.encode("gb18030"))})
    form = asked.form("/place-import")
    region, kind = (name for name in form.fields if name.startswith("choice."))
    assert translate("place-import.added", number=1) in desk.submit(form, {region: REGION, kind: "care-home"}).text
