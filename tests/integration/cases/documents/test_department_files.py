"""A department's own system hands in files for the documents that the department has, and retries if it gets no
response. The gateway has a real store, and uses the real commands of `cases`."""

import base64
import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest
from sqlalchemy import text

from onehall.contracts.actors import WORK_SCOPE, Actor
from services.cases.casework import case_actions
from services.cases.core import store
from services.cases.core.base import rpc_in_transaction
from services.cases.core.handling import assignable_officers
from services.cases.documents.attachments import begin_upload, commands
from services.cases.integrations.case_system_officials.commands import hand_in_for_official
from services.cases.service import CasesService
from tests.support.cases.attachments import BYTES, TUS, Hall
from tests.support.cases.driver import OFFICER, CaseDriver
from tests.support.checks.replicated_commits import awaits_replication
from tests.support.factories.sample_files import PDF
from tests.support.gateway.fakes import bearer
from tests.support.gateway.pictures import taken
from tests.support.servers.processes import wait_until

ITEM = "birth-registration"
OURS, THEIRS = "marriage-certificate", "household-register"
OUYANG = {"official_id": "8017", "official_name": "欧阳明"}


class CaseOfSystem(CaseDriver, Hall):
    note = None
    versions = "*"

    def __init__(self, database):
        super().__init__(database)
        self.system = f"system-{uuid.uuid4()}"
        self.as_system = Actor(self.system, self.system, department=OFFICER.department, scopes=(WORK_SCOPE,))
        self.do(assignable_officers.remember, actor=self.as_system)
        self.number = self.file(ITEM)
        self.give(self.system)

    def give(self, system):
        self.act("assign", to=system)

    def hand_in(self, name="report.pdf", document=OURS, key=None, fields=OUYANG, content=PDF, **claims):
        """Send a file as a generated client does: the other fields follow it."""
        default_claims = {
            "sub": self.system,
            "client_id": self.system,
            "scope": WORK_SCOPE,
            "department": OFFICER.department,
        }
        parts = [
            ("file", (name, content, "application/pdf")),
            *((each, (None, value)) for each, value in fields.items()),
        ]
        headers = bearer(**(default_claims | claims)) | ({"Idempotency-Key": key} if key else {})
        return self.client.post(
            f"/api/v1/cases/{self.number}/documents?document={document}", files=parts, headers=headers
        )

    def names(self, document=OURS):
        """Return the names of the files for a document, as the applicant sees them."""
        [requested] = [each for each in self.listed({"number": self.number})["asked"] if each["code"] == document]
        return [each["name"] for each in requested["files"]]


@pytest.fixture
def office(cases_database):
    office = CaseOfSystem(cases_database)
    yield office
    # remove what was refused, because the tests of other files count what is in the store
    office.work()


def test_an_upload_by_a_system_takes_two_rpcs(office):
    office.calls.clear()
    response = office.hand_in()
    assert response.status_code == 201, response.text
    assert office.calls == ["cases.begin_attachment", "cases.hand_in_for_official"]
    assert (response.json()["status"], office.names()) == ("clean", ["report.pdf"])
    # it belongs to the department, so its applicant cannot delete it
    assert (
        office.client.request(
            "DELETE", f"/api/v1/documents/{response.json()['id']}", headers=bearer(sub=office.sub)
        ).status_code
        == 404
    )


@pytest.mark.bad_input("a department's system resends an action or a file with the same `Idempotency-Key`")
def test_an_upload_is_idempotent_by_its_key(office):
    first, second = (office.hand_in(key="17") for _ in range(2))
    assert (first.json()["id"], second.status_code) == (second.json()["id"], 201)
    assert office.names() == ["report.pdf"]
    assert office.hand_in("other.pdf", key="17").status_code == 422
    assert office.hand_in(key="17", content=PDF + b"\n").status_code == 422
    assert office.hand_in("other.pdf", key="18").status_code == 201
    assert sorted(office.names()) == ["other.pdf", "report.pdf"]


def test_a_departments_photo_keeps_its_metadata(office):
    sent = taken("JPEG").getvalue()
    assert office.get(office.hand_in("site.jpg", content=sent).json()["id"]).content == sent


def test_a_retried_upload_succeeds_after_the_case_has_ended(office):
    first = office.hand_in(key="17")
    office.act("withdraw", office.citizen)
    again = office.hand_in(key="17")
    assert (again.status_code, again.json()["id"]) == (201, first.json()["id"])
    assert office.hand_in(key="18").status_code == 409


def test_a_retried_upload_succeeds_after_the_case_was_taken_back(office):
    first = office.hand_in(key="17")
    office.act("release")
    again = office.hand_in(key="17")
    assert (again.status_code, again.json()["id"]) == (201, first.json()["id"])
    assert office.hand_in(key="18").status_code == 403


def test_an_interrupted_upload_restarts(office):
    begun = ({"number": office.number}, OURS, "report.pdf", 1_000)
    office.call("begin_attachment", *begun, actor=office.as_system, idempotency_key="17")
    assert office.hand_in(key="17").status_code == 201
    assert office.names() == ["report.pdf"]


def test_a_concurrent_retry_waits_and_returns_the_first_upload(office, monkeypatch):
    waits_for_me = text("SELECT count(*) FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))")
    sent = ({"number": office.number}, OURS, "report.pdf", len(PDF))
    again = []

    def arrive_and_send_again(tx, *arguments):
        file = hand_in_for_official(tx, *arguments)
        again.append(pool.submit(office.call, "begin_attachment", *sent, actor=office.as_system, idempotency_key="17"))
        wait_until("the second request waits for the first", lambda: tx.session.execute(waits_for_me).scalar())
        return file

    monkeypatch.setattr(CasesService, "hand_in_for_official", rpc_in_transaction(arrive_and_send_again))
    with ThreadPoolExecutor(1) as pool:
        first = office.hand_in(key="17").json()
    second = again[0].result()
    assert (second["id"], second.get("is_there")) == (first["id"], True)
    assert office.names() == ["report.pdf"]


def test_uploads_of_applicants_are_idempotent_too(office):
    by_applicant = {"sub": office.sub, "client_id": "web", "scope": "cases", "department": None}
    for _ in range(2):
        response = office.hand_in("card.pdf", THEIRS, key="17", fields={}, **by_applicant)
        assert response.status_code == 201, response.text
    assert office.names(THEIRS) == ["card.pdf"]


@pytest.mark.parametrize(
    ("sent", "pointer"),
    [
        ({"document": THEIRS}, "/document"),
        ({"fields": {}}, "/official"),
        ({"fields": OUYANG | {"official_id": "13800138000"}}, "/official/id"),
    ],
)
def test_an_invalid_upload_gets_422_with_a_pointer_and_stores_nothing(office, sent, pointer):
    response = office.hand_in(**sent)
    assert (response.status_code, [each["pointer"] for each in response.json()["errors"]]) == (422, [pointer])
    assert office.names() == office.names(THEIRS) == []


def test_a_case_that_was_taken_back_gets_no_file(office, monkeypatch):
    office.act("release")
    assert office.hand_in().json()["needs"] == "assignment"
    # while the file is on its way, too
    office.give(office.system)

    def take_back(tx, *sent):
        begun = begin_upload.begin_attachment(tx, *sent)
        case_actions.act_on_case(tx.acting_as(OFFICER), office.number, "release", versions="*")
        return begun

    monkeypatch.setattr(CasesService, "begin_attachment", rpc_in_transaction(take_back))
    assert office.hand_in().status_code == 403
    assert office.names() == []


def test_officers_cannot_take_a_case_back_between_the_check_and_the_file(office, cases_database, monkeypatch):
    save_part, locked = commands.save_part, []

    def save_after_the_officer(*sent, **more):
        with cases_database.transaction() as other:
            locked.append(store.try_lock_case(other, office.number))
        return save_part(*sent, **more)

    monkeypatch.setattr(commands, "save_part", save_after_the_officer)
    assert office.hand_in().status_code == 201
    assert locked == [None], "whoever changes the case has to wait"


def test_a_system_cannot_use_resumable_uploads_which_name_no_official(office):
    token = bearer(sub=office.system, client_id=office.system, scope=WORK_SCOPE, department=OFFICER.department)
    about = {"case": office.number, "document": OURS, "filename": "report.pdf"}
    metadata = ",".join(f"{name} {base64.b64encode(value.encode()).decode()}" for name, value in about.items())
    begun = office.client.post(
        "/api/v1/uploads", headers=token | TUS | {"Upload-Length": str(len(PDF)), "Upload-Metadata": metadata}
    )
    assert (begun.status_code, office.names()) == (422, [])
    assert "official_id" in begun.json()["errors"][0]["detail"]
    # nor does the rest of a file whose first request was interrupted
    left = office.call(
        "begin_attachment", {"number": office.number}, OURS, "report.pdf", len(PDF), actor=office.as_system
    )
    headers = token | TUS | {name.replace("_", "-"): value for name, value in BYTES.items()} | {"Upload-Offset": "0"}
    response = office.client.request("PATCH", f"/api/v1/uploads/{left['id']}", content=PDF, headers=headers)
    assert (response.status_code, left["id"] in office.objects) == (422, False)


def test_a_retried_upload_awaits_replication(office):
    office.hand_in(key="17")
    with awaits_replication():
        assert office.hand_in(key="17").status_code == 201
