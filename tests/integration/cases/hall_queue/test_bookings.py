"""Booked places are never exceeded, and their holders hear of every change."""

import json
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.domain.places import Hall
from chassis.domain.working_days import Weekdays
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.city import most_bookable
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts.queries import load_draft
from services.cases.hall_queue import (
    booking_check_in,
    booking_list,
    booking_notices,
    booking_notifications,
    booking_queries,
    booking_review,
    booking_times,
    bookings,
    counter_actions,
    line_schedule,
    retention,
)
from services.cases.lists.my_cases.link_owner import get_link_owner
from services.cases.lists.my_cases.queries import get_overview
from tests.support.cases.joint import REGISTRATION, Birth
from tests.support.cases.transactions import opened, transaction
from tests.support.checks.replicated_commits import awaits_replication
from tests.support.servers.command_line import call_command

ITEM, DAY = "residence-permit", "2026-03-04"
NINE, TEN = f"{DAY}T09:00:00+08:00", f"{DAY}T10:00:00+08:00"
VISIT = datetime.fromisoformat(NINE)
NOW = VISIT - timedelta(days=2)
OPENING = {"periods": [{"days": "working", "times": [["09:00", "12:00"]]}]}
LINE = {"letter": "A", "name": {}, "minutes": 10, "places": 5, "bookable": 3, "opening": OPENING}
PLACES = replace(EVERYWHERE_ONE_REGION, halls={code: Hall(code, "511602", {}, lines={"A": LINE}) for code in "abcd"})
CLERK = Actor("carol", "hall", "hall", roles=("clerk",), hall="a")


def person():
    return Actor(str(uuid.uuid4()), "web", acr=3)


class BookableHalls:
    def __init__(self, database):
        self.database = database

    def do(self, actor, command, *arguments, now=NOW):
        with opened(self.database, actor=actor, now=now, places=PLACES) as tx:
            return command(tx, *arguments)

    def book(self, actor, at=NINE, hall="a"):
        """Return the booking's id, or why it was refused."""
        try:
            return self.do(actor, bookings.book, ITEM, hall, at)
        except ActionNotAllowed as error:
            return error.args[1]

    def notified(self, change):
        with self.database.transaction() as session:
            bodies = session.execute(text("SELECT body FROM outbox WHERE routing_key LIKE 'ticket.%'")).scalars()
            events = [json.loads(body)["data"] for body in bodies]
        return sorted(each["account"] for each in events if each["change"] == change)

    def review(self, *, is_current=True):
        booking_review.review(lambda: opened(self.database, now=NOW, places=PLACES), lambda _: is_current)

    def times(self):
        return self.do(person(), booking_times.get_free_times, ITEM, "a", DAY)["times"]


@pytest.fixture
def city(cases_database):
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM counters; DELETE FROM tickets; DELETE FROM hall_days; DELETE FROM outbox"))
    return BookableHalls(cases_database)


@pytest.mark.no_retry
def test_of_fifty_people_three_get_the_three_places(city):
    with ThreadPoolExecutor(50) as pool:
        results = list(pool.map(city.book, [person() for _ in range(50)]))
    assert (results.count("full"), len(city.notified("booked"))) == (47, 3)
    assert NINE not in city.times()
    city.do(CLERK, bookings.cancel, next(each for each in results if each != "full"))
    assert NINE in city.times()


@pytest.mark.no_retry
def test_closing_a_day_while_people_book_leaves_no_booking_and_tells_all(city):
    times = city.times()
    city.book(person())
    with ThreadPoolExecutor(8) as pool:
        jobs = [pool.submit(city.book, person(), at) for at in times]
        jobs.append(pool.submit(city.do, CLERK, bookings.close_day, DAY))
        jobs += [pool.submit(city.book, person(), at) for at in times]
    for job in jobs:
        job.result()
    assert city.do(CLERK, booking_list.get_booked_day, DAY)["bookings"] == []
    assert city.notified("hall-closed") == city.notified("booked") != []
    assert city.times()[0].startswith("2026-03-05")
    city.do(CLERK, bookings.reopen_day, DAY)
    assert city.times() == times


def test_a_line_with_one_counter_keeps_every_second_time_for_walk_ins(city, monkeypatch):
    monkeypatch.setitem(PLACES.halls["a"].lines, "A", LINE | {"places": 1, "bookable": most_bookable(1)})
    assert [each[11:16] for each in city.times()[:3]] == ["09:00", "09:20", "09:40"]
    assert city.book(person(), f"{DAY}T09:10:00+08:00") == "full"


def test_an_account_has_one_booking_in_a_line_and_three_in_all(city):
    wang = person()
    assert city.book(wang) == city.book(wang)
    with pytest.raises(InvalidInput) as refusal:
        city.book(wang, TEN)
    assert refusal.value.faults[0]["value"]["starts_at"] == NINE
    assert [city.book(wang, hall=hall) for hall in "bcd"][-1] == "too-many"
    assert len(city.do(wang, booking_queries.get_own_bookings)) == 3


def test_an_agent_does_not_learn_of_a_booking_outside_the_mandate(city):
    wang = person()
    city.do(wang, bookings.book, "elderly-card", "a", NINE)
    with pytest.raises(InvalidInput) as refusal:
        city.book(replace(wang, act="daughter", mandate=Mandate(item=ITEM)), TEN)
    assert refusal.value.faults == [{"pointer": "/starts_at", "rule": "booked", "value": None}]


def test_the_agent_for_a_bundle_books_for_its_part_but_not_for_the_service_alone(city):
    birth = Birth(city.database, person())
    birth.file()
    agent = replace(birth.citizen, act="agent", mandate=Mandate(item="birth"))
    booking = city.do(agent, bookings.book, REGISTRATION, "a", NINE, "", birth.parts()[REGISTRATION]["number"])
    with pytest.raises(NotPermitted):
        city.do(agent, bookings.book, REGISTRATION, "b", TEN)
    alone = city.do(birth.citizen, bookings.book, REGISTRATION, "b", TEN)
    assert [own["id"] for own in city.do(agent, booking_queries.get_own_bookings)] == [booking]
    companies = {agent.subject: ["birth"]}
    assert city.do(person(), get_link_owner, "booking", booking, companies, {})["account"] == agent.subject
    assert city.do(person(), get_link_owner, "booking", alone, companies, {}) is None


def test_an_invented_time_is_refused(city):
    assert city.book(person(), f"{DAY}T09:01:00+08:00") == "full"
    for at in ("", f"{DAY}T09:00", "2026-03-17T09:00+08:00", "0001-01-01T00:00+08:00"):
        with pytest.raises(InvalidInput):
            city.book(person(), at)


def test_the_reminder_follows_a_moved_booking(city):
    wang, li = person(), person()
    city.do(wang, bookings.move, city.book(wang), "2026-03-05T09:00:00+08:00")
    city.do(li, bookings.cancel, city.book(li))
    for at, notified in ((VISIT - timedelta(days=1), []), (VISIT, [wang.subject])):
        job_scheduler.run_due(
            city.database,
            "cases",
            booking_notifications.REMINDER,
            lambda session, due, at=at: booking_notifications.remind(transaction(session, now=at), due),
            at,
        )
        assert city.notified("tomorrow") == notified


def test_a_booking_keeps_the_draft_and_shows_it_to_its_holder_only(city):
    wang, draft = person(), str(uuid.uuid4())
    city.do(wang, drafts.begin_draft, draft, ITEM, {}, now=NOW - timedelta(days=29))
    booking = city.book(wang)
    assert city.do(wang, load_draft, draft).expires_at > VISIT
    assert [city.do(each, booking_queries.get_booking, booking)["draft"] for each in (wang, CLERK)] == [draft, None]
    for other in (person(), replace(CLERK, hall="b"), replace(wang, act="li", mandate=Mandate("m", "birth"))):
        with pytest.raises(NotFound):
            city.do(other, bookings.cancel, booking)
    with pytest.raises(NotPermitted):
        city.do(wang, bookings.close_day, DAY)


@pytest.mark.parametrize(("minutes", "keeps_time"), [(-90, True), (15, True), (16, False)])
def test_check_in_gives_one_number_and_the_call_is_sent(city, minutes, keeps_time):
    wang, now = person(), VISIT + timedelta(minutes=minutes)
    booking = city.do(CLERK, bookings.book_for_caller, ITEM, NINE, wang.subject)
    code = city.do(wang, booking_queries.get_booking, booking)["code"]
    with pytest.raises(InvalidInput) as too_early:
        city.do(CLERK, booking_check_in.check_in, "a", code)
    assert too_early.value.args[0][0]["value"] == {"hall": "a", "starts_at": NINE}
    assert city.do(CLERK, booking_check_in.check_in, "a", code, now=now)["number"] == "A001"
    assert city.do(CLERK, booking_check_in.check_in_person, [wang.subject], now=now)["number"] == "A001"
    city.do(CLERK, counter_actions.choose_counter, 1, ["A"], now=now)
    assert bool(city.do(CLERK, counter_actions.call_next, None, now=now)["starts_at"]) == keeps_time
    assert city.notified("called") == [wang.subject]


def test_a_time_at_midnight_is_checked_in_before_it(city, monkeypatch):
    monkeypatch.setitem(LINE, "opening", {"periods": [{"days": "working", "times": [["00:00", "24:00"]]}]})
    wang, midnight = person(), VISIT.replace(hour=0)
    city.book(wang, midnight.isoformat())
    arrived = city.do(CLERK, booking_check_in.check_in_person, [wang.subject], now=midnight - timedelta(minutes=5))
    assert arrived["number"] == "A001"


def test_in_an_unannounced_year_only_a_line_that_ignores_holidays_is_booked():
    class Unannounced(Weekdays):
        def knows(self, year):
            return False

    periods = [{"days": days, "times": [["09:00", "09:10"]]} for days in ([1, 2, 3, 4, 5, 6, 7], "holidays")]
    for own, slots in ((periods, [VISIT]), (periods[:1], [])):
        assert line_schedule.slots(LINE | {"opening": {"periods": own}}, VISIT.date(), Unannounced()) == slots


def test_whoever_has_three_people_ahead_after_a_call_is_notified(city):
    people = [person() for _ in range(6)]
    for minute, (each, at) in enumerate(zip(people, city.times()[6:], strict=False)):
        city.book(each, at)
        city.do(CLERK, booking_check_in.check_in_person, [each.subject], now=VISIT + timedelta(minutes=minute))
    now, ticket = VISIT + timedelta(minutes=10), None
    city.do(CLERK, counter_actions.choose_counter, 1, ["A"], now=now)
    for notified in (people[4:5], people[4:], people[4:]):
        ticket = city.do(CLERK, counter_actions.call_next, ticket, now=now)["id"]
        assert city.notified("near") == sorted(each.subject for each in notified)


def test_the_remaining_account_hears_of_a_booking_that_a_merge_cancels(city):
    kept, merged = person(), person()
    city.book(kept)
    city.book(merged, TEN)
    with city.database.transaction() as session:
        retention.merge_accounts(session, merged.subject, kept.subject)
    assert city.notified("cancelled") == [kept.subject]


def test_longer_visits_cancel_the_later_booking_and_its_message_has_other_times(city, monkeypatch):
    city.do(person(), bookings.book, ITEM, "a", f"{DAY}T09:20:00+08:00", now=NOW - timedelta(hours=1))
    li = person()
    booking = city.book(li)
    monkeypatch.setitem(PLACES.halls["a"].lines, "A", LINE | {"minutes": 30, "places": 1, "bookable": 1})
    city.review(is_current=False)
    assert city.notified("unavailable") == []
    city.review()
    assert city.notified("unavailable") == [li.subject]
    notify = Actor("notify", "notify", scopes=("contacts",))
    notice = city.do(notify, booking_notices.get_booking_notices, [booking, "nonsense"])[booking]["notice"]
    assert notice["other_times"] == ["2026-03-03T09:00:00+08:00", TEN, "2026-03-05T09:00:00+08:00"]
    with pytest.raises(NotPermitted):
        city.do(replace(li, scopes=("contacts",)), booking_notices.get_booking_notices, [booking])


def test_a_draft_begun_after_booking_opens_at_the_counter_within_the_mandate(city):
    wang = person()
    draft = str(uuid.uuid4())
    booking = city.book(wang)
    city.do(wang, drafts.begin_draft, draft, ITEM, {})
    assert city.do(wang, booking_queries.get_booking, booking)["draft"] == draft
    city.do(CLERK, booking_check_in.check_in_person, [wang.subject], now=VISIT)
    city.do(CLERK, counter_actions.choose_counter, 1, ["A"], now=VISIT)
    city.do(CLERK, counter_actions.call_next, None, now=VISIT)
    visit = Actor(wang.subject, "hall", "hall", act=CLERK.subject, hall="a", acr=3)
    assert (
        city.do(replace(visit, mandate=Mandate(item="birth")), counter_actions.begin_visit, now=VISIT)["draft"] is None
    )
    assert city.do(visit, counter_actions.begin_visit, now=VISIT)["draft"] == draft


def test_an_agent_sees_and_checks_in_a_booking_only_while_a_mandate_covers_it(city):
    mother = person()
    son = person()
    booking = city.book(replace(mother, act=son.subject))
    mandate = {"account": mother.subject, "items": [ITEM], "case": None}
    for principals in ([], [mandate | {"items": ["birth"]}], [mandate | {"items": [], "case": "1"}]):
        assert city.do(son, booking_queries.get_own_bookings, principals) == []
        with pytest.raises(NotFound):
            city.do(CLERK, booking_check_in.check_in_person, [son.subject], principals, now=VISIT)
    assert "bookings" not in city.do(son, get_overview, None, None, (), [mandate])
    assert city.do(son, get_overview, None, None, (), [mandate], now=VISIT)["bookings"][0]["id"] == booking
    assert city.do(CLERK, booking_check_in.check_in_person, [son.subject], [mandate], now=VISIT)["id"] == booking


def test_a_card_prefers_the_persons_own_booking_to_a_colleagues_earlier_one(city):
    wang = person()
    city.book(Actor("company:1", "web", act="li"))
    own = city.book(wang, TEN)
    company = {"account": "company:1", "items": [], "case": None}
    assert city.do(CLERK, booking_check_in.check_in_person, [wang.subject], [company], now=VISIT)["id"] == own


def test_a_callers_number_is_encrypted_listed_for_a_call_and_erased(city):
    with pytest.raises(InvalidInput):
        city.do(CLERK, bookings.book_for_caller, ITEM, NINE, None, {"name": "王", "phone": "ask her son"})
    booking = city.do(CLERK, bookings.book_for_caller, ITEM, NINE, None, {"name": "王", "phone": "0826-２３３ 4455"})
    city.do(CLERK, bookings.close_day, DAY)
    (visit,) = city.do(CLERK, booking_list.get_booked_day)["to_call"]
    assert (visit["caller"], visit["conflict"]) == ({"name": "王", "phone": "08262334455"}, "closed")
    city.do(CLERK, booking_list.record_caller_told, booking)
    assert city.do(CLERK, booking_list.get_booked_day)["to_call"] == []
    with city.database.transaction() as session:
        assert b"2334455" not in bytes(session.scalar(text("SELECT caller FROM tickets")))
        retention.anonymize_day(session, job_scheduler.Due("", NOW, {"hall": "a", "day": DAY}))
        assert session.scalar(text("SELECT caller FROM tickets")) is None


def test_where_a_machine_calls_the_draft_opens_after_the_agents_own_visit(city, monkeypatch):
    monkeypatch.setitem(PLACES.halls, "a", replace(PLACES.halls["a"], machine_calls=True))
    mother = person()
    draft = str(uuid.uuid4())
    city.do(mother, drafts.begin_draft, draft, ITEM, {})
    city.book(replace(mother, act="son"))
    city.do(CLERK, booking_check_in.check_in_person, [mother.subject], now=VISIT)
    visits = [Actor(subject, "hall", "hall", act=CLERK.subject, hall="a") for subject in ("son", mother.subject)]
    assert [city.do(visit, counter_actions.begin_visit, now=VISIT)["draft"] for visit in visits] == [None, draft]


def test_the_command_counts_bookings_before_it_withdraws(city, servers):
    city.book(person())
    _, output, _ = call_command(servers.environment, "catalogue", "withdraw", ITEM, "--dry-run")
    assert output == f"{ITEM}: bookings that would be cancelled: 1\n"


def test_a_repeated_booking_awaits_replication(city):
    wang = person()
    first = city.book(wang)
    with awaits_replication():
        assert city.book(wang) == first
