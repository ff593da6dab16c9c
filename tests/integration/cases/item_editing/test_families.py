"""Departments confirm families on the real pages, with the command and in the editor."""

from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.catalogue.source import publishing
from services.cases.item_editing.linking import commands
from tests.support.cases.linking import OPERATOR, PERSON, SUPERVISOR, LinkDriver, guide
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client

URL = "/department/document-links/families"
GUIDES = [
    guide("new", "养蜂证核发", "养蜂证"),
    guide("change", "养蜂证变更", "原养蜂证（工作证）"),
    guide("end", "养蜂证注销", "《养蜂证》旧证"),
    guide("insured", "社会保险参保证明查询打印", "申请表"),
    guide("contract", "集体合同备案", "申请表"),
    guide("deed", "不动产权证书核发", "申请表"),
    guide("stall", {"zh-Hans": "摊位登记", "en": "Register a stall"}, "申请表", department="commerce")
    | {
        "situations": [
            {"code": "open", "name": "开业"},
            {"code": "close", "name": {"zh-Hans": "停业", "en": "Giving up"}},
        ]
    },
]


@pytest.fixture(scope="module")
def imported(cases_database):
    return LinkDriver(cases_database, GUIDES, "families")


@pytest.fixture
def city(imported):
    with imported.database.transaction() as session:
        session.execute(text("DELETE FROM result_links"))
        session.execute(text("UPDATE document_types SET held_by = NULL"))
    commands.publish_all(imported.database)
    return imported


def list_rows(city, state, name):
    (family,) = city.call("list_families", state, name, actor=OPERATOR)["families"]
    return [member["id"] for member in family["members"]]


def get_result(city, code):
    return city.call("get_item", code, actor=PERSON)["result"]


def test_a_family_is_confirmed_survives_an_import_and_is_taken_back(city):
    before = get_result(city, "new")
    form = PageForm(city.pages.get(f"{URL}?q=养蜂").text, "family-1").fields
    assert city.post("/families", form).status_code == 422
    form |= {"row": list_rows(city, "proposed", "养蜂"), "held_by": "either"}
    assert "count=3" in city.post("/families", form).headers["location"]
    assert city.post("/families", form).status_code == 409

    assert city.apply(publishing.plan_import(city.database, [GUIDES[0] | {"promised_days": 2}, *GUIDES[1:]])) == ["new"]
    results = [get_result(city, code) for code in ("new", "change", "end")]
    assert [result["effect"] for result in results] == ["issues", "replaces", "ends"]
    assert {result["code"] for result in results} == set(city.document("change")["proofs"])
    assert city.document("end")["proofs"] == city.document("change")["proofs"]
    assert results[0]["granted"]["required"] == ["licence_number", "valid_until"]
    assert not city.document("new")["required"]
    assert city.call("list_families", "confirmed", actor=OPERATOR)["outdated"] == 0

    city.post("/families", {"row": list_rows(city, "confirmed", "养蜂"), "unlimited": "1"})
    assert get_result(city, "new")["granted"]["required"] == ["licence_number"]
    city.post("/families", {"row": list_rows(city, "confirmed", "养蜂"), "take_back": "1"})
    assert get_result(city, "new") == before


def test_the_page_asks_once_who_holds_a_type_of_the_citys_own(city):
    assert 'name="held_by"' not in city.pages.get(f"{URL}?q=不动产").text
    page = city.pages.get(f"{URL}?q=养蜂").text
    form = PageForm(page, "family-1").fields
    assert 'name="held_by"' in page
    assert "held_by" not in form
    first, *others = list_rows(city, "proposed", "养蜂")
    assert city.post("/families", form | {"row": first}).status_code == 422
    assert city.post("/families", form | {"row": first, "held_by": "child"}).status_code == 422
    assert list_rows(city, "proposed", "养蜂") == [first, *others]

    assert city.post("/families", form | {"row": first, "held_by": "company"}).status_code == 303
    assert get_result(city, "new")["fields"][:2] == ["company_name", "credit_code"]
    assert 'name="held_by"' not in city.pages.get(f"{URL}?q=养蜂").text
    assert city.post("/families", {"row": list_rows(city, "proposed", "养蜂")}).status_code == 303
    city.apply(publishing.plan_import(city.database, GUIDES))
    assert {get_result(city, code)["held_by"] for code in ("new", "change", "end")} == {"company"}

    edit = f"/edit?row={list_rows(city, 'confirmed', '养蜂')[-1]}"
    form = PageForm(city.pages.get(URL + edit).text, "effects").fields
    assert city.post(f"/families{edit}", form | {"held_by": "person"}).status_code == 303
    assert get_result(city, "new")["held_by"] == "person"
    assert "company_name" not in get_result(city, "new")["fields"]
    assert city.call("list_families", "confirmed", actor=OPERATOR)["outdated"] == 0


def test_the_command_warns_of_a_missing_holder_and_the_sheet_supplies_it(city, tmp_path):
    assert "who holds 养蜂证" in city.run("--confirm", "养蜂证")[2]
    assert "held_by" not in get_result(city, "new")
    sheet = tmp_path / "families.csv"
    head = "证照类型,作用,长期有效,交回原证,确认,情形,事项编码,持证人\n养蜂证,核发,,,是,,new|,单位\n"
    sheet.write_text(f"{head}养蜂证,注销,,,是,,end|,个人\n")
    assert "the same in all rows" in city.run(str(sheet))[2]
    sheet.write_text(head)
    assert "3 services updated" in city.run(str(sheet))[1]
    assert city.run()[1].count(",单位") == 3


def test_the_command_takes_the_holder(city):
    city.run("--confirm", "养蜂证", "--held-by", "company")
    assert get_result(city, "new")["held_by"] == "company"


def test_enquiries_and_reports_are_proposed_confirmed_and_kept_by_an_import(city):
    assert "effect" not in get_result(city, "insured")
    rows = [*list_rows(city, "proposed", "参保"), *list_rows(city, "proposed", "集体合同")]
    assert "直接查看本人的记录" in city.pages.get(f"{URL}?q=参保", headers={"Accept-Language": "zh-CN"}).text
    form = PageForm(city.pages.get(f"{URL}/edit?row={rows[0]}").text, "effects").fields
    assert form["record_type"] == ["social-insurance"]
    assert city.post(f"/families/edit?row={rows[0]}", form | {"record_type": "unknown"}).status_code == 422
    city.post("/families", {"row": rows})
    assert "insured" in city.apply(
        publishing.plan_import(city.database, [row | {"promised_days": 1} for row in GUIDES])
    )
    assert get_result(city, "insured").items() >= {"effect": "answers", "record_type": "social-insurance"}.items()
    assert get_result(city, "contract")["name"]["zh-Hans"] == "备案回执"
    assert city.call("list_families", "confirmed", actor=OPERATOR)["outdated"] == 0
    city.apply(publishing.plan_import(city.database, GUIDES))


def test_an_enquiry_in_the_sheet_needs_a_known_record_type(city, tmp_path):
    sheet = tmp_path / "families.csv"
    confirmed = city.run()[1].replace("查询出证,,,", "查询出证,,,是")
    sheet.write_text(confirmed.replace(",social-insurance,", ",x,"), "utf-8")
    assert "provident-fund" in str(city.run(str(sheet)))
    sheet.write_text(confirmed, "utf-8")
    assert "effect" not in get_result(city, "insured")
    city.run(str(sheet))
    assert get_result(city, "insured")["record_type"] == "social-insurance"


def test_services_are_found_and_named_in_the_readers_language(city):
    (row,) = list_rows(city, "unknown", "a Stall")
    english = {"Accept-Language": "en"}
    assert "Register a stall" in city.pages.get(f"{URL}?tab=unknown&q=摊位", headers=english).text
    page = city.pages.get(f"{URL}/edit?row={row}", headers=english).text
    assert all(name in page for name in ("Register a stall", "Giving up", "开业"))


def test_each_situation_gets_its_effect(city):
    (row,) = list_rows(city, "unknown", "摊位")
    form = PageForm(city.pages.get(f"{URL}/edit?row={row}").text, "effects").fields
    form |= {"effect-open": "issues", "effect-close": "ends"}
    assert city.post(f"/families/edit?row={row}", form).status_code == 422
    for effects in ({"open": "pays"}, {"": "prints"}):
        with pytest.raises(InvalidInput, match="/effects"):
            city.call("confirm_family", [row], {"effects": effects, "once_per": {row: "person"}}, actor=OPERATOR)
    city.post(f"/families/edit?row={row}", form | {"new_type": "摊位卡", "held_by": "person"})
    assert get_result(city, "stall")["situation_effects"] == {"close": "ends"}


def test_a_supervisor_decides_only_about_their_own_services_and_licences(city):
    stall = list_rows(city, "unknown", "摊位")
    for request in (
        ("list_families", "proposed"),
        ("get_family_member", *stall),
        ("confirm_family", stall, {}),
        ("take_back_family", stall),
    ):
        with pytest.raises(NotPermitted):
            city.call(*request, actor=replace(SUPERVISOR, roles=("officer", "editor")))
    with pytest.raises(NotFound):
        city.call("confirm_family", stall, {}, actor=SUPERVISOR)
    city.call("confirm_family", list_rows(city, "proposed", "养蜂"), {"held_by": "person"}, actor=SUPERVISOR)
    with pytest.raises(ActionNotAllowed, match="foreign-type"):
        city.call(
            "confirm_family",
            stall,
            {"new_type": "养蜂证", "effects": {"": "ends"}},
            actor=replace(SUPERVISOR, department="commerce"),
        )
    assert list_rows(city, "unknown", "摊位") == stall


def test_a_sheet_is_saved_whole_or_not_at_all(city, tmp_path):
    sheet = tmp_path / "families.csv"
    printed = city.run()[1].replace("养蜂证,注销,,,", "养蜂证,注销,,是,是")
    sheet.write_text(printed.replace("摊位登记,,决定,,,", "摊位登记,摊贩卡,核发|注销,,,是"))
    assert "there is no type" in city.run(str(sheet))[2]
    assert "effect" not in get_result(city, "end")
    assert "2 services updated" in city.run(str(sheet), "--add-type", "摊贩卡")[1]
    assert get_result(city, "end")["hand_back"]


def test_a_property_certificate_is_printed_only_if_somebody_says_so(city, tmp_path):
    form = PageForm(city.pages.get(f"{URL}?q=不动产").text, "family-1").fields
    assert form["printed"] == ["no"]
    assert PageForm(city.pages.get(f"{URL}?q=养蜂").text, "family-1").fields["printed"] == ["yes"]
    city.post("/families", form | {"row": list_rows(city, "proposed", "不动产"), "printed": "yes"})
    assert get_result(city, "deed")["electronic"]

    sheet = tmp_path / "families.csv"
    (row,) = [line for line in city.run()[1].splitlines() if "deed|" in line]
    head = city.run()[1].splitlines()[0].removesuffix(",记录类型,不得重复给付,合并核查代码,持证人")
    row = row.replace("核发,,,", "核发,,,是").removesuffix(",是,,,,")
    sheet.write_text(f"{head}\n{row},也许\n")
    assert "must be" in city.run(str(sheet))[2]
    sheet.write_text(f"{head}\n{row},否\n")
    assert "1 services updated" in city.run(str(sheet))[1]
    result = get_result(city, "deed")
    assert (result["electronic"], result["granted"]["required"]) == (False, ["licence_number", "valid_until"])


@pytest.mark.parametrize(("flags", "is_printed"), [((), False), (("--printed",), True)])
def test_the_command_prints_a_property_certificate_only_with_its_flag(city, flags, is_printed):
    city.run("--confirm", "不动产权证书", *flags)
    assert get_result(city, "deed")["electronic"] == is_printed


def test_a_family_of_release_0_6_stays_printed_also_with_its_sheet(city, tmp_path):
    city.run("--confirm", "不动产权证书", "--printed")
    city.sql("UPDATE result_links SET is_printed = NULL")
    assert city.call("list_families", "confirmed", actor=OPERATOR)["outdated"] == 0
    sheet = tmp_path / "families.csv"
    sheet.write_text("证照类型,作用,长期有效,交回原证,确认,情形,事项编码\n不动产权证书,核发,是,,是,,deed|\n")
    assert "1 services updated" in city.run(str(sheet))[1]
    assert get_result(city, "deed")["electronic"]


def test_an_editor_previews_the_licence_and_can_state_another_effect(city):
    city.run("--confirm", "养蜂证")
    assert "证照编号" in str(city.call("get_item_preview", "new", "result", "", None, actor=SUPERVISOR)["printed"])
    editor = staff_client(city.replica, "agriculture")
    url = "/department/items/change/procedure"
    page = editor.get(url).text
    assert "按已确认的关联" in page
    editor.post(url, data=PageForm(page, "editor").fields | {"effect.result.effect": "renews"}, headers=HEADERS)
    draft = city.call("get_item_draft", "change", actor=SUPERVISOR)
    written = draft["source"]["result"]
    assert (written["effect"], written["code"], written["electronic"]) == (
        "renews",
        get_result(city, "new")["code"],
        True,
    )
    assert city.call("review_item_draft", "change", "submit", draft["revision"], actor=SUPERVISOR) == "submitted"


def test_under_a_signing_rule_only_a_signer_confirms_that_a_service_grants_nothing(city):
    signer = replace(SUPERVISOR, subject="head")
    set_rule(city.database, signers=[signer], department="agriculture")
    rows = list_rows(city, "proposed", "集体合同")
    refusal = city.post("/families", {"row": rows})
    assert (refusal.status_code, "只有签发人才能确认" in refusal.text) == (409, True)
    with pytest.raises(ActionNotAllowed):
        city.call("confirm_family", rows, {}, actor=SUPERVISOR)
    assert list_rows(city, "proposed", "集体合同") == rows

    city.call("confirm_family", list_rows(city, "proposed", "养蜂"), {"held_by": "person"}, actor=SUPERVISOR)
    city.call("confirm_family", rows, {}, actor=signer)
    assert list_rows(city, "confirmed", "集体合同")
