"""Regions, and which cases may be filed where."""

from datetime import UTC, datetime

import pytest

from chassis.domain.places_file import InvalidPlacesFile
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFiledHere
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city import code_labels
from services.cases.city.cross_region import city_directory, contacts, domain
from services.cases.filing import application_checks
from services.cases.filing.application_payload import Application
from services.cases.rules.workflow.actions import act, allowed_actions
from services.cases.rules.workflow.case import Case
from tests.support.cases.places import read_places

DIRECTORY = read_places()
CATALOGUE = shipped()
GUANGAN = "511602"


@pytest.mark.parametrize(
    ("one", "other", "is_one_city"),
    [
        # the districts and the counties of 重庆, and those of 北京
        ("500103", "500236", True),
        ("110101", "110229", True),
        ("500103", "510104", False),
        # 仙桃 and 潜江 are in no city
        ("429004", "429005", False),
        ("429004", "429004", True),
    ],
)
def test_city_scope_handles_municipalities_and_counties_without_a_city(one, other, is_one_city):
    assert domain.is_open_to(one, other, {"scope": "city"}) == is_one_city


@pytest.mark.parametrize(
    ("scope", "near", "province", "abroad"),
    [
        ({"scope": "none"}, False, False, False),
        ({}, False, False, False),
        ({"scope": "city"}, True, False, False),
        ({"scope": "province"}, True, True, False),
        ({"scope": "nation"}, True, True, True),
        ({"scope": "regions", "regions": ["500000"]}, False, False, True),
    ],
)
def test_item_is_open_to_regions_within_its_scope(scope, near, province, abroad):
    assert domain.is_open_to(GUANGAN, GUANGAN, scope)
    for region, is_open in (("511603", near), ("510104", province), ("500103", abroad)):
        assert domain.is_open_to(region, GUANGAN, scope) == is_open


def test_hall_staff_are_notified_only_of_cases_of_their_region():
    notified = {hall.code for hall in DIRECTORY.halls_for(GUANGAN)}
    assert notified == {"civic-centre"}
    assert {hall.code for hall in DIRECTORY.halls_for("")} == DIRECTORY.halls.keys(), (
        "without a region, the whole department is responsible"
    )


def file_at(hall, item, channel="hall"):
    actor = Actor(subject="alice", client="hall", channel=channel, act="carol", acr=3, hall=hall)
    form = CATALOGUE.get(item).description["example"]
    return application_checks.prepare_filing(CATALOGUE, actor, Application(item, form), places=DIRECTORY)


AT = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)


def closed_case(papers):
    return Case(
        number="202603020000000018",
        item="birth-registration",
        item_version=1,
        department="civil-affairs",
        region=GUANGAN,
        kind="confirmation",
        applicant="alice",
        channel="hall",
        submitted_at=AT,
        updated_at=AT,
        status="closed",
        decision="approved",
        step="decide",
        filed_hall="chengdu-centre",
        papers=papers,
    )


def test_filing_at_a_hall_of_the_items_region_is_not_cross_region():
    assert file_at("civic-centre", "birth-registration").filed_hall is None


def test_filing_elsewhere_in_the_province_goes_to_the_deciding_region():
    filing = file_at("chengdu-centre", "birth-registration")
    assert (filing.filed_hall, filing.item.region) == ("chengdu-centre", GUANGAN)


def test_filing_outside_the_scope_is_rejected_with_the_competent_halls():
    with pytest.raises(NotFiledHere) as refusal:
        file_at("chongqing-centre", "birth-registration")
    code, department, region, name, halls = refusal.value.args
    assert (code, department, region) == ("birth-registration", "civil-affairs", GUANGAN)
    assert name["zh-Hans"] == "四川省广安市广安区"
    assert [hall["en"] for hall in halls] == ["Civic Centre hall"]


@pytest.mark.parametrize("hall", [None, "a-hall-that-nobody-entered"])
def test_filing_at_an_unknown_hall_is_not_cross_region(hall):
    assert file_at(hall, "birth-registration").filed_hall is None


def test_web_filing_has_no_filing_hall():
    assert file_at("chongqing-centre", "birth-registration", channel="web").filed_hall is None


def test_region_name_falls_back_to_the_national_list():
    assert DIRECTORY.name_of("510105")["zh-Hans"] == "四川省青羊区"
    assert DIRECTORY.name_of("510105")["zh-Hant"] == "四川省青羊區"


@pytest.mark.parametrize("before", ["result-under-way", "result-at-hall"])
def test_after_a_review_there_is_a_new_result_to_pass_on(before):
    officer = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
    case = closed_case(papers=before)
    again = act(case, officer, "reopen", at=AT, note="a review", versions="*").case
    assert again.papers == "received"
    decided = act(again, officer, "approve", at=AT, note=None, versions="*").case
    assert "pass_on" in allowed_actions(officer, decided)
    assert act(decided, officer, "pass_on", at=AT, note=None, versions="*").case.papers == "result-under-way"


@pytest.mark.parametrize(
    "text",
    [
        "halls: {}",
        "halls: {a: {region: 511602, name: {zh-Hans: 甲, zh-Hant: 甲, en: A}}}\noffices: []",
        "halls: {a: {region: '5116', name: {zh-Hans: 甲, zh-Hant: 甲, en: A}}}\noffices: []",
        "halls: {a: {region: '511602', name: {en: A}}}\noffices: []",
        "- nothing",
        "[",
    ],
)
def test_invalid_directory_file_is_rejected(tmp_path, text):
    file = tmp_path / "places.yaml"
    file.write_text(text)
    with pytest.raises(InvalidPlacesFile):
        read_places(file)


@pytest.mark.parametrize(
    ("region", "name"),
    [
        ("150105", "内蒙古自治区赛罕区"),  # its code once meant a suburb
        ("210311", "辽宁省千山区"),
        ("511602", "四川省广安区"),
        ("110103", "北京市崇文区"),  # it was dissolved in 2010
    ],
)
def test_region_has_its_current_name(region, name):
    assert city_directory.Places().name_of(region)["zh-Hans"] == name


def test_a_department_is_reached_by_its_own_number_or_by_that_of_the_nearest_hall():
    own = contacts.contacts_of(DIRECTORY, "market-regulation", GUANGAN)["office"]
    other = contacts.contacts_of(DIRECTORY, "human-resources", GUANGAN)
    hall = DIRECTORY.halls["civic-centre"].contact
    assert own["phone"] not in (None, hall.phone)
    assert other["office"] == {"address": hall.address, "phone": hall.phone, "hours": hall.hours}
    assert [each["code"] for each in other["halls"]] == ["civic-centre"]


def test_a_result_is_fetched_at_the_hall_where_the_case_was_filed():
    at = contacts.contacts_of_case(DIRECTORY, closed_case("result-at-hall"))["halls"]
    assert [each["code"] for each in at] == ["chengdu-centre"]
    assert at[0]["hours"]["en"]


@pytest.mark.parametrize("wrong", ["phone: 5550100", 'phone: "call us"', "hours: 9-17", "address: {en: Here}"])
def test_a_contact_that_cannot_be_shown_in_every_language_is_refused(wrong, tmp_path):
    file = tmp_path / "places.yaml"
    file.write_text(f'halls: {{}}\noffices:\n  - {{department: a, region: "511602", {wrong}}}\n', encoding="utf-8")
    with pytest.raises(InvalidPlacesFile):
        read_places(file)


def test_a_department_chooses_from_its_own_regions_and_their_halls():
    found = code_labels.list_places(DIRECTORY, "market-regulation")
    assert (set(found["regions"]), set(found["halls"])) == ({"511602", "511603"}, {"civic-centre"})
    assert found["halls"]["civic-centre"]["en"] == "Civic Centre hall"
    # staff at a hall can choose from the places in its region
    assert code_labels.list_places(DIRECTORY, "civil-affairs", "510104")["halls"].keys() == {"chengdu-centre"}
    assert code_labels.list_places(DIRECTORY, "civil-affairs", "500103")["regions"].keys() == {"500103"}
    # staff of a department without an office in the list may work everywhere
    assert set(code_labels.list_places(DIRECTORY, "another")["halls"]) == set(DIRECTORY.halls)
    assert code_labels.list_places(city_directory.Places(), "another") == {"regions": {}, "halls": {}}
