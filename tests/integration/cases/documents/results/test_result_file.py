"""The file that an office issues with an approval: who may upload, replace and download it, and when."""

import hashlib
import io
from dataclasses import replace
from datetime import timedelta

import pytest
from pypdf import PdfReader

from cli.local.fakes.virus_scanner import EICAR
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from services.cases.casework import case_actions
from services.cases.documents.attachments import domain
from services.cases.documents.results import commands as results
from services.cases.rules.workflow.permissions import ANY_VERSION
from tests.support.cases.attachments import Hall
from tests.support.cases.driver import OFFICER, SUPERVISOR, CaseDriver
from tests.support.cases.erasures import erase
from tests.support.factories.sample_files import PDF
from tests.support.gateway.fakes import bearer
from tests.support.gateway.results import made

pytestmark = pytest.mark.no_retry

RIGHT, WRONG = PDF + b"% right\n", PDF + b"% wrong\n"
DIGEST = hashlib.sha256(RIGHT).hexdigest()
DAN = {"sub": OFFICER.subject, "roles": ["officer"], "department": OFFICER.department}


class Desk(CaseDriver, Hall):
    """A gateway with one submitted case."""

    versions = ANY_VERSION

    def __init__(self, database):
        super().__init__(database)
        self.number = self.file()
        self.url = f"/api/v1/cases/{self.number}/result/file"

    def take_back(self, tx, how):
        confirmed = replace(tx, asked_by=OFFICER.subject)
        if how == "revoke":
            return results.revoke(confirmed, self.number, "error", "wrong file")
        return case_actions.act_on_case(confirmed, self.number, "reopen", note="wrong file", versions=ANY_VERSION)

    def upload(self, content, claims=DAN):
        return self.client.post(self.url, files={"file": ("许可证.pdf", content)}, headers=bearer(**claims))

    def remove(self, claims=DAN):
        return self.client.request("DELETE", self.url, headers=bearer(**claims))

    def download(self):
        return self.client.get(self.url, headers=bearer(sub=self.sub))

    def page(self, actor=None):
        return self.call("get_case_file", self.number, actor=actor or self.citizen)


@pytest.fixture
def desk(cases_database):
    return Desk(cases_database)


def test_two_officers_erase_the_file_of_a_revoked_result(desk):
    file = desk.upload(WRONG).json()["id"]
    desk.act("accept_and_approve")
    with pytest.raises(ActionNotAllowed):
        erase(desk, desk.number, f"file.{file}")
    desk.do(desk.take_back, "revoke", actor=SUPERVISOR)
    erase(desk, desk.number, f"file.{file}")
    desk.work()
    assert file not in desk.objects
    record = desk.call("export_case", desk.number, False, actor=OFFICER)["record"]
    assert [erased["place"]["kind"] for erased in record["erasures"]] == ["result-file"]
    assert "file-lost" not in str(record["gaps"])


def test_approval_issues_the_last_file_and_names_its_digest(desk):
    wrong = desk.upload(WRONG).json()
    right = desk.upload(RIGHT).json()
    assert desk.upload(b"no PDF").status_code == 422
    desk.approve_anyway(action="accept_and_approve")

    assert (desk.upload(WRONG).status_code, desk.remove().status_code) == (409, 409)
    assert desk.client.request("DELETE", f"/api/v1/documents/{right['id']}", headers=bearer(**DAN)).status_code == 409
    desk.now += timedelta(days=4000)
    desk.work()
    assert wrong["id"] not in desk.objects
    assert desk.download().content == RIGHT
    printed = desk.call("download_result", desk.number, "en", None)
    assert DIGEST in "".join(page.extract_text() for page in PdfReader(io.BytesIO(made(printed))).pages)
    verified = desk.call("get_verification", printed["code"], actor=Actor("", "web"))
    assert (verified["file_sha256"], verified["documents"]) == (DIGEST, [])


def test_applicant_sees_nothing_before_the_approval(desk):
    before = desk.page()
    file = desk.upload(RIGHT).json()

    assert desk.page() == before
    assert (desk.download().status_code, desk.get(file["id"]).status_code) == (404, 404)
    assert desk.page(SUPERVISOR)["result_file"]["id"] == file["id"]
    assert desk.get(file["id"], **DAN).content == RIGHT


@pytest.mark.parametrize("how", ["revoke", "reopen"])
def test_only_the_office_reads_the_file_of_a_revoked_result(desk, how):
    file = desk.upload(WRONG).json()
    desk.approve_anyway(action="accept_and_approve")
    desk.do(desk.take_back, how, actor=SUPERVISOR)

    assert (desk.download().status_code, desk.get(file["id"]).status_code) == (409, 404)
    assert desk.get(file["id"], **DAN).content == WRONG


def test_second_approval_does_not_inherit_the_file(desk):
    desk.upload(WRONG).raise_for_status()
    desk.approve_anyway(action="accept_and_approve")
    desk.do(desk.take_back, "reopen", actor=SUPERVISOR)
    desk.approve_anyway(action="accept_and_approve")
    assert desk.download().status_code == 404

    desk.do(desk.take_back, "reopen", actor=SUPERVISOR)
    desk.upload(RIGHT).raise_for_status()
    desk.approve_anyway(action="accept_and_approve")
    assert desk.download().content == RIGHT


def test_refusal_discards_the_file(desk):
    file = desk.upload(RIGHT).json()
    desk.act("accept_and_refuse")
    desk.work()
    assert desk.download().status_code == 404
    assert file["id"] not in desk.objects


def test_only_the_officer_who_has_the_case_changes_its_file(desk):
    desk.act("claim")
    others = [{"sub": desk.sub}, {"sub": "carol", "roles": ["clerk"]}, DAN | {"sub": "mei"}, {"sub": "stranger"}]
    assert [desk.upload(RIGHT, each).status_code for each in others] == [403, 403, 403, 404]
    assert [desk.remove(each).status_code for each in others] == [403, 403, 403, 404]
    assert desk.send(RIGHT, f"cases/{desk.number}", document="_result").status_code == 422


def test_a_page_replaces_no_file_of_a_colleague_that_it_has_not_shown(desk):
    right = desk.upload(RIGHT).json()["id"]

    def begin(shown, actor):
        return desk.call("begin_attachment", {"result": desk.number, "shown": shown}, "", "a.pdf", 10, actor=actor)

    with pytest.raises(ActionNotAllowed):
        begin("", SUPERVISOR)
    assert begin(right, SUPERVISOR)["id"]
    assert begin("", OFFICER)["id"]


def test_a_page_approves_only_with_the_file_that_it_has_shown_or_sent(desk):
    def approve(shown):
        digest = desk.page(OFFICER)["result_draft"]["digest"]
        return desk.approve_anyway(action="accept_and_approve", result={"digest": digest, "shown_file": shown})

    right = desk.upload(RIGHT).json()["id"]
    desk.upload(WRONG, DAN | {"sub": "mei"}).raise_for_status()
    for shown in (right, ""):
        with pytest.raises(InvalidInput, match="draftChanged"):
            approve(shown)
    desk.remove().raise_for_status()
    with pytest.raises(InvalidInput, match="draftChanged"):
        approve(right)

    desk.upload(RIGHT).raise_for_status()
    approve("")
    assert desk.download().content == RIGHT


def test_file_that_has_not_passed_its_check_stops_the_approval(desk):
    desk.scanner.is_down = True
    desk.upload(PDF + b"% " + EICAR).raise_for_status()
    with pytest.raises(InvalidInput, match="received"):
        desk.approve_anyway(action="accept_and_approve")

    desk.scanner.is_down = False
    desk.now += timedelta(minutes=5)
    desk.work()
    with pytest.raises(InvalidInput, match="refused"):
        desk.approve_anyway(action="accept_and_approve")

    assert desk.page()["case"]["status"] == "submitted"
    desk.remove().raise_for_status()
    assert desk.approve_anyway(action="accept_and_approve")["decision"] == "approved"


def test_upload_that_ends_after_the_approval_is_refused(desk):
    begun = desk.call("begin_attachment", {"result": desk.number}, "", "late.pdf", 10, actor=OFFICER)
    desk.approve_anyway(action="accept_and_approve")
    with pytest.raises(ActionNotAllowed):
        desk.call("receive_part", begun["id"], 0, f"{0:012}-{0:016}", 10, actor=OFFICER)


def test_result_file_is_outside_the_quota_of_the_applicant(desk, monkeypatch):
    monkeypatch.setattr(domain, "MAX_FILES", 1)
    assert desk.upload(WRONG).status_code == 201
    assert desk.send(PDF, f"cases/{desk.number}").status_code == 201
    assert desk.upload(RIGHT).status_code == 201
