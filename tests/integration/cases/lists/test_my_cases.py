"""The overview of a person: what waits for them and in which order, what is in progress and done, and which services
they are offered."""

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases import account_erasure
from services.cases.casework import case_actions
from services.cases.catalogue.home_page import TTL_SECONDS, Popular
from services.cases.lists.my_cases import at_counter as at_counter_queries
from services.cases.lists.my_cases import commands as offers
from services.cases.lists.my_cases import queries
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import CLERK, NOW, OFFICER, Driver
from tests.support.cases.plaintext import encrypt_plaintext
from tests.support.cases.transactions import SHIPPED, opened
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_invoice_number

COLUMNS = "number, item, item_version, department, region, kind, applicant, channel, submitted_at, updated_at, status"
FILL = f"""
    INSERT INTO cases ({COLUMNS}, decision, sequence, form, request_digest, due_on, clock_from)
    SELECT next_case_number(DATE '2091-01-01' + n), 'elderly-card', 1, 'civil-affairs', '511602', 'other', :applicant,
        'web', now(), now(), status, CASE status WHEN 'closed' THEN 'approved' END, 1, '{{}}', '',
        DATE '2091-01-01' + n, DATE '2091-01-01'
    FROM generate_series(1, :count) AS n
    CROSS JOIN LATERAL (SELECT CASE n % 3 WHEN 0 THEN 'closed' ELSE 'accepted' END AS status) AS made
"""  # noqa: S608
FETCHED = """
    INSERT INTO evidence (id, number, document, paper, source_kind, source, applicant, item, status, sequence, asks,
        was_late, content)
    VALUES (gen_random_uuid(), :number, 'household-register', 'household-register', 'department', 'public-security',
        :applicant, 'residence-permit', 'provided', 1, 1, false, '')
"""


class Person(Driver):
    """A citizen with cases. Its methods also act for the departments that work on them."""

    supplies = EVERYTHING

    def act(self, number, action, at=NOW, **details):
        officer = replace(OFFICER, department=SHIPPED.get(self.item_of(number)).department)
        super().act(number, action, officer, at, **details)

    def item_of(self, number):
        with self.database.transaction() as session:
            return session.execute(text("SELECT item FROM cases WHERE number = :n"), {"n": number}).scalar_one()

    def grant(self, item="residence-permit", at=NOW, **answers):
        number = self.file(item, at=at, **answers)
        for action in ("accept", "approve"):
            self.act(number, action, at)
        return number

    def run(self, statement, **values):
        with self.database.transaction() as session:
            session.execute(text(statement), values | {"applicant": self.citizen.subject})

    def overview(self, at=NOW, age=None, actor=None):
        with opened(self.database, actor=actor or self.citizen, now=at) as tx:
            return queries.get_overview(tx, age)

    def by_state(self, at=NOW):
        with opened(self.database, actor=self.citizen, now=at) as tx:
            return queries.list_by_state(tx)

    def offered(self, at=NOW, age=None):
        return [(each["item"], each["why"]) for each in self.overview(at, age)["offers"]]


@pytest.fixture
def person(cases_database):
    return Person(cases_database)


def kinds(overview):
    return [(each["kind"], each["on"]) for each in overview["waiting"]]


def test_what_an_office_waits_for_comes_first_and_then_what_ends(person):
    ending = person.grant("residence-permit", NOW - timedelta(days=350))
    person.run("UPDATE cases SET delivered_by = 'download' WHERE number = :number", number=ending)
    person.begin("sole-trader")
    granted = person.grant("elderly-card", delivery="hall", postal_code=None)
    later, sooner = person.file("sole-trader"), person.file("medical-reimbursement")
    person.act(later, "request_correction", missing=[{"text": "call us"}], until="2026-03-20")
    person.act(sooner, "request_correction", missing=[{"text": "call us"}], until="2026-03-10")
    seen = person.file("birth-registration")
    person.run(FETCHED, number=seen)
    waiting = person.overview()["waiting"]
    assert [(each["kind"], each.get("number")) for each in waiting] == [
        ("correct", sooner),
        ("correct", later),
        ("evidence", seen),
        ("fetch", granted),
        ("renew", ending),
        ("draft", None),
    ]
    assert [each["on"] for each in waiting] == [
        *("2026-03-10", "2026-03-20", None, "2026-03-02"),
        *("2026-03-17", "2026-04-01"),
    ]


def test_the_overview_names_missing_documents_but_no_free_text_of_an_officer(person):
    named, written = person.file(), person.file("sole-trader")
    person.act(named, "request_correction", missing=[{"document": "ground-proof"}])
    person.act(written, "request_correction", missing=[{"text": "call 0826-123"}])
    found = {each["number"]: each["missing"] for each in person.overview()["waiting"]}
    [document] = [
        each for each in SHIPPED.get("residence-permit").description["documents"] if each["code"] == "ground-proof"
    ]
    assert found == {named: [document["name"]], written: []}


def test_what_was_answered_fetched_or_applied_for_again_waits_no_longer(person):
    number, granted = person.file(), person.grant("elderly-card", delivery="hall", postal_code=None)
    person.grant("residence-permit", NOW - timedelta(days=350))
    person.act(number, "request_correction", missing=[{"text": "call us"}])
    assert {kind for kind, _ in kinds(person.overview())} == {"correct", "fetch"}
    with opened(person.database, actor=person.citizen, now=NOW) as tx:
        case_actions.act_on_case(tx, number, "correct")
    person.act(granted, "deliver", way="counter")
    person.run("UPDATE cases SET delivered_by = 'download' WHERE applicant = :applicant AND decision = 'approved'")
    assert person.overview()["waiting"] == []


def test_my_cases_are_in_three_parts_and_a_done_one_has_its_certificate(person):
    waits, goes, granted, withdrawn = person.file(), person.file(), person.grant(), person.file()
    person.act(waits, "request_correction", missing=[{"text": "call us"}])
    person.act(goes, "accept")
    with opened(person.database, actor=person.citizen, now=NOW) as tx:
        case_actions.act_on_case(tx, withdrawn, "withdraw")
    own = person.by_state()
    assert [each["number"] for each in own["waiting"]] == [waits, granted]
    [under_way] = own["under_way"]["items"]
    assert (under_way["number"], under_way["due"]["on"]) == (goes, "2026-03-12")
    assert {each["number"]: each["result"] for each in own["done"]["items"]} == {
        granted: {"form": "certificate", "valid_until": "2027-03-02"},
        withdrawn: None,
    }


def test_ready_results_come_in_pages_and_payments_take_no_room(person, monkeypatch):
    monkeypatch.setattr(queries, "MAX_AT_FIRST", 1)
    monkeypatch.setattr(queries, "MAX_WAITING", 2)
    *ready, paid = (
        person.grant("medical-reimbursement", NOW + timedelta(minutes=count), invoice_number=new_invoice_number())
        for count in range(4)
    )
    person.run("UPDATE cases SET collection = 'ready' WHERE applicant = :applicant")
    person.run("UPDATE cases SET collection = 'payment' WHERE number = :number", number=paid)
    pages = [person.call("list_by_state", ready_page=page) for page in range(3)]
    assert [sorted(todo["number"] for todo in page["waiting"]) for page in pages] == [ready[2:], ready[1:], ready[:1]]
    assert ["has_more_ready" in page for page in pages] == [True, True, False]


def test_a_thousand_cases_cost_as_many_queries_as_one(person, cases_database):
    person.file()
    with counting(cases_database) as few:
        person.overview(age=70)
        person.by_state()
    person.run(FILL, count=1000)
    encrypt_plaintext(cases_database)
    with counting(cases_database) as many:
        overview, own = person.overview(age=70), person.by_state()
    assert len(many) == len(few)
    assert len(few) < 25
    assert (len(overview["under_way"]["items"]), overview["under_way"]["has_more"]) == (3, True)
    assert (len(own["under_way"]["items"]), len(own["done"]["items"]), own["done"]["has_more"]) == (20, 10, True)


def test_offers_match_the_person_and_are_hidden_when_declined(person):
    assert person.offered(age=59) == person.offered(age=None) == []
    assert person.offered(age=60) == [("elderly-card", "age")]
    person.grant("birth-registration")
    after = [("newborn-insurance", "result"), ("newborn-social-card", "result")]
    assert person.offered() == after
    assert person.offered(at=NOW + timedelta(days=91)) == after[1:]
    with opened(person.database, actor=person.citizen) as tx:
        offers.set_offer(tx, "newborn-insurance", is_wanted=False)
        offers.set_offer(tx, "newborn-insurance", is_wanted=False)
    assert person.offered() == after[1:]
    person.file("newborn-social-card", at=NOW + timedelta(hours=1))
    assert person.offered(NOW + timedelta(hours=2)) == []
    with opened(person.database, actor=person.citizen) as tx:
        with counting(person.database) as statements:
            assert [each["item"] for each in offers.list_declined_offers(tx)] == ["newborn-insurance"]
        assert len(statements) == 1
        offers.set_offer(tx, "newborn-insurance", is_wanted=True)
    assert person.offered(NOW + timedelta(hours=2)) == after[:1]


def test_a_card_that_is_ready_is_not_offered(person):
    person.grant("newborn-social-card")
    person.grant("birth-registration", NOW + timedelta(hours=1))
    assert person.offered(NOW + timedelta(hours=2)) == [("newborn-insurance", "result")]


def test_a_renewal_is_not_suggested_before_its_period_opens(person):
    person.grant(at=NOW - timedelta(days=300))
    assert person.offered() == []
    assert "renew" not in {kind for kind, _ in kinds(person.overview())}
    later = NOW + timedelta(days=40)
    assert person.offered(later) == []
    assert "renew" in {kind for kind, _ in kinds(person.overview(later))}


def test_closing_an_account_deletes_its_declined_offers(person):
    with opened(person.database, actor=person.citizen) as tx:
        offers.set_offer(tx, "elderly-card", is_wanted=False)
        account_erasure.erase_account(tx.session, tx.actor.subject)
        assert offers.list_declined_offers(tx) == []


def test_who_acts_for_somebody_sees_what_the_mandate_is_for(person):
    number, other = person.file(), person.file("sole-trader")
    for each in (number, other):
        person.act(each, "request_correction", missing=[{"text": "call us"}])
    person.begin("sole-trader")
    agent = {"subject": person.citizen.subject, "client": "web", "act": "agent"}
    of_item = Actor(**agent, mandate=Mandate(item="residence-permit"))
    of_case = Actor(**agent, mandate=Mandate(case=other))
    assert [each["number"] for each in person.overview(actor=of_item)["waiting"]] == [number]
    assert [each["number"] for each in person.overview(actor=of_case)["waiting"]] == [other]
    assert person.overview(actor=of_item, age=70)["offers"] == []
    with opened(person.database, actor=of_item) as tx, pytest.raises(NotPermitted):
        offers.set_offer(tx, "elderly-card", is_wanted=False)


def test_api_clients_have_no_overview_and_unknown_items_cannot_be_declined(person):
    api_client = Actor(subject="dept", client="dept", department="civil-affairs", scopes=("cases",))
    with pytest.raises(NotPermitted):
        person.overview(actor=api_client)
    with opened(person.database, actor=person.citizen) as tx, pytest.raises(NotFound):
        offers.set_offer(tx, "no-such-item", is_wanted=False)


def test_popular_items_are_cached_for_ten_minutes(person):
    counted = """
        INSERT INTO event_counts (department, month, region, item, channel, event, count)
        SELECT 'overview', date_trunc('month', now())::date, '511602', :item, channel, 'case.submitted', 900000
        FROM unnest(ARRAY['web', 'hall']) AS channel WHERE :applicant <> ''
    """
    now = [0.0]
    popular = Popular(lambda: now[0])
    person.run(counted, item="often-filed")
    assert next(iter(popular.current(person.database))) == "often-filed"
    person.run(counted.replace("900000", "990000"), item="filed-most")
    assert next(iter(popular.current(person.database))) == "often-filed"
    now[0] = TTL_SECONDS
    assert list(popular.current(person.database))[:2] == ["filed-most", "often-filed"]
    person.run("DELETE FROM event_counts WHERE department = 'overview' AND :applicant <> ''")


def test_a_clerk_sees_the_next_act_of_each_open_case(person):
    at_counter = Actor(subject=person.citizen.subject, client="hall", channel="hall", act="carol", acr=3)
    granted = person.grant("residence-permit")
    needs_document, half = person.file("residence-permit"), person.file("sole-trader")
    person.act(needs_document, "request_correction", missing=[{"document": "ground-proof"}], until="2026-03-20")
    person.act(half, "request_correction", missing=[{"text": "call us"}], until="2026-03-20")
    submitted, accepted = person.file("elderly-card"), person.file("birth-registration")
    person.act(accepted, "accept")
    person.begin("sole-trader")
    with opened(person.database, actor=at_counter, now=NOW) as tx, counting(person.database) as statements:
        shown = at_counter_queries.get_counter(tx)
    assert [(each["next"], each.get("number")) for each in shown] == [
        ("deliver", granted),
        ("take", needs_document),
        ("correct", half),
        ("photo", submitted),
        ("draft", None),
        ("wait", accepted),
    ]
    assert shown[0]["can_print"], "the result is printed at the hall, so none lies ready there"
    assert [document["code"] for document in shown[1]["papers"]] == ["ground-proof"]
    assert [document["code"] for document in shown[3]["papers"]] == ["photo"], (
        "the card shows it, so a look is not enough"
    )
    # the number of statements does not depend on the number of cases
    assert len(statements) <= 7, "the last one reads cases with the same answers, if others have filed some"


@pytest.mark.parametrize("actor", [CLERK, Actor(subject="eve", client="web", act="dan")])
def test_only_a_clerk_who_acts_for_the_person_at_the_counter_sees_it(cases_database, actor):
    with opened(cases_database, actor=actor) as tx, pytest.raises(NotPermitted):
        at_counter_queries.get_counter(tx)


def test_lists_and_the_progress_say_that_a_document_is_missing(person):
    def read():
        with counting(person.database) as statements:
            rows = person.by_state()["under_way"]["items"]
        return {row["number"]: row.get("lacking", 0) for row in rows}, len(statements)

    case = person.submit_form("residence-permit")
    number = case["number"]
    missing = person.call("get_case_file", number)["documents"]["missing"]
    lacking, cost = read()
    assert lacking[number] == len(missing) > 0
    assert person.overview()["under_way"]["items"][0]["lacking"] == len(missing)
    assert person.call("get_progress", number, case["progress_code"])["lacks_documents"]
    other = person.file("sole-trader")
    assert read()[1] == cost
    person.act(number, "accept")
    assert [each for each, count in read()[0].items() if count] == [other]
    assert "lacks_documents" not in person.call("get_progress", number, case["progress_code"])
