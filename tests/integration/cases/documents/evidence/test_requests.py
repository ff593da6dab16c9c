"""Evidence is asked for once, over a real PostgreSQL: consent, request, answer, preview, reuse, deadline, and who may
access it."""

import copy
import uuid
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.domain import deadline_recalculation
from chassis.domain.calendars import UniformCalendars
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, IdempotencyKeyReused, InvalidInput, NotFound, NotPermitted
from onehall.contracts.id_numbers import with_check_digit
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.documents.evidence import commands as evidence
from services.cases.documents.evidence import queries, store
from services.cases.documents.evidence.source_requests_and_history import LIMIT
from services.cases.documents.results import store as results
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import objections
from tests.support.cases.driver import NOW
from tests.support.cases.evidence import CATALOGUE, DOCUMENT, FIELDS, HANDLER, SOURCE, Hall
from tests.support.cases.transactions import ID_NUMBER, transaction
from tests.support.factories.calendars import WithDayOff
from tests.support.factories.encryption_keys import RESULTS

CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
ELSEWHERE = Actor(subject="dept-health", client="dept-health", department="health", scopes=("cases",))


@pytest.fixture
def hall(cases_database):
    return Hall(cases_database)


def test_nothing_is_fetched_without_consent(hall):
    number = hall.file()
    assert hall.seen(number)["status"] == "wanted"
    assert hall.events(number) == [("case.submitted", "market-regulation", 1)]


@pytest.mark.attack("somebody types another person's name and ID number to see that person's evidence")
@pytest.mark.parametrize("confirmed", [None, with_check_digit("11010519491231003")])
def test_nobody_can_fetch_somebody_elses_documents_by_their_id_number(hall, confirmed):
    number = hall.file()
    with pytest.raises(InvalidInput) as refused:
        hall.consent(number, id_number=confirmed)
    assert refused.value.faults[0]["rule"] == "evidence.own"
    assert (hall.seen(number)["status"], len(hall.events(number))) == ("wanted", 1)


def test_a_document_whose_lookup_keys_do_not_identify_the_applicant_is_not_fetched(hall, monkeypatch):
    """The item of this test could not be published today. But cases may still use an older version that was
    published."""
    description = copy.deepcopy(CATALOGUE.get("sole-trader").description)
    permit = next(each for each in description["documents"] if each["code"] == DOCUMENT)
    permit["keys"] = {"full_name": "operator_name", "holder_id_number": "id_number"}
    monkeypatch.setattr(
        "tests.support.cases.evidence.CATALOGUE",
        Catalogue([ServiceItem(description), CATALOGUE.get("residence-permit")]),
    )
    number = hall.file()
    with pytest.raises(InvalidInput) as refused:
        hall.consent(number)
    assert refused.value.faults[0]["rule"] == "evidence.own"


def test_consent_emits_a_request_event_without_personal_data(hall):
    number, known = hall.asked()
    assert hall.events(known) == [("evidence.requested", "civil-affairs", 1)]
    assert hall.events(number)[1] == ("case.evidence-requested", "market-regulation", 2)
    with hall.database.transaction() as session:
        body = session.execute(text("SELECT body FROM outbox WHERE subject = :id"), {"id": known}).scalar_one()
    form = CATALOGUE.get("sole-trader").description["example"]
    assert hall.citizen.subject not in body
    assert form["operator_name"] not in body
    assert form["id_number"] not in body


def test_consent_is_idempotent(hall):
    number, known = hall.asked()
    assert hall.consent(number) == {"id": known, "status": "asked"}
    assert len(hall.events(known)) == 1


def test_a_retried_filing_does_not_restore_a_withdrawn_consent(hall):
    number = hall.file()
    hall.consent_with_filing(number)
    assert hall.seen(number)["status"] == "asked"
    hall.decide(number, "withdraw")
    hall.consent_with_filing(number, at=NOW + timedelta(seconds=1))
    assert hall.seen(number)["status"] == "wanted"
    hall.act(number, "withdraw", hall.citizen)
    hall.consent_with_filing(number, at=NOW + timedelta(seconds=2))


def test_a_retried_filing_returns_the_same_case_and_does_not_consent_again(hall):
    def submit(id_number, at):
        with hall.database.transaction() as session:
            tx = transaction(session, hall.citizen, at, id_number=id_number)
            return submission.submit_case(tx, filing, is_whole=False)

    form = dict(CATALOGUE.get("sole-trader").description["example"])
    filing = application_checks.prepare_filing(
        CATALOGUE, hall.citizen, Application("sole-trader", form, "k-2", consents=[DOCUMENT])
    )
    first = submit(None, NOW)
    unused = {"number": first["number"], "document": DOCUMENT, "reason": "not-own"}
    assert first["unused_consents"] == [unused]
    # the citizen's ID number has been confirmed since then
    again = submit(ID_NUMBER, NOW + timedelta(hours=1))
    assert (again, hall.seen(first["number"])["status"]) == (first, "wanted")
    filing = application_checks.prepare_filing(
        CATALOGUE, hall.citizen, Application("sole-trader", form, "k-3", consents=[DOCUMENT])
    )
    filed = submit(ID_NUMBER, NOW)
    assert filed["sequence"] == len(hall.events(filed["number"])) == 2
    assert "unused_consents" not in filed


def test_an_idempotency_key_reused_with_other_consents_is_refused(hall):
    form = dict(CATALOGUE.get("sole-trader").description["example"])
    first, second = (
        application_checks.prepare_filing(
            CATALOGUE, hall.citizen, Application("sole-trader", form, "k-1", consents=consents)
        )
        for consents in (None, [DOCUMENT])
    )
    with hall.database.transaction() as session:
        submission.submit_case(transaction(session, now=NOW), first)
        with pytest.raises(IdempotencyKeyReused):
            submission.submit_case(transaction(session, now=NOW), second)


@pytest.mark.parametrize(
    ("result", "may"),
    [(None, ["withdraw"]), ("provided", ["use", "decline", "withdraw"]), ("not-found", ["consent"])],
)
def test_the_applicant_reads_what_they_may_do_and_nobody_else_may(hall, result, may):
    number, known = hall.asked()
    if result:
        hall.answer(known, number, result)
    assert (hall.seen(number)["may"], hall.seen(number, HANDLER)["may"]) == (may, [])


def test_only_the_applicant_consents(hall):
    number = hall.file()
    for stranger in (HANDLER, CLERK, SOURCE, Actor(subject=str(uuid.uuid4()), client="web")):
        with pytest.raises(NotFound):
            hall.consent(number, actor=stranger)
    assert hall.seen(number)["status"] == "wanted"


def test_a_document_that_nobody_else_has_is_not_fetched(hall):
    number = hall.file()
    with pytest.raises(InvalidInput) as refused:
        hall.consent(number, "operator-identity")
    assert refused.value.faults == [{"pointer": "/document", "rule": "enum", "value": [DOCUMENT]}]


def test_the_source_sees_the_lookup_keys_and_that_access_is_logged(hall):
    number, known = hall.asked()
    assert "keys" not in next(each for each in hall.requests() if each["id"] == known)
    assert hall.access_events(number) == []
    form = CATALOGUE.get("sole-trader").description["example"]
    request = hall.request(known)
    assert request["keys"] == {"full_name": form["operator_name"], "id_number": form["id_number"]}
    assert (
        list(request["form"]["properties"])
        == CATALOGUE.issuer_of("residence-permit-card").description["result"]["fields"]
    )
    assert request["form"]["properties"]["lived_here_since"]["format"] == "date"
    [access] = hall.access_events(number)
    assert '"what":"evidence"' in access.replace(" ", "")


@pytest.mark.bad_input("an answer by somebody who was not asked")
@pytest.mark.parametrize("actor", [ELSEWHERE, HANDLER, CLERK, replace(SOURCE, scopes=())])
def test_nobody_but_the_source_sees_or_answers_a_request(hall, actor):
    number, known = hall.asked()
    with pytest.raises((NotFound, NotPermitted)):
        hall.request(known, actor)
    with pytest.raises(NotFound):
        hall.answer(known, number, actor=actor)
    assert hall.seen(number)["status"] == "asked"


def test_an_officer_of_another_regions_hall_is_not_the_source(hall):
    number, known = hall.asked()
    here = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs", region="511602")
    there = replace(here, subject="eve", region="510104")
    assert known in [each["id"] for each in hall.requests(here)]
    assert known not in [each["id"] for each in hall.requests(there)]
    with pytest.raises(NotFound):
        hall.request(known, there)
    with pytest.raises(NotFound):
        hall.answer(known, number, actor=there)
    assert hall.answer(known, number, actor=here)["status"] == "provided"


def test_the_applicant_sees_it_first_and_the_officer_when_it_is_used(hall):
    number, known = hall.asked()
    hall.answer(known, number, valid_until="2027-03-01")
    assert hall.seen(number)["fields"] == FIELDS
    assert hall.seen(number, HANDLER)["fields"] == {}
    assert hall.decide(number, "use")["status"] == "used"
    assert hall.seen(number, HANDLER)["fields"] == FIELDS
    assert any('"what":"evidence"' in each.replace(" ", "") and "olive" in each for each in hall.access_events(number))


def test_reading_a_sources_reason_is_logged_as_data_access(hall):
    number, known = hall.asked()
    hall.seen(number, HANDLER)
    assert hall.access_events(number) == []
    hall.answer(known, number, "needs-citizen", reason="the photograph is of somebody else")
    assert hall.seen(number, HANDLER)["reason"]
    [access] = hall.access_events(number)
    assert '"what":"evidence"' in access.replace(" ", "")


@pytest.mark.parametrize(
    ("more", "count"), [({}, 0), ({"client": "rp-test"}, 1), ({"act": "carol", "channel": "hall"}, 1)]
)
def test_listing_consents_is_logged_unless_the_citizen_does_it(hall, more, count):
    number, _ = hall.asked()
    with hall.database.transaction() as session:
        reader = replace(hall.citizen, **more)
        [listed] = queries.list_own_evidence(transaction(session, reader), None, None)["items"]
        found = text("SELECT body FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :account")
        accesses = [row.body for row in session.execute(found, {"account": f"%{hall.citizen.subject}%"})]
    assert (listed["number"], len(accesses)) == (number, count)


def test_what_is_declined_is_deleted_and_shown_to_nobody(hall):
    number, known = hall.asked()
    hall.answer(known, number)
    assert hall.decide(number, "decline")["status"] == "declined"
    for reader in (hall.citizen, HANDLER):
        assert hall.seen(number, reader)["fields"] == {}
    with hall.database.transaction() as session:
        content = session.execute(text("SELECT content FROM evidence WHERE id = CAST(:i AS uuid)"), {"i": known})
        assert content.scalar_one() is None


def test_evidence_is_encrypted_in_the_database(hall):
    number, known = hall.asked()
    hall.answer(known, number)
    with hall.database.transaction() as session:
        row = session.execute(text("SELECT * FROM evidence WHERE id = CAST(:i AS uuid)"), {"i": known}).one()
    readable = " ".join(bytes(each).decode("latin-1") if isinstance(each, memoryview) else str(each) for each in row)
    assert FIELDS["full_name"] not in readable
    assert FIELDS["full_name"].encode().decode("latin-1") not in readable


def test_undecryptable_evidence_cannot_be_used_and_can_be_requested_again(hall):
    """After the loss of a key, nobody can read the evidence that was encrypted with it."""
    number, known = hall.asked()
    hall.answer(known, number)
    with hall.database.transaction() as session:
        spoil = text(
            "UPDATE evidence SET content = set_byte(content, 40, get_byte(content, 40) # 1) WHERE number = :number"
        )
        session.execute(spoil, {"number": number})
    seen = hall.seen(number)
    assert (seen["is_lost"], seen["may"]) == (True, ["decline", "withdraw"])
    with pytest.raises(ActionNotAllowed):
        hall.decide(number, "use")
    hall.decide(number, "decline")
    assert hall.seen(number)["may"] == ["consent"]


@pytest.mark.bad_input("a second answer that differs from the first, or an answer to a request that has ended")
def test_answering_is_idempotent_and_a_different_answer_is_refused(hall):
    number, known = hall.asked()
    first = hall.answer(known, number)
    events = hall.events(number)
    assert hall.answer(known, number) == first
    assert hall.events(number) == events
    with pytest.raises(ActionNotAllowed):
        hall.answer(known, number, "not-found")
    assert hall.seen(number)["fields"] == FIELDS


def test_another_reason_is_another_answer(hall):
    number, known = hall.asked()
    hall.answer(known, number, "needs-citizen", reason="Come and sign")
    hall.answer(known, number, "needs-citizen", reason="Come and sign")
    with pytest.raises(ActionNotAllowed):
        hall.answer(known, number, "needs-citizen", reason="Bring your card")


@pytest.mark.bad_input("an answer for another case, with unknown fields, or with an impossible last day")
@pytest.mark.parametrize(
    ("payload", "pointer"),
    [
        ({"number": "202603020000999"}, "/number"),
        ({"result": "maybe"}, "/result"),
        ({"fields": {"full_name": "刘建国", "secret": "x"}}, "/fields/secret"),
        ({"fields": {}}, "/fields"),
        ({"fields": ["刘建国"]}, "/fields"),
        ({"valid_until": "2027-02-30"}, "/valid_until"),
        ({"valid_until": "2020-01-01"}, "/valid_until"),
        ({"result": "not-found", "fields": FIELDS}, "/fields"),
        ({"result": "needs-citizen", "fields": None}, "/reason"),
    ],
)
def test_an_invalid_answer_is_refused_with_a_json_pointer_and_changes_nothing(hall, payload, pointer):
    number, known = hall.asked()
    with hall.database.transaction() as session, pytest.raises(InvalidInput) as refused:
        evidence.answer(
            transaction(session, SOURCE, NOW),
            known,
            {"number": number, "result": "provided", "fields": FIELDS} | payload,
        )
    assert refused.value.faults[0]["pointer"] == pointer
    assert hall.seen(number)["status"] == "asked"
    assert hall.events(known) == [("evidence.requested", "civil-affairs", 1)]


def test_after_nothing_was_found_the_applicant_may_request_again_up_to_three_times_in_all(hall):
    number, known = hall.asked()
    hall.answer(known, number, "not-found")
    assert hall.seen(number)["status"] == "not-found"
    assert hall.consent(number)["status"] == "asked"
    hall.answer(known, number, "needs-citizen", reason="请携带户口簿到窗口")
    assert hall.seen(number)["reason"] == "请携带户口簿到窗口"
    hall.consent(number)
    hall.answer(known, number, "not-found")
    assert hall.seen(number)["may"] == []
    with pytest.raises(InvalidInput):
        hall.consent(number)
    assert [sequence for *_, sequence in hall.events(known)] == [1, 2, 3]


def test_a_day_off_that_is_announced_gives_a_source_one_day_more(hall):
    number, known = hall.asked()
    storm = UniformCalendars(WithDayOff(date(2026, 3, 4)), revision=1)

    def count(session, name, due):
        evidence.recalculate_deadline(transaction(session, now=NOW, calendars=storm), due)

    deadline_recalculation.recalculate_outdated(hall.database, storm, [LIMIT], count)
    assert hall.request(known)["due_at"] == "2026-03-06T16:00:00Z"
    hall.pass_time(datetime(2026, 3, 5, 16, 0, tzinfo=UTC))
    assert hall.seen(number)["status"] == "asked"
    hall.pass_time(datetime(2026, 3, 6, 16, 0, tzinfo=UTC))
    assert hall.seen(number)["status"] == "overdue"


def test_a_source_that_is_late_is_counted_and_its_answer_still_comes_in(hall):
    number, known = hall.asked()
    # three working days after Monday: the end of Thursday in China
    due = datetime(2026, 3, 5, 16, 0, tzinfo=UTC)
    hall.pass_time(due - timedelta(seconds=1))
    assert hall.seen(number)["status"] == "asked"
    hall.pass_time(due)
    assert hall.seen(number)["status"] == "overdue"
    hall.pass_time(due + timedelta(days=1))
    assert hall.events(known)[-1] == ("evidence.overdue", "civil-affairs", 2)
    with hall.database.transaction() as session:
        lag = {row.source: row.overdue for row in store.measure(session)}
    assert lag["civil-affairs"] >= 1
    hall.answer(known, number, at=due + timedelta(days=1))
    assert hall.seen(number)["status"] == "provided"
    with hall.database.transaction() as session:
        late = session.execute(text("SELECT was_late FROM evidence WHERE id = CAST(:i AS uuid)"), {"i": known})
        assert late.scalar_one()


def test_used_evidence_that_is_still_valid_is_reused_for_the_next_case(hall):
    number, known = hall.asked()
    hall.answer(known, number, valid_until="2027-03-01")
    hall.decide(number, "use")
    again = hall.file()
    taken = hall.consent(again)
    assert taken["status"] == "provided"
    assert (hall.seen(again)["origin"], hall.seen(again)["fields"]) == ("evidence", FIELDS)
    assert hall.events(taken["id"]) == []


def test_after_an_objection_to_a_reused_copy_the_source_is_asked_again(hall):
    number, known = hall.asked()
    hall.answer(known, number, valid_until="2027-03-01")
    hall.decide(number, "use")
    again = hall.file()
    hall.consent(again)
    with hall.database.transaction() as session:
        tx = transaction(session, hall.citizen, catalogue=CATALOGUE, now=NOW)
        objections.object_to_evidence(tx, {"number": again}, DOCUMENT, [], "地址不对")
    assert hall.consent(hall.file())["status"] == "asked"


def test_expired_evidence_or_that_of_another_person_is_requested_again(hall):
    number, known = hall.asked()
    hall.answer(known, number, valid_until="2026-03-03")
    hall.decide(number, "use")
    form = CATALOGUE.get("sole-trader").description["example"]
    other = hall.file(form=form | {"operator_name": "另一个人"})
    assert hall.consent(other)["status"] == "asked"
    assert hall.consent(hall.file(), at=datetime(2026, 3, 4, 2, tzinfo=UTC))["status"] == "asked"


def test_a_certificate_that_the_platform_issued_is_evidence_at_once(hall):
    form = CATALOGUE.get("sole-trader").description["example"]
    permit = CATALOGUE.get("residence-permit").description["example"]
    first = hall.file(
        "residence-permit", form=permit | {"full_name": form["operator_name"], "id_number": form["id_number"]}
    )
    hall.act(first, "accept", CLERK)
    hall.act(first, "approve", Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs"))
    number = hall.file()
    taken = hall.consent(number)
    assert taken["status"] == "used"
    assert (hall.seen(number, HANDLER)["origin"], hall.seen(number)["fields"]["full_name"]) == (
        "certificate",
        form["operator_name"],
    )
    assert hall.events(taken["id"]) == []


def test_evidence_from_a_revoked_certificate_is_flagged(hall):
    form = CATALOGUE.get("sole-trader").description["example"]
    permit = CATALOGUE.get("residence-permit").description["example"]
    first = hall.file(
        "residence-permit", form=permit | {"full_name": form["operator_name"], "id_number": form["id_number"]}
    )
    officer = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
    hall.act(first, "accept", CLERK)
    hall.approve_anyway(first, officer)
    number = hall.file()
    hall.consent(number)
    assert hall.seen(number, HANDLER)["is_taken_back"] is False
    hall.act(first, "reopen", officer, versions="*")
    assert hall.seen(number, HANDLER)["is_taken_back"] is True


def test_an_answer_with_the_time_of_an_earlier_request_is_refused(hall):
    number, known = hall.asked()
    before = hall.request(known)["asked_at"]
    hall.decide(number, "withdraw")
    hall.consent(number, at=NOW + timedelta(hours=1))
    with pytest.raises(InvalidInput) as refused:
        hall.answer(known, number, asked_at=before)
    assert refused.value.faults == [{"pointer": "/asked_at", "rule": "evidence.asked-anew", "value": True}]
    assert hall.answer(known, number, asked_at=hall.request(known)["asked_at"])["status"] == "provided"


def test_a_renewed_certificate_supersedes_the_previous_one_and_is_used(hall):
    form = CATALOGUE.get("sole-trader").description["example"]
    example = CATALOGUE.get("residence-permit").description["example"]
    officer = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
    own = {"full_name": form["operator_name"], "id_number": form["id_number"]}
    # in turn: the certificate before this one, that of a child of the same holder, and a new one with another address
    cases = []
    for about in (own, {"id_number": with_check_digit("11010120200101001")}, own | {"current_address": "春熙路 99 号"}):
        cases.append(hall.file("residence-permit", form=example | about))
        hall.act(cases[-1], "accept", CLERK)
        hall.approve_anyway(cases[-1], officer)
    with hall.database.transaction() as session:
        found = [results.load_newest(session, RESULTS, each)[0] for each in cases]
    assert [(each.status, each.end_reason) for each in found] == [
        ("superseded", "renewed"),
        ("valid", None),
        ("valid", None),
    ]
    hall.consent(number := hall.file())
    assert hall.seen(number)["fields"]["current_address"] == "春熙路 99 号"


@pytest.mark.bad_input("a second answer that differs from the first, or an answer to a request that has ended")
def test_consent_can_be_withdrawn_until_the_evidence_is_used(hall):
    number, known = hall.asked()
    assert hall.decide(number, "withdraw")["status"] == "wanted"
    assert hall.events(known)[-1] == ("evidence.withdrawn", "civil-affairs", 2)
    assert known not in [each["id"] for each in hall.requests()]
    with pytest.raises(ActionNotAllowed):
        hall.answer(known, number)
    assert hall.request(known)["keys"] == {}
    hall.consent(number)
    hall.answer(known, number)
    hall.decide(number, "use")
    with pytest.raises(ActionNotAllowed):
        hall.decide(number, "withdraw")


def test_ending_the_case_withdraws_its_open_request(hall):
    number, known = hall.asked()
    hall.act(number, "withdraw", hall.citizen)
    assert hall.seen(number)["status"] == "ended"
    assert hall.events(known)[-1] == ("evidence.withdrawn", "civil-affairs", 2)
    with pytest.raises(ActionNotAllowed):
        hall.answer(known, number)
    with pytest.raises(ActionNotAllowed):
        hall.consent(number)
    hall.pass_time(NOW + timedelta(days=60))
    assert hall.seen(number)["status"] == "ended"


def test_an_officer_cannot_demand_from_the_applicant_what_is_being_fetched(hall):
    number, known = hall.asked()
    missing = {"missing": [{"document": DOCUMENT}]}
    with pytest.raises(InvalidInput) as refused:
        hall.act(number, "request_correction", CLERK, details=missing)
    assert refused.value.faults == [{"pointer": "/missing", "rule": "evidence.fetched", "value": DOCUMENT}]
    hall.answer(known, number, "not-found")
    assert hall.act(number, "request_correction", CLERK, details=missing)["status"] == "correction_requested"


def test_the_expiry_date_is_stored_and_expired_evidence_cannot_be_used(hall):
    number, known = hall.asked()
    hall.answer(known, number, valid_until="2026-03-02")
    assert date.fromisoformat(hall.seen(number)["valid_until"]) == date(2026, 3, 2)
    with hall.database.transaction() as session:
        tx = transaction(session, hall.citizen)
        with pytest.raises(ActionNotAllowed) as refusal, queries.with_allowed_actions(tx, number, DOCUMENT):
            hall.decide(number, "use", NOW + timedelta(days=1))
    assert refusal.value.args == ("use", "expired", ["decline", "withdraw"])
