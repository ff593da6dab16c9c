"""People confirm links on the real pages and with the command, and applicants upload less."""

import csv
import json
import math
import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from gateway.web import batch_progress
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, ServiceUnavailable
from services.cases.catalogue import cache
from services.cases.catalogue.links import model
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_validation import check_files
from services.cases.item_editing.linking import commands, family_rows, materials
from tests.support.cases.linking import COMPANY, OPERATOR, PERSON, SUPERVISOR, LinkDriver, guide
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.checks.sql_counter import counting
from tests.support.factories.official_lists import as_workbook, with_marks
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client

GUIDES = [
    guide("pond", "养殖证核发", "营业执照副本"),
    guide("stall", "摊位登记", "营业执照副本", department="commerce"),
    guide("boat", "渔船登记", "居民身份证", "渔业捕捞许可证", "=船照"),
    guide("funeral", "丧葬补助申领", "居民身份证"),
]


@pytest.fixture(scope="module")
def imported(cases_database):
    return LinkDriver(cases_database, GUIDES)


@pytest.fixture
def city(imported):
    with imported.database.transaction() as session:
        session.execute(text("DELETE FROM document_links"))
    commands.publish_all(imported.database)
    return imported


def test_one_press_spares_a_company_its_licence_until_the_link_is_taken_back(city, monkeypatch):
    monkeypatch.setattr(commands, "BATCH_SIZE", 1)
    monkeypatch.setattr(batch_progress, "REPORT_SECONDS", math.inf)
    page = city.pages.get("/department/document-links").text
    assert "2 个事项中的 2 份材料" in page
    ticked = PageForm(page, "group-company-licence").fields
    assert "count=2" in city.post("", ticked).headers["location"]
    assert city.post("", ticked).status_code == 409

    number = city.file("pond", COMPANY, documents=[])
    draft = str(uuid.uuid4())
    city.call("save_draft", draft, "pond", {}, 0, actor=COMPANY)
    assert city.call("get_draft", draft, actor=COMPANY)["documents"]["missing"] == []
    with pytest.raises(InvalidInput, match="/documents/m-0"):
        city.file("pond", PERSON, documents=[])

    city.post("", {"take_back": city.row("confirmed", "营业执照")})
    with pytest.raises(InvalidInput, match="/documents/m-0"):
        city.file("pond", COMPANY, documents=[])
    assert city.call("list_documents", {"number": number}, actor=COMPANY)["missing"] == []
    assert "由企业账号申报" in staff_client(city.replica, "agriculture").get(f"/cases/{number}").text


def test_if_publishing_times_out_the_page_says_what_is_saved_and_offers_to_go_on(city, monkeypatch):
    def time_out(*_):
        raise ServiceUnavailable("cases")

    monkeypatch.setattr(commands, "publish_batch", time_out)
    response = city.post("", {"row": city.row("sure", "营业执照")})
    assert response.status_code == 303
    page = city.pages.get(response.headers["location"]).text
    assert "已保存" in page
    assert "更新了 0 个事项" not in page, "the call that timed out may still save its batch"
    assert "还有 2 个事项" in page


def test_imports_keep_links_also_if_they_were_planned_before(city):
    planned = publishing.plan_import(city.database, [guide("net", "渔网登记", "渔业捕捞许可证")])
    assert city.call("get_catalogue_readiness", actor=OPERATOR)["materials_to_link"] == 4
    assert city.run("--confirm-sure")[0] == 0
    city.apply(planned)
    assert city.document("net")["proofs"] == city.document("boat", 1)["proofs"]
    assert city.call("get_catalogue_readiness", actor=OPERATOR)["materials_to_link"] == 0
    assert not city.apply(publishing.plan_import(city.database, GUIDES))
    assert city.apply(publishing.plan_import(city.database, [GUIDES[0] | {"promised_days": 2}])) == ["pond"]
    assert city.document("pond")["holder"] == "applicant"


def test_a_service_about_a_death_is_decided_by_itself(city):
    city.run("--confirm-sure")
    assert "is_own_id" not in city.document("funeral")
    path = f"/edit?row={city.row('unsure', '身份证')}"
    fields = PageForm(city.pages.get(f"/department/document-links{path}").text, "link").fields
    for wrong in ({"new_type": "证"}, {"holder": "cat"}, {"types": ""}):
        assert city.post(path, fields | wrong).status_code == 422
    city.post(path, fields | {"holder": "other"})
    assert [city.document(code)["holder"] for code in ("funeral", "boat")] == ["other", "applicant"]


def test_a_card_that_release_0_5_has_wrongly_waived_is_asked_for_again(city, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(model, "find_parties", lambda _: {"": model.Parties.ONE})
        commands.publish_all(city.database)
    assert city.document("funeral")["is_own_id"]
    assert "1 services updated" in city.run("--publish")[1]
    assert "is_own_id" not in city.document("funeral")


def test_a_supervisor_decides_only_for_their_own_services(city):
    row = city.row("sure", "营业执照", SUPERVISOR)
    editor = Actor("eve", "web", roles=("officer", "editor"), department="agriculture")
    for actor in (PERSON, editor):
        for request in (
            ("list_document_links", "sure"),
            ("confirm_document_links", [row]),
            ("publish_document_links",),
        ):
            with pytest.raises(NotPermitted):
                city.call(*request, actor=actor)
    with pytest.raises(NotFound):
        city.call("save_document_link", row, [], "other", "", "stall", actor=SUPERVISOR)
    city.call("confirm_document_links", [row], actor=SUPERVISOR)
    assert "还有 1 个事项" in city.pages.get("/department/document-links").text
    city.post("", {"publish": "1"})
    assert [city.document(code).get("holder") for code in ("pond", "stall")] == ["applicant", None]
    city.run("--confirm-sure")
    with pytest.raises(NotPermitted):
        city.call("take_back_document_link", city.row("confirmed", "身份证", SUPERVISOR), actor=SUPERVISOR)


def test_a_sheet_is_saved_whole_or_not_at_all(city, tmp_path):
    sheet = tmp_path / "links.csv"
    printed = city.run()[1].replace("营业执照,申请人,", "营业执照,申请人,是")
    sheet.write_text(printed.replace("'=船照,,,", "'=船照,渔船证书,配偶,是"))
    status, _, errors = city.run(str(sheet))
    assert status
    assert "there is no type 渔船证书" in errors
    assert "holder" not in city.document("pond")
    assert "3 services updated" in city.run(str(sheet), "--add-type", "渔船证书")[1]
    listed = {entry["names"][0]: entry for entry in json.loads(city.run("--json")[1])}
    assert (listed["=船照"]["types"], listed["=船照"]["holder"]) == (["渔船证书"], "spouse")
    assert [entry["is_sure"] for entry in (listed["居民身份证"], *listed["居民身份证"]["exceptions"])] == [True, False]


def test_a_struck_row_of_a_sheet_is_named_or_skipped(city, tmp_path):
    printed = city.run()[1].replace("'=船照,,,", "'=船照,船检证书,配偶,是").lstrip("\ufeff")
    table = [["材料关联"], *csv.reader(printed.splitlines())]
    line = next(line for line, cells in enumerate(table, 1) if "船检证书" in cells)
    sheet = tmp_path / "links.xlsx"
    sheet.write_bytes(with_marks(as_workbook(table), struck=[line]))
    errors = city.run(str(sheet))[2]
    assert f"Read although struck through: row {line}" in errors
    assert "there is no type 船检证书" in errors
    assert "0 names decided" in city.run(str(sheet), "--skip-hidden")[1]


def test_an_editor_sees_the_link_and_can_name_another_holder(city):
    city.run("--confirm-sure")
    editor = staff_client(city.replica, "agriculture")
    url = "/department/items/boat/documents?open=document-m-1"
    page = editor.get(url).text
    assert "按材料关联：渔业捕捞许可证" in page
    assert "其他部门提供" not in page
    editor.post(url, data=PageForm(page, "editor").fields | {"document-m-1.holder": "spouse"}, headers=HEADERS)
    draft = city.call("get_item_draft", "boat", actor=SUPERVISOR)
    written = draft["source"]["documents"]["m-1"]
    assert (written["holder"], written["proofs"]) == ("spouse", city.document("boat", 1)["proofs"])
    assert city.call("review_item_draft", "boat", "submit", draft["revision"], actor=SUPERVISOR) == "submitted"


def test_a_bundle_waives_the_licence_only_where_each_part_does(city, tmp_path):
    path = tmp_path / "farm.yaml"
    bundle = {"code": "farm", "name": "开渔场", "department": "agriculture", "region": "511602", "audience": "any"}
    path.write_text(json.dumps(bundle | {"summary": "一次办好", "parts": [{"item": "pond"}, {"item": "stall"}]}))
    with city.database.transaction() as session:
        report = check_files([path], [item.description for item in cache.load(session).all()])
    city.apply(publishing.plan_files(city.database, report.files))
    city.run("--confirm-sure")
    number = city.file("farm", COMPANY, documents=[])
    assert city.call("list_documents", {"joint": number}, actor=COMPANY)["missing"] == []
    assert city.post(f"/edit?row={city.row('confirmed', '营业执照')}", {"no_link": "1", "item": "stall"}).is_redirect
    with pytest.raises(InvalidInput, match="/documents/m-0"):
        city.file("farm", COMPANY, documents=[])


def test_more_links_take_no_more_statements(city):
    def count_rows_and_statements():
        city.replica.call("refresh_catalogue")
        with counting(city.database) as statements:
            groups = city.replica.call("list_document_links", "confirmed", "", actor=OPERATOR)["groups"]
        return sum(len(group["rows"]) for group in groups), len(statements)

    city.post("", PageForm(city.pages.get("/department/document-links").text, "group-company-licence").fields)
    few, for_few = count_rows_and_statements()
    city.run("--confirm-sure")
    many, for_many = count_rows_and_statements()
    assert 0 < few < many
    assert for_many == for_few


def test_a_link_that_release_0_6_has_applied_to_both_parties_is_published_again(city, monkeypatch):
    city.publish(guide("sale", "房屋买卖登记", "申请人身份证明"))
    with monkeypatch.context() as patch:
        patch.setattr(model, "find_parties", lambda _: {"": model.Parties.ONE})
        city.call("confirm_document_links", [city.row("sure", "申请人身份证明")], actor=SUPERVISOR)
        commands.publish_all(city.database)
    assert city.document("sale")["is_own_id"]
    city.run("--publish")
    assert (city.document("sale")["holder"], city.document("sale").get("is_own_id")) == ("other", None)
    assert city.call("list_document_links", "confirmed", actor=OPERATOR)["outdated"] == 0


def test_a_link_is_limited_to_the_situations_in_which_it_means_the_applicant(city):
    situations = [{"code": "own", "name": "本人申请"}, {"code": "dead", "name": "本人死亡"}]
    city.publish(guide("card", "老年证注销", "居民身份证") | {"situations": situations})
    assert city.run("--confirm-sure")[0] == 0
    assert (city.document("card")["holder"], city.document("card")["own_in"]) == ("applicant", ["own"])
    assert city.call("list_document_links", "confirmed", actor=OPERATOR)["outdated"] == 0


IN_PERSON = replace(PERSON, acr=3)


def account_for(form, **more):
    """Return the facts of a verified account with the name and the number in this form."""
    verification = {"method": "counter", "at": "2026-03-02T09:30:00+00:00"}
    known = {"name": form.get("full_name", ""), "is_name_confirmed": True, "verification": verification}
    return known | {"documents": [["id_number", form["id_number"]]] if "id_number" in form else []} | more


def edit(city, state, name, form):
    path = f"/edit?row={city.row(state, name)}"
    return path, PageForm(city.pages.get(f"/department/document-links{path}").text, form).fields


def test_a_confirmed_split_asks_only_for_what_is_left(city):
    city.publish(guide("home", "住房补贴申领", "夫妻双方身份证"))
    city.run("--confirm-sure")
    assert "is_split" not in city.document("home")
    assert "配偶身份证" in city.pages.get("/department/document-links?tab=unsure").text
    path, fields = edit(city, "unsure", "夫妻", "parts")
    for wrong in ({"part-1-name": fields["part-0-name"]}, {"part-0-holder": "other"}, {"part-1-name": "证" * 81}):
        assert city.post(path, fields | wrong | {"split": "1"}).status_code == 422
    assert city.post(path, fields | {"split": "1"}).is_redirect
    assert city.call("list_document_links", "confirmed", actor=OPERATOR)["outdated"] == 0

    spouses = city.document("home", 2)["code"]
    form = city.example("home")
    with pytest.raises(InvalidInput) as refused:
        city.file("home", IN_PERSON, form=form, account=account_for(form), documents=[])
    assert [fault["pointer"] for fault in refused.value.faults] == [f"/documents/{spouses}"]
    draft = str(uuid.uuid4())
    city.call("begin_draft", draft, "home", account_for(form), actor=IN_PERSON)
    assert city.call("get_draft", draft, actor=IN_PERSON)["documents"]["missing"] == [spouses]
    clerk = replace(IN_PERSON, client="hall", channel="hall", act="clerk")
    number = city.file("home", clerk, form=form, account=account_for(form))
    desk = staff_client(city.replica, "agriculture").get(f"/cases/{number}").text
    assert "配偶身份证" in desk
    assert 'value="m-0"' not in desk
    assert "属于“夫妻双方身份证”" in city.pages.get("/items/home").text

    city.post("", {"take_back": city.row("confirmed", "夫妻")})
    assert len(city.call("get_item", "home", actor=PERSON)["documents"]) == 1


def test_whoever_files_for_a_company_is_not_the_person_that_a_part_names(city):
    city.publish(guide("care", "异地就医确认", "本人及经办人身份证") | {"audience": "any"})
    path, fields = edit(city, "unsure", "本人及经办人", "parts")
    assert city.post(path, fields | {"split": "1"}).is_redirect
    form = city.example("care")
    account = account_for(form, company={"name": "棋社", "credit_code": "", "address": "", "is_deregistered": False})
    assert city.file("care", IN_PERSON, form=form, account=account_for(form), documents=[])
    with pytest.raises(InvalidInput, match=f"/documents/{city.document('care', 1)['code']}"):
        city.file("care", replace(COMPANY, acr=3), form=form, account=account, documents=[])


def test_a_company_is_spared_a_plain_id_card_only_once_an_editor_has_said_whose_it_is(city):
    city.publish(guide("care", "异地就医确认", "身份证"))
    form = city.example("care")
    account = account_for(form, company={"name": "棋社", "credit_code": "", "address": "", "is_deregistered": False})
    member = replace(COMPANY, acr=3)
    assert city.file("care", IN_PERSON, form=form, account=account_for(form), documents=[])
    with pytest.raises(InvalidInput, match="/documents/m-0"):
        city.file("care", member, form=form, account=account, documents=[])
    city.publish(
        guide("care", "异地就医确认", {"name": "身份证", "holder": "applicant", "proofs": ["resident-identity-card"]})
    )
    assert city.file("care", member, form=form, account=account, documents=[])


def test_a_sheet_has_parts_and_situations(city, tmp_path):
    situations = [{"code": "own", "name": "本人申请"}, {"code": "kin", "name": "随子女居住"}]
    city.publish(guide("flat", "租房补贴申领", "结婚证、户口簿") | {"situations": situations})
    listed = {entry["names"][0]: entry for entry in json.loads(city.run("--json")[1])}["结婚证、户口簿"]
    assert (listed["types"], listed["is_sure"]) == ([], False)
    assert listed["parts"][1] == {"name": "户口簿", "types": ["居民户口簿"], "holder": "applicant"}

    headings, *rows = csv.reader(city.run()[1].lstrip("\ufeff").splitlines())
    row = dict(zip(headings, next(row for row in rows if row[0] == "结婚证、户口簿"), strict=True))
    sheet = tmp_path / "links.csv"
    for own_in, is_saved in (("没有", False), ("随子女居住", True)):
        answered = row | {"确认": "是", "仅限事项编码": "flat", "属于本人的情形": own_in}
        sheet.write_text(f"{','.join(answered)}\n{','.join(answered.values())}\n")
        assert (city.run(str(sheet))[0] == 0) is is_saved
    assert [city.document("flat", index)["own_in"] for index in (1, 2)] == [["kin"], ["kin"]]


def test_no_filled_cell_of_a_sheet_is_ignored_silently(city, tmp_path):
    city.publish(guide("flat", "租房补贴申领", "身份证（承租公房的附租赁合同）"))
    printed, sheet = city.run()[1], tmp_path / "links.csv"
    headings, *rows = csv.reader(printed.lstrip("\ufeff").splitlines())
    row = dict(zip(headings, next(row for row in rows if "承租" in row[0]), strict=True))

    def send(cells, beside=""):
        sheet.write_text(f"{','.join(row)}\n{','.join((row | cells).values())},{beside}\n")
        status, _, errors = city.run(str(sheet))
        return status, errors

    sheet.write_text(printed)
    assert "warning" not in city.run(str(sheet))[2]
    parts = {"组成部分": "身份证=居民身份证=申请人；租赁合同"}
    assert "is read unless it is 是: 2" in send(parts)[1]
    assert ", column L" in send({}, beside="请再核对")[1]
    status, errors = send(parts | {"确认": "是", "证照类型": "居民身份证"})
    assert (status, "clear one of them" in errors) == (2, True)
    assert send({"确认": "是", "证照类型": "", "组成部分": "身份证=居民身份证=申请人；租赁合同==配偶"})[0] == 2
    status, errors = send(parts | {"确认": "是", "证照类型": "", "持证人": "配偶"})
    assert (status, "does not apply to this row: 持证人" in errors) == (0, True)


def test_a_doubtful_situation_is_asked_about_and_stays_an_upload_until_then(city):
    situations = [{"code": "own", "name": "本人申请"}, {"code": "visit", "name": "探亲"}]
    city.publish(guide("trip", "通行签注", "往来台湾通行证") | {"situations": situations, "audience": "individual"})
    city.run("--confirm-sure")
    assert city.document("trip")["own_in"] == ["own"]
    path, fields = edit(city, "unsure", "往来台湾", "link")
    assert city.post(path, fields | {"own_in": []}).status_code == 422
    assert city.post(path, fields | {"own_in": ["in-other"]}).status_code == 400
    assert city.post(path, fields | {"own_in": ["in-own", "in-visit"]}).is_redirect
    assert (city.document("trip")["holder"], city.document("trip").get("own_in")) == ("applicant", None)
    assert not city.call("list_document_links", "unsure", "往来台湾", actor=OPERATOR)["groups"]


def test_only_the_representative_at_level_3_needs_no_card(city):
    city.publish(guide("grant", "农机补贴申领", "法定代表人身份证") | {"audience": "organisation"})
    city.run("--confirm-sure")
    form = city.example("grant")
    company = {
        "name": form["company_name"],
        "credit_code": form["credit_code"],
        "address": "",
        "is_deregistered": False,
    }
    managers = account_for(form, company=company | {"representative": form.get("representative", "")})
    own = managers | {"is_representative": True}
    present = replace(COMPANY, acr=3)
    for actor, account in ((COMPANY, own), (present, managers), (present, own | {"verification": None})):
        with pytest.raises(InvalidInput, match="/documents/m-0"):
            city.file("grant", actor, form=form, account=account, documents=[])

    draft = str(uuid.uuid4())
    city.call("begin_draft", draft, "grant", own, actor=present)
    assert city.call("get_draft", draft, actor=present)["documents"]["missing"] == []
    assert city.call("get_draft", draft, actor=replace(present, act="colleague"))["documents"]["missing"] == ["m-0"]
    number = city.file("grant", present, form=form, account=own, documents=[])
    assert "由法定代表人本人申报" in staff_client(city.replica, "agriculture").get(f"/cases/{number}").text


def test_a_bundle_waives_the_card_if_all_its_parts_would(city, tmp_path):
    city.publish(guide("rod", "垂钓登记", "居民身份证"), guide("hut", "看护房登记", "居民身份证"))
    path = tmp_path / "lake.yaml"
    bundle = {"code": "lake", "name": "湖边一件事", "department": "agriculture", "region": "511602", "audience": "any"}
    path.write_text(json.dumps(bundle | {"summary": "一次办好", "parts": [{"item": "rod"}, {"item": "hut"}]}))
    with city.database.transaction() as session:
        report = check_files([path], [item.description for item in cache.load(session).all()])
    city.apply(publishing.plan_files(city.database, report.files))
    form = city.example("lake")
    number = city.file("lake", IN_PERSON, form=form, account=account_for(form), documents=[])
    assert city.call("list_documents", {"joint": number}, actor=IN_PERSON)["missing"] == []
    for actor, account in ((PERSON, account_for(form)), (IN_PERSON, account_for(form, name="别人"))):
        with pytest.raises(InvalidInput, match="/documents/m-0"):
            city.file("lake", actor, form=form, account=account, documents=[])


@pytest.mark.attack("officers get around their office's signing rule")
def test_under_a_signing_rule_only_a_signer_changes_what_an_automatic_service_takes_as_proof(city):
    automatic = {"kind": "licence", "audience": "individual", "automatic": {"assurance": 2}, "online": True}
    city.publish(guide("hive", "养蜂登记", "蜂农证", department="bees") | automatic | {"result": {"effect": "issues"}})
    supervisor = replace(SUPERVISOR, department="bees")
    signer = replace(supervisor, subject="head")
    set_rule(city.database, signers=[signer], department="bees")
    pages = staff_client(city.replica, "bees", supervisor.roles)
    (state,) = city.call("list_document_links", "sure", actor=supervisor)["counts"]
    row = city.row(state, "蜂农证", supervisor)
    fields = {"types": "resident-identity-card", "holder": "applicant"}

    refusal = pages.post(f"/department/document-links/edit?row={row}", data=fields, headers=HEADERS)
    assert (refusal.status_code, "只有签发人" in refusal.text) == (409, True)
    assert "is_own_id" not in city.document("hive")

    city.call("save_document_link", row, ["resident-identity-card"], "applicant", actor=signer)
    city.call("publish_document_links", actor=signer)
    assert city.document("hive")["is_own_id"]
    taken_back = {"take_back": city.row("confirmed", "蜂农证", supervisor)}
    assert pages.post("/department/document-links", data=taken_back, headers=HEADERS).status_code == 409


def test_a_supervisors_pages_read_no_sources_of_other_departments(city, monkeypatch):
    read = []
    for module in (materials, family_rows):
        split = module.split_by_region
        monkeypatch.setattr(module, "split_by_region", lambda source, split=split: read.append(source) or split(source))
    city.call("list_document_links", "sure", actor=SUPERVISOR)
    city.call("list_families", "sure", actor=SUPERVISOR)
    assert {source["department"] for source in read} == {"agriculture"}


def test_waiting_materials_are_counted_again_only_after_a_change(city):
    def count():
        with counting(city.database) as statements:
            waiting = city.call("get_catalogue_readiness", actor=OPERATOR)["materials_to_link"]
        return waiting, any("json_to_record(source)" in statement for statement in statements)

    waiting, _ = count()
    assert count() == (waiting, False)
    city.call("confirm_document_links", [city.row("sure", "营业执照")], actor=OPERATOR)
    assert count() == (waiting, True)
    commands.publish_all(city.database)
    assert count() == (waiting - 2, True)


@pytest.mark.parametrize(("method", "state"), [("list_document_links", "sure"), ("list_families", "proposed")])
def test_an_operators_list_reads_the_sources_again_only_after_a_change(city, method, state):
    def reads_sources(query=""):
        with counting(city.database) as statements:
            city.call(method, state, query, actor=OPERATOR)
        return any("json_to_record(source)" in statement for statement in statements)

    reads_sources()
    assert not reads_sources("许可")
    city.call("confirm_document_links", [city.row("sure", "营业执照")], actor=OPERATOR)
    assert reads_sources()
    assert not reads_sources()
    commands.publish_all(city.database)
    assert reads_sources()
