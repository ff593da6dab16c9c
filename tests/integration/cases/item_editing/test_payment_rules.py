"""A service says what it pays only once: on pages, in a sheet, or through its ready-made form."""

import csv
import io
import secrets
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.additions import store as additions
from services.cases.catalogue.additions.model import Additions
from services.cases.catalogue.form_library import load_library
from services.cases.catalogue.source import compiler, publishing
from services.cases.core.duplicate_claims import commands as duplicate_commands
from services.cases.core.duplicate_claims.commands import backfill_hashes
from services.cases.diagnostics import undeclared_payments
from services.cases.documents.for_whom.question import find_question
from services.cases.item_editing.linking import commands
from services.cases.rules import invoice_identity
from tests.support.cases.additions import Department
from tests.support.cases.linking import OPERATOR, PERSON, guide
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.gateway.item_editing import PageForm

URL = "/department/document-links/families"
NAMES = {
    "meal": "助餐补贴申领",
    "funeral": "遗属待遇申领",
    "medical": "门诊费用报销",
    "inpatient": "住院费用报销",
    "living": "困难残疾人生活补贴",
    "care": "重度残疾人护理补贴",
}
GUIDES = [guide(code, name) | {"audience": "individual"} for code, name in NAMES.items()]


@pytest.fixture(scope="module")
def imported(cases_database):
    return Department(cases_database, GUIDES).given(command="families")


@pytest.fixture
def city(imported):
    with imported.database.transaction() as session:
        session.execute(text("DELETE FROM result_links; DELETE FROM service_additions"))
    imported.apply(publishing.plan_linking(imported.database, NAMES))
    return imported


def find_row(city, state, code):
    (family,) = city.call("list_families", state, NAMES[code], actor=OPERATOR)["families"]
    return family["members"][0]["id"]


def get_rule(city, code):
    result = city.call("get_item", code, actor=PERSON)["result"]
    return result.get("once_per"), result.get("benefit")


def list_findings(city):
    city.refresh()
    findings = city.do(lambda tx: undeclared_payments.find(tx.session, tx.catalogue))
    return {finding.code: finding.values["items"] for finding in findings}


def store_form_of_0_9(city, code, form_code):
    form = load_library()[form_code].form
    result = {key: value for key, value in form.result.items() if key not in ("once_per", "benefit")}
    asks = {name: question for name, question in form.asks.items() if name != "invoices"}
    if "invoice_numbers" in asks:
        asks["invoice_numbers"] = {"title": "票据号码", "max": 200}
    with city.database.transaction() as session:
        additions.save(session, {code: Additions(replace(form, asks=asks, result=result))})
    city.apply(publishing.plan_linking(city.database, [code]))


def test_the_page_confirms_a_payment_only_with_its_rule(city):
    row = find_row(city, "proposed", "meal")
    form = PageForm(city.open(f"{URL}?q=助餐"), "family-1").fields | {"row": row}
    assert city.post("/families", form).status_code == 422
    assert city.post("/families", form | {f"once_per-{row}": "invoice"}).status_code == 422
    assert "effect" not in city.call("get_item", "meal", actor=PERSON)["result"]
    assert city.post("/families", form | {f"once_per-{row}": "period"}).status_code == 303
    assert get_rule(city, "meal") == ("period", None)

    for benefit in ("meals", ""):
        edit = f"/families/edit?row={find_row(city, 'confirmed', 'meal')}"
        form = PageForm(city.open(f"/department/document-links{edit}"), "effects").fields
        assert city.post(edit, form | {"benefit": "助餐"}).status_code == 422
        assert city.post(edit, form | {"once_per": "person", "benefit": benefit}).status_code == 303
        assert get_rule(city, "meal") == ("person", benefit or None)
        assert city.call("list_families", "confirmed", actor=OPERATOR)["outdated"] == 0


def test_a_sheet_without_the_rule_warns_and_keeps_a_confirmed_one(city, tmp_path):
    headings, *rows = csv.reader(io.StringIO(city.run()[1].lstrip("\ufeff")))
    row = dict(zip(headings, next(row for row in rows if row[0] == NAMES["meal"]), strict=True)) | {"确认": "是"}
    older = {heading: row[heading] for heading in headings[:-2]}

    def send(cells):
        (tmp_path / "families.csv").write_text(f"{','.join(cells)}\n{','.join(cells.values())}\n", "utf-8")
        return city.run(str(tmp_path / "families.csv"))

    outcome = send(older)
    assert (outcome[0], "what it pays only once" in str(outcome)) == (0, True)
    assert list_findings(city) == {"once-per-missing": "meal"}
    for wrong in ({"不得重复给付": "每年"}, {"不得重复给付": "每张票据"}, {"合并核查代码": "助餐"}):
        assert send(row | wrong)[0] == 2
    assert "does not apply to this row: 不得重复给付" in send(row | {"作用": "决定", "不得重复给付": "每人"})[2]
    assert send(row | {"不得重复给付": "每人", "合并核查代码": "meals"})[0] == 0
    assert "what it pays only once" not in str(send(older))
    assert (get_rule(city, "meal"), list_findings(city)) == (("person", "meals"), {})


def test_every_ready_made_form_that_pays_declares_both_keys():
    for entry in load_library().values():
        assert ({"once_per", "benefit"} <= entry.form.result.keys()) == (entry.effect == "pays"), entry.form.code


def test_two_allowances_that_one_person_gets_together_are_two_benefits(city):
    city.confirm("living")
    city.confirm("care")
    assert get_rule(city, "living") == ("period", "disability-allowance")
    assert get_rule(city, "care") == ("period", "disability-care-allowance")


def test_an_older_copy_of_a_form_gets_its_benefit_when_links_are_published(city, monkeypatch):
    with monkeypatch.context() as older_release:
        older_release.setattr(compiler, "add_payment_rule", lambda *_: None)
        store_form_of_0_9(city, "funeral", "survivor-benefit")
        row = find_row(city, "proposed", "meal")
        assert city.post("/families", {"row": row, f"once_per-{row}": "person"}).status_code == 303
        assert [get_rule(city, "funeral"), get_rule(city, "meal")] == [(None, None)] * 2
    assert commands.publish_all(city.database)["published"] == 2
    assert [get_rule(city, "funeral"), get_rule(city, "meal")] == [(None, "survivor-benefit"), ("person", None)]


def test_a_guardian_is_asked_unless_a_payment_concerns_only_the_applicant(city):
    city.confirm("living")
    city.refresh()

    def list_choices(code):
        guardian = replace(PERSON, act="guardian")
        return city.do(lambda tx: find_question(tx, tx.catalogue.get(code), {}), actor=guardian)["choices"]

    assert "deceased" in list_choices("meal")
    assert list_choices("living") == []


def claim(city, code, client="web", **invoices):
    """Return the case, and the warnings that its approval needed."""
    answers = {name: value for name, value in city.example(code).items() if not name.startswith("invoice")}
    number = city.apply_for(code, answers | city.become_citizen(client) | invoices, for_whom=city.name_account())
    digest = city.call("get_result_draft", number, actor=city.officer)["digest"]
    details = {"note": None, "result": {"digest": digest, "payment": {"amount": "800", "period": "once"}}}
    try:
        city.act(number, "accept_and_approve", confirmed=[], **details)
    except InvalidInput as error:
        return number, [fault["value"] for fault in error.faults]
    return number, []


def table(*numbers):
    return [{"id": f"r{index}", "number": number} for index, number in enumerate(numbers)]


def test_the_medical_form_compares_invoices_from_its_table_and_from_a_released_clients_text(city):
    city.confirm("medical")
    city.confirm("inpatient")
    first, warnings = claim(city, "medical", invoices=table("70000001", "70000002"))
    assert warnings == []
    assert claim(city, "inpatient", invoices=table("70000002"))[1] == [f"repeat:{first}"]
    assert claim(city, "medical", "city-app", invoice_numbers="70000003，7000 0001")[1] == [f"repeat:{first}"]
    as_text, warnings = claim(city, "medical", "city-app", invoice_numbers="70000004 70000005")
    assert warnings == []
    assert claim(city, "medical", invoices=table("70000005"))[1] == [f"repeat:{as_text}"]
    for client in ("web", "city-app"):
        with pytest.raises(InvalidInput, match="/form/invoices"):
            claim(city, "medical", client)


def coded_row(number, code, row_id="r1"):
    return {"id": row_id, "number": number, "code": code}


@pytest.mark.parametrize(
    "spelling",
    ["51060126 {}", "51060126-{}", "51060126{}", "票据代码：51060126 票据号码：{}", "票据号码{}（代码51060126）"],
)
def test_a_paid_invoice_is_recognised_with_and_without_its_code(city, spelling):
    city.confirm("medical")
    bare, coded = (f"00{secrets.randbelow(9 * 10**7) + 10**7}" for _ in range(2))
    first, _ = claim(city, "medical", invoices=table(bare))
    assert claim(city, "medical", invoices=table(spelling.format(bare)))[1] == [f"repeat:{first}"]
    first, warnings = claim(city, "medical", invoices=table(spelling.format(coded)))
    assert warnings == []
    assert claim(city, "medical", invoices=[coded_row(coded, "51060226")])[1] == []
    assert claim(city, "medical", invoices=[coded_row(coded, "51060126")])[1] == [f"repeat:{first}"]
    assert f"repeat:{first}" in claim(city, "medical", invoices=[coded_row(coded, "无")])[1]


def test_two_invoices_may_share_a_number_if_their_codes_differ(city):
    city.confirm("medical")
    for code in ("51060126", "", "无"):
        with pytest.raises(InvalidInput, match="countsOnce"):
            claim(city, "medical", invoices=[coded_row("0091000001", "51060126"), coded_row("0091000001", code, "r2")])
    both = [coded_row("0091000001", "51060126"), coded_row("0091000001", "51060226", "r2")]
    assert claim(city, "medical", invoices=both)[1] == []
    assert claim(city, "medical", invoices=table("51060126 0091000002", "51060226 0091000002"))[1] == []


def test_a_paid_invoice_is_recognised_if_its_code_and_number_are_swapped(city):
    city.confirm("medical")
    first, _ = claim(city, "medical", invoices=[coded_row("0094000001", "51060126")])
    assert claim(city, "medical", invoices=[coded_row("51060126", "0094000002")])[1] == []
    assert claim(city, "medical", invoices=[coded_row("51060126", "0094000001")])[1] == [f"repeat:{first}"]


@pytest.mark.parametrize(
    ("first", "again"), [("0095000001", "510601260095000001"), ("51060126 0095000001", "0095000001 51060126")]
)
def test_one_claim_cannot_list_an_invoice_in_two_spellings(city, first, again):
    city.confirm("medical")
    with pytest.raises(InvalidInput, match="countsOnce"):
        claim(city, "medical", invoices=table(first, again))


def test_a_code_in_a_text_of_invoice_numbers_is_no_invoice(city):
    city.confirm("medical")
    first, _ = claim(city, "medical", "city-app", invoice_numbers="51060126 0092000001")
    assert claim(city, "medical", "city-app", invoice_numbers="51060126 0092000002")[1] == []
    assert claim(city, "medical", invoices=table("0092000001"))[1] == [f"repeat:{first}"]


def test_invoices_that_were_stored_as_one_number_are_read_again(city, monkeypatch):
    city.confirm("medical")
    with monkeypatch.context() as older_release:
        older_release.setattr(invoice_identity, "split_code", lambda _: [])
        older_release.setattr(duplicate_commands, "_hash_rule", lambda _: "earlier")
        first, _ = claim(city, "medical", invoices=table("51060126 0093000001"))
    city.refresh()
    backfill_hashes(city.database, city.catalogue, CIPHERS)
    assert claim(city, "medical", invoices=table("0093000001"))[1] == [f"repeat:{first}"]


def test_a_year_in_a_text_of_invoice_numbers_is_no_invoice(city):
    city.confirm("medical")
    first, _ = claim(city, "medical", "city-app", invoice_numbers="2026/610001，62000001 2026/03/05")
    assert claim(city, "medical", "city-app", invoice_numbers="2026/610002，62000002 2026/03/05")[1] == []
    for number in ("2026/610001", "62000001"):
        assert claim(city, "medical", invoices=table(number))[1] == [f"repeat:{first}"]


def test_the_newer_medical_form_knows_the_invoices_of_older_cases(city):
    store_form_of_0_9(city, "medical", "medical-costs")
    first, _ = claim(city, "medical", invoice_numbers="80000001、80000002")
    city.confirm("medical", "medical-costs", asked=[*load_library()["medical-costs"].form.questions])
    city.refresh()
    backfill_hashes(city.database, city.catalogue, CIPHERS)
    assert claim(city, "medical", invoices=table("80000002"))[1] == [f"repeat:{first}"]


def test_the_medical_form_without_a_table_compares_its_text_of_invoice_numbers(city):
    def list_repeats(code, **invoices):
        return [warning for warning in claim(city, code, **invoices)[1] if warning.startswith("repeat:")]

    store_form_of_0_9(city, "medical", "medical-costs")
    city.confirm("inpatient")
    first, _ = claim(city, "medical", invoice_numbers="0094000001、51060126 0094000002，0094000003")
    with city.database.transaction() as session:
        # the release that this form is from has stored no hashes for it
        session.execute(text("DELETE FROM counted_answers WHERE number = :number"), {"number": first})
    city.refresh()
    backfill_hashes(city.database, city.catalogue, CIPHERS)
    assert list_repeats("medical", invoice_numbers="51060126 0094000001") == [f"repeat:{first}"]
    assert list_repeats("medical", invoice_numbers="51060226 0094000002") == []
    assert list_repeats("inpatient", invoices=table("0094000003")) == [f"repeat:{first}"]
    assert "invoices-uncompared" not in list_findings(city)


def test_the_doctor_names_a_medical_form_that_asks_for_no_invoice(city):
    asked = [name for name in load_library()["medical-costs"].form.questions if name != "invoices"]
    city.confirm("medical", "medical-costs", asked=asked)
    assert list_findings(city)["invoices-uncompared"] == "medical"
