"""People see one card for a service in several districts, and file only in the district that they or their hall chose.
The pages run on the real entrypoints of the catalogue."""

import re
from html import unescape
from types import SimpleNamespace

import pytest

from services.cases.catalogue import district_selection, home_page
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION as PLACES
from services.cases.service import CasesService
from tests.support.gateway import kiosk
from tests.support.gateway.channels import at, visit_of
from tests.support.gateway.city import make_city, named
from tests.support.gateway.fakes import EMPTY_START, make_token
from tests.support.gateway.sessions import acting, acting_for, signed_in

HALLS, OTHER, GUIDE_ONLY, WITHDRAWN = "511602", "511603", "511621", "511622"


def item(code, region, **changes):
    description = {
        key: value for key, value in shipped().get("elderly-card").description.items() if key != "official_code"
    }
    return ServiceItem(description | {"code": code, "region": region, "assurance": 1} | changes)


SIBLINGS = [
    item("a", HALLS),
    item("b", OTHER),
    item("c", GUIDE_ONLY, online=False, service="imported", generated=True),
    item("d", WITHDRAWN, online=False, withdrawn={"successor": None}),
]


def responses(items=SIBLINGS):
    catalogue = Catalogue(items)
    service = SimpleNamespace(catalogue=catalogue, city=make_city(), places=PLACES, _search_records=lambda *_: [])

    def list_items(*args):
        kwargs = args[-1] if isinstance(args[-1], dict) else {}
        return CasesService.list_items(service, *args[: len(args) - bool(kwargs)], **kwargs)

    def get_item(code):
        found = catalogue.get(code)
        region = {"region_name": PLACES.name_of(found.region)}
        return found.description | region | district_selection.choice_view(catalogue, code, PLACES.name_of)

    def get_start(code, *_):
        known = {"answers": {}, "sources": {}}
        return EMPTY_START | {"item": get_item(code), "known": known}

    def get_guide(kwargs=None):
        return district_selection.local_guide(
            catalogue, home_page.guide(catalogue, {}), kwargs["district"] if kwargs else ""
        )

    def get_offered_at(channel, kwargs=None):
        offered, district = home_page.offered_at(catalogue, {}, channel), kwargs["district"] if kwargs else ""
        return offered | {"popular": district_selection.local_links(catalogue, offered["popular"], district, channel)}

    return {f"cases.{each.__name__}": each for each in (list_items, get_item, get_start, get_guide, get_offered_at)}


def linked(response):
    assert response.status_code == 200
    return re.findall(r'/(?:items|apply)/(?!by-)([\w/-]+)"', response.text)


def is_asked(client, url):
    response = client.get(url, follow_redirects=False)
    return response.status_code == 303 and "请选择办理地区" in client.get(response.headers["location"]).text


def test_nobody_applies_before_choosing_and_the_choice_is_remembered():
    _, client = signed_in(responses())
    assert linked(client.get("/?q=老年")) == ["a"]
    page = client.get("/items/a")
    assert "a/apply" not in linked(page)
    assert re.findall(r"/items/(\w)\?district=(\d+)", page.text) == [("a", HALLS), ("b", OTHER), ("c", GUIDE_ONLY)]
    assert is_asked(client, "/items/a/apply")

    assert "b/apply" in linked(client.get(f"/items/b?district={OTHER}"))
    assert linked(client.get("/?q=老年")) == linked(client.get("/?theme=old-age")) == linked(client.get("/")) == ["b"]
    assert "办理地区：四川省前锋区" in client.get("/items/b/apply").text
    assert is_asked(client, "/items/a/apply")
    client.get("/?q=&district=all")
    assert is_asked(client, "/items/b/apply")


@pytest.mark.parametrize("url", ["/?", "/?q=&", "/app/?"])
def test_caches_do_not_mix_districts(url):
    _, client = at(None, responses())
    assert [linked(client.get(f"{url}district={each}")) for each in (OTHER, HALLS, OTHER)] == [["b"], ["a"], ["b"]]


@pytest.mark.parametrize(
    ("names", "short"),
    [
        ("吉林省长春市 吉林省长春市九台区", "长春市 长春市九台区"),
        ("山东省青岛市市南区 山东省青岛市市北区", "市南区 市北区"),
        ("市南区 市北区", "市南区 市北区"),
    ],
)
def test_links_leave_out_what_all_districts_names_begin_with(names, short):
    assert [each["zh-Hans"] for each in district_selection.short_names(names.split(), named).values()] == short.split()


def test_a_malformed_district_changes_nothing():
    _, client = at(None, responses())
    client.get(f"/?district={OTHER}")
    assert linked(client.get("/?q=&district=%3Cb%3E")) == ["b"]


def test_another_districts_open_item_does_not_stand_in_for_a_guide_or_a_withdrawn_one():
    _, client = signed_in(responses())
    assert linked(client.get(f"/?q=&district={GUIDE_ONLY}")) == ["c"]
    assert linked(client.get("/?q=&online=1")) == []
    assert f"/items/b?district={OTHER}" in client.get(f"/items/d?district={WITHDRAWN}").text
    assert is_asked(client, "/items/a/apply")


@pytest.mark.parametrize(
    ("district", "code"), [(HALLS, "a"), (f"{HALLS}001", "a"), (f"{HALLS}100", "town"), (OTHER, "city")]
)
def test_the_smallest_region_that_contains_the_district_serves_it(district, code):
    _, client = at(None, responses([item("city", "511600"), item("a", HALLS), item("town", f"{HALLS}100000")]))
    assert linked(client.get(f"/?q=&district={district}")) == [code]


def test_a_service_of_another_district_alone_says_so():
    _, client = signed_in(responses(SIBLINGS[1:2]))
    assert "请确认是您要办理的地区" not in client.get("/items/b").text
    assert "请确认是您要办理的地区" in client.get(f"/items/b?district={HALLS}").text


def test_a_mandate_for_one_item_is_a_choice():
    _, client = acting(responses() | {"identity.get_acting": acting_for("b")})
    assert "b/apply" in linked(client.get("/items/b"))


def test_a_kiosk_knows_its_district_and_forgets_a_visitors_choice():
    _, client = kiosk.signed_in(**responses())
    assert "civic-centre" in client.get("/kiosk/?hall=nowhere").text
    assert is_asked(client, "/kiosk/apply/a")
    client.get("/kiosk/?hall=civic-centre")
    assert linked(client.get("/kiosk/apply")) == linked(client.get("/kiosk/apply/by-theme?theme=old-age")) == ["a"]
    assert "办理地区：四川省广安区" in client.get("/kiosk/apply/a").text
    client.get(f"/kiosk/items/b?district={OTHER}")
    assert linked(client.get("/kiosk/apply")) == ["b"]
    # the session has expired without a sign-out, so no cookie was deleted
    client.cookies.set("onehall_kiosk", "of-the-next-visitor")
    assert linked(client.get("/kiosk/apply")) == ["a"]


@pytest.mark.parametrize(("hall", "link"), [("civic-centre", "a/form"), (None, "a")])
def test_a_counter_opens_its_own_districts_form_or_asks(hall, link):
    token = make_token(client_id="hall", channel="hall", act={"sub": "clerk-1"}, hall=hall)
    visit = visit_of(token)
    _, client = at("onehall_visit", responses() | {"identity.get_visit": visit, "cases.get_counter": []})
    assert linked(client.get("/hall/visit/")) == linked(client.get("/hall/visit/?q=老年")) == [link]


def test_the_api_lists_every_item():
    _, client = at(None, responses())
    client.get(f"/?q=&district={OTHER}")
    assert [each["code"] for each in client.get("/api/v1/items").json()["items"]] == ["a", "b", "c"]


def test_pages_of_cards_and_variants_reach_each_service_once():
    variant = {"generated": True, "main_item": named("燃气经营许可")}
    items = [
        item(f"s{number:02}-{region}", region, name=named(f"事项{number}"), **(variant if number < 9 else {}))
        for number in range(31)
        for region in (HALLS, OTHER)
    ]
    _, client = at(None, responses(items))

    def follow(page, parameter):
        return client.get(unescape(re.search(rf'href="(/\?[^"]*{parameter}=[^"]+)"', page.text)[1]))

    first = client.get(f"/?q=&district={OTHER}")
    assert "共 31 项" in first.text
    assert "民政局 (31)" in first.text
    second = follow(first, "cursor")
    shown, variants = (
        linked(first) + linked(second),
        linked(follow(first if "main_item" in first.text else second, "main_item")),
    )
    assert len(shown) == len(set(shown)) == 22 + 6
    assert len(variants) == 9
    assert {*shown, *variants} == {each.code for each in items if each.region == OTHER}
