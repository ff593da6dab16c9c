"""What a member enters about themselves stays theirs, although the draft and the case are the company's."""

import uuid
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.casework import case_actions, case_file, joint_case_file
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core import contact_details
from services.cases.core.account_merge import MovedCases
from services.cases.core.joint_parts.store import load_held
from services.cases.core.store import load_case
from services.cases.documents.account_merge import merge_accounts
from services.cases.documents.attachments.begin_upload import begin_attachment
from services.cases.documents.attachments.commands import delete_attachment, receive_part
from services.cases.documents.attachments.move_file import move_attachment
from services.cases.documents.attachments.queries import get_attachment
from services.cases.documents.results.queries import get_result
from services.cases.filing.application_checks import prepare_filing
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import store as draft_store
from services.cases.filing.drafts.earlier_files import list_earlier_files
from services.cases.filing.drafts.queries import get_draft, list_documents
from services.cases.filing.drafts.renewal import renew_certificate
from services.cases.filing.joint.commands import act_on_joint_case
from services.cases.filing.submission import submit_case
from tests.support.cases.bundles import bundle_of, compiled
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import opened

COMPANY = {"name": "青竹公司", "credit_code": "91350100M000100Y43", "address": "", "representative": ""}
POSTAL = {"country": "CN", "region": "云川市", "street": "青竹路1号", "postal_code": "638000"}
SOURCE = {
    "name": "招牌许可",
    "department": "market-regulation",
    "region": "511602",
    "audience": "any",
    "promised_days": 5,
    "statutory_days": 10,
    "fee": 0,
    "asks": {
        "招牌": {
            "post_to": {"title": "邮寄地址", "known": "postal-address"},
            "home": {"title": "住址", "known": "address", "optional": True},
            "remark": {"title": "备注", "optional": True},
        }
    },
    "documents": {"card": {"name": "经办人身份证复印件", "files": 1}, "plan": {"name": "效果图", "optional": True}},
    "result": {"form": "certificate", "electronic": True, "valid_months": 12},
}
PARTS = compiled({code: SOURCE | {"code": code} for code in ("sign", "lamp")})
BUNDLE = bundle_of(PARTS, [{"item": "sign"}, {"item": "lamp", "needs": ["sign"]}])
CATALOGUE = Catalogue([ServiceItem(item) for item in (*PARTS.values(), BUNDLE)])
CLEAN = {"fault": None, "media_type": "image/png", "sha256": "ab" * 32}
HOME = "陈家巷3号"


class Caller:
    def __init__(self, database, actor, name="", id_number=""):
        self.database = database
        self.actor = actor
        self.id_number = id_number
        self.account = {"name": name, "documents": [["id_number", id_number]], "postal_address": POSTAL}
        self.account["company"] = COMPANY | {"is_deregistered": False}

    def __call__(self, command, *arguments, now=None, **options):
        account = self.account if self.actor.is_company else None
        with opened(self.database, actor=self.actor, catalogue=CATALOGUE, account=account, now=now) as tx:
            return command(tx, *arguments, **options)

    def begin(self, item="sign", **typed):
        return self(drafts.begin_draft, str(uuid.uuid4()), item, self.account, typed)["id"]

    def form(self, draft):
        return self(get_draft, draft)["draft"]["form"]

    def upload(self, draft, document):
        file = self(begin_attachment, {"draft": draft}, document, f"{self.id_number}.png", 10)["id"]
        self(receive_part, file, 0, f"{0:012}-{0:016}", 10, outcome=CLEAN)
        return file


@pytest.fixture
def first(cases_database):
    actor = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act=str(uuid.uuid4()), acr=2)
    return Caller(cases_database, actor, "李桂芳", "11010519491231002X")


@pytest.fixture
def second(cases_database, first):
    return Caller(cases_database, replace(first.actor, act="second"), "王小红", "440524188001010014")


@pytest.fixture
def officer(cases_database):
    actor = Actor("officer", "web", roles=("officer",), department="market-regulation", scopes=("cases",))
    return Caller(cases_database, actor)


def test_members_share_a_draft_except_their_personal_answers(first, second):
    draft = first.begin(home=HOME)
    before = first(get_draft, draft)["draft"]
    assert second.form(draft) == {"post_to": "云川市青竹路1号"}
    assert second(get_draft, draft)["is_new_to_member"]
    second(drafts.join_draft, draft, second.account)
    assert not second(get_draft, draft)["is_new_to_member"]
    assert first(get_draft, draft)["draft"] == before

    saved = second(drafts.save_draft, draft, None, {"remark": "加急", "full_name": "王晓红"}, 1)
    assert (saved["form"]["full_name"], saved["form"]["id_number"]) == ("王晓红", second.id_number)
    assert "home" not in saved["form"]
    assert first.form(draft) == before["form"] | {"remark": "加急"}


def test_a_colleagues_renewal_is_about_the_same_employee(first, second, officer):
    agent = {"name": "李桂芳", "verification": None}
    first.account |= agent | {"agent": agent, "is_name_confirmed": True}
    worker = {"full_name": "王铁柱", "id_number": "110101189001010016"}
    draft = first.begin(**worker)
    first.upload(draft, "card")
    number = first(submit_draft, draft)["number"]
    officer(act_as_staff, number, "accept_and_approve", versions="*")
    later = datetime.now(UTC) + timedelta(days=360)
    renewal = second(renew_certificate, f"{number}-1", second.account, now=later)["draft"]
    assert second.form(renewal).items() >= worker.items()


def test_a_clerk_continues_a_draft_as_the_member_at_the_counter(first):
    draft = first.begin(home=HOME)
    first.actor = replace(first.actor, channel="hall", act="clerk", visitor=first.actor.act)
    assert first.form(draft)["home"] == HOME
    first.actor = replace(first.actor, visitor="second")
    assert "home" not in first.form(draft)


def test_a_draft_of_release_0_5_opens_whole_and_masked(first, second):
    draft = first.begin()
    stored = replace(first(drafts.require_draft, draft), members=None)
    first(lambda tx: draft_store.update(tx.session, tx.ciphers.drafts, stored))
    shown = second.form(draft)
    assert shown["id_number"] == "*" * 14 + "002X"
    second(drafts.save_draft, draft, None, shown, 1)
    assert second(drafts.require_draft, draft).form == stored.form
    assert second(drafts.save_draft, draft, None, {"id_number": "44052418"}, None)["form"]["id_number"] == "44052418"


def test_a_colleague_files_with_their_own_number_and_id_scan(first, second, officer):
    draft = first.begin()
    card = first.upload(draft, "card")
    plan = first.upload(draft, "plan")
    assert second(get_draft, draft)["documents"]["missing"] == ["card"]
    with pytest.raises(InvalidInput, match="/documents/card"):
        second(submit_draft, draft)
    naming_it = Application("sign", PARTS["sign"]["example"], documents=[card])
    with pytest.raises(InvalidInput, match="/documents/0"):
        second(submit_case, prepare_filing(CATALOGUE, second.actor, naming_it))

    own_card = second.upload(draft, "card")
    number = second(submit_draft, draft)["number"]
    assert officer(case_file.get_case, number)["form"]["id_number"] == second.id_number
    documents = officer(list_documents, {"number": number})["asked"]
    assert [file["id"] for document in documents for file in document["files"]] == [own_card, plan]


@pytest.mark.no_retry
def test_a_colleague_neither_opens_nor_moves_nor_deletes_an_id_scan(first, second):
    draft = first.begin()
    card = first.upload(draft, "plan")
    assert second(get_attachment, card)
    first(move_attachment, card, "card", CLEAN)
    for command, *arguments in ([get_attachment], [delete_attachment], [move_attachment, "plan", CLEAN]):
        with pytest.raises(NotFound):
            second(command, card, *arguments)
    first(lambda tx: merge_accounts(tx.session, first.actor.act, "merged", [], MovedCases([], [])))
    first.actor = replace(first.actor, act="merged")
    assert first(get_attachment, card)


def test_a_case_shows_a_colleague_neither_id_nor_home_and_has_no_contact_of_the_agent(first, second, officer):
    draft = first.begin(home=HOME, telephone="13912340987")
    card = first.upload(draft, "card")
    number = first(submit_draft, draft)["number"]
    officer(act_as_staff, number, "request_correction", note="sign it")
    shown = str([second(case_file.get_case_file, number) | {"item": None}, second(list_documents, {"number": number})])
    assert first.id_number not in shown
    assert "巷" not in shown
    second(case_actions.act_on_case, number, "correct", form=second(case_file.get_case, number)["form"])
    assert officer(case_file.get_case, number)["form"]["home"] == HOME
    assert officer(get_attachment, card) == first(get_attachment, card)
    assert not any(officer(lambda tx: contact_details.load(tx, [load_case(tx.session, number)]))[number])


def test_reuse_and_renewal_offer_only_ones_own_uploads(first, second, officer):
    draft = first.begin()
    first.upload(draft, "card")
    plan = second.upload(draft, "plan")
    number = first(submit_draft, draft)["number"]
    officer(act_as_staff, number, "accept_and_approve", versions="*")
    assert list(first(list_earlier_files, {"draft": first.begin()})) == ["card"]
    certificate = second(get_result, number)["number"]
    renewal = second(renew_certificate, certificate, second.account, now=datetime.now(UTC) + timedelta(days=360))
    assert [file["id"] for file in renewal["files"]] == [plan]


def test_a_colleague_corrects_a_waiting_part_without_reading_the_id_number(first, second):
    draft = first.begin(BUNDLE["code"])
    for document in first(get_draft, draft)["documents"]["missing"]:
        first.upload(draft, document)
    assert second(get_draft, draft)["documents"]["missing"]
    number = first(submit_draft, draft)["number"]
    form = second(joint_case_file.get_part, number, "lamp")["form"]
    assert first.id_number not in str([form, second(list_documents, {"joint": number})])
    second(act_on_joint_case, number, "correct", part="lamp", form=form | {"remark": "加急"})
    stored, _ = first(lambda tx: load_held(tx, number, "lamp"))
    assert (stored["id_number"], stored["remark"]) == (first.id_number, "加急")
