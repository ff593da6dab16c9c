"""Registers fill in a draft before it is filed, with the real database, and with the local registers over HTTP."""

import uuid
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.db.job_scheduler import Due
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound
from services.cases import account_erasure
from services.cases.documents.evidence import queries
from services.cases.documents.evidence_sources import agreement_commands
from services.cases.documents.evidence_sources.agreements import Terms
from services.cases.documents.registries.adapter import Answer, Result
from services.cases.documents.registries.answer_delivery import deliver
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import evidence, objections, prefill_invalidation
from services.cases.filing.drafts import queries as draft_queries
from services.cases.filing.drafts.domain import TTL
from services.cases.filing.drafts.evidence import MAX_REQUESTS_PER_DAY
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.registries import (  # noqa: F401 - fixtures
    DOCUMENT,
    EXAMPLE,
    HOSPITAL,
    ITEM,
    KIND,
    KNOWN,
    MOTHER,
    OFFICER,
    PROGRAM,
    hall,
    local_registers,
)
from tests.support.cases.transactions import opened
from tests.support.fakes.trace_collector import collecting

KEYS = {"birth_certificate_number": "Z510000001", "mother_id_number": MOTHER}
FILLED = {
    "child_name": "陈安安",
    "child_sex": "female",
    "child_birth_date": "2026-10-20",
    "mother_name": "陈小梅",
}
TYPED = {name: EXAMPLE[name] for name in ("register_with", "household_address", "telephone")}


class Family:
    """A parent who begins to report a birth, and lets a register fill in the form."""

    def __init__(self, at, item=ITEM, typed=TYPED, **answers):
        self.hall, self.key, self.number = at, str(uuid.uuid4()), None
        self.do(drafts.save_draft, item, typed | answers, 0)

    def within(self, actor=None):
        at = self.hall
        return opened(at.database, actor=actor or at.citizen, id_number=at.id_number, now=at.now)

    def do(self, function, *arguments, **named):
        with self.within() as tx:
            return function(tx, self.key, *arguments, **named)

    def consent(self, **answers):
        return self.do(evidence.consent, DOCUMENT, KEYS | answers)["id"]

    def decide(self, act):
        return self.do(evidence.decide, DOCUMENT, act)["status"]

    def draft(self):
        return self.do(draft_queries.get_draft)["draft"]

    def register(self):
        [only] = self.do(draft_queries.get_draft)["registers"]
        return only

    def file(self):
        return self.do(submit_draft)["number"]

    def fetched(self):
        self.consent()
        self.hall.work()
        return self

    def without_documents(self, monkeypatch):
        monkeypatch.setattr("services.cases.documents.requirements.loaders.list_due_at_filing", lambda *_, **__: [])
        return self


@pytest.fixture
def family(hall, monkeypatch):  # noqa: F811
    return Family(hall).without_documents(monkeypatch)


def consents_of(family):
    query = text("SELECT c.end_reason FROM evidence_consents c WHERE applicant = :applicant ORDER BY given_at")
    with family.within() as tx:
        return list(tx.session.scalars(query, {"applicant": family.hall.citizen.subject}))


def stored_evidence(family):
    query = text("SELECT status, content IS NOT NULL, number FROM evidence WHERE applicant = :applicant")
    with family.within() as tx:
        return [tuple(row) for row in tx.session.execute(query, {"applicant": family.hall.citizen.subject})]


def event_types(family):
    query = text("SELECT DISTINCT routing_key, id FROM outbox WHERE body LIKE :number ORDER BY id")
    with family.within() as tx:
        rows = tx.session.execute(query, {"number": f"%{family.number}%"})
        return [".".join(row.routing_key.split(".")[:2]) for row in rows]


def is_listed_for_hospital(family, known):
    """Return whether the list that the hospital's own client gets contains this request."""
    with family.within(PROGRAM) as tx:
        return known in [each["id"] for each in queries.list_requests(tx, None, 100)["items"]]


def test_a_register_prefills_the_draft_once_the_applicant_accepts_its_data(family):
    assert family.register()["may"] == ["consent"]
    family.fetched()
    came = family.register()
    assert (came["status"], came["fields"]["child_name"]) == ("provided", "陈安安")
    assert not FILLED.items() <= family.draft()["form"].items(), (
        "nothing is filled in before the applicant has seen the answer"
    )
    assert family.decide("use") == "used"
    draft = family.draft()
    assert FILLED.items() <= draft["form"].items()
    assert {name: source for name, source in draft["sources"].items() if name in FILLED} == dict.fromkeys(
        FILLED, "register"
    )
    assert set(family.register()["filled"]) >= set(FILLED)
    case = family.file()
    seen = family.hall.seen(case, OFFICER)
    assert (seen["status"], seen["fields"]["child_name"]) == ("used", "陈安安")
    assert {field["outcome"] for field in seen["check"]["fields"]} <= {"same", "missing"}
    assert family.hall.work() == 0, "the register is not asked again"


def test_undecided_evidence_moves_to_the_case(family):
    family.fetched()
    family.do(drafts.save_draft, None, FILLED, None)
    case = family.file()
    assert family.hall.seen(case)["status"] == "provided"
    assert family.hall.seen(case, OFFICER)["fields"] == {}
    assert family.hall.decide(case, "use")["status"] == "used"


def test_a_response_after_the_filing_reaches_the_case(family):
    known = family.consent()
    assert not is_listed_for_hospital(family, known), "only the register is told of a draft"
    family.do(drafts.save_draft, None, FILLED, None)
    family.number = family.file()
    assert family.hall.seen(family.number)["status"] == "asked"
    assert is_listed_for_hospital(family, known)
    assert event_types(family).count("evidence.requested") == 1
    assert family.hall.work() == 1
    assert family.hall.seen(family.number)["status"] == "provided"


def test_a_request_that_expired_while_the_register_was_down_is_renewed_for_the_case(family):
    family.consent(birth_certificate_number="U510000001")
    family.do(drafts.save_draft, None, FILLED, None)
    family.hall.now += timedelta(days=10)
    case = family.file()
    seen = family.hall.seen(case)
    assert seen["status"] == "asked"
    assert seen["due_at"] > family.hall.now.isoformat()


def test_withdrawing_consent_removes_the_prefilled_answers(family):
    family.fetched()
    family.decide("use")
    family.do(drafts.save_draft, None, {"mother_name": "陈梅"}, None)
    assert family.decide("withdraw") == "wanted"
    form = family.draft()["form"]
    assert "child_name" not in form
    assert form["mother_name"] == "陈梅", "the applicant typed this name"
    assert (consents_of(family), stored_evidence(family)) == (["withdrawn"], [("wanted", False, None)])
    assert family.register()["may"] == ["consent"]


def test_what_they_decline_is_deleted_and_the_case_can_ask_later(family):
    family.fetched()
    assert family.decide("decline") == "declined"
    assert stored_evidence(family) == [("declined", False, None)]
    family.do(drafts.save_draft, None, FILLED, None)
    case = family.file()
    assert family.hall.seen(case)["status"] == "wanted"
    family.hall.consent(case)


@pytest.mark.parametrize("action", ["decline", "withdraw"])
def test_an_objection_reaches_the_case_although_the_copy_was_given_up(family, action):
    family.fetched()
    with family.within() as tx:
        objections.object_to_evidence(tx, {"draft": family.key}, DOCUMENT, ["child_name"], "应为陈安")
    family.decide(action)
    family.do(drafts.save_draft, None, FILLED, None)
    seen = family.hall.seen(family.file())
    assert (seen["status"], seen["fields"], seen["objection"]["note"]) == ("declined", {}, "应为陈安")


@pytest.mark.parametrize("end", ["deleted", "expired", "account closed"])
def test_what_came_goes_with_the_draft_and_the_consent_stays_as_a_record(family, end):
    known = family.fetched().register()["id"]
    family.decide("use")
    if end == "deleted":
        family.do(drafts.delete_draft)
    elif end == "expired":
        family.hall.now += TTL
        with family.within() as tx:
            named = {"draft": family.key, "applicant": family.hall.citizen.subject}
            drafts.check_expiry(tx, Due("k", family.hall.now, named))
    else:
        with family.within() as tx:
            account_erasure.erase_account(tx.session, tx.actor.subject)
    assert stored_evidence(family) == [("ended", False, None)]
    assert consents_of(family) == ["draft-ended"]
    with pytest.raises(NotFound):
        family.draft()
    assert family.hall.status(known) == "ended"


def test_a_response_for_a_deleted_draft_is_dropped(family):
    known = family.consent()
    with family.hall.database.transaction() as session:
        [request] = family.hall.asker().take_due(session, {}, 10, family.hall.now)
    family.do(drafts.delete_draft)
    with family.within() as tx:
        assert not deliver(tx, request, Answer(Result.PROVIDED, FILLED))
    assert family.hall.status(known) == "ended"
    assert stored_evidence(family) == [("ended", False, None)]


def test_documents_of_somebody_else_are_not_shown(family):
    family.hall.id_number = "110101199003070011"
    family.fetched()
    assert family.register()["status"] == "not-found"
    family.hall.id_number = None
    with pytest.raises(InvalidInput) as refused:
        family.consent()
    assert refused.value.faults[0]["rule"] == "evidence.own"


def test_a_draft_of_somebody_else_is_not_found(family):
    other = Actor(subject=str(uuid.uuid4()), client="web", acr=3)
    with family.within(other) as tx, pytest.raises(NotFound):
        evidence.consent(tx, family.key, DOCUMENT, KEYS)


def test_missing_or_invalid_lookup_keys_are_reported_at_their_fields(family):
    with pytest.raises(InvalidInput) as refused:
        family.consent(birth_certificate_number=None, mother_id_number="1")
    assert [(error["pointer"], error["rule"]) for error in refused.value.faults] == [
        ("/form/birth_certificate_number", "required"),
        ("/form/mother_id_number", "format"),
    ]
    assert stored_evidence(family) == []


def test_changed_lookup_keys_need_a_new_request_and_stale_evidence_is_not_filed(family):
    family.fetched()
    family.do(drafts.save_draft, None, {"birth_certificate_number": "Z510000002"}, None)
    assert family.register()["is_changed"]
    with pytest.raises(ActionNotAllowed):
        family.decide("use")
    family.consent(birth_certificate_number="Z510000002")
    family.hall.work()
    assert family.register()["fields"]["child_name"] == "陈平平"
    family.decide("use")
    family.do(drafts.save_draft, None, {"birth_certificate_number": "Z510000001"}, None)
    filed = family.do(submit_draft)
    case = filed["number"]
    assert filed["unused_consents"] == [{"number": case, "document": DOCUMENT, "reason": "answers-changed"}]
    assert family.do(submit_draft) == filed
    assert family.hall.seen(case)["status"] == "wanted"
    assert ("ended", False, None) in stored_evidence(family)


def test_changing_the_number_clears_prefilled_answers_and_changing_it_back_restores_them(family):
    """Somebody notices that they have typed the number of their elder child, or mistypes the right one for a moment."""
    family.fetched()
    family.decide("use")
    base = family.draft()["revision"]
    saved = family.do(
        prefill_invalidation.save_draft, None, {"birth_certificate_number": "Z510000002", "telephone": "1"}, base
    )
    assert dict.fromkeys(FILLED) == {name: saved["changed"][name] for name in FILLED}, "an open page shows it at once"
    assert not FILLED.keys() & family.draft()["form"].keys()
    assert family.draft()["form"]["telephone"] == "1"
    family.do(prefill_invalidation.save_draft, None, {"child_name": "安安"}, None)
    family.do(prefill_invalidation.save_draft, None, {"birth_certificate_number": "Z510000001"}, None)
    assert family.draft()["form"].items() >= (FILLED | {"child_name": "安安"}).items(), (
        "what was typed since then stays"
    )
    family.do(
        prefill_invalidation.save_draft, None, {"birth_certificate_number": "Z510000001", "mother_name": None}, None
    )
    assert "mother_name" not in family.draft()["form"], "the number has not changed"


def test_deleting_drafts_does_not_reset_the_daily_request_limit(family):
    for _ in range(MAX_REQUESTS_PER_DAY):
        family.consent()
        family.do(drafts.delete_draft)
        family.key = str(uuid.uuid4())
        family.do(drafts.save_draft, ITEM, TYPED, 0)
    with pytest.raises(InvalidInput) as refused:
        family.consent()
    assert refused.value.faults[0]["rule"] == "evidence.asks"


def test_one_answer_serves_every_part_of_a_joint_form(hall, monkeypatch):  # noqa: F811
    hall.end()
    with hall.database.transaction() as session:
        session.execute(text("UPDATE source_agreements SET items = ARRAY['*'], ended_at = NULL"))
    family = Family(hall, "birth", with_card=False).without_documents(monkeypatch)
    family.fetched()
    family.decide("use")
    assert FILLED.items() <= family.draft()["form"].items()
    whole = family.do(submit_draft)
    seen = {part["item"]: hall.seen(part["number"]) for part in whole["parts"] if part["number"]}
    assert {item: each["status"] for item, each in seen.items()} == {ITEM: "used", "newborn-insurance": "used"}
    assert hall.work() == 0


def test_a_drafts_page_and_its_list_agree_on_a_departments_fetched_document(hall):  # noqa: F811
    terms = Terms({KIND: None}, ("newborn-insurance",), hall.now, hall.now + timedelta(days=400))
    with hall.database.transaction() as session:
        agreement_commands.add_agreement(session, KNOWN, HOSPITAL, "R 2", terms, hall.now)
    family = Family(hall, "newborn-insurance", typed={})
    family.fetched().decide("use")
    listed = hall.call("list_documents", {"draft": family.key})
    assert listed["fetched"] == family.do(draft_queries.get_draft)["documents"]["fetched"] == [DOCUMENT]


def test_a_question_to_a_register_has_a_span_that_names_only_the_register(family):
    with collecting() as collector, collector.exporting():
        family.fetched()
    (span,) = (span for span in collector.spans if span.name == "ask register")
    assert (list(span.attributes), span.has_failed) == (["onehall.register"], False)
