"""What is proposed for a material's name, and what a confirmed link makes of it."""

import pytest

from onehall.contracts.questions import Document
from onehall.contracts.questions.form import BUSINESS_LICENCE, ID_CARD
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.links.model import Link, Links, Target
from services.cases.catalogue.links.proposals import Proposal, Proposer
from services.cases.catalogue.source.compiler import compile_item
from services.cases.documents.attachments.reusable_files import is_same_document
from services.cases.documents.evidence.domain import Content
from services.cases.documents.evidence.invalidation_on_form_change import fits
from services.cases.documents.evidence.source_lookup import list_linked_sources
from services.cases.documents.requirements.checklist import build
from services.cases.documents.requirements.ways import Facts
from services.cases.item_editing.linking.materials import list_materials
from services.cases.item_editing.linking.rows import list_rows

BOOK = "household-register"
propose = Proposer(shipped_types().values()).propose


def compile_document(written, confirmed=None, /, **source):
    """Compile one material. Without `confirmed` links, its proposal is the city's link."""
    source = {
        "code": "aa",
        "name": "摊位登记",
        "department": "commerce",
        "region": "511602",
        "audience": "any",
    } | source
    links = Links({Target(written): propose(written).link} if confirmed is None else confirmed)
    item = compile_item(source | {"documents": {"one": written}}, "aa", online=False, links=links)
    return Document.of(item["documents"][0])


@pytest.mark.parametrize(
    ("name", "types", "holder"),
    [
        ("申請人有效身份證原件及複印件（一份）", [ID_CARD], "applicant"),
        ("《四川省居民户口簿》", [BOOK], "applicant"),
        ("企业法人营业执照正、副本（加盖公章）", [BUSINESS_LICENCE], "applicant"),
        ("没有身份证的，需提供户口本", [BOOK], "applicant"),
        ("配偶的身份证或户口簿", [ID_CARD, BOOK], "spouse"),
        ("委托代理人身份证", [ID_CARD], "agent"),
        ("法定代表人身份证", [ID_CARD], "representative"),
        ("被申请人身份证", [ID_CARD], "other"),
    ],
)
def test_a_name_without_unknown_words_is_sure(name, types, holder):
    assert propose(name) == Proposal(Link(tuple(types), holder), is_sure=True)


@pytest.mark.parametrize(
    "name",
    [
        "法人身份证",
        "房东身份证",
        "身份证（父母）",
        "身份证（代理人）",
        "施工单位营业执照",
        "出生医学证明",
        "户口簿或居住证明",
        "卫生许可证",
    ],
)
def test_a_name_with_a_doubt_is_only_proposed(name):
    assert not propose(name).is_sure


@pytest.mark.parametrize(
    "name",
    [
        *("身份证、户口簿", "本人及经办人身份证", "夫妻双方身份证", "法定代表人身份证明书", "香港居民身份证"),
        *("军队驾驶证", "变更后的营业执照", "手持身份证照片", "居住证申领表", "单位身份证明", "", "（）"),
    ],
)
def test_several_documents_and_other_documents_get_no_proposal(name):
    assert propose(name) is None


def test_an_unknown_licence_proposes_a_type():
    assert propose("原《烟草专卖零售许可证》副本") == Proposal(Link((), "applicant"), True, "烟草专卖零售许可证")


def test_each_shipped_spelling_means_its_own_type():
    for known in shipped_types().values():
        for spelling in (known.name["zh-Hans"], *known.spellings):
            assert propose(spelling).link.types == (known.code,)


def test_a_source_wins_over_an_items_link_and_that_over_the_citys():
    confirmed = {Target("身份证"): Link((ID_CARD,), "agent")}
    assert not compile_document("身份证", confirmed).is_required
    confirmed[Target("身份证", "aa")] = Link()
    unlinked = compile_document("身份证", confirmed)
    assert (unlinked.is_required, unlinked.is_own_id, unlinked.holder) == (True, False, None)
    assert compile_document({"name": "身份证", "proofs": [ID_CARD], "holder": "applicant"}, confirmed).is_own_id


@pytest.mark.parametrize(
    ("name", "source"),
    [
        ("身份证", {"name": "丧葬费申领"}),
        ("营业执照", {"audience": "individual"}),
        ("学历证书", {"audience": "organisation"}),
    ],
)
def test_the_citys_link_does_not_apply_where_the_name_may_mean_somebody_else(name, source):
    audience = "organisation" if name == "营业执照" else "individual"
    assert compile_document(name, audience=audience).holder == "applicant"
    assert compile_document(name, **source).holder is None


@pytest.mark.parametrize(
    ("name", "for_person", "for_company"),
    [
        ("营业执照", False, True),
        ("身份证或营业执照", True, True),
        ("身份证明", True, True),
        ("申请人身份证明文件", True, True),
        ("工伤职工身份证", True, False),
        ("工伤职工身份证明", True, False),
        ("施工单位营业执照", False, False),
        ("配偶身份证", False, False),
    ],
)
def test_only_ones_own_document_is_waived(name, for_person, for_company):
    item = {"documents": [compile_document(name).described]}
    assert not build(item, {}, Facts()).lines[0].ways
    assert bool(build(item, {}, Facts(is_identified=True)).lines[0].ways) is for_person
    assert bool(build(item, {}, Facts(is_company=True, is_identified=True)).lines[0].ways) is for_company


@pytest.mark.parametrize(
    "service",
    [
        "存量房买卖转移登记",
        "房屋抵押权登记",
        "房屋赠与",
        "土地互换",
        "房屋租赁备案",
        "股权轉讓",
        "结婚登记",
        "股权出质",
    ],
)
@pytest.mark.parametrize("name", ["申请人身份证明", "申请人身份证", "身份证", "申请人营业执照"])
def test_no_link_waives_the_identity_of_two_applicants(service, name):
    link = propose(name).link
    for confirmed in ({}, {Target(name): link}, {Target(name, "aa"): link}):
        item = {"documents": [compile_document(name, confirmed, name=service).described]}
        assert not build(item, {}, Facts(is_company=True, is_identified=True)).lines[0].ways


@pytest.mark.parametrize(
    ("service", "name", "state", "holder"),
    [
        ("房屋抵押权登记", "申请人身份证明", "unsure", "other"),
        ("房屋抵押权登记", "不动产权证书", "unsure", "applicant"),
        ("往来港澳探亲签注", "港澳居民来往内地通行证", "unsure", "applicant"),
        ("往来港澳探亲签注", "申请人身份证", "sure", "applicant"),
        ("公共租赁住房申请", "申请人身份证明", "sure", "applicant"),
        ("出租汽车驾驶员注册", "身份证", "sure", "applicant"),
    ],
)
def test_a_material_that_may_be_another_partys_is_never_sure(service, name, state, holder):
    source = {"code": "aa", "name": service, "department": "commerce", "region": "511602", "documents": {"one": name}}
    (row,) = list_rows(list_materials(source, {}), Links())
    assert (row.state, row.link.holder) == (state, holder)


SITUATIONS = [
    {"code": "own", "name": "本人申请"},
    {"code": "dead", "name": "持证人死亡"},
    {"code": "sold", "name": "买卖"},
]


@pytest.mark.parametrize("target", [Target("身份证"), Target("身份证", "aa"), None])
@pytest.mark.parametrize("answers", [{"situation": "own"}, {"situation": "dead"}, {"situation": "sold"}, {}, None])
def test_the_own_card_is_waived_only_in_a_situation_without_others(target, answers):
    source = {"code": "aa", "name": "注销", "department": "commerce", "region": "511602", "situations": SITUATIONS}
    links = Links({target: Link((ID_CARD,), "applicant")} if target else {}, may_limit_to_situations=True)
    item = compile_item(source | {"documents": {"one": "身份证"}}, "aa", online=False, links=links)
    assert bool(build(item, answers, Facts(is_identified=True)).lines[0].ways) == (answers == {"situation": "own"})


def test_without_a_citys_links_a_material_of_several_people_has_no_link():
    document = compile_document("身份证", situations=SITUATIONS)
    assert (document.holder, document.is_own_id, document.own_in) == (None, False, ())


def test_what_was_fetched_for_the_applicant_does_not_stand_for_a_dead_persons_document():
    source = {"code": "aa", "name": "注销", "department": "commerce", "region": "511602", "situations": SITUATIONS}
    links = Links({Target("户口簿"): Link((BOOK,), "applicant")}, may_limit_to_situations=True)
    item = compile_item(source | {"documents": {"one": "户口簿"}}, "aa", online=False, links=links)
    (fetched,) = list_linked_sources(item, Catalogue([]))
    for situation, missing in (("own", []), ("dead", ["one"])):
        answers = {"situation": situation}
        assert build(item, answers, Facts(evidence={"one": "used"})).missing == missing
        assert fits(fetched, answers, Content()) == (not missing)


def test_an_earlier_file_fits_the_same_type_and_holder():
    filed = compile_document("四川省居民户口簿", audience="individual")
    assert is_same_document(filed, compile_document("户口本", audience="individual"))
    assert not is_same_document(filed, compile_document("配偶户口簿"))
    assert not is_same_document(compile_document("父亲身份证"), compile_document("母亲身份证"))
    assert is_same_document(compile_document("户口本", {}), compile_document("户口本", audience="individual"))
