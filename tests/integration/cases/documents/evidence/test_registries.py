"""Registers of evidence are asked, with the real database, with the local registers over HTTP, and with a clock of the
test's own."""

from __future__ import annotations

import uuid
from collections import Counter
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text, update

from chassis.crypto.encryption import DataCipher
from chassis.messaging import successor_routing
from chassis.webhooks.retry_policy import MAX_FAILURES, CircuitBreaker
from cli.local.fakes.evidence_registries import BIRTHS, HOSPITAL_SECRET, EvidenceRegister
from cli.local.fakes.population_registry import Register
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotFound, VersionNeeded
from onehall.contracts.id_numbers import with_check_digit
from onehall.contracts.successors import NO_SUCCESSORS
from services.cases.casework import case_actions
from services.cases.core import encryption
from services.cases.core import store as case_store
from services.cases.core.views import entry_view
from services.cases.documents.evidence import applicant_decisions, fetchable_documents, queries
from services.cases.documents.evidence.requests_without_agreement import release_uncovered
from services.cases.documents.evidence_sources import agreement_commands, store
from services.cases.documents.evidence_sources import commands as sources
from services.cases.documents.evidence_sources.tables import registry_questions
from services.cases.documents.registries import commands
from services.cases.documents.registries.adapter import Result
from services.cases.documents.registries.answer_delivery import deliver
from services.cases.documents.registries.commands import LEASE, MAX_EACH
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from tests.support.cases.registries import (
    CATALOGUE,
    CIPHER,
    DOCUMENT,
    EXAMPLE,
    HOSPITAL,
    HOUR,
    ITEM,
    KIND,
    KNOWN,
    MOTHER,
    OFFICER,
    PROGRAM,
    hall,
    local_registers,
    serving,
)
from tests.support.cases.transactions import ID_NUMBER, opened, transaction
from tests.support.factories.encryption_keys import KEY
from tests.support.servers.processes import SLOW, Failpoint, kill, running, wait_until

__all__ = ("hall", "local_registers")


def test_a_register_responds_and_the_lookup_keys_are_deleted(hall):
    case = hall.file()
    known = hall.consent(case)
    assert MOTHER.encode() not in bytes(hall.row(known).keys)
    assert hall.work() == 1
    seen = hall.seen(case)
    assert (seen["status"], seen["fields"]["child_name"]) == ("provided", "陈安安")
    assert seen["labels"]["child_name"]["title"]["en"] == "Child's name"
    row = hall.row(known)
    assert (row.outcome, row.keys, row.next_attempt_at) == ("provided", None, None)
    assert hall.work() == 0


def test_an_answer_about_an_inherited_case_names_the_successor_as_responsible(hall, monkeypatch):
    def deliver_after_merger(tx, question, answer):
        merger = {"closed": CATALOGUE.get(ITEM).department}
        tx.session.execute(text("INSERT INTO successors VALUES (:closed, '', '', 'heir')"), merger)
        is_taken = deliver(tx, question, answer)
        for table in ("successors", "handover_periods"):
            tx.session.execute(text(f"DELETE FROM {table} WHERE successor = 'heir'"))  # noqa: S608
        successor_routing.route_to_successors(tx.session, NO_SUCCESSORS)
        return is_taken

    monkeypatch.setattr("tests.support.cases.registries.deliver", deliver_after_merger)
    case = hall.file()
    hall.consent(case)
    hall.work()
    with hall.database.transaction() as session:
        entry = case_store.load_history(transaction(session), case)[-1]
    assert (entry.event, entry.responsible) == ("case.evidence-answered", "heir")


def test_two_concurrent_workers_send_each_request_once(hall):
    evidence_ids = [hall.ask() for _ in range(6)]
    questions = {hall.row(known).id for known in evidence_ids}
    hall.work(hall.asker(), hall.asker())
    hall.work()
    assert sorted(known for known, _, _ in hall.heard) == sorted(evidence_ids)
    counted = Counter(hall.register.others["/hospital"].request_keys)
    assert all(counted[question] == 1 for question in questions)


@pytest.mark.parametrize(("number", "status"), [("Z999999999", "not-found"), ("C000000001", "needs-citizen")])
def test_not_found_and_needs_citizen_are_final_responses(hall, number, status):
    known = hall.ask(number)
    hall.work()
    assert hall.status(known) == status


def test_somebody_elses_child_is_not_found_by_its_number_alone(hall):
    known = hall.ask(mother_id_number=with_check_digit("11010119900307001"))
    hall.work()
    assert hall.status(known) == "not-found"


@pytest.mark.attack("somebody fetches the birth certificate of a stranger's child")
@pytest.mark.parametrize("fields_allowed", [None, ("child_name",)])
@pytest.mark.parametrize("status", ["provided", "not-found"])
def test_nobody_can_fetch_the_documents_of_a_child_that_is_not_theirs(hall, status, fields_allowed):
    """An applicant may have read the certificate's number and the mother's ID number on another person's document. Only
    the register's response shows whether the applicant is the father."""
    hall.end()
    hall.agree(fields_allowed, "R 2")
    father = with_check_digit("11010119900307001")
    hall.id_number = father
    case = hall.file()
    known = hall.consent(case)
    fields = BIRTHS["Z510000001"] | {"certificate_number": "Z510000001"}
    if status == "provided":
        fields |= {"father_name": "王强", "father_id_number": father}
    for _ in range(2):
        assert hall.answer(known, case, PROGRAM, fields)["status"] == status
    assert bool(hall.seen(case)["fields"]) == (status == "provided")


def test_an_applicant_without_an_id_number_cannot_request_evidence(hall):
    hall.id_number = None
    with pytest.raises(InvalidInput) as refused:
        hall.ask()
    assert refused.value.faults[0]["rule"] == "evidence.own"


def test_a_failed_request_is_retried_until_its_deadline(hall):
    known = hall.ask("U000000001")
    hall.work()
    row = hall.row(known)
    assert (row.attempts, row.outcome) == (1, None)
    assert row.next_attempt_at > hall.now + timedelta(seconds=2)
    assert hall.work() == 0, "the next attempt is not due yet"
    hall.now = row.next_attempt_at
    assert hall.work() == 1
    hall.now = row.until
    assert hall.work() == 0
    row = hall.row(known)
    assert (row.outcome, row.keys) == ("late", None)
    assert hall.heard == []


def test_replicas_share_the_concurrency_limit_of_a_register(hall):
    for _ in range(MAX_EACH + 2):
        hall.ask()

    def take(session):
        return commands.take_due(session, CIPHER, [hall.name], {}, 32, hall.now)

    with hall.database.transaction() as other:
        with hall.database.transaction() as one:
            taken = take(one)
            assert take(other) == [], "another replica takes nothing while the first one counts the places"
        assert len(taken) == MAX_EACH
        assert take(other) == [], "all places at the register are taken, whichever replica has them"
        store.finish(other, taken[0].id, "provided", hall.now)
        assert len(take(other)) == 1
    with hall.database.transaction() as session:
        store.save_breaker(session, hall.name, CircuitBreaker(1, None))
        store.postpone(session, taken[1].id, hall.now)
        assert take(session) == [], (
            "a register that did not answer is not probed while other requests to it are under way"
        )
    hall.now += LEASE
    with hall.database.transaction() as session:
        assert len(take(session)) == 1, (
            "the places of a process that died are free again, and one of them is used for a probe"
        )


def test_repeated_failures_open_the_circuit_breaker_and_one_probe_follows(hall):
    for _ in range(MAX_FAILURES + 3):
        hall.ask("U000000001")
    sent = 0
    while now_sent := hall.work():
        sent += now_sent
    assert sent < MAX_FAILURES + 3, "the register rests, so some requests were not sent"
    hall.now += HOUR
    assert hall.work() == 1, "a single request probes the register"


def test_only_what_the_agreement_allows_comes_through(hall):
    hall.end()
    hall.agree(("child_name",), "R 2")
    case = hall.file()
    hall.consent(case)
    hall.work()
    assert hall.seen(case)["fields"] == {"child_name": "陈安安"}


def test_what_was_fetched_under_another_agreement_is_narrowed_to_what_this_one_allows(hall):
    first = hall.file()
    known = hall.consent(first)
    hall.work()
    fields = hall.seen(first)["fields"]
    assert len(fields) > 1
    good = (hall.now + 48 * HOUR).date()
    with hall.database.transaction() as session:
        until = text("UPDATE evidence SET valid_until = :day WHERE id = CAST(:id AS uuid)")
        session.execute(until, {"day": good, "id": known})
    hall.decide(first, "use")
    hall.end()
    hall.agree(("child_name",), "R 2")
    hall.consent(again := hall.file())
    seen = hall.seen(again)
    assert (seen["origin"], seen["fields"]) == ("evidence", {"child_name": fields["child_name"]})


def test_without_an_agreement_it_is_not_offered_and_not_asked(hall):
    hall.end()
    case = hall.file()
    assert hall.seen(case) is None
    with pytest.raises(ActionNotAllowed):
        hall.consent(case)
    assert hall.work() == 0


def test_a_form_offers_agreed_evidence_and_filing_succeeds_after_the_agreement_ends(hall):
    def offered():
        description = CATALOGUE.get(ITEM).description
        found = fetchable_documents.with_fetched(hall.opens(), CATALOGUE, description)["fetched"]
        return [each for each in found if each["document"] == DOCUMENT]

    [birth] = offered()
    assert (birth["source_kind"], birth["source"]) == ("organisation", HOSPITAL)
    assert birth["keys"] == ["birth_certificate_number", "mother_id_number"]
    earlier_case = hall.file(consents=[DOCUMENT])
    assert hall.seen(earlier_case)["status"] == "asked"
    hall.end()
    assert not offered()
    case = hall.file(consents=[DOCUMENT])
    assert hall.seen(case) is None


def test_an_agreement_that_has_ended_is_denied_at_once_also_for_what_is_under_way(hall):
    known = hall.ask()
    asker = hall.asker()
    take = asker.take_due

    def take_then_end(*arguments):
        taken = take(*arguments)
        if taken:
            hall.end()
        return taken

    asker.take_due = take_then_end
    hall.work(asker)
    assert hall.heard == [(known, Result.NEEDS_CITIZEN, {})]
    assert (hall.row(known).outcome, hall.status(known)) == ("not-allowed", "needs-citizen")


@pytest.mark.parametrize("how", ["ended", "run out"])
def test_what_is_open_when_an_agreement_ends_is_the_applicants_to_bring(hall, how):
    known = hall.ask("U000000001")
    if how == "ended":
        hall.end()
    else:
        with hall.database.transaction() as session:
            agreement_commands.extend_agreement(session, HOSPITAL, "R 1", hall.now + HOUR, hall.now)
        assert release_uncovered(hall.opens()) == 0
        hall.now += HOUR
    assert release_uncovered(hall.opens()) == 1
    assert hall.status(known) == "needs-citizen"
    assert hall.row(known).outcome == "withdrawn"
    assert release_uncovered(hall.opens()) == 0


def test_an_organisations_client_reads_and_answers_requests_under_its_agreement_only(hall):
    case = hall.file()
    known = hall.consent(case)
    fields = {"child_name": "陈安安", "hospital": "广安市人民医院"}
    with hall.database.transaction() as session:
        (waiting,) = queries.list_requests(transaction(session, PROGRAM), None, None)["items"]
        shown = queries.get_request(transaction(session, PROGRAM, id_number=hall.id_number, now=hall.now), known)
        biased = replace(PROGRAM, represents=(hall.citizen.subject,))
        assert queries.list_requests(transaction(session, biased), None, None)["items"] == []
    assert (waiting["id"], shown["keys"]["mother_id_number"]) == (known, MOTHER)
    with pytest.raises(InvalidInput):
        hall.answer(known, case, PROGRAM, fields)
    hall.end()
    with hall.database.transaction() as session:
        assert queries.list_requests(transaction(session, PROGRAM), None, None)["items"] == []
    with pytest.raises(NotFound), hall.database.transaction() as session:
        queries.get_request(transaction(session, PROGRAM, id_number=hall.id_number, now=hall.now), known)
    with pytest.raises(NotFound):
        hall.answer(known, case, PROGRAM, fields)
    hall.agree(("child_name", "hospital"), "R 2")
    with pytest.raises(NotFound):
        hall.answer(known, case, replace(PROGRAM, organisation="other-hospital"), fields)
    assert hall.answer(known, case, PROGRAM, fields | {"mother_name": "陈小梅"})["status"] == "provided"
    assert hall.seen(case)["fields"] == fields, "fields that are not in the agreement are dropped"
    assert hall.work() == 0, "the register is no longer asked"


def test_the_response_to_a_request_withdrawn_in_flight_is_discarded(hall):
    case = hall.file()
    known = hall.consent(case)
    asker = hall.asker()
    send = asker.send

    async def withdraw_then_send(request):
        hall.decide(case, "withdraw")
        return await send(request)

    asker.send = withdraw_then_send
    hall.work(asker)
    assert (hall.row(known).outcome, hall.status(known)) == ("withdrawn", "wanted")


def test_a_stale_response_does_not_answer_a_newer_request(hall):
    case = hall.file()
    known = hall.consent(case)
    asker = hall.asker()
    send = asker.send

    async def ask_again_then_send(request):
        hall.decide(case, "withdraw")
        hall.consent(case)
        return await send(request)

    asker.send = ask_again_then_send
    hall.work(asker)
    assert (hall.row(known).asks, hall.status(known)) == (2, "asked")
    hall.work()
    assert hall.status(known) == "provided"


def test_a_response_that_fails_to_save_does_not_block_others(hall):
    broken, fine = hall.ask(), hall.ask()
    asker = hall.asker()
    hand_on = asker._deliver

    def break_one(session, request, response):
        if request.evidence == broken:
            session.execute(text("SELECT nothing"))
        return hand_on(session, request, response)

    asker._deliver = break_one
    hall.work(asker)
    assert (hall.row(broken).outcome, hall.status(fine)) == (None, "provided")


def test_the_form_is_compared_with_what_came_and_a_difference_refuses_nothing(hall):
    case = hall.file(child_birth_date="2026-10-21", child_name="陈 安安", father_name="陳曉明")
    hall.consent(case)
    hall.work()
    check = hall.seen(case)["check"]
    assert {each["field"]: each["outcome"] for each in check["fields"]} == {
        "child_name": "same",
        "child_sex": "same",
        "child_birth_date": "differs",
        "mother_name": "same",
        "father_name": "same",
        # the form asks for this number only if the child is registered with the father
        "father_id_number": "missing",
    }
    (differing,) = [each for each in check["fields"] if each["outcome"] == "differs"]
    assert (differing["said"], differing["found"]) == ("2026-10-21", "2026-10-20")
    assert hall.decide(case, "use", "午夜后出生")["status"] == "used"
    seen = hall.seen(case, OFFICER)["check"]
    assert (seen["differs"], seen["reason"]) == (True, "午夜后出生")
    assert stored_comparisons(hall) == [{each["field"]: each["outcome"] for each in check["fields"]}]


def test_a_corrected_form_is_compared_again(hall):
    case = hall.file(child_birth_date="2026-10-21")
    hall.consent(case)
    hall.work()
    hall.decide(case, "use")
    hall.now += timedelta(seconds=1)
    form = EXAMPLE | {"birth_certificate_number": "Z510000001"}
    details = {"until": (hall.now + 100 * HOUR).date().isoformat(), "missing": [{"field": "child_birth_date"}]}
    for actor, action, more in ((OFFICER, "request_correction", {"details": details}), (hall.citizen, "correct", {})):
        with hall.database.transaction() as session:
            case_actions.act_on_case(
                transaction(session, actor, hall.now, id_number=hall.id_number),
                case,
                action,
                note="so",
                form=form if action == "correct" else None,
                **more,
            )
    assert [each["child_birth_date"] for each in stored_comparisons(hall)] == ["differs", "same"]
    assert not hall.seen(case)["check"]["differs"]


def correct(hall, case, fields=None, versions="*"):
    with hall.database.transaction() as session:
        return applicant_decisions.correct_form(
            transaction(session, hall.citizen, hall.now), case, DOCUMENT, fields, versions
        )


def file_of(hall, case):
    """Return the answers in the form of a case, and its history. Each entry is a tuple: event, role and details."""
    with hall.database.transaction() as session:
        found = case_store.load_case_with_form(transaction(session), case)
        history = [entry_view(each) for each in case_store.load_history(transaction(session), case)]
    return found[1], [(entry["event"], entry["actor"], entry.get("details")) for entry in history]


def test_an_applicant_corrects_differing_fields_from_the_evidence_only(hall):
    case = hall.file(child_birth_date="2026-10-21", child_name="王小安")
    hall.consent(case)
    hall.work()
    before, _ = file_of(hall, case)
    assert hall.seen(case)["may"] == ["use", "decline", "withdraw", "correct"]
    assert "correct" not in hall.seen(case, OFFICER)["may"]
    for wrong in (["address"], ["child_sex"], [], "child_name", [["child_name"]]):
        with pytest.raises(InvalidInput):
            correct(hall, case, wrong)
    read = [len(file_of(hall, case)[1])]
    correct(hall, case, ["child_birth_date"], read)
    correct(hall, case, ["child_birth_date"], read)  # the button was pressed twice
    after, history = file_of(hall, case)
    assert after == before | {"child_birth_date": "2026-10-20"}
    changed = ["child_birth_date"]
    entry = {"document": DOCUMENT, "fields": changed, "changed_answers": changed, "unrequested_answers": changed}
    assert history[-1] == ("case.form-corrected", "citizen", entry)
    assert hall.seen(case)["check"]["differs"], "the name still differs"
    hall.decide(case, "use")
    hall.now += timedelta(seconds=1)
    correct(hall, case)
    assert [each["child_name"] for each in stored_comparisons(hall)] == ["differs", "same"]
    assert "correct" not in hall.seen(case)["may"]
    with pytest.raises(ActionNotAllowed):
        correct(hall, case)


def test_correcting_from_evidence_needs_the_current_version_and_an_open_case(hall):
    case = hall.file(child_birth_date="2026-10-21")
    hall.consent(case)
    hall.work()
    before, history = file_of(hall, case)
    for versions, error in ((None, VersionNeeded), ([len(history) - 1], CaseChanged)):
        with pytest.raises(error):
            correct(hall, case, versions=versions)
    stranger = replace(hall.citizen, subject=str(uuid.uuid4()))
    for actor in (stranger, OFFICER):
        with hall.database.transaction() as session, pytest.raises(NotFound):
            applicant_decisions.correct_form(
                transaction(session, actor, id_number=hall.id_number, now=hall.now), case, DOCUMENT, None, "*"
            )
    with hall.database.transaction() as session:
        case_actions.act_on_case(transaction(session, hall.citizen, hall.now), case, "withdraw")
    with pytest.raises(ActionNotAllowed):
        correct(hall, case)
    assert file_of(hall, case)[0] == before


def test_what_the_form_cannot_take_over_changes_nothing(hall):
    case = hall.file(child_name="王小安")
    known = hall.consent(case)
    payload = dict(BIRTHS["Z510000001"]) | {"certificate_number": "Z510000001", "child_birth_date": "2099-01-01"}
    hall.answer(known, case, PROGRAM, payload)
    with pytest.raises(InvalidInput) as refused:
        correct(hall, case, ["child_birth_date"])
    assert [error["pointer"] for error in refused.value.faults] == ["/form/child_birth_date"]
    assert file_of(hall, case)[1][-1][0] == "case.evidence-answered"


def stored_comparisons(hall):
    """Return the results of all comparisons between evidence and form that were saved for the citizen, beginning with
    the first. They only record which fields differ, and contain no values."""
    of_citizen = text(
        "SELECT outcomes FROM evidence_checks JOIN evidence ON evidence.id = evidence_checks.evidence"
        " WHERE applicant = :applicant ORDER BY compared_at"
    )
    with hall.database.transaction() as session:
        return list(session.execute(of_citizen, {"applicant": hall.citizen.subject}).scalars())


def test_an_ended_register_gets_no_requests(hall):
    known = hall.ask()
    with hall.database.transaction() as session:
        sources.end_registry(session, hall.name, hall.now)
    assert hall.work() == 0
    assert hall.status(known) == "asked", "the organisation's program may still answer"
    with hall.database.transaction() as session:
        row = session.execute(
            text("SELECT outcome, keys FROM registry_questions WHERE evidence = CAST(:id AS uuid)"), {"id": known}
        ).one()
    assert tuple(row) == ("ended", None)


def test_a_request_is_not_sent_to_a_register_of_another_owner(hall):
    known = hall.ask()
    hall.add_register(owner="public-security")
    assert hall.work() == 0
    assert hall.status(known) == "asked"


@pytest.mark.parametrize(
    ("changed", "pointer"),
    [
        ({"url": "https://user:password@register.example"}, "/url"),
        ({"url": "ftp://register.example"}, "/url"),
        ({"url": "https://register.example/?key=1"}, "/url"),
        ({"kinds": ["unknown"]}, "/kind"),
        ({"owner": "No Name"}, "/owner"),
        ({"client_id": ""}, "/client_id"),
    ],
)
def test_an_invalid_register_configuration_is_refused(hall, changed, pointer):
    with pytest.raises(InvalidInput) as raised:
        hall.add_register(**changed)
    assert [error["pointer"] for error in raised.value.faults] == [pointer]


def test_plain_http_is_for_local_runs_only(hall):
    described = {"owner": "a", "url": "http://register.example", "client_id": "us", "kinds": [KIND]}
    with pytest.raises(InvalidInput), hall.database.transaction() as session:
        sources.add_registry(session, KNOWN, "a", **described, plain=False, now=hall.now)


def test_a_request_encrypted_with_a_lost_key_does_not_block_others(hall):
    lost = hall.ask()
    with hall.database.transaction() as session:
        other = DataCipher("B" * 43, encryption.QUESTIONS).encrypt(b"{}", hall.row(lost).id.encode())
        session.execute(update(registry_questions).where(registry_questions.c.evidence == lost).values(keys=other))
    hall.ask()
    assert hall.work() == 1
    assert hall.row(lost).outcome == "sealed-otherwise"


@pytest.mark.slow
def test_a_request_is_retried_after_the_process_was_killed(hall, servers, tmp_path):
    own = servers.environment | {
        "ONEHALL_CASES_KEY": KEY,
        "ONEHALL_EVIDENCE_SECRETS": f"{hall.name}={HOSPITAL_SECRET}",
    }
    question = hall.ask()
    failpoint = Failpoint("registries.asked", tmp_path)
    with running(["services.cases.registries"], own, **failpoint.environment) as process:
        failpoint.wait()
        kill(process)
    row = hall.row(question)
    assert (row.outcome, row.attempts) == (None, 1)
    assert row.next_attempt_at > datetime.now(UTC), "no other process takes the request at once"
    assert row.next_attempt_at <= datetime.now(UTC) + LEASE
    with hall.database.transaction() as session:
        session.execute(update(registry_questions).values(next_attempt_at=datetime.now(UTC)))
    with running(["services.cases.registries"], own) as process:
        wait_until("it is answered", lambda: hall.row(question).outcome == "provided")
        process.terminate()
        assert process.wait(SLOW) == 0
    assert hall.register.others["/hospital"].request_keys.count(row.id) == 2
    assert hall.status(question) == "provided"


PERMIT = {"full_name": "刘建国", "id_number": ID_NUMBER, "current_address": "四川省成都市锦江区锦东路8号"}
SHOP, PERMIT_KIND = "sole-trader", "residence-permit-card"


def find_permit(kind, keys):
    if kind != PERMIT_KIND or keys != {name: PERMIT[name] for name in keys}:
        return 404, {"result": "not-found"}, {}
    return 200, {"result": "provided", "fields": PERMIT, "valid_until": "2099-01-31"}, {}


@pytest.mark.parametrize(("name", "status"), [("刘建国", "provided"), ("刘建军", "not-found")])
def test_a_shop_is_opened_with_a_permit_from_another_city(hall, name, status):
    """The library of certificates there is a register. It is asked because none was issued here."""
    form = CATALOGUE.get(SHOP).description["example"] | {"operator_name": name}
    filing = application_checks.prepare_filing(
        CATALOGUE, hall.citizen, Application(SHOP, form, consents=["residence-permit"])
    )
    with serving(Register(others={"/library": EvidenceRegister(HOSPITAL_SECRET, find_permit)})) as url:
        hall.add_register(owner="civil-affairs", url=f"{url}/library", kinds=[PERMIT_KIND])
        with opened(hall.database, actor=hall.citizen, now=hall.now) as tx:
            number = submission.submit_case(tx, filing)["number"]
        assert hall.work() == 1
    with opened(hall.database, actor=hall.citizen, now=hall.now) as tx:
        [found] = queries.list_of_case(tx, number)
    assert found["status"] == status
    assert found["fields"] == (PERMIT if status == "provided" else {})


@pytest.mark.parametrize(
    ("owner", "kind"), [("civil-affairs", "household-register-page"), (HOSPITAL, PERMIT_KIND), ("civil-affairs", "x")]
)
def test_a_register_can_only_offer_kinds_that_its_owner_issues(hall, owner, kind):
    """Results on paper are in no library, and an organisation outside government issues no permits."""
    with pytest.raises(InvalidInput) as refused:
        hall.add_register(owner=owner, kinds=[kind])
    assert [error["pointer"] for error in refused.value.faults] == ["/kind"]
