"""A licence is issued, changed, renewed and cancelled by the services of its family."""

import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from gateway.i18n import CATALOGUES
from gateway.printing.certificates.template_context import template_data
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from services.cases.casework.case_actions import act_on_case
from services.cases.casework.case_file import get_case_file
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.city.cross_region.issuing_authority import Issuer
from services.cases.core.store import has_open
from services.cases.documents.results import store
from services.cases.documents.results.commands import revoke
from services.cases.documents.results.licences.choices import get_licence_choices
from services.cases.documents.results.queries import get_certificate, get_result
from services.cases.documents.results.views import printed_view, verified_view
from services.cases.filing.application_checks import prepare_filing
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts.commands import begin_draft, save_draft
from services.cases.filing.drafts.for_licence import begin_for_licence
from services.cases.filing.drafts.queries import get_draft
from services.cases.filing.drafts.renewal import renew_certificate
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.driver import Driver
from tests.support.cases.transactions import ID_NUMBER
from tests.support.factories.companies import new_credit_code

LAST_DAY = "2027-03-01"
OFFICER = Actor("eve", "web", roles=("officer", "supervisor"), department="market-regulation")
ACCOUNT = {"name": "李桂芳", "documents": [["id_number", ID_NUMBER]]}
GRANTED = {
    "licence_number": {"title": "证号", "schema": {"x-unique": True}},
    "valid_until": {"title": "有效期至", "kind": "date"},
}
LICENCE = {"code": "pond-licence", "name": "养殖证", "form": "certificate", "electronic": True}
PONDS = {"鱼塘": {"q1": "位置", "q2": "品种"}}
SEEN = ["unverified"]
STATED = ["full_name", "id_number", "q1", "q2"]


def service(code, result, **keys):
    terms = {"department": "market-regulation", "region": "511602", "promised_days": 5, "statutory_days": 10}
    return ServiceItem(compile_item({"code": code, "name": code, **terms, "result": result, **keys}, code, online=True))


ISSUES = LICENCE | {"effect": "issues", "asks": GRANTED, "fields": STATED}
FAMILY = [
    service("pond", ISSUES, asks=PONDS),
    service(
        "pond-change",
        LICENCE | {"effect": "replaces", "asks": GRANTED, "hand_back": True},
        asks={"变更": {"q1": "变更后的品种"}},
        documents={"old": {"name": "原养殖证", "proofs": ["pond-licence"], "needed": "acceptance"}},
    ),
    service("pond-renew", LICENCE | {"effect": "renews", "valid_months": 12}),
    service("pond-end", LICENCE | {"effect": "ends"}),
    service("pond-end-elsewhere", LICENCE | {"effect": "ends"}, region="511603"),
]


class Ponds(Driver):
    officer = OFFICER
    note = "理由"

    def __init__(self, database, items=FAMILY):
        super().__init__(database)
        self.catalogue = Catalogue(items)

    def act(self, number, action, **details):
        return super().act(number, action, versions=[self.call("get_version", number)], **details)

    def accepted(self, item, about=None, **answers):
        if about:
            answers["held_licence"] = f"{about}-1"
        number = self.file(item, **answers)
        self.act(number, "accept")
        return number

    def issue(self, place="东塘", item="pond", **answers):
        number = self.accepted(item, q1=place, q2="草鱼", **answers)
        self.approve_anyway(number, granted={"licence_number": f"养{number}", "valid_until": LAST_DAY})
        return number

    def approve(self, item, about, confirmed=(), granted=None, **answers):
        number = self.accepted(item, about, **answers)
        self.act(number, "approve", granted=granted or {}, confirmed=[*SEEN, *confirmed])
        return number

    def statuses(self, *numbers):
        return [self.do(get_result, number)["status"] for number in numbers]

    def states(self, number):
        return {field["title"]["zh-Hans"]: field["value"] for field in self.do(get_result, number)["fields"]}

    def documents(self, number):
        """Return each result of a case as it is printed, and as whoever has its code sees it."""

        def load(tx):
            issuer = Issuer("market-regulation", None)
            for result, content in store.list_of_case(tx.session, tx.ciphers.results, number):
                found = (result, content, tx.item(result.item, result.item_version))
                yield printed_view(*found, issuer), verified_view(*found, tx.now.date(), issuer, [])

        return self.do(lambda tx: list(load(tx)))

    def choices(self, item):
        return {choice["number"] for choice in self.do(get_licence_choices, item)["items"]}


@pytest.fixture
def office(cases_database):
    return Ponds(cases_database)


@pytest.fixture(autouse=True)
def no_results_left(cases_database):
    """Other tests read all results and scheduled events of this database with the shipped catalogue, and those here
    name the same person."""
    yield
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM schedule WHERE key IN (SELECT number FROM cases WHERE item LIKE 'pond%')"))
        session.execute(text("DELETE FROM results WHERE item LIKE 'pond%'"))


def refusal(command, *arguments, **options):
    with pytest.raises(InvalidInput) as refused:
        command(*arguments, **options)
    return [(fault["rule"], fault["value"]) for fault in refused.value.faults]


def test_one_of_two_licences_is_changed_and_cancelled_and_reopening_restores_it(office):
    east = office.issue()
    west = office.issue("西塘")
    changed = office.approve("pond-change", east, q1="鲈鱼")
    assert office.statuses(east, changed, west) == ["superseded", "valid", "valid"]
    assert office.states(changed).items() >= (office.states(east) | {"品种": "鲈鱼"}).items()
    assert office.do(get_result, changed)["valid_until"] == LAST_DAY

    ended = office.approve("pond-end", changed)
    decision = office.do(get_result, ended)
    assert (decision["form"], decision["valid_until"], office.states(ended)["位置"]) == ("decision", None, "东塘")
    assert office.statuses(east, changed, west) == ["superseded", "revoked", "valid"]
    outcomes = [office.call("get_case", number)["outcome"] for number in (east, changed, west)]
    assert outcomes == ["replaced", "cancelled", "approved"]
    assert office.choices("pond-end") == {f"{west}-1"}

    assert refusal(office.act, changed, "reopen") == [("reopenFollowed", ended)]
    office.act(ended, "reopen")
    assert office.statuses(east, changed) == ["superseded", "valid"]
    office.act(changed, "reopen")
    assert office.statuses(east, changed) == ["valid", "revoked"]
    office.act(changed, "approve", granted={})
    assert office.statuses(east, changed, west) == ["superseded", "valid", "valid"]


def test_of_two_cases_on_one_licence_one_wins_and_the_other_officer_is_told(office):
    licence = office.issue()
    rivals = [office.accepted("pond-change", licence), office.accepted("pond-end", licence)]
    with ThreadPoolExecutor() as pool:
        approvals = {number: pool.submit(office.act, number, "approve") for number in rivals}
    (winner,) = (number for number in rivals if approvals[number].exception() is None)
    (loser,) = set(rivals) - {winner}
    assert refusal(approvals[loser].result) == [("licenceFollowed", winner)]
    assert office.do(get_case_file, loser, actor=OFFICER)["licence"]["obstacle"]["value"] == winner


def test_a_case_names_only_an_own_licence_for_which_its_office_is_competent(office):
    licence = office.issue()
    assert refusal(Ponds(office.database).accepted, "pond-end", licence) == [("licenceUnknown", True)]
    assert refusal(office.accepted, "pond-end", held_licence="1") == [("licenceUnknown", True)]
    assert refusal(office.accepted, "pond-end-elsewhere", licence) == [("licenceElsewhere", True)]
    assert office.choices("pond-end-elsewhere") == set()
    with pytest.raises(ActionNotAllowed):
        Ponds(office.database).do(begin_for_licence, f"{licence}-1", "pond-end", ACCOUNT)


def test_a_licence_that_has_expired_or_was_revoked_since_the_filing_is_not_changed(office):
    licence = office.issue()
    change = office.accepted("pond-change", licence)
    office.now += timedelta(days=400)
    assert refusal(office.act, change, "approve") == [("licenceExpired", True)]
    office.do(revoke, licence, "misused", "理由", actor=OFFICER)
    assert refusal(office.act, change, "approve") == [("licenceRevoked", True)]


@pytest.mark.parametrize(("reason", "status"), [("error", "valid"), ("misused", "superseded")])
def test_only_a_successor_that_was_a_mistake_brings_its_predecessor_back(office, reason, status):
    licence = office.issue()
    changed = office.approve("pond-change", licence)
    office.do(revoke, changed, reason, "理由", actor=OFFICER)
    assert office.statuses(licence) == [status]
    office.act(changed, "reopen")
    office.act(changed, "approve")
    assert office.statuses(licence, changed) == ["superseded", "valid"]


def test_a_successor_cannot_take_the_number_of_another_line(office):
    other = office.issue("西塘")
    change = office.accepted("pond-change", office.issue())
    assert refusal(office.act, change, "approve", granted={"licence_number": f"养{other}"}) == [("x-unique", other)]


def test_the_choice_fills_the_form_and_replaces_the_upload(office):
    fathers = office.issue(full_name="李大山", id_number="440524188001010014")
    draft = office.do(begin_draft, str(uuid.uuid4()), "pond-change", ACCOUNT)["id"]

    def choose(answer, **typed):
        office.do(save_draft, draft, None, {"held_licence": answer, **typed}, None)
        found = office.do(get_draft, draft)
        form = found["draft"]["form"]
        return form.get("full_name"), form.get("q1"), [document["code"] for document in found["item"]["documents"]]

    assert choose(f"{fathers}-1") == ("李大山", "草鱼", [])
    assert choose("paper") == (None, None, ["old"])
    assert choose(f"{fathers}-1", q1="鲈鱼") == ("李大山", "鲈鱼", [])
    shown = office.do(get_case_file, office.do(submit_draft, draft)["number"], actor=OFFICER)
    # this service also states the type of the ID document
    assert [field["value"] for field in shown["licence"]["changes"]] == ["鲈鱼", "id_number"]
    assert shown["granted_before"] == {"licence_number": f"养{fathers}", "valid_until": LAST_DAY}
    assert shown["licence"]["is_handed_back"]


def test_a_licence_on_paper_needs_the_number_and_the_last_day_and_ends_no_other(office):
    held = office.issue()
    change = office.accepted("pond-change")
    assert refusal(office.act, change, "approve", granted={}, confirmed=[]) == [("required", True)] * 2
    granted = {"licence_number": f"纸{change}", "valid_until": LAST_DAY}
    warning = f"holds-licence:{held}-1"
    assert refusal(office.act, change, "approve", granted=granted, confirmed=["unverified"]) == [("confirm", warning)]
    office.act(change, "approve", granted=granted, confirmed=["unverified", warning])
    assert office.statuses(held, change) == ["valid", "valid"]


def test_the_page_of_a_licence_and_its_reminder_lead_to_the_renewal(office):
    licence = office.issue()
    other = office.issue("西塘")
    offered = office.do(get_certificate, f"{licence}-1")["services"]
    assert [entry["code"] for entry in offered] == ["pond-change", "pond-renew", "pond-end"]
    assert "renewal" not in office.do(get_case_file, licence)["result"]
    office.now += timedelta(days=350)
    assert office.do(get_case_file, licence)["result"]["renewal"]["item"] == "pond-renew"
    renamed = ACCOUNT | {"name": "李芳"}
    draft = office.do(renew_certificate, f"{licence}-1", renamed)["draft"]
    assert office.do(begin_for_licence, f"{licence}-1", "pond-renew", renamed)["draft"] == draft
    renewal = office.do(submit_draft, draft)["number"]
    assert office.do(renew_certificate, f"{licence}-1", renamed)["case"] == renewal
    with office.database.transaction() as session:
        waiting = [has_open(session, office.citizen.subject, "pond-renew", f"{case}-1") for case in (licence, other)]
    assert waiting == [True, False]
    office.act(renewal, "accept")
    office.approve_anyway(renewal)
    assert office.do(get_result, renewal)["valid_until"] == "2028-03-01"
    assert office.states(renewal).items() >= (office.states(licence) | {"姓名": "李芳"}).items()


def test_each_situation_has_its_own_effect(cases_database):
    situations = [{"code": "new", "name": "新办"}, {"code": "end", "name": "注销"}]
    result = ISSUES | {"situation_effects": {"end": "ends"}, "complete": True}
    office = Ponds(cases_database, [service("pond", result, asks=PONDS, situations=situations)])
    licence = office.issue()
    assert [entry["situation"] for entry in office.do(get_certificate, f"{licence}-1")["services"]] == ["end"]
    assert refusal(office.accepted, "pond", situation="end") == [("required", True)]
    ended = office.approve("pond", licence, situation="end")
    assert office.statuses(licence) == ["revoked"]
    assert (office.do(get_result, ended)["form"], office.states(ended)["位置"]) == ("decision", "东塘")
    assert office.do(get_result, ended)["item_name"]["zh-Hans"] == "pond（注销）"


def test_a_decision_from_before_the_link_is_chosen_and_ended_but_gives_no_last_day(cases_database, monkeypatch):
    before = [service("pond", {}, asks=PONDS, kind="licence"), service("pond-end", {}, kind="licence")]
    office = Ponds(cases_database, before)
    old = office.approve("pond", None)
    office.approve("pond-end", None)
    pending = office.accepted("pond-end")
    printed = office.do(get_result, old)
    linked = [replace(item, description=item.description | {"version": 2}) for item in FAMILY]
    versions = {(item.code, item.version): item for item in (*before, *linked)}
    monkeypatch.setattr("services.cases.core.transaction.Transaction.item", lambda _, *key: versions[key])
    office.catalogue = Catalogue(linked)
    assert office.do(get_result, old)["fields"] == printed["fields"]
    assert office.choices("pond-end") == {f"{old}-1"}
    assert refusal(office.approve, "pond-change", old) == [("required", True)] * 2
    assert refusal(office.act, pending, "approve", confirmed=["unverified"]) == [("confirm", f"holds-licence:{old}-1")]
    office.approve("pond-end", old)
    assert office.statuses(old) == ["revoked"]


def test_a_changed_licence_keeps_its_days_and_its_annex(cases_database):
    asks = {
        "鱼塘": {"use": {"title": "期限", "kind": "month-period"}, "fish": {"title": "鱼", "rows": {"sort": "鱼种"}}}
    }
    issues = LICENCE | {"effect": "issues", "annex": ["fish.sort"], "validity": {"from": "use_from", "until": "use_to"}}
    office = Ponds(
        cases_database, [service("pond", issues, asks=asks), service("change", LICENCE | {"effect": "replaces"})]
    )
    first = office.approve("pond", None, use_from="2026-05", use_to="2028-02", fish=[{"sort": "草鱼"}])
    changed = office.do(get_result, office.approve("change", first, ["no-change"]))
    assert (changed["valid_from"], changed["valid_until"]) == ("2026-05-01", "2028-02-29")
    assert changed["annex"][0]["rows"][0][0]["value"] == "草鱼"


def test_a_renewal_begins_with_the_annex_but_not_with_the_old_last_day(cases_database):
    asks = {"鱼塘": {"fish": {"title": "品种", "rows": {"kind": "名称"}}, "until": {"title": "使用到", "kind": "date"}}}
    result = LICENCE | {"fields": ["full_name", "until"], "annex": ["fish.kind"], "validity": {"until": "until"}}
    family = [
        service(f"pond-{effect}", result | {"effect": effect}, asks=asks) for effect in ("issues", "replaces", "renews")
    ]
    office = Ponds(cases_database, family)
    carp, bass = (
        office.approve("pond-issues", None, fish=[{"kind": kind}], until=LAST_DAY) for kind in ("草鱼", "鲈鱼")
    )
    for item, until in (("pond-replaces", LAST_DAY), ("pond-renews", None)):
        draft = office.do(begin_for_licence, f"{carp}-1", item, ACCOUNT)["draft"]
        for licence, kind in ((bass, "鲈鱼"), (carp, "草鱼")):
            form = office.do(save_draft, draft, None, {"held_licence": f"{licence}-1"}, None)["form"]
            assert ([row["kind"] for row in form["fish"]], form.get("until")) == ([kind], until)
    office.now += timedelta(days=350)
    renewed = office.do(get_result, office.approve("pond-renews", carp, fish=[{"kind": "草鱼"}], until="2030-01-01"))
    assert renewed["valid_until"] == "2030-01-01"
    assert LAST_DAY not in str(renewed["fields"])


@pytest.mark.parametrize(("granted", "stated"), [({}, "20亩"), ({"area": "15亩"}, "15亩")])
def test_the_office_may_grant_less_than_the_change_asks_for(cases_database, granted, stated):
    result = LICENCE | {"asks": {"area": "面积", "card": "证号"}}
    change = service("pond-change", result | {"effect": "replaces"}, asks={"变更": {"q1": "变更后的面积"}})
    office = Ponds(cases_database, [service("pond", result | {"effect": "issues"}), change])
    licence = office.accepted("pond")
    office.act(licence, "approve", granted={"area": "12亩", "card": f"{ID_NUMBER}44"})
    (choice,) = office.do(get_licence_choices, "pond-change")["items"]
    assert choice["label"]["en"] == f"李桂芳 · 12亩 · issued on 2026-03-02 · {licence}-1"
    changed = office.accepted("pond-change", licence, q1="20亩")
    office.act(changed, "approve", granted=granted)
    assert office.states(changed)["面积"] == stated


@pytest.mark.parametrize("client", ["web", "app"])
def test_a_filing_must_name_its_licence_and_a_correction_keeps_it(office, client):
    held = office.issue()
    office.citizen = replace(office.citizen, client=client)
    form = dict(office.catalogue.get("pond-end").description["example"])
    del form["held_licence"]
    with pytest.raises(InvalidInput, match="/form/held_licence"):
        prepare_filing(office.catalogue, office.citizen, Application("pond-end", form))
    number = office.accepted("pond-end", held)
    office.act(number, "request_correction")
    office.do(act_on_case, number, "correct", form=form)
    assert office.do(get_case_file, number)["licence"]["number"] == f"{held}-1"


@pytest.mark.parametrize("sent", [{}, {"granted": {}}])
def test_an_approval_without_number_or_last_day_replaces_no_certificate(cases_database, sent):
    office = Ponds(cases_database, [FAMILY[0], service("pond-renew", LICENCE | {"effect": "renews", "asks": GRANTED})])
    held = office.issue()
    for number in (office.accepted("pond"), office.accepted("pond-renew", held)):
        with pytest.raises(InvalidInput, match="/granted/valid_until"):
            office.act(number, "approve", **sent)
    assert office.statuses(held) == ["valid"]


@pytest.mark.parametrize("validity", [{"valid_months": 60}, {"validity": {"until": "until"}}])
def test_a_changed_paper_licence_gets_neither_a_new_period_nor_an_unlimited_one(cases_database, validity):
    situations = [{"code": "change", "name": "变更"}, {"code": "new", "name": "新办"}]
    asks = {"鱼塘": {"until": {"title": "使用到", "kind": "date", "if": {"situation": "new"}}}}
    result = LICENCE | validity | {"effect": "issues", "situation_effects": {"change": "replaces"}}
    office = Ponds(cases_database, [service("pond", result, asks=asks, situations=situations)])
    change = office.accepted("pond")
    assert refusal(office.act, change, "approve", granted={}, confirmed=["unverified"]) == [("required", True)]
    office.act(change, "approve", granted={"valid_until": LAST_DAY})
    assert office.do(get_result, change)["valid_until"] == LAST_DAY


@pytest.mark.parametrize("effect", ["renews", "replaces"])
def test_an_earlier_last_day_is_confirmed(cases_database, effect):
    office = Ponds(cases_database, [FAMILY[0], service("pond-next", LICENCE | {"effect": effect, "asks": GRANTED})])
    first, second = office.issue(), office.issue()
    office.now += timedelta(days=350)
    office.approve("pond-next", first, ["no-change"], {"valid_until": LAST_DAY})
    number = office.accepted("pond-next", second)
    slip = {"valid_until": "2027-02-20"}
    warning = "shortens-licence:2027-02-20"
    assert refusal(office.act, number, "approve", granted=slip, confirmed=SEEN) == [("confirm", warning)]
    office.act(number, "approve", granted=slip, confirmed=[*SEEN, warning])
    assert office.do(get_result, number)["valid_until"] == "2027-02-20"


def test_a_last_day_from_the_form_shortens_an_unlimited_licence(cases_database):
    renews = LICENCE | {"effect": "renews", "validity": {"until": "until"}}
    asks = {"鱼塘": {"until": {"title": "使用到", "kind": "date"}}}
    office = Ponds(
        cases_database, [service("pond", LICENCE | {"effect": "issues"}), service("pond-renew", renews, asks=asks)]
    )
    held = office.approve("pond", None)
    warnings = ["renewal-undated", f"shortens-licence:{LAST_DAY}"]
    assert [value for _, value in refusal(office.approve, "pond-renew", held, until=LAST_DAY)] == warnings


def test_the_officer_sees_all_that_the_successor_adds_or_changes(cases_database):
    asks = {"变更": {"q1": "变更后的品种", "q2": "水源", "fish": {"title": "鱼", "rows": {"sort": "鱼种"}}}}
    result = LICENCE | {"effect": "replaces", "fields": STATED, "annex": ["fish.sort"]}
    office = Ponds(cases_database, [FAMILY[0], service("pond-change", result, asks=asks)])
    licence = office.issue()
    number = office.accepted("pond-change", licence, q1="鲈鱼", q2="井水", fish=[{"sort": "鲈鱼"}])
    shown = office.do(get_case_file, number, actor=OFFICER)["licence"]
    announced = {field["title"]["zh-Hans"]: field["value"] for field in shown["changes"]}
    assert announced == {"品种": "鲈鱼", "水源": "井水"}
    assert [title["zh-Hans"] for title in shown["changed_tables"]] == ["鱼"]
    office.act(number, "approve")
    assert office.states(number) == office.states(licence) | announced


def test_an_approval_that_was_reopened_is_known_as_revoked_after_the_next_one(office):
    licence = office.issue()
    changed = office.approve("pond-change", licence)
    assert office.do(get_case_file, changed, actor=OFFICER)["licence"]["is_restored_by_reopening"]
    office.act(changed, "reopen")
    office.act(changed, "approve")
    verified = [view for number in (licence, changed) for _, view in office.documents(number)]
    assert [view.get("was_revoked", False) for view in verified] == [False, True, False]
    office.do(revoke, changed, "misused", "理由", actor=OFFICER)
    assert not office.do(get_case_file, changed, actor=OFFICER)["licence"]["is_restored_by_reopening"]


def test_a_companys_licence_names_it_once_and_only_its_number_is_public(cases_database):
    issues = ISSUES | {"fields": ["company_name", "credit_code"]}
    first = service("pond-firm", issues, asks=PONDS, audience="any", applicant=["company_name", "credit_code"])
    others = [service(f"pond-{effect}", LICENCE | {"effect": effect}, audience="any") for effect in ("renews", "ends")]
    office = Ponds(cases_database, [first, *others])
    assert office.documents(office.issue(item="pond-firm"))[0][1]["fields"] == []

    company = {"name": "东塘公司", "credit_code": new_credit_code(), "is_deregistered": False}
    company |= {"address": "幸福路5号", "representative": "王建国"}
    office.citizen = replace(office.citizen, subject=f"company:{uuid.uuid4()}", act="bob")
    office.account = ACCOUNT | {"company": company, "agent": ACCOUNT}
    licence = office.issue(item="pond-firm", company_name=company["name"], credit_code=company["credit_code"])
    office.account["company"] = company | {"name": "西塘公司"}
    office.now += timedelta(days=350)
    renewed = office.approve("pond-renews", licence, ["renewal-changes:company_name"])
    ended = office.approve("pond-ends", renewed)
    for number, public in ((renewed, [f"养{licence}"]), (ended, [])):
        ((printed, verified),) = office.documents(number)
        assert [field["value"] for field in printed["fields"]] == ["西塘公司", company["credit_code"], f"养{licence}"]
        assert [field["value"] for field in verified["fields"]] == public


@pytest.mark.parametrize(
    ("stated", "value"),
    [("driver", "资3"), ("company_name", "川11010118900101014701"), ("company_name", "110101 18900101 0147")],
)
def test_a_persons_number_is_not_public_if_a_company_has_applied(cases_database, stated, value):
    result = {
        "name": "驾驶员从业资格证",
        "effect": "issues",
        "fields": [stated],
        "asks": {"licence_number": "从业资格证号"},
    }
    keys = {"applicant": ["company_name", "credit_code"], "asks": {"驾驶员": {"driver": "驾驶员姓名"}}}
    office = Ponds(cases_database, [service("pond-driver", result, audience="any", **keys)])
    company = {"name": "东塘公司", "credit_code": new_credit_code(), "is_deregistered": False}
    company |= {"address": "幸福路5号", "representative": "王建国"}
    office.citizen = replace(office.citizen, subject=f"company:{uuid.uuid4()}", act="bob")
    office.account = ACCOUNT | {"company": company, "agent": ACCOUNT}
    number = office.accepted("pond-driver", company_name=company["name"], credit_code=company["credit_code"])
    office.act(number, "approve", granted={"licence_number": value})
    ((_, verified),) = office.documents(number)
    assert [field["value"] for field in verified["fields"]] == [result["name"]]


@pytest.mark.parametrize(
    ("is_company", "family", "declared", "public"),
    [
        (False, {"effect": "issues"}, {}, []),
        (True, {"effect": "issues"}, {}, ["养7"]),
        (True, {"effect": "issues"}, {"public": False}, []),
        (True, {}, {}, []),
    ],
)
def test_a_result_on_paper_is_named_and_no_title_makes_a_number_public(
    cases_database, is_company, family, declared, public
):
    asks = {"licence_number": {"title": "许可证编号", **declared}, "q8": "养殖证号"}
    result = {"name": "养殖证", "asks": asks, **family}
    office = Ponds(
        cases_database, [service("pond-paper", result, audience="any", applicant=["company_name", "credit_code"])]
    )
    answers = {}
    if is_company:
        company = {"name": "东塘公司", "credit_code": new_credit_code(), "is_deregistered": False}
        company |= {"address": "幸福路5号", "representative": "王建国"}
        office.citizen = replace(office.citizen, subject=f"company:{uuid.uuid4()}", act="bob")
        office.account = ACCOUNT | {"company": company, "agent": ACCOUNT}
        answers = {"company_name": company["name"], "credit_code": company["credit_code"]}
    number = office.accepted("pond-paper", **answers)
    office.approve_anyway(number, granted={"licence_number": "养7", "q8": "E12345678"})

    ((printed, verified),) = office.documents(number)
    document = template_data(printed, CATALOGUES["zh-Hans"], "https://hall.example")
    assert (document["title"], document["rows"][-1]) == ("准予办理决定书", ("办理结果", "养殖证"))
    assert [field["value"] for field in verified["fields"]] == ["养殖证", *public]

    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM decision_grounds WHERE result = :id"), {"id": printed["result"]})
    ((printed_by_0_6, verified),) = office.documents(number)
    assert (printed_by_0_6["fields"], verified["fields"]) == (printed["fields"][:-1], [])


def test_a_cancellation_names_the_type_of_the_licence(office):
    on_paper = office.approve("pond-end", None, granted={"ended_number": "养1"})
    for number in (on_paper, office.approve("pond-end", office.issue())):
        ((printed, _),) = office.documents(number)
        parts = template_data(printed, CATALOGUES["zh-Hans"], "https://hall.example")["parts"]
        assert parts[0]["lines"] == ["《养殖证》自2026年3月2日起失效。"]
