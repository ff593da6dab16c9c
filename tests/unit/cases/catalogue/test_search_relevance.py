"""When people type something, the first result is the right service. If no service fits, it is who does it instead
(`everyday_queries.yaml`). If the search is not sure, it says so."""

from pathlib import Path

import pytest
import yaml

from chassis.domain import service_referrals
from chassis.domain.places import BrokenPlaces
from services.cases.catalogue import listing, yaml_loader
from services.cases.catalogue.model import Catalogue, Filter
from services.cases.catalogue.search import query_synonyms
from tests.support.repository import ROOT

TYPED = yaml.safe_load((ROOT / "tests/unit/cases/catalogue/everyday_queries.yaml").read_text(encoding="utf-8"))
NOT_FOUND = set(TYPED.pop("not_found"))
HONEST = TYPED.pop("honest")
FOUND = [each for group in TYPED.values() for each in group if each["typed"] not in NOT_FOUND]
CATALOGUE = Catalogue(yaml_loader.shipped().all(), elsewhere=service_referrals.read())


def search(q, catalogue=CATALOGUE, cursor=None, limit=None):
    return listing.list_items(catalogue, q, Filter(), cursor, limit)


def first(q):
    answer = search(q)
    by_others = [f"elsewhere/{each['code']}" for each in answer["elsewhere"]]
    return next(iter([*by_others, *(each["code"] for each in answer["items"])]), None)


@pytest.mark.parametrize("each", FOUND, ids=lambda each: each["typed"])
def test_the_right_one_comes_first(each):
    assert first(each["typed"]) == each["right"]


@pytest.mark.parametrize("each", HONEST, ids=lambda each: each["typed"])
def test_a_guess_never_looks_like_a_find(each):
    found = first(each["typed"])
    assert found in (None, each["right"]) or search(each["typed"])["uncertain"]


@pytest.mark.parametrize("q", ["会计证", "烟草证", "开诊所", "今天天气"])
def test_another_word_is_no_typing_mistake(q):
    """It has a character in common with something that is here, and nothing else."""
    assert first(q) is None


def test_most_of_what_is_right_is_not_doubted():
    doubted = [each["typed"] for each in FOUND if search(each["typed"])["uncertain"]]
    assert len(doubted) < len(FOUND) / 8, doubted


@pytest.mark.parametrize("q", ["个体户注销", "营业执照丢了", "孩子户口迁出", "close my shop"])
def test_who_wants_to_end_or_replace_something_is_not_led_to_getting_it(q):
    """The items here issue things. They neither replace lost ones nor close a business."""
    only_here = Catalogue(yaml_loader.shipped().all())
    answer = search(q, only_here)
    assert answer["items"]
    assert answer["uncertain"]


def test_what_is_shown_first_decides_whether_the_search_is_sure():
    """A filter leaves out the best result, and the next one only shares a word with the search."""
    typed = "孙子满月了还没上户口"
    assert search(typed)["uncertain"] is False
    answer = listing.list_items(CATALOGUE, typed, Filter(department="human-resources"), None, None)
    assert [each["code"] for each in answer["items"]] == ["newborn-social-card"]
    assert answer["uncertain"]


def test_a_list_without_a_search_is_sure():
    assert search(None)["uncertain"] is search("  ")["uncertain"] is search("lottery")["uncertain"] is False


def test_where_no_service_fits_it_says_who_does_it_and_how_to_reach_them():
    (card, *_) = search("社保卡丢了")["elsewhere"]
    assert card["office"]["en"] == "Social insurance office, or the bank that issued the card"
    assert (card["phone"], card["hours"]["en"][:6], card["site"]) == ("12333", "Monday", "https://si.12333.gov.cn")
    assert search("我要投诉")["elsewhere"][0]["page"] == "message"


def test_where_a_service_fits_nobody_is_sent_elsewhere():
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


def test_a_city_changes_adds_and_leaves_out(tmp_path):
    name = "{zh-Hans: 游泳池, zh-Hant: 游泳池, en: Swimming pool}"
    own = a_file(tmp_path, f'  school: {{phone: "0826-1"}}\n  legal-aid: null\n  pool: {{name: {name}, words: [游泳]}}')
    own.write_text(own.read_text(encoding="utf-8").replace("0826-1", "0826-5550199"), encoding="utf-8")
    known = {matter.code: matter for matter in service_referrals.read(own)}
    assert (known["school"].contact.phone, known["school"].name["en"][:6]) == ("0826-5550199", "School")
    assert "legal-aid" not in known
    assert search("哪里可以游泳", Catalogue((), elsewhere=tuple(known.values())))["elsewhere"][0]["code"] == "pool"


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("  pool: {words: [游泳]}", "name"),
        ("  school: {words: []}", "must be a list of words"),
        ("  school: {phones: 12}", "phones"),
        ("  school: {site: 'http://example.org'}", "https"),
        ("  school: {page: home}", "message, progress"),
        ("  - school", "elsewhere"),
    ],
)
def test_what_is_wrong_is_named_at_the_start(tmp_path, text, said):
    with pytest.raises(BrokenPlaces, match=said):
        service_referrals.read(a_file(tmp_path, text))
