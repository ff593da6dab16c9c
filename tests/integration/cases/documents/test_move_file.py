"""A file that was handed in for the wrong document moves to the right one, without a new upload."""

from __future__ import annotations

from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from tests.support.cases.attachments import OTHER_OFFICER, Hall, hall  # noqa: F401 - fixtures
from tests.support.cases.driver import OFFICER
from tests.support.factories.sample_files import PDF, picture

OUTCOME = {"media_type": "application/pdf", "sha256": "00" * 32}


def move(hall: Hall, file: str, document: str, actor: Actor | None = None) -> str:  # noqa: F811
    moved = hall.call("move_attachment", file, document, OUTCOME, actor=actor or hall.citizen)
    return str(moved["document"])


def test_the_owner_moves_a_drafts_file_to_another_document_of_the_item_only(hall: Hall) -> None:  # noqa: F811
    draft = hall.begin()
    documents = [each["code"] for each in hall.listed({"draft": draft})["asked"]]
    first, other = documents[:2]
    sent = hall.send(PDF, f"drafts/{draft}", document=first).json()
    assert move(hall, sent["id"], other) == other
    found = {each["code"]: len(each["files"]) for each in hall.listed({"draft": draft})["asked"]}
    assert (found[first], found[other]) == (0, 1)
    with pytest.raises(InvalidInput):
        move(hall, sent["id"], "x")
    with pytest.raises(NotFound):
        move(hall, sent["id"], first, replace(hall.citizen, subject="somebody-else"))


def test_an_officer_moves_a_submitted_file_and_the_history_records_it(hall: Hall) -> None:  # noqa: F811
    number = hall.file()
    first, other = [each["code"] for each in hall.listed({"number": number})["asked"]][:2]
    sent = hall.send(PDF, f"cases/{number}", document=first).json()
    with pytest.raises(ActionNotAllowed):
        move(hall, sent["id"], other)
    with pytest.raises(NotFound):
        move(hall, sent["id"], other, OTHER_OFFICER)
    assert move(hall, sent["id"], other, OFFICER) == other
    last = hall.call("get_case_file", number, actor=OFFICER)["history"][-1]
    assert (last["event"], last["actor"]) == ("work.document-moved", "officer")
    assert last["details"] == {"document": other, "former": first}
    hall.call("act_on_case", number, "claim", actor=replace(OFFICER, subject="erin"))
    with pytest.raises(NotPermitted):
        move(hall, sent["id"], first, OFFICER)


def test_a_moved_file_satisfies_a_correction_request(hall: Hall) -> None:  # noqa: F811
    number = hall.file()
    first, other = [each["code"] for each in hall.listed({"number": number})["asked"]][:2]
    sent = hall.send(PDF, f"cases/{number}", document=first).json()
    details = {"missing": [{"document": other}]}
    hall.call("act_on_case", number, "request_correction", actor=OFFICER, details=details)
    assert move(hall, sent["id"], other) == other
    assert hall.call("act_on_case", number, "correct")["status"] == "submitted"


def test_a_document_takes_no_more_files_than_it_may_have(hall: Hall) -> None:  # noqa: F811
    draft = hall.begin()
    first, other = [each["code"] for each in hall.listed({"draft": draft})["asked"]][:2]
    sent = hall.send(picture("JPEG", (300, 400)), f"drafts/{draft}", "a.jpg", first).json()
    max_files = next(each["most"] for each in hall.listed({"draft": draft})["asked"] if each["code"] == other)
    for _ in range(max_files):
        hall.send(PDF, f"drafts/{draft}", document=other).raise_for_status()
    with pytest.raises(InvalidInput) as refused:
        move(hall, sent["id"], other)
    assert refused.value.args[0][0]["rule"] == "file.count"
