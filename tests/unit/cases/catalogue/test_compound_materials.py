"""A compound material becomes ordinary documents, and somebody who knows says in which situations they are whose."""

from datetime import UTC, datetime, timedelta

import pytest

from chassis.domain.document_name_detection import Parties, find_parties
from onehall.contracts.questions import Document
from onehall.contracts.questions.form import ID_CARD
from services.cases.catalogue.document_kinds import DocumentType, shipped_types
from services.cases.catalogue.links.model import Link, Links, Part, Target
from services.cases.catalogue.links.proposals import Proposer
from services.cases.catalogue.source.compiler import compile_item
from services.cases.documents.attachments.joint_documents import merged
from services.cases.documents.attachments.reusable_files import is_same_document
from services.cases.documents.requirements import ways
from services.cases.documents.requirements.checklist import build
from services.cases.documents.requirements.ways import Facts, always
from services.cases.item_editing.linking.materials import list_materials
from services.cases.item_editing.linking.rows import list_rows
from services.cases.rules.workflow.action_context import Missing
from services.cases.rules.workflow.correction_history import Request

BOOK = "household-register"
COUPLE = "夫妻双方身份证"
PROPOSER = Proposer(shipped_types().values())
SITUATIONS = [
    {"code": "own", "name": "本人申请"},
    {"code": "child", "name": "子女入学"},
    {"code": "dead", "name": "死亡"},
]


def source_of(material, **more):
    source = {"code": "aa", "name": "补贴申领", "department": "commerce", "region": "511602", "audience": "any"}
    return source | {"documents": {"one": material}} | more


def compile_linked(material, link=None, target="aa", **more):
    link = link or (PROPOSER.propose(material) or PROPOSER.propose_parts(material)).link
    links = Links({Target(material, target): link}, may_limit_to_situations=True)
    item = compile_item(source_of(material, **more), "aa", online=False, links=links)
    published = {document.code: document for document in map(Document.of, item["documents"])}
    (listed,) = list_materials(source_of(material, **more), published)
    assert not listed.is_outdated(links)
    return item


def list_missing(item, answers=None, **facts):
    checklist = build(item, answers or {}, Facts(**facts))
    return [line.document.name["zh-Hans"] for line in checklist.lines if line.code in checklist.missing]


@pytest.mark.parametrize(
    ("name", "parts"),
    [
        ("身份证、户口簿原件", [("身份证", "applicant"), ("户口簿", "applicant")]),
        (COUPLE, [("本人身份证", "applicant"), ("配偶身份证", "spouse")]),
        ("本人及经办人身份证", [("本人身份证", "applicant"), ("经办人身份证", "agent")]),
        ("结婚证及配偶身份证、户口簿", [("结婚证", "applicant"), ("配偶身份证", "spouse"), ("配偶户口簿", "spouse")]),
        ("户口簿、房东租赁合同及身份证", [("户口簿", "applicant"), ("房东租赁合同", "other"), ("房东身份证", "other")]),
    ],
)
def test_a_split_is_proposed_with_the_holder_carried_over_and_is_never_sure(name, parts):
    (row,) = list_rows(list_materials(source_of(name), {}), Links())
    assert (row.state, row.link.types) == ("unsure", ())
    assert [(part.name, part.holder) for part in row.link.parts] == parts


@pytest.mark.parametrize(
    "name",
    [
        *(
            "配偶身份证、户口簿",
            "父母双方身份证",
            "买卖双方身份证",
            "申请表及身份证",
            "身份证及照片",
            "身份证、户口簿等",
        ),
        *("建设用地规划许可证及附图", "身份证及户口簿（含子女）", "身份证及户口簿或居住证", "身份证及配偶", "、"),
    ],
)
def test_no_split_is_proposed_that_spares_nothing_or_loses_words(name):
    assert PROPOSER.propose_parts(name) is None


def test_only_what_is_left_is_missing_and_half_is_never_whole():
    item = compile_linked(COUPLE, name="离婚补贴申领")
    whole, own, spouses = map(Document.of, item["documents"])
    assert (whole.code, whole.is_required, own.part_of, spouses.part_of) == ("one", False, "one", "one")
    assert list_missing(item) == ["本人身份证", "配偶身份证"]
    assert list_missing(item, is_identified=True) == ["配偶身份证"]
    assert list_missing(item, records={ways.UPLOADED: always([own.code])}) == ["配偶身份证"]
    assert not any(is_same_document(own, other) or is_same_document(other, own) for other in (whole, spouses))


@pytest.mark.parametrize("way", [ways.UPLOADED, ways.REUSED, ways.SEEN, ways.DECLARED])
def test_the_old_code_provides_all_parts(way):
    assert list_missing(compile_linked(COUPLE), records={way: always(["one"])}) == []


def test_a_file_under_the_old_code_answers_a_request_for_a_part_only_if_it_is_newer():
    item = compile_linked(COUPLE)
    code = item["documents"][2]["code"]
    at = datetime(2027, 1, 4, tzinfo=UTC)
    for days, requested in ((-1, (code,)), (1, ())):
        records = {ways.UPLOADED: {"one": at + timedelta(days=days)}}
        facts = Facts(records=records, request=Request("", at, (Missing(document=code),)))
        assert build(item, {}, facts).requested == requested


def test_a_declaration_under_the_old_code_does_not_answer_a_request_for_a_part():
    item = compile_linked(COUPLE)
    code = item["documents"][2]["code"]
    request = Request("", datetime(2027, 1, 4, tzinfo=UTC), (Missing(document=code),))
    checklist = build(item, {}, Facts(records={ways.DECLARED: always(["one"])}, request=request, demanded={code}))
    assert (checklist.requested, checklist.missing) == ((code,), [code])


@pytest.mark.parametrize("material", [COUPLE, "本人及配偶身份证"])
def test_the_citys_split_waives_no_card_in_a_doubtful_situation(material):
    item = compile_linked(material, target="", situations=SITUATIONS)
    assert list_missing(item, {"situation": "own"}, is_identified=True) == ["配偶身份证"]
    assert list_missing(item, {"situation": "dead"}, is_identified=True) == ["本人身份证", "配偶身份证"]
    assert len(compile_linked(material, target="", name="丧葬费申领")["documents"]) == 1


@pytest.mark.parametrize(("audience", "state"), [("individual", "sure"), ("any", "unsure"), ("organisation", "unsure")])
def test_a_personal_certificate_is_doubtful_wherever_organisations_may_apply(audience, state):
    (row,) = list_rows(list_materials(source_of("驾驶证", audience=audience), {}), Links())
    assert row.state == state
    for target, is_linked in (("", state == "sure"), ("aa", True)):
        (document,) = compile_linked("驾驶证", target=target, audience=audience)["documents"]
        assert ("holder" in document) is is_linked


def test_a_material_stays_whole_where_no_part_can_be_spared():
    assert len(compile_linked("身份证、户口簿", target="", name="丧葬费申领")["documents"]) == 1
    cards = Link(parts=(Part("身份证", (ID_CARD,), "applicant"), Part("合同")))
    assert len(compile_linked("身份证及合同", cards, name="房屋买卖登记")["documents"]) == 1


def test_an_answer_names_the_situations_whatever_their_wording_says():
    item = compile_linked("身份证", Link((ID_CARD,), "applicant", own_in=("child",)), situations=SITUATIONS)
    missing = {code: list_missing(item, {"situation": code}, is_identified=True) for code in ("own", "child", "dead")}
    assert missing == {"own": ["身份证"], "child": [], "dead": ["身份证"]}


@pytest.mark.parametrize(
    ("situation", "parties"),
    [
        ("除现役军人、未成年人以外的居民", Parties.ONE),
        ("居民（不含未成年人）", Parties.ONE),
        ("居民（未成年人除外）", Parties.ONE),
        ("除现役军人以外的未成年人", Parties.WITH_OTHERS),
        ("添加共同还款人", Parties.WITH_OTHERS),
        ("参保人员增减", Parties.WITH_OTHERS),
        ("解除收养关系后迁往市外", Parties.TWO_APPLICANTS),
    ],
)
def test_a_situations_parties_are_those_whom_it_names_and_does_not_leave_out(situation, parties):
    assert find_parties({"name": "签注", "situations": [{"code": "a", "name": situation}]}) == {"a": parties}


@pytest.mark.parametrize(
    ("material", "service", "own_in", "is_waived"),
    [
        ("法定代表人身份证", "补贴申领", (), True),
        ("法定代表人身份证", "许可证变更", (), False),
        ("法定代表人身份证", "许可证变更", ("",), True),
        ("法定代表人身份证", "股权转让", (), False),
        *((f"{word}法定代表人身份证", "补贴申领", (), False) for word in ("新", "原", "拟任")),
    ],
)
def test_only_todays_representative_is_spared_their_card(material, service, own_in, is_waived):
    link = PROPOSER.propose(material).link
    item = compile_linked(material, Link(link.types, link.holder, own_in), name=service)
    assert list_missing(item, is_company=True, is_identified=True) == [material]
    assert (not list_missing(item, is_company=True, is_by_representative=True)) is is_waived


def test_a_merged_card_is_waived_only_if_each_part_would_waive_it():
    own = compile_linked("身份证")
    for other, is_waived in ((own, True), (compile_linked("身份证", Link()), False)):
        for items in ((own, other), (other, own)):
            bundle = {"documents": merged((item, {}) for item in items)}
            assert (not list_missing(bundle, is_identified=True)) is is_waived


def test_a_citys_own_type_keeps_its_name():
    own = DocumentType("city-1", {"zh-Hans": "印刷经营许可证"})
    assert Proposer(Links(own_types={own.code: own}).types.values()).propose("印刷经营许可证").link.types == (own.code,)
