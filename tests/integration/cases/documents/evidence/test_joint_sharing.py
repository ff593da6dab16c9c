"""If several parts of a joint case need the same evidence, the applicant consents once, the platform asks once, and the
applicant checks the answer once. Over a real PostgreSQL."""

import copy
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Mandate
from onehall.contracts.errors import NotFound
from onehall.contracts.id_numbers import with_check_digit
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.joint_parts import store as joint_cases
from services.cases.documents.evidence import consent, fetchable_documents, queries, store
from services.cases.documents.evidence.requests_without_agreement import release_uncovered
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import objections
from tests.support.cases.driver import NOW
from tests.support.cases.shared_evidence import (
    CARD,
    CATALOGUE,
    CERTIFICATE_FIELDS,
    DOCUMENT,
    HOSPITAL,
    INSURANCE,
    OFFICERS,
    PARTS,
    REGISTRATION,
    SOURCE,
    Birth,
)
from tests.support.cases.transactions import opened, transaction


@pytest.fixture
def birth(cases_database):
    birth = Birth(cases_database)
    birth.agree()
    yield birth
    birth.end()
    release_uncovered(partial(opened, cases_database, now=NOW))


def test_the_joint_form_asks_once_and_names_every_part_that_it_is_for(birth):
    at = partial(opened, birth.database, now=NOW, catalogue=CATALOGUE)
    described = partial(fetchable_documents.with_fetched, at, CATALOGUE, CATALOGUE.get("birth").description)
    offered = described()["fetched"][0]
    assert [each["item"] for each in offered["items"]] == list(PARTS)
    birth.end()
    birth.agree((REGISTRATION, CARD))
    offered = described()["fetched"][0]
    assert [each["item"] for each in offered["items"]] == [REGISTRATION, CARD]


def test_the_source_is_asked_once_and_accepted_evidence_is_shared_by_all_parts(birth):
    birth.file()
    assert birth.statuses() == {REGISTRATION: "asked", INSURANCE: "asked"}
    assert birth.unsettled() == []
    assert birth.request_events() == ["requested"]
    assert {each["item"] for each in birth.seen(INSURANCE)["also_for"]} == {REGISTRATION, CARD}
    birth.answer()
    assert birth.statuses() == {REGISTRATION: "provided", INSURANCE: "provided"}
    assert birth.count_review_requests() == 1
    assert [each["document"] for each in birth.unseen()] == [DOCUMENT], (
        "the page of the joint case shows the answer once"
    )
    assert birth.seen(INSURANCE, OFFICERS[INSURANCE])["fields"] == {}
    birth.decide(INSURANCE, "use")
    assert birth.unseen() == []
    for item in (REGISTRATION, INSURANCE):
        assert birth.seen(item, OFFICERS[item])["fields"] == CERTIFICATE_FIELDS
        assert birth.history(item) == ["case.evidence-answered", "case.evidence-requested", "case.evidence-used"]
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert birth.seen(CARD, OFFICERS[CARD])["fields"] == CERTIFICATE_FIELDS, (
        "a part that begins later has the answer at once"
    )
    assert birth.request_events() == ["requested"]


def test_an_objection_reaches_every_part_also_one_that_begins_later(birth):
    birth.file()
    birth.answer()
    birth.decide(INSURANCE, "use")
    with birth.database.transaction() as session:
        tx = transaction(session, birth.citizen, catalogue=CATALOGUE, now=NOW)
        objections.object_to_evidence(tx, {"number": birth.numbers()[INSURANCE]}, DOCUMENT, ["child_name"], "陈安")
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert [birth.seen(item, OFFICERS[item])["objection"]["note"] for item in PARTS] == ["陈安"] * 3


def test_the_source_sees_one_request_for_all_parts(birth):
    birth.file()
    [request] = birth.requests()
    other = next(birth.seen(item) for item in (REGISTRATION, INSURANCE) if birth.seen(item)["id"] != request["id"])
    with birth.database.transaction() as session:
        with pytest.raises(NotFound):
            queries.get_request(transaction(session, SOURCE, catalogue=CATALOGUE, now=NOW), other["id"])
        consents = text("SELECT count(*) FROM evidence_consents WHERE evidence = ANY(CAST(:ids AS uuid[]))")
        assert session.execute(consents, {"ids": [request["id"], other["id"]]}).scalar_one() == 2
        lag = {row.source: row.overdue for row in store.measure(session)}
        limits = text("SELECT due_at, data FROM schedule WHERE name = 'evidence-limit' AND key = ANY(:ids)")
        one, another = session.execute(limits, {"ids": [request["id"], other["id"]]})
        assert one == another, "a change of the calendar moves both limits"
    birth.pass_time(NOW + timedelta(days=7))
    assert set(birth.statuses().values()) == {"overdue"}
    assert birth.request_events() == ["requested", "overdue"]
    with birth.database.transaction() as session:
        assert {row.source: row.overdue for row in store.measure(session)}[HOSPITAL] == lag[HOSPITAL] + 1


@pytest.mark.parametrize(("action", "after"), [("withdraw", "wanted"), ("decline", "declined")])
def test_withdrawing_or_declining_for_one_part_applies_to_all(birth, action, after):
    birth.file()
    if action == "decline":
        birth.answer()
    birth.decide(INSURANCE, action)
    birth.pass_time()
    assert set(birth.statuses().values()) == {after}
    assert birth.request_events() == ["requested", *(["withdrawn"] if action == "withdraw" else [])]
    assert birth.requests() == []
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert birth.seen(CARD)["status"] == "wanted"
    birth.consent(CARD)
    assert birth.seen(CARD)["status"] == "asked", "a new consent asks the source again, for all parts"
    assert birth.seen(INSURANCE)["status"] == "asked"


def test_when_the_requesting_part_ends_another_part_requests_for_all(birth):
    birth.file()
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert birth.seen(CARD)["status"] == "asked"
    birth.pass_time()
    assert birth.request_events() == ["requested", "withdrawn", "requested"]
    birth.answer()
    assert birth.statuses() == {REGISTRATION: "ended", INSURANCE: "provided", CARD: "provided"}


def test_every_part_that_waits_gets_a_last_day_after_that_of_the_source_that_is_asked_again(birth):
    birth.file()
    birth.act_on_part(REGISTRATION, "accept", "approve")
    for item in (INSURANCE, CARD):
        birth.act_on_part(item, "request_correction")
    birth.pass_time(NOW + timedelta(days=10))
    assert birth.request_events() == ["requested", "withdrawn", "requested"]
    query = text(
        "SELECT c.item, c.answer_by > CAST(e.due_at AS date) FROM cases c JOIN evidence e ON e.number = c.number"
        " WHERE c.joint = :joint AND e.status = 'asked'"
    )
    with birth.database.transaction() as session:
        assert dict(map(tuple, session.execute(query, {"joint": birth.number}))) == {INSURANCE: True, CARD: True}


def test_each_part_has_what_the_agreement_allows_for_it(birth):
    birth.end()
    birth.agree((REGISTRATION,))
    birth.agree((INSURANCE,), ("child_name",))
    birth.file()
    birth.answer()
    birth.decide(REGISTRATION, "use")
    assert birth.seen(REGISTRATION)["fields"] == CERTIFICATE_FIELDS
    assert birth.seen(INSURANCE)["fields"] == {"child_name": CERTIFICATE_FIELDS["child_name"]}
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert birth.seen(CARD) is None


def test_an_agreement_that_ends_for_one_part_is_not_the_end_for_the_others(birth):
    birth.end()
    only = birth.agree((REGISTRATION,))
    birth.agree((INSURANCE,))
    birth.file()
    birth.end(only)
    release_uncovered(partial(opened, birth.database, now=NOW))
    birth.pass_time()
    assert birth.statuses() == {REGISTRATION: "needs-citizen", INSURANCE: "asked"}
    birth.answer()
    assert birth.seen(INSURANCE)["status"] == "provided"


def test_who_acts_for_one_part_alone_decides_for_that_part_alone(birth):
    birth.file()
    birth.answer()
    agent = replace(birth.citizen, act="agent", mandate=Mandate(item=INSURANCE))
    assert birth.seen(INSURANCE, agent)["also_for"] == []
    birth.decide(INSURANCE, "use", agent)
    assert birth.statuses() == {REGISTRATION: "provided", INSURANCE: "used"}


def test_an_agents_consent_for_one_part_is_not_shared_with_other_parts(birth):
    birth.file(consents=[])
    agent = replace(birth.citizen, act="agent", mandate=Mandate(item=INSURANCE))
    birth.consent(INSURANCE, agent)
    birth.answer()
    birth.decide(INSURANCE, "use", agent)
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert birth.statuses() == {REGISTRATION: "wanted", INSURANCE: "used", CARD: "wanted"}


def test_a_consent_for_all_parts_outlives_the_one_that_it_was_given_at(birth):
    birth.file()
    birth.answer()
    birth.decide(REGISTRATION, "use")
    birth.act_on_part(REGISTRATION, "accept", "approve")
    with birth.database.transaction() as session:
        assert birth.seen(REGISTRATION)["id"] in store.meant_for_all(session, birth.number)


def test_whoever_types_their_own_number_as_the_mothers_has_nobody_elses_certificate_fetched(birth):
    stranger = with_check_digit("11010119900307001")
    birth.file(id_number=stranger, mother_id_number=stranger)
    birth.answer()
    assert birth.statuses() == {REGISTRATION: "not-found", INSURANCE: "not-found"}


def test_after_the_consent_expires_the_keys_are_hidden_and_no_new_request_is_made(birth):
    birth.file()
    birth.pass_time(NOW + timedelta(days=7))
    [request] = birth.requests()
    later = NOW + timedelta(days=190)
    for at, keys in ((NOW, 2), (later, 0)):
        with birth.database.transaction() as session:
            assert (
                len(
                    queries.get_request(transaction(session, SOURCE, catalogue=CATALOGUE, now=at), request["id"])[
                        "keys"
                    ]
                )
                == keys
            )
    birth.act_on_part(REGISTRATION, "withdraw", actor=birth.citizen, at=later)
    birth.pass_time(later)
    assert birth.request_events() == ["requested", "overdue", "withdrawn"]


@pytest.mark.parametrize(("action", "after"), [("withdraw", "wanted"), ("decline", "declined")])
def test_what_an_agent_used_for_one_part_is_no_other_parts_once_the_applicant_wants_none_of_it(birth, action, after):
    birth.file()
    birth.answer()
    birth.decide(INSURANCE, "use", replace(birth.citizen, act="agent", mandate=Mandate(item=INSURANCE)))
    birth.decide(REGISTRATION, action)
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert birth.statuses() == {REGISTRATION: "ended", INSURANCE: "used", CARD: "wanted"}


def test_the_latest_consent_determines_which_parts_it_covers(birth):
    birth.file()
    birth.answer()
    birth.act_on_part(INSURANCE, "not_accept", "reopen")
    birth.consent(INSURANCE, replace(birth.citizen, act="agent", mandate=Mandate(item=INSURANCE)))
    birth.decide(REGISTRATION, "withdraw")
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert birth.seen(CARD)["status"] == "wanted"


def test_expired_evidence_is_requested_again_for_all_parts(birth):
    birth.file()
    birth.answer(valid_until="2026-03-05")
    birth.decide(INSURANCE, "decline")
    with birth.database.transaction() as session:
        tx = transaction(session, birth.citizen, NOW + timedelta(days=8), CATALOGUE)
        consent.consent(tx, birth.numbers()[INSURANCE], DOCUMENT)
    assert birth.statuses() == {REGISTRATION: "asked", INSURANCE: "asked"}


def test_what_one_part_used_of_an_answer_for_another_serves_the_next_case(birth):
    birth.file()
    birth.answer(valid_until="2026-12-31")
    birth.act_on_part(REGISTRATION, "accept", "approve")
    birth.decide(INSURANCE, "use")
    filed = application_checks.prepare_filing(
        CATALOGUE, birth.citizen, Application(INSURANCE, dict(CATALOGUE.get(INSURANCE).description["example"]))
    )
    with birth.database.transaction() as session:
        number = submission.submit_case(transaction(session, catalogue=CATALOGUE, now=NOW), filed)["number"]
        assert (
            consent.consent(transaction(session, birth.citizen, catalogue=CATALOGUE, now=NOW), number, DOCUMENT)[
                "status"
            ]
            == "provided"
        )


def test_earlier_evidence_with_too_few_fields_is_requested_again(birth):
    birth.end()
    birth.agree((INSURANCE,), ("child_name",))
    birth.agree((REGISTRATION,))
    birth.file(consents=[])
    birth.consent(INSURANCE, replace(birth.citizen, act="agent", mandate=Mandate(item=INSURANCE)))
    birth.answer(valid_until="2026-12-31")
    birth.decide(INSURANCE, "use")
    birth.consent(REGISTRATION)
    assert birth.seen(REGISTRATION)["status"] == "asked"


def test_the_next_part_does_not_request_while_the_joint_case_is_locked(birth):
    birth.file()
    birth.act_on_part(REGISTRATION, "accept", "approve")
    with birth.database.transaction() as session:
        joint_cases.lock(session, birth.number)
        birth.pass_time()
    assert birth.request_events() == ["requested", "withdrawn"]
    birth.pass_time(NOW + timedelta(seconds=2))
    assert birth.request_events() == ["requested", "withdrawn", "requested"]


def test_what_came_from_a_certificate_that_is_revoked_is_given_to_no_further_part(birth):
    birth.file()
    birth.answer()
    birth.decide(REGISTRATION, "use")
    birth.act_on_part(INSURANCE, "accept", "approve", "reopen")
    # no shipped item of a birth needs the result of another one. So pretend that this evidence came from the
    # certificate of insurance
    taken = text(
        "UPDATE evidence SET origin = 'certificate', origin_id = CAST(r.id AS text) FROM results r"
        " WHERE r.number = :insurance AND evidence.number IN (:insurance, :registration)"
    )
    with birth.database.transaction() as session:
        session.execute(taken, {name.split("-")[-1]: number for name, number in birth.numbers().items()})
    birth.act_on_part(REGISTRATION, "accept", "approve")
    assert birth.seen(CARD)["status"] == "wanted"


def test_a_consent_for_what_only_a_later_part_needs_is_asked_for_again_when_that_part_begins(birth):
    items = {each.code: copy.deepcopy(each.description) for each in CATALOGUE.all()}
    [page] = [each for each in items[CARD]["documents"] if each["code"] == "household-register-page"]
    page |= {"keys": {"full_name": "holder_name"}, "proofs": ["household-register"]}
    birth.catalogue = Catalogue(map(ServiceItem, items.values()))
    unused = birth.file(consents=["household-register-page", "photograph"])["unused_consents"]
    reasons = {each["document"]: each["reason"] for each in unused}
    assert reasons == {"household-register-page": "later-part", "photograph": "not-fetched"}


def test_what_is_not_fetched_is_the_applicants_to_settle_until_it_is_handed_in(birth):
    birth.file(consents=())
    assert birth.unsettled() == [DOCUMENT]
    assert birth.unsettled(DOCUMENT) == []
