"""What a department adds to its imported guides survives imports and releases, and leaves no dead ends."""

import html
import re
from dataclasses import replace

import pytest

from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.catalogue.form_library import load_library
from services.cases.catalogue.no_situation import NO_SITUATION, NO_SITUATION_CODE
from services.cases.catalogue.source import additions_compiler, publishing
from services.cases.catalogue.subject_question import SUBJECT
from tests.support.cases.additions import API_OFFICER, URL, Department
from tests.support.cases.linking import OPERATOR, SUPERVISOR, guide
from tests.support.checks.sql_counter import counting
from tests.support.gateway.item_editing import PageForm

SITUATIONS = {"situations": [{"code": "soldier", "name": "现役军人"}, {"code": "minor", "name": "未成年人"}]}
CARE = guide("care", "异地就医备案", "异地就医申请表")
WELL = guide("well", "水井维修", "维修登记表")
GUIDES = [
    WELL,
    CARE,
    CARE | {"code": "care-east", "region": "511603"},
    guide("visa", "旅游签注", {"name": "监护人同意书", "if": {"situation": ["minor"]}}) | SITUATIONS,
    guide("hive", "养蜂业务") | SITUATIONS,
    guide("pond", "池塘改造", "改造申请表", "水质评定表"),
    guide("jobless", "失业登记"),
    guide("fund", "住房公积金缴存信息查询"),
]


@pytest.fixture(scope="module")
def imported(cases_database):
    return Department(cases_database, GUIDES)


@pytest.fixture
def office(imported):
    yield imported
    imported.call("take_back_service_additions", "care", actor=SUPERVISOR)


def test_opening_does_not_ask_for_the_blank_of_a_replaced_form(office):
    def list_doubts():
        office.refresh()
        (row,) = office.call("list_department_items", WELL["code"], actor=office.officer)["items"]
        return row["doubts"]

    (material,) = WELL["documents"]
    office.run_catalogue("close", "well")
    assert "blank" in list_doubts()
    office.confirm("well", **{f"material-{material}": "online"})
    assert "blank" not in list_doubts()


def test_the_list_leads_to_a_preview_and_one_press_confirms_all_districts(office):
    suggestions = office.list_suggestions()
    assert list(suggestions).index("jobless") < list(suggestions).index("hive")
    assert list(suggestions).index("fund") < list(suggestions).index("pond")
    assert suggestions["fund"] == ["register"]
    assert (suggestions["care"], suggestions["pond"]) == (["form"], ["no-blank"])
    assert f'"{URL}/care"' in office.open("/department/items")
    before = office.describe("care")["form"]

    fields = office.read_form("care")
    assert fields["material-m-0"] == ["upload"]
    fields["asked"].remove("insurance")
    page = office.send("/care", {name: fields[name] for name in fields.keys() - {"confirm"}}).text
    preview = html.unescape(re.search('<iframe [^>]*src="([^"]+)"', page)[1])
    for shown in (office.open(preview), office.open(preview.replace("/form?", "/result?"))):
        assert "就医地" in shown
        assert "参保险种" not in shown
    assert office.describe("care")["form"] == before

    assert "saved=2" in office.send("/care", fields).headers["location"]
    assert office.send("/care", fields).status_code == 409
    assert office.describe("care-east")["result"]["fields"][-2:] == ["care_reason", "care_place"]
    office.send("/care", {"take_back": "1"})
    assert office.describe("care")["form"] == before


def test_a_service_with_a_record_comes_first_whatever_its_name(office):
    office = office.in_department("commerce")
    record = {"result": {"effect": "answers", "record_type": "provident-fund"}}
    office.publish(
        guide("stalls", "摊位业务", "平面图", department="commerce"),
        guide("balance", "我的账本", department="commerce") | record,
    )
    assert list(office.list_suggestions()) == ["balance", "stalls"]


def test_an_import_changes_only_its_limit_and_a_newer_library_nothing(office, monkeypatch):
    office.confirm("care", **{"material-m-0": "online", "by_post": "1"})
    before = office.describe("care")
    assert (before["result"]["delivery"][-1], before["result"]["collection"]) == ("post", "announced")
    entry = load_library()["out-of-area-care"]
    newer = replace(entry.form, asks=entry.form.asks | {"contact": {"title": "当地联系人"}})
    monkeypatch.setitem(load_library(), newer.code, replace(entry, form=newer))

    office.apply(publishing.plan_import(office.database, [CARE | {"promised_days": 2}]))
    office.confirm("care")
    after = office.describe("care")
    assert {key for key in after if after[key] != before[key]} == {"version", "promised_days"}
    assert office.list_suggestions()["care"] == ["newer-form"]
    assert "新增：当地联系人" in office.open(f"{URL}/care")
    office.confirm("care", newer.code)
    assert "contact" in office.describe("care")["form"]["required"]


def test_an_import_reports_a_renamed_material_and_keeps_the_questions(office, tmp_path):
    office = office.in_department("civil-affairs")

    def import_list(material):
        header = "实施编码,事项名称,实施主体,行政区划代码,法定办结时限,承诺办结时限,材料名称"
        (tmp_path / "list.csv").write_text(f"{header}\nbirths,生育登记,民政局,511602,9天,3天,{material}\n", "utf-8")
        return office.run_catalogue("import", tmp_path / "list.csv", "--list", "births")

    import_list("无需材料")
    assert "办事指南写明“无需材料”" in office.open("/items/births")
    assert office.call("set_items_online", True, None, "births", actor=office.officer)["codes"] == ["births"]
    import_list("生育申请表")
    office.confirm("births", **{f"material-{office.document('births')['code']}": "online"})
    assert "choose it again" in import_list("生育登记申请表")
    assert "filled_online" not in office.document("births")
    assert "spouse_name" in office.describe("births")["form"]["properties"]
    assert "lapsed" in office.list_suggestions()["births"]


def test_cases_and_drafts_go_on_across_a_confirmation_and_its_undoing(office):
    person = office.become_citizen()
    earlier = office.apply_for("jobless", person | {SUBJECT: "登记失业"})
    draft = office.begin("jobless", **person)
    office.confirm("jobless")
    assert office.call("get_draft", draft)["draft"]["form"] == person
    later = office.apply_for("jobless", office.example("jobless", **person))
    office.call("take_back_service_additions", "jobless", actor=SUPERVISOR)

    for number in (earlier, later):
        office.act(number, "request_correction", missing=[{"field": "remark"}])
        # This client knows no added questions, and must not erase their answers.
        office.act(number, "correct", replace(office.citizen, client="city-app"), form=person | {"remark": "补充"})
        office.approve_anyway(number, API_OFFICER, action="accept_and_approve")
    assert ["失业时间" in office.read_rows(number) for number in (earlier, later)] == [False, True]


def test_a_decision_that_was_ordered_by_post_is_not_delivered_by_its_download(office):
    office.confirm("jobless", by_post="1")
    answers = office.example("jobless", delivery="post", postal_address="幸福路5号", **office.become_citizen())
    number = office.apply_for("jobless", answers)
    office.approve(number, {"registered_on": "2025-03-01"})
    assert office.read_rows(number)["收件地址"] == "幸福路5号"
    assert office.act(number, "deliver", way="post")["delivered_by"] == "post"


def test_a_bundle_is_still_filed_when_its_part_gets_and_loses_a_form(office, tmp_path):
    office.publish(guide("permit", "暂住业务"), guide("meals", "助餐业务"))
    office.publish_bundle(tmp_path, "both", "permit", "meals")
    for form in ("out-of-area-care", "residence-permit", ""):
        office.confirm("permit", form)
        assert ("care_place" in office.describe("both")["form"]["properties"]) == (form == "out-of-area-care")
        assert office.file("both", form=office.become_citizen("city-app"))


def test_a_lost_card_is_reissued_with_the_guides_own_photo(office, lost_card):
    result = office.describe("lost-card")["result"]
    assert (result["effect"], result["photo"]) == ("replaces", "m-0")
    number = office.apply_for("lost-card", office.example("lost-card", **office.become_citizen()), ["m-0"])
    granted = {"licence_number": "C-1", "valid_until": "2099-12-31", "disability_kind": ["sight"]}
    office.approve(number, granted | {"disability_grade": "second"}, checked=True)
    assert office.read_rows(number)["残疾等级"] == "二级"


@pytest.fixture
def lost_card(office):
    office.publish(guide("lost-card", "残疾人证挂失补办", "照片"))
    office.confirm("lost-card")
    return "lost-card"


def list_upload_types(office, target, document, name):
    """Return the types that the gateway's check lets pass."""
    return office.call("begin_attachment", target, document, name, 1000)["types"]


@pytest.mark.parametrize("client", ["web", "city-app"])
def test_the_chosen_photo_takes_only_pictures(office, lost_card, client):
    draft = office.begin(lost_card, **office.become_citizen(client))
    upload = office.call("begin_attachment", {"draft": draft}, "m-0", "scan.pdf", 1000)
    received = office.call("receive_part", upload["id"], 0, f"{0:012}-{0:016}", 1000, True, None)
    assert upload["types"] == received["types"] == ["jpeg", "png"]


def test_a_stored_pdf_is_no_photo_and_the_officer_asks_for_a_picture(office, lost_card):
    person = office.become_citizen("city-app") | {"held_licence": "paper"}
    draft = office.begin(lost_card, **person)
    office.upload({"draft": draft}, "m-0", name="scan.pdf", media_type="application/pdf")
    number = office.call("submit_application", lost_card, person, draft)["number"]

    granted = {"licence_number": "C-2", "valid_until": "2099-12-31", "disability_kind": ["sight"]}
    granted["disability_grade"] = "second"
    with pytest.raises(InvalidInput, match="/documents/m-0"):
        office.approve(number, granted, checked=True)
    office.act(number, "accept")
    assert "ask_for_photo" in office.open(f"/cases/{number}")
    office.call("ask_for_photo", number, actor=office.officer)
    office.upload({"number": number}, "m-0", name="photo.png", media_type="image/png")
    office.approve(number, granted, checked=True)


def test_a_bundle_takes_only_pictures_for_the_chosen_photo_of_its_part(office, lost_card, tmp_path):
    office.publish_bundle(tmp_path, "cards", "lost-card", "jobless")
    office.refresh()
    person = office.become_citizen("city-app") | {"held_licence": "paper"}
    draft = office.begin("cards", **person)
    assert list_upload_types(office, {"draft": draft}, "m-0", "scan.pdf") == ["jpeg", "png"]
    office.upload({"draft": draft}, "m-0")
    joint = office.call("submit_joint_application", "cards", person, draft)["number"]
    assert list_upload_types(office, {"joint": joint}, "m-0", "again.pdf") == ["jpeg", "png"]


@pytest.mark.parametrize("sent", [{}, {"confirmed": []}, {"confirmed": [], "granted": {}}])
def test_no_client_approves_without_the_added_card_number(office, lost_card, sent):
    number = office.apply_for(lost_card, office.become_citizen("city-app") | {"held_licence": "paper"}, ["m-0"])
    with pytest.raises(InvalidInput, match="/granted/licence_number"):
        office.act(number, "accept_and_approve", API_OFFICER, **sent)


def test_the_application_stands_for_the_ticked_forms(office):
    assert "material" not in PageForm(office.open(URL), "materials").fields
    ticked = PageForm(office.send("?q=改造", {"tick_all": "1"}).text, "materials").fields
    assert ticked["material"] == ["pond:m-0"]
    office.send("", ticked | {"state": "online"})

    answers = office.become_citizen() | {"application_text": "清淤"}
    online = office.apply_for("pond", answers, ["m-1"], confirmations=["m-0"])
    uploaded = office.apply_for("pond", office.become_citizen("city-app"), ["m-0", "m-1"])
    for number in (online, uploaded):
        assert office.act(number, "accept_and_approve", API_OFFICER, confirmed=[])["decision"] == "approved"
    office.send("?tab=online", ticked | {"state": "signed"})
    assert office.document("pond")["signed_on_paper"]
    office.send("?tab=signed", ticked | {"state": "upload"})
    assert "application_text" not in office.describe("pond")["form"]["properties"]


def test_none_of_these_needs_an_explanation_warns_the_officer_and_is_not_printed(office):
    answers = office.become_citizen() | {"situation": NO_SITUATION_CODE, SUBJECT: "赴澳门旅游"}
    with pytest.raises(InvalidInput, match="situation_explanation"):
        office.apply_for("visa", answers)
    number = office.apply_for("visa", answers | {"situation_explanation": "普通成年人"})
    assert "没有要求任何材料" in office.open(f"/cases/{number}")
    office.approve(number)
    assert NO_SITUATION not in str(office.call("download_result", number, "zh-Hans"))


def test_none_of_these_waits_for_its_effect_where_the_situations_differ(office):
    (family,) = office.call("list_families", "unknown", "养蜂", actor=SUPERVISOR)["families"]
    changes = {"new_type": "养蜂证", "held_by": "person", "effects": {"soldier": "ends", "minor": "issues"}}
    office.call("confirm_family", [family["members"][0]["id"]], changes, actor=SUPERVISOR)
    office.call("publish_document_links", actor=SUPERVISOR)
    assert len(office.describe("hive")["situations"]) == 2
    assert office.list_suggestions()["hive"] == ["situation"]

    office.confirm("hive", other_effect="issues")
    assert office.catalogue.get("hive").result.effect_for({"situation": NO_SITUATION_CODE}) == "issues"
    assert office.call("list_families", "confirmed", actor=OPERATOR)["outdated"] == 0


def test_one_press_adds_the_situation_to_what_release_0_8_has_published(office, monkeypatch):
    with monkeypatch.context() as older_release:
        older_release.setattr(additions_compiler, "lacks_no_situation", lambda _: False)
        office.publish(guide("older", "探亲签注") | SITUATIONS)
    assert len(office.describe("older")["situations"]) == 2
    assert 'name="situations"' in office.open("/department/items")
    assert "saved=1" in office.send("", {"situations": "1"}).headers["location"]
    assert office.describe("older")["situations"][-1]["code"] == NO_SITUATION_CODE


def test_a_batch_of_situations_says_how_many_services_are_left(office, monkeypatch):
    with monkeypatch.context() as older_release:
        older_release.setattr(additions_compiler, "lacks_no_situation", lambda _: False)
        office.publish(guide("elder", "逗留签注") | SITUATIONS)
        office.publish(guide("oldest", "商务签注") | SITUATIONS)
    monkeypatch.setattr("services.cases.item_editing.additions.commands._BATCH_SIZE", 1)
    first = office.call("add_no_situation", actor=SUPERVISOR)
    last = office.call("add_no_situation", first["next"], actor=SUPERVISOR)
    assert [(added["count"], added["left"]) for added in (first, last)] == [(1, 1), (1, 0)]


def test_editors_preview_and_only_the_departments_supervisor_confirms(office):
    editor = replace(SUPERVISOR, roles=("officer", "editor"))
    found = office.call("get_service_additions", "care", actor=editor)
    for request in (
        ("confirm_service_additions", "care", found["choices"], found["revision"]),
        ("take_back_service_additions", "care"),
        ("replace_form_materials", ["care:m-0"], "upload", "online"),
    ):
        with pytest.raises(NotPermitted):
            office.call(*request, actor=editor)
        with pytest.raises(NotFound):
            office.call(*request, actor=replace(SUPERVISOR, department="commerce"))
    for wrong in ({"form": "passport"}, {"photo": "m-0"}, {"replaced": ["m-9"]}, {"other_effect": "pays"}):
        with pytest.raises(InvalidInput):
            office.call("confirm_service_additions", "care", found["choices"] | wrong, "", actor=OPERATOR)


def test_query_count_of_the_list_of_forms_is_constant(office):
    office = office.in_department("education")
    query_counts = []
    for rows, name in enumerate(("入学", "转学"), 1):
        office.publish(guide(f"school-{rows}", f"{name}业务", f"{name}申请表", department="education"))
        # the first call loads the new catalogue
        for _ in range(2):
            with counting(office.database) as statements:
                listed = office.call("list_form_materials", actor=office.officer)
        assert len(listed["materials"]) == rows
        query_counts.append(len(statements))
    assert query_counts[0] == query_counts[1] > 0
