"""What somebody was granted or has lost is known by who they are, whichever account or service they use next."""

import json
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from threading import Barrier
from types import SimpleNamespace

import pytest
from sqlalchemy import text

from chassis.util import clock
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from services.cases.casework import earlier_payments
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core import form_index
from services.cases.core import store as cases
from services.cases.core.duplicate_claims.commands import backfill_hashes
from services.cases.core.encryption import ciphers_of
from services.cases.core.holdings import index, queries, store
from services.cases.core.holdings.domain import Holder
from services.cases.core.holdings.index import backfill_holders
from services.cases.core.holdings.scope import find_scope
from services.cases.filing.automatic import approval
from tests.support.cases.driver import CLERK, SUPERVISOR, Driver, LiveDriver
from tests.support.cases.for_whom import say_for_whom
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import opened, transaction
from tests.support.checks.sql_counter import counting
from tests.support.factories.companies import new_credit_code
from tests.support.factories.encryption_keys import CIPHERS, KEY
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client

PAYS = {"result": {"name": "核定书", "form": "payment"}}
ON = {"automatic": {}}
STALL = {"code": "stall", "name": "摊位证", "form": "certificate", "electronic": True}
COMPANY = {"audience": "any", "applicant": ["company_name", "credit_code"]}
CHILD = {"asks": {"孩子": {"child": {"title": "孩子的号码", "kind": "id-number", "known": "somebody-else"}}}}
MEMBERS = {"asks": {"家庭": {"members": {"title": "成员", "rows": {"number": "号码"}}}}}
INVOICE = {"asks": {"发票": {"invoice": "发票号码"}}, "counts_once": [{"answers": ["invoice"]}]}


def guide(code, **more):
    usual = {"code": code, "name": f"事项{code}", "department": "civil-affairs", "region": "511602"}
    return usual | {"promised_days": 5, "statutory_days": 20} | more


GUIDES = [
    guide("aid", **PAYS),
    guide("aid-east", name="事项aid", region="511603", department="agriculture"),
    guide("instant", **PAYS, **ON),
    guide("instant-any", **PAYS, **ON, audience="any"),
    guide("instant-subsidy", **PAYS, **ON, **COMPANY),
    guide("child", **PAYS, **CHILD),
    guide("injury", **PAYS, audience="any"),
    guide("subsidy", **PAYS, **COMPANY),
    guide("refund", result=PAYS["result"] | {"once_per": "invoice"}, **INVOICE),
    guide("instant-refund", **PAYS, **INVOICE, **ON),
    guide("issue", result=STALL | {"effect": "issues"}, **ON),
    guide("change", result=STALL | {"effect": "replaces"}),
    guide("household", **PAYS, **MEMBERS),
    guide("unsaid-household", **MEMBERS),
    guide("instant-funeral", result=PAYS["result"] | {"concerns": "other"}, **ON),
    guide("later"),
    guide("unsaid"),
    guide("funeral", **PAYS),
    guide("note", result={"name": "回执", "effect": "decides"}),
]
NEIGHBOUR = replace(SUPERVISOR, subject="nora", department="agriculture")


class City(LiveDriver):
    officer = SUPERVISOR
    note = "理由"
    versions = "*"

    def approve(self, number, confirmed=(), actor=None):
        """Return the warnings that stop it."""
        try:
            self.act(number, "accept_and_approve", actor, confirmed=list(confirmed))
        except InvalidInput as error:
            return [fault["value"] for fault in error.faults]
        return []

    def grant(self, number, actor=None):
        if warnings := self.approve(number, actor=actor):
            assert self.approve(number, warnings, actor) == []
        return number

    def revoke(self, number, reason="misused"):
        self.call("revoke_result", number, reason, "理由", actor=SUPERVISOR)

    def reasons(self, number):
        return self.read_case(number)["referral_reasons"]

    def earlier(self, number):
        return [
            (other["number"], other["details"]["finding"]) for other in self.read_case(number)["earlier_cases"]["items"]
        ]

    def backfill(self, ciphers=CIPHERS, keys=None):
        return backfill_holders(self.database, self.catalogue, ciphers, keys)

    def load(self, item, *holders, **fields):
        with opened(self.database, actor=SUPERVISOR, catalogue=self.catalogue) as tx:
            return queries.load_holdings(replace(tx, **fields), item, holders)


class Person:
    """A verified person with a new account."""

    def __init__(self, city, number=None):
        self.city = city
        self.number = number or new_id_number()
        self.actor = Actor(str(uuid.uuid4()), "web", scopes=("cases",), acr=3)
        self.account = dict.fromkeys(("phone", "email", "postal_address", "language")) | {
            "name": "陈大山",
            "is_name_confirmed": True,
            "documents": [["id_number", self.number]],
            "verification": {"method": "counter", "at": clock.now().isoformat()},
        }

    def again(self):
        return Person(self.city, self.number)

    def act_for(self, code):
        self.actor = replace(self.actor, subject=f"company:{code}", act=self.actor.subject)
        self.account["company"] = {
            "credit_code": code,
            "name": "青山公司",
            "address": "路1号",
            "is_deregistered": False,
        }
        self.account["agent"] = {"name": "陈大山", "verification": self.account["verification"]}
        return self

    def file(self, item, **answers):
        form = {"full_name": "陈大山", "id_number": self.number} | answers
        return self.city.call("submit_application", item, form, account=self.account, actor=self.actor)["number"]


@pytest.fixture(scope="module")
def city(cases_database):
    city = City(cases_database)
    city.publish(*GUIDES)
    return city


def test_a_new_account_is_neither_paid_again_nor_rid_of_a_refusal(city):
    ann, bob = Person(city), Person(city)
    assert [city.reasons(person.file("instant")) for person in (ann, ann.again())] == [[], ["paid-before"]]
    referred = bob.file("instant", remark="请看")
    assert city.reasons(bob.again().file("instant")) == ["open-case"]
    city.act(referred, "accept_and_refuse")
    assert "refused-before" in city.reasons(bob.again().file("instant"))


def test_another_document_of_the_account_finds_an_earlier_payment(city):
    ann = Person(city)
    city.grant(Person(city).file("instant", id_document="home_return_permit", id_number="H1234567801"))
    ann.account["documents"].append(["home_return_permit", "H12345678"])
    assert city.reasons(ann.file("instant")) == ["paid-before"]


def test_one_more_invoice_number_is_no_ground_for_one_more_automatic_payment(city):
    ann = Person(city)
    assert [city.reasons(ann.file("instant-refund", invoice=name)) for name in ("A1", "A2")] == [[], ["paid-before"]]


def test_a_revocation_counts_in_the_whole_family(city):
    ann = Person(city)
    changed = city.grant(ann.file("change", held_licence=ann.file("issue") + "-1"))
    city.revoke(changed)
    again = ann.again().file("issue")
    assert city.reasons(again) == ["refused-before"]
    assert city.earlier(again) == [(changed, "revoked")]
    assert city.approve(again) == [f"revoked-before:{changed}"]


def test_an_officer_is_told_of_a_grant_that_came_after_the_page_was_read(city):
    ann = Person(city)
    first, second, third = (ann.again().file("aid") for _ in range(3))
    assert city.earlier(first) == [(third, "open"), (second, "open")]
    assert city.approve(third) == []
    assert city.approve(second) == [f"granted-before:{third}"]
    # an API client that asks for no warnings approves as before
    city.approve_anyway(first, action="accept_and_approve")
    assert city.approve(second, [f"granted-before:{third}"]) == [f"granted-before:{first}"]
    assert city.approve(second, [f"granted-before:{first}"]) == []


def at_once(city, monkeypatch, module, calls):
    """Let both calls reach the holder's lock before either takes it."""
    both = Barrier(2, timeout=30)

    def meet(*arguments):
        both.wait()
        queries.lock_holder(*arguments)

    with monkeypatch.context() as patch, city.replica.as_this_process(), ThreadPoolExecutor(2) as pool:
        patch.setattr(module, "lock_holder", meet)
        return list(pool.map(lambda call: call(), calls))


def test_of_two_simultaneous_approvals_one_is_warned(city, monkeypatch):
    ann = Person(city)
    first, second = ann.file("aid"), ann.again().file("aid")
    calls = [lambda: city.approve(first), lambda: city.approve(second, actor=replace(SUPERVISOR, subject="sam"))]
    warnings = at_once(city, monkeypatch, earlier_payments, calls)
    assert warnings in ([[], [f"granted-before:{first}"]], [[f"granted-before:{second}"], []])


def test_of_two_simultaneous_filings_one_is_paid(city, monkeypatch):
    ann = Person(city)
    numbers = at_once(city, monkeypatch, approval, [lambda: ann.again().file("instant")] * 2)
    assert sorted(map(city.reasons, numbers)) == [[], ["paid-before"]]


def test_another_department_learns_only_whom_to_ask_and_applicants_nothing(city):
    ann, stranger = Person(city), Person(city)
    # only this district has said that the service pays
    theirs = city.grant(ann.file("aid-east"), NEIGHBOUR)
    ours = stranger.file("aid", id_number=ann.number)
    office = {"number": theirs, "department": "agriculture", "region": "511603", "may_open": False}
    assert city.read_case(ours)["earlier_cases"]["items"] == [office]
    assert city.approve(ours) == [f"earlier-case:{theirs}", "other-person"]
    assert city.read_case(ours, replace(CLERK, hall="civic-centre"))["earlier_cases"] is None
    city.grant(ours)
    seen = json.dumps([city.read_case(ours, stranger.actor), city.history(ours, stranger.actor)])
    assert theirs not in seen
    assert "earlier" not in seen
    newest = city.grant(ann.file("aid-east"), NEIGHBOUR)
    assert city.approve(ann.file("aid")) == [f"earlier-case:{newest}", f"granted-before:{ours}"]


def test_two_parents_are_not_both_paid_for_one_child_unasked(city):
    child = new_id_number()
    mothers = city.grant(Person(city).file("child", child=child))
    assert city.approve(Person(city).file("child", child=child)) == [f"granted-before:{mothers}"]
    assert city.approve(Person(city).file("child", child=new_id_number())) == []


def test_a_companys_case_counts_for_its_employee_and_never_for_its_handler(city):
    handler, employee = Person(city), Person(city)
    employer = handler.again().act_for(new_credit_code())
    own = city.grant(employer.file("injury"))
    for_employee = city.grant(employer.file("injury", full_name="李小梅", id_number=employee.number))
    assert city.approve(handler.file("injury")) == []
    assert city.approve(employee.file("injury")) == [f"granted-before:{for_employee}"]
    assert own in dict(city.earlier(employer.file("injury")))


def test_nobody_is_paid_again_at_once_by_sending_their_own_form_for_a_company(city):
    ann, code = Person(city), new_credit_code()
    company = ann.again().act_for(code)
    assert [city.reasons(person.file("instant-any")) for person in (ann, company)] == [[], ["other-person"]]
    assert city.reasons(company.file("instant-subsidy", company_name="青山公司", credit_code=code)) == []


def test_a_company_is_the_same_when_a_person_states_it(city):
    code = new_credit_code()
    company = {"company_name": "青山公司", "credit_code": code}
    stated = city.grant(Person(city).file("subsidy", **company))
    own = Person(city).act_for(code).file("subsidy", **company)
    assert city.approve(own) == [f"granted-before:{stated}"]
    city.grant(own)
    assert city.earlier(Person(city).file("subsidy", **company)) == [(own, "granted"), (stated, "granted")]


def test_a_refund_warns_of_the_same_invoice_once_and_of_no_other(city):
    ann = Person(city)
    first = city.grant(ann.file("refund", invoice="R1"))
    assert city.approve(ann.file("refund", invoice="R2")) == []
    city.revoke(first)
    again = ann.file("refund", invoice="R1")
    assert city.approve(again) == [f"repeat:{first}"]
    page = staff_client(city.replica, "civil-affairs").get(f"/cases/{again}").text
    assert page.count(f'href="/cases/{first}"') == 1
    assert "曾被撤销" in page


@pytest.mark.parametrize(("code", "warning"), [("counted", "repeat"), ("uncounted", "granted-before")])
def test_a_replaced_question_forgets_no_invoice_and_excuses_no_unknown_one(city, code, warning):
    ann = Person(city)
    city.publish(guide(code, **PAYS, **(INVOICE if code == "counted" else {"asks": INVOICE["asks"]})))
    first = city.grant(ann.file(code, invoice="R1"))
    bill = {"asks": {"发票": {"bill": "票据号码"}}, "counts_once": [{"answers": ["bill"]}]}
    city.publish(guide(code, result=PAYS["result"] | {"once_per": "invoice"}, **bill))
    backfill_hashes(city.database, city.catalogue, CIPHERS)
    assert city.approve(ann.file(code, bill="R1")) == [f"{warning}:{first}"]


@pytest.mark.parametrize("older", ["grant", "claim"])
def test_an_invoice_of_which_a_form_has_asked_only_a_part_is_not_another_one(city, older):
    code, ann = f"longer-{older}", Person(city)
    result = PAYS["result"] | {"once_per": "invoice"}
    city.publish(guide(code, result=result, **INVOICE))
    short = ann.file(code, invoice="R1")
    asks = {"发票": {"invoice": "发票号码", "series": "发票代码"}}
    city.publish(guide(code, result=result, asks=asks, counts_once=[{"answers": ["invoice", "series"]}]))
    backfill_hashes(city.database, city.catalogue, CIPHERS)
    full = ann.file(code, invoice="R1", series="044")
    grant, claim = (short, full) if older == "grant" else (full, short)
    city.grant(grant)
    assert city.approve(claim) == [f"granted-before:{grant}"]


def test_a_companys_claim_for_another_named_employee_is_confirmed(city):
    result = PAYS["result"] | {"once_per": "person"}
    asks = {"职工": {"worker": "职工姓名"}}
    city.publish(guide("hiring", result=result, audience="any", asks=asks, named_by="worker"))
    employer = Person(city).act_for(new_credit_code())
    program = replace(SUPERVISOR, client="registry-office")
    first, second = (employer.file("hiring", worker=name) for name in ("李小梅", "王秀英"))
    city.act(first, "accept_and_approve", program)
    assert city.approve(second, actor=program) == [f"granted-before:{first}"]


def test_a_licence_that_release_0_9_has_indexed_is_not_read_again(city, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(index, "_TEXT_VERSION", 4)
        Person(city).file("issue")
    reasons = city.reasons(Person(city).file("issue"))
    assert (reasons, city.backfill()) == ([], 0)


def test_the_page_does_not_look_up_each_case_of_a_frequent_applicant(city, monkeypatch):
    def count_loops(node):
        own = node["Actual Loops"] if node.get("Relation Name") == "cases" else 0
        return max([own, *map(count_loops, node.get("Plans", ()))])

    def explain(session, values):
        statement = text(f"EXPLAIN (ANALYZE, FORMAT JSON) {find.statement}")
        loops.append(count_loops(session.execute(statement, values).scalar()[0]["Plan"]))
        return find.execute(session, values)

    city.publish(guide("frequent", **PAYS))
    ann, find, loops = Person(city), store._FIND, []
    *granted, claim = [ann.file("frequent") for _ in range(20)]
    for number in granted:
        city.approve_anyway(number, action="accept_and_approve")
    monkeypatch.setattr(queries, "MAX_RECENT", 2)
    monkeypatch.setattr(store, "_FIND", SimpleNamespace(execute=explain))
    assert city.read_case(claim)["earlier_cases"]["is_truncated"]
    assert max(loops) < len(granted)


def test_two_open_claims_of_one_invoice_warn_of_each_other(city):
    first, second = (Person(city).file("refund", invoice="S1") for _ in range(2))
    assert city.approve(first) == [f"repeat:{second}"]
    assert city.approve(second) == [f"repeat:{first}"]


def test_the_page_shows_an_earlier_grant_and_asks_before_the_approval(city):
    ann = Person(city)
    first, second = city.grant(ann.file("aid")), ann.again().file("aid")
    pages = staff_client(city.replica, "civil-affairs")
    page = pages.get(f"/cases/{second}").text
    assert all(text in page for text in ("曾获批准", "证件号码相同", f'href="/cases/{first}"'))
    ticks = {"result.no_sum": "true", "result.concerns_nobody": "true"}
    asked = pages.post(
        f"/cases/{second}/actions",
        data=PageForm(page, "acts").fields | ticks | {"action": "accept_and_approve"},
        headers=HEADERS,
    )
    assert f"办件 {first} 已经向同一人" in asked.text


def test_a_correction_moves_the_case_to_the_person_whom_it_names(city):
    ann, meant = Person(city), new_id_number()
    number = ann.file("aid")
    city.act(number, "request_correction", missing=[{"field": "id_number"}])
    city.act(number, "correct", ann.actor, form={"full_name": "陈大山", "id_number": meant}, account=ann.account)
    before, after = city.load("aid", Holder((ann.number,)), Holder((meant,)))
    assert (before.cases, [case.number for case in after.cases], after.is_complete) == ((), [number], True)


def test_a_form_that_release_0_6_has_saved_is_unknown_until_it_is_read(city):
    ann = Person(city)
    paid = Person(city).file("instant")
    with city.database.transaction() as session:
        # an imported case may have a first-generation number
        cases.save_form(transaction(session), paid, {"full_name": "陈大山", "id_number": "110105491231002"})
    referred = ann.file("instant")
    assert city.reasons(referred) == ["history-unknown"]
    assert "以往办件未核对" in staff_client(city.replica, "civil-affairs").get(f"/cases/{referred}").text
    assert city.approve(referred) == ["history-unknown"]
    assert city.backfill() == 1
    assert city.approve(referred) == []
    assert [grant.number for grant in city.load("instant", Holder(("11010519491231002x",)))[0].grants] == [paid]


def test_grants_from_before_a_service_said_that_it_pays_are_backfilled(city):
    ann = Person(city)
    first = city.grant(ann.file("later"))
    city.publish(guide("later", **PAYS))
    second = ann.again().file("later")
    assert city.approve(second) == ["history-unknown"]
    city.backfill()
    assert city.approve(second) == [f"granted-before:{first}"]


def test_grants_are_read_again_when_a_number_turns_out_to_be_on_their_blank(city):
    def publish(blank, **asks):
        city.publish(guide("blank", **PAYS, documents={"form": {"name": "申领表", "optional": True} | blank}, **asks))

    publish({})
    city.grant(Person(city).file("blank"))
    publish({}, **CHILD)
    city.backfill()
    claim = Person(city).file("blank", child=new_id_number())
    assert city.read_case(claim)["earlier_cases"]["is_complete"]
    publish({"filled_online": True, "questions": ["child"]}, **CHILD)
    city.backfill()
    assert not city.read_case(claim)["earlier_cases"]["is_complete"]


def test_a_withdrawn_service_counts_for_its_successor(city):
    aid, note = (city.catalogue.get(code).description for code in ("aid", "note"))
    catalogue = Catalogue([ServiceItem(aid | {"withdrawn": {"successor": "note"}}), ServiceItem(note)])
    assert [set(find_scope(catalogue, code).codes) for code in ("aid", "note")] == [{"aid", "note"}] * 2


def test_a_benefit_that_one_district_has_listed_twice_is_still_one_benefit(city):
    twins = {"twin": "511602", "twin-again": "511602", "twin-east": "511603"}
    city.publish(*(guide(code, name="高龄津贴", region=region, **PAYS, **ON) for code, region in twins.items()))
    city.publish(guide("namesake", name="高龄津贴", department="agriculture", **PAYS, **ON))
    ann = Person(city)
    assert [city.reasons(ann.file(code)) for code in ("twin", "twin-east")] == [[], ["paid-before"]]
    assert "paid-before" in city.reasons(ann.file("twin-again"))
    assert city.read_case(ann.file("namesake"), NEIGHBOUR)["referral_reasons"] == []


def test_grants_from_before_a_question_was_marked_as_the_credit_code_are_backfilled(city):
    def publish(**mark):
        city.publish(guide("marked", **PAYS, asks={"企业": {"firm": {"title": "代码", **mark}}}))

    code = new_credit_code()
    publish()
    first = city.grant(Person(city).file("marked", firm=code))
    publish(known="credit-code")
    city.backfill()
    assert city.approve(Person(city).file("marked", firm=code)) == [f"granted-before:{first}"]


def test_grants_are_found_during_and_after_a_key_rotation(city):
    ann = Person(city)
    number = city.grant(ann.file("aid"))

    def find(*keys):
        (found,) = city.load("aid", Holder((ann.number,)), ciphers=replace(ciphers_of(*keys), forms=CIPHERS.forms))
        return [grant.number for grant in found.grants], found.is_complete

    assert (find("B" * 43, KEY), find("B" * 43)) == (([number], True), ([], False))
    rotating = ciphers_of("B" * 43, KEY)
    city.backfill(rotating, [rotating.answers.id])
    assert find("B" * 43) == ([number], True)
    city.backfill()


def test_a_whole_list_costs_one_statement(city):
    ann = Person(city)
    number = city.grant(ann.file("aid"))
    holders = [Holder((f"H{row:08}",)) for row in range(20_000)]
    with opened(city.database, actor=SUPERVISOR, catalogue=city.catalogue) as tx, counting(city.database) as statements:
        *others, found = queries.load_holdings(tx, "aid", [*holders, Holder((ann.number,))])
    assert len(statements) == 1
    assert [grant.number for grant in found.grants] == [number]
    assert not any(other.cases for other in others)


@pytest.mark.parametrize(("item", "costs"), [("note", [0, 0, 0]), ("aid", [1, 1, 2])])
def test_only_services_that_pay_or_license_cost_statements(city, item, costs):
    def count(call, *arguments):
        with counting(city.database) as statements:
            result = call(*arguments)
        words = ("case_holders", "holdings", "AS name")
        return result, sum(any(word in statement for word in words) for statement in statements)

    number, of_filing = count(Person(city).file, item)
    result = {"digest": city.call("get_result_draft", number, actor=city.officer)["digest"]}
    if item == "aid":
        result |= {"no_sum": True, "concerns_nobody": True}
    approve = partial(city.act, number, "accept_and_approve", result=result)
    assert [of_filing, count(city.read_case, number)[1], count(approve)[1]] == costs


def test_the_page_of_a_first_licence_looks_its_holder_up_once(city):
    person = Person(city)
    person.account["verification"] = None
    person.actor = replace(person.actor, acr=1)
    number = person.file("issue")
    with counting(city.database) as statements:
        city.read_case(number)
    assert sum("holdings" in statement for statement in statements) == 1


def test_an_approval_warns_of_an_unread_open_case_that_the_page_does_not_probe(city):
    _, unread, *_, newest = [Person(city).file("aid") for _ in range(52)]
    city.backfill()
    with city.database.transaction() as session:
        session.execute(text("DELETE FROM case_holders WHERE number = :number"), {"number": unread})
    assert city.read_case(newest)["earlier_cases"]["is_complete"]
    assert city.approve(newest) == ["history-unknown"]
    assert city.backfill() == 1


def test_an_index_stays_incomplete_if_a_case_that_the_backfill_has_skipped_is_approved(city):
    city.publish(guide("busy", **PAYS))
    _, skipped, *_ = [Person(city).file("busy") for _ in range(52)]
    city.sql("DELETE FROM case_holders USING cases WHERE cases.number = case_holders.number AND item = 'busy'")
    with city.database.transaction() as session:
        session.execute(text("SELECT FROM cases WHERE number = :number FOR UPDATE"), {"number": skipped})
        city.backfill()
    city.grant(skipped)
    assert not city.load("busy", Holder())[0].is_complete
    city.backfill()
    assert city.load("busy", Holder())[0].is_complete


def test_an_unreadable_form_does_not_keep_the_oldest_case_out_of_the_index(city, monkeypatch):
    city.publish(guide("damaged", **PAYS))
    person = Person(city)
    oldest, unreadable = person.file("damaged"), Person(city).file("damaged")
    city.sql("DELETE FROM case_holders WHERE number = ANY (:numbers)", numbers=[oldest, unreadable])
    load = form_index._load_forms
    monkeypatch.setattr(form_index, "_BATCH_SIZE", 1)
    monkeypatch.setattr(
        form_index, "_load_forms", lambda *args: {key: form for key, form in load(*args).items() if key != unreadable}
    )
    city.backfill()
    (found,) = city.load("damaged", Holder(id_numbers=(person.number,)))
    assert ([case.number for case in found.cases], found.is_complete) == ([oldest], False)
    monkeypatch.undo()
    assert city.backfill() == 1


def claim_for_dead(city, *person, item="aid"):
    return say_for_whom(city, Person(city).file(item), "deceased", *person)


@pytest.mark.parametrize(
    ("first", "second", "is_same"), [(1, 1, True), (1, 2, False), (0, 1, True), (1, 0, True), (0, 0, True)]
)
def test_two_claims_for_the_dead_match_by_number_or_by_name_if_one_has_no_number(city, first, second, is_same):
    numbers = [None, new_id_number(), new_id_number()]
    sons = city.grant(claim_for_dead(city, f"孙德{first}{second}", numbers[first]))
    daughters = claim_for_dead(city, f"孫 德{first}{second}", numbers[second])
    assert city.approve(daughters) == ([f"granted-before:{sons}"] if is_same else [])


def test_naming_a_person_tells_the_applicant_nothing_about_them(city):
    ann, stranger = Person(city), Person(city)
    hers = city.grant(ann.file("aid"))
    number = say_for_whom(city, stranger.file("aid"), "deceased", "某人", ann.number)
    assert city.earlier(number) == [(hers, "granted")]
    city.grant(number)
    assert hers not in json.dumps(city.read_case(number, stranger.actor))


def test_naming_another_person_removes_no_warning(city):
    ann = Person(city)
    first = city.grant(ann.file("aid"))
    second = say_for_whom(city, ann.again().file("aid"), "deceased", "周老", new_id_number())
    assert city.approve(second) == [f"granted-before:{first}"]


def pay(city, number, person=None, **fields):
    """Approve with an amount. Return the warnings that stop it."""
    driver = Driver(city.database).given(catalogue=city.catalogue, now=None)
    draft = driver.call("get_result_draft", number, actor=SUPERVISOR)
    result = {"digest": draft["digest"], "payment": {"amount": "100", "period": "once"}, "concerned": person or {}}
    try:
        with driver.transaction(SUPERVISOR) as tx:
            act_as_staff(
                replace(tx, **fields),
                number,
                "accept_and_approve",
                details={"result": result, "confirmed": []},
                versions="*",
            )
    except InvalidInput as error:
        return [fault["value"] for fault in error.faults]
    return []


@pytest.mark.parametrize("item", ["aid", "unsaid"])
def test_a_person_whom_the_officer_names_is_found_also_with_a_new_key(city, item):
    father = {"name": "吴老", "id_number": new_id_number()}
    sons, daughters = Person(city).file(item), Person(city).file(item)
    assert pay(city, sons, father) == []
    rotating = ciphers_of("B" * 43, KEY)
    city.backfill(rotating, [rotating.answers.id])
    new_hashes = replace(CIPHERS, answers=ciphers_of("B" * 43).answers)
    warnings = pay(city, daughters, father, ciphers=new_hashes)
    city.backfill(keys=[CIPHERS.answers.id])
    assert warnings == [f"granted-before:{sons}"]


def test_a_service_of_unknown_effect_shows_an_earlier_approval_and_warns_only_of_an_amount(city):
    ann = Person(city)
    first, second, _ = city.grant(ann.file("unsaid")), ann.file("unsaid"), ann.file("unsaid")
    assert city.earlier(second) == [(first, "granted")]
    assert pay(city, second) == [f"granted-before:{first}"]
    assert city.approve(second) == []


def test_it_is_known_whether_earlier_grants_name_nobody(city):
    city.grant(claim_for_dead(city, "郑老", item="funeral"))
    unnamed = Person(city).file("funeral")
    assert not city.do(queries.has_unnamed_grants, "funeral")
    city.grant(unnamed)
    assert city.do(queries.has_unnamed_grants, "funeral")


@pytest.mark.parametrize(
    ("item", "relation", "is_own_number", "warnings"),
    [
        ("aid", "self", True, []),
        ("aid", "self", False, ["other-person"]),
        ("aid", "child", False, ["other-person"]),
        ("aid", "adult", True, ["other-person"]),
        ("aid", "deceased", False, []),
        ("note", "child", False, ["other-person:form"]),
    ],
)
def test_an_officer_confirms_a_payment_for_another_living_person(city, item, relation, is_own_number, warnings):
    ann = Person(city)
    number = ann.file(item, id_number=ann.number if is_own_number else new_id_number())
    assert city.approve(say_for_whom(city, number, relation)) == warnings


def test_a_member_who_is_also_the_employee_is_not_paid_again_in_person(city):
    ann = Person(city)
    first = say_for_whom(city, ann.again().act_for(new_credit_code()).file("injury"), "employee")
    assert city.approve(first) == ["employee"]
    city.grant(first)
    assert city.approve(ann.file("injury")) == [f"granted-before:{first}"]


def test_the_backfill_adds_what_earlier_releases_have_not_hashed(city, monkeypatch):
    ann, child = Person(city), new_id_number()
    with monkeypatch.context() as patch:
        patch.setattr(index, "_TEXT_VERSION", 4)
        patch.setattr(index, "_list_mentioned", lambda *_: [])
        patch.setattr(index, "load_approved_subjects", lambda *_: [])
        in_row = city.grant(Person(city).file("household", members=[{"number": child}]))
        undeclared = say_for_whom(city, Person(city).file("unsaid-household", members=[{"number": child}]), "self")
        city.grant(undeclared)
        corrected = city.grant(ann.file("aid"))
        city.act(corrected, "reopen")
        city.act(corrected, "request_correction", missing=[{"field": "id_number"}])
        form = {"full_name": "陈小山", "id_number": new_id_number()}
        city.act(corrected, "correct", ann.actor, form=form, account=ann.account)

    def find():
        found = city.load("household", Holder(concerned_numbers=(child,))) + city.load("aid", Holder((ann.number,)))
        found += city.load("unsaid-household", Holder(concerned_numbers=(child,)))
        return [grant.number for holdings in found for grant in holdings.grants]

    assert find() == []
    claim = say_for_whom(city, Person(city).file("household", members=[{"number": "1"}]), "deceased", "陈宝", child)
    assert city.approve(claim) == ["history-unknown"]
    assert not city.read_case(claim)["earlier_cases"]["is_complete"]
    city.backfill()
    assert find() == [in_row, corrected, undeclared]
    assert city.approve(claim) == [f"granted-before:{in_row}"]
    assert city.load("household", Holder((child,)))[0].grants == []


def test_no_payment_is_automatic_without_its_person_or_into_a_strangers_account(city):
    assert city.reasons(Person(city).file("instant-funeral")) == ["service"]
    ann = Person(city)
    form = {"full_name": "陈大山", "id_number": ann.number}
    for_whom = {"relation": "self", "account": {"number": "6222020200112233446", "holder": "王秀英"}}
    number = city.call(
        "submit_application", "instant", form, options={"for_whom": for_whom}, account=ann.account, actor=ann.actor
    )["number"]
    assert city.reasons(number) == ["warning"]
    assert city.approve(number) == ["other-person"]


def test_a_program_is_warned_of_a_relatives_grant_and_the_applicant_does_not_learn_it(city):
    father, daughter = ("孙有福", new_id_number()), Person(city)
    sons = city.grant(say_for_whom(city, Person(city).file("refund", invoice="son1"), "deceased", *father))
    hers = say_for_whom(city, daughter.file("refund", invoice="daughter2"), "deceased", *father)
    program = replace(SUPERVISOR, client="registry-office")
    assert city.approve(hers, actor=program) == [f"granted-before:{sons}"]
    city.grant(hers, program)
    assert sons not in json.dumps([city.read_case(hers, daughter.actor), city.history(hers, daughter.actor)])
