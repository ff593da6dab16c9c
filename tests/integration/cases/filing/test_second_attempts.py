"""What a second attempt takes from a case that has ended without an approval, and what it never takes."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import ActionNotAllowed, NotFound
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.core.transaction import Transaction
from tests.support.cases.driver import NOW, Driver
from tests.support.cases.transactions import ID_NUMBER
from tests.support.factories.id_numbers import new_id_number

ACCOUNT = {
    "name": "李桂芳",
    "is_name_confirmed": True,
    "documents": [["id_number", ID_NUMBER]],
    "phone": "+8613800000000",
}
CHILD = {"full_name": "李小禾", "id_number": "110101189001010147"}
BANK = {"bank": "工商银行", "bank_account": "6222020200112233445"}
QUESTIONS = {"place": "经营地点", "carts": {"title": "餐车", "rows": {"plate": "车牌号", "colour": "颜色"}}}
ANSWERS = {"place": "东街", "carts": [{"id": "a1", "plate": "甲1", "colour": "红"}]}
DOCUMENTS = {"lease": "摊位租赁合同", "plan": "平面图", "menu": "菜单"}
LICENCE = {"code": "pass", "name": "摊点证", "form": "certificate", "electronic": True, "valid_months": 1}
LICENCE |= {"fields": ["full_name", "place"]}


def service(code, *, online=True, version=1, **keys):
    source = {"code": code, "name": code, "department": "civil-affairs", "region": "511602", "audience": "any"}
    source |= {"promised_days": 5, "statutory_days": 10, "asks": {"摊点": QUESTIONS}}
    return ServiceItem(compile_item(source | keys, code, online=online) | {"version": version})


ON_FORM = {"name": "申请表", "filled_online": True, "questions": ["place"]}
CATALOGUE = Catalogue(
    [
        service("stall", documents=DOCUMENTS),
        service("refund", applicant=list(BANK)),
        service("signed", documents={"form": ON_FORM}),
        service("instant", asks={}, automatic={"assurance": 2}),
        service("monthly", result=LICENCE | {"code": "monthly"}),
        service("pass", result=LICENCE | {"effect": "issues"}),
        service("pass-change", result=LICENCE | {"effect": "replaces"}),
    ]
)


class Applicant(Driver):
    catalogue = CATALOGUE
    account = ACCOUNT
    versions = "*"

    def apply(self, item="stall", **answers):
        draft = self.call("begin_draft", str(uuid.uuid4()), item, self.account)["id"]
        self.change(draft, **{"forWhom": "self"} | ANSWERS | answers)
        for document in self.catalogue.get(item).documents:
            self.upload({"draft": draft}, document.code)
        return self.send(draft)

    def change(self, draft, **answers):
        self.call("save_draft", draft, None, answers, None)

    def send(self, draft, **options):
        return self.call("submit_from_draft", draft, options=options)["case"]["number"]

    def decide(self, number, action="refuse"):
        self.act(number, "accept")
        self.act(number, action, note="合同已到期")
        return number

    def withdraw(self, number):
        self.act(number, "withdraw", self.citizen)
        return number

    def offered(self, number):
        return {document["code"] for document in self.call("get_second_attempt", number)["documents"]}

    def press(self, number, kept=DOCUMENTS):
        return self.call("begin_second_attempt", number, list(kept), self.account)

    def again(self, number, kept=DOCUMENTS):
        """Begin the draft, and copy its files as the gateway does."""
        begun = self.press(number, kept)
        for key, file in begun["files"].items():
            arguments = ({"draft": begun["draft"]}, file["document"], file["name"], file["length"])
            copy = self.call("begin_attachment", *arguments, idempotency_key=key, is_reused=True)
            checked = {"media_type": file["media_type"], "sha256": file["sha256"]}
            self.call("receive_part", copy["id"], 0, f"{0:012}-{0:016}", file["length"], True, checked)
        return begun["draft"]

    def form(self, draft):
        return self.call("get_draft", draft)["draft"]["form"]

    def attached(self, draft):
        asked = self.call("get_draft", draft)["documents"]["asked"]
        return sorted(file["document"] for document in asked for file in document["files"])


@pytest.fixture
def person(cases_database):
    return Applicant(cases_database)


def test_one_wrong_document_takes_one_upload_and_the_officer_sees_the_first_case(person):
    first = person.decide(person.apply())
    assert person.read_case(first, person.citizen)["may_apply_again"]
    assert not person.call("get_second_attempt", first)["is_preselected"]
    draft = person.again(first, ["plan", "menu"])
    assert person.attached(draft) == ["menu", "plan"]
    assert person.call("get_draft", draft)["begun_from"]["ending"]["reason"] == "合同已到期"
    person.upload({"draft": draft}, "lease")
    second = person.send(draft)
    file = person.read_case(second)
    assert file["case"]["form"] == person.read_case(first)["case"]["form"]
    assert (file["begun_from"]["number"], file["begun_from"]["ending"]["outcome"]) == (first, "refused")
    assert (file["origins"]["place"]["source"], file["origins"]["full_name"]["source"]) == ("case", "account")
    assert person.press(first)["filed_as"] == second
    person.sql("UPDATE cases SET department = 'police' WHERE number = :number", number=first)
    assert person.read_case(second)["begun_from"] == {"number": first, "may_open": False, "ending": None}


def test_what_staff_have_requested_in_vain_is_not_copied(person):
    first = person.apply()
    missing = [{"document": "lease", "reason": "expired"}, {"field": "telephone"}, {"field": "carts-a1-plate"}]
    person.act(first, "request_correction", missing=missing)
    person.pass_time(NOW + timedelta(days=90))
    start = person.call("get_second_attempt", first)
    assert (start["ending"]["outcome"], len(start["ending"]["requested"])) == ("lapsed", 3)
    assert start["ending"]["requested"][0]["name"]["zh-Hans"] == "摊位租赁合同（已经过期）"
    draft = person.again(first)
    assert person.attached(draft) == ["menu", "plan"]
    assert "telephone" not in person.form(draft)
    assert person.form(draft)["carts"] == [{"id": "a1", "colour": "红"}]


def test_only_a_requested_answer_that_was_changed_is_copied(person):
    first = person.apply()
    person.act(first, "request_correction", missing=[{"field": "place"}, {"field": "telephone"}])
    person.act(first, "correct", person.citizen, form=person.read_case(first)["case"]["form"] | {"place": "西街"})
    assert not person.call("get_second_attempt", person.withdraw(first))["is_preselected"]
    form = person.form(person.again(first))
    assert (form["place"], form.get("telephone")) == ("西街", None)


def test_pressing_again_completes_the_files_and_overwrites_nothing(person):
    first = person.withdraw(person.apply())
    assert person.call("get_second_attempt", first)["is_preselected"]
    draft = person.again(first, ["plan"])
    person.change(draft, place="西街")
    person.upload({"draft": draft}, "lease")
    assert person.again(first) == draft
    assert (person.form(draft)["place"], person.attached(draft)) == ("西街", sorted(DOCUMENTS))
    person.call("delete_draft", draft)
    assert person.attached(person.given(now=NOW + timedelta(minutes=1)).again(first)) == sorted(DOCUMENTS)


def test_only_ordinary_prefilling_supplies_a_bank_account(person):
    assert BANK.keys().isdisjoint(person.form(person.again(person.withdraw(person.apply("refund", **BANK)))))
    person.decide(person.apply("refund", **BANK), "approve")
    refused = person.decide(person.apply("refund", bank="建设银行", bank_account="6217000010012345678"))
    assert BANK.items() <= person.form(person.again(refused)).items()


def test_the_start_says_whether_a_bank_account_stays_behind(person):
    with_account = person.withdraw(person.apply("refund", **BANK))
    without_account = person.withdraw(person.apply())
    assert person.call("get_second_attempt", with_account)["had_bank_account"]
    assert not person.call("get_second_attempt", without_account)["had_bank_account"]


def test_a_child_s_application_stays_the_child_s_until_the_choice_changes(person):
    first = person.decide(person.apply(forWhom="child", **CHILD))
    draft = person.again(first)
    person.change(draft, place="西街")
    assert CHILD.items() <= person.form(draft).items()
    assert person.call("get_draft", draft)["for_whom"]["answers"] == {"forWhom": "child"}
    assert person.attached(draft) == sorted(DOCUMENTS)
    person.change(draft, forWhom="self")
    assert (person.form(draft)["full_name"], person.attached(draft), person.offered(first)) == ("李桂芳", [], set())


@pytest.mark.parametrize(
    ("choice", "name", "number"),
    [("child", "full_name", "id_number"), ("deceased", "concernedName", "concernedNumber")],
)
def test_a_corrected_name_keeps_the_files_and_another_person_does_not(person, choice, name, number):
    first = person.decide(person.apply(forWhom=choice, **{name: "李小禾", number: CHILD["id_number"]}))
    draft = person.again(first)
    person.change(draft, **{name: "李小和"})
    person.change(draft, **{number: "1101"})
    assert person.attached(draft) == sorted(DOCUMENTS)
    person.change(draft, **{number: new_id_number()})
    assert (person.attached(draft), person.offered(first)) == ([], set())


def test_a_colleague_gets_neither_personal_answers_nor_files(cases_database):
    actor = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act=str(uuid.uuid4()), acr=2)
    company = {"name": "青竹公司", "credit_code": "91350100M000100Y43", "address": "", "representative": ""}
    company["is_deregistered"] = False
    handler = Applicant(cases_database, actor).given(account=ACCOUNT | {"company": company})
    colleague = handler.given(
        citizen=replace(actor, act=str(uuid.uuid4())), account={"name": "王强", "company": company}
    )
    first = handler.decide(handler.apply(telephone="13900002222"))
    draft = colleague.again(first)
    form = colleague.form(draft)
    assert (form["place"], form["full_name"], colleague.attached(draft)) == ("东街", "王强", [])
    assert form.keys().isdisjoint(("id_number", "telephone"))
    colleague.call("delete_draft", draft)
    assert handler.form(handler.again(first))["telephone"].endswith("13900002222")
    assert handler.attached(draft) == sorted(DOCUMENTS)


def test_signed_prints_and_old_files_are_not_offered(person):
    assert person.offered(person.withdraw(person.apply("signed"))) == set()
    assert person.given(now=NOW + timedelta(days=366)).offered(person.withdraw(person.apply())) == set()


def test_a_changed_form_lists_what_no_longer_fits(person, monkeypatch):
    first = person.decide(person.apply())
    newer = service(
        "stall", version=2, asks={"摊点": QUESTIONS | {"place": "仓库"}}, documents=DOCUMENTS | {"plan": "健康证"}
    )
    person.catalogue = Catalogue([newer])
    versions = {1: CATALOGUE.get("stall"), 2: newer}
    monkeypatch.setattr(Transaction, "item", lambda _tx, _code, version: versions[version])
    draft = person.again(first)
    assert person.call("get_draft", draft)["draft"]["left_over"] == {"place": "东街"}
    assert person.attached(draft) == ["lease", "menu"]


def test_a_licence_that_was_replaced_since_is_not_chosen(person):
    licence = person.decide(person.apply("pass"), "approve") + "-1"
    first, other = (person.withdraw(person.apply("pass-change", held_licence=licence, place="西街")) for _ in range(2))
    draft = person.again(first)
    assert (person.form(draft)["held_licence"], person.form(draft)["place"]) == (licence, "西街")
    person.decide(person.send(draft), "approve")
    assert "held_licence" not in person.form(person.again(other))


def test_the_second_attempt_at_a_renewal_keeps_the_remaining_days(person):
    issued = person.decide(person.apply("monthly"), "approve")
    person.now = NOW + timedelta(days=10)
    first = person.withdraw(person.send(person.call("renew_certificate", f"{issued}-1", ACCOUNT)["draft"]))
    draft = person.again(first)
    person.change(draft, place="西街")
    second = person.decide(person.send(draft), "approve")
    [until] = person.sql("SELECT valid_until FROM results WHERE number = :number", number=second)
    assert until > NOW.date() + timedelta(days=55)


def test_a_second_attempt_after_a_refusal_goes_to_an_officer(person):
    draft = person.call("begin_draft", str(uuid.uuid4()), "instant", ACCOUNT)["id"]
    first = person.decide(person.send(draft, wants_officer=True))
    assert "refused-before" in person.read_case(person.send(person.again(first)))["referral_reasons"]


def test_other_cases_and_other_people_cannot_begin_one(person):
    refused = person.decide(person.apply())
    reopened = person.decide(person.apply())
    person.act(reopened, "reopen")
    person.act(reopened, "refuse")
    for applicant, number in (
        (person, person.apply()),
        (person, person.decide(person.apply(), "approve")),
        (person, reopened),
        (person.given(catalogue=Catalogue([service("stall", online=False)])), refused),
        (person.given(citizen=replace(person.citizen, client="kiosk", channel="kiosk")), refused),
        (person.given(citizen=replace(person.citizen, client="app")), refused),
        (person.given(citizen=replace(person.citizen, act="son", mandate=Mandate(case=refused))), refused),
    ):
        with pytest.raises(ActionNotAllowed):
            applicant.press(number)
    for stranger in (person.officer, Actor("somebody", "web")):
        with pytest.raises(NotFound):
            person.given(citizen=stranger).press(refused)


def test_a_counter_copies_only_answers(person):
    first = person.decide(person.apply())
    clerk = person.given(citizen=replace(person.citizen, client="hall", channel="hall", act="carol"))
    draft = clerk.again(first)
    assert (clerk.form(draft)["place"], clerk.attached(draft)) == ("东街", [])
