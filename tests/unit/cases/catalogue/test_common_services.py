"""Everyday words find imported services, which have no keywords, before the advice to go elsewhere."""

import pytest

from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from tests.support.cases.places import read_referrals
from tests.support.factories.official_lists import as_csv, imported, rows

WANTED = {
    "改名字": "姓名变更、更正",
    "生孩子报销": "生育医疗费支付",
    "产假工资": "生育津贴支付",
    "外地看病": "异地就医备案",
    "上班受伤": "工伤认定申请",
    "我爸在工地上摔了怎么办": "工伤认定申请",
    "驾照到期": "机动车驾驶证期满换证",
    "駕照丟了": "机动车驾驶证遗失补证",
    "开通天然气": "供气报装",
    "孩子转学": "学生学籍异动办理",
    "辞职了公积金怎么取": "解除劳动关系提取住房公积金",
}
SIMILAR = ["拖拉机驾驶证换证", "机动车驾驶证初次申领", "结婚登记", "工伤认定进度查询", "住房公积金汇缴"]


def catalogue_of(names):
    records = [row | {"name": name, "main_item": name} for row, name in zip(rows(len(names)), names, strict=True)]
    return Catalogue(map(ServiceItem, imported(as_csv(records))), referrals=read_referrals())


@pytest.fixture(scope="module")
def catalogue():
    return catalogue_of(dict.fromkeys([*SIMILAR, *WANTED.values()]))


@pytest.mark.parametrize("query", WANTED)
def test_the_citys_own_service_comes_first(catalogue, query):
    found = catalogue.search(query)
    assert not found.referrals
    assert found.items[0].name["zh-Hans"] == WANTED[query]


@pytest.mark.parametrize("query", ["公司改名字", "结婚证丢了", "注销驾照"])
def test_a_similar_service_is_no_answer(catalogue, query):
    assert not catalogue.search(query).answering


def test_a_list_may_have_only_a_broad_name_or_another_one():
    wanted = {"改名字": "户口变更", "给宝宝上户口": "户口登记", "健康证": "从业人员预防性体检合格证办理"}
    catalogue = catalogue_of(["注册建造师个人姓名变更", *wanted.values()])
    assert {query: catalogue.search(query).items[0].name["zh-Hans"] for query in wanted} == wanted


@pytest.mark.parametrize(
    ("query", "wanted"),
    [
        ("来本地居住", "户口迁入"),
        ("刚搬来", "户口迁入"),
        ("户口迁过来", "户口迁入"),
        ("搬到外地居住", "户口迁出"),
        ("户口迁走", "户口迁出"),
    ],
)
def test_moving_here_is_not_moving_away(query, wanted):
    found = catalogue_of(["户口迁出", "户口迁入", "结婚登记"]).search(query)
    assert found.items[0].name["zh-Hans"] == wanted


def test_the_life_event_of_moving_here_has_no_service_for_leaving():
    described = [item.description | {"themes": ["moving"]} for item in catalogue_of(["户口迁出", "户口迁入"]).all()]
    listed = Catalogue(map(ServiceItem, described))
    assert [item.name["zh-Hans"] for item in listed.of_theme("moving")] == ["户口迁入"]
    assert len(catalogue_of(["户口迁出", "户口迁入"]).of_theme("moving")) == 1
