"""An imported service asks once what the application is for, and only pages demand the answer."""

from dataclasses import replace

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.source import compiler, publishing
from services.cases.catalogue.subject_question import SUBJECT
from tests.support.cases.additions import URL, Department
from tests.support.cases.linking import SUPERVISOR, guide

SITUATIONS = {"situations": [{"code": "first", "name": "新办"}, {"code": "other", "name": "其他"}]}
KILN = guide("kiln", "砖窑生产许可")
GUIDES = [
    KILN,
    guide("quarry", "采石许可"),
    guide("jobless", "失业登记"),
    guide("pond", "池塘改造", {"name": "改造申请表", "if": {"situation": ["first"]}}) | SITUATIONS,
]
SITE = "东山村三组的砖窑"


@pytest.fixture(scope="module")
def imported(cases_database):
    return Department(cases_database, GUIDES)


@pytest.fixture
def office(imported):
    yield imported
    imported.call("take_back_service_additions", "kiln", actor=SUPERVISOR)


def list_questions(office, code):
    return office.describe(code)["form"]["properties"]


def test_pages_demand_the_subject_and_no_result_prints_it(office):
    person = office.become_citizen()
    for answers in (person, person | {SUBJECT: "窑" * 301}):
        with pytest.raises(InvalidInput, match=SUBJECT):
            office.apply_for("kiln", answers)
    number = office.apply_for("kiln", person | {SUBJECT: SITE})
    office.approve(number, granted_line="年产五万块")
    assert SITE not in str(office.read_rows(number))
    assert "remark" in list_questions(office, "kiln")


def test_a_client_answers_the_subject_or_other_added_questions_without_knowing_both(office):
    office.confirm("kiln", by_post="1", photo="added-photo")
    by_post = {"delivery": "post", "postal_address": "幸福路5号", "photo_way": "later"}
    for answers in ({}, by_post, {SUBJECT: SITE}):
        assert office.apply_for("kiln", office.become_citizen("city-app") | answers)
    with pytest.raises(InvalidInput, match="postal_address"):
        office.apply_for("kiln", office.become_citizen("city-app") | {"delivery": "post", "photo_way": "later"})


def test_no_correction_erases_the_subject(office):
    person = office.become_citizen()
    number = office.apply_for("kiln", person | {SUBJECT: SITE})
    office.act(number, "request_correction", missing=[{"field": "remark"}])
    with pytest.raises(InvalidInput, match=SUBJECT):
        office.act(number, "correct", office.citizen, form=person)
    office.act(number, "correct", replace(office.citizen, client="city-app"), form=person | {"remark": "补充"})
    assert office.read_case(number)["case"]["form"][SUBJECT] == SITE


@pytest.mark.parametrize("effect", ["replaces", "renews", "ends", "pays", "answers", "acknowledges"])
def test_only_situations_that_grant_something_new_ask_it(office, effect):
    result = {"effect": "issues", "situation_effects": {"other": effect}}
    office.publish(guide(f"mixed-{effect}", "林场业务") | SITUATIONS | {"result": result})
    questions = list_questions(office, f"mixed-{effect}")
    assert questions[SUBJECT]["x-show-if"] == {"situation": ["first"]}
    assert ("what_changes" in questions) == (effect == "replaces")


def test_it_is_not_asked_where_a_form_asks_already(office):
    office.confirm("jobless")
    assert SUBJECT not in list_questions(office, "jobless")
    assert "subject_hint" not in office.read_form("jobless")
    office.confirm("pond", **{"material-m-0": "online"})
    questions = list_questions(office, "pond")
    assert questions["application_text"]["x-show-if"] == {"situation": ["first"]}
    assert questions[SUBJECT]["x-show-if"] == {"situation": ["other"]}


def test_an_import_keeps_the_supervisors_hint_and_declaration(office):
    assert "最多200个字" in office.send("/kiln", office.read_form("kiln") | {"subject_hint": "窑" * 201}).text
    office.confirm("kiln", subject_hint="写明砖窑的位置")
    office.apply(publishing.plan_import(office.database, [KILN | {"promised_days": 2}]))
    assert list_questions(office, "kiln")[SUBJECT]["x-hint"]["zh-Hans"] == "写明砖窑的位置"

    office.confirm("kiln", is_about_applicant_only="1")
    office.apply(publishing.plan_import(office.database, [KILN]))
    office.approve(office.apply_for("kiln", office.become_citizen()))
    assert "写明砖窑的位置" in office.open(f"{URL}/kiln")
    assert "is_about_applicant_only" in office.read_form("kiln")


def test_each_part_of_a_bundle_gets_its_own_subject(office, tmp_path):
    office.publish_bundle(tmp_path, "works", "kiln", "quarry")
    names = [part["fields"][SUBJECT] for part in office.describe("works")["parts"]]
    titles = [list_questions(office, "works")[name]["x-title"]["zh-Hans"] for name in names]
    assert titles == ["申请的具体内容（砖窑生产许可）", "申请的具体内容（采石许可）"]
    joint = office.submit_form("works", form=office.become_citizen() | dict(zip(names, (SITE, "西山"), strict=True)))
    forms = [office.read_case(part["number"])["case"]["form"] for part in joint["parts"]]
    assert [form[SUBJECT] for form in forms] == [SITE, "西山"]


def test_a_published_bundle_does_not_gain_the_question_by_itself(office, tmp_path, monkeypatch):
    parts = [guide("mill", "磨坊许可"), guide("barn", "粮仓许可")]
    with monkeypatch.context() as older_release:
        older_release.setattr(compiler, "add_subject_question", lambda source, *_: source)
        office.publish(*parts)
        office.publish_bundle(tmp_path, "farm", "mill", "barn")
    before = office.describe("farm")
    office.apply(publishing.plan_import(office.database, [part | {"promised_days": 2} for part in parts]))
    assert SUBJECT in list_questions(office, "mill")
    assert office.describe("farm")["version"] == before["version"]
    office.confirm("mill", by_post="1")
    assert list_questions(office, "farm").keys() - before["form"]["properties"].keys() == {
        "delivery",
        "postal_address",
        "postal_code",
    }
    assert office.file("farm", form=office.become_citizen())
