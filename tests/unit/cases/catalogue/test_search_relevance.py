"""When people type something, the first result is the right service. If no service fits, it is who does it instead
(`everyday_queries.yaml`). If the search is not sure, it says so."""

from pathlib import Path

import pytest
import yaml

from chassis.domain.places_file import InvalidPlacesFile
from services.cases.catalogue import listing, yaml_loader
from services.cases.catalogue.model import Catalogue, Filter
from services.cases.catalogue.search import query_synonyms
from tests.support.cases.places import read_referrals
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
