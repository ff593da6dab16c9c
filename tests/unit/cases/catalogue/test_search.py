"""People find a service item in both scripts, in pinyin, in their own words, and with typing mistakes."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from chassis.util import search_tokenizer
from chassis.util.pagination import MAX_LIMIT
from onehall.contracts.errors import InvalidInput
from onehall.contracts.records.record_type import shipped_types
from services.cases.catalogue import listing, yaml_loader
from services.cases.catalogue.in_memory import Catalogue, Filter, ServiceItem
from services.cases.catalogue.search.record_queries import find_record_types
from tests.support.cases.places import read_referrals
from tests.support.factories.official_lists import as_csv, imported, rows

NAMES = (
    "失业保险金申领",
    "企业职工基本养老保险正常退休申请",
    "残疾人证新办",
    "残疾人证换领",
    "普通护照签发",
    "居民身份证省内异地办理",
    "临时身份证明",
    "道路货物运输经营许可",
    "户口登记",
    "开店营业执照遗失公告",
    "最低生活保障",
)


def row_of(name, number):
    return rows(1)[0] | {"item_code": f"511A{number:06d}-511602000000-000-1", "name": name, "main_item": ""}


def signposts(*names):
    read = imported(as_csv([row_of(name, number) for number, name in enumerate(names)]))
    return [ServiceItem(item | {"version": 1}) for item in read]


HERE = len(yaml_loader.shipped().all())
CATALOGUE = Catalogue([*yaml_loader.shipped().all(), *signposts(*NAMES)])
ALL = Filter()


def search(q, item_filter=ALL, **page):
    return listing.list_items(CATALOGUE, q, item_filter, page.get("cursor"), page.get("limit"))


def found(q):
    return [item["name"]["zh-Hans"] if not item["online"] else item["code"] for item in search(q)["items"]]


@pytest.mark.parametrize(
    ("q", "first"),
    [
        ("居住证", "residence-permit"),
        ("居住證申領", "residence-permit"),
        ("  Residence   PERMIT ", "residence-permit"),
        ("permit", "residence-permit"),
        ("暂住证", "residence-permit"),
        ("外地人口", "residence-permit"),
        ("暫住證", "residence-permit"),
        ("怎么办理居住证？", "residence-permit"),
        ("我想开饭馆", "sole-trader"),
        ("给孩子上户口", "birth-registration"),
        ("報銷醫藥費", "medical-reimbursement"),
        ("how do I get a senior card", "elderly-card"),
        ("juzhuzheng", "residence-permit"),
        ("ju zhu zheng", "residence-permit"),
        ("jūzhùzhèng", "residence-permit"),
        ("juzhuzh", "residence-permit"),
        ("zhuzheng", "residence-permit"),
        ("jzzsl", "residence-permit"),
        ("jzz", "residence-permit"),
        ("yingyezhizhao", "sole-trader"),
        ("cjrz", "残疾人证新办"),
        ("失业金", "失业保险金申领"),
        ("身份证", "居民身份证省内异地办理"),
        ("办身份证", "居民身份证省内异地办理"),
        ("换護照", "普通护照签发"),
        ("身份证丢了怎么办", "居民身份证省内异地办理"),
        ("512B0011200070-511602000000-000-11511300008778693M-1-00", "residence-permit"),
        ("511A000004", "普通护照签发"),
        ("elderly-card", "elderly-card"),
        ("居住證申领", "residence-permit"),
        ("请问护照怎么办", "普通护照签发"),
        ("营业执照怎么办理需要什么材料", "sole-trader"),
        ("孩子生了怎么给他办户口", "birth-registration"),
        ("我妈妈七十岁了可以坐公交车免费吗", "elderly-card"),
        ("失业了怎么领钱", "失业保险金申领"),
        ("低保", "最低生活保障"),
        ("开小吃店", "sole-trader"),
        ("我想开个小店", "sole-trader"),
        ("刚搬来", "residence-permit"),
        ("生娃", "birth-registration"),
        ("怎么申请低保", "最低生活保障"),
        ("how can I get my money back from the hospital", "medical-reimbursement"),
    ],
)
def test_everyday_words_find_the_item(q, first):
    assert found(q)[0] == first


@pytest.mark.parametrize(
    ("q", "first", "meant"),
    [
        ("居住正", "residence-permit", "居住证"),
        ("居注证", "residence-permit", "居住证"),
        ("居证住", "residence-permit", "居住证申领"),
        ("营业职照", "sole-trader", "营业执照"),
        ("老年优待证申请书", "elderly-card", "老年人优待证申领"),
        ("普通沪照", "普通护照签发", "普通护照"),
        ("residense permit", "residence-permit", "residence permit"),
        ("eldery card", "elderly-card", "elderly card"),
        ("jvzhuzheng", "residence-permit", "居住证申领"),
        ("regstraton of a birth", "birth-registration", "registration birth"),
        ("reimbrsment", "medical-reimbursement", "reimbursement"),
    ],
)
def test_typos_are_tolerated(q, first, meant):
    result = search(q)
    assert found(q)[0] == first
    assert (result["did_you_mean"] or {}).get("zh-Hans") == meant


def test_did_you_mean_is_in_the_readers_script():
    assert search("居住政")["did_you_mean"] == {"zh-Hans": "居住证", "zh-Hant": "居住證", "en": "居住证"}
    assert search("營業職照")["did_you_mean"]["en"] == "營業執照"


def test_exact_match_has_no_did_you_mean():
    assert search("居住证")["did_you_mean"] is None


def test_a_name_comes_before_a_keyword_before_a_summary():
    """`营业执照` is a keyword of one item, is inside another item's name, and is in the summary of a third."""
    assert found("营业执照")[:2] == ["sole-trader", "开店营业执照遗失公告"]
    assert found("护照") == ["普通护照签发"]
    assert found("登记")[:3] == ["birth-registration", "sole-trader", "户口登记"]


def test_online_item_ranks_first_among_equals():
    twins = Catalogue([*yaml_loader.shipped().all(), *signposts("居住证申领")])
    codes = [item["code"] for item in listing.list_items(twins, "居住证申领", ALL, None, None)["items"]]
    assert codes[0] == "residence-permit"
    assert len(codes) == 2


def test_of_equals_the_nearer_office_comes_first_then_the_shorter_name():
    regions = ("510000000000", "511602000000", "511602101000", "511602101000")
    names = ("道路客运", "道路货运", "道路运输许可", "道路运输")
    listed = [
        row_of(name, number) | {"region": at} for number, (name, at) in enumerate(zip(names, regions, strict=True))
    ]
    read = imported(as_csv(listed))
    catalogue = Catalogue(ServiceItem(item | {"version": 1}) for item in read)
    codes = [item["code"][:10] for item in listing.list_items(catalogue, "道路", ALL, None, None)["items"]]
    assert codes == ["511A000003", "511A000002", "511A000001", "511A000000"]


def test_both_scripts_fold_to_the_same_text():
    assert search_tokenizer.fold("居住證 Permit") == search_tokenizer.fold("居住证　ＰＥＲＭＩＴ") == "居住证 permit"


def test_what_shares_no_word_finds_nothing():
    assert found("今天天气怎么样") == found("zzzzz qqqqq") == found("什么") == []


def test_empty_query_lists_online_items_first():
    listed = search(None)
    assert [item["online"] for item in listed["items"]] == [True] * HERE + [False] * len(NAMES)
    assert listed["total"] == HERE + len(NAMES)
    assert search("   ") == listed


ODD = ("😀", "%", "\\", "'; DROP TABLE items;--", "(", "[", "*", "\u0301", "1", "the", "ß", "ﬃ", "zzzzz")


@pytest.mark.parametrize("q", [*ODD, "证" * 200, "a" * 200, "ab " * 66])
def test_odd_queries_do_not_fail(q):
    assert search(q)["next"] is None


def test_an_emoji_beside_words_does_no_harm():
    assert found("😀居住证！")[0] == "residence-permit"


def test_too_long_query_is_rejected():
    with pytest.raises(InvalidInput):
        search("证" * 201)


@given(st.text(max_size=200))
@settings(max_examples=150, deadline=None)
def test_any_text_is_a_valid_query(q):
    result = search(q, limit=MAX_LIMIT)
    assert len(result["items"]) == result["total"] <= HERE + len(NAMES)


def test_pagination_preserves_the_ranking():
    whole = [item["code"] for item in search("申领", limit=MAX_LIMIT)["items"]]
    assert len(whole) > 2
    paged, cursor = [], None
    while True:
        result = search("申领", limit=1, cursor=cursor)
        paged += [item["code"] for item in result["items"]]
        cursor = result["next"]
        if cursor is None:
            break
    assert paged == whole


def test_cursor_of_another_search_is_rejected():
    cursor = search("申领", limit=1)["next"]
    with pytest.raises(InvalidInput):
        search("护照", cursor=cursor)


def test_filters_narrow_the_results_and_facets_count_each_choice():
    result = listing.list_items(CATALOGUE, None, Filter(online=True, department="civil-affairs"), None, None, True)
    assert {item["department"] for item in result["items"]} == {"civil-affairs"}
    assert result["total"] == 4
    facets = result["facets"]
    assert {each["code"]: each["count"] for each in facets["department"]} == {
        "civil-affairs": 4,
        "market-regulation": 2,
        "medical-insurance": 1,
        "human-resources": 1,
    }
    assert facets["department"][0]["name"]["zh-Hans"] == "民政局"
    assert facets["online"] == 4
    assert {each["code"]: each["count"] for each in facets["audience"]} == {"individual": 4, "organisation": 0}
    assert search(None, Filter(audience="organisation"))["total"] == len(NAMES)
    assert search(None, Filter(online=False))["total"] == len(NAMES)


DAILY_NEEDS = {
    "冬季取暖补贴": ("暖气费", "暖氣費", "供暖补贴", "采暖费怎么领"),
    "社区助餐服务申请": ("老人吃饭", "老年食堂", "给奶奶送饭"),
    "居家适老化改造": ("老人装扶手",),
    "长期护理保险待遇申请": ("照顾老人",),
    "残疾人辅助器具适配": ("轮椅", "申请助听器"),
    "住房保障家庭租赁补贴发放": ("房租补贴",),
    "供水报装": ("自来水",),
}


def test_a_daily_need_finds_the_service_that_has_only_its_official_name():
    catalogue = Catalogue([*CATALOGUE.all(), *signposts(*NAMES, *DAILY_NEEDS)[len(NAMES) :]])
    for name, queries in DAILY_NEEDS.items():
        for query in queries:
            result = listing.list_items(catalogue, query, ALL, None, 1)
            assert [item["name"]["zh-Hans"] for item in result["items"]] == [name], query
            assert not result["uncertain"], query


@pytest.mark.parametrize("query", ["老人吃饭", "老人吃饭补贴", "独居老人吃饭问题", "老人午饭", "老人订餐"])
def test_meals_for_older_people_come_before_their_allowances_and_other_meals(query):
    names = ("社区助餐服务申请", "高龄津贴", "老年人取暖补贴", "住院伙食补助费申领", "养老机构食堂经营许可")
    catalogue = Catalogue([*yaml_loader.shipped().all(), *signposts(*names)], referrals=read_referrals())
    result = listing.list_items(catalogue, query, ALL, None, 1)
    assert [item["name"]["zh-Hans"] for item in result["items"]] == ["社区助餐服务申请"]
    assert not result["uncertain"]
    assert not result["elsewhere"]


def test_help_for_older_people_is_listed_under_old_age():
    items = signposts("社区助餐服务申请", "居家适老化改造", "长期护理保险待遇申请", "养老机构设立备案")
    assert ["old-age" in item.themes for item in items] == [True, True, True, False]


@pytest.mark.parametrize(
    ("codes", "queries"),
    [
        (["provident-fund"], "公积金余额,查公积金,我的公積金還有多少錢,住房公积金缴存证明,provident fund balance"),
        (["medical-insurance"], "医保余额,医保个人账户,怎么查医保参保状态,medical insurance balance"),
        (["medical-insurance"], "医保卡余额,社保卡余额查询,医保卡里还有多少钱"),
        ([], "社保卡里的钱怎么取,医保卡丢了,社保卡多少钱"),
        (["social-insurance"], "社保缴费记录,社保证明,打印社保流水,养老保险交了多少年,社保个人权益记录单"),
        ([], "公积金提取,公积金贷款,社保卡,医保报销,社保转移,余额,证明,无犯罪记录证明,正常,fund a shop"),
    ],
)
def test_a_search_is_about_a_record_only_if_it_asks_for_nothing_else(codes, queries):
    found = {q: find_record_types(q, shipped_types().values()) for q in queries.split(",")}
    assert found == dict.fromkeys(found, codes)


def test_a_record_replaces_the_other_office_unless_the_search_may_mean_a_service():
    catalogue = Catalogue([], referrals=read_referrals())
    tile = {"type": "provident-fund", "title": {"zh-Hans": "住房公积金缴存记录"}}

    def refer(q):
        result = listing.list_items(catalogue, q, ALL, None, None, records=[tile])
        return [each.get("records") for each in result["elsewhere"]]

    assert refer("公积金余额") == [[tile]]
    assert refer("公积金") == [[tile], None]


def test_a_service_is_found_by_what_only_its_situations_name():
    names = ("驾驶证有效期满", "驾驶证损毁", "达到规定年龄")
    situations = [{"code": f"s-{at}", "name": {"zh-Hans": name}} for at, name in enumerate(names)]
    (renewal,) = signposts("期满换证")
    renewal = ServiceItem(renewal.description | {"situations": situations})
    catalogue = Catalogue([renewal, *yaml_loader.shipped().all()], referrals=read_referrals())
    for q in ("驾驶证换证", "换驾照", "规定年龄"):
        result = listing.list_items(catalogue, q, ALL, None, None)
        assert result["items"][0]["code"] == renewal.code
        assert result["elsewhere"] == []
