"""The rules for the city's directory and site settings, and what services make of a directory."""

import string
from datetime import date

import pytest

from chassis.domain import directory_errors, service_referrals
from onehall.contracts import credit_codes
from onehall.contracts.city import MAX_ENTRIES, empty_directory
from onehall.contracts.errors import InvalidInput
from onehall.contracts.fuzzy_lookup import Spellings
from services.cases.city import (
    directory,
    directory_diff,
    directory_validation,
    field_validation,
    site_settings_validation,
)
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.cross_region.contacts import contacts_of


def named(code, name, **fields):
    return {"code": code, "name": {"zh-Hans": name}, **fields}


HOUSING = named("housing", "住房和城乡建设局", aliases=["建设局"])
HALL = named("east", "东区大厅", region="330102")
OFFICE = {"code": "housing.330102", "department": "housing", "region": "330102"}
CITY = empty_directory() | {
    "regions": [named("330100", "临江市"), named("330102", "东区"), named("330102001", "湖滨街道")],
    "departments": [HOUSING, named("water", "水务局"), named("grain", "粮食局", closed=True)],
    "offices": [OFFICE],
    "halls": [HALL],
}


def checked(before=CITY, **put):
    entries, errors = directory_validation.cleaned(empty_directory() | put, before)
    after = directory_diff.applied(before, entries, {})
    return after, errors + directory_validation.errors_between(before, after, directory_diff.differences(before, after))


@pytest.mark.parametrize(
    ("kind", "entry", "field", "rule"),
    [
        ("regions", named("33010", "西区"), "code", "region-code"),
        ("regions", named("３３０１０３", "西区"), "code", "code-spelling"),
        ("regions", {"code": "330103", "name": {"en": "West"}}, "name", "chinese-required"),
        ("regions", named("330103", " \u200b"), "name", "required"),
        ("regions", named("330103", "区" * 101), "name", "too-long"),
        ("regions", named("330103", "西区", colour="red"), "colour", "invalid"),
        ("departments", named("Fire.dept", "消防"), "code", "code"),
        ("departments", named("east", "消防"), "code", "code-taken"),
        ("departments", named("fire", "建 设 局"), "name", "doubled"),
        ("departments", named("fire", "消防", aliases=["水务局"]), "aliases", "doubled-department"),
        ("offices", OFFICE | {"code": "housing.330100"}, "code", "office-code"),
        ("offices", OFFICE | {"code": "housing.330102001", "region": "330102001"}, "region", "office-region"),
        ("offices", OFFICE | {"code": "grain.330102", "department": "grain"}, "department", "closed"),
        ("offices", OFFICE | {"credit_code": "91110000600037341K"}, "credit_code", "credit-code"),
        ("offices", OFFICE | {"phone": "0571-1234567、7654321"}, "phone", "phone"),
        ("offices", OFFICE | {"phone": "0571-1234567 0571-7654321"}, "phone", "phone"),
        ("halls", named("东", "西区大厅", region="330102"), "code", "hall-code"),
        ("halls", named("EAST", "西区大厅", region="330102"), "code", "doubled"),
        ("halls", HALL | {"region": "330199"}, "region", "unknown-region"),
        ("halls", HALL | {"map_url": "javascript:alert(1)"}, "map_url", "url"),
        ("halls", HALL | {"map_url": "https://gov.example@other.example/"}, "map_url", "url"),
        (
            "halls",
            HALL | {"opening": {"periods": [{"days": [1], "times": [["12:00", "09:00"]]}]}},
            "opening",
            "opening",
        ),
        ("referrals", {"code": "pool", "words": ["游泳"]}, "name", "required"),
        ("referrals", {"code": "school", "page": "home"}, "page", "invalid"),
    ],
)
def test_invalid_entry_is_refused_with_a_message(kind, entry, field, rule):
    (error,) = checked(**{kind: [entry]})[1]
    assert (error["kind"], error["code"], error["field"], error["rule"]) == (kind, entry["code"], field, rule)
    assert rule in directory_errors.MESSAGES
    assert len({directory_errors.message(error, language) for language in ("zh-Hans", "zh-Hant", "en")}) == 3


def test_all_errors_come_at_once_with_the_near_miss():
    _, errors = checked(halls=[HALL | {"phone": "x", "departments": ["housng"]}], regions=[named("330103", "西区")] * 2)
    assert [each["rule"] for each in errors] == ["repeated", "phone", "unknown-department"]
    assert (
        directory_errors.message(errors[2], "zh-Hans") == "部门中没有“housng”。您是不是要填“住房和城乡建设局 housing”？"
    )


def test_messages_have_the_same_values_in_every_language():
    for texts in directory_errors.MESSAGES.values():
        assert len({frozenset(name for _, name, _, _ in string.Formatter().parse(each) if name) for each in texts}) == 1


def test_fields_are_stored_in_one_spelling():
    typed = {
        "phone": "（０５７１）８８８８—１２３４",
        "credit_code": "91110000 600037341l",
        "seal": "",
        "closed": False,
    }
    after, errors = checked(
        offices=[OFFICE | typed], departments=[named("food", " 粮食局\n", aliases=["", "粮", "粮"])]
    )
    assert errors == []
    assert after["offices"] == [OFFICE | {"phone": "0571-8888-1234", "credit_code": "91110000600037341L"}]
    assert after["departments"][-1] == named("food", "粮食局", aliases=["粮"])


def test_an_entry_from_a_file_can_be_edited_without_being_corrected():
    old = named("HR_1", "水务局")
    before = CITY | {"departments": [*CITY["departments"], old], "offices": [OFFICE | {"credit_code": "1"}]}
    put = {"departments": [old | {"aliases": ["人事"]}], "offices": [OFFICE | {"credit_code": "1", "phone": "12345"}]}
    assert checked(before, **put)[1] == []


def test_a_large_city_fits_and_more_than_the_limit_is_refused():
    regions = [named(str(340000 + number), f"区{number}") for number in range(200)]
    departments = [named(f"office-{number}", f"局{number}") for number in range(3)]
    offices = [
        {"code": f"{each['code']}.{region['code']}", "department": each["code"], "region": region["code"]}
        for each in departments
        for region in regions
    ]
    halls = [named(f"hall-{number}", f"厅{number}", region="340001") for number in range(MAX_ENTRIES["halls"])]
    assert checked(regions=regions, departments=departments, offices=offices, halls=halls[:300])[1] == []
    assert [each["rule"] for each in checked(regions=regions, halls=halls)[1]] == ["too-many"]


@pytest.mark.parametrize(
    ("typed", "found", "nearest"),
    [
        ("ＨＯＵＳＩＮＧ ", "housing", "housing"),
        ("建设局", "housing", "housing"),
        ("粮食局", "food", "food"),
        ("housng", None, "housing"),
        ("市水务局", None, "water"),
        ("住建", None, "housing"),
        ("医]院^", None, None),
        ("", None, None),
    ],
)
def test_an_entry_is_found_by_any_spelling(typed, found, nearest):
    spellings = Spellings([*CITY["departments"], named("food", "粮食局")])
    assert [(each or {}).get("code") for each in (spellings.find(typed), spellings.nearest(typed))] == [found, nearest]


def test_closed_entries_keep_their_names_but_are_not_offered():
    halls = [
        named("city", "市民中心", region="330100"),
        HALL | {"closed": True},
        named("lake", "湖滨服务中心", region="330102001", departments=["water"]),
    ]
    grain = {"code": "grain.330102", "department": "grain", "region": "330102", "name": {"zh-Hans": "东区粮食局"}}
    places = Places.of(directory.for_readers(CITY | {"halls": halls, "offices": [OFFICE, grain]}))
    assert [hall.code for hall in places.halls_for("330102")] == ["east", "lake", "city"]
    assert [hall["code"] for hall in contacts_of(places, "housing", "330102")["halls"]] == ["city"]
    assert [hall["code"] for hall in contacts_of(places, "water", "330102001")["halls"]] == ["lake", "city"]
    assert (places.region_of("east"), places.name_of("330102001")["zh-Hant"]) == ("330102", "湖濱街道")
    assert [office.department for office in places.offices] == ["housing"]
    assert places.issuers["grain", "330102"].name["en"] == "东区粮食局"


def test_hours_are_the_opening_hours_with_coming_closed_days_and_the_free_text():
    closed = [["2001-03-05", "2001-03-05"], [f"{date.today().year + 1}-07-08"] * 2]  # noqa: DTZ011
    opening = {"periods": [{"days": "working", "times": [["09:00", "17:00"]]}], "closed": closed}
    own = {"code": "school", "opening": opening, "hours": {"zh-Hans": "须预约"}}
    referrals = service_referrals.of(directory.for_readers(CITY | {"referrals": [own]})["referrals"])
    hours = next(each for each in referrals if each.code == "school").contact.hours
    assert hours.keys() == {"zh-Hans", "zh-Hant", "en"}
    assert hours["zh-Hant"].startswith("工作天 9:00–17:00")
    assert hours["zh-Hant"].endswith("；須預約")
    assert ("7月8日" in hours["zh-Hant"], "2001" in hours["zh-Hant"]) == (True, False)


@pytest.mark.parametrize(
    ("field", "typed", "stored"),
    [
        ("icp_number", "蜀ICP备12345678号-1", "蜀ICP备12345678号-1"),
        ("icp_number", "备案号：京ｉｃｐ备 05070218 号－12", "京ICP备 05070218 号-12"),
        ("icp_number", "京ICP证030173号", "京ICP证030173号"),
        ("icp_number", "粤B2-20090059-5", "粤B2-20090059-5"),
        ("police_number", "川公网安备 51160202000123号", "川公网安备 51160202000123号"),
        ("site_code", "bm01000001", "bm01000001"),
        ("colour", "C00", "#cc0000"),
        ("privacy_notice", {"zh-Hans": "一\r\n\r\n二", "en": " "}, {"zh-Hans": "一\n\n二"}),
    ],
)
def test_site_settings_are_accepted_as_people_write_them(field, typed, stored):
    assert site_settings_validation.cleaned({field: typed, "phone": "", "links": [{"name": {}, "url": ""}]}) == {
        field: stored
    }


def test_all_faults_of_the_site_settings_come_at_once():
    site = {
        "name": {"zh-Hans": "长" * 41},
        "colour": "#ffff00",
        "icp_number": "12345678",
        "police_number": "蜀ICP备12345678号",
        "site_code": "123",
        "links": [{"name": {"zh-Hans": "找错"}, "url": "javascript:alert(1)"}, {"url": "https://example.org"}],
    }
    with pytest.raises(InvalidInput) as refused:
        site_settings_validation.cleaned(site)
    faults = {each["pointer"]: each for each in refused.value.faults}
    assert faults.keys() == {f"/{name}" for name in site if name != "links"} | {"/links/0/url", "/links/1/name"}
    assert all(each["rule"] in directory_errors.MESSAGES for each in faults.values())
    assert site_settings_validation.cleaned({"colour": faults["/colour"]["value"]["nearest"]})


@pytest.mark.parametrize("authority", "19NYA")
def test_the_directory_and_forms_accept_the_same_credit_codes(authority):
    (code,) = filter(
        credit_codes.credit_code, (f"{authority}1330502MA28C4X5K{last}" for last in "0123456789ABCDEFGHJKLMNPQRTUWXY")
    )
    assert field_validation.credit_code(code) == code
