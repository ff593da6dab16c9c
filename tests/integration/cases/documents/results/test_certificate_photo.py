"""The photo that a certificate shows: it has to be a file, and staff can ask for it without another correction."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.casework import case_actions, one_step_decision
from services.cases.casework.case_file import get_result_draft
from services.cases.documents.attachments import commands as attachments
from services.cases.documents.attachments import store as files
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.results import commands as result_commands
from services.cases.documents.results import photos
from services.cases.documents.results import queries as results
from services.cases.documents.results.rate_limits import ResultKeys
from services.cases.lists import worklist
from services.cases.lists.my_cases import at_counter
from tests.support.cases.driver import CLERK, NOW, OFFICER, CaseDriver
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_id_number

KEYS = ResultKeys("k" * 43)


class Case(CaseDriver):
    """A residence permit that a client at a counter has filed and accepted, with all originals seen and no file."""

    note = None

    def __init__(self, database):
        super().__init__(database)
        documents = [each["code"] for each in self.describe(self.item)["documents"] if each["required"]]
        self.counter = replace(self.citizen, act="carol", client="hall", channel="hall")
        self.number = self.file(actor=self.counter, seen=documents, id_number=new_id_number())
        self.act("accept", CLERK, seen=documents)

    def take_photo(self, at=NOW, status="clean"):
        about = (str(uuid.uuid4()), self.citizen.subject, None, self.number, "photo", "a.jpg", 1, 1, (), "uploading")
        photo = Attachment(*about, *[None] * 3, "hall", at, at)
        with self.database.transaction() as session:
            files.insert(session, CIPHERS.files, photo)
            if status != "uploading":
                files.save_received(session, replace(photo, status="received"), None)
            if status == "clean":
                files.save_checked(session, photo.id, {"media_type": "image/jpeg", "sha256": "00" * 32}, at)
        return photo.id

    def find_damaged(self, photo, error="broken"):
        return self.do(attachments.save_checked, photo, {"fault": error}, actor=SYSTEM)["status"]

    def requests(self):
        return [each["event"] for each in self.read_case()["history"]].count("case.photo-requested")


@pytest.fixture
def case(cases_database):
    return Case(cases_database).given(supplies=())


@pytest.mark.parametrize("action", ["approve", "accept_and_approve"])
def test_a_case_is_approved_only_with_the_photo(case, action):
    command = one_step_decision.decide_at_once if action == "accept_and_approve" else case_actions.act_on_case
    with pytest.raises(InvalidInput) as refused:
        case.do(command, case.number, action, actor=OFFICER, versions="*")
    assert [(error["pointer"], error["rule"]) for error in refused.value.faults] == [("/documents/photo", "printed")]
    assert case.read_case()["case"]["status"] == "accepted"
    case.take_photo()
    case.do(command, case.number, action, actor=OFFICER, versions="*")
    assert case.do(results.get_result, case.number, None)["photo"]


def test_the_draft_has_the_photo_that_is_printed(case):
    case.take_photo(NOW - timedelta(minutes=5))
    newer = case.take_photo()
    assert case.do(get_result_draft, case.number, actor=OFFICER)["photo"] == newer
    case.do(case_actions.act_on_case, case.number, "approve", actor=OFFICER, versions="*")
    assert case.do(results.get_result, case.number, None)["photo"] == newer


def approve_draft(case, draft):
    case.act("approve", OFFICER, details={"result": {"digest": draft["digest"]}})


@pytest.mark.parametrize(("status", "rule"), [("clean", "draftChanged"), ("received", "photoUnchecked")])
def test_a_photo_that_arrives_while_the_page_is_open_stops_the_approval(case, status, rule):
    case.take_photo(NOW - timedelta(minutes=5))
    draft = case.do(get_result_draft, case.number, actor=OFFICER)
    case.take_photo(status=status)
    with pytest.raises(InvalidInput) as refused:
        approve_draft(case, draft)
    assert [fault["rule"] for fault in refused.value.faults] == [rule]


def test_an_upload_cannot_replace_the_photo_after_the_approval(case):
    seen = case.take_photo(NOW - timedelta(minutes=5))
    case.take_photo(status="uploading")
    approve_draft(case, case.do(get_result_draft, case.number, actor=OFFICER))
    assert case.do(results.get_result, case.number, None)["photo"] == seen
    with case.database.transaction() as session:
        assert [file.id for file in files.list_of_case(session, CIPHERS.files, case.number)] == [seen]


def test_an_original_that_was_seen_is_no_photo(case):
    assert case.read_case()["documents"]["missing"] + case.read_case()["documents"]["may_follow"] == ["photo"]
    # the whole list has cases of other tests
    officer = replace(OFFICER, subject=str(uuid.uuid4()))
    case.act("claim", officer)
    [listed] = case.do(worklist.list_work, actor=officer, shown="mine", cursor=None, limit=None, name=None)["items"]
    assert (listed["number"], listed["lacking"]) == (case.number, 1)


def test_asking_for_the_photo_is_no_correction_and_ends_nothing(case):
    before = case.read_case()["case"]
    case.do(photos.ask_for_photo, case.number, actor=OFFICER)
    case.do(photos.ask_for_photo, case.number, actor=OFFICER)
    after = case.read_case()
    assert case.requests() == 1, "a second press asks nobody again"
    assert after["case"] | {"sequence": 0, "updated_at": 0} == before | {"sequence": 0, "updated_at": 0}
    assert "request_correction" in after["actions"]
    assert after["case"]["answer_by"] is None
    case.do(photos.ask_for_photo, case.number, actor=OFFICER, at=NOW + timedelta(days=2))
    assert case.requests() == 2


def test_nobody_asks_for_a_photo_that_is_there(case):
    stranger = replace(OFFICER, subject="eve", department="market-regulation")
    for actor, error in ((stranger, NotFound), (case.citizen, NotPermitted)):
        with pytest.raises(error):
            case.do(photos.ask_for_photo, case.number, actor=actor)
    case.take_photo()
    with pytest.raises(ActionNotAllowed):
        case.do(photos.ask_for_photo, case.number, actor=OFFICER)


def test_the_counter_takes_the_photo_when_the_person_is_there(case):
    [offered] = case.do(at_counter.get_counter, actor=case.counter)
    assert (offered["next"], [each["code"] for each in offered["papers"]]) == ("photo", ["photo"])
    case.take_photo()
    [offered] = case.do(at_counter.get_counter, actor=case.counter)
    assert offered["next"] == "wait"


def test_for_a_photo_that_turns_out_to_be_damaged_another_one_is_asked_for(case):
    damaged = case.take_photo()
    assert case.find_damaged(damaged, "image-size") == "clean", "only a damaged picture cannot be printed for ever"
    assert case.find_damaged(damaged) == "refused"
    with pytest.raises(InvalidInput):
        case.act("approve", OFFICER)
    case.do(photos.ask_for_photo, case.number, actor=OFFICER)
    case.take_photo()
    case.act("approve", OFFICER)
    printed = case.do(result_commands.download_result, KEYS, case.number, "en", None)
    assert printed["photo"]["id"] != damaged


def test_a_certificate_is_never_made_without_the_photo_that_it_had(case):
    photo = case.take_photo()
    case.act("approve", OFFICER)
    case.find_damaged(photo)
    printed = case.do(result_commands.download_result, KEYS, case.number, "en", None)
    assert printed["photo"]["id"] == photo, "the gateway finds again that it cannot be printed"
    assert case.do(results.get_result, case.number, None)["photo"] is None
    assert photo not in case.do(attachments.take_unwanted, actor=SYSTEM)
