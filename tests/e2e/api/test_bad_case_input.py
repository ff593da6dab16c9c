"""Bad input about cases, over the API as anybody sends it: a clear error response, and nothing half saved.

The rows of tests/bad_inputs.md.
"""

from __future__ import annotations

import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

import httpx2
import pytest

from cli.demo.staff_actions import hand_in_photo
from tests.support.e2e.problem_details import problem_of
from tests.support.factories import sample_files
from tests.support.factories.case_actions import DECISIONS, act_and_confirm

pytestmark = pytest.mark.replicated("cases")

ITEM = "residence-permit"
CASES = "/api/v1/cases"


def seen(people, number: str | None = None) -> Any:
    """Return everything that the citizen can see and that a request may have changed: their cases, their drafts, and
    the history of one case."""
    citizen = people.sign_in("citizen")
    mine = citizen.get(CASES, params={"limit": 50}).json()["items"]
    drafts = citizen.get("/api/v1/drafts").json()["items"]
    return mine, drafts, people.history(number) if number else []


@contextmanager
def nothing_saved(people, number: str | None = None):
    before = seen(people, number)
    yield
    assert seen(people, number) == before


def filing(people, **more: Any) -> dict[str, Any]:
    return {"item": ITEM, "form": people.example(ITEM)} | more


def pointers(problem: dict[str, Any]) -> list[str]:
    return [each["pointer"] for each in problem["errors"]]


@pytest.mark.bad_input("a service item that does not exist")
def test_an_unknown_item_is_404(people):
    with nothing_saved(people):
        problem_of(people.sign_in("citizen").post(CASES, json=filing(people, item="no-such-item")), 404)


@pytest.mark.bad_input("the form of an older version")
def test_the_form_of_an_older_version_is_409(people):
    with nothing_saved(people):
        problem = problem_of(people.sign_in("citizen").post(CASES, json=filing(people, item_version=1)), 409)
    assert problem["item_version"] > 1


@pytest.mark.bad_input("a form that breaks its schema")
def test_a_form_that_breaks_its_schema_is_422(people):
    form = people.example(ITEM) | {"id_number": "11010519491231002", "unknown": 1}
    with nothing_saved(people):
        problem = problem_of(people.sign_in("citizen").post(CASES, json=filing(people, form=form)), 422)
    assert set(pointers(problem)) == {"/form/id_number", "/form/unknown"}


@pytest.mark.bad_input("a required document is missing")
def test_missing_or_unknown_documents_are_422(people):
    citizen = people.sign_in("citizen")
    with nothing_saved(people):
        problem = problem_of(citizen.post(CASES, json=filing(people, documents=[])), 422)
        assert pointers(problem) == ["/documents/identity-card"]
        problem = problem_of(citizen.post(CASES, json=filing(people, documents=[str(uuid.uuid4())])), 422)
        assert pointers(problem) == ["/documents/0"]


BOMB = sample_files.docx(word__a=bytes(20 * sample_files.MEGABYTE))


@pytest.mark.bad_input("an archive or picture that would be huge when unpacked (a decompression bomb)")
@pytest.mark.bad_input(
    "a file with a forbidden type, a wrong extension, missing bytes or a password, or two files joined into one"
)
@pytest.mark.parametrize(
    ("content", "name", "detail"),
    [
        (b"MZ\x90\x00 a program", "scan.pdf", "this type"),
        (BOMB, "plan.docx", "unpack"),
        (sample_files.docx(word__embeddings__a=BOMB), "plan.docx", "unpack"),
        (sample_files.polyglot(sample_files.PDF, BOMB), "scan.pdf", "damaged"),
        (sample_files.polyglot(sample_files.PDF, sample_files.container(a=b"x"), b"%%EOF\n"), "scan.pdf", "compressed"),
        (sample_files.picture(), "photo.pdf", "ending"),
        (b"\0\0\0\x18ftypheic\0\0\0\0mif1heic", "IMG_1.jpg", "HEIC"),
    ],
    ids=["program", "bomb", "bomb in a document", "bomb behind a document", "two in one", "misnamed", "heic"],
)
def test_an_unacceptable_file_is_422_and_not_stored(people, content, name, detail):
    citizen = people.sign_in("citizen")
    draft = citizen.post("/api/v1/drafts", json={"item": "sole-trader", "form": {}}).raise_for_status().json()["id"]
    path = f"/api/v1/drafts/{draft}/documents"
    try:
        upload = {"document": (None, "premises"), "file": (name, content, "application/pdf")}
        problem = problem_of(citizen.post(path, files=upload, headers={"Accept-Language": "en"}), 422)
        assert pointers(problem) == ["/file"]
        assert detail in problem["errors"][0]["detail"]
        assert not any(each["files"] for each in citizen.get(path).json()["asked"])
    finally:
        citizen.delete(f"/api/v1/drafts/{draft}")


@pytest.fixture
def case(people) -> str:
    number: str = people.file("citizen").json()["number"]
    return number


@pytest.mark.bad_input("two officers who decide at once")
@pytest.mark.no_retry
def test_of_two_concurrent_decisions_one_wins_and_the_other_gets_412(people, case):
    hand_in_photo(people.sign_in("citizen"), case)
    people.act("clerk", case, "accept").raise_for_status()
    officer = people.sign_in("officer")
    version = officer.get(f"{CASES}/{case}").headers["ETag"]
    start = threading.Barrier(2)

    def decide(action: str) -> httpx2.Response:
        start.wait()
        return act_and_confirm(officer, case, action, note="decided", headers={"If-Match": version})

    with ThreadPoolExecutor(2) as pool:
        responses = sorted(pool.map(decide, ["approve", "refuse"]), key=lambda each: each.status_code)
    assert responses[0].status_code == 200
    problem_of(responses[1], 412)
    decided = [each["event"] for each in people.history(case)][2:]
    assert decided == [f"case.{responses[0].json()['decision']}", "case.closed"]
    assert responses[1].headers["ETag"] == responses[0].headers["ETag"]


@pytest.mark.parametrize("action", DECISIONS)
def test_a_decision_without_a_version_is_428(people, case, action):
    with nothing_saved(people, case):
        body = {"action": action, "note": "decided"}
        problem = problem_of(people.sign_in("officer").post(f"{CASES}/{case}/actions", json=body), 428)
    assert "If-Match" in problem["detail"]


@pytest.mark.bad_input("an action by the wrong department")
@pytest.mark.no_retry
def test_an_action_by_the_wrong_department_is_403(people, case):
    with nothing_saved(people, case):
        for action in ("accept", "claim", "refuse", "request_correction"):
            problem_of(people.act("officer2", case, action, note="x"), 403)


@pytest.mark.bad_input("the same idempotency key for two filings whose answers or documents differ")
@pytest.mark.no_retry
def test_an_idempotency_key_reused_for_another_request_is_422(people):
    key = {"Idempotency-Key": str(uuid.uuid4())}
    citizen = people.sign_in("citizen")
    number = citizen.post(CASES, json=filing(people), headers=key).raise_for_status().json()["number"]
    other = people.example(ITEM) | {"telephone": "13800000001"}
    with nothing_saved(people, number):
        problem_of(citizen.post(CASES, json=filing(people, form=other), headers=key), 422)
        problem_of(citizen.post(CASES, json=filing(people, item="elderly-card"), headers=key), 422)
        problem_of(citizen.post(CASES, json=filing(people, documents=[]), headers=key), 422)
    assert citizen.post(CASES, json=filing(people), headers=key).json()["number"] == number
    # the response was lost, and another version was published before the request is retried
    assert citizen.post(CASES, json=filing(people, item_version=1), headers=key).json()["number"] == number


@pytest.mark.bad_input("a deadline for the applicant that is invalid, in the past, or over a year ahead")
@pytest.mark.parametrize("day", ["2027-02-30", "2027-02-29", "2027-13-01", "30.02.2027", "2020-01-02", "2099-01-02"])
def test_an_invalid_or_out_of_range_correction_deadline_is_422(people, case, day):
    with nothing_saved(people, case):
        problem = problem_of(people.act("clerk", case, "request_correction", note="x", until=day), 422)
    assert pointers(problem) == ["/until"]
