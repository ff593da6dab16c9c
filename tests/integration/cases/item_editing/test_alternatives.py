"""A supervisor makes an imported material optional, or groups materials of which one is enough."""

import html
import re

import pytest

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.no_situation import NO_SITUATION_CODE
from services.cases.catalogue.source import publishing
from services.cases.catalogue.subject_question import SUBJECT
from tests.support.cases.additions import URL, Department
from tests.support.cases.linking import SUPERVISOR, guide

PROOFS = ("调动函", "死亡证明", "判决书")
MOVE = guide("move", "档案转出", *PROOFS, "转出申请表")
GROUP = {"need-m-0": "1", "need-m-1": "1", "need-m-2": "1"}
SITUATIONS = [{"code": code, "name": name} for code, name in (("all", "继承"), ("two", "赠与"), ("one", "买卖"))]
DEED = guide(
    "deed",
    "林权转移",
    {"name": "公证书", "if": {"situation": ["all", "two", "one"]}},
    {"name": "判决书", "if": {"situation": ["all", "two"]}},
    {"name": "调解书", "if": {"situation": ["all"]}},
) | {"situations": SITUATIONS}
GUIDES = [
    MOVE,
    guide("move-east", "档案转出", *PROOFS[:2]) | {"region": "511603"},
    DEED,
    guide("many", "渔船业务", *(f"第{number}号图纸" for number in range(8))),
    guide("few", "渔网业务", *(f"第{number}号图纸" for number in range(7))),
]


@pytest.fixture(scope="module")
def imported(cases_database):
    return Department(cases_database, GUIDES)


@pytest.fixture
def office(imported):
    yield imported
    imported.call("take_back_service_additions", "move", actor=SUPERVISOR)


def find_question(office, code, situation=None):
    for name, question in office.describe(code)["form"]["properties"].items():
        situations = question.get("x-show-if", {}).get("situation", [None])
        if re.fullmatch("one_of_[0-9a-f]+", name) and situation in situations:
            return name
    return None


def list_required(office, code, **answers):
    documents = office.call("get_draft", office.begin(code, **answers))["item"]["documents"]
    return [document["code"] for document in documents if document["required"]]


def test_only_the_chosen_material_is_demanded_and_none_needs_a_reason(office):
    office.confirm("move", **GROUP, **{"need-m-3": "optional"})
    question = find_question(office, "move")
    person = office.become_citizen() | {SUBJECT: "父亲的档案"}
    assert list_required(office, "move", **{question: "m-1"}) == ["m-1"]
    for answers, missing in (({}, question), ({question: "m-1"}, "m-1"), ({question: "none"}, "_reason")):
        with pytest.raises(InvalidInput, match=missing):
            office.apply_for("move", person | answers)
    assert office.apply_for("move", person | {question: "m-1"}, ["m-1"])
    number = office.apply_for("move", person | {question: "none", f"{question}_reason": "单位已经撤销"})
    assert "单位已经撤销" in office.open(f"/cases/{number}")


def test_a_client_that_does_not_know_the_question_hands_in_any_of_them(office):
    office.confirm("move", **GROUP, by_post="1")
    answers = office.become_citizen("city-app") | {"delivery": "post", "postal_address": "幸福路5号"}
    number = office.apply_for("move", answers, ["m-2", "m-3"])
    files = office.sql("SELECT document FROM attachments WHERE number = :number", number=number)
    assert sorted(files) == ["m-2", "m-3"]
    with pytest.raises(InvalidInput, match="_reason"):
        office.apply_for("move", answers | {find_question(office, "move"): "none"}, ["m-3"])


@pytest.mark.parametrize(("uploads", "is_named"), [(["m-3"], True), (["m-2", "m-3"], False)])
def test_the_officer_sees_if_such_a_client_has_handed_in_none(office, uploads, is_named):
    office.confirm("move", **GROUP)
    number = office.apply_for("move", office.become_citizen("city-app"), uploads)
    assert ("需要其中一种，但都没有上传" in office.open(f"/cases/{number}")) == is_named


def test_the_officer_is_warned_after_none_of_these_until_one_arrives(office):
    office.confirm("move", **GROUP)
    question = find_question(office, "move")
    answers = {SUBJECT: "父亲的档案", question: "none", f"{question}_reason": "单位已经撤销"}
    number = office.apply_for("move", office.become_citizen() | answers, ["m-3"])
    assert "调动函、死亡证明、判决书：需要其中一种，但都没有上传" in office.open(f"/cases/{number}")

    office.act(number, "request_correction", note="请向派出所申请", missing=[{"document": "m-1"}])
    office.upload({"number": number}, "m-1", name="scan.png", media_type="image/png")
    office.act(number, "correct", office.citizen)
    assert "需要其中一种" not in office.open(f"/cases/{number}")


def test_each_situation_offers_only_its_own_materials(office):
    office.confirm("deed", **GROUP)
    of_all = find_question(office, "deed", "all")
    of_two = find_question(office, "deed", "two")
    assert office.describe("deed")["form"]["properties"][of_two]["enum"] == ["m-0", "m-1", "none"]
    assert list_required(office, "deed", situation="all", **{of_all: "m-2", of_two: "m-0"}) == ["m-2"]
    assert list_required(office, "deed", situation="two", **{of_two: "m-1"}) == ["m-1"]
    assert list_required(office, "deed", situation="one") == ["m-0"]
    assert list_required(office, "deed", situation=NO_SITUATION_CODE) == []
    assert find_question(office, "deed", "one") is None


def test_another_district_groups_the_materials_that_it_lists(office):
    office.confirm("move", **GROUP)
    question = find_question(office, "move-east")
    assert office.describe("move-east")["form"]["properties"][question]["enum"] == ["m-0", "m-1", "none"]


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"need-m-0": "1", "need-m-1": "2"}, "每组至少要有两种材料"),
        ({"need-m-3": "optional", "material-m-3": "online"}, "只能设为“必须提供”"),
        (GROUP | {"photo": "m-0"}, "只能设为“必须提供”"),
        ({"need-m-9": "optional"}, "请核对"),
    ],
)
def test_a_mistake_is_named_and_nothing_is_saved(office, fields, message):
    before = office.describe("move")
    response = office.send("/move", office.read_form("move") | fields)
    assert response.status_code == 409
    assert message in response.text
    assert office.describe("move") == before


def test_the_preview_shows_the_group_before_it_is_confirmed(office):
    fields = office.read_form("move") | GROUP
    del fields["confirm"]
    preview = html.unescape(re.search('<iframe [^>]*src="([^"]+)"', office.send("/move", fields).text)[1])
    assert "您有以下哪一种材料" in office.open(preview)
    assert find_question(office, "move") is None


def test_an_import_keeps_the_choices_until_it_renames_a_member(office):
    source = guide("heir", "遗属登记", *PROOFS, "户口簿")
    office.publish(source)
    office.confirm("heir", **GROUP, **{"need-m-3": "optional"})
    office.apply(publishing.plan_import(office.database, [source | {"promised_days": 2}]))
    assert list_required(office, "heir") == []

    source["documents"] = {code.replace("m-1", "renamed"): name for code, name in source["documents"].items()}
    office.apply(publishing.plan_import(office.database, [source]))
    assert list_required(office, "heir") == ["m-0", "renamed", "m-2"]
    assert "lapsed" in office.list_suggestions()["heir"]
    assert "同组材料已恢复" in office.open(f"{URL}/heir")
    office.confirm("heir")
    assert "lapsed" not in office.list_suggestions()["heir"]
    assert "m-3" not in list_required(office, "heir")


def test_a_bundle_follows_the_group_of_its_part(office, tmp_path):
    office.publish_bundle(tmp_path, "leaving", "move", "few")
    office.confirm("move", **GROUP)
    required = list_required(office, "leaving", **{find_question(office, "leaving"): "m-1"})
    documents = {document["code"]: document for document in office.describe("leaving")["documents"]}
    assert {documents[code]["name"]["zh-Hans"] for code in required}.intersection(PROOFS) == {"死亡证明"}


def test_it_is_suggested_from_eight_documents_in_one_situation(office):
    suggestions = office.list_suggestions()
    assert "alternatives" in suggestions["many"]
    assert "alternatives" not in suggestions["few"]
    office.confirm("many", **GROUP)
    assert "alternatives" not in office.list_suggestions()["many"]
