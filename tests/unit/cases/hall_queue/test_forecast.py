"""The estimated wait, compared with a day on which people come and are served at random."""

import random
from dataclasses import replace
from datetime import datetime, timedelta

import pytest

from chassis.domain.places import Hall
from chassis.domain.working_days import LOCAL, Weekdays
from services.cases.hall_queue.call_order import CallOrder
from services.cases.hall_queue.forecast import Simulation, Wait, record_visit
from services.cases.hall_queue.store import Day, HallCounter, Ticket

NINE = datetime(2026, 3, 2, 9, tzinfo=LOCAL)
MINUTE = timedelta(minutes=1)
OPENING = {"periods": [{"days": "working", "times": [["09:00", "12:00"], ["13:00", "17:00"]]}]}
LUNCH = range(180, 240)
MINUTES = {"A": 8, "B": 12, "C": 15}
LINES = {letter: {"minutes": minutes, "places": 3, "opening": OPENING} for letter, minutes in MINUTES.items()}
HALL = Hall("hall", "511602", {}, lines=LINES)


def make_ticket(number, line, **fields):
    return Ticket(id=str(number), hall="hall", line=line, day=NINE.date(), **{"state": "waiting"} | fields)


def make_day():
    return Day("hall", NINE.date(), 1, {}, {}, closed=False)


def make_visitors(chance):
    """Return 300 tickets. A quarter has booked: they come early or late, and one in ten does not come."""
    visitors = []
    for number in range(300):
        line = chance.choices("ABC", (5, 3, 2))[0]
        minute = int(chance.choice([chance.triangular(0, 220, 30), chance.triangular(220, 440, 260)]))
        ticket = make_ticket(number, line, arrived_at=NINE + minute * MINUTE, priority=chance.random() < 0.05)
        if number % 4 == 0:
            slot = chance.choice([minute for minute in range(0, 465, 15) if minute not in LUNCH])
            arrived_at = NINE + max(0, slot + chance.randint(-45, 10)) * MINUTE
            ticket = replace(ticket, starts_at=NINE + slot * MINUTE, arrived_at=arrived_at if number % 40 else None)
        visitors.append(ticket)
    return visitors


def play_day(seed):
    """Return each visitor's estimated and real wait. Visits take from half to 1.7 times their planned length."""
    chance = random.Random(seed)
    visitors = make_visitors(chance)
    day = make_day()
    tickets = {ticket.id: replace(ticket, state="booked", arrived_at=None) for ticket in visitors if ticket.starts_at}
    served = ["A", "A", "AB", "AB", "BC", "BC", "ABC", "ABC"]
    counters = [HallCounter(number, list(lines), None, "open", NINE) for number, lines in enumerate(served)]
    free_at = [0] * len(counters)
    estimates = {}
    waits = []
    for minute in range(720):
        now = NINE + minute * MINUTE
        for ticket in (ticket for ticket in visitors if ticket.arrived_at == now):
            tickets[ticket.id] = replace(ticket, number=f"{len(estimates):03}")
            forecast = Simulation(HALL, Weekdays(), day, list(tickets.values()), now).run(counters)
            estimates[ticket.id] = forecast.tickets[ticket.id].minutes
        for counter in [counter for counter in counters if free_at[counter.number] <= minute]:
            if counter.ticket:
                record_visit(HALL, day, tickets.pop(counter.ticket), now)
            waiting = [ticket for ticket in tickets.values() if ticket.state == "waiting" and minute not in LUNCH]
            ticket = CallOrder(waiting, now, day.calls).peek(counter.lines, now)
            counters[counter.number] = replace(counter, ticket=ticket and ticket.id)
            if ticket:
                tickets[ticket.id] = replace(ticket, state="called", called_at=now)
                day.calls[ticket.line] = day.calls.get(ticket.line, 0) + 1
                free_at[counter.number] = minute + round(MINUTES[ticket.line] * chance.uniform(0.5, 1.7))
                waits.append((estimates[ticket.id], (now - ticket.arrived_at) / MINUTE))
    assert len(waits) == len(estimates)
    return waits


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 10))])
def test_nine_of_ten_are_called_within_ten_minutes_or_a_quarter_of_their_estimate(seed):
    waits = play_day(seed)
    assert max(real for _, real in waits) > 60
    assert sum(abs(real - estimate) <= max(10, estimate / 4) for estimate, real in waits) >= 0.9 * len(waits)


def test_a_counter_that_was_left_for_lunch_is_expected_back():
    counters = [
        HallCounter(1, ["A"], None, "paused", NINE.replace(hour=12)),
        HallCounter(2, ["B"], None, "paused", NINE),
    ]
    waiting = [make_ticket(1, "A", arrived_at=NINE)]
    forecast = Simulation(HALL, Weekdays(), make_day(), waiting, NINE.replace(hour=12, minute=20)).run(counters)
    assert (forecast.tickets["1"], forecast.lines["A"]) == (Wait(0, 40), Wait(1, 48))
    assert forecast.lines["B"].outlook == "unstaffed"


def test_every_counter_calls_a_deleted_line():
    simulation = Simulation(HALL, Weekdays(), make_day(), [make_ticket(1, "X", arrived_at=NINE)], NINE)
    assert simulation.run([HallCounter(1, ["A"], None, "open", NINE)]).lines["A"].ahead == 1
    assert simulation.run([]).tickets["1"].outlook == "unstaffed"
