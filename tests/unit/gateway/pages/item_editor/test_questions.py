"""Questions and documents are entered by their words alone, and make a valid source."""

import pytest

from chassis.domain import question_kinds
from chassis.domain.question_kinds import OPERATIONS
from gateway.i18n import CATALOGUES
from gateway.pages.item_editor import paste_parser
from gateway.pages.item_editor.guessing import choice_code
from gateway.pages.item_editor.question_fields import KINDS, KNOWN
from gateway.pages.item_editor.questions import GROUPS, MAX_PASTED
from onehall.contracts.questions.company import COMPANY_ANSWERS
from services.cases.catalogue.applicant_facts import OF_COMPANY
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.validation.item_rules import item_schema
from tests.support.gateway.item_editor import FOOD_QUESTIONS, Drafts

t = CATALOGUES["zh-Hans"]
SHOP = {
    "type": {"title": "业态", "choices": ["食品销售", "餐饮"]},
    "area": {"title": "面积", "kind": "decimal"},
    "last": {"title": "其余", "min": 2, "example": "一二三"},
}


@pytest.fixture
def drafts():
    return Drafts(asks={"店铺": SHOP}, documents={"plan": "平面图"})


@pytest.mark.parametrize(
    ("line", "question"),
    [
        ("1. 名称：____", {"title": "名称"}),
        ("2\t联系人手机\t选填", {"title": "联系人手机", "kind": "phone", "optional": True}),
        ("注册资本（万元人民币）", {"title": "注册资本", "kind": "amount", "unit": "万元"}),
        ("外资（单位：万美元）", {"title": "外资", "kind": "amount", "unit": "万美元"}),
        ("（3）注册资本（万元）", {"title": "注册资本", "kind": "amount", "unit": "万元"}),
        ("利率（‰）", {"title": "利率", "kind": "decimal", "unit": "‰"}),
        ("比例（％）", {"title": "比例", "kind": "decimal", "unit": "％"}),
        ("押金（千元）", {"title": "押金", "kind": "amount", "unit": "千元"}),
        ("试用期（个月）", {"title": "试用期", "kind": "number", "unit": "个月"}),
        ("2.5米以上的设备数量", {"title": "2.5米以上的设备数量", "kind": "number"}),
        ("网络经营 □是 □否", {"title": "网络经营", "kind": "yes-no"}),
        ("住所：按营业执照填写", {"title": "住所", "hint": "按营业执照填写"}),
        ("住所：如有变更，请填新址", {"title": "住所", "hint": "如有变更，请填新址"}),
        ("住址：请填写省、市、区及门牌号", {"title": "住址", "hint": "请填写省、市、区及门牌号"}),
        ("住址\t省/市/区；门牌号", {"title": "住址", "hint": "省/市/区；门牌号"}),
        ("收入：三千以下、三千以上", {"title": "收入", "hint": "三千以下、三千以上"}),
        ("联系电话号码", {"title": "联系电话号码", "kind": "phone"}),
        ("电话费", {"title": "电话费"}),
        ("手机品牌", {"title": "手机品牌"}),
        ("邮箱服务商", {"title": "邮箱服务商"}),
        ("身份证号变更原因", {"title": "身份证号变更原因", "kind": "long-text"}),
        ("用途（单选）：住宅，商业，办公", {"title": "用途", "choices": ["住宅", "商业", "办公"]}),
        ("解除：__年  月  日", {"title": "解除", "kind": "date"}),
        ("租金（元/月）", {"title": "租金", "kind": "amount", "unit": "元/月"}),
        ("同意户数（户）", {"title": "同意户数", "kind": "number", "unit": "户"}),
        ("业态\t销售\t餐饮", {"title": "业态", "choices": ["销售", "餐饮"]}),
        (
            "项目（多选）：散装（冷藏、冷冻）、其他",
            {"title": "项目", "choices": ["散装（冷藏、冷冻）"], "several": True, "other": True},
        ),
    ],
)
def test_a_line_becomes_a_question(line, question):
    found = paste_parser.question_in(*paste_parser.lines_of(line))
    assert found | ({"choices": list(found["choices"].values())} if "choices" in found else {}) == question


def test_a_pasted_form_is_valid_and_its_kinds_are_confirmed():
    drafts = Drafts()
    page = drafts.open("questions").paste("more", FOOD_QUESTIONS)
    assert [len(each) for each in drafts.source["asks"].values()] == [10, 5, 12, 3, 1]
    assert drafts.errors == []
    code = list(drafts.source["asks"]["经营者"])[3]
    page = page.send({f"confirm.{code}.kind": "long-text"}, do="confirm:done")
    assert drafts.source["asks"]["经营者"][code] == {"title": "住所", "kind": "long-text"}
    assert t("editor.confirm") not in page.html


@pytest.mark.parametrize(
    ("text", "sections"),
    [
        ("（一）房屋\n（1）房龄（年）\n（二）租约\n租金（元/月）", {"房屋": ["房龄"], "租约": ["租金"]}),
        ("（一）名称\n（二）用途：住宅、商业", {"申请信息": ["名称", "用途"]}),
        ("（一）名称", {"申请信息": ["名称"]}),
        ("小区\t\t坐落\t\n室号\t\t选填\t", {"申请信息": ["小区", "坐落", "室号"]}),
    ],
)
def test_headings_and_cells_of_a_printed_form_are_read(text, sections):
    drafts = Drafts()
    drafts.open("questions").paste("more", text)
    found = {title: [each["title"] for each in asks.values()] for title, asks in drafts.source["asks"].items()}
    assert (found, drafts.errors) == (sections, [])


def test_the_confirmation_shows_whole_lines_and_what_is_asked_twice(drafts):
    html = drafts.open("questions").paste("more", "姓名\n成员（表格）：姓名\n用途：住宅、其他\n住所：按执照填").html
    assert [html.count(each) for each in (t("editor.asked-already"), "住宅 / 其他", "按执照填")] == [1, 1, 1]


def test_the_editor_says_whether_a_pasted_list_is_a_hint_or_choices():
    drafts = Drafts()
    page = drafts.open("questions").paste("more", "住址：请填写省、市、区\n用途：住宅、商业\n楼层\t数字\t从一楼算起")
    assert page.html.count(t("editor.may-be-choices", hint="住宅、商业")) == 1
    _, use, floor = drafts.source["asks"]["申请信息"]
    page.send({f"confirm.{use}.kind": "choice", f"confirm.{floor}.kind": "number"}, do="confirm:done")
    assert list(drafts.source["asks"]["申请信息"].values()) == [
        {"title": "住址", "hint": "请填写省、市、区"},
        {"title": "用途", "choices": {choice_code("住宅"): "住宅", choice_code("商业"): "商业"}},
        {"title": "楼层", "kind": "number", "hint": "数字、从一楼算起"},
    ]
    assert drafts.errors == []


@pytest.mark.parametrize("line", ["房屋状态：正常、已注销", "房屋状态：□正常 □已注销", "证件（单选）：原件、补办件"])
def test_a_pasted_choice_makes_no_question_the_situation(line):
    drafts = Drafts()
    drafts.open("questions").paste("more", line)
    assert "situation" not in drafts.source["asks"]["申请信息"]


@pytest.mark.parametrize(("typed", "labels"), [("住宅、商业", ["住宅", "商业"]), ("门、窗\n电梯", ["门、窗", "电梯"])])
def test_choices_on_a_single_line_are_split(drafts, typed, labels):
    drafts.open("questions", "question-type").send({"question-type.choices": typed})
    assert drafts.source["asks"]["店铺"]["type"]["choices"] == labels


def test_too_long_a_paste_adds_nothing_and_stays_in_its_box(drafts):
    page = drafts.open("questions").paste("more", "名称\n" * (MAX_PASTED + 1))
    assert (drafts.revision, page.values["more:paste"][0].count("名称")) == (0, MAX_PASTED + 1)


@pytest.mark.slow
def test_the_largest_form_fits_into_a_post():
    drafts = Drafts(asks={f"第{n}组": {f"a{n}": "名称", f"b{n}": "位置"} for n in range(29)})
    page = drafts.open("questions").paste("more", "名称\n" * MAX_PASTED)
    assert page.send(do="confirm:done").status == 200


@pytest.mark.parametrize("group", GROUPS)
def test_a_ready_group_is_valid(group):
    drafts = Drafts()
    drafts.open("questions").send(do=f"more:{group}")
    assert (len(drafts.source["asks"]), drafts.get()["problems"]) == (1, [])


def test_the_editor_offers_what_the_compiler_knows():
    assert KINDS.keys() == {*question_kinds.KINDS, *OPERATIONS} - {"choices"}
    assert set(KNOWN) == set(item_schema()["$defs"]["field"]["properties"]["x-known"]["enum"])


@pytest.mark.slow
def test_a_question_changes_to_every_kind(drafts):
    page = drafts.open("questions", "question-last")
    for kind in KINDS:
        page = page.send({"question-last.last.kind": kind})
        if kind == "choice":
            page = page.send({"question-last.choices": "1. 甲\n2. 乙"})
        elif kind == "rows":
            page = page.paste("question-last", "名称")
        elif kind in OPERATIONS:
            page = page.send({"question-last.operand0": "area", "question-last.constant0": "2"})
        assert (page.values["question-last.last.kind"], drafts.errors) == ([kind], [])


def test_an_unpublished_choice_keeps_its_code_while_it_is_typed_and_another_one_does_not_get_it(drafts):
    drafts.open("questions", "question-type").send({"question-type.choices": "餐饮服务\n食品销售"})
    drafts.open("questions", "question-type").send({"question-type.choices": "餐饮服务\n单位食堂"})
    choices = drafts.source["asks"]["店铺"]["type"]["choices"]
    assert list(choices.values()) == ["餐饮服务", "单位食堂"]
    assert choices.keys() & {"食品销售", "餐饮"} == {"餐饮"}


def test_a_section_cannot_take_the_title_of_another(drafts):
    page = drafts.open("questions").send(do="more:section").send({"section1-own.title": "店铺"})
    assert (page.status, drafts.source["asks"]["店铺"]) == (422, SHOP)
    page.send({"section1-own.title": "厨房", "section1-own.": '{"type": "餐饮"}'})
    assert drafts.source["asks"]["厨房"] == {"if": {"type": "餐饮"}}


def test_conditions_are_chosen_read_in_words_and_removed(drafts):
    page = drafts.open("documents", "document-plan").send({"document-plan.if": '{"type": "餐饮"}'})
    page = page.send({"document-plan.if": '{"area": {}}'}).send({"document-plan.if.area.from": "500"})
    assert "仅当 业态 = 餐饮，且 面积 ≥ 500" in page.html
    assert drafts.errors == []
    page.send({"document-plan.if.type": [], "document-plan.if.area": []})
    assert drafts.source["documents"] == {"plan": {"name": "平面图"}}


@pytest.mark.parametrize("button", ["question-type:remove", "section0:remove"])
def test_a_question_that_a_condition_needs_is_not_removed(button):
    drafts = Drafts(asks={"店铺": SHOP}, documents={"plan": {"name": "平面图", "if": {"type": "餐饮"}}})
    assert t("editor.in-use", names="平面图") in drafts.open("questions").send(do=button).html
    assert drafts.revision == 0


def test_documents_are_pasted_and_proofs_chosen_by_name(drafts):
    page = drafts.open("documents", "document-plan").send({"document-plan.proof": "household-register"})
    page.paste("documents", "1、申请表；\n\n2\t健康证\t非必要\t原件\t1份\n健康证")
    assert list(drafts.source["documents"].values()) == [
        {"name": "平面图", "proofs": ["household-register"]},
        {"name": "申请表"},
        {"name": "健康证", "hint": "原件 1份", "optional": True},
        {"name": "健康证"},
    ]
    assert drafts.errors == []


def test_what_is_removed_leaves_no_reference_that_only_a_file_could_correct():
    asks = {"shop": {"title": "店名", "shown_by": "plan", "unlike": ["old"]}, "old": "原店名"}
    drafts = Drafts(asks={"店铺": asks}, documents={"plan": "平面图"})
    assert drafts.errors == []
    drafts.open("questions").send(do="question-old:remove")
    drafts.open("documents").send(do="document-plan:remove")
    assert (drafts.source["asks"], drafts.errors) == ({"店铺": {"shop": {"title": "店名"}}}, [])


@pytest.mark.slow
@pytest.mark.parametrize("audience", ["organisation", "any"])
def test_ticked_company_facts_are_prefilled_and_stated_in_the_result(audience):
    drafts = Drafts(audience=audience, asks={"店铺": SHOP})
    drafts.open("questions", "applicant").send({"applicant.applicant": list(COMPANY_ANSWERS)})
    assert drafts.errors == []
    [item] = compile_source(drafts.source, online=True)
    assert [item["form"]["properties"][name]["x-known"] for name in COMPANY_ANSWERS] == list(OF_COMPANY)
    assert ("credit_code" in item["form"]["required"]) is (audience == "organisation")
    result = drafts.open("procedure", "result")
    assert set(result.values["result.fields"]) == set(item["result"]["fields"])
    assert "统一社会信用代码" in result.html


def test_the_result_of_an_imported_business_service_has_the_company_ticked():
    result = Drafts(audience="organisation", generated=True).open("procedure", "result")
    assert set(result.values["result.fields"]) > set(COMPANY_ANSWERS)


@pytest.mark.parametrize(
    ("line", "optional"),
    [
        ("设备（表格）：名称、备注（选填）", [False, False, True]),
        ("设备（表格）（选填）：名称（必填）、备注", [True, False, False]),
        ("设备\t表格\t选填\t名称\t备注（选填）", [True, False, True]),
    ],
)
def test_a_note_at_a_pasted_column_is_not_about_its_table(line, optional):
    table = paste_parser.question_in(line)
    questions = [table, *table["rows"].values()]
    assert [question["title"] for question in questions] == ["设备", "名称", "备注"]
    assert ["optional" in question for question in questions] == optional
