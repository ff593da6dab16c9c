"""Duplicate detection: staff see that the same number, such as that of an invoice, is in another case. Applicants see
nothing of it."""

import secrets
import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from unittest.mock import Mock

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.casework import case_file
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core import form_index
from services.cases.core import store as cases
from services.cases.core.duplicate_claims import commands as duplicate_commands
from services.cases.core.duplicate_claims import queries as duplicate_queries
from services.cases.core.duplicate_claims import store as duplicate_store
from services.cases.core.encryption import AnswerHashes, ciphers_of
from services.cases.core.joint_parts import store as joint_parts
from services.cases.core.joint_parts.domain import JointCase
from services.cases.core.joint_parts.store import PendingPart
from services.cases.filing import application_checks as case_application_checks
from services.cases.filing import submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import queries as draft_queries
from services.cases.filing.drafts.existing_applications import list_existing
from services.cases.filing.joint import application_checks
from services.cases.filing.joint import commands as joint_commands
from services.cases.lists.my_cases import at_counter
from services.cases.lists.my_cases.queries import get_overview
from services.cases.rules.counted_answers import normalize_answer
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import Driver
from tests.support.cases.transactions import SHIPPED, transaction
from tests.support.checks.sql_counter import counting
from tests.support.factories.encryption_keys import CIPHERS, KEY
from tests.support.factories.id_numbers import new_id_number

NOW = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
REFUND, BIRTH, PERMIT = "medical-reimbursement", "birth-registration", "residence-permit"
OFFICER = Actor("dan", "web", roles=("officer",), department="market-regulation")
REGISTRAR = Actor("eve", "web", roles=("officer",), department="civil-affairs")
OTHER_KEY = "B" * 43


class Claims(Driver):
    now = NOW
    officer = OFFICER
    note = None

    def file(self, item, citizen=None, **answers):
        """Each claim is another citizen's, unless the test names one."""
        if item == REFUND and citizen is None:
            answers.setdefault("id_number", new_id_number())
        return super().file(item, replace(citizen or Actor(str(uuid.uuid4()), "web"), acr=3), **answers)

    def decide(self, number, action, actor, **options):
        self.act(number, "accept", actor, **options)
        self.given(supplies=EVERYTHING).act(number, action, actor, **options)

    def duplicates(self, number, actor=OFFICER, **more):
        found = self.do(case_file.get_case, number, actor=actor, **more).get("repeats", [])
        if actor.subject != actor.client:
            assert found == self.do(case_file.get_case_file, number, actor=actor, **more)["repeats"]
        return [each["number"] for each in found]

    def count_older(self, catalogue=None, ciphers=CIPHERS, keys=None, read=None):
        return duplicate_commands.backfill_hashes(self.database, catalogue or self.catalogue, ciphers, keys, read)


@pytest.fixture
def city(cases_database):
    return Claims(cases_database)


@pytest.fixture
def invoice():
    return secrets.token_hex(9).upper()


def test_a_duplicate_invoice_is_flagged_whoever_files_it(city, invoice):
    citizen = Actor(str(uuid.uuid4()), "web")
    first = city.file(REFUND, citizen, invoice_number=invoice)
    assert city.duplicates(first) == []
    city.decide(first, "approve", OFFICER)
    second, third = city.file(REFUND, citizen, invoice_number=invoice), city.file(REFUND, invoice_number=invoice)
    assert city.duplicates(second) == [third, first]
    assert city.duplicates(third) == [second, first]
    (one, _) = city.do(case_file.get_case, third, actor=OFFICER)["repeats"]
    assert one["answers"] == ["invoice_number"]
    assert (one["may_open"], one["status"]) == (True, "submitted")
    api_client = Actor("dept", "dept", department="market-regulation", scopes=("cases",))
    assert city.duplicates(third, api_client) == [second, first]
    city.act(third, "accept", OFFICER)
    warnings = list_warnings(city, third, None)
    assert f"repeat:{first}" in warnings
    assert list_warnings(city, third, warnings) == []


def test_the_shipped_refund_tells_invoices_apart_by_their_codes(city):
    def file_without_code(number):
        form = city.example(REFUND, invoice_number=number, id_number=new_id_number())
        del form["invoice_code"]
        return city.file(REFUND, form=form)

    number = f"00{secrets.randbelow(9 * 10**7) + 10**7}"
    first = city.file(REFUND, invoice_number=number, invoice_code="51060126")
    other = city.file(REFUND, invoice_number=number, invoice_code="51060226")
    assert city.duplicates(other) == []
    in_one_field = file_without_code(f"51060126{number}")
    assert city.duplicates(in_one_field) == [first]
    assert city.duplicates(file_without_code(number)) == [in_one_field, other, first]


def list_warnings(city, number, confirmed):
    try:
        city.act(number, "approve", OFFICER, details={"confirmed": confirmed, "granted": {"amount": "1.00"}})
    except InvalidInput as error:
        return [fault["value"] for fault in error.faults]
    return []


def test_an_officer_confirms_each_case_with_the_same_invoice_and_the_applicant_does_not_learn_it(city, invoice):
    citizen = Actor(str(uuid.uuid4()), "web")
    first = city.file(REFUND, invoice_number=invoice)
    own = city.file(REFUND, citizen, invoice_number=invoice, id_number=new_id_number())
    city.act(own, "accept", OFFICER)
    shown = list_warnings(city, own, [])
    assert shown == [f"repeat:{first}"]
    meanwhile = city.file(REFUND, invoice_number=invoice)
    assert list_warnings(city, own, shown) == [f"repeat:{meanwhile}"]
    assert list_warnings(city, own, [*shown, f"repeat:{meanwhile}"]) == []
    history = city.do(case_file.get_history, own, actor=citizen)["items"]
    assert [entry.get("details") for entry in history if entry["event"] == "case.approved"] == [None]


def test_a_second_permit_of_one_person_takes_no_confirmation(city):
    first, second = city.file(PERMIT), city.file(PERMIT)
    city.act(second, "accept", replace(OFFICER, roles=("clerk",)))
    officer = replace(OFFICER, department=SHIPPED.get(PERMIT).department)
    assert first in city.duplicates(second, officer)
    city.act(second, "approve", officer, details={"confirmed": []})


def test_the_applicant_and_who_acts_for_them_learn_nothing(city, invoice):
    citizen = Actor(str(uuid.uuid4()), "web")
    first, second = city.file(REFUND, invoice_number=invoice), city.file(REFUND, citizen, invoice_number=invoice)
    agent = replace(citizen, act="bob", mandate=Mandate(REFUND))
    at_the_counter = replace(citizen, act="carol", channel="hall", client="hall")
    for reader in (citizen, agent, at_the_counter):
        assert city.duplicates(second, reader) == []
        assert first not in str(city.do(case_file.get_case_file, second, actor=reader))


@pytest.mark.parametrize("spelled", ["x 510-0000 {}", "Ｘ５１０００００{}", "x5100000\u200b{}", "X５１０ 0000—{}"])
def test_other_spellings_are_the_same_number(city, spelled):
    serial = secrets.token_hex(6)
    known = normalize_answer(f"X5100000{serial.upper()}")
    assert normalize_answer(spelled.format(serial)) == known
    assert normalize_answer(spelled.format(serial[::-1] + "0")) != known


@pytest.mark.parametrize(("one", "other"), [(12.5, 125), (1.0, "10"), (-3, 3), ({"a": 1, "b": 2}, {"a": 12, "b": 2})])
def test_other_numbers_are_not_the_same(one, other):
    assert normalize_answer(one) != normalize_answer(other)


@pytest.mark.parametrize(("one", "other"), [(1.0, 1), (5, "5"), ({"a": 1, "b": 2}, {"b": 2, "a": 1}), (None, " - ")])
def test_the_same_value_is_the_same_however_it_was_sent(one, other):
    assert normalize_answer(one) == normalize_answer(other)


def test_equal_answers_to_different_questions_are_not_the_same():
    item = {"code": "refund", "counts_once": [{"answers": ["invoice"]}, {"answers": ["receipt"]}]}
    invoice, receipt = duplicate_commands.domain.counted_in(item, {"invoice": "7", "receipt": "7"})
    assert invoice.text != receipt.text


def test_cases_that_ended_without_an_approval_are_no_duplicates(city, invoice):
    citizen = Actor(str(uuid.uuid4()), "web")
    refused, not_accepted, withdrawn = (city.file(REFUND, citizen, invoice_number=invoice) for _ in range(3))
    last = city.file(REFUND, invoice_number=invoice)
    assert len(city.duplicates(last)) == 3
    city.decide(refused, "refuse", OFFICER, note="The invoice cannot be read.")
    city.act(not_accepted, "not_accept", OFFICER, note="This is another department's.")
    city.act(withdrawn, "withdraw", citizen)
    assert city.duplicates(last) == []


def test_a_corrected_number_counts_instead_of_the_previous_one(city, invoice):
    citizen, right = Actor(str(uuid.uuid4()), "web"), secrets.token_hex(9).upper()
    mistyped = city.file(REFUND, citizen, invoice_number=invoice)
    of_previous, of_right = city.file(REFUND, invoice_number=invoice), city.file(REFUND, invoice_number=right)
    city.act(mistyped, "request_correction", OFFICER, note="Check the number of the invoice.")
    city.act(mistyped, "correct", citizen, form=SHIPPED.get(REFUND).description["example"] | {"invoice_number": right})
    assert city.duplicates(of_previous) == []
    assert city.duplicates(of_right) == [mistyped]
    assert city.duplicates(mistyped) == [of_right]


def test_a_permit_counts_while_it_is_valid_until_it_may_be_renewed(city):
    holder = {"id_document": "home_return_permit", "id_number": f"H{secrets.randbelow(10**8):08}"}
    first = city.file(PERMIT, **holder)
    city.decide(first, "approve", REGISTRAR)
    second = city.file(PERMIT, **holder)
    assert city.duplicates(second, REGISTRAR) == [first]
    city.now = NOW + timedelta(days=340)
    assert city.duplicates(second, REGISTRAR) == []


def test_who_may_not_see_the_other_case_learns_whom_to_ask(city, invoice):
    shared = [{"answers": ["invoice_number"], "shared_as": "hospital-invoice"}]
    here = SHIPPED.get(REFUND).description | {"counts_once": shared}
    # no test lists the cases of this department: the item is in the catalogue of this test alone
    elsewhere = here | {"code": "medical-aid", "department": "medical-insurance"}
    others = [item for item in SHIPPED.all() if item.code != REFUND]
    city.catalogue = Catalogue([*others, ServiceItem(here), ServiceItem(elsewhere)])
    first, second = city.file(REFUND, invoice_number=invoice), city.file("medical-aid", invoice_number=invoice)
    insurer = replace(REGISTRAR, department="medical-insurance")
    (seen,) = city.do(case_file.get_case, second, actor=insurer)["repeats"]
    assert {name: value for name, value in seen.items() if value is not None} == {
        "answers": ["invoice_number"],
        "number": first,
        "department": "market-regulation",
        "region": here["region"],
        "may_open": False,
    }


def with_sibling(code, **changes):
    """Return the shipped items with a copy of one in another district. `changes` apply to the original."""
    here = SHIPPED.get(code).description
    there = here | {
        "code": f"{code}-there",
        "official_code": "there",
        "region": "511603",
        "department": "medical-insurance",
    }
    return Catalogue([*SHIPPED.all(), ServiceItem(here | changes), ServiceItem(there)])


@pytest.mark.parametrize("changes", [{}, {"online": False, "withdrawn": {}}])
def test_a_case_in_another_district_counts_even_if_filed_before_this_one_had_the_service(city, invoice, changes):
    citizen, insurer = Actor(str(uuid.uuid4()), "web"), replace(REGISTRAR, department="medical-insurance")
    first = city.file(REFUND, citizen, invoice_number=invoice)
    city.catalogue = with_sibling(REFUND, **changes)
    (existing,) = city.do(list_existing, city.catalogue.get(f"{REFUND}-there"), actor=citizen)
    assert (existing["number"], existing["region_name"]["zh-Hans"]) == (first, "四川省广安区")
    second = city.file(f"{REFUND}-there", invoice_number=invoice)
    assert (city.duplicates(second, insurer), city.duplicates(first)) == ([first], [second])
    listed = city.do(
        lambda tx: duplicate_queries.find_repeated(tx, [cases.load_case(tx.session, second)]), actor=insurer
    )
    assert [each["number"] for each in listed[second]] == [first]


def test_a_service_is_suggested_once_and_not_after_an_application_in_another_district(city):
    citizen, city.catalogue = Actor(str(uuid.uuid4()), "web"), with_sibling("elderly-card")

    def offers(district):
        return [each["item"] for each in city.do(get_overview, 70, district, actor=citizen)["offers"]]

    assert (len(offers(None)), offers("511602"), offers("511603")) == (1, ["elderly-card"], ["elderly-card-there"])
    city.file("elderly-card", citizen)
    assert offers("511603") == []


def test_parts_of_one_joint_case_are_not_duplicates_of_each_other(city):
    number = f"X{secrets.randbelow(10**9):09}"
    first, second, third = (city.file(BIRTH, birth_certificate_number=number) for _ in range(3))
    with city.database.transaction() as session:
        listed = [cases.load_case(session, each) for each in (first, second, third)]
        joint = JointCase("", "birth", 10, listed[1].applicant, "web", NOW)
        whole = joint_parts.insert(
            transaction(session), joint, [PendingPart(BIRTH, 16, [], "{}")], key=None, digest=b"", day=NOW.date()
        )
        session.execute(
            text("UPDATE cases SET joint = :joint WHERE number = ANY (:numbers)"),
            {"joint": whole, "numbers": [second, third]},
        )
        listed = [cases.load_case(session, each) for each in (first, second, third)]
        found = duplicate_queries.find_repeated(transaction(session, REGISTRAR, NOW), listed)
    assert {each: [other["number"] for other in others] for each, others in found.items()} == {
        first: [third, second],
        second: [first],
        third: [first],
    }


def test_the_clerk_sees_duplicates_before_filing_and_in_the_list_of_the_visit(city, invoice):
    first, citizen = city.file(REFUND, invoice_number=invoice), Actor(str(uuid.uuid4()), "hall", "hall")
    visit, form = replace(citizen, act="carol"), {"invoice_number": invoice.lower()}
    draft = str(uuid.uuid4())
    (found,) = city.do(duplicate_queries.list_typed, REFUND, form, draft, actor=visit)
    assert (found["number"], found["may_open"]) == (first, True)
    for stranger in (citizen, OFFICER, replace(visit, mandate=Mandate(REFUND))):
        with pytest.raises(NotPermitted):
            city.do(duplicate_queries.list_typed, REFUND, form, draft, actor=stranger)
    second = city.file(REFUND, citizen, invoice_number=invoice)
    (entry,) = city.do(at_counter.get_counter, actor=visit)
    assert (entry["number"], entry["next"], [each["number"] for each in entry["repeats"]]) == (
        second,
        "accept",
        [first],
    )


def test_a_form_that_was_just_filed_is_not_its_own_duplicate(city, invoice):
    visit, draft = Actor(str(uuid.uuid4()), "hall", "hall", act="carol", acr=3), str(uuid.uuid4())
    form = SHIPPED.get(REFUND).description["example"] | {"invoice_number": invoice}
    filing = case_application_checks.prepare_filing(SHIPPED, visit, Application(REFUND, form, draft))
    city.do(submission.submit_case, filing, actor=visit)
    assert city.do(duplicate_queries.list_typed, REFUND, form, draft, actor=visit) == []
    assert len(city.do(duplicate_queries.list_typed, REFUND, form, str(uuid.uuid4()), actor=visit)) == 1


def test_the_clerk_sees_duplicates_before_filing_a_joint_form_too(city):
    visit, draft = Actor(str(uuid.uuid4()), "hall", "hall", act="carol", acr=3), str(uuid.uuid4())
    certificate = f"X{secrets.randbelow(10**9):09}"
    first = city.file(BIRTH, birth_certificate_number=certificate)
    form = SHIPPED.get("birth").description["example"] | {"birth_certificate_number": certificate}
    # cases of other tests may have the other answers of the example
    found = {
        each["number"]: each["answers"]
        for each in city.do(duplicate_queries.list_typed, "birth", form, draft, actor=visit)
    }
    assert found[first] == ["birth_certificate_number"]
    filing = application_checks.prepare(SHIPPED, visit, Application("birth", form, draft))
    city.do(joint_commands.submit_joint_case, filing, actor=visit)
    saved_draft = city.do(drafts.save_draft, str(uuid.uuid4()), "birth", form, 0, actor=visit)["id"]
    assert first in [each["number"] for each in city.do(draft_queries.get_draft, saved_draft, actor=visit)["repeats"]]
    citizen = replace(visit, act=None, client="web", channel="web")
    assert city.do(draft_queries.get_draft, saved_draft, actor=citizen)["repeats"] == []
    again = city.do(duplicate_queries.list_typed, "birth", form, draft, actor=visit)
    assert {each["number"] for each in again} == found.keys(), "a form that was just filed is not its own repeat"


@pytest.mark.slow
def test_older_cases_are_found_after_the_backfill(city, invoice, monkeypatch):
    monkeypatch.setattr(form_index, "_BATCH_SIZE", 2)
    numbers = [city.file(REFUND, invoice_number=invoice) for _ in range(3)]
    with city.database.transaction() as session:
        session.execute(text("DELETE FROM counted_answers WHERE number = ANY (:numbers)"), {"numbers": numbers})
    assert city.duplicates(numbers[0]) == []
    assert city.count_older() >= 3
    assert city.count_older() == 0
    assert city.duplicates(numbers[0]) == numbers[:0:-1]


def test_the_backfill_cursor_sorts_after_case_numbers_in_an_icu_collation(city):
    # the usual image of PostgreSQL makes such databases, in which signs come before digits
    sorted_first = text('SELECT CAST(:number AS text) < CAST(:last AS text) COLLATE "en-x-icu"')
    with city.database.transaction() as session:
        params = {"number": city.file(REFUND), "last": form_index._AFTER_ALL}
        assert session.execute(sorted_first, params).scalar_one()


def test_after_a_full_pass_the_backfill_reads_only_newer_and_corrected_cases(city, invoice):
    read, right = {}, secrets.token_hex(9).upper()
    older, corrected, of_right = (city.file(REFUND, invoice_number=each) for each in (invoice, invoice, right))
    city.count_older(read=read)
    city.now = datetime.now(UTC)
    newer = city.file(REFUND, invoice_number=right)
    with city.database.transaction() as session:
        session.execute(text("DELETE FROM counted_answers WHERE number = ANY (:all)"), {"all": [older, newer]})
    assert city.count_older(read=read) == 1
    assert city.duplicates(of_right) == [newer]
    with city.database.transaction() as session:
        cases.save_form(
            transaction(session),
            corrected,
            cases.load_form(transaction(session), corrected) | {"invoice_number": right},
        )
    city.count_older(read=read)
    assert city.duplicates(of_right) == [newer, corrected]
    assert city.count_older() >= 1, "another process knows nothing of it"


def test_the_backfill_skips_a_locked_case_until_its_next_run(city, invoice):
    held, free = city.file(REFUND, invoice_number=invoice), city.file(REFUND, invoice_number=invoice)
    with city.database.transaction() as session:
        session.execute(text("DELETE FROM counted_answers WHERE number = ANY (:numbers)"), {"numbers": [held, free]})
    with city.database.transaction() as session:
        cases.lock_case(session, held)
        city.count_older()
        assert city.duplicates(held) == [free]
    assert city.duplicates(free) == []
    city.count_older()
    assert city.duplicates(free) == [held]


def test_an_item_that_names_other_answers_counts_older_cases_too(city):
    address = {"registered_address": f"{uuid.uuid4()} Road"}
    holders = [f"H{n}{secrets.randbelow(10**7):07}" for n in range(2)]
    numbers = [city.file(PERMIT, id_document="home_return_permit", id_number=each, **address) for each in holders]
    assert city.duplicates(numbers[0], REGISTRAR) == []
    described = SHIPPED.get(PERMIT).description | {"counts_once": [{"answers": ["registered_address"]}]}
    city.catalogue = Catalogue([*(item for item in SHIPPED.all() if item.code != PERMIT), ServiceItem(described)])
    city.count_older()
    assert city.duplicates(numbers[0], REGISTRAR) == [numbers[1]]
    city.count_older(SHIPPED)


def test_duplicates_are_found_during_and_after_key_rotation(city, invoice):
    numbers = [city.file(REFUND, invoice_number=invoice) for _ in range(2)]
    both, new = ciphers_of(OTHER_KEY, KEY), ciphers_of(OTHER_KEY)

    def duplicates(ciphers):
        with city.transaction(OFFICER) as tx:
            found = case_file.get_case(replace(tx, ciphers=ciphers), numbers[0]).get("repeats", [])
        return [each["number"] for each in found]

    assert duplicates(both) == [numbers[1]]
    assert city.count_older(ciphers=both) == 0, "replicas with either key leave the other's hashes alone"
    assert city.count_older(ciphers=both, keys=[both.answers.id]) >= 2
    assert duplicates(replace(both, answers=new.answers)) == [numbers[1]]
    city.count_older()


def test_hashes_need_the_key():
    assert AnswerHashes(KEY).hash("1") != AnswerHashes(OTHER_KEY).hash("1")


def test_duplicate_detection_adds_one_statement_and_no_round_trip_to_a_filing(city, invoice):
    plain = {name: value for name, value in SHIPPED.get(REFUND).description.items() if name != "counts_once"}
    without = Catalogue([*(item for item in SHIPPED.all() if item.code != REFUND), ServiceItem(plain)])
    costs = []
    for city.catalogue in (without, SHIPPED):
        with counting(city.database) as statements:
            city.file(REFUND, invoice_number=invoice)
        costs.append((len(statements), statements.trips))
    # one statement more, which is sent together with the next one
    assert costs == [(4, 2), (5, 2)]


def test_an_invoice_is_the_same_without_its_leading_zero_and_with_a_label(city):
    digits = str(secrets.randbelow(10**12) + 10**12)
    first = city.file(REFUND, invoice_number=f"0{digits}")
    for spelled in (digits, f"NO0{digits}", f"NO{digits}"):
        assert first in city.duplicates(city.file(REFUND, invoice_number=spelled))
    assert {normalize_answer(each) for each in (f"发票号码：№ 00{digits}", f"第00{digits}号")} == {digits}
    assert [normalize_answer(each) for each in ("000", "100", "Nora")] == ["0", "100", "nora"]


@pytest.mark.parametrize("ending", ["withdraw", "refuse"])
def test_a_payment_still_counts_after_its_case_was_reopened(city, invoice, ending):
    citizen = Actor(str(uuid.uuid4()), "web")
    paid = city.file(REFUND, citizen, invoice_number=invoice)
    city.decide(paid, "approve", OFFICER)
    city.act(paid, "reopen", OFFICER, note="The sum is wrong.", versions="*")
    city.act(paid, ending, citizen if ending == "withdraw" else OFFICER, note="It ends here.")
    (other,) = city.do(case_file.get_case, city.file(REFUND, invoice_number=invoice), actor=OFFICER)["repeats"]
    assert (other["number"], other["was_approved"]) == (paid, True)


@pytest.mark.parametrize("paid", [0, -1])
def test_many_other_claims_do_not_hide_the_paid_one(city, invoice, paid):
    claims = [city.file(REFUND, invoice_number=invoice) for _ in range(55)]
    city.decide(claims[paid], "approve", OFFICER)
    own = city.file(REFUND, invoice_number=invoice)
    city.act(own, "accept", OFFICER)
    assert f"repeat:{claims[paid]}" in list_warnings(city, own, [])
    listed = city.do(lambda tx: duplicate_queries.find_repeated(tx, [cases.load_case(tx.session, own)]), actor=OFFICER)
    assert [other["number"] for other in listed[own]] == city.duplicates(own)
    assert len(listed[own]) == duplicate_queries.MAX_SHOWN


def test_only_the_newest_undecided_claims_are_read_but_every_reopened_one(city, invoice, monkeypatch):
    paid, *_, own = [city.file(REFUND, invoice_number=invoice) for _ in range(duplicate_store.MAX_UNDECIDED + 5)]
    city.decide(paid, "approve", OFFICER)
    city.act(paid, "reopen", OFFICER, note="The sum is wrong.", versions="*")
    read = Mock(wraps=duplicate_store.Duplicate)
    monkeypatch.setattr(duplicate_store, "Duplicate", read)
    assert paid in city.duplicates(own)
    assert len({call.args[0] for call in read.call_args_list}) == duplicate_store.MAX_UNDECIDED


def test_many_claims_with_one_answer_do_not_hide_the_claim_with_another(city, invoice):
    rules = [{"answers": ["invoice_number"]}, {"answers": ["insured_name"]}]
    city.catalogue = Catalogue([ServiceItem(SHIPPED.get(REFUND).description | {"counts_once": rules})])
    first = city.file(REFUND, invoice_number=invoice, insured_name="李四")
    for count in range(duplicate_queries.MAX_SHOWN):
        city.file(REFUND, invoice_number=f"{invoice}{count}", insured_name="王五")
    assert first in city.duplicates(city.file(REFUND, invoice_number=invoice, insured_name="王五"))
