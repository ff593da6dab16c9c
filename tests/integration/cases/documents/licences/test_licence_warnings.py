"""No licence is issued twice, renewed out of time or contradicted without an officer who was told."""

import uuid
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from sqlalchemy import text

from chassis.domain.confirmed_warnings import list_unconfirmed
from gateway.i18n import CATALOGUES
from gateway.printing.certificates.template_context import template_data
from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.core.handling import assignable_officers
from services.cases.integrations.case_system_officials.commands import act_for_official
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import CLERK, NOW, Driver
from tests.support.cases.for_whom import say_for_whom
from tests.support.factories.id_numbers import new_credit_code, new_id_number

OFFICER = Actor("eve", "web", roles=("officer", "supervisor"), department="market-regulation")
PROGRAM = replace(OFFICER, client="registry-office")
PLACE = {"摊点": {"place": "经营地点", "goods": {"title": "经营范围", "optional": True}}}
CERTIFICATE = {"form": "certificate", "electronic": True, "valid_months": 12, "fields": ["full_name", "place", "goods"]}
NUMBERED = {"asks": {"licence_number": {"title": "证照编号", "optional": True}}}


def service(code, result, **keys):
    terms = {"department": "market-regulation", "region": "511602", "promised_days": 5, "statutory_days": 10}
    source = {"code": code, "name": code, "kind": "licence", **terms, "asks": PLACE, "result": result, **keys}
    return ServiceItem(compile_item(source, code, online=True))


def family(code, **result):
    shared = CERTIFICATE | NUMBERED | {"code": code, "name": "摊点证"} | result
    return [
        *(service(f"{code}-{effect}", shared | {"effect": effect}) for effect in ("issues", "replaces", "renews")),
        service(f"{code}-lost", shared | {"effect": "replaces"}, name="摊点证遗失补办"),
        service(f"{code}-ends", shared | {"effect": "ends", "asks": {}}),
        service(f"{code}-elsewhere", shared | {"effect": "ends", "asks": {}}, department="civil-affairs"),
    ]


class Stalls(Driver):
    catalogue = Catalogue(
        [
            *family("stall"),
            *family("stall-card", one_per_holder=True),
            *family("stall-unique", asks={"licence_number": {"title": "证照编号", "schema": {"x-unique": True}}}),
            service(
                "stall-card-heirs",
                CERTIFICATE | {"code": "stall-card", "name": "摊点证", "effect": "ends", "one_per_holder": True},
                asks={"摊点": PLACE["摊点"] | {"dead": {"title": "持证人身份证号码", "kind": "id-number"}}},
            ),
            service(
                "stall-longer",
                {"code": "stall", "name": "摊点证", "form": "certificate", "electronic": True, "effect": "replaces"}
                | {"fields": ["place", "until"], "validity": {"until": "until"}},
                asks={"摊点": PLACE["摊点"] | {"until": {"title": "截止日期", "kind": "date"}}},
            ),
            service(
                "stall-card-dead",
                CERTIFICATE | {"code": "stall-card", "name": "摊点证", "effect": "ends", "one_per_holder": True},
                name="持证人死亡注销",
                asks={
                    "摊点": PLACE["摊点"] | {"dead": {"title": "死者证件号码", "kind": "id-number", "optional": True}}
                },
            ),
            service(
                "stall-season",
                {"code": "stall", "name": "摊点证", "form": "certificate", "electronic": True, "effect": "renews"}
                | {"validity": {"from": "use_from", "until": "use_to"}},
                asks={"摊点": {"use": {"title": "期限", "kind": "month-period"}}},
            ),
            service("stall-undated", {"code": "stall", "name": "摊点证", "effect": "issues"}),
            service("stall-alone", CERTIFICATE | {"name": "摊点证"}),
            service(
                "stall-month", CERTIFICATE | {"name": "摊点证", "valid_months": 1, "renewable_days_before_end": 60}
            ),
            service("stall-decision", {}),
            service("stall-edited", CERTIFICATE | {"name": "摊点证", "asks": {"q1": "许可证编号"}}),
            service("stall-filed", CERTIFICATE | {"name": "摊点证", "asks": {"q1": "批准文号"}}),
            service("stall-titled", CERTIFICATE | {"name": "摊点证", "asks": {"q1": "摊点证号"}}),
            service("stall-firm", CERTIFICATE | {"name": "摊点证"}, applicant=["company_name", "credit_code"]),
        ]
    )
    officer = OFFICER
    versions = "*"

    def __init__(self, database):
        super().__init__(database)
        self.form = {"full_name": "陈大山", "id_number": new_id_number(), "place": "北街5号"}

    def by_another_account(self):
        return self.given(citizen=Actor(str(uuid.uuid4()), "web", acr=3))

    def apply(self, item, about=None, **answers):
        if "held_licence" in self.catalogue.get(item).form.questions:
            answers["held_licence"] = f"{about}-1" if about else "paper"
        return self.file(item, form=self.form | answers)

    def approve(self, number, actor=PROGRAM, **details):
        self.act(number, "accept_and_approve", actor, **details)
        return number

    def faults(self, number, actor=OFFICER, **details):
        """Approve the case if nothing stops that."""
        try:
            self.approve(number, actor, **details)
        except InvalidInput as refusal:
            return [(fault["rule"], fault["value"]) for fault in refusal.faults]
        return []

    def warnings(self, number, **granted):
        faults = self.faults(number, granted=granted, confirmed=["unverified"])
        assert {rule for rule, _ in faults} <= {"confirm"}
        return [warning for _, warning in faults]

    def get(self, item, about=None, **granted):
        return self.given(supplies=EVERYTHING).approve(self.apply(item, about), granted=granted)

    def printed(self, number):
        printed = self.call("download_result", number, "zh-Hans")
        return dict(template_data(printed, CATALOGUES["zh-Hans"], "https://hall.example")["rows"])


@pytest.fixture
def office(cases_database):
    return Stalls(cases_database)


@pytest.fixture(scope="module", autouse=True)
def no_results_left(cases_database):
    """Other tests read all results and scheduled events of this database with the shipped catalogue."""
    yield
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM schedule WHERE key IN (SELECT number FROM cases WHERE item LIKE 'stall%')"))
        session.execute(text("DELETE FROM results WHERE item LIKE 'stall%'"))


def test_a_renewal_is_due_only_from_its_period_until_the_last_day(office):
    licence = office.get("stall-issues")
    opens_on = office.call("get_result", licence)["renewable_from"]
    early = office.apply("stall-renews", licence)
    assert office.warnings(early) == [f"renewal-early:{opens_on}"]
    in_time = office.given(now=NOW + timedelta(days=365)).apply("stall-renews", licence)
    office.now = NOW + timedelta(days=366)
    assert office.warnings(office.apply("stall-renews", licence)) == ["renewal-expired:2027-03-02"]
    assert office.warnings(in_time) == []
    assert office.warnings(office.apply("stall-renews", in_time))[0].startswith("renewal-early:")


def test_a_renewal_names_each_value_that_it_changes_or_adds(office):
    licence = office.get("stall-issues", licence_number="摊1")
    office.now += timedelta(days=360)
    moved = office.apply("stall-renews", licence, place="南街88号", goods="烟草")
    assert office.warnings(moved) == ["renewal-changes:place", "renewal-changes:goods"]
    same = office.apply("stall-renews", licence)
    assert office.warnings(same, licence_number="摊2") == ["renewal-changes:licence_number"]
    assert office.warnings(same, licence_number="摊1") == []


def test_a_change_must_change_something_but_a_lost_licence_is_issued_as_it_was(office):
    licence = office.get("stall-issues", licence_number="摊1")
    change = office.apply("stall-replaces", licence)
    assert office.warnings(change, licence_number="摊1") == ["no-change"]
    assert office.warnings(change, licence_number="摊2") == []
    moved = office.apply("stall-replaces", change, place="南街88号")
    assert office.warnings(moved) == []
    assert office.warnings(office.apply("stall-lost", moved, place="南街88号")) == []


def test_a_reissue_names_each_value_that_it_changes(office):
    moved = office.apply("stall-lost", office.get("stall-issues"), place="南街88号")
    assert office.warnings(moved) == ["renewal-changes:place"]


def test_a_change_does_not_renew_unseen(office):
    longer = office.apply("stall-longer", office.get("stall-issues"), until="2036-03-02")
    assert office.warnings(longer) == ["extends-licence:2036-03-02"]


def test_a_change_does_not_pass_a_licence_to_somebody_else_unseen(office):
    card = office.get("stall-card-issues")
    passed_on = office.apply("stall-card-replaces", card, full_name="陈小山", id_number=new_id_number())
    assert office.warnings(passed_on) == ["other-holder"]
    assert office.warnings(office.apply("stall-card-replaces", card, full_name="陈山")) == []


@pytest.mark.parametrize(("licence", "warning"), [("stall", "same-licence"), ("stall-card", "holds-licence")])
def test_an_expired_licence_is_not_renewed_beside_a_new_one(office, licence, warning):
    old = office.get(f"{licence}-issues")
    renewal = office.given(now=NOW + timedelta(days=360)).apply(f"{licence}-renews", old)
    office.now += timedelta(days=370)
    new = office.get(f"{licence}-issues")
    assert office.warnings(renewal) == [f"{warning}:{new}-1"]


@pytest.mark.parametrize("effect", ["replaces", "renews"])
def test_the_paper_of_a_cancelled_licence_does_not_bring_it_back_unseen(office, effect):
    cancellation = office.get("stall-ends", office.get("stall-issues"))
    granted = {"valid_until": "2027-01-31"} if effect == "replaces" else {}
    assert office.warnings(office.apply(f"stall-{effect}"), **granted) == [f"cancelled-before:{cancellation}"]
    assert office.warnings(office.apply(f"stall-{effect}", id_number=new_id_number()), **granted) == []


def test_a_systems_official_is_warned_of_a_cancellation_that_an_officer_has_approved(office):
    system = Actor("registry", "registry", department=OFFICER.department, scopes=(WORK_SCOPE,), client_name="业务系统")
    office.do(assignable_officers.remember, actor=system)
    cancellation = office.get("stall-ends", office.get("stall-issues"))
    renewal = office.apply("stall-renews")
    office.act(renewal, "assign", details={"to": system.subject})
    approve = partial(act_for_official, official={"id": "8017", "name": "欧阳明"}, versions="*")
    with pytest.raises(InvalidInput) as warned:
        office.do(approve, renewal, "accept_and_approve", actor=system)
    assert list_unconfirmed(warned.value) == [f"cancelled-before:{cancellation}"]


def test_an_expired_card_is_not_renewed_unseen_after_its_cancellation_on_paper(office):
    card = office.get("stall-card-issues")
    renewal = office.given(now=NOW + timedelta(days=360)).apply("stall-card-renews", card)
    office.now += timedelta(days=370)
    cancellation = office.by_another_account().apply("stall-card-dead")
    office.approve_anyway(cancellation, action="accept_and_approve")
    assert office.warnings(renewal) == [f"cancelled-before:{cancellation}"]


def test_the_change_of_an_undated_decision_gets_no_new_period(office):
    change = office.apply("stall-replaces", office.get("stall-undated"), place="南街88号")
    assert office.faults(change, granted={}, confirmed=["unverified"]) == [("required", True)]
    assert office.warnings(change, valid_until="2026-06-30") == []
    assert office.call("get_result", change)["valid_until"] == "2026-06-30"


def test_a_renewal_that_begins_later_does_not_take_the_remaining_days_unseen(office):
    licence = office.get("stall-issues")
    office.now += timedelta(days=300)
    for month, warnings in (("2027-04", ["renewal-gap:2027-04-01"]), ("2027-03", [])):
        renewal = office.file(
            "stall-season",
            held_licence=f"{licence}-1",
            id_number=office.form["id_number"],
            full_name="陈大山",
            use_from=month,
            use_to="2028-02",
        )
        assert office.warnings(renewal) == warnings


def test_a_relative_who_gives_their_own_id_number_is_led_to_the_card_by_its_number(office):
    number = f"{office.form['id_number']}42"
    card = office.get("stall-card-issues", licence_number=number)
    relative = Stalls(office.database)
    own = relative.get("stall-card-issues")
    for case, granted in (
        (relative.apply("stall-card-ends", held_number=number), {}),
        (Stalls(office.database).apply("stall-card-ends"), {"ended_number": number}),
    ):
        assert office.faults(case, PROGRAM, granted=granted) == [("licenceStillValid", card)]
    case = relative.apply("stall-card-ends", held_number=number)
    office.call("revoke_result", card, "ground-gone", "持证人已故", actor=OFFICER)
    assert office.warnings(case, ended_number=number) == [f"holds-licence:{own}-1", "other-holder"]


def test_a_chosen_licence_is_not_cancelled_for_somebody_else_unseen(office):
    card = office.get("stall-card-issues")
    assert office.warnings(office.apply("stall-card-ends", card, id_number=new_id_number())) == ["other-holder"]
    assert office.warnings(office.apply("stall-card-dead", card)) == ["dead-applicant"]
    assert office.warnings(office.apply("stall-card-ends", card)) == []


def test_a_cancellation_for_the_dead_does_not_name_the_relative_unseen(office):
    relative = office.given(account={"name": "陈大山", "documents": [["id_number", office.form["id_number"]]]})
    assert office.warnings(relative.apply("stall-card-dead"), ended_number="残7") == ["dead-applicant"]
    assert office.warnings(relative.apply("stall-card-dead", id_number=new_id_number()), ended_number="残7") == [
        "other-person:form"
    ]


@pytest.mark.parametrize(
    ("item", "said", "warnings"),
    [
        ("stall-card-dead", ["deceased"], []),
        ("stall-card-dead", ["self"], ["dead-applicant"]),
        ("stall-card-ends", ["deceased", "陈老"], ["dead-applicant"]),
    ],
)
def test_only_naming_the_dead_in_the_form_settles_whose_number_it_has(office, item, said, warnings):
    assert office.warnings(say_for_whom(office, office.apply(item), *said), ended_number="残7") == warnings


def test_the_card_of_the_dead_holds_up_its_cancellation_and_not_the_relatives(office):
    card = office.get("stall-card-issues")
    relative = Stalls(office.database)
    relative.get("stall-card-issues")
    case = relative.apply("stall-card-dead", dead=office.form["id_number"])
    assert office.faults(case, PROGRAM) == [("licenceStillValid", card)]


@pytest.mark.parametrize(("licence", "place"), [("stall", "北街5号"), ("stall-card", "南街88号")])
def test_undoing_a_cancellation_does_not_put_a_licence_beside_a_newer_one(office, licence, place):
    old = office.get(f"{licence}-issues")
    cancellation = office.get(f"{licence}-ends", old)
    later = office.given(now=NOW + timedelta(days=1))
    later.approve(later.apply("stall-issues", place="西街1号"))
    new = later.approve(later.by_another_account().apply(f"{licence}-issues", place=place))
    with pytest.raises(InvalidInput) as reopened:
        later.act(cancellation, "reopen")
    with pytest.raises(InvalidInput) as revoked:
        later.call("revoke_result", cancellation, "error", "误注销", actor=OFFICER)
    for refusal in (reopened, revoked):
        assert [(fault["rule"], fault["value"]) for fault in refusal.value.faults] == [("restoresSecond", new)]
    assert later.call("get_result", old)["status"] == "revoked"
    later.call("revoke_result", new, "error", "重复签发", actor=OFFICER)
    later.act(cancellation, "reopen")
    assert later.call("get_result", old)["status"] == "valid"


def test_a_revoked_successor_is_not_decided_again_beside_a_new_card(office):
    reissue = office.get("stall-card-lost", office.get("stall-card-issues"))
    office.call("revoke_result", reissue, "ground-gone", "不再符合条件", actor=OFFICER)
    new = office.get("stall-card-issues")
    office.act(reissue, "reopen")
    with pytest.raises(InvalidInput) as asked:
        office.act(reissue, "approve", granted={}, confirmed=["unverified"])
    assert [fault["value"] for fault in asked.value.faults] == [f"holds-licence:{new}-1"]


def test_the_holders_own_card_is_named_before_others_of_the_account(office):
    card = office.get("stall-card-issues")
    for _ in range(3):
        office.now += timedelta(days=1)
        office.given(supplies=EVERYTHING).approve(office.apply("stall-card-issues", id_number=new_id_number()))
    assert office.warnings(office.apply("stall-card-issues"))[0] == f"holds-licence:{card}-1"


def test_a_holder_is_found_by_a_question_of_the_editor(office):
    card = office.get("stall-card-issues", licence_number="残7")
    case = Stalls(office.database).apply("stall-card-heirs", dead=office.form["id_number"])
    assert office.faults(case, PROGRAM, granted={"ended_number": "残7"}) == [("licenceStillValid", card)]
    assert office.warnings(case, ended_number="残2") == [f"holds-licence:{card}-1"]


@pytest.mark.parametrize("item", ["stall-issues", "stall-alone", "stall-month", "stall-decision"])
def test_the_same_licence_again_is_found_by_any_account(office, item):
    twice = [office.apply(item), office.apply(item)]
    assert office.warnings(twice[0]) == []
    warning = [f"same-licence:{twice[0]}-1"]
    assert office.warnings(twice[1]) == warning
    relative = office.by_another_account()
    assert office.warnings(relative.apply(item, full_name="陈山", place="北街５号", goods="水果")) == warning
    assert office.warnings(office.apply(item, place="南街88号")) == []
    assert office.warnings(office.apply(item, id_number=new_id_number())) == []


def test_two_companies_of_one_person_are_two_holders(office):
    first = {"company_name": "东街公司", "credit_code": new_credit_code()}
    held = office.approve(office.apply("stall-firm", **first))
    colleague = Stalls(office.database)
    assert f"same-licence:{held}-1" in office.warnings(colleague.apply("stall-firm", **first))
    second = office.apply("stall-firm", company_name="西街公司", credit_code=new_credit_code())
    assert f"same-licence:{held}-1" not in office.warnings(second)


def test_applying_again_renews_only_where_no_service_does(office):
    in_family = office.get("stall-issues")
    office.get("stall-alone")
    office.now += timedelta(days=360)
    assert office.warnings(office.apply("stall-alone")) == []
    assert office.warnings(office.apply("stall-issues")) == [f"same-licence:{in_family}-1"]
    office.now += timedelta(days=10)
    assert office.warnings(office.apply("stall-issues")) == []


def test_a_second_card_of_one_holder_is_found_by_another_account(office):
    card = office.get("stall-card-issues")
    second = office.by_another_account().apply("stall-card-issues", place="南街88号")
    assert office.warnings(second) == [f"holds-licence:{card}-1"]
    assert [held["case"] for held in office.read_case(second)["held_licences"]["items"]] == [card]


@pytest.mark.parametrize("effect", ["ends", "replaces", "renews"])
def test_a_case_on_paper_waits_until_the_holders_only_card_is_revoked(office, effect):
    card = office.get("stall-card-issues", licence_number="残1")
    relative = office.by_another_account()
    case = relative.apply(f"stall-card-{effect}")
    waits = [("licenceStillValid", card)]
    assert office.faults(case, PROGRAM) == waits
    assert office.faults(case, confirmed=["unverified", f"holds-licence:{card}-1"]) == waits
    office.call("revoke_result", card, "ground-gone", "持证人已故", actor=OFFICER)
    granted = {"ended_number": "残1"} if effect == "ends" else {}
    office.approve_anyway(case, PROGRAM, action="accept_and_approve", granted=granted)
    if effect == "ends":
        assert relative.printed(case)["所注销证照的编号"] == "残1"


def test_the_applicants_own_card_does_not_hold_up_the_cancellation_of_anothers(office):
    own = office.get("stall-card-issues")
    case = office.apply("stall-card-ends", id_number=new_id_number())
    sent = {"granted": {"ended_number": uuid.uuid4().hex}, "confirmed": [f"holds-licence:{own}-1"]}
    assert office.faults(case, PROGRAM, **sent) == []


def test_only_officers_of_the_card_read_it_and_that_is_logged(office):
    card = office.get("stall-card-issues", licence_number="残1")
    relative = office.by_another_account()
    case = relative.apply("stall-card-ends")

    def count_accesses():
        found = "SELECT count(*) FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :card"
        return office.sql(found, card=f"%{card}%")[0]

    before = count_accesses()
    for reader in (relative.citizen, CLERK):
        assert card not in str(office.read_case(case, reader))
    neighbour = replace(OFFICER, subject="dan", department="civil-affairs")
    (shown,) = office.read_case(relative.apply("stall-card-elsewhere"), neighbour)["held_licences"]["items"]
    assert shown == {"case": card, "department": OFFICER.department, "region": "511602"} | {
        "is_meant": True,
        "details": None,
    }
    assert count_accesses() == before
    (shown,) = office.read_case(case)["held_licences"]["items"]
    assert [field["value"] for field in shown["details"]["fields"]] == ["陈大山", "北街5号", "残1"]
    assert count_accesses() == before + 1


def test_a_cancellation_on_paper_names_a_licence_that_is_not_valid_here(office):
    held = office.get("stall-issues", licence_number="摊字1号")
    waits = [("licenceStillValid", held)]
    for number in ("摊字 1 号", f"{held}-1"):
        assert office.faults(office.apply("stall-ends", held_number=number), PROGRAM) == waits
    assert office.faults(office.apply("stall-replaces"), PROGRAM, granted={"licence_number": "摊字1号"}) == waits
    unnamed = office.apply("stall-ends")
    assert office.faults(unnamed, PROGRAM) == [("required", True)]
    assert office.warnings(unnamed, ended_number="摊字2号") == [f"holds-licence:{held}-1"]
    named = office.apply("stall-ends", held_number="摊字2号")
    assert office.read_case(named)["granted_before"] == {"ended_number": "摊字2号"}
    office.approve(named, granted={"ended_number": "摊字2号"}, confirmed=[f"holds-licence:{held}-1"])
    assert office.printed(named)["所注销证照的编号"] == "摊字2号"


def test_a_number_is_found_although_the_form_names_another_holder(office):
    number = f"摊{uuid.uuid4().int % 10**9}"
    held = office.get("stall-unique-issues", licence_number=number)
    stranger = Stalls(office.database).apply("stall-unique-ends", held_number=number)
    assert office.faults(stranger, PROGRAM) == [("licenceStillValid", held)]


@pytest.mark.parametrize("actor", [OFFICER, PROGRAM], ids=["page", "program"])
def test_a_cancellation_names_its_licence(office, actor):
    case = office.apply("stall-ends")
    assert office.faults(case, actor) == [("required", True)]
    assert office.faults(case, actor, granted={"ended_number": "摊7"}) == []
    assert office.printed(case)["所注销证照的编号"] == "摊7"


@pytest.mark.parametrize("item", ["stall-edited", "stall-titled", "stall-filed"])
def test_a_number_from_the_editor_makes_no_other_licence(office, item):
    first = office.get(item, q1="摊1")
    assert office.warnings(office.apply(item), q1="摊2") == [f"same-licence:{first}-1"]
