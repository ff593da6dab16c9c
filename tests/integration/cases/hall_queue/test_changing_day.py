"""Hours, lines, services and counters change during a day. Nobody holds a booking that cannot be served without having
been told, nobody loses one that can, and each ticket is called once."""

import json
import uuid
from collections import Counter
from contextlib import nullcontext
from datetime import datetime, timedelta

import pytest
from hypothesis import HealthCheck, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule, run_state_machine_as_test
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.city import empty_directory, most_bookable
from services.cases.catalogue.in_memory import WITHDRAWN, ServiceItem
from services.cases.city.booking_impact import BookingImpact
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.edit_context import Editing
from services.cases.hall_queue import (
    booking_check_in,
    booking_queries,
    booking_review,
    booking_times,
    bookings,
    counter_actions,
    store,
    tickets,
)
from tests.support.cases.transactions import SHIPPED, transaction

DAY = "2026-03-04"
MIDNIGHT = datetime.fromisoformat(f"{DAY}T00:00+08:00")
MINUTE = timedelta(minutes=1)
ITEMS = ("residence-permit", "elderly-card")
CLERKS = {number: Actor(f"clerk-{number}", "hall", "hall", roles=("clerk",), hall="a") for number in (1, 2)}
WITHOUT_CARD = SHIPPED.with_item(ServiceItem(SHIPPED.get(ITEMS[1]).description | {WITHDRAWN: {}, "online": False}))

hours = st.sampled_from([[["09:00", "17:00"]], [["09:05", "09:50"], ["10:10", "12:00"]], [["09:30", "11:00"]]])
counters = st.sampled_from(list(CLERKS))
items = st.sampled_from(ITEMS)
picks = st.integers(0, 5)


def opening_of(times):
    return {"periods": [{"days": "working", "times": times}]}


class ChangingDay(RuleBasedStateMachine):
    def __init__(self, session):
        super().__init__()
        session.execute(text("DELETE FROM counters; DELETE FROM tickets; DELETE FROM hall_days; DELETE FROM outbox"))
        self.session = session
        self.now = MIDNIGHT + timedelta(hours=8, minutes=50)
        self.catalogue = SHIPPED
        self.opening = opening_of([["09:00", "17:00"]])
        self.lines = {"A": {"letter": "A", "name": {}, "minutes": 10, "places": 3, "bookable": 2}}
        self.places = self.index_places()
        self.calls = Counter()
        self.at_counter = {}

    def index_places(self):
        hall = {"code": "a", "region": "511602", "name": {}, "opening": self.opening, "lines": [*self.lines.values()]}
        return Places.of(empty_directory() | {"halls": [hall]})

    def tx(self, actor=CLERKS[1]):
        return transaction(self.session, actor, self.now, self.catalogue, places=self.places)

    def load(self, *states):
        found = store.find(self.session, store.tickets.c.state.in_(states))
        return sorted(found, key=lambda ticket: ticket.booked_at or ticket.arrived_at)

    def can_serve(self, booking, others):
        """Check a visit minute by minute, independently of the product's rule."""
        line = self.lines.get(booking.line)
        if line is None or booking.item not in line.get("items", ITEMS) or self.catalogue.is_withdrawn(booking.item):
            return False
        if str(booking.day) == DAY and self.opening.get("closed"):
            return False
        if booking.starts_at <= self.now:
            return True
        times = line.get("opening", self.opening)["periods"][0]["times"]
        starts = [
            other.starts_at
            for other in others
            if other.line == booking.line and other.id != booking.id and other.starts_at
        ]
        for minute in range(line["minutes"]):
            moment = booking.starts_at.astimezone(MIDNIGHT.tzinfo) + minute * MINUTE
            taken = sum(start <= moment < start + line["minutes"] * MINUTE for start in starts)
            if taken >= line["places"] or not any(opens <= f"{moment:%H:%M}" < closes for opens, closes in times):
                return False
        return True

    def review(self):
        booked = self.load("booked")
        booking_review.review(lambda: nullcontext(self.tx()), lambda _: True)
        kept = self.load("booked", "waiting", "called")
        lost = [booking for booking in booked if booking not in kept]
        assert not any(self.can_serve(booking, kept) for booking in lost)
        return lost

    def save_hall(self):
        after = self.index_places()
        shown = BookingImpact(Editing(self.session, "olga", self.catalogue), self.places, after, self.now).preview()
        self.places = after
        assert len(self.review()) == sum(len(group["times"]) for group in shown)

    @initialize(wishes=st.lists(st.tuples(items, picks), min_size=4, max_size=6))
    def begin(self, wishes):
        for item, pick in wishes:
            self.book(item, pick)
        self.arrive(0)
        self.walk_in()
        self.sit_down(1, ["A"])
        self.call(1)

    @rule(item=items, pick=picks)
    def book(self, item, pick):
        self.now += timedelta(seconds=1)
        tx = self.tx(Actor(str(uuid.uuid4()), "web", acr=3))
        if times := booking_times.get_free_times(tx, item, "a", DAY)["times"]:
            bookings.book(tx, item, "a", times[pick % len(times)])

    @rule(which=picks, pick=picks)
    def move_to_an_offered_time(self, which, pick):
        for booking in self.load("booked")[which : which + 1]:
            if times := booking_queries.get_other_times(self.tx(), booking.id, DAY)["times"]:
                bookings.move(self.tx(), booking.id, times[pick % len(times)])

    @rule(times=hours, closed=st.sampled_from([[], [], [[DAY, DAY]]]))
    def change_hours(self, times, closed):
        self.opening = opening_of(times) | {"closed": closed}
        self.save_hall()

    @rule(
        letter=st.sampled_from("AB"),
        minutes=st.sampled_from([10, 15, 25]),
        places=st.integers(1, 3),
        item=st.none() | items,
        times=st.none() | hours,
    )
    def change_line(self, letter, minutes, places, item, times):
        line = {"letter": letter, "name": {}, "minutes": minutes, "places": places, "bookable": most_bookable(places)}
        if item:
            line["items"] = [item]
        if times:
            line["opening"] = opening_of(times)
        self.lines[letter] = line
        self.save_hall()

    @rule(letter=st.sampled_from("AB"))
    def delete_line(self, letter):
        if len(self.lines) > 1:
            del self.lines[letter]
            self.save_hall()

    @rule()
    def withdraw_or_restore(self):
        self.catalogue = WITHOUT_CARD if self.catalogue is SHIPPED else SHIPPED
        self.review()

    @rule(minutes=st.sampled_from([5, 20]))
    def wait(self, minutes):
        self.now += minutes * MINUTE

    @rule(which=picks)
    def arrive(self, which):
        for booking in self.load("booked")[which : which + 1]:
            if str(booking.day) == DAY:
                assert booking_check_in.check_in(self.tx(), "a", booking.code)["number"]

    @rule()
    def walk_in(self):
        if not self.opening.get("closed"):
            tickets.take_ticket(self.tx(), "a", max(self.lines), despite_full=True)

    @rule(counter=counters, letters=st.sampled_from(["A", "B", "AB"]))
    def sit_down(self, counter, letters):
        if known := [letter for letter in letters if letter in self.lines]:
            counter_actions.choose_counter(self.tx(CLERKS[counter]), counter, known)
            self.at_counter.setdefault(counter, None)

    @rule(counter=counters)
    def call(self, counter):
        if counter in self.at_counter:
            # whoever was called has come
            accounts = {ticket.id: ticket.account for ticket in self.load("called")}
            account = accounts.get(self.at_counter[counter]) or "visitor"
            visitor = Actor(account, "hall", "hall", act=CLERKS[counter].subject, hall="a")
            counter_actions.begin_visit(self.tx(visitor))
            called = counter_actions.call_next(self.tx(CLERKS[counter]), self.at_counter[counter])
            self.at_counter[counter] = called and called["id"]
            if called:
                self.calls[called["id"]] += 1

    @rule(counter=counters, state=st.sampled_from(["open", "paused", "closed"]))
    def leave_or_return(self, counter, state):
        if counter in self.at_counter:
            counter_actions.set_counter_state(self.tx(CLERKS[counter]), state)
            if state != "open" and self.at_counter[counter]:
                # the call is taken back, so that another counter makes it
                self.calls[self.at_counter[counter]] -= 1
                self.at_counter[counter] = None

    @rule()
    def call_everybody(self):
        self.sit_down(1, "AB")
        for _ in self.load("waiting"):
            self.call(1)
        assert self.load("waiting") == []

    @invariant()
    def bookings_can_be_served_or_their_holders_were_told(self):
        expected = self.load("booked", "waiting", "called")
        assert all(self.can_serve(ticket, expected) for ticket in expected if ticket.state == "booked")
        events = [json.loads(body)["data"] for body in self.session.scalars(text("SELECT body FROM outbox"))]
        told = [event["ticket"] for event in events if event["change"] in ("hall-closed", "unavailable", "withdrawn")]
        assert sorted(told) == sorted(ticket.id for ticket in self.load("cancelled"))

    @invariant()
    def each_ticket_is_called_once(self):
        assert self.calls == Counter(ticket.id for ticket in self.load("called", "served"))


@pytest.mark.slow
@pytest.mark.parametrize("days", [12, pytest.param(150, marks=pytest.mark.long)])
def test_a_changing_day(cases_database, days):
    limits = settings(max_examples=days, stateful_step_count=30, deadline=None, suppress_health_check=list(HealthCheck))
    with cases_database.transaction() as session:
        run_state_machine_as_test(lambda: ChangingDay(session), settings=limits)
