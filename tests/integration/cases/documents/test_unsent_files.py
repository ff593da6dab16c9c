"""Files that were never sent outlive neither their case nor their account. What was sent stays."""

from datetime import timedelta

import pytest

from services.cases.account_erasure import erase_account
from services.cases.casework.applicant_questions.commands import answer_question, ask_applicant
from services.cases.documents.attachments import unsent_files
from tests.support.cases.served_case import ServedCase
from tests.support.factories.sample_files import picture

pytestmark = pytest.mark.no_retry

SENT = {"sent photo", "sent correction"}


class Uploads(ServedCase):
    def __init__(self, database):
        super().__init__(database, documents={"plan": {"name": "平面图", "required": False}})
        self.ids = {}
        self.request_and_upload("sent")
        self.do(answer_question, self.number, "见照片")
        self.act("correct", self.citizen)
        self.request_and_upload("unsent")

    def request_and_upload(self, name):
        self.now += timedelta(minutes=1)
        self.do(ask_applicant, self.number, f"{name}?", actor=self.dan)
        self.act("request_correction", missing=[{"document": "plan"}])
        files = {"file": ("photo.jpg", picture("JPEG", (30, 40)))}
        for kind, path in (("photo", "answer/photos"), ("correction", "documents?document=plan")):
            self.ids[f"{name} {kind}"] = (
                self.api(self.citizen, "POST", path, files=files).raise_for_status().json()["id"]
            )

    def stored_after(self, days):
        with self.database.transaction() as session:
            while unsent_files.sweep(session, self.now + timedelta(days=days)):
                pass
        self.work()
        return {name for name, file in self.ids.items() if file in str(self.objects)}


def test_unsent_files_end_with_their_case(cases_database):
    office = Uploads(cases_database)
    assert office.stored_after(days=400) == set(office.ids), "the case is open"
    office.act("withdraw", office.citizen)
    assert office.stored_after(days=29) == SENT | {"unsent correction"}
    assert office.stored_after(days=30) == SENT


def test_unsent_files_end_with_their_account(cases_database):
    office = Uploads(cases_database)
    with cases_database.transaction() as session:
        erase_account(session, office.citizen.subject)
    assert office.stored_after(days=0) == SENT
