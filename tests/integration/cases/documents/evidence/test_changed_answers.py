"""A document belongs to the answers by which it was found. When a correction changes them, it ends, and the applicant
is asked for consent again. Over a real PostgreSQL."""

from datetime import date, timedelta
from functools import partial

import pytest
from sqlalchemy import text

from chassis.domain.working_days import end_of
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from onehall.contracts.events import CaseDelivered
from services.cases.core import store as cases
from services.cases.core.handling import notes
from services.cases.core.locking_and_history import add_history_entry, lock
from services.cases.diagnostics import manual_repairs
from services.cases.documents.evidence import applicant_decisions
from services.cases.documents.evidence import queries as evidence_queries
from services.cases.documents.evidence.requests_without_agreement import release_uncovered
from services.cases.documents.prefilling import store as prefilling
from services.cases.documents.requirements.loaders import load_for_case
from services.cases.rules.workflow.permissions import ANY_VERSION
from tests.support.cases.driver import CLERK, NOW
from tests.support.cases.evidence import FIELDS, HANDLER, Hall
from tests.support.cases.family_evidence import BROTHER, ELDER, POLICE, REGISTER, SISTER, YOUNGER, Family
from tests.support.cases.shared_evidence import (
    CATALOGUE,
    CERTIFICATE_FIELDS,
    DOCUMENT,
    INSURANCE,
    OFFICERS,
    REGISTRATION,
    SOURCE,
    Birth,
)
from tests.support.cases.transactions import opened, transaction
from tests.support.diagnostics import find_in


@pytest.fixture
def family(cases_database):
    family = Family(cases_database)
    family.agree()
    yield family
    family.end()
    release_uncovered(partial(opened, cases_database, now=NOW))


def test_a_corrected_number_discards_the_other_childs_evidence(family):
    number = family.begin()
    family.ask()
    family.reply(fields=BROTHER)
    family.decide_on_evidence("use", reason="He is her brother")
    family.correct(birth_certificate_number=YOUNGER)
    for reader in (family.citizen, OFFICERS[REGISTRATION]):
        seen = family.document(reader)
        assert (seen["status"], seen["fields"], seen["check"]["fields"]) == ("wanted", {}, [])
    assert family.document()["may"] == ["consent"]
    corrected = next(each for each in family.file_of()["history"] if each["event"] == "case.corrected")
    assert corrected["details"]["unused_consents"] == {DOCUMENT: "answers-changed"}
    with family.database.transaction() as session:
        tx = transaction(session, family.citizen, NOW, CATALOGUE)
        with pytest.raises(ActionNotAllowed):
            applicant_decisions.correct_form(tx, number, DOCUMENT, None, ANY_VERSION)
    later = NOW + timedelta(hours=1)
    assert family.ask(at=later) == "asked"
    with family.database.transaction() as session:
        request = evidence_queries.get_request(transaction(session, SOURCE, NOW, CATALOGUE), family.document()["id"])
    assert request["keys"]["certificate_number"] == YOUNGER
    family.reply(fields=SISTER, at=later)
    family.decide_on_evidence("use", at=later)
    assert family.document(OFFICERS[REGISTRATION])["fields"] == SISTER
    assert family.document()["check"]["reason"] is None, "she said it of the brother's certificate"


@pytest.mark.parametrize("result", [None, "not-found", "provided"])
def test_an_open_request_by_the_old_number_is_withdrawn(family, result):
    family.begin()
    family.ask()
    before = family.document()["id"]
    if result:
        family.reply(result, BROTHER if result == "provided" else None)
    family.correct(birth_certificate_number=YOUNGER)
    assert family.document()["status"] == "wanted"
    assert family.request_events() == ["requested", *([] if result else ["withdrawn"])]
    assert family.ask() == "asked"
    assert family.document()["id"] == before


def test_correcting_the_number_resets_the_limit_of_failed_searches(family):
    family.begin()
    for _ in range(3):
        family.ask()
        family.reply("not-found")
    assert family.document()["may"] == []
    family.correct(birth_certificate_number=YOUNGER)
    assert family.document()["may"] == ["consent"]
    assert family.ask() == "asked"


def test_correcting_the_number_resets_the_limit_of_declines(family):
    family.begin()
    for _ in range(3):
        family.ask()
        family.reply(fields=BROTHER)
        family.decide_on_evidence("decline")
    assert family.document()["may"] == []
    family.correct(birth_certificate_number=YOUNGER)
    assert family.ask() == "asked"


@pytest.mark.parametrize("answers", [{"telephone": "13800138001"}, {"mother_id_number": "11010519491231002x"}, {}])
def test_other_answers_and_other_spellings_keep_the_evidence(family, answers):
    family.begin(INSURANCE, birth_certificate_number=YOUNGER)
    family.ask()
    family.reply(fields=SISTER)
    family.decide_on_evidence("use")
    family.correct(**answers)
    assert family.document(OFFICERS[INSURANCE])["fields"] == SISTER


@pytest.mark.parametrize(("name", "status"), [(FIELDS["full_name"], "used"), ("刘建军", "wanted")])
def test_a_name_corrected_to_match_the_evidence_keeps_the_evidence(cases_database, name, status):
    hall = Hall(cases_database)
    example = dict(CATALOGUE.get("sole-trader").description["example"])
    number = hall.file(form=example | {"operator_name": "刘建囯"})
    hall.answer(hall.consent(number)["id"], number)
    hall.decide(number, "use")
    hall.act(number, "request_correction", CLERK)
    hall.act(number, "correct", hall.citizen, form=example | {"operator_name": name})
    assert hall.seen(number, HANDLER)["status"] == status


def test_in_a_joint_case_the_evidence_ends_only_for_the_corrected_part(birth_of_two):
    family = birth_of_two
    numbers = Birth.numbers(family)
    family.correct(numbers[REGISTRATION], birth_certificate_number=YOUNGER)
    assert family.document(number=numbers[REGISTRATION])["status"] == "wanted"
    assert family.document(number=numbers[INSURANCE])["status"] == "used"
    family.correct(numbers[INSURANCE], birth_certificate_number=YOUNGER)
    family.case = numbers[REGISTRATION]
    assert family.ask() == "asked"
    assert family.document(number=numbers[INSURANCE])["status"] == "asked", "one consent is for both parts again"


@pytest.mark.parametrize("is_quick", [True, False])
def test_evidence_requested_again_for_one_part_is_not_shared_with_the_other(family, is_quick):
    Birth.file(family, birth_certificate_number=ELDER)
    numbers = Birth.numbers(family)
    [requesting] = [number for number in numbers.values() if family.is_asked(number)]
    [other] = {*numbers.values()} - {requesting}
    family.case = requesting
    family.correct(requesting, birth_certificate_number=YOUNGER)
    assert family.ask() == "asked"
    if not is_quick:
        family.pass_time()
    family.reply(fields=SISTER)
    assert (family.document()["status"], family.document(number=other)["status"]) == ("provided", "asked")
    family.pass_time()
    assert family.is_asked(other), "its source is asked by its own number"
    family.case = other
    family.reply(fields=BROTHER)
    family.case = requesting
    family.decide_on_evidence("use")
    assert family.document(number=other)["status"] == "provided", "she has not seen this one yet"


def test_a_decision_is_only_about_the_document_that_was_seen(family):
    Birth.file(family, birth_certificate_number=ELDER)
    numbers = Birth.numbers(family)
    [requesting] = [number for number in numbers.values() if family.is_asked(number)]
    [other] = {*numbers.values()} - {requesting}
    family.case = requesting
    family.reply(fields=BROTHER)
    family.correct(requesting, birth_certificate_number=YOUNGER)
    family.ask()
    family.reply(fields=SISTER)
    family.decide_on_evidence("use")
    assert (family.document()["status"], family.document(number=other)["status"]) == ("used", "provided")


@pytest.fixture
def birth_of_two(family):
    """Return a family whose joint case uses the elder child's certificate in both parts."""
    Birth.file(family, birth_certificate_number=ELDER)
    family.case = Birth.numbers(family)[REGISTRATION]
    requesting = [number for number in Birth.numbers(family).values() if family.is_asked(number)]
    family.case = requesting[0]
    family.reply(fields=BROTHER)
    family.decide_on_evidence("use")
    return family


def test_a_name_corrected_from_evidence_no_longer_differs_from_the_account(family):
    account = {"name": CERTIFICATE_FIELDS["mother_name"], "is_name_confirmed": True, "documents": []}
    family.begin(INSURANCE, birth_certificate_number=YOUNGER, insured_name="安安")
    with family.database.transaction() as session:
        prefilling.save_differing(session, family.case, INSURANCE, ["insured_name"])
    family.ask()
    family.reply(fields=SISTER)
    with family.database.transaction() as session:
        tx = transaction(session, family.citizen, NOW, CATALOGUE, account=account)
        applicant_decisions.correct_form(tx, family.case, DOCUMENT, None, ANY_VERSION)
    with family.database.transaction() as session:
        assert not cases.load_to_show(transaction(session), family.case).differing


def test_a_response_for_the_old_number_is_refused_even_without_a_request_time(family):
    family.begin()
    family.ask()
    family.correct(birth_certificate_number=YOUNGER)
    family.ask()
    with pytest.raises(InvalidInput) as refused:
        family.reply(fields=BROTHER)
    assert refused.value.faults[0]["rule"] == "evidence.asked-anew"
    assert family.reply(fields=SISTER)["status"] == "provided"


# The last day


def test_evidence_requested_on_the_last_day_lets_the_correction_be_sent(family):
    family.begin()
    last = date(2026, 3, 3)
    evening = end_of(last) - timedelta(minutes=5)
    missing = {"missing": [{"document": REGISTER}], "until": last.isoformat()}
    family.act_on("request_correction", CLERK, details=missing)
    assert family.ask(REGISTER, evening) == "asked"
    assert family.file_of()["outstanding"] == []
    assert family.act_on("correct", family.citizen, evening)["status"] == "submitted"
    family.reply("not-found", document=REGISTER, source=POLICE, at=evening + timedelta(days=1))
    with family.database.transaction() as session:
        tx = transaction(session, catalogue=CATALOGUE)
        assert load_for_case(tx, cases.load_case(session, family.case)).lacking
    again = family.act_on(
        "request_correction", CLERK, evening + timedelta(days=1), details={"missing": missing["missing"]}
    )
    assert again["status"] == "correction_requested"


@pytest.mark.slow
@pytest.mark.parametrize("result", ["nothing", "not-found", "provided"])
def test_requesting_evidence_on_the_last_day_extends_the_correction_deadline(family, result):
    family.begin()
    last = date(2026, 3, 3)
    evening = end_of(last) - timedelta(minutes=5)
    missing = {"missing": [{"document": REGISTER}], "until": last.isoformat()}
    family.act_on("request_correction", CLERK, details=missing)
    family.ask(REGISTER, evening)
    # the police have until Wednesday, so the applicant has all of Thursday
    assert family.file_of()["case"]["answer_by"] == "2026-03-05"
    if result != "nothing":
        address = {"household_number": "510000001", "head_name": "陈小梅", "address": "春熙路 1 号"}
        family.reply(result, address if result == "provided" else None, REGISTER, evening, POLICE)
    for at, status in ((end_of(date(2026, 3, 4)), "correction_requested"), (end_of(date(2026, 3, 5)), "lapsed")):
        family.pass_time(at)
        family.pass_clock(at)
        assert family.file_of()["case"]["status"] == status


# Outdated documents


def test_after_a_decline_the_source_is_asked_instead_of_reusing_stored_evidence(family):
    family.begin(birth_certificate_number=YOUNGER)
    family.ask()
    family.reply(fields=SISTER, valid_until="2027-01-01")
    family.decide_on_evidence("use")
    family.begin(birth_certificate_number=YOUNGER)
    assert family.ask() == "provided", "nobody is asked twice for the same paper"
    family.decide_on_evidence("decline")
    assert family.ask() == "asked"
    family.reply(fields=SISTER | {"mother_name": "陈晓梅"}, valid_until="2027-01-01")
    family.decide_on_evidence("withdraw")
    assert family.ask() == "asked"


# What earlier releases have left


def test_stale_evidence_left_by_a_previous_release_is_hidden_and_discarded(family):
    number = family.begin()
    family.ask()
    family.reply(fields=BROTHER)
    family.decide_on_evidence("use")
    with family.database.transaction() as session:
        cases.save_form(transaction(session), number, family.form() | {"birth_certificate_number": YOUNGER})
    for reader in (family.citizen, OFFICERS[REGISTRATION]):
        assert (family.document(reader)["status"], family.document(reader)["fields"]) == ("wanted", {})
    family.recheck(number)
    with family.database.transaction() as session:
        query = text("SELECT status, content FROM evidence WHERE number = :number")
        assert session.execute(query, {"number": number}).one() == ("wanted", None)
    assert family.file_of()["history"][-1]["details"]["unused_consents"] == {DOCUMENT: "answers-changed"}
    assert family.ask() == "asked"


def test_a_consent_after_a_correction_by_a_previous_release_uses_the_new_answers(family):
    number = family.begin()
    family.ask()
    family.reply(fields=BROTHER)
    with family.database.transaction() as session:
        cases.save_form(transaction(session), number, family.form() | {"birth_certificate_number": YOUNGER})
    with pytest.raises(ActionNotAllowed):
        family.decide_on_evidence("use")
    assert family.ask() == "asked"


def test_a_decision_based_on_stale_evidence_is_listed_until_an_officer_reviews_it(family, monkeypatch):
    monkeypatch.setattr(manual_repairs, "MAX_NAMED", 1_000)
    number = family.begin()
    family.ask()
    family.reply(fields=BROTHER)
    family.decide_on_evidence("use")
    family.act_on("accept", OFFICERS[REGISTRATION])
    family.act_on("approve", OFFICERS[REGISTRATION])
    with family.database.transaction() as session:
        cases.save_form(transaction(session), number, family.form() | {"birth_certificate_number": YOUNGER})
    family.recheck(number)
    assert number in doubted(family)
    assert family.document(OFFICERS[REGISTRATION])["fields"] == BROTHER, "the officer sees what the decision rests on"
    with family.database.transaction() as session:
        tx = transaction(session, family.citizen, NOW, CATALOGUE)
        add_history_entry(tx, lock(session, number), CaseDelivered, family.citizen, way="download")
    assert number in doubted(family), "only the applicant has done something"
    with family.database.transaction() as session:
        later = transaction(session, OFFICERS[REGISTRATION], NOW + timedelta(hours=1), CATALOGUE)
        notes.add_note(later, number, "The certificate of the right child was on paper")
    assert number not in doubted(family)


def doubted(family):
    return "".join(
        each.values["cases"]
        for each in find_in(family.database, manual_repairs.find)
        if each.code == "evidence-doubted"
    )
