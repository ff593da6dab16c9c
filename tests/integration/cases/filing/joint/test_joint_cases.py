"""Joint cases over a real PostgreSQL: one form makes several cases, some parts wait for others, and nothing is lost or
duplicated."""

import json
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from sqlalchemy import Engine, event, text

from chassis.crypto.encryption import DataCipher
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import (
    ActionNotAllowed,
    IdempotencyKeyReused,
    InvalidInput,
    ItemIsJoint,
    NotFound,
    NotPermitted,
)
from services.cases import personal_data_export
from services.cases.casework import case_file, joint_case_file
from services.cases.core import encryption
from services.cases.documents.evidence import fetchable_documents
from services.cases.documents.evidence.requests_without_agreement import release_uncovered
from services.cases.documents.evidence_sources import agreement_commands
from services.cases.documents.evidence_sources.agreements import Terms
from services.cases.documents.results.commands import revoke_result
from services.cases.filing import application_checks as case_application_checks
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts import queries as draft_queries
from services.cases.filing.joint import application_checks
from services.cases.filing.joint import commands as joint_commands
from services.cases.lists import queries as lists
from tests.support.cases.draft_filing import submit_draft
from tests.support.cases.driver import NOW
from tests.support.cases.joint import CARD, CATALOGUE, INSURANCE, OFFICERS, REGISTRATION, Birth
from tests.support.cases.transactions import opened, transaction
from tests.support.servers.processes import SLOW, wait_until

FILES = DataCipher("A" * 43, encryption.FILES)
COUNT_SUBMITTED_EVENTS = """
    SELECT count(*) FROM outbox o JOIN cases c ON c.number = o.subject
    WHERE c.joint = :number AND o.routing_key LIKE 'case.submitted.%' AND o.body LIKE '%"joint":"' || :number || '"%'
"""


@pytest.fixture
def citizen():
    return Actor(subject=str(uuid.uuid4()), client="web")


@pytest.fixture
def birth(cases_database, citizen):
    return Birth(cases_database, citizen)


def test_one_form_files_all_parts_without_prerequisites(birth):
    filed = birth.file()
    assert birth.states() == {REGISTRATION: "submitted", INSURANCE: "submitted", CARD: "waiting"}
    parts = birth.parts()
    assert parts[CARD]["because"] == [REGISTRATION]
    assert parts[CARD]["due"] is None, "a part that has not begun has no time limit"
    with birth.database.transaction() as session:
        registration = case_file.get_case(transaction(session, birth.citizen), parts[REGISTRATION]["number"])
        insurance = case_file.get_case(transaction(session, birth.citizen), parts[INSURANCE]["number"])
    assert registration["form"]["child_name"] == insurance["form"]["insured_name"] == "陈安安"
    assert registration["joint"] == insurance["joint"] == filed["number"]
    assert registration["due"]["on"] is not None
    assert {entry["event"] for entry in filed["history"]} == {"case.submitted"}
    assert len({filed["number"], registration["number"], insurance["number"]}) == 3
    assert birth.count(COUNT_SUBMITTED_EVENTS) == 2


def test_a_waiting_part_starts_automatically_when_its_prerequisite_is_approved(birth):
    birth.file()
    birth.decide(REGISTRATION)
    assert birth.states() == {REGISTRATION: "approved", INSURANCE: "submitted", CARD: "submitted"}
    begun = [entry for entry in birth.read()["history"] if entry["item"] == CARD]
    assert [(entry["event"], entry["actor"]) for entry in begun] == [("case.submitted", "system")]
    birth.decide(CARD)
    birth.decide(INSURANCE)
    whole = birth.read()
    assert not whole["is_open"]
    assert whole["actions"] == []


def test_a_part_that_starts_later_has_the_applicants_language(birth):
    birth.file(account={"language": "en", "documents": []})
    birth.decide(REGISTRATION)
    assert birth.count("SELECT count(*) FROM cases WHERE joint = :number AND language = 'en'") == 3


def test_a_refused_part_blocks_only_the_parts_that_depend_on_it(birth):
    birth.file()
    birth.decide(REGISTRATION, "refuse")
    assert birth.states() == {REGISTRATION: "refused", INSURANCE: "submitted", CARD: "not_begun"}
    assert birth.parts()[CARD]["because"] == [REGISTRATION]
    assert not birth.parts()[CARD]["can_correct"]
    with pytest.raises(ActionNotAllowed):
        birth.whole("correct", CARD, dict(CATALOGUE.get(CARD).description["example"]))
    birth.decide(INSURANCE)
    assert birth.states()[INSURANCE] == "approved"
    assert birth.parts()[REGISTRATION]["reason"] == "because"
    seen = {
        part["item"]: (part["can_open"], part["reason"]) for part in birth.read(OFFICERS["medical-insurance"])["parts"]
    }
    assert seen == {REGISTRATION: (False, None), INSURANCE: (True, None), CARD: (False, None)}, (
        "other departments see the state, but not the reason"
    )
    assert not birth.read()["is_open"]
    # a review revokes the refusal, so the waiting part can get what it needs after all
    version = birth.read()["history"]
    sequence = max(entry["sequence"] for entry in version if entry["item"] == REGISTRATION)
    birth.act_on_part(REGISTRATION, "reopen", versions=[sequence])
    assert birth.states()[CARD] == "waiting"
    birth.act_on_part(REGISTRATION, "approve")
    assert birth.states()[CARD] == "submitted"


def test_a_part_cannot_be_approved_while_its_prerequisite_is_reopened_or_refused(birth):
    birth.file()
    birth.decide(REGISTRATION)
    birth.act_on_part(CARD, "accept")
    officer = OFFICERS["human-resources"]

    def shown():
        with opened(birth.database, actor=officer) as tx:
            file = case_file.get_case_file(tx, birth.parts()[CARD]["number"])
        own = next(part for part in file["joint"]["parts"] if part["item"] == CARD)
        return [each["item"] for each in own["because"]], "approve" in file["actions"], "refuse" in file["actions"]

    assert shown() == ([], True, True)
    supervisor = replace(OFFICERS["civil-affairs"], roles=("officer", "supervisor"))
    birth.act_on_part(REGISTRATION, "reopen", supervisor, versions="*")
    count_events = """
        SELECT count(*) FROM outbox o JOIN cases c ON o.body LIKE '%"' || c.number || '"%'
        WHERE c.joint = :number AND o.routing_key LIKE 'work.basis-lost%'
    """
    assert birth.count(count_events) == 1
    for _ in range(2):
        assert shown() == ([REGISTRATION], False, True)
        with pytest.raises(ActionNotAllowed):
            birth.act_on_part(CARD, "approve")
        if birth.states()[REGISTRATION] != "refused":
            birth.act_on_part(REGISTRATION, "refuse")
    birth.act_on_part(REGISTRATION, "reopen", supervisor, versions="*")
    birth.act_on_part(REGISTRATION, "approve")
    assert shown() == ([], True, True)
    birth.act_on_part(CARD, "approve")


def list_stopped(birth):
    """Return the parts of which the applicant is told that they do not begin."""
    query = "SELECT body FROM outbox WHERE routing_key LIKE 'joint.part-not-begun%' AND strpos(body, :number) > 0"
    with birth.database.transaction() as session:
        bodies = session.execute(text(query), {"number": birth.number}).scalars().all()
    return [json.loads(body)["data"]["item"] for body in bodies]


@pytest.mark.parametrize("ending", ["refuse", "not_accept", "withdraw", "lapse"])
def test_the_applicant_is_told_once_that_a_part_does_not_begin(birth, ending):
    birth.file()
    if ending == "refuse":
        birth.decide(REGISTRATION, "refuse")
    elif ending == "not_accept":
        birth.act_on_part(REGISTRATION, "not_accept")
    elif ending == "withdraw":
        birth.whole("withdraw", REGISTRATION)
    else:
        birth.act_on_part(REGISTRATION, "request_correction")
        birth.pass_time(NOW + timedelta(days=60))
    assert list_stopped(birth) == [CARD]
    birth.decide(INSURANCE)
    assert list_stopped(birth) == [CARD]
    assert birth.read()["outcome"] == "partly_approved"
    (joint,) = {json.dumps(row["joint_case"]) for row in birth.call("list_by_state")["done"]["items"]}
    assert json.loads(joint)["not_begun"] == [birth.parts()[CARD]["item_name"]]


def test_who_withdraws_everything_is_not_told_that_a_part_does_not_begin(birth):
    birth.file()
    assert birth.whole("withdraw")["outcome"] == "withdrawn"
    assert list_stopped(birth) == []


def test_the_number_of_a_bundle_reaches_its_applicant_and_leads_to_its_page(birth):
    birth.file()
    sender = Actor("notify", "notify", scopes=("contacts",))
    first = birth.parts()[REGISTRATION]["number"]
    standing = birth.call("list_standing", [birth.number, first], actor=sender)
    assert all(facts.pop("progress_link") for facts in standing.values())
    assert standing[birth.number] == standing[first]
    with pytest.raises(NotFound) as own:
        birth.read_case(birth.number, birth.citizen)
    with pytest.raises(NotFound) as strangers:
        birth.read_case(birth.number, Actor("stranger", "web"))
    assert (own.value.args[2:], strangers.value.args[2:]) == (("joint case", birth.number), ())


def test_a_bundle_states_its_outcome_and_that_of_each_part(birth):
    birth.file()
    birth.decide(REGISTRATION)
    birth.decide(INSURANCE)
    assert birth.read()["outcome"] is None
    birth.decide(CARD)
    assert birth.read()["outcome"] == "approved"
    supervisor = replace(OFFICERS["civil-affairs"], roles=("officer", "supervisor"))
    birth.call("revoke_result", birth.parts()[REGISTRATION]["number"], "error", "because", actor=supervisor)
    assert birth.read()["outcome"] == "partly_approved"
    assert birth.parts()[REGISTRATION]["outcome"] == "revoked"
    context = birth.read_case(birth.parts()[CARD]["number"], OFFICERS["human-resources"])["joint"]
    assert [part["outcome"] for part in context["parts"]] == ["revoked", "approved", "approved"]


def test_a_revoked_approval_is_shown_as_an_unmet_prerequisite(birth):
    birth.file()
    birth.decide(REGISTRATION)
    birth.decide(CARD)
    with opened(birth.database, actor=replace(OFFICERS["civil-affairs"], roles=("officer", "supervisor"))) as tx:
        revoke_result(tx, birth.parts()[REGISTRATION]["number"], "error", "because")
    assert birth.parts()[CARD]["because"] == [REGISTRATION]


def test_a_part_that_is_not_chosen_is_not_created(birth):
    birth.file(with_card=False, card_delivery=None)
    assert list(birth.states()) == [REGISTRATION, INSURANCE]


def test_an_idempotency_key_files_once_and_with_one_form(birth):
    key = str(uuid.uuid4())
    first = birth.file(key=key)
    assert birth.file(key=key)["number"] == first["number"]
    assert birth.count("SELECT count(*) FROM cases WHERE joint = :number") == 2
    with pytest.raises(IdempotencyKeyReused):
        birth.file(key=key, child_name="陈平安")


def test_every_error_of_the_form_is_reported_and_nothing_is_filed(birth):
    with pytest.raises(InvalidInput) as refusal:
        birth.file(child_name=" ", register_with=None)
    assert {error["pointer"] for error in refusal.value.faults} == {"/form/child_name", "/form/register_with"}
    with birth.database.transaction() as session:
        assert lists.list_cases(transaction(session, birth.citizen), None, None)["items"] == []


def test_a_joint_item_is_no_case_and_a_plain_item_no_joint_case(birth):
    form = CATALOGUE.get("birth").description["example"]
    with pytest.raises(ItemIsJoint):
        case_application_checks.prepare_filing(CATALOGUE, birth.citizen, Application("birth", form))
    with pytest.raises(NotFound):
        application_checks.prepare(CATALOGUE, birth.citizen, Application("elderly-card", {}))


def test_one_part_is_withdrawn_or_all_that_is_open(birth):
    birth.file()
    birth.whole("withdraw", CARD)
    assert birth.states() == {REGISTRATION: "submitted", INSURANCE: "submitted", CARD: "withdrawn"}
    with pytest.raises(ActionNotAllowed) as refused:
        birth.whole("withdraw", CARD)
    assert refused.value.args[2] == ["withdraw"], "the other parts can still be withdrawn"
    birth.decide(REGISTRATION)
    assert birth.states()[CARD] == "withdrawn", "a part that was withdrawn does not begin"
    birth.whole("withdraw")
    assert birth.states() == {REGISTRATION: "approved", INSURANCE: "withdrawn", CARD: "withdrawn"}
    with pytest.raises(ActionNotAllowed):
        birth.whole("withdraw")


def test_correcting_one_part_changes_no_other_and_reports_the_difference(birth):
    birth.file()
    form = dict(CATALOGUE.get(CARD).description["example"]) | {"holder_name": "陈平安"}
    whole = birth.whole("correct", CARD, form)
    assert [(each["field"], sorted(each["parts"])) for each in whole["differing"]] == [
        ("child_name", sorted([REGISTRATION, INSURANCE, CARD]))
    ]
    birth.decide(REGISTRATION)
    with pytest.raises(ActionNotAllowed):
        birth.whole("correct", CARD, form)
    with birth.database.transaction() as session:
        card = case_file.get_case(transaction(session, birth.citizen), birth.parts()[CARD]["number"])
        other = case_file.get_case(transaction(session, birth.citizen), birth.parts()[INSURANCE]["number"])
    assert (card["form"]["holder_name"], other["form"]["insured_name"]) == ("陈平安", "陈安安")


def test_the_history_records_who_corrected_a_waiting_part(birth):
    birth.file()
    form = dict(CATALOGUE.get(CARD).description["example"]) | {"holder_name": "陈平安"}
    with pytest.raises(InvalidInput):
        birth.whole("correct", CARD, form | {"telephone": "1"})
    counter = replace(birth.citizen, act="the-clerk", channel="hall", hall="civic-centre")
    whole = birth.whole("correct", CARD, form, actor=counter)
    corrections = [entry for entry in whole["history"] if entry["event"] == "part.corrected"]
    assert [(each["item"], each["actor"], each["channel"], each["hall"]) for each in corrections] == [
        (CARD, "clerk", "hall", "civic-centre")
    ]
    assert "the-clerk" not in str(whole)
    assert "part.corrected" not in str(birth.read(OFFICERS["civil-affairs"])["history"]), (
        "the change was to another department's part"
    )
    birth.decide(REGISTRATION)
    officer = OFFICERS["human-resources"]
    assert [each["event"] for each in birth.read(officer)["history"]] == ["part.corrected", "case.submitted"]
    with birth.database.transaction() as session:
        file = case_file.get_case_file(transaction(session, officer), birth.parts()[CARD]["number"])
    assert [each["event"] for each in file["joint"]["before"]] == ["part.corrected"]


def test_the_history_records_who_withdrew_a_waiting_part(birth):
    birth.file()
    birth.whole("withdraw", CARD, actor=replace(birth.citizen, channel="app"))
    entry = birth.read()["history"][-1]
    assert (entry["event"], entry["item"], entry["actor"], entry["channel"]) == (
        "part.withdrawn",
        CARD,
        "citizen",
        "app",
    )


def test_an_officer_sees_only_the_state_of_other_parts(birth):
    birth.file()
    officer = OFFICERS["civil-affairs"]
    whole = birth.read(officer)
    assert {entry["item"] for entry in whole["history"]} == {REGISTRATION}
    assert "form" not in str([part.keys() for part in whole["parts"]])
    number = birth.parts()[REGISTRATION]["number"]
    with birth.database.transaction() as session:
        file = case_file.get_case_file(transaction(session, officer), number)
    assert file["joint"]["number"] == birth.number
    assert [(part["item"], part["state"]) for part in file["joint"]["parts"]] == list(birth.states().items())
    with pytest.raises(NotPermitted):
        birth.whole("withdraw", actor=officer)
    for stranger in (Actor(subject="zoe", client="web"), replace(officer, department="taxation")):
        with pytest.raises(NotFound):
            birth.read(stranger)


def test_an_agent_files_and_reads_the_whole_that_the_mandate_is_about(birth):
    agent = replace(birth.citizen, act="the-agent", mandate=Mandate(item="birth"))
    birth.file(actor=agent)
    assert birth.read(agent)["number"] == birth.number
    birth.whole("withdraw", actor=agent)
    assert set(birth.states().values()) == {"withdrawn"}
    with pytest.raises(NotFound):
        birth.read(replace(agent, mandate=Mandate(item="elderly-card")))
    with pytest.raises(NotPermitted):
        birth.file(actor=replace(agent, mandate=Mandate(item="elderly-card")))


def test_an_agent_reading_a_waiting_part_is_logged(birth):
    birth.file()
    with birth.database.transaction() as session:
        joint_case_file.get_part(transaction(session, birth.citizen), birth.number, CARD)
    count_accesses = "SELECT count(*) FROM outbox WHERE routing_key LIKE 'data.viewed.%' AND body LIKE :account"
    with birth.database.transaction() as session:
        account = {"account": f"%{birth.citizen.subject}%"}
        assert session.execute(text(count_accesses), account).scalar_one() == 0
        agent = replace(birth.citizen, act="the-agent", mandate=Mandate(item="birth"))
        joint_case_file.get_part(transaction(session, agent), birth.number, CARD)
        assert session.execute(text(count_accesses), account).scalar_one() == 1


def test_a_draft_shows_the_fee_of_each_part(birth, cases_database, citizen):
    def costs(item, **changes):
        form = CATALOGUE.get(item).description["example"] | changes
        with opened(cases_database, actor=citizen, now=NOW) as tx:
            draft = drafts.save_draft(tx, str(uuid.uuid4()), item, form, 0)
            found = draft_queries.get_draft(tx, draft["id"])["costs"]
        return {each["item"]: (each["fee"]["amount"], each["is_chosen"]) for each in found}

    paid = {REGISTRATION: ("0", True), INSURANCE: ("400", True)}
    assert costs("birth") == paid | {CARD: ("0", True)}
    assert costs("birth", with_card=False) == paid | {CARD: ("0", False)}
    assert costs("elderly-card") == {"elderly-card": ("0", True)}


def test_submitting_a_joint_draft_is_idempotent(birth):
    draft, form = str(uuid.uuid4()), dict(CATALOGUE.get("birth").description["example"])

    def submit():
        with birth.database.transaction() as session:
            return submit_draft(transaction(session, birth.citizen, NOW), draft)

    with birth.database.transaction() as session:
        drafts.save_draft(transaction(session, birth.citizen, NOW), draft, "birth", form, 0)
    birth.upload({"draft": draft}, "parents-identity-cards")
    first = submit()
    assert submit()["number"] == first["number"]
    with birth.database.transaction() as session, pytest.raises(NotFound):
        drafts.save_draft(transaction(session, birth.citizen, NOW), draft, "birth", form, 0)


def test_a_draft_created_while_its_form_is_filed_is_deleted(birth):
    key, form = str(uuid.uuid4()), dict(CATALOGUE.get("birth").description["example"])
    waiting = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"
    with ThreadPoolExecutor(1) as pool:
        with birth.database.transaction() as session:
            drafts.save_draft(transaction(session, birth.citizen, NOW), key, "birth", form, 0)
            filed = pool.submit(birth.file, key=key)
            wait_until("the filing waits for the draft", lambda: birth.count(waiting) > 0 or filed.done())
        filed.result(SLOW)
    with birth.database.transaction() as session:
        assert draft_queries.list_drafts(transaction(session, birth.citizen, NOW), None)["items"] == []


def test_concurrent_decisions_start_a_waiting_part_once(birth):
    birth.file()
    for item in (REGISTRATION, INSURANCE):
        birth.act_on_part(item, "accept")
    start = threading.Barrier(3)

    def decide(item):
        start.wait()
        try:
            birth.act_on_part(item, "approve")
        except ActionNotAllowed as error:
            return error.args[0]
        return "done"

    with ThreadPoolExecutor(3) as pool:
        outcomes = list(pool.map(decide, (REGISTRATION, INSURANCE, REGISTRATION)))
    assert sorted(outcomes) == ["approve", "done", "done"]
    assert birth.count("SELECT count(*) FROM cases WHERE joint = :number") == 3


def test_the_list_is_the_applicants_own_with_progress(birth):
    first = birth.file()["number"]
    second = birth.file()["number"]
    with birth.database.transaction() as session:
        page = joint_case_file.list_joint_cases(transaction(session, birth.citizen), None, 1)
        rest = joint_case_file.list_joint_cases(transaction(session, birth.citizen), page["next"], 1)
    assert [each["number"] for each in (*page["items"], *rest["items"])] == [second, first]
    assert [part["state"] for part in page["items"][0]["parts"]] == ["submitted", "submitted", "waiting"]


def test_waiting_parts_are_in_their_owners_data_export_only(birth):
    birth.file()
    with birth.database.transaction() as session:
        waiting = personal_data_export.list_own_waiting(transaction(session, birth.citizen))
        others = personal_data_export.list_own_waiting(transaction(session, replace(birth.citizen, subject="zoe")))
        with pytest.raises(NotPermitted):
            personal_data_export.list_own_waiting(transaction(session, replace(birth.citizen, act="the-agent")))
    assert [(each["item"], each["form"]["holder_name"]) for each in waiting] == [(CARD, "陈安安")]
    assert others == []
    birth.decide(REGISTRATION)
    with birth.database.transaction() as session:
        assert personal_data_export.list_own_waiting(transaction(session, birth.citizen)) == []


def test_a_list_of_many_joint_cases_takes_no_more_statements_than_one(birth):
    def statements():
        seen = []

        def count(*args):
            seen.append(args[2])

        event.listen(Engine, "before_cursor_execute", count)
        try:
            with birth.database.transaction() as session:
                joint_case_file.list_joint_cases(transaction(session, birth.citizen), None, 100)
                lists.list_cases(transaction(session, birth.citizen), None, 100)
        finally:
            event.remove(Engine, "before_cursor_execute", count)
        return len(seen)

    birth.file()
    # a connection prepares its statements first
    statements()
    few = statements()
    for _ in range(4):
        birth.file()
    assert statements() == few


STEPS = st.lists(
    st.tuples(st.sampled_from((REGISTRATION, INSURANCE, CARD)), st.sampled_from(("approve", "refuse", "withdraw"))),
    max_size=6,
)


@pytest.mark.slow
@settings(
    max_examples=settings().max_examples // 12,
    deadline=None,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(steps=STEPS)
def test_whatever_is_decided_in_whatever_order_no_part_is_lost_or_begun_wrongly(cases_database, steps):
    """Each step is tried twice, as by a caller who has received no response."""
    birth = Birth(cases_database, Actor(subject=str(uuid.uuid4()), client="web"))
    birth.file()
    was_approved = False
    for item, action in (step for step in steps for _ in range(2)):
        if action == "withdraw":
            do(birth.whole, "withdraw", item)
        elif birth.parts()[item]["number"]:
            do(birth.act_on_part, item, "accept")
            do(birth.act_on_part, item, action)
        states = birth.states()
        was_approved |= states[REGISTRATION] == "approved"
        assert set(states) == {REGISTRATION, INSURANCE, CARD}
        has_begun = birth.parts()[CARD]["number"] is not None
        assert not has_begun or was_approved
        if states[REGISTRATION] == "approved":
            assert has_begun or states[CARD] == "withdrawn"
        if states[REGISTRATION] in ("refused", "withdrawn"):
            assert states[CARD] in ("not_begun", "withdrawn")
        begun = birth.count("SELECT count(*) FROM cases WHERE joint = :number")
        assert begun == sum(part["number"] is not None for part in birth.parts().values())
        assert birth.count(COUNT_SUBMITTED_EVENTS) == begun


def do(action, *args):
    with suppress(ActionNotAllowed):
        action(*args)


def test_consent_is_given_with_the_joint_filing_for_the_parts_that_begin_with_it_and_once(cases_database, citizen):
    form = dict(CATALOGUE.get("birth").description["example"])
    hospital = "city-hospital"
    terms = Terms({"birth-medical-certificate": None}, (REGISTRATION,), NOW, NOW + timedelta(days=90_000))
    with cases_database.transaction() as session:
        agreement_commands.add_agreement(session, agreement_commands.known_in(CATALOGUE), hospital, "joint", terms, NOW)
    described = fetchable_documents.with_fetched(
        partial(opened, cases_database), CATALOGUE, CATALOGUE.get("birth").description
    )
    offered, *others = described["fetched"]
    assert (offered["document"], offered["source"]) == ("birth-certificate", hospital)
    assert {each["source"] for each in others} == {"public-security"}, "a department needs no agreement"
    # the names of the fields are those of the joint form
    assert offered["keys"] == ["birth_certificate_number", "mother_id_number"]
    agent = replace(citizen, act="agent", mandate=Mandate(item="birth"))
    for actor in (citizen, agent):
        key = str(uuid.uuid4())
        for _ in range(2):
            filing = application_checks.prepare(
                CATALOGUE, actor, Application("birth", form, key, consents=["birth-certificate"])
            )
            with cases_database.transaction() as session:
                joint = joint_commands.submit_joint_case(transaction(session, now=NOW), filing)
        numbers = [part["number"] for part in joint["parts"] if part["number"]]
        query = text("SELECT count(*), max(status) FROM evidence WHERE number = ANY(:numbers)")
        with cases_database.transaction() as session:
            assert tuple(session.execute(query, {"numbers": numbers}).one()) == (1, "asked")
    with cases_database.transaction() as session:
        agreement_commands.end_agreement(session, hospital, "joint", NOW)
    key, named = str(uuid.uuid4()), ["birth-certificate", "household-register-page"]
    for _ in range(2):
        filing = application_checks.prepare(CATALOGUE, citizen, Application("birth", form, key, consents=named))
        with cases_database.transaction() as session:
            joint = joint_commands.submit_joint_case(transaction(session, now=NOW), filing)
        unused = {(each["document"], each["reason"]) for each in joint["unused_consents"]}
        # the item does not say how to find the second document
        assert unused == {("birth-certificate", "no-agreement"), ("household-register-page", "not-fetched")}
    # nobody is asked for the rest, so no case waits for it
    release_uncovered(partial(opened, cases_database, now=NOW))
