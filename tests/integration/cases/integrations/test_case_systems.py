"""A department's own case system has cases, as an officer has. Officers see it, and take cases back from it."""

import uuid
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from onehall.contracts.actors import WORK_SCOPE, Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.casework import case_actions, case_file
from services.cases.casework.progress import standing as case_standing
from services.cases.catalogue import cache, store
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.yaml_loader import shipped
from services.cases.core.handling import assignable_officers
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.integrations.case_system_officials import commands as officials
from services.cases.integrations.case_systems import commands as systems
from services.cases.integrations.case_systems.queries import get_systems
from services.cases.lists import bulk_assignment, worklist
from services.cases.lists import queries as lists
from tests.support.cases.driver import CLERK, NOW, Driver
from tests.support.cases.served_case import ServedCase
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.cases.transactions import transaction
from tests.support.checks.sql_counter import counting

CATALOGUE = shipped()
ITEM = "elderly-card"
CIVIL_AFFAIRS = "civil-affairs"
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department=CIVIL_AFFAIRS)
SUPERVISOR = Actor(subject="sue", client="web", roles=("officer", "supervisor"), department=CIVIL_AFFAIRS)


def a_system(**fields) -> Actor:
    name = f"system-{uuid.uuid4()}"
    return Actor(name, name, department=CIVIL_AFFAIRS, scopes=(WORK_SCOPE,), client_name="民政业务系统", **fields)


@pytest.fixture
def office(cases_database):
    office = SystemDriver(cases_database)
    yield office
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM system_choices"))


class SystemDriver(Driver):
    """The department of civil affairs with its own case system, and a citizen who applies there."""

    item = ITEM
    assurance = 0
    note = None
    versions = "*"

    def __init__(self, database):
        super().__init__(database)
        self.system = a_system()

    def poll(self, at=NOW, system=None) -> None:
        """Let the system call, as it does all day."""
        with self.transaction(system or self.system, at) as tx:
            lists.list_cases(tx, None, 1)

    def file(self, at=NOW, catalogue=None) -> str:
        return Driver.file(self.given(catalogue=catalogue or self.load_catalogue()), at=at)

    def load_catalogue(self) -> Catalogue:
        """Return the catalogue as each process has it in memory, with the systems that were chosen."""
        with self.database.transaction() as session:
            return Catalogue(CATALOGUE.all(), systems=cache.systems_of(CATALOGUE.all(), store.list_systems(session)))

    def assignee_of(self, number) -> str | None:
        with self.database.transaction() as session:
            return session.execute(text("SELECT assignee FROM cases WHERE number = :n"), {"n": number}).scalar_one()

    def choose(self, system, actor=SUPERVISOR, **kwargs):
        with self.transaction(actor) as tx:
            return systems.choose_system(tx, [ITEM], system and system.subject, **kwargs)


def colleagues(tx):
    return worklist.list_work(tx, *[None] * 4)["colleagues"]


def test_a_case_is_assigned_to_a_system_and_the_worklist_names_it(office):
    office.poll()
    number = office.file()
    office.act(number, "assign", OFFICER, details={"to": office.system.subject})
    seen = office.read_case(number, OFFICER)
    # released clients know three values
    assert (seen["assigned"], seen["assigned_name"]) == ("colleague", "民政业务系统")
    assert seen["system"] == {
        "subject": office.system.subject,
        "name": "民政业务系统",
        "called_at": "2026-03-02T02:00:00Z",
    }
    with office.transaction(SUPERVISOR) as tx:
        listed = worklist.list_work(tx, None, None, 100, None, office.system.subject)
    assert [case["number"] for case in listed["items"]] == [number]
    mine = next(each for each in listed["colleagues"] if each["subject"] == office.system.subject)
    assert (mine["open"], mine["called_at"]) == (1, "2026-03-02T02:00:00Z")
    with office.transaction(office.system) as tx:
        assert [case["number"] for case in lists.list_cases(tx, None, 10, {"assigned": "me"})["items"]] == [number]
        assert case_file.get_case(tx, number)["assigned"] == "me"


def test_a_system_can_be_chosen_in_a_department_with_hundreds_of_officers(office):
    office.poll()
    with office.database.transaction() as session:
        many = (
            "INSERT INTO case_staff (subject, department, area, name, seen_at)"
            " SELECT 'crowd-' || n, :department, '', 'A' || n, :now FROM generate_series(1, 300) AS n"
        )
        session.execute(text(many), {"department": CIVIL_AFFAIRS, "now": NOW})
    number = office.file()
    for actor in (OFFICER, SUPERVISOR):
        with office.transaction(actor) as tx:
            assert office.system.subject in {each["subject"] for each in colleagues(tx)}
        assert office.system.subject in {each["subject"] for each in office.read_case(number, actor)["assignable"]}
    with office.database.transaction() as session:
        session.execute(text("DELETE FROM case_staff WHERE subject LIKE 'crowd-%'"))


def test_bulk_assignment_to_a_system_sends_no_notices(office):
    office.poll()
    numbers = [office.file(), office.file()]
    with office.transaction(OFFICER) as tx:
        done = bulk_assignment.assign_cases(tx, [office.system.subject], dict.fromkeys(numbers, 1))
        notices = tx.session.execute(
            text("SELECT count(*) FROM outbox WHERE routing_key LIKE 'work.%' AND body LIKE :whom"),
            {"whom": f"%{office.system.subject}%"},
        ).scalar_one()
    assert (done["given"], notices) == ({office.system.subject: 2}, 0)
    assert all(office.read_case(number, OFFICER)["system"] for number in numbers)


def test_only_a_system_that_has_called_for_the_department_gets_cases(office):
    number, stranger = office.file(), replace(a_system(), department="market-regulation")
    office.poll(system=stranger)
    for unknown in (office.system, stranger):
        with pytest.raises(InvalidInput):
            office.act(number, "assign", OFFICER, details={"to": unknown.subject})


def test_a_system_keeps_its_case_in_each_new_step_until_it_is_taken_back(office):
    office.poll()
    number = office.file()
    office.act(number, "assign", OFFICER, details={"to": office.system.subject})
    # the clerk at the counter still accepts it, and the officer may not act beside the system
    with pytest.raises(NotPermitted):
        office.act(number, "accept", OFFICER)
    office.act(number, "accept", CLERK)
    assert office.assignee_of(number) == office.system.subject
    office.act(number, "release", OFFICER)
    office.act(number, "request_correction", OFFICER, note="because", details={"missing": [{"field": "telephone"}]})
    assert office.assignee_of(number) is None
    assert "system" not in office.read_case(number, OFFICER)


def test_new_cases_go_to_the_system_that_the_supervisor_chose(office):
    office.poll()
    before = office.file()
    with counting(office.database) as usual:
        office.file()
    assert office.choose(office.system) == {"moved": 0, "more": False}
    with counting(office.database) as statements:
        number = office.file()
    assert (office.assignee_of(number), office.assignee_of(before)) == (office.system.subject, None)
    # the choice is loaded with the catalogue
    assert len(statements) == len(usual)
    office.choose(None)
    assert office.assignee_of(office.file()) is None


def test_open_cases_go_to_the_system_too_if_that_is_ticked(office, monkeypatch):
    monkeypatch.setattr(systems, "BATCH_SIZE", 1)
    office.poll()
    taken, free = office.file(), [office.file(), office.file()]
    office.act(taken, "claim", OFFICER)
    assert office.choose(office.system, with_open=True)["more"]
    run_scheduled_moves(office)
    assert [office.assignee_of(number) for number in (taken, *free)] == ["dan", *[office.system.subject] * 2]


@pytest.mark.parametrize("is_taken_back", [True, False])
def test_a_system_gets_no_more_open_cases_when_somebody_has_chosen_otherwise(office, monkeypatch, is_taken_back):
    office.poll()
    numbers = [office.file() for _ in range(3)]
    with monkeypatch.context() as slow:
        slow.setattr(systems, "BATCH_SIZE", 1)
        assert office.choose(office.system, with_open=True)["more"]
    if is_taken_back:
        with office.transaction(OFFICER) as tx:
            assert not systems.take_back_cases(tx, office.system.subject)["more"]
    else:
        office.choose(None)
    run_scheduled_moves(office)
    assert [office.assignee_of(number) for number in numbers[1:]] == [None] * 2


def test_officers_take_all_cases_back_and_new_ones_come_to_them(office, monkeypatch):
    monkeypatch.setattr(systems, "BATCH_SIZE", 1)
    office.poll()
    office.choose(office.system)
    numbers = [office.file() for _ in range(3)]
    with office.transaction(OFFICER) as tx:
        assert systems.take_back_cases(tx, office.system.subject) == {"moved": 1, "more": True}
    run_scheduled_moves(office)
    assert [office.assignee_of(number) for number in (*numbers, office.file())] == [None] * 4
    entry = office.read_case(numbers[-1], OFFICER)["history"][-1]
    assert (entry["event"], entry["actor"]) == ("case.released", "officer")


def test_a_case_that_another_process_still_gives_to_the_system_comes_back(office):
    office.poll()
    office.choose(office.system)
    stale = office.load_catalogue()
    with office.transaction(OFFICER) as tx:
        systems.take_back_cases(tx, office.system.subject)
    number = office.file(at=NOW + timedelta(seconds=10), catalogue=stale)
    assert office.assignee_of(number) == office.system.subject
    run_scheduled_moves(office)
    assert office.assignee_of(number) is None


def test_a_case_that_is_just_being_filed_when_all_are_taken_back_comes_back(office):
    office.poll()
    office.choose(office.system)
    form = dict(CATALOGUE.get(ITEM).description["example"])
    filing = application_checks.prepare_filing(CATALOGUE, office.citizen, Application(ITEM, form))
    with office.transaction(office.citizen, catalogue=office.load_catalogue()) as unfinished:
        number = submission.submit_case(unfinished, filing)["number"]
        with office.transaction(OFFICER, NOW + timedelta(milliseconds=5)) as tx:
            assert systems.take_back_cases(tx, office.system.subject)["moved"] == 0
    assert office.assignee_of(number) == office.system.subject
    run_scheduled_moves(office)
    assert office.assignee_of(number) is None


def test_a_case_that_an_officer_gives_to_the_system_again_stays_there(office):
    office.poll()
    office.choose(office.system)
    older = office.file()
    with office.transaction(OFFICER) as tx:
        systems.take_back_cases(tx, office.system.subject)
    newer = office.file(at=NOW + timedelta(seconds=5))
    for number in (older, newer):
        with office.transaction(OFFICER, NOW + timedelta(seconds=10)) as tx:
            case_actions.act_on_case(tx, number, "assign", versions="*", details={"to": office.system.subject})
    run_scheduled_moves(office)
    assert [office.assignee_of(older), office.assignee_of(newer)] == [office.system.subject] * 2


def test_a_locked_case_is_taken_back_later(office):
    office.poll()
    office.choose(office.system)
    number = office.file()
    with office.transaction(CLERK) as busy:
        busy.session.execute(text("SELECT FROM cases WHERE number = :n FOR UPDATE"), {"n": number})
        with office.transaction(OFFICER) as tx:
            assert systems.take_back_cases(tx, office.system.subject) == {"moved": 0, "more": True}
    run_scheduled_moves(office)
    assert office.assignee_of(number) is None


def run_scheduled_moves(office) -> None:
    """Run the scheduled events by which the rest of the cases change hands."""

    def handle(session, due):
        systems.continue_moving(transaction(session, now=due.due_at + timedelta(seconds=1)), due)

    while job_scheduler.run_due(office.database, "cases", systems.MOVE, handle, NOW + timedelta(days=1)):
        pass


def test_only_supervisors_choose_and_only_systems_and_items_of_their_department(office):
    office.poll()
    with office.transaction(OFFICER) as tx, pytest.raises(NotPermitted):
        systems.choose_system(tx, [ITEM], office.system.subject)
    with office.transaction(SUPERVISOR) as tx:
        with pytest.raises(NotFound):
            systems.choose_system(tx, [ITEM], "system-of-nobody")
        with pytest.raises(InvalidInput):
            systems.choose_system(tx, ["sole-trader"], office.system.subject)
    with office.transaction(office.system) as tx, pytest.raises(NotPermitted):
        get_systems(tx)


def test_whoever_is_no_officer_of_the_department_takes_nothing_from_its_system(office):
    office.poll()
    elsewhere = replace(OFFICER, department="market-regulation")
    with office.transaction(elsewhere) as tx, pytest.raises(NotFound):
        systems.take_back_cases(tx, office.system.subject)
    for stranger in (office.citizen, CLERK, office.system):
        with office.transaction(stranger) as tx, pytest.raises(NotPermitted):
            systems.take_back_cases(tx, office.system.subject)


def test_a_system_of_another_region_does_not_get_the_item(office):
    office.system = replace(office.system, hall="chengdu-centre", region="510100")
    office.poll()
    with pytest.raises(InvalidInput) as refused:
        office.choose(office.system)
    assert refused.value.faults[0]["rule"] == "systemRegion"


def test_the_list_of_systems_shows_the_time_of_the_last_request(office):
    office.poll()
    office.poll(NOW + timedelta(minutes=5))
    office.choose(office.system)
    with office.transaction(OFFICER) as tx:
        shown = get_systems(tx)
    mine = next(each for each in shown["systems"] if each["subject"] == office.system.subject)
    assert mine == {
        "subject": office.system.subject,
        "name": "民政业务系统",
        "called_at": "2026-03-02T02:05:00Z",
        "open": 0,
    }
    assert next(each for each in shown["items"] if each["code"] == ITEM)["system"] == office.system.subject
    assert not shown["may_choose"]


def test_statistics_count_the_decisions_of_a_systems_officials(office):
    office.poll()
    number, official = office.file(), {"id": "0815", "name": "欧阳明"}
    office.act(number, "assign", OFFICER, details={"to": office.system.subject})
    with office.transaction(office.system) as tx:
        officials.act_for_official(tx, number, "not_accept", official, note="because", versions="*")
    with office.transaction(SUPERVISOR) as tx:
        mine = next(each for each in colleagues(tx) if each["subject"] == office.system.subject)
    assert (mine["open"], mine["done_today"]) == (0, 1)
    assert "system" not in office.read_case(number, OFFICER)


def test_a_case_of_a_system_counts_as_unassigned_for_warnings(office):
    office.poll()
    number = office.file()
    office.act(number, "assign", OFFICER, details={"to": office.system.subject})
    sender = Actor("notify", "notify", scopes=("contacts",))
    with office.transaction(sender) as tx:
        assert case_standing.list_standing(tx, [number])[number]["assignee"] is None


@pytest.mark.attack("officers get around their office's signing rule")
def test_under_a_signing_rule_only_a_signer_assigns_a_single_case_to_a_system(office):
    office.poll()
    signer = replace(OFFICER, subject="head")
    set_rule(office.database, signers=[signer])
    first, second = office.file(), office.file()
    system = office.system.subject
    for officer in (OFFICER, SUPERVISOR):
        with pytest.raises(InvalidInput) as refused:
            office.act(first, "assign", officer, details={"to": system})
        assert refused.value.faults[0]["rule"] == "systemBySigner"
        assert office.do(bulk_assignment.assign_cases, [system], {second: 1}, actor=officer)["left"] == [second]
    office.act(first, "assign", signer, details={"to": system})
    office.do(bulk_assignment.assign_cases, [system], {second: 1}, actor=signer)
    assert (office.assignee_of(first), office.assignee_of(second)) == (system, system)


@pytest.mark.attack("officers get around their office's signing rule")
def test_choosing_a_system_takes_no_earlier_case_from_the_signers(office):
    office.poll()
    set_rule(office.database, signers=["head"])
    earlier = office.file()
    with pytest.raises(InvalidInput, match="openBySigner"):
        office.choose(office.system, with_open=True)
    assert office.load_catalogue().systems == {}

    office.choose(office.system)
    with pytest.raises(InvalidInput, match="systemBySigner"):
        office.given(catalogue=office.load_catalogue()).act(earlier, "assign", SUPERVISOR, to=office.system.subject)

    set_rule(office.database, 1, at=NOW + timedelta(hours=1))
    office.choose(office.system, with_open=True)
    assert office.assignee_of(earlier) is None


def test_a_chosen_system_keeps_its_own_chain_under_a_signing_rule(office):
    office.poll()
    set_rule(office.database, signers=["head"])
    earlier = office.file()
    office.choose(office.system, actor=replace(SUPERVISOR, subject="head"), with_open=True)
    official = {"id": "0815", "name": "欧阳明"}
    for number in (earlier, office.file()):
        for action, status in (("accept_and_refuse", "closed"), ("reopen", "accepted")):
            options = {"note": "because", "versions": "*", "actor": office.system}
            assert office.call("act_for_official", number, action, official, **options)["status"] == status


@pytest.mark.parametrize("decides", [False, True], ids=["helps", "decides"])
def test_another_department_uses_its_system_under_a_signing_rule_only_if_it_does_not_decide(cases_database, decides):
    joint_step = {"name": "会审", "code": "joint", "department": CIVIL_AFFAIRS}
    case = ServedCase(cases_database, steps=["初审", joint_step] if decides else ["初审", joint_step, "审批"])
    set_rule(cases_database, signers=[case.eve], department=case.department, services={case.item: 2})
    system = a_system()
    case.do(assignable_officers.remember, actor=system)
    case.act("accept")
    case.act("finish_step")
    if decides:
        assert "systemBySigner" in case.refused("assign", OFFICER, to=system.subject)
    else:
        case.act("assign", OFFICER, to=system.subject)
        assert case.read_case(OFFICER)["system"]["subject"] == system.subject


def test_the_signers_are_notified_when_a_system_is_chosen_in_their_place(office):
    office.poll()
    head = f"head-of-{office.system.subject}"
    set_rule(office.database, signers=[head])

    office.choose(office.system)

    (notice,) = office.sql("SELECT body FROM outbox WHERE body LIKE :account", account=f"%{head}%")
    assert "work.signing-rule-eased" in notice
