"""A department's own system works on its cases in the names of its officials: over a real PostgreSQL."""

import json
import re
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest
from sqlalchemy import text

from chassis.db.job_scheduler import Due
from chassis.domain.confirmed_warnings import list_unconfirmed
from chassis.domain.places import Office as RegionalOffice
from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import (
    ASSIGNMENT,
    ActionNotAllowed,
    CaseChanged,
    IdempotencyKeyReused,
    InvalidInput,
    NotFound,
    NotPermitted,
    VersionNeeded,
)
from services.cases.casework import case_actions, case_file
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION
from services.cases.core.handling import assignable_officers, deadline_timers
from services.cases.documents.results import queries as result_queries
from services.cases.integrations.case_system_officials import commands as officials
from services.cases.lists import worklist
from services.cases.rules.workflow import roles
from tests.support.cases.driver import CLERK, NOW, Driver
from tests.support.cases.result_drafts import SUPERVISOR, Office, service
from tests.support.cases.staff_actions import act_as_staff, send_as_staff
from tests.support.cases.transactions import SHIPPED, opened
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_invoice_number

LATER = NOW + timedelta(minutes=11)
"""After this time an official can no longer undo an approval alone."""
CIVIL_AFFAIRS = "civil-affairs"
REIMBURSEMENT = "medical-reimbursement"
OUYANG = {"id": "8017", "name": "欧阳明"}
SIMA = {"id": "8018", "name": "司马光"}
SEEN = {"seen": ["identity", "photo"]}


class OfficialDriver(Driver):
    """A department with its own system, which gets the cases of a citizen."""

    item = "elderly-card"
    note = None

    def __init__(self, database):
        super().__init__(database)
        name = f"system-{uuid.uuid4()}"
        self.system = Actor(name, name, department=CIVIL_AFFAIRS, scopes=(WORK_SCOPE,), client_name="民政业务系统")
        self.officer = Actor(str(uuid.uuid4()), "web", roles=("officer",), department=CIVIL_AFFAIRS)

    def give(self, item="elderly-card", **answers):
        """File a case, and assign it to the system."""
        number = self.file(item, **answers)
        self.do(assignable_officers.remember, actor=self.system)
        details = {"to": self.system.subject}
        super().act(number, "assign", details=details, versions="*")
        return number

    def act(self, number, action, official=OUYANG, system=None, versions="*", at=NOW, **kwargs):
        command = partial(officials.act_for_official, official=official)
        details = kwargs.pop("details", None)
        do = partial(self.do, actor=system or self.system, versions=versions, at=at, **kwargs)
        if action.endswith("approve"):
            return do(act_as_staff, number, action, command=command, details=details)
        if action == "accept" and "idempotency_key" in kwargs:
            # a repeated request must be the same
            details = details or SEEN
        return send_as_staff(lambda sent: do(command, number, action, details=sent), details)

    def history(self, number, reader=None):
        return super().history(number, reader or self.officer)

    def pass_time(self, number, until):
        """Let the clock write into the history what is due until then."""
        found = text("SELECT due_at, data FROM schedule WHERE name = 'case-clock' AND key = :number")
        with opened(self.database, now=until) as tx:
            due_at, data = tx.session.execute(found, {"number": number}).one()
            deadline_timers.pass_time(tx, Due(number, due_at, json.loads(data)))

    def events(self, number, kind="case."):
        found = text("SELECT body FROM outbox WHERE body LIKE :number AND routing_key LIKE :kind ORDER BY id")
        with self.database.transaction() as session:
            bodies = session.execute(found, {"number": f"%{number}%", "kind": f"{kind}%"}).scalars()
            return [Envelope.from_json(body) for body in bodies]


@pytest.fixture
def office(cases_database):
    return OfficialDriver(cases_database)


def test_colleagues_read_who_did_it_and_where(office):
    number = office.give()
    office.act(number, "accept")
    [entry] = [each for each in office.history(number) if each["event"] == "case.accepted"]
    assert (entry["actor"], entry["actor_name"], entry["program_name"]) == ("officer", "欧阳明", "民政业务系统")
    # the applicant reads neither
    [entry] = [each for each in office.history(number, office.citizen) if each["event"] == "case.accepted"]
    assert "actor_name" not in entry
    assert "program_name" not in entry


def test_a_reused_staff_number_renames_nothing(office):
    number, zhang, li = office.give(), {"id": "8017", "name": "张三"}, {"id": "8017", "name": "李四"}
    office.act(number, "accept_and_approve", official=zhang)
    office.act(number, "reopen", note="A mistake.", official=zhang, confirmed_by=SIMA, at=LATER)
    for official in (zhang, li):
        office.do(officials.add_note_for_official, number, "Called.", official, actor=office.system)
    office.act(number, "refuse", note="Too young.", official=li, at=LATER)
    entries = {each["event"]: each for each in office.history(number)}
    assert [entries[event]["actor_name"] for event in ("case.approved", "case.refused")] == ["张三", "李四"]
    assert entries["case.reopened"]["asked_by_name"] == "张三"
    assert [each["name"] for each in office.do(case_file.list_notes, number, actor=office.officer)["items"]] == [
        "张三",
        "李四",
    ]


def test_events_name_the_client_and_no_person(office):
    number = office.give()
    office.act(number, "accept")
    accepted = office.events(number)[-1]
    assert (accepted.type, accepted.program, accepted.actor) == ("case.accepted", office.system.subject, "officer")
    # random ids and fractions of seconds may have the same digits
    by_chance = r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{16,}|\.\d{6}"
    assert "8017" not in re.sub(by_chance, "", accepted.to_json())
    # the acts of everybody else name none
    assert {each.program for each in office.events(number)[:-1]} == {None}


def test_an_action_is_logged_as_access_to_the_applicants_data(office):
    number = office.give()
    office.act(number, "accept")
    [access] = [each for each in office.events(number, "data.viewed") if each.data.client == office.system.subject]
    assert (access.data.account, access.data.viewer) == (office.citizen.subject, f"{office.system.subject}/8017")
    assert (access.data.role, access.data.department, access.data.purpose) == ("officer", CIVIL_AFFAIRS, "handling")
    assert "欧阳明" not in access.to_json()


def test_nobody_can_assign_a_case_to_an_official(office):
    number = office.give()
    office.act(number, "accept")
    listed = {
        each["subject"] for each in office.do(worklist.list_work, *[None] * 4, actor=office.officer)["colleagues"]
    }
    assert office.system.subject in listed
    official = roles.official_of(office.system.subject, *OUYANG.values())
    assert official not in listed
    with pytest.raises(InvalidInput):
        office.act(number, "assign", details={"to": official})


def test_a_system_decides_a_whole_case(office):
    number = office.give()
    office.act(number, "accept")
    office.act(number, "request_correction", note="The photo is dark.", details={"missing": [{"text": "a photo"}]})
    office.do(case_actions.act_on_case, number, "correct", note="Here it is.", versions="*")
    closed = office.act(number, "accept_and_approve", official=SIMA)
    assert (closed["status"], closed["decision"]) == ("closed", "approved")


def test_it_approves_in_one_call_through_all_steps(office):
    number = office.give()
    closed = office.act(number, "accept_and_approve")
    assert (closed["decision"], closed["assigned"]) == ("approved", "me")


PAYING_SYSTEM = Actor("payer", "payer", department=SUPERVISOR.department, scopes=(WORK_SCOPE,), client_name="业务系统")
PAID = {"payment": {"amount": "600", "period": "once"}, "concerns_nobody": True}


@pytest.fixture
def paying(cases_database):
    office = Office(cases_database, [service("subsidy", result={"effect": "pays"})])
    office.do(assignable_officers.remember, actor=PAYING_SYSTEM)
    return office


def pay_by_system(office):
    """File a case, and let the system read its draft and approve it."""
    number = office.apply("subsidy")
    office.act(number, "assign", details={"to": PAYING_SYSTEM.subject})
    draft = office.draft(number, PAYING_SYSTEM)
    details = {"result": {"digest": draft["digest"], **PAID}}
    approve = partial(officials.act_for_official, official=OUYANG, details=details, versions="*")
    return office.do(approve, number, "accept_and_approve", actor=PAYING_SYSTEM)


def test_it_reads_the_draft_that_its_approval_of_a_payment_needs(paying):
    assert pay_by_system(paying)["decision"] == "approved"


def test_it_is_warned_of_a_payment_that_an_officer_has_approved(paying):
    first = paying.apply("subsidy")
    assert paying.approve(first, **PAID) == {}
    with pytest.raises(InvalidInput) as warned:
        pay_by_system(paying)
    assert list_unconfirmed(warned.value) == [f"granted-before:{first}"]


def test_reading_a_draft_is_logged_in_the_name_of_the_system(office):
    number = office.give()
    office.call("get_result_draft", number, actor=office.system)
    [viewed] = office.events(number, "data.viewed")
    assert (viewed.data.viewer, viewed.data.role) == (office.system.client, "program")


def test_a_system_reads_no_draft_of_a_case_that_it_does_not_have(office):
    number = office.file()
    with pytest.raises(ActionNotAllowed):
        office.call("get_result_draft", number, actor=office.system)
    with pytest.raises(NotFound):
        office.call("get_result_draft", number, actor=replace(office.system, department="market-regulation"))


def test_only_a_system_that_has_the_case_may_act(office):
    number = office.file()
    for act in ("accept", "request_correction", "reopen", "claim"):
        with pytest.raises(NotPermitted) as refused:
            office.act(number, act, note="x")
        assert refused.value.args == (act, ASSIGNMENT)
    with pytest.raises(NotPermitted):
        office.do(officials.add_note_for_official, number, "x", OUYANG, actor=office.system)


@pytest.mark.bad_input("a department's system acts on a case that is not assigned to it")
def test_a_case_that_was_taken_back_does_not_change_any_more(office):
    number = office.give()
    office.do(case_actions.act_on_case, number, "release", actor=office.officer, versions="*")
    before = office.history(number)
    with pytest.raises(NotPermitted):
        office.act(number, "accept")
    with pytest.raises(NotPermitted):
        office.do(officials.add_note_for_official, number, "x", OUYANG, actor=office.system)
    assert office.history(number) == before


def test_a_system_of_another_region_may_not_act(office):
    number = office.give()
    elsewhere = replace(office.system, hall="somewhere", region="110000")
    with pytest.raises(NotPermitted):
        office.act(number, "accept", system=elsewhere)


@pytest.mark.parametrize("field", [{"scopes": ("cases",)}, {"department": None}])
def test_other_clients_have_no_officials(office, field):
    number = office.give()
    with pytest.raises(NotPermitted):
        office.act(number, "accept", system=replace(office.system, **field))


def test_people_have_no_officials(office):
    with pytest.raises(NotPermitted):
        office.act(office.give(), "accept", system=office.officer)


@pytest.mark.bad_input("a department's system sends an ID number or a phone number as a staff number")
@pytest.mark.parametrize(
    ("official", "pointer"),
    [
        (None, "/official"),
        ("8017", "/official"),
        ({"id": "8017"}, "/official/name"),
        ({"name": "欧阳明"}, "/official/id"),
        ({"id": " ", "name": "欧阳明"}, "/official/id"),
        ({"id": "8017", "name": "欧阳明", "phone": "1"}, "/official"),
        ({"id": "8017/x", "name": "欧阳明"}, "/official/id"),
        ({"id": "11010519491231002X", "name": "欧阳明"}, "/official/id"),
        ({"id": "110105-19491231-0021", "name": "欧阳明"}, "/official/id"),
        ({"id": "id.11010519491231002x", "name": "欧阳明"}, "/official/id"),
        ({"id": "110105491231002", "name": "欧阳明"}, "/official/id"),
        ({"id": "13800138000", "name": "欧阳明"}, "/official/id"),
        ({"id": "138-0013-8000", "name": "欧阳明"}, "/official/id"),
        ({"id": "8613800138000", "name": "欧阳明"}, "/official/id"),
    ],
)
def test_an_official_has_a_name_and_a_staff_number(office, official, pointer):
    number = office.give()
    with pytest.raises(InvalidInput) as refused:
        office.act(number, "accept", official=official)
    assert [error["pointer"] for error in refused.value.faults] == [pointer]
    assert office.history(number)[-1]["event"] == "case.assigned"


@pytest.mark.parametrize("staff_number", ["8017", "川A-0516", "wang.li", "A13800138000", "2026000000000017"])
def test_staff_numbers_have_many_forms(office, staff_number):
    number = office.give()
    assert office.act(number, "accept", official=OUYANG | {"id": staff_number})["status"] == "accepted"


@pytest.mark.bad_input("a department's system resends an action or a file with the same `Idempotency-Key`")
def test_an_idempotent_retry_returns_the_current_case(office):
    number = office.give()
    kwargs = {"versions": [office.history(number)[-1]["sequence"]], "idempotency_key": "17"}
    office.act(number, "accept", **kwargs)
    office.act(number, "suspend", note="A hearing.", details={"reason": "hearing"})
    before = office.history(number)
    # neither the version nor the status would allow it now
    assert office.act(number, "accept", at=NOW + timedelta(days=3), **kwargs)["status"] == "suspended"
    assert office.history(number) == before


def test_a_transfer_can_be_retried_after_the_system_has_lost_the_case(office):
    number = office.give()
    with opened(office.database, actor=office.officer) as tx:
        region = case_file.get_case(tx, number)["region"]
    places = replace(EVERYWHERE_ONE_REGION, offices=(RegionalOffice("market-regulation", region),))
    for _ in range(2):
        with opened(office.database, actor=office.system, now=NOW, places=places) as tx:
            kwargs = {"note": "Not ours.", "details": {"to": "market-regulation"}, "idempotency_key": "17"}
            case = officials.act_for_official(tx, number, "transfer", OUYANG, **kwargs, versions="*")
        # the system learns that it has the case no longer
        assert (case["department"], case["assigned"]) == ("market-regulation", "nobody")


def test_a_request_that_is_sent_twice_at_once_is_done_once(office):
    number = office.give()

    def accept(_):
        return office.act(number, "accept", idempotency_key="17")["status"]

    with ThreadPoolExecutor(4) as at_once:
        assert set(at_once.map(accept, range(4))) == {"accepted"}
    assert [each["event"] for each in office.history(number)].count("case.accepted") == 1


def test_an_idempotency_key_belongs_to_one_request(office):
    number = office.give()
    office.act(number, "accept", idempotency_key="17")
    for other in ({"action": "approve"}, {"action": "accept", "official": SIMA}, {"action": "accept", "note": "x"}):
        with pytest.raises(IdempotencyKeyReused):
            office.act(number, idempotency_key="17", **other)
    with pytest.raises(IdempotencyKeyReused):
        office.act(office.give(), "accept", idempotency_key="17")


def test_a_refused_request_does_not_use_up_its_idempotency_key(office):
    number = office.give()
    with pytest.raises(InvalidInput):
        office.act(number, "request_correction", idempotency_key="17")
    assert office.act(number, "accept", idempotency_key="17")["status"] == "accepted"


def test_idempotency_keys_are_scoped_to_the_system(office, cases_database):
    office.act(office.give(), "accept", idempotency_key="17")
    other = OfficialDriver(cases_database)
    assert other.act(other.give(), "accept", idempotency_key="17")["status"] == "accepted"


def test_a_note_is_added_once(office):
    number = office.give()
    for _ in range(2):
        arguments = ("The son called.", OUYANG, "18")
        office.do(officials.add_note_for_official, number, *arguments, actor=office.system)
    [note] = office.do(case_file.list_notes, number, actor=office.officer)["items"]
    assert (note["text"], note["name"], note["role"], note["is_mine"]) == (
        "The son called.",
        "欧阳明",
        "officer",
        False,
    )
    [note] = office.do(case_file.list_notes, number, actor=office.system)["items"]
    assert note["is_mine"]


def test_a_version_conflict_lists_the_changes_since(office):
    number = office.give()
    read = office.history(number)[-1]["sequence"]
    office.do(act_as_staff, number, "accept", actor=CLERK, details=SEEN)
    with pytest.raises(CaseChanged) as refused:
        office.act(number, "finish_step", versions=[read])
    changed, version, changes = refused.value.args
    assert (changed, version) == (number, read + 1)
    [change] = changes
    assert change == {
        "sequence": read + 1,
        "at": "2026-03-02T02:00:00Z",
        "event": "case.accepted",
        "actor": "clerk",
    }


def test_some_acts_need_a_version(office):
    number = office.give()
    with pytest.raises(VersionNeeded):
        office.act(number, "release", versions=None)


@pytest.mark.parametrize("is_by_system", [True, False])
def test_deadline_events_cause_no_version_conflict(office, is_by_system):
    number = office.give() if is_by_system else office.file()
    read, later = office.history(number)[-1]["sequence"], NOW + timedelta(days=60)
    office.pass_time(number, later)
    written = {each["event"] for each in office.history(number)[read:]}
    assert "case.overdue" in written
    if is_by_system:
        accepted = office.act(number, "accept", versions=[read], at=later)
    else:
        accepted = office.do(act_as_staff, number, "accept", actor=office.officer, versions=[read], at=later)
    assert accepted["status"] == "accepted"


@pytest.fixture
def approved(office):
    number = office.give()
    office.act(number, "accept_and_approve")
    return number


def revoke(office, number, reason="false-statement", **more):
    call = (officials.revoke_result_for_official, number, reason, "It was not true.", OUYANG)
    return office.do(*call, actor=office.system, at=LATER, **more)


def test_reopening_and_revoking_need_a_second_official(office, approved):
    for again in (
        lambda **who: office.act(approved, "reopen", note="x", at=LATER, **who),
        partial(revoke, office, approved),
    ):
        with pytest.raises(InvalidInput) as refused:
            again()
        assert refused.value.faults == [{"pointer": "/confirmed_by", "rule": "required", "value": True}]
        with pytest.raises(InvalidInput) as refused:
            again(confirmed_by=OUYANG | {"name": "Somebody else"})
        assert refused.value.faults == [{"pointer": "/confirmed_by/id", "rule": "secondOfficial", "value": True}]
    assert office.history(approved)[-1]["event"] == "case.closed"


def test_colleagues_read_both_names(office, approved):
    office.act(approved, "reopen", note="A mistake.", at=LATER, confirmed_by=SIMA)
    entry = office.history(approved)[-1]
    assert (entry["event"], entry["actor_name"], entry["asked_by_name"]) == ("case.reopened", "司马光", "欧阳明")
    # the system still has the case
    assert office.act(approved, "approve", at=LATER)["decision"] == "approved"


def test_a_result_is_revoked_once(office, approved):
    for _ in range(2):
        revoke(office, approved, confirmed_by=SIMA, idempotency_key="19")
    assert office.do(result_queries.get_result, approved, None)["status"] == "revoked"
    entry = office.history(approved)[-1]
    assert (entry["event"], entry["asked_by_name"]) == ("case.result-revoked", "欧阳明")
    with pytest.raises(ActionNotAllowed):
        revoke(office, approved, confirmed_by=SIMA)


def test_other_actions_refuse_a_second_official(office):
    with pytest.raises(InvalidInput) as refused:
        office.act(office.give(), "accept", confirmed_by=SIMA)
    assert [error["pointer"] for error in refused.value.faults] == ["/confirmed_by"]


@pytest.fixture
def insurer(cases_database):
    office = OfficialDriver(cases_database)
    department = SHIPPED.get(REIMBURSEMENT).department
    office.system, office.officer = (replace(each, department=department) for each in (office.system, office.officer))
    return office


def result_of(office, number):
    return office.do(result_queries.get_result, number, None)


def test_the_result_has_the_systems_own_number_and_last_day(insurer):
    number = insurer.give(REIMBURSEMENT, invoice_number=new_invoice_number())
    granted = {"amount": "6123.40", "notice_number": "BX-2026-7", "valid_until": "2027-03-01"}
    insurer.act(number, "accept_and_approve", details={"granted": granted})
    result = result_of(insurer, number)
    assert (result["granted"]["notice_number"], result["valid_until"]) == ("BX-2026-7", "2027-03-01")


def test_nothing_that_the_result_states_is_left_out(insurer):
    number = insurer.give(REIMBURSEMENT, invoice_number=new_invoice_number())
    with pytest.raises(InvalidInput) as refused:
        insurer.act(number, "accept_and_approve")
    assert [error["pointer"] for error in refused.value.faults] == ["/granted/amount"]


def test_an_unknown_case_raises_not_found(office):
    with pytest.raises(NotFound):
        office.act("202603020000000018", "accept")


def test_an_act_costs_three_statements_more(office):
    def accept(number, actor, command, *arguments, **more):
        with counting(office.database) as statements:
            office.do(command, number, "accept", *arguments, actor=actor, details=SEEN, **more)
        return len(statements)

    # names and the time of the last call are written once in a while
    office.act(office.give(), "accept", idempotency_key="20")
    office.do(assignable_officers.remember, actor=office.officer)
    by_officer = accept(office.file(), office.officer, case_actions.act_on_case, versions="*")
    by_system = accept(
        office.give(), office.system, officials.act_for_official, OUYANG, versions="*", idempotency_key="21"
    )
    assert by_system - by_officer == 3
