"""Documents that depend on answers, over a real PostgreSQL."""

import uuid
from datetime import UTC, datetime, timedelta
from itertools import count

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput
from services.cases.archive.export import export_case
from services.cases.casework import case_actions, case_file
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core import store
from services.cases.documents.attachments.begin_upload import begin_attachment
from services.cases.documents.attachments.commands import receive_part
from services.cases.documents.attachments.store import list_handed_in
from services.cases.documents.requirements.loaders import load_for_case
from services.cases.filing.drafts.commands import save_draft
from services.cases.filing.drafts.queries import list_documents
from tests.support.cases.company_item import company_answers, company_item
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.transactions import SHIPPED, opened

ITEM = company_item()
ITEM["documents"][3]["needed"] = "acceptance"
CATALOGUE = Catalogue([*SHIPPED.all(), ServiceItem(ITEM)])
OFFICER = Actor(subject="dan", client="web", roles=("officer", "clerk"), department=ITEM["department"])
IDS = ["holder-id--k3", "holder-id--p1"]


@pytest.fixture
def do(cases_database):
    applicant, seconds = Actor(subject=str(uuid.uuid4()), client="web", acr=3), count()

    def call(function, *args, by=applicant, **kwargs):
        now = datetime(2026, 3, 2, 2, tzinfo=UTC) + timedelta(seconds=next(seconds))
        with opened(cases_database, actor=by, now=now, catalogue=CATALOGUE) as tx:
            return function(tx, *args, **kwargs)

    return call


@pytest.fixture
def number(do):
    draft = do(save_draft, str(uuid.uuid4()), "company", company_answers(), 0)["id"]
    return do(submit_draft, draft, is_whole=False)["number"]


def upload(do, target, *codes):
    for code in codes:
        file = do(begin_attachment, target, code, "scan.pdf", 9)["id"]
        outcome = {"media_type": "application/pdf", "sha256": uuid.uuid4().hex * 2}
        do(receive_part, file, 0, f"{0:012d}-{uuid.uuid4().hex[:16]}", 9, True, outcome)


def refused(function, *args, **kwargs):
    with pytest.raises(InvalidInput) as error:
        function(*args, **kwargs)
    return [each["pointer"] for each in error.value.faults]


def request(do, number, **missing):
    do(
        case_actions.act_on_case,
        number,
        "request_correction",
        by=OFFICER,
        note="请核对",
        details={"missing": [missing]},
    )


def test_only_what_applies_is_demanded_and_filed(do):
    draft = do(save_draft, str(uuid.uuid4()), "company", company_answers(situation="change"), 0)["id"]
    assert refused(do, submit_draft, draft) == [f"/documents/{code}" for code in ("old-licence", *IDS)]
    assert do(list_documents, {"draft": draft})["missing"] == ["old-licence", *IDS]
    upload(do, {"draft": draft}, "old-licence", *IDS)
    do(save_draft, draft, None, {"situation": "new", "holders-p1": None}, 1)
    number = do(submit_draft, draft)["number"]
    assert do(lambda tx: list_handed_in(tx.session, number)) == {IDS[0]}
    for code in ("holder-id", IDS[1], "charter--k3"):
        assert refused(upload, do, {"number": number}, code) == ["/document"]


def test_officer_sees_what_the_case_needs_and_may_request_any_other_document(do, number):
    file = do(case_file.get_case_file, number, by=OFFICER)
    assert [each["code"] for each in file["item"]["documents"]] == ["charter", *IDS]
    assert file["choices"]["request_correction"] == ["charter", "fire-plan", *IDS, "old-licence"]
    assert do(lambda tx: load_for_case(tx, store.load_case(tx.session, number))).lacking == IDS
    request(do, number, document="fire-plan")
    assert refused(do, case_actions.act_on_case, number, "correct", form=company_answers()) == ["/documents/fire-plan"]
    upload(do, {"number": number}, "fire-plan")
    do(case_actions.act_on_case, number, "correct", form=company_answers())
    assert [each["code"] for each in do(list_documents, {"number": number})["asked"] if each["files"]] == ["fire-plan"]


def test_correction_brings_what_it_newly_needs_and_sets_aside_the_file_of_a_removed_row(do, number):
    upload(do, {"number": number}, *IDS)
    request(do, number, document=IDS[1])
    form = company_answers(situation="change", holders=company_answers()["holders"][:1])
    assert refused(do, case_actions.act_on_case, number, "correct", form=form) == ["/documents/old-licence"]
    upload(do, {"number": number}, "old-licence", "fire-plan", "holder-id--never")
    do(case_actions.act_on_case, number, "correct", form=form)
    assert do(lambda tx: list_handed_in(tx.session, number)) == {IDS[0], "old-licence", f"_removed.3.{IDS[1]}"}
    do(case_actions.act_on_case, number, "withdraw")
    record = do(export_case, number, by=OFFICER)["record"]
    assert [file["belongs_to"] for file in record["files"] if file["is_removed"]] == [IDS[1]]
    assert IDS[1] in [document["code"] for document in record["documents"]]
