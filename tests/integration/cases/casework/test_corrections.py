"""A correction is accepted only if everything that staff have asked for is there. What is missing or unusable is asked
for again."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.db.job_scheduler import Due
from cli.local.fakes.virus_scanner import EICAR
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ActionNotAllowed, CorrectionAlreadyRequested, InvalidInput, NotFound
from services.cases.casework.progress.store import list_requests
from services.cases.casework.progress.views import missing_names
from services.cases.casework.reminders.commands import remind_of_unsent
from services.cases.core.handling import deadline_timers
from services.cases.core.store import load_case
from services.cases.rules.workflow.permissions import ANY_VERSION
from tests.support.cases.attachments import CATALOGUE, EXAMPLE, Hall
from tests.support.cases.driver import OFFICER
from tests.support.cases.transactions import transaction
from tests.support.factories.sample_files import PDF, picture

IDENTITY, PHOTO = {"document": "identity"}, {"document": "photo"}


class Desk(Hall):
    """Staff who work on cases in these tests. The clock moves on by a minute with each action."""

    note = None
    versions = ANY_VERSION

    def act(self, *arguments, **details):
        self.now += timedelta(minutes=1)
        return super().act(*arguments, **details)

    def ask(self, number, *missing, note=None):
        return self.act(number, "request_correction", OFFICER, note=note, missing=list(missing))

    def refused(self, number, actor, action, **kwargs):
        with pytest.raises(InvalidInput) as refusal:
            self.act(number, action, actor, **kwargs)
        return [(error["pointer"], error["rule"], error["value"]) for error in refusal.value.faults]

    @property
    def clerk(self):
        """The actor of a clerk who acts for the citizen at the counter."""
        return replace(self.citizen, client="hall", channel="hall", act="clerk-1")


@pytest.fixture
def desk(cases_database):
    return Desk(cases_database)


def test_a_correction_waits_for_each_document_that_was_asked_for(desk):
    number = desk.file()
    desk.ask(number, IDENTITY, PHOTO, {"text": "sign the form"})
    lacks_photo = ("/documents/photo", "document", "photo")
    assert desk.refused(number, desk.citizen, "correct") == [
        ("/documents/identity", "document", "identity"),
        lacks_photo,
    ]
    assert desk.send(PDF[:-6] + EICAR + PDF[-6:], f"cases/{number}").status_code == 422
    desk.work()
    begun = desk.create(len(PDF), filename="a.pdf", document="identity", case=number).headers["location"]
    assert desk.refused(number, desk.citizen, "correct")[0] == ("/documents/identity", "upload", "incomplete")
    assert desk.patch(begun, 0, PDF).status_code == 204
    assert desk.read_case(number, desk.citizen)["outstanding"] == ["photo"]
    assert desk.refused(number, desk.citizen, "correct", form=EXAMPLE) == [lacks_photo]
    assert desk.send(picture(), f"cases/{number}", "photo.png", "photo").status_code == 201
    assert desk.act(number, "correct", desk.citizen)["status"] == "submitted"
    assert [entry["event"] for entry in desk.read_case(number)["history"]][1:] == [
        "case.correction-requested",
        "case.corrected",
    ]


def test_form_errors_and_missing_documents_are_reported_together(desk):
    number = desk.file()
    desk.ask(number, PHOTO)
    errors = desk.refused(number, desk.citizen, "correct", form=EXAMPLE | {"full_name": ""})
    assert [pointer for pointer, *_ in errors] == ["/form/full_name", "/documents/photo"]


def test_a_free_text_request_can_be_answered_with_a_note(desk):
    number = desk.file()
    desk.act(number, "request_correction", OFFICER, note="Please sign.")
    assert desk.act(number, "correct", desk.citizen, note="Signed at the hall")["status"] == "submitted"


def test_a_requested_optional_field_becomes_required(desk):
    optional = next(
        name
        for name, field in CATALOGUE.get("elderly-card").description["form"]["properties"].items()
        if name in EXAMPLE
        and name not in CATALOGUE.get("elderly-card").description["form"]["required"]
        and "x-show-if" not in field
    )
    number = desk.call("submit_application", "elderly-card", {k: v for k, v in EXAMPLE.items() if k != optional}, None)[
        "number"
    ]
    desk.ask(number, {"field": optional})
    assert desk.refused(number, desk.citizen, "correct") == [(f"/form/{optional}", "required", True)]
    assert desk.act(number, "correct", desk.citizen, form=EXAMPLE)["status"] == "submitted"


def test_a_file_uploaded_before_the_request_does_not_satisfy_it(desk):
    number = desk.file()
    assert desk.send(PDF, f"cases/{number}").status_code == 201
    desk.ask(number, IDENTITY | {"text": "blurred"})
    assert desk.refused(number, desk.citizen, "correct") == [("/documents/identity", "document", "anew")]
    assert desk.send(PDF, f"cases/{number}", "sharp.pdf").status_code == 201
    assert desk.act(number, "correct", desk.citizen)["status"] == "submitted"


def test_a_clerk_records_what_was_handed_over_on_paper(desk):
    number = desk.file()
    desk.ask(number, IDENTITY, PHOTO)
    assert desk.refused(number, desk.citizen, "correct", seen=["identity", "photo"]) == [("/seen", "atCounter", True)]
    assert desk.refused(number, desk.clerk, "correct", seen=["identity"]) == [("/documents/photo", "document", "photo")]
    assert desk.refused(number, desk.clerk, "correct", seen=["passport"])[0][:2] == ("/seen/0", "enum")
    desk.act(number, "correct", desk.clerk, seen=["identity", "photo"])
    assert desk.read_case(number)["history"][-1]["details"] == {"seen": ["identity", "photo"], "changed_answers": []}
    listed = desk.listed({"number": number})
    assert (listed["missing"], listed["seen"]) == ([], ["identity", "photo"])


def test_a_second_request_may_only_repeat_the_first_and_needs_a_reason(desk):
    number = desk.file()
    first = desk.ask(number, IDENTITY, {"text": "a signature"})
    assert desk.send(PDF, f"cases/{number}").status_code == 201
    desk.act(number, "correct", desk.citizen)
    assert desk.read_case(number)["again"] == [
        IDENTITY | {"has_come": True},
        {"text": "a signature", "has_come": False},
    ]
    for new in ([PHOTO], [IDENTITY, PHOTO], [{"text": "another page"}], [{"field": "full_name"}], []):
        with pytest.raises(CorrectionAlreadyRequested):
            desk.ask(number, *new, note="again")
    with pytest.raises(InvalidInput) as refusal:
        desk.ask(number, IDENTITY)
    assert [error["pointer"] for error in refusal.value.faults] == ["/missing/0/text"]
    desk.now += timedelta(days=2)
    again = desk.ask(number, IDENTITY | {"text": "half of it is cut off"})
    assert again["status"] == "correction_requested"
    assert again["answer_by"] > first["answer_by"]
    assert again["due"]["state"] == "stopped"
    # a new file is needed now, and the previous ones do not count
    assert desk.refused(number, desk.citizen, "correct") == [("/documents/identity", "document", "anew")]
    assert desk.send(PDF, f"cases/{number}", "whole.pdf").status_code == 201
    assert desk.act(number, "correct", desk.citizen)["status"] == "submitted"
    assert desk.ask(number, {"text": "a signature"})["status"] == "correction_requested"


def test_a_free_text_request_can_be_repeated(desk):
    number = desk.file()
    desk.act(number, "request_correction", OFFICER, note="Please hand in the lease.")
    desk.act(number, "correct", desk.citizen)
    with pytest.raises(CorrectionAlreadyRequested):
        desk.act(number, "request_correction", OFFICER, note="And a photo.")
    assert desk.ask(number, {"text": "Please hand in the lease."})["status"] == "correction_requested"


def test_accepting_with_seen_originals_must_cover_all_missing_documents(desk):
    number = desk.file()
    unseen = desk.read_case(number)["unseen"]
    assert unseen == ["identity", "photo"]
    assert [each[:2] for each in desk.refused(number, OFFICER, "accept", seen=["photo"])] == [
        ("/seen/identity", "original")
    ]
    assert desk.act(number, "accept", OFFICER, seen=unseen)["status"] == "accepted"
    assert desk.read_case(number)["history"][-1]["details"] == {"seen": unseen}
    assert desk.listed({"number": number})["missing"] == []


def test_accepting_without_a_list_of_seen_originals_is_allowed(desk):
    assert desk.act(desk.file(), "accept", OFFICER)["status"] == "accepted"


def test_what_may_follow_need_not_have_been_seen(desk):
    number = desk.file()
    assert [each[0] for each in desk.refused(number, OFFICER, "accept_provisionally", missing=[PHOTO], seen=[])] == [
        "/seen/identity"
    ]
    accepted = desk.act(number, "accept_provisionally", OFFICER, missing=[PHOTO], seen=["identity"])
    assert accepted["status"] == "provisionally_accepted"


def files_of(desk, number, actor):
    requested = desk.read_case(number, actor)["documents"]["asked"]
    return [file for each in requested for file in each["files"]]


@pytest.mark.slow
def test_until_a_correction_is_submitted_its_files_are_the_citizens_own(desk):
    number = desk.file()
    before = desk.send(PDF, f"cases/{number}").json()["id"]
    desk.ask(number, PHOTO)
    photo = desk.send(picture(), f"cases/{number}", "photo.png", "photo").json()["id"]
    assert [file["id"] for file in files_of(desk, number, OFFICER)] == [before]
    assert [file["is_submitted"] for file in files_of(desk, number, desk.citizen)] == [True, False]
    # the officer reads that the photo is missing, in the file of the case and in the list of its documents
    assert desk.read_case(number)["outstanding"] == ["photo"]
    assert desk.read_case(number, desk.citizen)["outstanding"] == []
    listed = desk.call("list_documents", {"number": number}, actor=OFFICER)
    assert [len(each["files"]) for each in listed["asked"]].count(0) == len(listed["asked"]) - 1
    with pytest.raises(NotFound):
        desk.call("get_attachment", photo, actor=OFFICER)
    assert desk.call("get_attachment", photo)["id"] == photo
    # it can be deleted, and what was submitted before cannot
    desk.call("delete_attachment", photo)
    desk.work()
    assert photo not in desk.objects
    with pytest.raises(ActionNotAllowed):
        desk.call("delete_attachment", before)
    assert desk.refused(number, desk.citizen, "correct") == [("/documents/photo", "document", "photo")]
    better = desk.send(picture(), f"cases/{number}", "better.png", "photo").json()["id"]
    desk.act(number, "correct", desk.citizen)
    assert [file["id"] for file in files_of(desk, number, OFFICER)] == [before, better]
    assert desk.call("get_attachment", better, actor=OFFICER)["id"] == better
    with pytest.raises(ActionNotAllowed):
        desk.call("delete_attachment", better)


def test_without_an_open_request_a_file_reaches_the_department_at_once(desk):
    number = desk.file()
    sent = desk.send(PDF, f"cases/{number}").json()["id"]
    assert [file["id"] for file in files_of(desk, number, OFFICER)] == [sent]


def test_what_was_never_submitted_counts_when_the_ended_case_is_opened_again(desk):
    """Clients of previous releases may upload a document and never submit the answer. The case ends, and the department
    opens it again with what is there."""
    number = desk.file()
    desk.ask(number, PHOTO)
    photo = desk.send(picture(), f"cases/{number}", "photo.png", "photo").json()["id"]
    desk.now += timedelta(days=60)
    with desk.database.transaction() as session:
        deadline_timers.pass_time(transaction(session, SYSTEM, desk.now, CATALOGUE), Due(number, desk.now, {}))
    assert desk.read_case(number)["case"]["status"] == "lapsed"
    assert files_of(desk, number, OFFICER) == []
    desk.act(number, "reopen", OFFICER, note="The photo had been uploaded in time.")
    assert [file["id"] for file in files_of(desk, number, OFFICER)] == [photo]


def test_a_file_saved_by_the_previous_release_counts_as_submitted(desk, cases_database):
    number = desk.file()
    desk.ask(number, PHOTO)
    photo = desk.send(picture(), f"cases/{number}", "photo.png", "photo").json()["id"]
    with cases_database.transaction() as session:
        session.execute(text("UPDATE attachments SET answers = NULL WHERE id = :id"), {"id": photo})
    assert [file["id"] for file in files_of(desk, number, OFFICER)] == [photo]


def test_who_forgets_to_submit_is_reminded_that_only_this_is_missing(desk):
    number = desk.file()
    desk.ask(number, PHOTO, IDENTITY)

    def reminders():
        with desk.database.transaction() as session:
            tx = transaction(session, SYSTEM, desk.now, CATALOGUE)
            remind_of_unsent(tx, Due(number, desk.now, {}))
            count_query = "SELECT count(*) FROM outbox WHERE body LIKE :number AND body LIKE '%answer-due%'"
            return session.execute(text(count_query), {"number": f"%{number}%"}).scalar_one()

    def missing():
        with desk.database.transaction() as session:
            requested = list_requests(session, [number])[number]
            case = load_case(session, number)
        return [name["en"] for name in missing_names(case, CATALOGUE.get("elderly-card").description, requested)]

    both = missing()
    assert len(both) == 2
    desk.send(picture(), f"cases/{number}", "photo.png", "photo")
    assert reminders() == 0, "something else is missing, too"
    assert len(missing()) == 1
    desk.send(PDF, f"cases/{number}")
    assert reminders() == 1
    (only,) = missing()
    assert "not sent it yet" in only
    desk.act(number, "correct", desk.citizen)
    assert reminders() == 1, "there is nothing left to do"


@pytest.mark.parametrize("decision", ["approve", "refuse"])
def test_reopening_an_approved_case_begins_a_new_round(desk, decision):
    name = {"field": "full_name"}
    number = desk.file()
    desk.ask(number, IDENTITY)
    desk.act(number, "correct", desk.clerk, seen=["identity"])
    desk.act(number, "accept", OFFICER)
    desk.act(number, decision, OFFICER, note="because")
    desk.act(number, "reopen", replace(OFFICER, roles=("officer", "supervisor")), note="the name is wrong")
    if decision == "refuse":
        with pytest.raises(CorrectionAlreadyRequested):
            desk.ask(number, name)
        return
    shown = desk.read_case(number)
    assert "request_correction" in shown["actions"]
    assert "again" not in shown
    desk.ask(number, name)
    desk.act(number, "correct", desk.citizen, form=EXAMPLE)
    assert desk.read_case(number)["again"] == [name | {"has_come": False}]
    with pytest.raises(CorrectionAlreadyRequested):
        desk.ask(number, IDENTITY, note="again")
