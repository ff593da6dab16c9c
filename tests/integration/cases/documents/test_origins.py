"""A reused value or file keeps its origin: what goes together, what was emptied, and what is not offered again."""

import uuid
from contextlib import nullcontext
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.core.for_whom.domain import BankAccount
from services.cases.core.store import load_many_to_show
from services.cases.documents.results import store as results
from services.cases.documents.results.access import require_own
from services.cases.documents.results.payee import find_payee
from services.cases.filing.drafts.for_licence import begin_anew
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import Driver
from tests.support.cases.for_whom import say_for_whom
from tests.support.cases.transactions import ID_NUMBER

OFFICER = Actor("eve", "web", roles=("officer", "supervisor"), department="market-regulation")
ACCOUNT = {
    "name": "李桂芳",
    "is_name_confirmed": True,
    "documents": [["id_number", ID_NUMBER]],
    "phone": "+8613800000000",
}
SELF = {"full_name": "李桂芳", "id_number": ID_NUMBER}
MOTHER = {"full_name": "王秀英", "id_number": "110101189001010147"}
FIRST = {"bank": "工商银行", "bank_account": "6222020200112233445"}
SECOND = "6217000010012345678"
STALL = {
    "place": "经营地点",
    "partner": {"title": "共同经营人", "optional": True},
    "carts": {"title": "餐车", "optional": True, "rows": {"plate": "车牌号"}},
}
LICENCE = {"code": "stall-licence", "name": "摊点证", "form": "certificate", "electronic": True, "valid_months": 12}
LICENCE |= {"fields": ["full_name", "place", "partner"], "annex": ["carts.plate"]}
PAID = LICENCE | {"code": "stall-paid", "fields": ["full_name", "bank", "bank_account"], "annex": []}
CARD = PAID | {"code": "stall-card", "fields": ["full_name", "bank_account"]}
YEARLY = {"code": "stall-yearly", "name": "年票", "form": "certificate", "electronic": True, "valid_months": 1}
YEARLY |= {"fields": ["full_name", "id_number"]}
NUMBERED = CARD | {"code": "stall-numbered", "fields": ["full_name"], "asks": {"licence_number": "许可证编号"}}
ON_BLANK = {"quoted": {"title": "许可证编号", "optional": True}, "reason": "变更原因"}
LIMITED = NUMBERED | {"code": "stall-limited", "asks": {"q1": ON_BLANK["quoted"], "q2": "核定范围"}}
PLACE_TITLES = {"twin": "经营地点", "new": "经营地点：变更后登记内容", "wanted": "经营地点：申请变更登记事项"}
SERIAL = {"title": "流水号", "schema": {"x-number": "摊{count}"}}
COUNTED = YEARLY | {"code": "stall-counted", "asks": {"q1": SERIAL}}
CITING = YEARLY | {"code": "stall-citing", "asks": {"q1": "用地批准文号"}}
LEASE = {"lease": "摊位租赁合同"}
BIRTH = {
    "child": {"title": "子女姓名", "known": "somebody-else"},
    "spouse": {"title": "配偶身份证号码", "kind": "id-number", "known": "somebody-else"},
}


def service(code, **keys):
    terms = {"department": "market-regulation", "region": "511602", "promised_days": 5, "statutory_days": 10}
    return ServiceItem(compile_item({"code": code, "name": code, **terms, **keys}, code, online=True))


CATALOGUE = Catalogue(
    [
        service("stall-refund", applicant=["bank", "bank_account", "address"]),
        service("stall-pension", applicant=["birth_date", "address"]),
        service("stall-fare", applicant=["bank_account"]),
        service("stall-rent", documents=LEASE),
        service(
            "stall-child", documents=LEASE, asks={"子女": {"child": {"title": "子女姓名", "known": "somebody-else"}}}
        ),
        service("stall-birth", documents=LEASE, asks={"子女": BIRTH}),
        service("stall-paid", applicant=list(FIRST), result=PAID | {"effect": "issues"}),
        service("stall-paid-change", applicant=list(FIRST), result=PAID | {"effect": "replaces"}),
        service("stall-card", applicant=["bank_account"], result=CARD | {"effect": "issues"}),
        service("stall-card-change", applicant=list(FIRST), result=CARD | {"effect": "replaces"}),
        service("stall-yearly", applicant=[*FIRST, "address"], result=YEARLY),
        service("stall-aid", applicant=list(FIRST), automatic={"assurance": 2}, result={"effect": "pays"}),
        service("stall-numbered", result=NUMBERED | {"effect": "issues"}),
        service(
            "stall-numbered-change",
            asks={"变更": ON_BLANK},
            documents={"form": {"name": "变更申请表", "filled_online": True, "questions": list(ON_BLANK)}},
            result=NUMBERED | {"effect": "replaces"},
        ),
        service("stall-counted", result=COUNTED | {"effect": "issues"}),
        service(
            "stall-counted-change",
            asks={"变更": {"quoted": {"title": "流水号", "optional": True}, "new_id": "证件号码：变更后内容"}},
            result=COUNTED | {"effect": "replaces", "asks": {}},
        ),
        service("stall-citing", result=CITING | {"effect": "issues"}),
        service(
            "stall-citing-change",
            asks={"变更": {"cited": "变更后的用地批准文号"}},
            result=CITING | {"effect": "replaces"},
        ),
        service("stall-limited", result=LIMITED | {"effect": "issues"}),
        service(
            "stall-limited-change",
            asks={"变更": ON_BLANK | {"scope": {"title": "核定范围", "optional": True}}},
            result=LIMITED | {"effect": "replaces", "asks": {}},
        ),
        *(
            service(
                f"stall-{code}",
                asks={"摊点": {"own": "经营地点"}, "申请表": {"on_blank": title}},
                documents={"form": {"name": "变更申请表", "filled_online": True, "questions": ["on_blank"]}},
                result=LICENCE | {"effect": "replaces", "fields": ["full_name", "own"], "annex": []},
            )
            for code, title in PLACE_TITLES.items()
        ),
        service("stall", asks={"摊点": STALL}, result=LICENCE | {"effect": "issues"}),
        service(
            "stall-change",
            asks={"摊点": STALL | {"place": {"title": "变更后的经营地点", "optional": True}}},
            result=LICENCE | {"effect": "replaces"},
        ),
    ]
)


class Holder(Driver):
    catalogue = CATALOGUE
    account = ACCOUNT
    officer = OFFICER
    versions = "*"

    def prefill(self, item, **answers):
        return self.call("begin_draft", str(uuid.uuid4()), item, ACCOUNT, answers)

    def change(self, draft, **changes):
        return self.call("save_draft", draft["id"], None, changes, None)

    def apply(self, item, **answers):
        return self.file(item, **SELF | answers)

    def decide(self, number, action="approve"):
        self.act(number, "accept")
        self.given(supplies=EVERYTHING).act(number, action)
        return number

    def obtain(self, item, **answers):
        return f"{self.decide(self.apply(item, **answers))}-1"

    def payment(self, draft_id):
        form = self.call("get_draft", draft_id)["draft"]["form"]
        return {name: form[name] for name in FIRST if name in form}

    def known(self):
        answers = self.call("get_known_answers", "stall-refund", ACCOUNT)["answers"]
        return {name: answers[name] for name in FIRST if name in answers}

    def issue(self):
        number = self.apply("stall", place="北街5号", partner="钱小满", carts=[{"plate": "X1"}])
        return f"{self.decide(number)}-1"

    def change_numbered(self, **changes):
        """Return the number that a licence has after a change whose form is uploaded."""
        issued = self.apply("stall-numbered")
        self.act(issued, "accept")
        self.act(issued, "approve", granted={"licence_number": "T001"})
        draft = self.change(self.prefill("stall-numbered-change", held_licence=f"{issued}-1"), **changes)["id"]
        self.upload({"draft": draft}, "form")
        number = self.decide(self.call("submit_from_draft", draft)["case"]["number"])
        ((_, content),) = self.do(lambda tx: results.list_of_case(tx.session, tx.ciphers.results, number))
        return content.fields.get("licence_number")

    def apply_for_change(self, licence, **changes):
        draft = self.change(self.prefill("stall-change", held_licence=licence), **changes)
        return self.call("submit_from_draft", draft["id"])["case"]["number"]

    def correct(self, number, without=(), **changes):
        self.act(number, "request_correction", missing=[{"text": "请核对"}])
        form = {name: value for name, value in self.read_case(number)["case"]["form"].items() if name not in without}
        self.act(number, "correct", self.citizen, form=form | changes)

    def approved(self, number):
        """Approve a change, and return the place, the partner and the plates that the new licence states."""
        self.decide(number)
        ((_, content),) = self.do(lambda tx: results.list_of_case(tx.session, tx.ciphers.results, number))
        plates = [row["plate"] for table in content.annex for row in table["rows"]]
        return content.fields["place"], content.fields.get("partner"), plates

    def hand_in(self, item, name, **answers):
        draft = self.prefill(item, **answers)["id"]
        self.upload({"draft": draft}, "lease", name=name)
        return self.call("submit_from_draft", draft)["case"]["number"]

    def offered(self, item="stall-rent", **answers):
        found = self.call("list_earlier_files", {"draft": self.prefill(item, **answers)["id"]})
        return [file["name"] for file in found.get("lease", ())]


@pytest.fixture
def holder(cases_database):
    yield Holder(cases_database)
    # other tests read all results and scheduled events with the shipped catalogue
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM schedule WHERE key IN (SELECT number FROM cases WHERE item LIKE 'stall%')"))
        session.execute(text("DELETE FROM results WHERE item LIKE 'stall%'"))


@pytest.fixture
def client(holder):
    """The same person through the API."""
    return holder.given(citizen=replace(holder.citizen, client="app", channel="app"))


def test_bank_and_number_come_from_one_case_that_was_not_refused(holder):
    holder.decide(holder.apply("stall-refund", **FIRST))
    number = holder.apply("stall-fare", bank_account=SECOND)
    assert holder.known() == {"bank_account": SECOND}
    holder.decide(number, "refuse")
    assert holder.known() == FIRST
    assert "bank" not in holder.prefill("stall-refund", bank_account=SECOND)["form"]


@pytest.mark.parametrize("is_refused", [True, False])
def test_an_older_case_does_not_bring_back_a_rejected_account(holder, is_refused):
    holder.decide(holder.apply("stall-refund", **FIRST))
    number = holder.apply("stall-fare", bank_account=FIRST["bank_account"])
    if is_refused:
        holder.decide(number, "refuse")
    else:
        holder.act(number, "request_correction", missing=[{"field": "bank_account"}])
    assert holder.known() == {}


@pytest.mark.parametrize("how", ["refused", "corrected"])
def test_a_draft_loses_an_account_that_was_rejected_since(holder, client, how):
    number = holder.apply("stall-refund", **FIRST)
    draft = holder.prefill("stall-refund")
    assert holder.call("get_draft", draft["id"])["draft"]["form"]["bank"] == FIRST["bank"]
    if how == "refused":
        holder.decide(number, "refuse")
    else:
        holder.correct(number, bank_account=SECOND)
    assert holder.call("get_draft", draft["id"])["draft"]["form"].keys().isdisjoint(FIRST)
    assert client.call("get_draft", draft["id"])["draft"]["form"]["bank"] == FIRST["bank"]
    with pytest.raises(InvalidInput):
        holder.call("submit_from_draft", draft["id"])
    # the refusal may have had another reason
    holder.change(draft, **FIRST)
    filed = holder.read_case(holder.call("submit_from_draft", draft["id"])["case"]["number"])
    assert filed["case"]["form"]["bank_account"] == FIRST["bank_account"]


def test_a_licence_does_not_bring_back_a_rejected_account(holder):
    licence = holder.obtain("stall-paid", **FIRST)
    draft = holder.prefill("stall-paid-change", held_licence=licence)
    assert holder.payment(draft["id"]) == FIRST
    holder.decide(holder.apply("stall-refund", **FIRST), "refuse")
    assert holder.payment(draft["id"]) == {}
    assert holder.prefill("stall-paid-change", held_licence=licence)["form"].keys().isdisjoint(FIRST)
    # the refusal had another reason
    holder.decide(holder.apply("stall-fare", bank_account=FIRST["bank_account"]))
    assert holder.payment(holder.prefill("stall-paid-change", held_licence=licence)["id"]) == FIRST


def test_an_application_for_a_new_licence_like_the_old_one_has_no_rejected_account(holder):
    licence = holder.obtain("stall-paid", **FIRST)
    draft = holder.do(lambda tx: begin_anew(tx, require_own(tx, licence), "stall-paid", ACCOUNT, None))["draft"]
    assert holder.payment(draft) == FIRST
    holder.decide(holder.apply("stall-refund", **FIRST), "refuse")
    assert holder.payment(draft) == {}


def test_a_new_licence_for_a_relative_begins_with_their_values(holder):
    licence = holder.obtain("stall-paid", **FIRST | MOTHER)
    draft = holder.do(lambda tx: begin_anew(tx, require_own(tx, licence), "stall-paid", ACCOUNT, None))["draft"]
    assert holder.payment(draft) == FIRST


def test_the_number_on_a_licence_does_not_get_the_bank_of_another_account(holder):
    licence = holder.obtain("stall-card", bank_account=SECOND)
    holder.now += timedelta(days=1)
    holder.obtain("stall-paid", **FIRST)
    draft = holder.prefill("stall-card-change")
    assert holder.payment(draft["id"]) == FIRST
    assert holder.payment(holder.change(draft, held_licence=licence)["id"]) == {"bank_account": SECOND}


def test_a_typed_number_does_not_get_the_bank_on_a_licence(holder):
    draft = holder.prefill("stall-paid-change", bank_account=SECOND, held_licence=holder.obtain("stall-paid", **FIRST))
    assert holder.payment(draft["id"]) == {"bank_account": SECOND}


def test_a_renewal_keeps_the_account_of_a_case_that_is_not_among_the_last(holder, monkeypatch):
    monkeypatch.setattr("services.cases.documents.prefilling.queries.MAX_CASES", 1)
    certificate = holder.obtain("stall-yearly", **FIRST)
    holder.now += timedelta(days=20)
    holder.apply("stall-pension")
    assert holder.payment(holder.call("renew_certificate", certificate, ACCOUNT)["draft"]) == FIRST


@pytest.mark.parametrize(("first", "then"), [(SELF, MOTHER), (MOTHER, SELF)])
def test_a_renewal_that_names_another_person_loses_the_values_of_the_first(holder, first, then):
    certificate = holder.obtain("stall-yearly", **FIRST | first)
    holder.now += timedelta(days=20)
    draft = holder.call("renew_certificate", certificate, ACCOUNT)["draft"]
    assert holder.payment(draft) == FIRST
    assert holder.change({"id": draft}, **then)["form"].keys().isdisjoint({*FIRST, "address"})


def test_a_page_drops_the_bank_of_a_replaced_number_and_the_api_keeps_what_it_omits(holder, client):
    holder.apply("stall-refund", **FIRST)
    assert "bank" not in holder.change(holder.prefill("stall-refund"), bank_account=SECOND)["form"]
    assert client.change(client.prefill("stall-refund"), bank_account=SECOND)["form"]["bank"] == FIRST["bank"]


@pytest.mark.parametrize("changes", [{}, {"bank_account": SECOND}, {"bank": "建设银行", "bank_account": SECOND}])
def test_an_officer_decides_if_a_client_has_replaced_half_of_an_account(client, changes):
    client.apply("stall-refund", **FIRST)
    number = client.call("submit_from_draft", client.change(client.prefill("stall-aid"), **changes)["id"])["case"][
        "number"
    ]
    assert ("mixed-account" in str(client.read_case(number, OFFICER))) == (len(changes) == 1)


def test_a_certificate_does_not_bring_back_an_account_that_a_later_case_has_replaced(holder):
    holder.obtain("stall-paid", **FIRST)
    holder.correct(holder.apply("stall-refund", **FIRST), bank="建设银行", bank_account=SECOND)
    assert holder.known() == {"bank": "建设银行", "bank_account": SECOND}


@pytest.mark.parametrize("typed", [{}, {"bank_account": "6222020200119999999"}])
def test_bank_and_number_follow_another_licence_together_or_not_at_all(holder, typed):
    other = {"bank": "建设银行", "bank_account": SECOND}
    first = holder.obtain("stall-paid", **FIRST)
    second = holder.obtain("stall-paid", **other)
    number = holder.apply("stall-paid-change", held_licence=first, **FIRST | typed)
    holder.act(number, "request_correction", missing=[{"field": "held_licence"}])
    form = holder.read_case(number)["case"]["form"] | {"held_licence": second}
    assert holder.call("get_followed_answers", number, form, first) == ({} if typed else other)


def test_the_bank_is_asked_again_if_another_licence_brings_only_its_number(holder):
    first = holder.obtain("stall-card", bank_account=FIRST["bank_account"])
    second = holder.obtain("stall-card", bank_account=SECOND)
    number = holder.apply("stall-card-change", held_licence=first, **FIRST)
    holder.act(number, "request_correction", missing=[{"field": "held_licence"}])
    form = holder.read_case(number)["case"]["form"] | {"held_licence": second}
    assert holder.call("get_followed_answers", number, form, first) == {"bank": None, "bank_account": SECOND}


@pytest.mark.parametrize("quoted", ["T002", None])
def test_no_answer_changes_the_number_of_a_licence(holder, quoted):
    assert holder.change_numbered(quoted=quoted, reason="搬迁") == "T001"


@pytest.mark.parametrize("quoted", ["摊888", None])
def test_no_answer_changes_a_number_of_a_series(holder, quoted):
    draft = holder.prefill("stall-counted-change", held_licence=holder.obtain("stall-counted"))
    holder.change(draft, quoted=quoted)
    number = holder.decide(holder.call("submit_from_draft", draft["id"])["case"]["number"])
    ((_, content),) = holder.do(lambda tx: results.list_of_case(tx.session, tx.ciphers.results, number))
    assert content.fields.get("q1") == draft["form"]["quoted"]


@pytest.mark.parametrize(
    ("cited", "granted", "is_unused"), [("地2号", {}, True), ("地2号", {"q1": "地2号"}, False), ("地1号", {}, False)]
)
def test_a_new_reference_that_the_office_does_not_enter_is_a_warning(holder, cited, granted, is_unused):
    issued = holder.apply("stall-citing")
    holder.act(issued, "accept_and_approve", granted={"q1": "地1号"})
    number = holder.apply("stall-citing-change", held_licence=f"{issued}-1", cited=cited)
    with pytest.raises(InvalidInput, match="unused-answer:q1") if is_unused else nullcontext():
        holder.act(number, "accept_and_approve", confirmed=["unverified", "no-change"], granted=granted)


def test_any_answer_that_changes_the_holders_number_is_a_warning(holder):
    licence = holder.obtain("stall-counted")
    number = holder.apply("stall-counted-change", held_licence=licence, new_id=MOTHER["id_number"])
    with pytest.raises(InvalidInput, match="other-holder"):
        holder.act(number, "accept_and_approve", confirmed=["unverified"])


@pytest.mark.parametrize(
    ("code", "own", "on_blank", "is_unused"),
    [
        ("twin", "北街5号", "南街", True),
        ("twin", "南街", "南街", False),
        ("new", "南街", "北街5号", True),
        ("new", "北街5号", "南街", False),
    ],
)
def test_a_new_value_that_the_licence_would_not_state_is_a_warning(holder, code, own, on_blank, is_unused):
    draft = holder.prefill(f"stall-{code}", held_licence=holder.issue(), own=own, on_blank=on_blank)["id"]
    holder.upload({"draft": draft}, "form")
    number = holder.call("submit_from_draft", draft)["case"]["number"]
    with pytest.raises(InvalidInput, match="unused-answer:place") if is_unused else nullcontext():
        holder.act(number, "accept_and_approve", confirmed=["unverified", "no-change"])


@pytest.mark.parametrize(
    ("is_on_paper", "answers", "field"),
    [
        (True, {"place": "不变"}, "place"),
        (True, {"partner": "/"}, "partner"),
        (True, {"carts": [{"plate": "同上"}]}, "annex"),
        # the draft keeps the other values of a licence that is known
        (False, {"carts": [{"plate": "同上"}]}, "annex"),
    ],
)
def test_a_placeholder_that_a_changed_licence_would_state_is_a_warning(holder, is_on_paper, answers, field):
    number = holder.apply("stall-change", held_licence="paper" if is_on_paper else holder.issue(), **answers)
    granted = {"valid_until": "2036-03-02"} if is_on_paper else {}
    with pytest.raises(InvalidInput, match=f"placeholder:{field}"):
        holder.act(number, "accept_and_approve", confirmed=["unverified"], granted=granted)


def test_a_placeholder_that_the_licence_states_already_is_no_warning(holder):
    licence = holder.obtain("stall", place="北街5号", partner="无", carts=[{"plate": "无"}])
    number = holder.apply_for_change(licence, place="南街")
    assert holder.act(number, "accept_and_approve", confirmed=["unverified"])["status"] == "closed"


def test_no_empty_answer_removes_what_the_office_has_granted(holder):
    granted = {"q1": "T001", "q2": "仅限白天"}
    issued = holder.apply("stall-limited")
    holder.act(issued, "accept_and_approve", granted=granted)
    draft = holder.prefill("stall-limited-change", held_licence=f"{issued}-1")
    holder.change(draft, quoted=None, scope=None, reason="搬迁")
    number = holder.decide(holder.call("submit_from_draft", draft["id"])["case"]["number"])
    ((_, content),) = holder.do(lambda tx: results.list_of_case(tx.session, tx.ciphers.results, number))
    assert content.fields.items() >= granted.items()


@pytest.mark.parametrize(("code", "own"), [("twin", "南街"), ("new", "北街5号"), ("wanted", "北街5号")])
def test_a_licence_states_the_new_place_of_its_blank(holder, code, own):
    draft = holder.prefill(f"stall-{code}", held_licence=holder.issue(), own=own, on_blank="南街")["id"]
    holder.upload({"draft": draft}, "form")
    assert holder.approved(holder.call("submit_from_draft", draft)["case"]["number"])[0] == "南街"


@pytest.mark.parametrize("code", PLACE_TITLES)
def test_a_blank_takes_no_prefilled_answer_from_a_client_that_uploads_it(client, code):
    form = client.prefill(f"stall-{code}", held_licence=client.issue())["form"]
    assert (form.get("own"), form.get("on_blank")) == ("北街5号", None)


def test_a_licence_does_not_begin_the_form_that_a_client_uploads(client):
    assert client.change_numbered() == "T001"


def test_a_form_about_a_relative_has_none_of_the_applicants_reused_values(holder):
    holder.apply("stall-refund", **FIRST)
    for draft in (holder.prefill("stall-refund", **MOTHER), holder.change(holder.prefill("stall-refund"), **MOTHER)):
        assert draft["form"].keys().isdisjoint({"bank", "bank_account", "address"})
        assert draft["form"]["telephone"]


def test_a_form_about_a_relative_loses_birth_date_and_address_of_the_account(holder):
    account = ACCOUNT | {"postal_address": {"country": "CN", "region": "广安市", "street": "北街5号"}}
    draft = holder.call("begin_draft", str(uuid.uuid4()), "stall-pension", account, {})
    assert {"birth_date", "address"} <= draft["form"].keys()
    form = holder.change(draft, **MOTHER)["form"]
    assert form.keys().isdisjoint({"birth_date", "address"})
    assert form["telephone"]


def test_origins_last_through_filing_and_corrections(holder):
    holder.apply("stall-refund", **FIRST)
    draft = holder.change(holder.prefill("stall-refund"), address="南街9号院")
    number = holder.call("submit_from_draft", draft["id"])["case"]["number"]

    def states():
        origins = holder.read_case(number)["origins"]
        return {name: origin["state"] for name, origin in origins.items() if origin["source"] == "case"}

    assert states() == {"bank": "kept", "bank_account": "kept", "address": "changed"}
    holder.correct(number, bank="农业银行")
    assert states() == {"bank": "changed", "bank_account": "kept", "address": "changed"}


def test_what_the_holder_empties_leaves_the_licence_unless_every_licence_needs_it(holder):
    number = holder.apply_for_change(holder.issue(), place=None, partner=None, carts=[])
    removals = holder.read_case(number)["licence_removals"]
    assert (removals["fields"], [title["zh-Hans"] for title in removals["tables"]]) == (["partner"], ["餐车"])
    holder.correct(number)
    assert holder.approved(number) == ("北街5号", None, [])


def test_an_answer_that_a_client_omits_stays_and_null_in_a_correction_empties_it(client):
    draft = client.prefill("stall-change", held_licence=client.issue())
    form = {name: value for name, value in draft["form"].items() if name not in ("partner", "carts")}
    number = client.file("stall-change", form=form, key=draft["id"])
    assert client.approved(number) == ("北街5号", "钱小满", ["X1"])

    number = client.apply_for_change(f"{number}-1")
    client.correct(number, without=["carts"], partner=None)
    assert client.approved(number) == ("北街5号", None, ["X1"])


def test_a_correction_on_a_page_empties_and_restores(holder):
    number = holder.apply_for_change(holder.issue(), partner=None)
    holder.correct(number, without=["carts"], partner="孙立")
    assert holder.approved(number) == ("北街5号", "孙立", [])


def test_choosing_the_successor_in_a_correction_undoes_no_approved_change(client):
    licence = client.issue()
    late = client.apply_for_change(licence, partner=None)
    first = client.apply_for_change(licence, place="南街9号", carts=[{"plate": "X2"}])
    client.approved(first)
    client.correct(late, held_licence=f"{first}-1")
    assert client.approved(late) == ("南街9号", None, ["X2"])


def test_a_page_learns_what_follows_another_licence_and_may_then_type_the_old_value(holder):
    licence = holder.issue()
    late = holder.apply_for_change(licence, partner="孙立")
    first = holder.apply_for_change(licence, place="南街9号", partner="周平")
    holder.approved(first)
    holder.act(late, "request_correction", missing=[{"field": "held_licence"}])
    form = holder.read_case(late)["case"]["form"] | {"held_licence": f"{first}-1"}
    assert holder.call("get_followed_answers", late, form, licence) == {"place": "南街9号"}
    for stranger in (Holder(holder.database).citizen, OFFICER):
        with pytest.raises(NotFound):
            holder.call("get_followed_answers", late, form, licence, actor=stranger)
    holder.act(late, "correct", holder.citizen, form=form)
    assert holder.approved(late) == ("北街5号", "孙立", ["X1"])


def test_a_rejected_file_is_not_offered_and_neither_is_an_older_one(holder):
    holder.hand_in("stall-rent", "older.pdf")
    number = holder.hand_in("stall-rent", "expired.pdf")
    holder.now += timedelta(minutes=1)
    holder.act(number, "request_correction", missing=[{"document": "lease", "reason": "expired"}])
    assert holder.offered() == []
    holder.upload({"number": number}, "lease", name="new.pdf")
    holder.act(number, "correct", holder.citizen)
    assert holder.offered() == ["new.pdf"]
    holder.decide(number, "refuse")
    assert holder.offered() == ["older.pdf"]


def test_a_file_is_offered_only_for_the_person_whom_it_is_about(holder):
    holder.hand_in("stall-rent", "own.pdf")
    holder.hand_in("stall-rent", "mother.pdf", **MOTHER)
    assert (holder.offered(), holder.offered(**MOTHER)) == (["own.pdf"], ["mother.pdf"])
    holder.hand_in("stall-child", "elder.pdf", child="李大")
    assert holder.offered("stall-child", child="李大") == ["elder.pdf"]
    assert holder.offered("stall-child", child="李二") == ["own.pdf"]
    assert holder.offered() == holder.offered("stall-child") == ["own.pdf"]


def test_a_childs_name_may_be_spelt_otherwise(holder):
    holder.hand_in("stall-child", "child.pdf", child="陳發")
    assert holder.offered("stall-child", child="陈发") == ["child.pdf"]
    assert holder.offered("stall-child", child="陳髮") == []


def test_a_second_child_of_the_same_parents_gets_no_file_of_the_first(holder):
    holder.hand_in("stall-birth", "elder.pdf", child="李大", spouse=MOTHER["id_number"])
    assert holder.offered("stall-birth", child="李大", spouse=MOTHER["id_number"]) == ["elder.pdf"]
    assert holder.offered("stall-birth", child="李二", spouse=MOTHER["id_number"]) == []
    assert holder.offered("stall-birth", spouse=MOTHER["id_number"]) == []


@pytest.mark.parametrize(("said", "known"), [(["self"], FIRST), (["adult"], {}), (["child", "李小"], {})])
def test_an_account_that_was_given_for_somebody_else_is_not_prefilled(holder, said, known):
    say_for_whom(holder, holder.apply("stall-refund", **FIRST), *said)
    assert holder.known() == known


def test_a_file_about_a_concerned_person_is_offered_only_for_them(holder):
    say_for_whom(holder, holder.hand_in("stall-rent", "father.pdf"), "deceased", "李老")
    offered = []
    for name in ("李老", "王老"):
        draft = holder.change(holder.prefill("stall-rent"), forWhom="deceased", concernedName=name)
        offered.append(bool(holder.call("list_earlier_files", {"draft": draft["id"]})))
    assert (offered, holder.offered()) == ([True, False], [])


def load_payee(driver, number):
    with driver.transaction() as tx:
        found = load_many_to_show(tx, [number, "unknown"])[number]
        return find_payee(tx, tx.item(found.case.item, found.case.item_version), found)


def test_the_payee_is_in_the_form_or_beside_it(client):
    assert load_payee(client, number := client.apply("stall-pension")) is None
    account = BankAccount(SECOND, "李桂芳")
    assert load_payee(client, say_for_whom(client, number, "self", account=account)).account == account
    assert not load_payee(client, client.apply("stall-refund", **FIRST)).is_half_replaced
    draft = client.change(client.prefill("stall-refund"), bank_account=SECOND)
    payee = load_payee(client, client.call("submit_from_draft", draft["id"])["case"]["number"])
    assert (payee.account, payee.is_half_replaced) == (BankAccount(SECOND, bank=FIRST["bank"]), True)


def test_an_account_that_a_clerk_has_typed_is_not_said_to_be_the_applicants_entry(holder):
    holder.account = ACCOUNT | {"verification": None}
    clerk = holder.given(citizen=replace(holder.citizen, client="hall", channel="hall", act="carol"))

    def file(typist):
        draft = typist.change(holder.prefill("stall-fare"), forWhom="self", bank_account=f"{uuid.uuid4().int}"[:19])
        return holder.call("submit_from_draft", draft["id"])["case"]["number"]

    own = file(holder)
    assert [load_payee(holder, number).entered_by for number in (own, file(clerk))] == ["self", None]
    clerk.correct(own, bank_account=SECOND)
    assert load_payee(holder, own).entered_by == "counter"
