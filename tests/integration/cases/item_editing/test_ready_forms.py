"""Each ready-made form is confirmed as it is proposed, filed and approved."""

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.additions.model import ADDED_PHOTO
from services.cases.catalogue.form_library import load_library
from services.cases.catalogue.source.question_compiler import compile_questions
from tests.support.cases.additions import API_OFFICER, Department
from tests.support.cases.linking import guide

STATED = {
    "childbirth-registration": ("配偶姓名", "王建国"),
    "chronic-disease": ("认定病种", "糖尿病"),
    "disability-allowance": ("残疾等级", "一级"),
    "disability-card": ("残疾类别", "视力"),
    "fund-withdrawal-closing": ("公积金账户", "提取后注销"),
    "fund-withdrawal-housing": ("房屋地址", "幸福路5号"),
    "maternity-benefit": ("津贴计发天数", "98"),
    "medical-costs": ("就诊医院", "市人民医院"),
    "medical-transfer": ("转出地", "北京市"),
    "out-of-area-care": ("就医地", "海南省三亚市"),
    "pension-claim": ("累计缴费月数", "360"),
    "pension-enrolment": ("参保起始年月", "2025年3月"),
    "pension-transfer": ("转入地", "湖南省长沙市岳麓区"),
    "residence-permit": ("户籍地址", "幸福路5号"),
    "resident-medical-enrolment": ("参保年度", "2027"),
    "skills-subsidy": ("职业（工种）", "电工"),
    "social-card": ("发卡银行", "中国工商银行"),
    "survivor-benefit": ("申领人是逝者的", "配偶"),
    "unemployment-benefit": ("可领取月数", "12"),
    "unemployment-registration": ("失业时间", "2025年3月1日"),
}
ACCOUNT = {"number": "6222020200112233446", "holder": "陈大山", "bank": "中国工商银行"}


@pytest.fixture(scope="module")
def office(cases_database):
    guides = []
    for code, entry in load_library().items():
        name = (entry.specific_names or entry.names)[0]
        guides.append(guide(f"ready-{code}", name) | {"audience": "individual"})
    guides.append(guide("funeral-grant", "丧葬补助金和抚恤金申领") | {"audience": "individual"})
    return Department(cases_database, guides)


@pytest.mark.parametrize("form", load_library())
def test_the_result_states_what_was_applied_for(office, form):
    entry = load_library()[form]
    code = f"ready-{form}"
    office.confirm(code)
    item = office.describe(code)
    for_whom = {"relation": "self"}
    edits = {}
    if entry.relations == ["deceased"]:
        for_whom = {"relation": "deceased", "person": {"name": "王秀英"}}
    if entry.effect == "pays":
        for_whom["account"] = ACCOUNT
        edits["payment"] = {"amount": "850", "period": "once"}
    answers = item["example"] | office.become_citizen()
    number = office.apply_for(code, answers, [ADDED_PHOTO] if entry.is_card else [], for_whom=for_whom)

    values = compile_questions(entry.form.rows)[1] | {"licence_number": "A-1", "valid_until": "2099-12-31"}
    asked = item["result"].get("granted", {}).get("properties", ())
    office.approve(number, {name: values[name] for name in values if name in asked}, **edits)

    rows = office.read_rows(number)
    title, value = STATED[form]
    assert rows.get(title) == value, rows
    if not entry.is_card:
        assert office.call("get_result", number)["name"]["zh-Hans"] == entry.form.result["name"]["zh-Hans"]
        assert "办理结果" not in rows
    assert ("850.00" in str(rows)) == ("工商银行" in rows.get("收款账户", "")) == (entry.effect == "pays"), rows


@pytest.mark.parametrize("form", ["out-of-area-care", "disability-card"])
def test_programs_file_without_the_additions_but_approve_with_them(office, form):
    code = f"ready-{form}"
    office.confirm(code)
    with pytest.raises(InvalidInput, match=r"/form/(care_place|photo_way)"):
        office.apply_for(code, office.become_citizen())
    number = office.apply_for(code, office.become_citizen("city-app") | {"remark": "急用"})

    of_family = {"licence_number": "B-1", "valid_until": "2099-12-31"} if form == "disability-card" else {}
    with pytest.raises(InvalidInput, match=r"/granted/valid_from|/documents/added-photo"):
        office.given(officer=API_OFFICER).approve(number, of_family)
    approved = office.approve_anyway(number, API_OFFICER, granted=of_family, action="accept_and_approve")
    assert approved["decision"] == "approved"


def test_no_more_is_paid_than_was_applied_for(office):
    code = "ready-fund-withdrawal-housing"
    office.confirm(code)
    answers = office.example(code, amount_wished="800", **office.become_citizen())
    number = office.apply_for(code, answers, for_whom=office.name_account())
    with pytest.raises(InvalidInput, match="x-at-most"):
        office.approve(number, payment={"amount": "800.01", "period": "once"})
    office.approve(number, payment={"amount": "800", "period": "once"})


def test_the_officer_is_warned_if_both_parents_claim_a_childs_costs(office):
    code = "ready-medical-costs"
    office.confirm(code)
    answers = office.example(code, **office.become_citizen())

    def claim(invoice):
        office.become_citizen()
        form = answers | {"invoices": [{"id": "r1", "number": invoice}]}
        number = office.apply_for(code, form, for_whom=office.name_account(relation="child"))
        digest = office.call("get_result_draft", number, actor=office.officer)["digest"]
        result = {"digest": digest, "checked": True, "payment": {"amount": "800", "period": "once"}}
        office.act(number, "accept_and_approve", note=None, granted={}, result=result, confirmed=["other-person"])
        return number

    first = claim("60000001")
    with pytest.raises(InvalidInput, match=f"granted-before:{first}"):
        claim("60000002")


def test_the_officer_is_warned_if_a_death_was_paid_for_under_another_name_of_the_benefit(office):
    def claim(code, deceased):
        answers = office.example(code, **office.become_citizen())
        number = office.apply_for(
            code, answers, for_whom=office.name_account(relation="deceased", person={"name": deceased})
        )
        digest = office.call("get_result_draft", number, actor=office.officer)["digest"]
        result = {"digest": digest, "checked": True, "payment": {"amount": "800", "period": "once"}}
        office.act(number, "accept_and_approve", note=None, granted={}, result=result, confirmed=["other-person"])
        return number

    office.confirm("ready-survivor-benefit")
    office.confirm("funeral-grant")
    first = claim("ready-survivor-benefit", "王德福")
    claim("funeral-grant", "李长顺")
    with pytest.raises(InvalidInput, match=f"granted-before:{first}"):
        claim("funeral-grant", "王德福")
