"""Whatever a family and an office do, in any order: nobody is paid for twice unless an officer was warned or the row is
marked, a broken rule stops every client, and every reader shows the person, the account and the entries that the ledger
has."""

import json
import re
import uuid
from dataclasses import replace
from datetime import timedelta
from itertools import count

import pytest
from hypothesis import HealthCheck, Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, precondition, rule, run_state_machine_as_test

from chassis.util import clock
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_validation import check_files
from tests.support.cases.bundles import bundle_source
from tests.support.cases.claim_ledger import Claim, Human, Ledger, without_number
from tests.support.cases.driver import Driver
from tests.support.cases.offers import AMOUNT, SUPERVISOR, OfferDriver, Person, open_pages
from tests.support.factories.companies import new_credit_code
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.item_editing import PageForm

PAYS = {"name": "核定书", "effect": "pays", "asks": {"amount": AMOUNT}}
BY_RECEIPT = {"counts_once": [{"answers": ["receipt"]}]}
WITHOUT_AMOUNT = {"name": "核定书", "effect": "pays"}
SERVICES = {
    "plain": {},
    "undeclared-refund": BY_RECEIPT,
    "refund": BY_RECEIPT | {"result": PAYS | {"once_per": "invoice"}},
    "personal": {"counts_once": [{"answers": ["id_number"]}], "result": PAYS | {"once_per": "person"}},
    "undeclared-funeral": BY_RECEIPT | {"result": PAYS | {"concerns": "other"}},
    "funeral": BY_RECEIPT | {"result": PAYS | {"once_per": "death"}},
    "monthly": {"result": WITHOUT_AMOUNT | {"once_per": "period"}},
    "instant": {"automatic": {}, "result": WITHOUT_AMOUNT | {"once_per": "period"}},
    "listed": {"automatic": {"listed": True}},
}
ROWS = {"title": "家属", "optional": True, "rows": {"who": "姓名", "number": {"title": "号码", "kind": "id-number"}}}
PROGRAM = replace(SUPERVISOR, client="registry-office")
OPEN = ("submitted", "accepted")
SERIALS = count(20481731)
WHOM = st.sampled_from(["father", "father", None, "twin", "other twin", "son by name"])
MONTHS = st.sampled_from([(1, 6), (7, 12), (6, 7), (7,), ()])
WHICH = st.integers(0, 3)


@pytest.fixture(scope="module")
def city(cases_database, tmp_path_factory):
    common = {"department": "civil-affairs", "region": "511602", "promised_days": 5, "statutory_days": 20}
    common |= {"audience": "any", "result": PAYS, "asks": {"票据": {"receipt": "发票号码", "family": ROWS}}}
    sources = [common | {"code": code, "name": f"事项{code}"} | keys for code, keys in SERVICES.items()]
    sources.append(common | {"code": "second-part", "name": "另一事项", "asks": {}})
    sources.append(bundle_source([{"item": "plain"}, {"item": "second-part"}]))
    folder = tmp_path_factory.mktemp("items")
    for source in sources:
        (folder / f"{source['code']}.yaml").write_text(json.dumps(source))
    report = check_files(sorted(folder.iterdir()), [])
    assert not report.errors
    city = OfferDriver(cases_database).given(officer=SUPERVISOR)
    city.apply(publishing.plan_files(cases_database, report.files))
    city.pages = open_pages(city, SUPERVISOR)
    # the table of granted cases has only completed days
    city.later = Driver(cases_database, SUPERVISOR).given(catalogue=city.catalogue, now=clock.now() + timedelta(days=3))
    return city


def new_name():
    return "孙" + "".join("甲乙丙丁戊己庚辛壬癸"[int(digit)] for digit in str(next(SERIALS))[-5:])


def new_account():
    return f"62220202001{next(SERIALS)}"


def describe(human):
    return {"name": human.name} | ({"id_number": human.number} if human.number else {})


class Family(RuleBasedStateMachine):
    """Two siblings, their dead father, twins without numbers, and the son's employer."""

    def __init__(self, city):
        super().__init__()
        self.city = city
        self.humans = {None: None, "twin": Human(new_name()), "other twin": Human(new_name())}
        self.humans["father"] = Human(new_name(), new_id_number(), is_dead=True)
        self.users = {}
        for who in ("son", "daughter", "company"):
            user = Person(city)
            user.form = {"full_name": new_name(), "id_number": user.row["number"]}
            user.row["name"] = user.account["name"] = user.form["full_name"]
            if who == "company":
                user.act_for(new_credit_code())
                user.account["company"]["representative"] = user.account["name"]
            self.humans[who] = Human(user.row["name"], user.row["number"])
            self.users[self.humans[who]] = user
        self.humans["son by name"] = without_number(self.humans["son"])
        self.lists = []

    @initialize(item=st.sampled_from(list(SERVICES)))
    def choose(self, item):
        self.item = item
        keys = SERVICES[item]
        self.has_own_amount = "asks" in keys.get("result", PAYS)
        self.needs_person = item.endswith("funeral")
        once_per = keys.get("result", PAYS).get("once_per")
        self.ledger = Ledger(once_per, counts_receipts=keys.get("counts_once") == BY_RECEIPT["counts_once"])

    def pick(self, which, *states):
        claims = self.ledger.in_state(*states)
        return claims[-1 - which % len(claims)]

    def find_person(self, applicant, whom):
        if applicant == self.humans["son"] and whom == "son by name":
            return None
        return self.humans["son" if applicant == self.humans["company"] else whom]

    def make_form(self, claim):
        form = self.users[claim.applicant].form | {"receipt": claim.receipt}
        if claim.in_row:
            form["family"] = [{"who": claim.in_row.name, "number": claim.in_row.number}]
        return form

    def make_answer(self, claim):
        answer = {"relation": "self"}
        if claim.stated:
            relations = {self.humans["father"]: "deceased", self.humans["son"]: "employee"}
            answer = {"relation": relations.get(claim.stated, "child"), "person": describe(claim.stated)}
        if claim.account:
            answer["account"] = {"number": claim.account, "holder": self.users[claim.applicant].form["full_name"]}
        return answer

    @precondition(lambda self: len(self.ledger.in_state(*OPEN)) < 2)
    @rule(
        who=st.sampled_from(["son", "daughter", "company"]),
        whom=WHOM,
        way=st.sampled_from(["api", "row", "same receipt", "bundle", "draft", "unasked", "offer"]),
    )
    def file(self, who, whom, way="api"):
        applicant = self.humans[who]
        user = self.users[applicant]
        claim = Claim("", applicant, self.find_person(applicant, whom), new_account(), str(next(SERIALS)))
        if way == "same receipt" and self.ledger.claims:
            claim.receipt = min(self.ledger.claims[0].receipts)
        if way == "row":
            claim.in_row = self.humans["father"]
        form = self.make_form(claim)
        named = {"account": user.account, "options": {"for_whom": self.make_answer(claim)}}
        if way == "draft" and claim.stated is None and not self.lists:
            case = self.file_after_switching(user, form)
            claim.account = None
        elif way == "offer" and claim.stated is None and self.lists:
            case = user.file(self.city.begin(self.item, user.actor, **form))
            claim.account = None
        elif way == "unasked" and claim.stated is None:
            case = user.call("submit_application", self.item, form, account=user.account)
            claim.account = None
        elif way == "bundle" and self.item == "plain" and who != "company":
            case = user.call("submit_joint_application", "restaurant", form, **named)["parts"][0]
        else:
            case = user.call("submit_application", self.item, form, **named)
        claim.number = case["number"]
        self.ledger.claims.append(claim)
        if case["decision"] == "approved":
            assert claim.stated is None
            assert not self.ledger.list_paid_before(claim, is_automatic=True), "paid twice automatically"
            self.record_grant(claim, [])
        self.check_title(claim)

    def file_after_switching(self, user, form):
        """Begin for a newborn, with their account, and then choose "myself"."""
        name = self.humans["twin"].name
        typed = {"forWhom": "newborn", "concernedName": name, "payeeAccount": new_account(), "payeeHolder": name}
        draft = user.call("begin_draft", str(uuid.uuid4()), self.item, user.account, form | typed)["id"]
        user.call("save_draft", draft, None, {"forWhom": "self"}, None)
        return user.file(draft)

    @precondition(lambda self: self.item == "listed" and len(self.lists) < 2)
    @rule()
    def approve_list(self):
        siblings = [self.users[self.humans[who]] for who in ("son", "daughter")]
        self.lists.append(self.city.offer(*siblings, item=self.item))

    def read_page(self, claim):
        page = self.city.pages.get(f"/cases/{claim.number}").raise_for_status()
        fields = PageForm(page.text, "acts").fields
        assert fields["result.granted_line"] == [claim.typed_line or ""], "an entry is lost"
        return fields

    def press(self, claim, fields):
        return self.city.pages.post(f"/cases/{claim.number}/actions", data=fields)

    @precondition(lambda self: self.ledger.in_state("submitted"))
    @rule(which=WHICH)
    def type_and_accept(self, which=0):
        claim = self.pick(which, "submitted")
        fields = self.read_page(claim) | {"result.granted_line": "仅限本年", "action": "accept"}
        assert self.press(claim, fields).status_code == 303
        claim.typed_line = "仅限本年"
        claim.state = "accepted"

    @precondition(lambda self: self.ledger.in_state(*OPEN))
    @rule(which=WHICH, line=st.sampled_from([None, "凭票报销"]))
    def type_and_press_enter(self, which=0, line=None):
        """In a reopened case, this changes or empties the issued line without issuing that."""
        claim = self.pick(which, *OPEN)
        fields = self.read_page(claim) | {"result.granted_line": line or "", "action": ""}
        assert self.press(claim, fields).status_code == 200
        claim.typed_line = line
        self.read_page(claim)

    @precondition(lambda self: self.ledger.in_state(*OPEN))
    @rule(
        which=WHICH,
        whom=st.sampled_from([None, None, "father"]),
        line=st.sampled_from([None, "分两次发放"]),
        months=MONTHS,
    )
    def approve_on_page(self, which=0, whom=None, line=None, months=()):
        claim = self.pick(which, *OPEN)
        fields = self.read_page(claim) | {"action": self.name_approval(claim)}
        if whom or (self.needs_person and not claim.concerned):
            father = claim.named_by_officer = self.humans["father"]
            fields |= {"result.concerned.name": father.name, "result.concerned.id_number": father.number}
        fields["result.concerns_nobody"] = [] if claim.concerned else "true"
        if line:
            fields["result.granted_line"] = claim.typed_line = line
        if self.has_own_amount:
            fields["granted.amount"] = "600"
        else:
            first, last = [*(f"2027-{month:02}" for month in months), "", ""][:2]
            fields |= {"result.payment.amount": "600", "result.payment.period": "monthly" if months else "once"}
            fields |= {"result.payment.first_month": first, "result.payment.last_month": last}
            claim.months = range(months[0], months[1] + 1) if last else None
        response = self.press(claim, fields)
        warnings = re.findall('name="_confirmed" value="([^"]+)"', response.text)
        if warnings:
            response = self.press(claim, fields | {"_confirmed": warnings})
        assert response.status_code == 303, re.findall("(?s)error-summary__list.*?</ul>", response.text)
        claim.issued_line = claim.typed_line
        self.record_grant(claim, warnings)

    @precondition(lambda self: self.ledger.in_state(*OPEN))
    @rule(which=WHICH)
    def approve_by_api(self, which=0):
        claim = self.pick(which, *OPEN)
        request = (claim.number, self.name_approval(claim), PROGRAM)
        result = {"digest": self.city.call("get_result_draft", claim.number, actor=PROGRAM)["digest"]}
        if self.needs_person and not claim.concerned:
            father = claim.named_by_officer = self.humans["father"]
            result["concerned"] = {"name": father.name, "id_number": father.number}
        result["concerns_nobody"] = not claim.concerned
        details = {"result": result}
        if self.has_own_amount:
            details["granted"] = {"amount": "600"}
        else:
            result["payment"] = {"amount": "600", "period": "once"}
        claim.months = None
        warnings = []
        try:
            self.city.act(*request, **details)
        except InvalidInput as refusal:
            warnings = [fault["value"] for fault in refusal.faults]
            self.city.act(*request, **details, confirmed=warnings)
        assert warnings or not self.ledger.breaks_rule(claim), "a broken rule has not stopped the client"
        claim.typed_line = claim.issued_line
        self.record_grant(claim, warnings)

    def name_approval(self, claim):
        return "accept_and_approve" if claim.state == "submitted" else "approve"

    def record_grant(self, claim, warnings):
        found = {warning.partition(":")[2] for warning in warnings} - {""}
        if paid := self.ledger.list_paid_before(claim):
            assert any(other.paid_for and other.number in found for other in self.ledger.claims), "paid twice"
        if paid and not any(other.in_row for other in self.ledger.claims) and self.ledger.once_per != "period":
            names = {name for other in self.ledger.claims if other.number in found for name in other.paid_for}
            is_named = claim.person.name in names or found & {other.number for other in paid}
            assert is_named, "the warnings name only somebody else's payment"
        assert not found & {other.number for other in self.ledger.list_harmless(claim)}, "a needless warning"
        claim.grant()
        self.check_tables(claim)
        self.check_title(claim)

    def check_tables(self, claim):
        days = [str(clock.now().date() + timedelta(days=offset)) for offset in (-1, 1)]
        row = self.city.later.call("list_granted_rows", [claim.number], *days)["rows"][-1]
        assert row["concerned_name"] == (claim.concerned and claim.concerned.name)
        assert row["granted_line"] == claim.issued_line
        if row["kind"] == "offer":
            self.check_offer_sheet(claim)
        else:
            assert (row["account"] and row["account"]["number"]) == claim.account, "another account"

    def check_offer_sheet(self, claim):
        rows = []
        for offer_list in self.lists:
            rows += self.city.call("get_offer_export", offer_list, actor=SUPERVISOR)
        [row] = [row for row in rows if row["case"] == claim.number]
        values = [field["value"] for field in (*row["granted"], *row["answers"])]
        for expected in (claim.account, claim.issued_line, claim.concerned and claim.concerned.name):
            assert expected is None or expected in values, "the offers' sheet lacks a value"

    def check_title(self, claim):
        assert self.users[claim.applicant].call("get_case", claim.number)["named"] == claim.person.name

    @precondition(lambda self: any(claim.may_be_corrected for claim in self.ledger.in_state(*OPEN)))
    @rule(whom=WHOM, has_new_receipt=st.booleans())
    def correct(self, whom, has_new_receipt=False):
        claim = [claim for claim in self.ledger.in_state(*OPEN) if claim.may_be_corrected][-1]
        user = self.users[claim.applicant]
        # a corrected form would need the ids of its rows
        has_new_receipt = has_new_receipt and not claim.in_row
        receipt = str(next(SERIALS)) if has_new_receipt else claim.receipt
        claim.correct(self.find_person(claim.applicant, whom), new_account(), receipt)
        self.city.act(claim.number, "request_correction")
        answers = {"form": self.make_form(claim)} if has_new_receipt else {}
        for_whom = self.make_answer(claim)
        self.city.act(claim.number, "correct", user.actor, account=user.account, for_whom=for_whom, **answers)
        self.check_title(claim)

    @precondition(lambda self: self.ledger.in_state("granted"))
    @rule(which=WHICH)
    def reopen(self, which=0):
        claim = self.pick(which, "granted")
        self.city.act(claim.number, "reopen")
        claim.state = "accepted"

    @precondition(lambda self: len(self.ledger.in_state("granted")) > 1)
    @rule(which=WHICH)
    def revoke(self, which):
        claim = self.pick(which, "granted")
        self.city.call("revoke_result", claim.number, "misused", "理由", actor=SUPERVISOR)
        claim.state = "revoked"


@pytest.mark.parametrize("histories", [8, pytest.param(120, marks=pytest.mark.long)])
def test_any_history_agrees_with_the_ledger(city, histories):
    limits = settings(max_examples=histories, stateful_step_count=15, suppress_health_check=list(HealthCheck))
    # shrinking a failure would take many minutes, and a history is short enough to read
    limits = settings(limits, phases=[Phase.generate], report_multiple_bugs=False)
    run_state_machine_as_test(lambda: Family(city), settings=limits)


def begin(city, item):
    family = Family(city)
    family.choose(item)
    return family


@pytest.mark.parametrize(("item", "second"), [("funeral", "daughter"), ("personal", "daughter"), ("refund", "son")])
def test_a_second_receipt_excuses_no_second_payment_for_a_death(city, item, second):
    family = begin(city, item)
    for who in ("son", second):
        family.file(who, "father")
        family.approve_on_page()


@pytest.mark.parametrize(("whom", "way"), [("twin", "api"), (None, "row")])
def test_a_newer_payment_hides_none_that_was_found_by_a_name_or_a_row(city, whom, way):
    family = begin(city, "plain")
    family.file("son", whom, way)
    family.approve_by_api()
    family.file("son", "other twin")
    family.approve_by_api()
    family.file("son", whom or "father")
    first, _, claim = family.ledger.claims
    warnings = family.press(claim, family.read_page(claim) | {"action": "accept_and_approve", "granted.amount": "600"})
    assert f'value="granted-before:{first.number}"' in warnings.text


@pytest.mark.parametrize(
    ("who", "label"),
    [("son", "same ID number, and for a person of the same name"), ("daughter", "no ID number to compare")],
)
def test_the_page_says_what_an_earlier_payment_for_a_newborn_shares(city, who, label):
    family = begin(city, "plain")
    family.file(who, "twin")
    family.approve_by_api()
    family.file("son", "twin")
    assert label in city.pages.get(f"/cases/{family.ledger.claims[-1].number}?lang=en").text


def test_the_applicants_newer_payment_hides_none_for_the_same_death(city):
    family = begin(city, "plain")
    for who, whom in (("daughter", "father"), ("son", "twin")):
        family.file(who, whom)
        family.approve_by_api()
    family.file("son", "father")
    for_father, for_twin, claim = family.ledger.claims
    page = city.pages.get(f"/cases/{claim.number}?lang=en").text
    lines = dict(re.findall(r'(?s)id="earlier-(\d+)">(.*?)</p>', page))
    assert "has the ID number of the person concerned" in lines[for_father.number]
    assert "same ID number" in lines[for_twin.number]
    warnings = family.press(claim, family.read_page(claim) | {"action": "accept_and_approve", "granted.amount": "600"})
    assert f'value="granted-before:{for_father.number}"' in warnings.text


@pytest.mark.parametrize(("item", "whom"), [("plain", "twin"), ("funeral", None)])
def test_what_a_client_has_not_confirmed_is_marked(city, item, whom):
    family = begin(city, item)
    for who in ("son", "daughter"):
        family.file(who, whom)
        family.approve_by_api()


@pytest.mark.parametrize("whom", ["father", "twin"])
def test_a_corrected_case_remembers_whom_it_has_paid(city, whom):
    family = begin(city, "plain")
    family.file("son", whom)
    family.approve_by_api()
    family.reopen()
    family.correct("other twin")
    family.file("daughter", whom)
    family.approve_on_page()


@pytest.mark.parametrize(("item", "way"), [("listed", "offer"), ("instant", "unasked")])
def test_somebody_who_was_paid_for_by_name_is_not_paid_again_automatically(city, item, way):
    family = begin(city, item)
    family.file("daughter", "son by name")
    family.approve_on_page(months=(1, 6))
    if way == "offer":
        family.approve_list()
    family.file("son", None, way)


@pytest.mark.parametrize(
    ("item", "way"), [("personal", "api"), ("funeral", "api"), ("refund", "same receipt"), ("refund", "api")]
)
def test_only_a_broken_rule_stops_a_client_that_confirms_nothing(city, item, way):
    family = begin(city, item)
    for who in ("son", "daughter"):
        family.file(who, "father", way)
        family.approve_by_api()


def test_a_corrected_case_remembers_the_receipt_that_it_has_paid(city):
    family = begin(city, "undeclared-refund")
    family.file("son", None)
    family.approve_by_api()
    family.reopen()
    family.correct(None, has_new_receipt=True)
    family.file("daughter", None, "same receipt")
    family.approve_on_page()


def test_only_overlapping_months_are_a_warning(city):
    family = begin(city, "monthly")
    for months in ((1, 6), (7, 12), (6, 7)):
        family.file("son", None)
        family.approve_on_page(months=months)


def test_the_officers_person_is_found_in_a_row(city):
    family = begin(city, "plain")
    family.file("son", None, "row")
    family.approve_by_api()
    family.file("daughter", None)
    family.approve_on_page(whom="father")


def test_entries_survive_a_button_a_reopening_and_a_correction(city):
    family = begin(city, "plain")
    family.file("son", None, "bundle")
    family.type_and_accept()
    family.approve_on_page(whom="father")
    family.reopen()
    family.type_and_press_enter(line=None)
    family.correct(None)
    family.approve_by_api()
    family.reopen()
    family.approve_on_page()


def test_nobody_is_paid_into_the_account_of_the_person_for_whom_they_began(city):
    family = begin(city, "plain")
    family.file("daughter", None, "draft")
    family.approve_by_api()


def test_the_offers_sheet_has_the_officers_entries(city):
    family = begin(city, "listed")
    family.approve_list()
    family.file("son", None)
    family.reopen()
    family.approve_on_page(whom="father", line="分两次发放")
