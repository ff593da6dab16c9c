"""What the rules propose for made-up blanks."""

import json
import random
from itertools import pairwise

import pytest

from chassis.formats.word.blank import iter_paragraphs
from gateway.pages.item_editor.guessing import choice_code
from gateway.pages.online_forms.proposals.proposer import propose, propose_question
from services.cases.catalogue.source.file_validation import check_files
from tests.support.drawn_blanks import FORMS, draw_blank


def ask(drawing, use="applicant"):
    proposal = propose(draw_blank(drawing))
    parts = {part.code for part in proposal.parts if part.use == use}
    return {question.source["title"]: question.source for question in proposal.questions if question.part in parts}


def list_errors(proposal, folder):
    titles = {part.code: part.title for part in proposal.parts}
    asks = {}
    for question in proposal.questions:
        asks.setdefault(titles[question.part], {})[question.code] = question.source
    source = {"code": "aid", "name": "补贴", "department": "civil-affairs", "region": "511602", "asks": asks}
    path = folder / "aid.yaml"
    path.write_text(json.dumps(source | {"promised_days": 3, "statutory_days": 5}))
    return check_files([path], []).errors


def assert_consistent(proposal):
    layout = proposal.layout
    texts = {paragraph.id: paragraph.text for paragraph in iter_paragraphs(layout.blank.blocks)}
    assert sorted(paragraph for part in proposal.parts for paragraph in part.paragraphs) == sorted(texts)
    parts = {part.code: part.use for part in proposal.parts}
    questions = {question.code: parts[question.part] for question in proposal.questions}
    paragraphs = {paragraph: part.use for part in proposal.parts for paragraph in part.paragraphs}
    assert all(paragraphs[slot.span.paragraph] == questions[slot.question] != "dropped" for slot in layout.slots)
    assert len({question.code for question in proposal.questions}) == len(proposal.questions)
    assert not any(signature.signer for signature in layout.signatures)
    spans = [slot.span for slot in layout.slots]
    spans += [span for signature in layout.signatures for span in (signature.span, signature.date) if span]
    assert all(0 <= span.start <= span.end <= len(texts[span.paragraph]) for span in spans)
    for first, second in pairwise(sorted(spans, key=lambda span: (span.paragraph, span.start, span.end))):
        assert first.paragraph != second.paragraph or first.end <= second.start, texts[first.paragraph]


def shuffle_form(seed):
    chance = random.Random(seed)
    cells = [cell for form in FORMS.values() for cell in form.replace("\n", "|").split("|") if cell not in ("<", "^")]
    cells += ["□变更", "□注销", "□", "（", "1.", "电子邮箱"] * 4
    rows = [
        ["".join(chance.choices(cells, k=chance.randint(0, 2))) for _ in range(chance.randint(1, 4))] for _ in range(12)
    ]
    return "\n".join(chance.choice(["|", "|", "|", ""]) + "|".join(row) for row in rows)


@pytest.mark.parametrize("drawing", [*FORMS.values(), *map(shuffle_form, range(8))], ids=[*FORMS, *"01234567"])
def test_a_proposal_compiles_and_its_places_do_not_overlap(drawing, tmp_path):
    proposal = propose(draw_blank(drawing))
    assert_consistent(proposal)
    assert list_errors(proposal, tmp_path) == []


@pytest.mark.parametrize(
    ("form", "titles"),
    [
        ("letter", "本人姓名 性别 身份证号码 退休时间 申请提取 户名 开户行 账号 提取方式"),
        ("funeral", "死者姓名 死者身份证号 死亡时间 火化地点 姓名 身份证号 与死者关系 电话 申请金额"),
        (
            "school",
            (
                "姓名 性别 学籍号 转出学校 年级 联系电话 父亲姓名 父亲工作单位 父亲联系电话 "
                "母亲姓名 母亲工作单位 母亲联系电话 转学理由"
            ),
        ),
    ],
)
def test_the_applicants_fields_are_asked_and_no_others(form, titles):
    assert list(ask(FORMS[form])) == titles.split()


@pytest.mark.parametrize(
    ("form", "titles"),
    [
        ("housing", "姓名 性别 出生年月 身份证号 联系电话 工作单位 现住址"),
        ("funeral", "姓名 身份证号 电话"),
        ("road", "申请单位"),
        ("school", ""),
        ("birth", ""),
    ],
)
def test_only_the_applicants_facts_are_known(form, titles):
    assert [title for title, source in ask(FORMS[form]).items() if "known" in source] == titles.split()


def test_the_rest_of_a_guardians_row_is_not_known():
    assert "known" not in ask("|姓名|\n|监护人||住址|")["住址"]


@pytest.mark.parametrize(
    "cell",
    [
        "□自有 □租住",
        "自有□ 租住□",
        "□自有¶□租住",
        "□自有|□租住",
        "自有（ ）租住（ ）",
        "1.自有 2.租住",
        "01自有 02租住",
        "A.自有 B.租住",
        "（1）自有（2）租住",
        "口自有 口租住",
        "○自有 ○租住",
        "[ ]自有 [ ]租住",
        "□|自有|□|租住",
        "（自有、租住）",
    ],
)
def test_choices_are_read_in_each_spelling(cell):
    assert list(ask(f"|住房|{cell}")["住房"]["choices"].values()) == ["自有", "租住"]


def test_a_box_after_its_word_is_ticked_for_that_word():
    slots = propose(draw_blank("是否在职：是□ 否□")).layout.slots
    assert [(slot.span.start, slot.choice) for slot in slots] == [(6, True), (9, False)]


@pytest.mark.parametrize(
    ("cell", "keys"),
    [
        ("  年  月", {"kind": "month"}),
        ("自  年 月 日至  年 月 日", {"kind": "period"}),
        ("（万元）", {"kind": "amount", "unit": "万元"}),
        ("__省__市__县", {}),
    ],
)
def test_the_shape_of_a_place_gives_the_kind(cell, keys):
    assert ask(f"|登记|{cell}") == {"登记": {"title": "登记"} | keys}


def test_a_list_has_a_slot_in_each_cell_but_the_offices():
    proposal = propose(draw_blank("|车牌号|车型|审核结果\n|||\n|||"))
    slots = [slot for slot in proposal.layout.slots if slot.question == proposal.questions[0].code]
    assert [(slot.span.paragraph, slot.row) for slot in slots] == [(3, 0), (6, 1), (4, 0), (7, 1)]


def test_repeated_blocks_are_a_list():
    questions = ask("#登记表格\n#董事信息\n" + "|姓名____ 职务____\n" * 3)
    assert [column["title"] for column in questions["董事信息"]["rows"].values()] == ["姓名", "职务"]


def test_headings_with_boxes_are_situations():
    proposal = propose(draw_blank("|□变更\n|项目|原内容|新内容\n|住所||\n|□注销\n|注销原因|"))
    situation, *questions = proposal.questions
    assert {question.source["title"]: question.source["if"][situation.code] for question in questions} == {
        "住所：原内容": choice_code("变更"),
        "住所：新内容": choice_code("变更"),
        "注销原因": choice_code("注销"),
    }


@pytest.mark.parametrize(
    "area",
    [
        "|单位意见|月收入____元",
        "|审核意见：¶□同意 □不同意",
        "|村委会|电话：¶（盖章）",
        "|以下由经办机构填写\n|金额|",
        "|学校意见|街道意见\n||",
        "|配偶签字||日期|",
        "|配偶签字|\n|日期|",
    ],
)
def test_nothing_is_asked_in_the_area_of_others(area):
    assert list(ask(f"|姓名|\n{area}")) == ["姓名"]


def test_a_date_belongs_to_one_signature_or_to_none():
    own, spouse, employer = propose(draw_blank(FORMS["housing"])).layout.signatures
    assert own.date.end <= spouse.date.start
    assert employer.date.paragraph > employer.span.paragraph > own.date.paragraph
    shared = propose(draw_blank("|申请人签字：     单位盖章¶  年  月  日"))
    assert [signature.date for signature in shared.layout.signatures] == [None, None]
    assert shared.questions == ()


def test_the_statement_and_the_photo_are_found():
    proposal = propose(draw_blank(FORMS["housing"]))
    assert (proposal.statement, proposal.pasted_documents) == ("本人承诺以上内容真实有效。", ("一寸照片",))


@pytest.mark.parametrize("further", ["#补贴申请表\n|姓名||备注|", "示范文本\n#补贴申请表\n|姓名|张三|备注|"])
def test_a_copy_or_a_sample_is_dropped(further):
    proposal = propose(draw_blank(f"#补贴申请表\n|姓名||备注|\n{further}"))
    assert [question.source.get("optional") for question in proposal.questions] == [None, True]
    assert proposal.layout.omitted[0] == 5
    assert [doubt.reason for doubt in proposal.doubts] == ["dropped"]


def test_too_many_questions_are_kept_with_a_doubt(tmp_path):
    proposal = propose(draw_blank("\n".join(f"|指标{number}|" for number in range(201))))
    assert len(proposal.questions) == 201
    assert [doubt.reason for doubt in proposal.doubts] == ["too-many-questions"]
    assert list_errors(proposal, tmp_path) == []


def test_an_unchanged_question_keeps_its_code():
    assert propose(draw_blank("|民族|")).questions[0].code == propose(draw_blank("|籍贯||民族|")).questions[1].code


def test_a_pressed_cell_gets_a_question_of_its_own():
    proposal = propose(draw_blank("|电话||"))
    question, (slot,) = propose_question(proposal, 2)
    assert question.source == {"title": "电话（2）", "kind": "phone"}
    assert slot.question == question.code != proposal.questions[0].code
    assert slot.span.paragraph == 2


def test_a_representative_is_not_taken_for_the_applicant():
    questions = ask("|法人代表|姓名|\n|^|电话|")
    assert {title: source.get("known") for title, source in questions.items()} == {
        "法人代表姓名": None,
        "法人代表电话": None,
    }


def test_labels_that_only_sound_like_the_offices_are_asked():
    assert list(ask("|审批机关||环评审批|\n|收件人||收件地址|")) == ["审批机关", "环评审批", "收件人", "收件地址"]


def test_an_applicant_who_may_be_a_company_is_not_known():
    assert not any("known" in source for source in ask("|申请人|\n|信用代码（身份证号）|").values())


def test_a_part_of_the_office_has_questions_in_case_it_is_the_applicants():
    drawing = "|电话|\n|以下由经办机构填写\n|金额||电话|"
    assert list(ask(drawing)) == ["电话"]
    assert list(ask(drawing, "office")) == ["经办机构金额", "电话（2）"]


def test_traditional_characters_are_understood():
    drawing = "|姓名||聯繫電話|\n|申請人簽名：\n|審核意見|"
    assert ask(drawing) == ask("|姓名||联系电话|")
    assert propose(draw_blank(drawing)).layout.blank == draw_blank(drawing)


def test_a_name_on_the_cover_is_asked_once_and_printed_twice():
    proposal = propose(draw_blank("工程名称：____\n|工程名称|"))
    assert len(proposal.questions) == 1
    assert {slot.span.paragraph for slot in proposal.layout.slots} == {0, 2}


def test_a_signed_cell_still_asks_for_the_reasons():
    assert ask("|申请理由|¶¶申请人签字：")["申请理由"]["kind"] == "long-text"


def test_a_family_list_keeps_the_column_that_begins_with_the_applicant():
    (family,) = ask("|姓名|与户主关系|年龄\n||本人|\n|||").values()
    assert [column["title"] for column in family["rows"].values()] == ["姓名", "与户主关系", "年龄"]


@pytest.mark.parametrize("label", ["营业时间", "技术参数", "金额（大写）"])
def test_a_label_that_only_sounds_like_a_date_or_a_number_takes_text(label):
    assert ask(f"|{label}|") == {label: {"title": label}}


@pytest.mark.parametrize("line", ["配偶：（签字）¶二〇  年  月  日", "签名____ 日期____", "提取人：   年  月  日"])
def test_a_signature_and_its_date_are_no_questions(line):
    proposal = propose(draw_blank(f"|{line}"))
    assert proposal.questions == ()
    assert proposal.layout.signatures[0].date


def test_a_paragraph_of_endless_gaps_is_cut_short_with_a_doubt():
    proposal = propose(draw_blank("".join(f"指标{number}__" for number in range(500))))
    assert len(proposal.questions) == 201
    assert proposal.doubts[0].reason == "too-many-questions"


@pytest.mark.parametrize(
    ("drawing", "titles"),
    [
        ("|养护单位|\n|树种|\n|树种|", "养护单位 树种 树种（2）"),
        ("|领队人员||证号|\n|教练员||证号|", "领队人员 领队人员证号 教练员 教练员证号"),
        ("|卖方名称|\n|代办人|\n|买方名称|\n|代办人|", "卖方名称 卖方代办人 买方名称 买方代办人"),
        ("#修剪申请表\n|树种|\n附表二 古树移植申请表\n|树种|", "树种 古树移植申请表：树种"),
        ("|作物|产地|作物|产地\n|水稻||玉米|\n|小麦|||", "水稻：产地 玉米：产地 小麦：产地"),
    ],
)
def test_a_repeated_title_is_prefixed_only_with_what_it_belongs_to(drawing, titles):
    assert list(ask(drawing)) == titles.split()


@pytest.mark.parametrize(
    "drawing", ["|序号|船名|船籍港\n|||", "|编码|船舶\n|01|船名：__，船籍港：__\n|02|船名：__，船籍港：__"]
)
def test_numbered_rows_are_a_list(drawing):
    (boats,) = ask(drawing).values()
    assert [column["title"] for column in boats["rows"].values()] == ["船名", "船籍港"]


def test_columns_of_different_boxes_are_choices():
    questions = ask("|船体|动力\n|□木 □钢|□帆\n|□铝|□柴油")
    assert {title: len(source["choices"]) for title, source in questions.items()} == {"船体": 3, "动力": 2}


@pytest.mark.parametrize(
    "area",
    [
        "填表日期：  年  月  日",
        "|附件|□平面图 □租约",
        "二、已有证明材料\n|租约|□有|□无",
        "#应提交文件\n|序号|名称|份数\n|1|租约|",
        "|考核记录|得分|\n|^|名次|",
        "#准予设摊决定书\n摊位：____",
        "|船主签字|船长签字\n|  年 月 日|  年 月 日",
    ],
)
def test_checklists_filing_dates_and_the_offices_records_are_not_asked(area):
    assert list(ask(f"#设摊经营许可申请表\n|姓名|\n{area}")) == ["姓名"]


def test_nobody_signs_a_dropped_copy():
    proposal = propose(draw_blank("#补贴申请表\n|姓名|\n|本人签字|\n" * 2))
    assert len(proposal.layout.signatures) == 1


@pytest.mark.parametrize(
    ("label", "cell", "kind"),
    [("养护单位", "（盖章）", None), ("苗圃地址", "县（区）", None), ("修缮概算", "", "amount")],
)
def test_a_cell_is_asked_despite_what_is_printed_in_it(label, cell, kind):
    assert ask(f"|{label}|{cell}")[label].get("kind") == kind


def test_having_or_not_answers_a_question_of_yes_or_no():
    assert [slot.choice for slot in propose(draw_blank("是否有电梯：□有 □无")).layout.slots] == [True, False]


@pytest.mark.parametrize("drawing", ["{}\n签名：\n请翻到背面", "|请用正楷¶声明¶{}", "____（姓名）申请设摊，{}"])
def test_a_statement_has_none_of_the_text_around_it(drawing):
    statement = "本人保证所填各项属实。"
    assert propose(draw_blank(drawing.format(statement))).statement == statement


@pytest.mark.parametrize(("sealing", "known"), [("建设单位", "company-name"), ("运输单位", None)])
def test_the_builder_is_known_only_if_it_seals_the_form(sealing, known):
    assert ask(f"|工程名称|\n|建设单位|\n{sealing}（公章）：")["建设单位"].get("known") == known


@pytest.mark.parametrize(
    ("note", "units", "doubts"),
    [
        ("单位：亩、万元", ["亩", "万元"], 0),
        ("#苗圃情况（单位：万元）", [None, "万元"], 0),
        ("|单位：亩、公顷、万元", [None, "万元"], 1),
        ("|产值（单位：万元）|", [None, None], 0),
    ],
)
def test_a_note_gives_its_table_a_unit_or_a_doubt(note, units, doubts):
    drawing = f"#补贴申请表\n{note}\n|面积||租金|\n|工资（元）|\n另填\n|利润|"
    questions = ask(drawing)
    assert [questions[title].get("unit") for title in ("面积", "租金", "工资", "利润")] == [*units, None, None]
    assert [doubt.reason for doubt in propose(draw_blank(drawing)).doubts] == ["unit"] * doubts


@pytest.mark.parametrize(
    ("text", "is_on_paper"),
    [("请亲笔抄录：所填属实。", True), ("申请人抄写下列文字", True), ("他人可以查阅、抄录或者复印。", False)],
)
def test_words_that_are_copied_by_hand_need_paper(text, is_on_paper):
    assert propose(draw_blank(f"#补贴申请表\n|姓名|\n{text}")).signed_on_paper is is_on_paper
