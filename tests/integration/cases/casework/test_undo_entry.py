"""A counter undoes what it has entered by mistake. The certificate stays valid, and the applicant loses no day."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted
from services.cases.casework import case_file
from services.cases.casework.undo_entry import commands as undo_commands
from tests.support.cases.driver import CLERK, NOW, OFFICER
from tests.support.cases.places import read_places
from tests.support.cases.transactions import transaction
from tests.support.cases.workflow import FOREIGNER, citizen, nothing_due, work  # noqa: F401 - fixtures

DOCUMENT = "identity"
CORRECTION = {"missing": [{"document": DOCUMENT}], "until": "2026-03-09"}
AT_HALL = replace(CLERK, hall="civic-centre")
ELSEWHERE = replace(CLERK, subject="carl", hall="other-hall", region="511602")


def undo(work, number, actor=CLERK, sequence=None, at=NOW):  # noqa: F811
    entry = sequence or work.history(number)[-1]["sequence"]
    with work.database.transaction() as session:
        return undo_commands.undo_entry(transaction(session, actor, at), number, entry)


def file_of(work, number, actor=OFFICER):  # noqa: F811
    with work.database.transaction() as session:
        return case_file.get_case_file(transaction(session, actor, NOW), number)


def closed(work):  # noqa: F811
    number = work.file()
    work.act(number, "accept", CLERK)
    work.approve_anyway(number, OFFICER)
    return number


def hand_over(work, number, actor=CLERK):  # noqa: F811
    return work.act(number, "deliver", actor, details={"way": "counter"})["delivered_by"]


def take_in(work, number, at=NOW):  # noqa: F811
    """Let a clerk enter for the citizen that the requested document was handed in on paper."""
    at_counter = replace(work.citizen, act=CLERK.subject, client="hall", channel="hall")
    return work.act(number, "correct", at_counter, details={"seen": [DOCUMENT]}, at=at)["status"]


def test_a_result_is_handed_over_undone_and_handed_over_again(work):  # noqa: F811
    number = closed(work)
    hand_over(work, number)
    assert file_of(work, number, CLERK)["undoable"] == work.history(number)[-1]["sequence"]
    undone = undo(work, number)
    assert (undone["status"], undone["decision"], undone["delivered_by"]) == ("closed", "approved", None)
    assert file_of(work, number)["result"]["status"] == "valid"
    assert "undoable" not in file_of(work, number, CLERK)
    assert hand_over(work, number) == "counter"
    assert work.events(number)[-3:] == ["case.delivered", "work.delivery-undone", "case.delivered"]
    sequences = [row.sequence for row in work.outbox(number)]
    assert sequences == list(range(1, len(sequences) + 1)), "no subscriber waits for a missing event"


def test_a_document_is_asked_for_again_with_as_many_days_as_before(work):  # noqa: F811
    number = work.file()
    work.act(number, "request_correction", CLERK, details=CORRECTION, note="It is blurred.")
    assert take_in(work, number) == "submitted"
    assert DOCUMENT in file_of(work, number)["documents"]["seen"]
    # a week later, the last day would be over
    undone = undo(work, number, at=NOW + timedelta(days=8))
    assert undone["status"] == "correction_requested"
    assert date.fromisoformat(undone["answer_by"]) == date(2026, 3, 17)
    file = file_of(work, number)
    assert file["outstanding"] == [DOCUMENT]
    assert DOCUMENT not in file["documents"]["seen"]
    assert file["history"][-1]["note"] == "It is blurred."
    assert work.events(number)[-2:] == ["work.documents-undone", "case.correction-requested"]
    assert take_in(work, number, NOW + timedelta(days=9)) == "submitted"


@pytest.mark.parametrize("loss", ["DELETE FROM case_texts", "UPDATE case_texts SET content = NULL"])
def test_a_lost_or_erased_text_is_not_copied_into_the_new_request(work, loss):  # noqa: F811
    number = work.file()
    details = {"missing": [{"document": DOCUMENT, "text": "Both sides"}]}
    work.act(number, "request_correction", CLERK, details=details, note="It is blurred.")
    take_in(work, number)
    with work.database.transaction() as session:
        session.execute(text(f"{loss} WHERE number = :number"), {"number": number})
    undo(work, number)
    request = file_of(work, number)["history"][-1]
    assert (request["note"], request["details"]["missing"]) == (None, [{"document": DOCUMENT}])


def test_only_the_latest_undoable_entry_can_be_undone_and_only_once(work):  # noqa: F811
    number = work.file()
    work.act(number, "request_correction", CLERK, details=CORRECTION)
    take_in(work, number)
    entered = work.history(number)[-1]["sequence"]
    work.act(number, "accept", CLERK)
    with pytest.raises(ActionNotAllowed):
        undo(work, number, sequence=entered)
    closing = closed(work)
    with pytest.raises(ActionNotAllowed):
        undo(work, closing)
    hand_over(work, closing)
    undo(work, closing)
    with pytest.raises(ActionNotAllowed):
        undo(work, closing)


def test_only_the_counter_that_entered_it_and_the_department_may_undo(work):  # noqa: F811
    number = closed(work)
    hand_over(work.given(places=read_places()), number, AT_HALL)
    agent = replace(work.citizen, act=CLERK.subject, client="hall", channel="hall")
    for stranger, error in (
        (work.citizen, NotPermitted),
        (agent, NotPermitted),
        (FOREIGNER, NotFound),
        (ELSEWHERE, ActionNotAllowed),
    ):
        with pytest.raises(error):
            undo(work, number, stranger)
    assert undo(work, number, OFFICER)["delivered_by"] is None


def test_the_officer_cannot_take_back_alone_what_was_handed_over_and_undone(work):  # noqa: F811
    number = closed(work)
    hand_over(work, number)
    undo(work, number)
    with pytest.raises(NotPermitted):
        work.act(number, "reopen", OFFICER, versions="*")
