"""A day off is announced while cases and messages wait. Each time limit moves once, in whatever order replicas
start."""

import uuid
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.domain import deadline_recalculation
from chassis.domain.calendars import WEEKDAYS_EVERYWHERE, UniformCalendars
from chassis.domain.places import Office
from chassis.domain.working_days import WEEKDAYS
from onehall.contracts.actors import Actor
from services.cases.casework import case_actions, case_file
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.city_directory import Places
from services.cases.core.handling import deadline_timers
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets import store as ticket_store
from services.rating.feedback_tickets.domain import MESSAGE, Step, Ticket
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import opened, transaction
from tests.support.factories.calendars import WithDayOff
from tests.support.rating.transactions import rating_transaction

CATALOGUE = shipped()
NOW = datetime(2026, 3, 2, 2, 0, tzinfo=UTC)
OFFICER = Actor("dan", client="web", roles=("officer",), department="civil-affairs")


@pytest.fixture
def storm():
    """A changed calendar, in which a Tuesday is a day off because of a storm. No other test uses it."""
    return UniformCalendars(WithDayOff(date(2026, 3, 3)), digest=str(uuid.uuid4()))


@pytest.fixture
def citizen():
    return Actor(str(uuid.uuid4()), client="web")


@pytest.fixture
def number(cases_database, citizen):
    """The number of a case that was just filed and has a time limit. No other case has one."""
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM schedule WHERE name = :name"), {"name": deadline_timers.CLOCK})
    form = dict(CATALOGUE.get("elderly-card").description["example"])
    filing = application_checks.prepare_filing(CATALOGUE, citizen, Application("elderly-card", form))
    with opened(cases_database, now=NOW) as tx:
        return submission.submit_case(tx, filing)["number"]


def recalculate(database, calendars, now=NOW):
    """Calculate all time limits again, as a replica does when it starts with a changed calendar."""

    def count(session, name, due):
        deadline_timers.recalculate_deadlines(transaction(session, now=now, calendars=calendars), due.key)

    if not deadline_recalculation.is_in_force(database, calendars):
        return None
    return deadline_recalculation.recalculate_outdated(database, calendars, [deadline_timers.CLOCK], count)


def seen(database, citizen, number):
    with opened(database, actor=citizen) as tx:
        history = [entry["event"] for entry in case_file.get_history(tx, number)["items"]]
        return case_file.get_case(tx, number), history.count("case.limit-moved")


def test_a_deadline_moves_once_and_emits_one_event(cases_database, citizen, number, storm):
    before, _ = seen(cases_database, citizen, number)
    same = UniformCalendars(WithDayOff(date(2026, 3, 3)), digest=storm.digest)
    assert [recalculate(cases_database, each) for each in (storm, same, storm)] == [1, 0, 0]
    after, moved_events = seen(cases_database, citizen, number)
    assert date.fromisoformat(after["due"]["on"]) == date.fromisoformat(before["due"]["on"]) + timedelta(days=1)
    assert moved_events == 1


def test_a_calendar_that_moves_nothing_emits_no_event(cases_database, citizen, number):
    other = UniformCalendars(WithDayOff(date(2026, 6, 3)), digest=str(uuid.uuid4()))
    assert recalculate(cases_database, other) == 1
    assert seen(cases_database, citizen, number)[1] == 0


def test_a_replica_with_the_previous_calendar_moves_nothing_back(cases_database, citizen, number, storm):
    previous = UniformCalendars(WEEKDAYS, digest=str(uuid.uuid4()))
    recalculate(cases_database, previous)
    recalculate(cases_database, storm)
    moved, _ = seen(cases_database, citizen, number)
    assert recalculate(cases_database, previous) is None
    assert seen(cases_database, citizen, number) == (moved, 1)


def test_a_case_does_not_lapse_on_a_day_that_was_declared_off(cases_database, citizen, number):
    params = {"details": {"until": "2026-03-04"}, "note": "The photo is dark."}
    with opened(cases_database, actor=OFFICER, now=NOW) as tx:
        act_as_staff(tx, number, "request_correction", **params)
    storm = UniformCalendars(WithDayOff(date(2026, 3, 4)), digest=str(uuid.uuid4()))
    assert deadline_recalculation.is_in_force(cases_database, storm)
    # the limit ends before anybody has calculated it again
    thursday = datetime(2026, 3, 4, 16, 0, 1, tzinfo=UTC)

    def pass_time(session, due):
        deadline_timers.pass_time(transaction(session, now=thursday - timedelta(hours=2), calendars=storm), due)

    job_scheduler.run_due(cases_database, "cases", deadline_timers.CLOCK, pass_time, thursday)
    case, moved_events = seen(cases_database, citizen, number)
    assert (case["status"], case["answer_by"], moved_events) == ("correction_requested", "2026-03-05", 1)


class WithTyphoon:
    """The calendars of two regions. In Hong Kong, three days are off that are working days on the mainland."""

    digest, revision = "", 0

    def __init__(self):
        self.hong_kong = WithDayOff(*(date(2026, 3, day) for day in (3, 4, 5)))

    def of(self, region):
        return self.hong_kong if region.startswith("81") else WEEKDAYS


def test_a_transferred_case_gets_the_working_days_of_the_region_that_has_it_now(cases_database, citizen, number):
    def transfer(region, now, officer=OFFICER):
        offices = Places(offices=(Office("civil-affairs", region),))
        with opened(cases_database, actor=officer, now=now, calendars=WithTyphoon(), places=offices) as tx:
            details = {"to": "civil-affairs", "region": region}
            return case_actions.act_on_case(tx, number, "transfer", note="lives there", details=details, versions="*")

    before, _ = seen(cases_database, citizen, number)
    assert before["due"]["on"] == "2026-03-03"
    moved = transfer("810000", NOW)
    case, moved_events = seen(cases_database, citizen, number)
    assert (case["due"], case["sequence"], moved_events) == (moved["due"], moved["sequence"], 1)
    assert moved["due"]["on"] == "2026-03-06", "the office is closed until then"
    back = transfer("511602", NOW)
    assert (back["due"]["on"], seen(cases_database, citizen, number)[1]) == ("2026-03-03", 2)
    # a limit that has passed stays as it is, and within a region no limit moves
    late = NOW + timedelta(days=9)
    assert transfer("810000", late)["due"]["on"] == "2026-03-03"
    assert transfer("820000", late)["due"]["on"] == "2026-03-03"
    assert seen(cases_database, citizen, number)[1] == 2


@pytest.mark.parametrize("versions", [None, [1]])
def test_an_action_before_the_recalculation_uses_the_new_deadline(cases_database, citizen, number, storm, versions):
    before, _ = seen(cases_database, citizen, number)
    assert deadline_recalculation.is_in_force(cases_database, storm)
    with opened(cases_database, actor=OFFICER, now=NOW, calendars=storm) as tx:
        case_actions.act_on_case(tx, number, "claim", versions=versions)
    after, moved_events = seen(cases_database, citizen, number)
    assert date.fromisoformat(after["due"]["on"]) == date.fromisoformat(before["due"]["on"]) + timedelta(days=1)
    assert (moved_events, recalculate(cases_database, storm)) == (1, 0)


def test_a_message_claimed_before_the_recalculation_gets_the_new_deadline(rating_database, citizen, storm):
    begun, claim = Step((), "open", (), days="message_days"), Step(("open",), "open", (), keeps_limit=True)
    ticket = Ticket(tickets.new_id(), MESSAGE, "question", "", "511602", NOW, NOW, department="civil-affairs",
                    asker=citizen.subject)  # fmt: skip
    with rating_database.transaction() as session:
        tx = rating_transaction(session, citizen, NOW, WEEKDAYS_EVERYWHERE, message_days=3)
        tickets.begin(tx, ticket, begun, role="citizen")
    assert deadline_recalculation.is_in_force(rating_database, storm)
    with rating_database.transaction() as session:
        tx = rating_transaction(session, OFFICER, NOW, storm)
        taken = tickets.take(tx, tickets.lock(tx, MESSAGE, ticket.id), "claim", claim, role="officer")
    assert taken.due_on == date(2026, 3, 6)


@pytest.mark.parametrize("is_of_previous_release", [False, True], ids=["", "of the release before"])
def test_the_deadline_of_a_message_moves_too(rating_database, citizen, storm, is_of_previous_release):
    begun = Step((), "open", (), days="message_days")
    ticket = Ticket(tickets.new_id(), MESSAGE, "question", "", "511602", NOW, NOW, department="civil-affairs",
                    asker=citizen.subject)  # fmt: skip
    limit = tickets.limit_of(MESSAGE)
    with rating_database.transaction() as session:
        session.execute(text("DELETE FROM schedule WHERE name = :name"), {"name": limit})
        tx = rating_transaction(session, citizen, NOW, WEEKDAYS_EVERYWHERE, message_days=3)
        assert tickets.begin(tx, ticket, begun, role="citizen").due_on == date(2026, 3, 5)

    if is_of_previous_release:
        with rating_database.transaction() as session:
            session.execute(text("UPDATE schedule SET data = '{}' WHERE name = :name"), {"name": limit})

    def due_on(calendars):
        def count(session, name, due):
            tickets.recalculate_deadline(rating_transaction(session, now=NOW, calendars=calendars), MESSAGE, due)

        assert deadline_recalculation.is_in_force(rating_database, calendars)
        counted = [
            deadline_recalculation.recalculate_outdated(rating_database, calendars, [limit], count) for _ in range(2)
        ]
        with rating_database.transaction() as session:
            return counted, ticket_store.load(session, ticket.id).due_on

    # the first start of a new release adds the mark to the existing limits
    assert due_on(UniformCalendars(WEEKDAYS, digest=str(uuid.uuid4()))) == ([1, 0], date(2026, 3, 5))
    assert due_on(storm) == ([1, 0], date(2026, 3, 6))


def test_the_search_for_outdated_deadlines_uses_its_index(cases_database):
    names = [deadline_timers.CLOCK, "declaration-check", "evidence-limit"]
    values = {"names": names, "revision": 1, "limit": deadline_recalculation.BATCH_SIZE}
    fill = """
        CREATE TEMPORARY TABLE schedule (LIKE schedule INCLUDING ALL) ON COMMIT DROP;
        INSERT INTO schedule (name, key, due_at, next_at, data)
        SELECT :name, md5(CAST(key AS text)), now(), now(), '{"calendar": 1}' FROM generate_series(1, 6000) AS key;
        ANALYZE schedule
    """
    with cases_database.transaction() as session:
        session.execute(text(fill), {"name": deadline_timers.CLOCK})
        plan = "\n".join(session.execute(text(f"EXPLAIN {deadline_recalculation._OUTDATED}"), values).scalars())
    assert "Seq Scan" not in plan
