"""Search, home page and memory of a catalogue with imported guides. A language model wrote and labelled the queries."""

import json

import yaml

from chassis.domain import service_referrals
from services.cases.catalogue import cooperative_yield, home_page, yaml_loader
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.interning import InternPool
from services.cases.catalogue.source.compiler import compile_source
from tests.support.repository import ROOT

NAMES = (
    "重大危险源备案 燃气经营许可证注销 公司备案 分公司设立登记 公司设立登记 公司注销登记 公司变更登记 "
    "个体工商户注销登记 个体工商户设立登记 残疾人证注销 残疾人证挂失补办 残疾人证新办 最低生活保障 "
    "补发外国人永久居留身份证 拖拉机驾驶证补换证 幼儿园设立审批 投诉维权 门诊费用报销 医院评审 "
    "异地转诊人员备案 户口迁移审批 换发普通护照进度查询 放射工作人员证办理 兼职律师执业许可"
)


def guide(code, name, region="511602", *, online=True):
    source = {"code": code, "generated": True, "name": name, "department": "housing", "region": region}
    [description] = compile_source(source | {"promised_days": 3, "statutory_days": 9}, online=online)
    return ServiceItem(description | {"version": 1})


GUIDES = [guide(f"g-{number:02}", name) for number, name in enumerate(NAMES.split())]
CITY = Catalogue(GUIDES, referrals=service_referrals.of())
DEMO = Catalogue(yaml_loader.shipped().all(), referrals=CITY.referrals)
BOTH = Catalogue([*DEMO.all(), *GUIDES], referrals=CITY.referrals)


def first(catalogue, q):
    found = catalogue.search(q)
    return next(iter([*(each.code for each in found.referrals), *(each.name["zh-Hans"] for each in found.items)]), None)


def suggested(response):
    return [each["name"]["zh-Hans"] for each in response["popular"]]


def test_guides_change_an_everyday_search_only_to_the_citys_own_service():
    groups = yaml.safe_load((ROOT / "tests/unit/cases/catalogue/everyday_queries.yaml").read_text(encoding="utf-8"))
    typed = {each["typed"] for group in ("issue", "before", "after", "last") for each in groups[group]}
    changed = {q: first(BOTH, q) for q in typed - {*groups["not_found"]} if first(BOTH, q) != first(DEMO, q)}
    assert changed == {"残疾证怎么办理": "残疾人证新办", "医药费抱销": "门诊费用报销"}


def test_a_named_service_comes_before_the_referral_in_the_variant_that_was_asked_for():
    expected = {
        "开公司": "公司设立登记",
        "我想注册一家公司": "公司设立登记",
        "公司不开了": "公司注销登记",
        "公司改名": "公司变更登记",
        "个体户注销": "个体工商户注销登记",
        "开个小店": "个体工商户设立登记",
        "殘疾證": "残疾人证新办",
        "残疾证丢了": "残疾人证挂失补办",
        "申请低保": "最低生活保障",
        "迁户口": "户口迁移审批",
        "门诊费用报销": "门诊费用报销",
    }
    for catalogue in (CITY, BOTH):
        assert {q: first(catalogue, q) for q in expected} == expected


def test_a_service_that_only_contains_the_query_stays_behind_the_referral():
    expected = {"身份证丢了": "identity-card", "换驾照": "driving-licence", "幼儿园": "school", "换护照": "passport"}
    assert {q: first(CITY, q) for q in expected} == expected


def test_a_missing_service_is_not_mistaken_for_another():
    assert first(DEMO, "开公司") == "business"
    gas = Catalogue([guide("gas", "燃气经营许可证注销")])
    assert not gas.search("个体户注销").answering


def test_guides_are_found_by_pinyin_and_despite_a_typo():
    assert {first(BOTH, q) for q in ("weixianyuan", "zdwxy", "重大危险原")} == {"重大危险源备案"}


def test_everyday_services_are_suggested_until_others_are_filed_often():
    for response in (home_page.guide(CITY, {"g-00": 1}), home_page.offered_at(CITY, {}, "kiosk")):
        assert suggested(response)[:3] == ["残疾人证新办", "最低生活保障", "门诊费用报销"]
        assert "重大危险源备案" not in suggested(response)
    assert suggested(home_page.guide(CITY, {"g-00": 50}))[0] == "重大危险源备案"
    assert suggested(home_page.guide(BOTH, {})) == suggested(home_page.guide(DEMO, {}))


def test_siblings_count_as_one_service_and_are_all_found():
    aid = [guide(f"aid-{at}", "临时救助", f"51160{at}", online=at > 2) for at in (2, 3, 4)]
    catalogue = Catalogue([*aid, guide("job", "就业登记")])
    shown = home_page.guide(catalogue, {"job": 5, "aid-3": 3, "aid-4": 3})
    assert ([each["code"] for each in shown["popular"]], shown["total"]) == (["aid-3", "job"], 2)
    assert [item.code for item in catalogue.search("救助").items] == ["aid-3", "aid-4", "aid-2"]
    assert catalogue.search("aid-4").items == [aid[2]]


def test_equal_names_in_one_region_are_different_services():
    assert len(Catalogue([guide("one", "年度报告"), guide("other", "年度报告")]).services) == 2


def test_interning_shares_equal_parts_and_changes_nothing():
    pool = InternPool()
    one, other = (pool.intern(json.loads(json.dumps(item.description))) for item in GUIDES[:2])
    assert one["form"] is other["form"]
    alike = {"values": [[1], [True], [1.0], {"a": 1, "b": 2}, {"b": 2, "a": 1}]}
    assert json.dumps(pool.intern(alike)) == json.dumps(alike)


def test_building_the_index_lets_other_calls_run(monkeypatch):
    catalogue, pauses = Catalogue(GUIDES), []
    assert catalogue.services
    monkeypatch.setattr(cooperative_yield, "_SLICE_SECONDS", -1)
    monkeypatch.setattr(cooperative_yield.time, "sleep", pauses.append)
    assert catalogue.index
    # once each for the entry, its words and its names
    assert len(pauses) == 3 * len(GUIDES)


def test_a_guide_of_an_unknown_department_gets_themes_by_its_name():
    expected = {"失业保险金申领": ("benefits", "work"), "丧葬费申领": ("death",), "养犬登记": ("others",)}
    items = {name: ServiceItem(guide("any", name).description | {"department": "bureau"}) for name in expected}
    assert {name: item.themes for name, item in items.items()} == expected


def test_a_variant_that_names_only_a_situation_is_named_by_its_main_item():
    main = guide("main", "居民养老保险注销登记").name
    variant = ServiceItem(guide("death", "参保人员死亡情形").description | {"main_item": main})
    city = Catalogue([variant], referrals=CITY.referrals)
    assert {first(city, q) for q in ("养老保险注销", "居民养老保险注销登记")} == {"参保人员死亡情形"}
