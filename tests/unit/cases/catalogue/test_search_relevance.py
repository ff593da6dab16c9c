"""When people type something, the first result is the right service. If no service fits, it is who does it instead
(`everyday_queries.yaml`). If the search is not sure, it says so."""

from pathlib import Path

import pytest
import yaml

from chassis.domain.places_file import InvalidPlacesFile
from services.cases.catalogue import listing, yaml_loader
from services.cases.catalogue.in_memory import Catalogue, Filter
from services.cases.catalogue.search import query_synonyms
from tests.support.cases.places import read_referrals
from tests.support.gateway.city import make_city, named
from tests.support.repository import ROOT

TYPED = yaml.safe_load((ROOT / "tests/unit/cases/catalogue/everyday_queries.yaml").read_text(encoding="utf-8"))
NOT_FOUND = set(TYPED.pop("not_found"))
HONEST = TYPED.pop("honest")
FOUND = [each for group in TYPED.values() for each in group if each["typed"] not in NOT_FOUND]
CATALOGUE = Catalogue(yaml_loader.shipped().all(), referrals=read_referrals())


def search(q, catalogue=CATALOGUE, cursor=None, limit=None):
    return listing.list_items(catalogue, q, Filter(), cursor, limit)


def first(q):
    result = search(q)
    by_others = [f"elsewhere/{each['code']}" for each in result["elsewhere"]]
    return next(iter([*by_others, *(each["code"] for each in result["items"])]), None)


@pytest.mark.parametrize("each", FOUND, ids=lambda each: each["typed"])
def test_the_right_one_comes_first(each):
    assert first(each["typed"]) == each["right"]


@pytest.mark.parametrize("each", HONEST, ids=lambda each: each["typed"])
def test_wrong_first_result_is_marked_uncertain(each):
    found = first(each["typed"])
    assert found in (None, each["right"]) or search(each["typed"])["uncertain"]


@pytest.mark.parametrize("q", ["会计证", "烟草证", "开诊所", "今天天气"])
def test_another_word_is_no_typing_mistake(q):
    """It has a character in common with something that is here, and nothing else."""
    assert first(q) is None


def test_few_correct_results_are_marked_uncertain():
    uncertain = [each["typed"] for each in FOUND if search(each["typed"])["uncertain"]]
    assert len(uncertain) < len(FOUND) / 8, uncertain


@pytest.mark.parametrize("q", ["个体户注销", "营业执照丢了", "孩子户口迁出", "close my shop"])
def test_query_to_cancel_or_replace_something_is_marked_uncertain(q):
    """The items here issue things. They neither replace lost ones nor close a business."""
    only_here = Catalogue(yaml_loader.shipped().all())
    result = search(q, only_here)
    assert result["items"]
    assert result["uncertain"]


@pytest.mark.parametrize(
    ("q", "referral"),
    [
        ("丢了社保卡", "social-card"),
        ("孩子社保卡丢了", "social-card"),
        ("I lost my social security card", "social-card"),
        ("改户口", "household-register"),
        ("丢了营业执照", "business"),
    ],
)
def test_who_has_lost_or_changes_something_is_not_shown_how_to_get_a_first_one(q, referral):
    result = search(q)
    assert (result["elsewhere"][0]["code"], result["items"], result["uncertain"]) == (referral, [], False)


@pytest.mark.parametrize("q", ["交医保", "医保", "换社保卡"])
def test_a_service_for_newborns_is_not_first_unless_the_query_names_a_child(q):
    assert first(q).startswith("elsewhere/")
    assert first(f"给宝宝{q}").startswith("newborn-")


def test_first_result_after_filtering_decides_the_uncertainty():
    """A filter leaves out the best result, and the next one only shares a word with the search."""
    typed = "孙子满月了还没上户口"
    assert search(typed)["uncertain"] is False
    result = listing.list_items(CATALOGUE, typed, Filter(department="human-resources"), None, None)
    assert [each["code"] for each in result["items"]] == ["newborn-social-card"]
    assert result["uncertain"]


def test_empty_query_or_empty_result_is_not_uncertain():
    assert search(None)["uncertain"] is search("  ")["uncertain"] is search("lottery")["uncertain"] is False


def test_query_without_a_service_gets_a_referral_with_contact_details():
    (card, *_) = search("社保卡丢了")["elsewhere"]
    assert card["office"]["en"] == "Social insurance office, or the bank that issued the card"
    assert (card["phone"], card["hours"]["en"][:6], card["site"]) == ("12333", "Monday", "https://si.12333.gov.cn")
    assert search("我要投诉")["elsewhere"][0]["page"] == "message"


def test_query_with_a_matching_service_gets_no_referral():
    assert search("居住证")["elsewhere"] == search(None)["elsewhere"] == []


DIRECTORY = make_city(
    halls=[
        {"code": "east", "region": "511602", "name": named("市民中心政务大厅", english="Civic Centre hall")},
        {"code": "west", "region": "511603", "name": named("社保分厅")},
        {"code": "old", "region": "511603", "name": named("前锋老大厅"), "closed": True},
    ]
)["directory"]


def halls_of(q):
    result = listing.list_items(CATALOGUE, q, Filter(), None, None, directory=DIRECTORY)
    halls = next(iter(result["elsewhere"]), {}).get("halls")
    assert halls is None or not result["uncertain"]
    return halls


def test_questions_about_a_hall_find_the_halls_first():
    about_any = (
        "预约|排队取号|網上預約|政务大厅几点开门|地址|周末能办吗|上班时间|你们几点下班？|周六上班吗|中午休息吗|办事大厅在哪里|"
        "政务服务中心电话|今天开门吗|国庆节上班吗|民政局地址|政務大廳幾點開門|週末能辦嗎|opening hours|"
        "Are you open on Saturday?|address|where is the hall|zhengwu dating|政务大厅有停车场吗"
    )
    assert [q for q in about_any.split("|") if halls_of(q) != []] == []
    named_ones = {
        "市民中心政务大厅": "east",
        "civic centre hall address": "east",
        "社保分厅": "west",
        "前锋区政务大厅": "west",
    }
    assert {q: halls_of(q) for q in named_ones} == {q: [code] for q, code in named_ones.items()}


def test_searches_for_services_do_not_find_the_halls():
    others = ["变更经营地址", "社保", "居住证在哪里办", "居住证周末能办吗", "open a shop", "图书馆几点开门"]
    assert [q for q in [*others, *(each["typed"] for each in FOUND)] if halls_of(q) is not None] == []


def test_further_pages_have_services_only():
    begun = search("社保卡", limit=1)
    assert begun["elsewhere"]
    assert search("社保卡", cursor=begun["next"], limit=1)["elsewhere"] == []


def test_an_everyday_word_has_one_meaning():
    read = yaml.safe_load((Path(query_synonyms.__file__).parent / "meanings.yaml").read_text(encoding="utf-8"))
    words = [word for line in read.values() for word in line]
    assert len(words) == len(set(words))


def a_file(folder, text):
    file = folder / "places.yaml"
    file.write_text(f"halls: {{}}\noffices: []\nelsewhere:\n{text}\n", encoding="utf-8")
    return file


def test_city_can_override_add_and_remove_referrals(tmp_path):
    name = "{zh-Hans: 游泳池, zh-Hant: 游泳池, en: Swimming pool}"
    own = a_file(tmp_path, f'  school: {{phone: "0826-1"}}\n  legal-aid: null\n  pool: {{name: {name}, words: [游泳]}}')
    own.write_text(own.read_text(encoding="utf-8").replace("0826-1", "0826-5550199"), encoding="utf-8")
    known = {referral.code: referral for referral in read_referrals(own)}
    assert (known["school"].contact.phone, known["school"].name["en"][:6]) == ("0826-5550199", "School")
    assert "legal-aid" not in known
    assert search("哪里可以游泳", Catalogue((), referrals=tuple(known.values())))["elsewhere"][0]["code"] == "pool"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("  pool: {words: [游泳]}", "name"),
        ("  school: {words: []}", "must be a list of words"),
        ("  school: {phones: 12}", "phones"),
        ("  school: {site: 'http://example.org'}", "https"),
        ("  school: {page: home}", "message, progress"),
        ("  - school", "elsewhere"),
    ],
)
def test_invalid_referral_is_rejected_with_the_reason(tmp_path, text, message):
    with pytest.raises(InvalidPlacesFile, match=message):
        read_referrals(a_file(tmp_path, text))
