"""An imported guide with one more key is approved at its filing, and whatever is unproved reaches an officer."""

import json
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date, timedelta
from threading import Barrier

import pytest
from sqlalchemy import text

from chassis.util import clock
from onehall.contracts.actors import FILE_SCOPE, Actor
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.catalogue.data_import.importer import ListReader
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.duplicate_claims.commands import backfill_hashes
from services.cases.core.partners import store as agreements
from services.cases.core.partners.domain import FilingAgreement
from services.cases.diagnostics import blocked_automatic_services
from services.cases.documents.results import official_seals
from services.cases.filing.automatic import checks
from services.cases.item_editing.linking import commands as linking
from tests.support.cases.driver import LiveDriver
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.checks.sql_counter import counting
from tests.support.diagnostics import find_in_catalogue
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client

SUPERVISOR = Actor("otto", "web", roles=("officer", "supervisor"), department="civil-affairs")
LICENCE = {"code": "cn-mining-licence", "name": "采矿许可证", "form": "certificate", "electronic": True}
KIOSK = {"code": "kiosk-licence", "name": "售货亭证", "form": "certificate", "electronic": True, "valid_months": 12}


def read_guide(code, *materials):
    header = "实施编码,事项名称,材料名称,实施主体,行政区划代码,法定办结时限,承诺办结时限\n"
    rows = "".join(f"{code},{code}备案,{name},民政局,511602,20个工作日,5个工作日\n" for name in materials or [""])
    return ListReader().read([("list.csv", (header + rows).encode())]).sources[0]


RECORD = read_guide("record", "申请人身份证", "备案表")
CARD, SHEET = RECORD["documents"]
ON = {"automatic": {}, "result": {"effect": "decides"}}
SUBJECT = {"application_subject": "幸福路5号"}
INVOICE = {"asks": {"发票": {"invoice": "发票号码"}}, "counts_once": [{"answers": ["invoice"]}]}
AGE = {"field": "birth_date", "age": {"from": 60}, "otherwise": "未满60岁"}
DUES = {"name": "缴费记录", "source": "platform", "proofs": ["dues"]}
GUIDES = [
    RECORD | ON | {"automatic": {"unread": [SHEET]}},
    read_guide("manual", "申请人身份证", "备案表") | {"result": {"is_about_applicant_only": True}},
    read_guide("untouched"),
    read_guide("plain") | ON,
    read_guide("paper") | ON | {"result": {"name": "备案回执", "form": "record", "effect": "decides"}},
    read_guide("matched") | ON | {"automatic": {"assurance": 2}},
    read_guide("corporate") | ON | {"applicant": ["company_name", "credit_code"]},
    read_guide("refund") | ON | INVOICE,
    read_guide("aid") | ON | {"kind": "benefit", "applicant": ["birth_date"], "conditions": [AGE]},
    read_guide("mine") | ON | {"result": LICENCE | {"effect": "issues", "one_per_holder": True}},
    *(
        read_guide(f"kiosk-{effect}") | ON | {"result": KIOSK | {"effect": effect}}
        for effect in ("issues", "replaces", "renews")
    ),
    *(
        read_guide(f"booth-{effect}")
        | ON
        | {
            "applicant": ["address"],
            "asks": {"摊位": {"goods": "经营范围"}},
            "result": KIOSK
            | {
                "code": "booth",
                "name": "摊位证",
                "effect": effect,
                "fields": ["full_name", "id_number", "address", "goods"],
            },
        }
        for effect in ("issues", "replaces")
    ),
    read_guide("blasting", "采矿许可证") | ON,
    # a later import can bring what the review would refuse
    read_guide("charged") | ON | {"fee": 10},
    read_guide("visited") | ON | {"handling": "visit"},
    read_guide("grown", "备案表") | ON,
    # as release 0.6 has published it
    read_guide("unsaid") | {"automatic": {}},
    read_guide("assumed") | ON | {"documents": {"dues": DUES}, "papers": {"dues": {"name": "缴费记录", "held": True}}},
]


class ApprovalDriver(LiveDriver):
    officer = SUPERVISOR
    note = "理由"
    versions = "*"

    def events(self, case):
        bodies = self.sql("SELECT body FROM outbox WHERE body LIKE :like ORDER BY id", like=f"%{case['number']}%")
        return [event for event in map(json.loads, bodies) if event["type"].startswith(("case.", "result."))]

    def reasons(self, case):
        reasons = self.read_case(case["number"])["referral_reasons"]
        assert (case["status"], case["decision"]) == (("submitted", None) if reasons else ("closed", "approved"))
        return reasons

    def decide(self, case, action):
        self.act(case["number"], action)

    def revoke(self, case):
        self.call("revoke_result", case["number"], "misused", "理由", actor=SUPERVISOR)


class Applicant:
    def __init__(self, city, born=1950, **actor):
        self.city = city
        self.actor = replace(Actor(str(uuid.uuid4()), "web", scopes=("cases",), acr=3), **actor)
        self.form = {"full_name": "陈大山", "id_number": new_id_number(date(born, 1, 1))}
        self.account = dict.fromkeys(("phone", "email", "postal_address", "language")) | {
            "name": "陈大山",
            "is_name_confirmed": True,
            "documents": [["id_number", self.form["id_number"]]],
            "verification": {"method": "counter", "at": clock.now().isoformat()},
        }

    def call(self, method, *arguments, **options):
        return self.city.call(method, *arguments, actor=self.actor, **options)

    def begin(self, item, *uploads, **answers):
        draft = self.city.begin(item, self.actor, **self.form | answers)
        for document in uploads:
            self.city.upload({"draft": draft}, document, self.actor, name="scan.jpg", media_type="image/jpeg")
        return draft

    def submit(self, draft, **options):
        return self.call("submit_from_draft", draft, account=self.account, options=options)["case"]

    def file(self, item, *uploads, **answers):
        return self.submit(self.begin(item, *uploads, **answers))


@pytest.fixture(scope="module")
def city(cases_database):
    city = ApprovalDriver(cases_database)
    city.publish(*GUIDES)
    linking.confirm_all_sure(cases_database, "olga")
    city.refresh()
    return city


def test_an_officer_gets_a_licence_again_an_early_renewal_and_a_change_in_words(city):
    holder = Applicant(city)
    first = holder.file("kiosk-issues")
    assert city.reasons(first) == []
    held = {"held_licence": f"{first['number']}-1"}
    for item, answers, reason in (
        ("kiosk-issues", {}, "warning"),
        ("kiosk-renews", held, "warning"),
        ("kiosk-replaces", held, "warning"),
        ("kiosk-replaces", held | {"what_changes": "地址改为南街88号"}, "remark"),
    ):
        case = holder.file(item, **answers)
        assert city.reasons(case) == [reason]
        holder.call("act_on_case", case["number"], "withdraw")


@pytest.mark.parametrize(("change", "reasons"), [({"address": "南街88号"}, []), ({"goods": "同原证所载"}, ["warning"])])
def test_an_officer_gets_a_change_that_is_matched_only_by_its_title(city, change, reasons):
    holder = Applicant(city)
    stated = {"address": "北街66号", "goods": "水果"}
    held = f"{holder.file('booth-issues', **stated)['number']}-1"
    assert city.reasons(holder.file("booth-replaces", held_licence=held, **stated | change)) == reasons


@pytest.mark.parametrize(
    ("said", "reasons"),
    [({"relation": "self"}, []), ({"relation": "deceased", "person": {"name": "陈老"}}, ["other-person"])],
)
def test_an_officer_gets_a_case_that_is_said_to_be_for_somebody_else(city, said, reasons):
    ann = Applicant(city)
    assert city.reasons(ann.submit(ann.begin("plain"), for_whom=said)) == reasons


def test_a_proved_application_is_approved_once_with_the_usual_events(city):
    ann = Applicant(city)
    draft = ann.begin("record", SHEET)
    case = ann.submit(draft)
    assert city.reasons(case) == []
    assert case["is_automatic"]
    assert ann.submit(draft) == case
    events = city.events(case)
    assert [(event["type"], event["actor"]) for event in events] == [
        ("case.submitted", "citizen"),
        *((name, "system") for name in ("case.accepted", "case.approved", "case.closed", "result.issued")),
    ]
    assert events[0]["data"]["decision"] == "approved"
    assert not city.sql("SELECT 1 FROM case_staff WHERE subject = 'system'")


AT_COUNTER = {"channel": "hall", "act": "clerk"}


@pytest.mark.parametrize(
    ("item", "actor", "answers", "reasons"),
    [
        ("matched", {"acr": 2}, {}, []),
        ("plain", {"acr": 2}, {}, ["level"]),
        ("plain", AT_COUNTER | {"checks": ("id-number",)}, {}, []),
        ("plain", AT_COUNTER | {"checks": ("code", "registry")}, {}, ["level"]),
        ("matched", AT_COUNTER | {"acr": 2}, {}, ["represented"]),
        ("plain", {"act": "son"}, {}, ["represented"]),
        ("plain", {}, {"full_name": "陈小山"}, ["other-person"]),
        ("plain", {}, {"id_number": "11010519491231002X"}, ["other-person"]),
        ("corporate", {}, {"company_name": "别人的公司", "credit_code": "91350100M000100Y43"}, ["stated-company"]),
        ("plain", {}, {"remark": "请先联系我"}, ["remark"]),
        ("aid", {"born": 2000}, {"birth_date": "2000-01-01"}, ["condition"]),
        ("charged", {}, {}, ["service"]),
        ("unsaid", {}, {}, ["service"]),
        ("assumed", {}, {}, ["document:dues"]),
        ("visited", {}, {}, ["visit"]),
    ],
)
def test_an_officer_reads_what_is_unproved_and_the_applicant_does_not(city, item, actor, answers, reasons):
    ann = Applicant(city, **actor)
    case = ann.file(item, **answers)
    assert city.reasons(case) == reasons
    assert "referral_reasons" not in json.dumps(ann.call("get_case_file", case["number"]))


def test_an_officer_decides_a_partners_case_without_being_asked_for(city):
    """A partner's `wants_officer` is dropped, which is safe only while this holds."""
    now = clock.now()
    name = dict.fromkeys(("zh-Hans", "zh-Hant", "en"), "Bank")
    agreement = FilingAgreement(
        partner="bank", reference="R", name=name, items=("matched",), ends_at=now + timedelta(days=1)
    )
    with city.database.transaction() as session:
        agreements.add(session, agreement, now)
    bank = Actor("org-bank", "org-bank", organisation="bank", scopes=(FILE_SCOPE,))
    ann = Applicant(city)
    filing = ("matched", ann.form, "L-1", ann.actor.subject)
    case = city.call("submit_by_partner", *filing, actor=bank, account=ann.account, options={})
    assert city.reasons(case) == ["represented"]


def test_a_second_factor_verifies_nobody(city):
    ann = Applicant(city, acr=2)
    ann.account |= {"verification": None, "documents": [], "is_name_confirmed": False}
    assert city.reasons(ann.file("matched")) == ["unverified"]


def test_neither_an_upload_nor_a_reason_nor_a_clerk_proves_a_document_of_no_known_type(city):
    assert city.reasons(Applicant(city).file("grown", SHEET)) == [f"upload:{SHEET}"]
    ann = Applicant(city)
    draft = ann.begin("record")
    ann.call("save_absent_documents", draft, {SHEET: "没有"})
    assert city.reasons(ann.submit(draft)) == [f"absent:{SHEET}"]
    bob = Applicant(city, checks=("id-number",), **AT_COUNTER)
    assert city.reasons(bob.submit(bob.begin("grown"), is_whole=False)) == [f"document:{SHEET}"]
    eve = Applicant(city, checks=("id-number",), **AT_COUNTER)
    assert city.reasons(eve.submit(eve.begin("grown"), seen=[SHEET])) == [f"document:{SHEET}"]


def test_a_clerk_can_see_an_original_of_a_known_type_and_one_that_is_only_kept_on_file(city):
    bob = Applicant(city, checks=("id-number",), **AT_COUNTER)
    draft = bob.begin("blasting")
    assert city.reasons(bob.submit(draft, seen=bob.call("list_documents", {"draft": draft})["missing"])) == []
    assert city.reasons(bob.submit(bob.begin("record"), seen=[SHEET])) == []


def test_services_that_cannot_approve_are_named_to_operator_and_department(city):
    (finding,) = find_in_catalogue(city.database, lambda _, catalogue: blocked_automatic_services.find(catalogue))
    assert sorted(finding.values["items"].split(", ")) == ["assumed", "charged", "grown", "unsaid", "visited"]
    pages = staff_client(city.replica, "civil-affairs")
    row = pages.get("/department/items?q=unsaid").text
    assert "目前全部转人工" in row
    assert "批准后是否给付款项或涉及证照" in row
    assert "目前全部转人工" not in pages.get("/department/items?q=plain").text


def test_a_certificate_proves_a_document_and_an_officers_warning_stops_an_approval(city):
    ann = Applicant(city)
    assert city.reasons(ann.file("mine")) == []
    draft = ann.begin("blasting")
    (document,) = ann.call("list_documents", {"draft": draft})["missing"]
    ann.call("choose_documents", draft, {document: None}, ann.account)
    assert city.reasons(ann.submit(draft)) == []
    assert city.reasons(ann.file("mine")) == ["warning"]


def test_two_accounts_that_file_one_invoice_at_once_get_one_approval(city, monkeypatch):
    people = [Applicant(city), Applicant(city)]
    drafts = [person.begin("refund", invoice="A100001") for person in people]
    both_filed = Barrier(2, timeout=30)
    lock_repeats = checks.lock_repeats

    def meet(*arguments):
        both_filed.wait()
        return lock_repeats(*arguments)

    monkeypatch.setattr(checks, "lock_repeats", meet)
    with city.replica.as_this_process(), ThreadPoolExecutor(2) as pool:
        cases = list(pool.map(Applicant.submit, people, drafts))
    assert sorted(map(city.reasons, cases)) == [[], ["repeat"]]


def test_duplicates_are_unknown_until_older_cases_are_read(city):
    older = Applicant(city).file("refund", invoice="B200")
    city.sql("DELETE FROM counted_answers WHERE number = :number", number=older["number"])
    assert city.reasons(Applicant(city).file("refund", invoice="B200")) == ["repeat-unknown"]
    backfill_hashes(city.database, Catalogue([ServiceItem(city.call("get_item", "refund"))]), CIPHERS)
    assert city.reasons(Applicant(city).file("refund", invoice="B201")) == []


def test_a_benefit_is_not_paid_twice(city):
    ann = Applicant(city)
    assert [city.reasons(ann.file("aid", birth_date="1950-01-01")) for _ in range(2)] == [[], ["paid-before"]]


def test_an_error_while_issuing_leaves_a_submitted_case(city, monkeypatch):
    monkeypatch.setattr(official_seals, "plan", lambda tx, _: tx.session.execute(text("SELECT 1 / 0")))
    case = Applicant(city).file("plain")
    assert city.reasons(case) == ["error"]
    assert [(event["type"], event["data"]["decision"]) for event in city.events(case)] == [("case.submitted", "-")]
    assert city.sql("SELECT 1 FROM schedule WHERE name = 'case-clock' AND key = :key", key=case["number"])
    monkeypatch.undo()
    city.decide(case, "accept_and_approve")
    assert "is_automatic" not in city.call("get_case", case["number"], actor=SUPERVISOR)


def test_filing_again_undoes_no_revocation_and_overtakes_no_officer(city):
    ann = Applicant(city)
    city.revoke(ann.file("plain"))
    assert city.reasons(ann.file("plain")) == ["refused-before"]
    bob = Applicant(city)
    first = bob.file("plain", remark="请看")
    second = bob.file("plain")
    assert city.reasons(second) == ["open-case"]
    for case in (first, second):
        city.decide(case, "accept_and_refuse")
    assert city.reasons(bob.file("plain")) == ["refused-before"]


def test_other_services_pay_no_statement(city, monkeypatch):
    def count():
        ann = Applicant(city)
        draft = ann.begin("untouched", **SUBJECT)
        with counting(city.database) as statements:
            ann.submit(draft)
        return len(statements)

    with_hook = count()
    monkeypatch.setattr("services.cases.filing.submission.approve_or_refer", lambda *_, **__: {})
    assert with_hook == count()


def test_a_tick_an_answer_and_a_review_make_a_suggested_guide_automatic(city):
    editor = staff_client(city.replica, "civil-affairs")
    home = "/department/items/manual"
    assert f"{home}/procedure#automatic" in editor.get("/department/items?tab=automatic").text
    city.decide(Applicant(city).file("manual", SHEET), "accept_and_approve")
    city.decide(Applicant(city).file("manual", SHEET), "accept_and_refuse")
    city.decide(Applicant(city, acr=2).file("manual", CARD, SHEET), "accept_and_refuse")
    assert home not in editor.get("/department/items?tab=automatic").text

    def edit(changes):
        fields = PageForm(editor.get(f"{home}/procedure").text, "editor").fields
        editor.post(f"{home}/procedure", data=fields | changes, headers=HEADERS)
        return city.call("get_item_draft", "manual", False, actor=SUPERVISOR)["source"].get("automatic")

    def try_to_submit():
        revision = city.call("get_item_draft", "manual", False, actor=SUPERVISOR)["revision"]
        editor.post(f"{home}/review?revision={revision}", data={"do": "submit"}, headers=HEADERS)
        assert city.call("get_item_draft", "manual", False, actor=SUPERVISOR)["status"] != "submitted"
        return editor.get(f"{home}/review").text

    def publish(changes):
        edit(changes)
        review = editor.get(f"{home}/review").text
        for actor, action in ((replace(SUPERVISOR, subject="sub-1"), "submit"), (SUPERVISOR, "approve")):
            revision = city.call("get_item_draft", "manual", False, actor=actor)["revision"]
            city.call("review_item_draft", "manual", action, revision, actor=actor)
        city.call("refresh_catalogue")
        return review

    assert edit({"automatic.on": ["on"]}) == {"assurance": 3}
    assert "请回答“批准后是否给付款项或涉及证照”" in try_to_submit()
    assert edit({"automatic.effect": "decides"})["unread"] == [SHEET]
    assert "unread" not in edit({"automatic.effect": "pays"})
    assert "无法自动核验" in try_to_submit()
    review = publish({"automatic.effect": "decides"})
    assert "都不是，只是备案或作出决定" in review
    assert "最近 3 件中，最多 2 件会自动批准。其中 1 件" in review
    assert "只存档、不审核的材料：备案表" in review
    assert "无犯罪记录证明" in review
    assert city.reasons(Applicant(city).file("manual", SHEET)) == []
    late = Applicant(city)
    begun = late.begin("manual", SHEET)
    publish({"automatic.on": []})
    assert late.submit(begun)["status"] == "submitted"


def test_the_signers_are_notified_when_a_supervisor_resumes_it(city):
    head = f"head-{uuid.uuid4()}"
    set_rule(city.database, signers=[head], services={"record": 2})
    notices = "SELECT body::jsonb ->> 'type' FROM outbox WHERE body LIKE :account"
    city.call("set_automatic_stopped", "record", True, actor=SUPERVISOR)
    assert city.sql(notices, account=f"%{head}%") == []

    for _ in range(2):
        city.call("set_automatic_stopped", "record", False, actor=SUPERVISOR)

    assert city.sql(notices, account=f"%{head}%") == ["work.signing-rule-eased"]


def test_a_supervisor_stops_it_with_one_press_and_lists_its_cases(city):
    pages = staff_client(city.replica, "civil-affairs", SUPERVISOR.roles)
    with pytest.raises(NotPermitted):
        city.call("set_automatic_stopped", "record", True, actor=replace(SUPERVISOR, roles=("officer", "editor")))
    with pytest.raises(NotFound):
        city.call("set_automatic_stopped", "record", True, actor=replace(SUPERVISOR, department="agriculture"))
    pages.post("/department/items", data={"stop": "record"}, headers=HEADERS)
    referred = Applicant(city).file("record", SHEET)
    for url in ("/work", f"/cases/{referred['number']}"):
        assert "主管暂停了自动审批" in pages.get(url).text
    assert 'name="resume"' in pages.get("/department/items").text
    pages.post("/department/items", data={"resume": "record"}, headers=HEADERS)
    approved = Applicant(city).file("record", SHEET)
    listed = pages.get("/cases?status=automatic&item=record").text
    assert approved["number"] in listed
    assert referred["number"] not in listed
    assert "未经人工审核" in pages.get(f"/cases/{approved['number']}/result").text


def test_an_automatic_filing_stays_within_its_budget(city):
    ann = Applicant(city)
    with counting(city.database) as statements:
        case = ann.call("submit_application", "plain", ann.form, account=ann.account)
    assert case["is_automatic"]
    assert len(statements) <= 43, statements


def test_a_case_that_may_have_a_paper_is_in_a_worklist_until_staff_have_dealt_with_it(city):
    def list_numbers():
        work = city.call("list_work", "to-prepare", None, 100, None, actor=SUPERVISOR)
        assert work["counts"]["to-prepare"] == len(work["items"])
        return {row["number"] for row in work["items"]}

    before = list_numbers()
    announced, delivered, revoked = (Applicant(city).file("paper") for _ in range(3))
    Applicant(city).file("mine")
    city.decide(Applicant(city, acr=2).file("paper"), "accept_and_approve")
    assert list_numbers() - before == {case["number"] for case in (announced, delivered, revoked)}
    city.decide(announced, "announce_collection")
    city.call("act_on_case", delivered["number"], "deliver", details={"way": "counter"}, versions="*", actor=SUPERVISOR)
    city.revoke(revoked)
    assert list_numbers() == before
