"""Declaring instead of proving, over a real PostgreSQL: with the filing and later, and the check after the decision."""

import json
import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db import job_scheduler
from chassis.domain.calendars import UniformCalendars
from chassis.domain.working_days import WEEKDAYS
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import ActionNotAllowed, IdempotencyKeyReused, InvalidInput, NotFound, NotPermitted
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core import encryption, store
from services.cases.documents.attachments import store as files
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.declarations import commands as declaration_commands
from services.cases.documents.declarations import verification
from services.cases.documents.requirements import queries as documents
from services.cases.documents.results import store as results
from services.cases.lists import worklist
from tests.support.cases.driver import NOW, OFFICER, SUPERVISOR, Driver
from tests.support.cases.transactions import transaction
from tests.support.factories.encryption_keys import KEY, RESULTS

CATALOGUE = shipped()
FILES = DataCipher(KEY, encryption.FILES)
ITEM, DOCUMENT = "residence-permit", "ground-proof"
FOREIGNER = Actor(subject="eve", client="web", roles=("officer",), department="market-regulation")


class DeclarationDriver(Driver):
    versions = "*"

    def store(self, command, *args):
        with self.database.transaction() as session:
            return command(session, *args)

    def declare(self, number, *codes, actor=None):
        self.do(declaration_commands.declare, number, list(codes), actor=actor or self.citizen)

    def hand_in(self, number, document=DOCUMENT, *, is_checked=True):
        about = (str(uuid.uuid4()), self.citizen.subject, None, number, document, "a.pdf", 1, 1, (), "uploading")
        attachment = Attachment(*about, *[None] * 3, "web", NOW, NOW)
        self.store(files.insert, FILES, attachment)
        self.store(files.save_received, replace(attachment, status="received"), None)
        if is_checked:
            self.store(files.save_checked, attachment.id, {"media_type": "application/pdf", "sha256": "00" * 32}, NOW)

    def approve(self, number):
        self.act(number, "accept")
        self.approve_anyway(number)
        return number

    def check(self, number, outcome="confirmed", note=None, actor=OFFICER):
        self.do(verification.record, number, outcome, note, actor=actor)

    def documents(self, number):
        return self.do(documents.list_documents, {"number": number})

    def history(self, number):
        return [(each["event"], each.get("details"), each["note"]) for each in self.read_case(number)["history"]]

    def to_check(self, actor=OFFICER, now=NOW, limit=100):
        found, cursor = [], None
        while True:
            kwargs = {"shown": "to-check", "cursor": cursor, "limit": limit, "name": None}
            page = self.do(worklist.list_work, actor=actor, at=now, **kwargs)
            found += page["items"]
            if (cursor := page["next"]) is None:
                return found

    def result(self, number):
        found = self.store(results.load_newest, RESULTS, number)
        return found[0].status, found[0].end_reason


@pytest.fixture
def office(cases_database):
    return DeclarationDriver(cases_database)


def rules(refused):
    return [(error["pointer"], error["rule"]) for error in refused.value.faults]


def test_a_declaration_stands_in_for_the_document(office):
    """A case that is filed as complete is accepted only if each document is there or declared."""
    for declared, lacking in (((), ["operator-identity", "premises"]), (("premises",), ["operator-identity"])):
        with pytest.raises(InvalidInput) as refused:
            office.file(declarations=list(declared), item="sole-trader", documents=[])
        assert rules(refused) == [(f"/documents/{code}", "document") for code in lacking]

    number = office.file(declarations=[DOCUMENT])
    found = office.documents(number)
    assert DOCUMENT not in [*found["missing"], *found["may_follow"], *found["declarable"]]
    [declared] = found["declared"]
    assert (declared["document"], declared["actor"], declared["channel"]) == (DOCUMENT, "citizen", "web")
    assert "result is revoked" in declared["words"]["en"]
    assert office.history(number)[1] == ("case.declared", {"document": DOCUMENT}, None)


def test_it_can_be_declared_later_and_once(office):
    number = office.file()
    assert office.documents(number)["declarable"] == [DOCUMENT]
    office.declare(number, DOCUMENT)
    office.declare(number, DOCUMENT)
    assert [event for event, *_ in office.history(number)] == ["case.submitted", "case.declared"]
    with pytest.raises(NotFound):
        office.declare(number, DOCUMENT, actor=OFFICER)
    office.act(number, "withdraw", office.citizen, None)
    with pytest.raises(ActionNotAllowed):
        office.declare(number, DOCUMENT)


def test_a_clerk_or_an_agent_declares_for_the_applicant_and_the_row_says_who(office, cases_database):
    of = {"subject": office.citizen.subject, "acr": 3, "act": "carol"}
    clerk = Actor(client="hall", channel="hall", hall="guangan-centre", **of)
    numbers = [
        office.file(declarations=[DOCUMENT], actor=clerk),
        office.file(declarations=[DOCUMENT], actor=Actor(client="web", **of)),
        office.file(),
    ]
    office.declare(numbers[2], DOCUMENT, actor=clerk)
    with cases_database.transaction() as session:
        query = text("SELECT declared_by, role, channel, hall FROM declarations WHERE number = :number")
        rows = [tuple(session.execute(query, {"number": number}).one()) for number in numbers]
    by_clerk = ("carol", "clerk", "hall", "guangan-centre")
    assert rows == [by_clerk, ("carol", "agent", "web", None), by_clerk]


@pytest.mark.bad_input("a declaration for a document that is uploaded, requested by staff, or not declarable")
def test_what_may_not_be_declared_is_refused_and_nothing_is_filed(office):
    for item, codes, expected in (
        (ITEM, ["photo", DOCUMENT, "nothing"], [(f"/declarations/{n}", "declaration.closed") for n in (0, 2)]),
        ("elderly-card", ["photo"], [("/declarations/0", "declaration.closed")]),
        (ITEM, [5], [("/declarations", "type")]),
        (ITEM, [DOCUMENT] * 31, [("/declarations", "maxItems")]),
    ):
        with pytest.raises(InvalidInput) as refused:
            office.file(declarations=list(codes), item=item)
        assert rules(refused) == expected
    number = office.file()
    office.hand_in(number)
    with pytest.raises(InvalidInput) as refused:
        office.declare(number, DOCUMENT)
    assert rules(refused) == [("/declarations/ground-proof", "declaration.handed-in")]
    with pytest.raises(InvalidInput):
        office.declare(number)
    assert office.documents(number)["declared"] == []


def test_an_idempotency_key_files_with_one_list_of_declarations(office):
    key = str(uuid.uuid4())
    number = office.file(declarations=[DOCUMENT], key=key)
    assert office.file(declarations=[DOCUMENT, DOCUMENT], key=key) == number
    assert len(office.history(number)) == 2
    with pytest.raises(IdempotencyKeyReused):
        office.file(key=key)


@pytest.mark.bad_input("a declaration for a document that is uploaded, requested by staff, or not declarable")
@pytest.mark.parametrize("action", ["request_correction", "accept_provisionally"])
def test_staff_ask_for_the_document_itself_with_a_reason(office, action):
    number = office.file(declarations=[DOCUMENT])
    kwargs = {"details": {"missing": [{"document": DOCUMENT}]}}
    with pytest.raises(InvalidInput) as refused:
        office.act(number, action, note=None, **kwargs)
    assert rules(refused) == [("/note", "required")]
    office.act(number, action, **kwargs)
    found = office.documents(number)
    assert DOCUMENT in [*found["missing"], *found["may_follow"]]
    assert found["declared"][0]["is_demanded"]
    with pytest.raises(InvalidInput) as refused:
        office.declare(number, DOCUMENT)
    assert rules(refused) == [("/declarations/ground-proof", "declaration.demanded")]


@pytest.mark.parametrize("action", ["request_correction", "accept_provisionally"])
def test_a_document_that_staff_have_requested_cannot_be_declared(office, action):
    number, other = office.file(), office.file()
    office.act(number, action, details={"missing": [{"document": DOCUMENT}]})
    assert (office.documents(number)["declarable"], office.documents(other)["declarable"]) == ([], [DOCUMENT])
    with pytest.raises(InvalidInput) as refused:
        office.declare(number, DOCUMENT)
    assert rules(refused) == [("/declarations/ground-proof", "declaration.demanded")]
    assert office.documents(number)["declared"] == []


def test_what_a_grant_rests_on_is_to_be_checked_within_the_days_of_the_item(office):
    number = office.approve(office.file(declarations=[DOCUMENT]))
    [found] = [each for each in office.to_check() if each["number"] == number]
    # twenty working days after Monday, 2 March
    assert (found["check_by"], found["is_late"]) == ("2026-03-30", False)
    late = office.to_check(now=datetime(2026, 3, 31, 2, 0, tzinfo=UTC), limit=1)
    assert [each["is_late"] for each in late if each["number"] == number] == [True]
    assert office.to_check(actor=FOREIGNER) == []
    assert found not in office.to_check(actor=replace(OFFICER, represents=(office.citizen.subject,)))

    office.check(number)
    assert office.history(number)[-1] == ("case.declaration-checked", {"outcome": "confirmed"}, None)
    assert number not in [each["number"] for each in office.to_check()]
    assert office.result(number) == ("valid", None)
    with pytest.raises(ActionNotAllowed):
        office.check(number, "untrue", "because", SUPERVISOR)


def test_nothing_is_checked_where_no_grant_rests_on_a_declaration(office):
    proved = office.file(declarations=[DOCUMENT])
    office.hand_in(proved)
    refused = office.file(declarations=[DOCUMENT])
    office.act(refused, "accept")
    office.act(refused, "refuse")
    reopened = office.approve(office.file(declarations=[DOCUMENT]))
    office.act(reopened, "reopen")
    numbers = {office.approve(proved), office.approve(office.file()), refused, reopened}
    assert not numbers.intersection(each["number"] for each in office.to_check())
    for number in numbers:
        with pytest.raises(ActionNotAllowed):
            office.check(number)
    office.approve_anyway(reopened)
    assert reopened in [each["number"] for each in office.to_check()]


def test_an_unscanned_file_does_not_cancel_the_check_of_a_declaration(office):
    """The virus scanner may still refuse the file. Then the approval would rest on the declaration alone."""
    number = office.file(declarations=[DOCUMENT])
    office.hand_in(number, is_checked=False)
    assert office.approve(number) in [each["number"] for each in office.to_check()]


@pytest.mark.bad_input("a declaration by somebody who has declared something untrue")
def test_a_false_declaration_revokes_the_result_and_bars_further_declarations(office):
    number, before = office.approve(office.file(declarations=[DOCUMENT])), office.file()
    for outcome, note, actor, error in (
        ("untrue", None, OFFICER, InvalidInput),
        ("perhaps", "because", OFFICER, InvalidInput),
        ("untrue", "because", FOREIGNER, NotFound),
        ("untrue", "because", office.citizen, NotPermitted),
    ):
        with pytest.raises(error):
            office.check(number, outcome, note, actor)
    assert office.result(number) == ("valid", None)

    office.check(number, "untrue", "nobody lives there", SUPERVISOR)
    assert office.result(number) == ("revoked", "false-statement")
    checked, revoked = office.history(number)[-2:]
    assert checked == ("case.declaration-checked", {"outcome": "untrue"}, None)
    assert revoked == ("case.result-revoked", {"reason": "false-statement"}, "nobody lives there")
    for declare in (lambda: office.declare(before, DOCUMENT), lambda: office.file(declarations=[DOCUMENT])):
        with pytest.raises(InvalidInput) as refused:
            declare()
        assert rules(refused) == [("/declarations", "declaration.barred")]
    # an agent learns nothing about another case of the same person
    agent = replace(office.citizen, act="the-agent", mandate=Mandate(case=before))
    with pytest.raises(InvalidInput) as refused:
        office.declare(before, DOCUMENT, actor=agent)
    assert rules(refused) == [("/declarations/ground-proof", "declaration.closed")]
    # a review that revokes the decision also revokes the finding about the declaration
    office.act(number, "reopen", actor=SUPERVISOR)
    office.declare(before, DOCUMENT)


def test_an_overdue_check_is_recorded_once(office, cases_database):
    late, done = (office.approve(office.file(declarations=[DOCUMENT])) for _ in range(2))
    office.check(done)
    last = datetime(2026, 3, 30, 15, 59, tzinfo=UTC)
    for now in (last, last + timedelta(minutes=1), last + timedelta(days=9)):
        job_scheduler.run_due(
            cases_database,
            "cases",
            verification.DEADLINE_EVENT,
            lambda s, due, now=now: verification.mark_overdue(transaction(s, now=now), due),
            now,
        )
        assert len(office.history(late)) == (5 if now == last else 6)
    assert office.history(late)[-1] == ("case.declaration-overdue", {"due_on": "2026-03-30"}, None)
    assert office.history(done)[-1][0] == "case.declaration-checked"
    office.check(late)


def test_an_overdue_check_of_a_locked_case_is_recorded_once(office, cases_database):
    number = office.approve(office.file(declarations=[DOCUMENT]))
    after, calendars = datetime(2026, 3, 30, 16, 1, tzinfo=UTC), UniformCalendars(WEEKDAYS, revision=1)

    def pass_limit(now):
        def handle(session, due):
            verification.mark_overdue(transaction(session, now=now, calendars=calendars), due)

        job_scheduler.run_due(cases_database, "cases", verification.DEADLINE_EVENT, handle, now)

    with cases_database.transaction() as session:
        store.lock_case(session, number)
        pass_limit(after)
    for minutes in (1, 2):
        pass_limit(after + timedelta(minutes=minutes))
    assert [event for event, *_ in office.history(number)].count("case.declaration-overdue") == 1


def test_events_name_the_document_and_contain_no_free_text(office, cases_database):
    number = office.approve(office.file(declarations=[DOCUMENT]))
    office.check(number, "untrue", "nobody lives there", SUPERVISOR)
    with cases_database.transaction() as session:
        bodies = session.execute(
            text("SELECT body FROM outbox WHERE subject = :number ORDER BY sequence"), {"number": number}
        ).scalars()
        events = [json.loads(body) for body in bodies]
    assert [each["sequence"] for each in events] == list(range(1, len(events) + 1))
    assert events[1]["data"]["document"] == DOCUMENT
    assert "lives" not in json.dumps(events)
