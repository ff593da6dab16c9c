"""A document of a joint case is handed in once. Every part that asks for it can read it, and nobody else can."""

import uuid
from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound
from services.cases.casework import joint_case_file
from services.cases.core import store as case_store
from services.cases.core.locking_and_history import lock
from services.cases.documents.attachments import commands, queries, store
from services.cases.filing.drafts import queries as draft_queries
from services.cases.rules.workflow.correction_history import documents_seen
from tests.support.cases.attachments import Hall
from tests.support.cases.driver import NOW
from tests.support.cases.joint import CARD, CATALOGUE, INSURANCE, OFFICERS, REGISTRATION, Birth
from tests.support.cases.transactions import transaction
from tests.support.factories.sample_files import PDF
from tests.support.gateway.fakes import bearer

CARDS, REGISTER, PHOTOGRAPH = "parents-identity-cards", "household-register", "photograph"
FORM = dict(CATALOGUE.get("birth").description["example"])


@pytest.fixture
def birth(cases_database):
    return Filed(cases_database, Actor(subject=str(uuid.uuid4()), client="web"))


class Filed(Birth):
    def save_draft(self, **answers):
        return self.begin(**FORM | answers)

    def submit(self, draft, *seen, by=None):
        filed = self.call("submit_from_draft", draft, options={"seen": seen}, actor=by)["case"]
        self.number = filed["number"]
        return filed

    def files_of(self, item, actor=None):
        """Map each document to the ids of its files, as somebody who reads the part sees them."""
        return self.files_in({"number": self.parts()[item]["number"]}, actor)

    def files_in(self, target, actor=None):
        with self.database.transaction() as session:
            shown = draft_queries.list_documents(
                transaction(session, actor or self.citizen, catalogue=CATALOGUE), target
            )
        return {each["code"]: [file["id"] for file in each["files"]] for each in shown["asked"] if each["files"]}

    def read_file(self, file, actor):
        with self.database.transaction() as session:
            return queries.get_attachment(transaction(session, actor, catalogue=CATALOGUE), file)


def test_an_upload_is_not_blocked_by_the_lock_on_a_part(birth):
    """The upload and the action lock the case and the joint case in a different order, and must not wait for each
    other."""
    birth.file()
    with birth.database.transaction() as session:
        assert lock(session, birth.parts()[REGISTRATION]["number"])
        birth.upload({"joint": birth.number}, CARDS)
    assert birth.files_of(REGISTRATION)[CARDS]


def test_a_document_of_several_parts_is_handed_in_once_and_each_department_has_it(birth):
    draft = birth.save_draft()
    cards = birth.upload({"draft": draft}, CARDS)
    register = birth.upload({"draft": draft}, REGISTER)
    birth.submit(draft)
    assert birth.files_of(REGISTRATION) == {CARDS: [cards], REGISTER: [register]}
    assert birth.files_of(INSURANCE) == {CARDS: [cards]}, "both parts have the same file, not a copy"
    assert birth.count("SELECT count(*) FROM attachments WHERE joint = :number") == 2
    for department in ("civil-affairs", "medical-insurance"):
        assert birth.read_file(cards, OFFICERS[department])["id"] == cards
    with pytest.raises(NotFound):
        birth.read_file(register, OFFICERS["medical-insurance"])
    with pytest.raises(NotFound):
        birth.read_file(cards, OFFICERS["human-resources"])
    with pytest.raises(NotFound):
        birth.read_file(cards, Actor(subject="zoe", client="web"))


def test_an_original_at_the_counter_counts_for_every_part_that_asks_for_it(birth):
    clerk = replace(birth.citizen, client="hall", channel="hall", act="clerk-1", hall="civic-centre")
    draft = birth.save_draft()
    for actor, code in ((birth.citizen, CARDS), (clerk, "nothing")):
        with pytest.raises(InvalidInput) as refusal:
            birth.submit(draft, code, by=actor)
        assert refusal.value.faults[0]["pointer"].startswith("/seen")
    birth.submit(draft, CARDS, PHOTOGRAPH, by=clerk)
    with birth.database.transaction() as session, pytest.raises(NotFound) as filed:
        draft_queries.get_draft(transaction(session, birth.citizen, catalogue=CATALOGUE), draft)
    assert filed.value.args == ("draft", draft, "joint case", birth.number)
    with birth.database.transaction() as session:
        parts = birth.parts()
        assert documents_seen(case_store.load_history(transaction(session), parts[REGISTRATION]["number"])).keys() == {
            CARDS
        }
        assert documents_seen(case_store.load_history(transaction(session), parts[INSURANCE]["number"])).keys() == {
            CARDS
        }
        whole = draft_queries.list_documents(
            transaction(session, birth.citizen, catalogue=CATALOGUE), {"joint": birth.number}
        )
    assert whole["seen"] == [CARDS, PHOTOGRAPH]
    assert CARDS not in whole["missing"]
    birth.decide(REGISTRATION)
    with birth.database.transaction() as session:
        begun_later = documents_seen(
            case_store.load_history(transaction(session), birth.parts()[CARD]["number"])
        ).keys()
    assert begun_later == {PHOTOGRAPH}


def test_the_draft_asks_for_what_the_answers_call_for_and_is_filed_with_it(birth):
    def requested_documents(draft):
        with birth.database.transaction() as session:
            item = draft_queries.get_draft(transaction(session, birth.citizen, catalogue=CATALOGUE), draft)["item"]
        return {each["code"]: [part["item"] for part in each["items"]] for each in item["documents"]}

    alone = requested_documents(birth.save_draft(with_card=False, card_delivery=None))
    assert alone == {REGISTER: [REGISTRATION], CARDS: [REGISTRATION, INSURANCE]}
    draft = birth.save_draft()
    assert requested_documents(draft)[PHOTOGRAPH] == [CARD]
    with pytest.raises(InvalidInput) as refusal:
        birth.submit(draft)
    assert [error["pointer"] for error in refusal.value.faults] == [f"/documents/{CARDS}"]
    with birth.database.transaction() as session:
        assert (
            joint_case_file.list_joint_cases(transaction(session, birth.citizen, catalogue=CATALOGUE), None, None)[
                "items"
            ]
            == []
        )


def test_a_later_upload_reaches_every_part_that_needs_it_even_one_that_starts_later(birth):
    birth.file()
    cards = birth.upload({"number": birth.parts()[INSURANCE]["number"]}, CARDS)
    assert birth.files_of(REGISTRATION) == {CARDS: [cards]}
    photograph = birth.upload({"joint": birth.number}, PHOTOGRAPH)
    assert birth.files_in({"joint": birth.number}) == {CARDS: [cards], PHOTOGRAPH: [photograph]}
    assert PHOTOGRAPH not in birth.files_of(REGISTRATION)
    birth.decide(REGISTRATION)
    assert birth.files_of(CARD, OFFICERS["human-resources"]) == {PHOTOGRAPH: [photograph]}


def test_a_filing_attaches_draft_uploads_idempotently_and_refuses_unknown_ones(birth):
    cards = birth.upload({"draft": birth.save_draft()}, CARDS)

    birth.number = birth.submit_form(documents=[cards], key="k")["number"]
    assert birth.submit_form(documents=[cards], key="k")["number"] == birth.number
    assert birth.files_of(INSURANCE) == {CARDS: [cards]}
    with pytest.raises(InvalidInput):
        birth.submit_form(documents=[str(uuid.uuid4())], key="other")


def test_a_joint_case_accepts_single_request_and_resumable_uploads(cases_database):
    hall = Hall(cases_database)
    birth = Filed(cases_database, hall.citizen)
    birth.file()
    assert hall.send(PDF, f"joint-cases/{birth.number}", document=CARDS).status_code == 201
    begun = hall.create(len(PDF), filename="cards.pdf", document=CARDS, joint=birth.number)
    assert hall.patch(begun.headers["Location"], 0, PDF).status_code == 204
    listed = hall.client.get(f"/api/v1/joint-cases/{birth.number}/documents", headers=bearer(sub=hall.sub)).json()
    assert {each["code"]: len(each["files"]) for each in listed["asked"] if each["files"]} == {CARDS: 2}
    assert len(birth.files_of(INSURANCE)[CARDS]) == 2
    of_nobody = hall.client.get(f"/api/v1/joint-cases/{birth.number}/documents", headers=bearer(sub=str(uuid.uuid4())))
    assert of_nobody.status_code == 404


def test_upload_limits_are_shared_by_all_parts(birth):
    birth.file()
    target = {"number": birth.parts()[INSURANCE]["number"]}
    for _ in range(4):
        birth.upload(target, CARDS)
    with pytest.raises(InvalidInput) as refusal:
        birth.upload({"number": birth.parts()[REGISTRATION]["number"]}, CARDS)
    assert refusal.value.faults[0]["rule"] == "file.count"
    with pytest.raises(InvalidInput):
        birth.upload(target, REGISTER)
    with pytest.raises(InvalidInput):
        birth.upload({"joint": birth.number}, "passport")


def test_an_ended_part_accepts_no_uploads_and_filed_ones_cannot_be_deleted(birth):
    birth.file()
    cards = birth.upload({"joint": birth.number}, CARDS)
    with birth.database.transaction() as session, pytest.raises(ActionNotAllowed):
        commands.delete_attachment(transaction(session, birth.citizen), cards)
    birth.decide(REGISTRATION, "refuse")
    with pytest.raises(InvalidInput):
        birth.upload({"joint": birth.number}, REGISTER)
    birth.whole("withdraw")
    with pytest.raises(ActionNotAllowed):
        birth.upload({"joint": birth.number}, CARDS)


def test_an_agent_hands_in_for_what_the_mandate_is_about(birth):
    birth.file()
    agent = replace(birth.citizen, act="the-agent", mandate=Mandate(item="birth"))
    cards = birth.upload({"joint": birth.number}, CARDS, actor=agent)
    of_part = replace(agent, mandate=Mandate(case=birth.parts()[INSURANCE]["number"]))
    assert birth.read_file(cards, of_part)["id"] == cards
    register = birth.upload({"joint": birth.number}, REGISTER, actor=agent)
    assert birth.read_file(register, agent)["id"] == register
    with pytest.raises(NotFound):
        # a document that only another part needs
        birth.read_file(register, of_part)
    other = replace(agent, mandate=Mandate(item="elderly-card"))
    with pytest.raises(NotFound):
        birth.read_file(cards, other)
    with pytest.raises(NotFound):
        birth.upload({"joint": birth.number}, CARDS, actor=other)


def test_access_by_a_department_is_logged_and_cleanup_keeps_filed_documents(birth):
    draft = birth.save_draft()
    cards = birth.upload({"draft": draft}, CARDS)
    birth.submit(draft)
    count_accesses = "SELECT count(*) FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :account"
    with birth.database.transaction() as session:
        queries.get_attachment(transaction(session, OFFICERS["medical-insurance"], catalogue=CATALOGUE), cards)
        account = {"account": f"%{birth.citizen.subject}%document%"}
        assert session.execute(text(count_accesses), account).scalar_one() == 1
        # as the service of the previous release does: every file of a joint case also belongs to one of its cases
        assert cards not in [row.id for row in store.take_unwanted(session, NOW, commands.CHECK_LEASE, 100)]
